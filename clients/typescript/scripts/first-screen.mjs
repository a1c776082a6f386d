// `npm run first-screen`: time and bytes until a new device shows its 50 newest channels, with a million events in
// 2,000 channels: through the SDK, and in one HTTP request. THRONG_BIN is the server. Options: the number of events for
// each channel, and of measurements.

import { spawnSync } from "node:child_process";
import { build } from "esbuild";

process.chdir(new URL("..", import.meta.url).pathname);
const outfile = "build/first-screen.js";
const stdin = {
  contents: `
    import { Crowd, firstScreen } from "./test/support/inbox.ts";
    import { Throng } from "./test/support/throng.ts";
    const [events = 500, runs = 11] = process.argv.slice(2).map(Number);
    const server = await Throng.startForFlood("crowd");
    try {
      const startedAt = Date.now();
      const crowd = await Crowd.gather(server, "alice", 2000, 10);
      await crowd.write("see you at six ", events / 10);
      await crowd.arrived(2000 * events);
      crowd.close();
      console.log(\`\${2000 * events} events written in \${Math.round((Date.now() - startedAt) / 1000)} s\`);
      const results = [];
      for (let run = 0; run < runs; run++) results.push(await firstScreen(server, "alice", run + 2, 50));
      for (const { ms, bytes, requests } of results) console.log(\`\${ms.toFixed()} ms, \${bytes} bytes, \${requests} frames\`);
      const sorted = results.map(({ ms }) => ms).sort((a, b) => a - b);
      const most = Math.max(...results.map(({ bytes }) => bytes));
      console.log(\`median \${sorted[runs >> 1].toFixed()} ms, at most \${most} bytes\`);
      const headers = { authorization: \`Bearer \${server.token("alice", 1)}\` };
      for (let run = 0; run < runs; run++) {
        const askedAt = performance.now();
        const text = await (await fetch(\`\${server.url}/v1/inbox\`, { headers })).text();
        const [ms, { channels }] = [performance.now() - askedAt, JSON.parse(text)];
        console.log(\`GET /v1/inbox: \${ms.toFixed()} ms, \${text.length} bytes, \${channels.length} channels\`);
      }
    } finally {
      await server.stop();
    }`,
  resolveDir: process.cwd(),
  loader: "ts",
};
await build({ stdin, bundle: true, platform: "node", format: "esm", outfile, logLevel: "warning" });
const words = [outfile, ...process.argv.slice(2)];
process.exit(spawnSync(process.execPath, words, { stdio: "inherit" }).status ?? 1);
