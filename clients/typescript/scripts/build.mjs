// Builds dist/: the entry points, their common code and their types. The result depends only on sources and lock file.

import { build } from "esbuild";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const ENTRIES = [
  "index", "push", "react", "follow", "window", "custom-store", "attachments", "files/index", "bot/index", "node/index",
  "messages", "threads/index", "uploads/index", "worker", "groups", "directory/index", "summaries", "search",
  "signals", "calls/index",
];
/** Declarations that the entry points refer to. */
const TYPES = [
  ...ENTRIES, "accounts", "api", "bot/api", "bot/token", "directory/api", "files/api", "threads/api", "uploads/api", "ids", "signed-out",
  "calls/api", "calls/records",
];

process.chdir(new URL("..", import.meta.url).pathname);
rmSync("dist", { recursive: true, force: true });
mkdirSync("dist");
await build({
  entryPoints: [...ENTRIES, "webtransport"].map((name) => `src/${name}.ts`),
  bundle: true,
  splitting: true,
  chunkNames: "chunks/[hash]",
  format: "esm",
  target: "es2022",
  external: ["react", "node:*", "./webtransport.js"],
  outdir: "dist",
  logLevel: "warning",
});
// No chunk has side effects, and the bundlers of apps warn about imports without names.
for (const path of [...ENTRIES, "webtransport"].map((name) => `dist/${name}.js`)) {
  writeFileSync(path, readFileSync(path, "utf8").replace(/^import "\.[^"]+";\n/gm, ""));
}
// esbuild leaves the path of an external import as it is, also in a chunk, which is one folder further down.
for (const path of readdirSync("dist/chunks").map((name) => `dist/chunks/${name}`)) {
  writeFileSync(path, readFileSync(path, "utf8").replace('import("./webtransport.js")', 'import("../webtransport.js")'));
}

rmSync("build/types", { recursive: true, force: true });
const words = ["-p", ".", "--noEmit", "false", "--emitDeclarationOnly", "--declaration", "--outDir", "build/types"];
execFileSync("node_modules/.bin/tsc", words, { stdio: "inherit" });
for (const name of TYPES) copyFileSync(`build/types/src/${name}.d.ts`, `dist/${name}.d.ts`);
for (const name of TYPES) {
  for (const [, other] of readFileSync(`dist/${name}.d.ts`, "utf8").matchAll(/from "(\.[\w./-]+)\.js"/g)) {
    if (!TYPES.includes(join(name, "..", other))) throw new Error(`dist/${name}.d.ts needs the types of ${other}`);
  }
}
