/** The packed package in an empty folder, used as its README says. */

import assert from "node:assert/strict";
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, before, test } from "node:test";
import { promisify } from "node:util";
import type { Channel, Client } from "../src/api.js";
import { Accounts, connect, devices } from "../src/index.js";
import { note, scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";
import { until } from "./support/until.js";

const PASSWORD = "correct horse battery staple";
const folder = mkdtempSync(join(tmpdir(), "throng-app-"));
const installed = join(folder, "node_modules/@throng/client");
/** Without the settings of this package's `npm test`. */
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_)/.test(name)));

const example = (name: string): string =>
  new RegExp(`\`\`\`\\w+ ${name}\\n(.*?)\`\`\``, "s").exec(readFileSync("README.md", "utf8"))![1]!;

const variables = { ...env, THRONG: resolve("../.."), npm_config_offline: "1" };
const shell = (script: string) => promisify(execFile)("sh", ["-ec", script], { cwd: folder, env: variables });

before(async () => {
  await shell(example("install"));
  // Copies of what `npm install ws @types/ws @types/node` would download.
  const modules = resolve("node_modules");
  await shell(`cp -R "${modules}/ws" "${modules}/undici-types" node_modules
    mkdir node_modules/@types; cp -R "${modules}/@types/ws" "${modules}/@types/node" node_modules/@types`);
  writeFileSync(join(folder, "bot.mjs"), example("bot"));
});
after(() => rmSync(folder, { recursive: true }));

test("the package has its licences, and all that its README links to", () => {
  const links = [...readFileSync(join(installed, "README.md"), "utf8").matchAll(/\]\(([^)#]+)/g)].map(
    ([, link]) => link!,
  );
  const paths = [...links, "LICENSE-APACHE", "LICENSE-MIT"];
  assert.deepEqual(
    paths.filter((path) => path.startsWith("..") || !existsSync(join(installed, path))),
    [],
  );
});

test("the examples pass a strict type check against the package, also with the package ws", async () => {
  copyFileSync(join(folder, "bot.mjs"), join(folder, "bot.mts"));
  writeFileSync(join(folder, "app.mts"), `${example("first-app")}export * from "@throng/client/store";`);
  writeFileSync(
    join(folder, "socket.mts"),
    `import { connect } from "@throng/client";
    import WebSocket from "ws";
    connect({ token: async () => "", webSocket: WebSocket });`,
  );
  await shell(`"${resolve("node_modules/.bin/tsc")}" --strict --noEmit --module nodenext --types node *.mts`);
});

test("without a WebSocket, connect says what to do", async () => {
  const script = `delete globalThis.WebSocket;
    (await import("@throng/client")).connect({ url: "http://127.0.0.1:1", token() {} })`;
  await assert.rejects(
    shell(`node --input-type=module -e '${script}'`),
    /misconfigured: there is no WebSocket.*webSocket/,
  );
});

test("two accounts without a store stay apart in one process, which prints no warning", async () => {
  const script = `import { Accounts } from "@throng/client";
    globalThis.fetch = async (_, { body }) => {
      const { name } = JSON.parse(body);
      const profile = { id: name.padStart(32, "0"), name, display_name: name };
      const device = name.padStart(16, "0");
      return Response.json({ access_token: name, expires_in: 600, refresh_token: "r", device, profile });
    };
    const [ada, bea] = [1, 2].map(() => new Accounts({ url: "http://127.0.0.1:1" }));
    await ada.login("ada", "password");
    await bea.login("bea", "password");
    console.log(await ada.token(), await bea.token());`;
  const { stdout, stderr } = await shell(`node --input-type=module -e '${script}'`);
  assert.deepEqual({ stdout, stderr }, { stdout: "ada bea\n", stderr: "" });
});

scenario("the bot of the README answers every message once, also in a new chat and across kill -9", skip, async () => {
  assert.ok(example("bot").trimEnd().split("\n").length <= 20);
  const server = await Throng.startWith("[channels]\nconsent = true\n");
  const [bots, clients] = [[] as ChildProcess[], [] as Client[]];
  const start = () => {
    const bot = spawn(process.execPath, ["bot.mjs"], {
      cwd: folder,
      env: { ...env, PASSWORD, THRONG_URL: server.url },
    });
    const result = { bot, output: "", ended: once(bot, "close") };
    for (const stream of [bot.stdout, bot.stderr]) {
      stream.on("data", (data) => (result.output += data)).on("data", (data) => note("bot", `${data}`));
    }
    bots.push(bot);
    return result;
  };
  try {
    const owner = new Accounts({ url: server.url });
    const { profile } = await owner.signUp("echo", PASSWORD);
    const chatOf = async (name: string) => {
      const accounts = new Accounts({ url: server.url });
      await accounts.signUp(name, PASSWORD);
      clients.push(connect({ url: server.url, token: accounts.token }));
      const chat = await clients.at(-1)!.open(profile.id);
      chat.events.subscribe(() => {});
      return chat;
    };
    const textsIn = ({ events }: Channel, isOwn: boolean) =>
      events.snapshot.events.filter(({ kind, own }) => kind === "message" && own === isOwn).map(({ text }) => text);

    const chats = [await chatOf("ada")];
    await chats[0]!.send("the past");
    let running = start();
    await until(() => running.output.includes("echo is running"));
    const second = start();
    await second.ended;
    assert.match(second.output, /another process uses the store .*echo-state/);

    for (const name of ["ben", "cat", "dan", "eva"]) {
      // It dies in the middle of its answers, and the next chat begins while it is down.
      const before = textsIn(chats[0]!, false).length;
      await Promise.all(chats.flatMap((chat) => [...Array(10).keys()].map((number) => chat.send(`${name} ${number}`))));
      await until(() => textsIn(chats[0]!, false).length > before);
      running.bot.kill("SIGKILL");
      await running.ended;
      chats.push(await chatOf(name));
      await chats.at(-1)!.send("first");
      running = start();
    }
    for (const chat of chats) await chat.send("last");
    await until(() => chats.every((chat) => textsIn(chat, false).includes("You said: last")));
    for (const chat of chats) {
      const sent = textsIn(chat, true).filter((text) => text !== "the past");
      assert.deepEqual(
        textsIn(chat, false),
        sent.map((text) => `You said: ${text}`),
      );
    }
    assert.equal((await devices(owner).list()).length, 2, "the owner's login, and one of the bot");
  } finally {
    for (const bot of bots) bot.kill("SIGKILL");
    await Promise.all(clients.map((client) => client.close()));
    await server.stop();
  }
});

test("the package has each source file once", () => {
  const files = readdirSync(join(installed, "dist"), { recursive: true, encoding: "utf8" });
  const sourcesIn = (name: string) =>
    new Set(readFileSync(join(installed, "dist", name), "utf8").match(/^\/\/ src\/.*/gm));
  const sources = files.filter((name) => name.endsWith(".js")).flatMap((name) => [...sourcesIn(name)]);
  assert.ok(sources.includes("// src/stores/records.ts"));
  assert.deepEqual(
    sources.filter((source, at) => sources.indexOf(source) !== at),
    [],
  );
});
