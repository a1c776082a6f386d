// Builds dist/: the entry points, their common code and their types. The result depends only on sources and lock file.

import { build } from "esbuild";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { tsMls } from "./ts-mls.mjs";

const ENTRIES = [
  "index", "push", "react", "follow", "window", "custom-store", "attachments", "files/index", "bot/index", "node/index",
  "messages", "threads/index", "uploads/index", "worker", "groups", "directory/index", "summaries", "search",
  "signals", "calls/index", "encryption/index", "encryption/keys", "encryption/peek",
];
/** Declarations that the entry points refer to. */
const TYPES = [
  ...ENTRIES, "accounts", "api", "bot/api", "bot/token", "directory/api", "files/api", "threads/api", "uploads/api", "ids", "signed-out",
  "calls/api", "calls/records", "encryption/api", "encryption/files",
];

process.chdir(new URL("..", import.meta.url).pathname);
rmSync("dist", { recursive: true, force: true });
mkdirSync("dist");
const { metafile } = await build({
  entryPoints: [...ENTRIES, "webtransport", "encryption/layer"].map((name) => `src/${name}.ts`),
  bundle: true,
  splitting: true,
  chunkNames: "chunks/[hash]",
  format: "esm",
  target: "es2022",
  external: ["react", "node:*", "./webtransport.js"],
  outdir: "dist",
  plugins: [tsMls],
  legalComments: "none",
  metafile: true,
  logLevel: "warning",
});
// The libraries of encryption are in the chunks, and every copy must include their licences.
const libraries = new Set(Object.keys(metafile.inputs).flatMap((path) => /^node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []));
const licenceOf = (folder) => `# ${folder.replace("node_modules/", "")}\n\n${readFileSync(`${folder}/LICENSE`, "utf8").trim()}\n`;
writeFileSync("dist/licences.txt", [...libraries].sort().map(licenceOf).join("\n"));
// No chunk has side effects, and the bundlers of apps warn about imports without names.
for (const path of Object.keys(metafile.outputs)) {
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
