// Builds dist/: the entry points, their common code and their types. The result depends only on sources and lock file.
// If dist/ was built from the same files, nothing is written, so other programs may be reading it.

import { build } from "esbuild";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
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

/** Has the digest of the inputs of dist/. It is written last, so an interrupted build is repeated. */
const STAMP = "build/dist.sha256";

function digestOfInputs() {
  const below = (folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, name));
  const settings = ["package.json", "package-lock.json", "tsconfig.json", "tsconfig.build.json"];
  const hash = createHash("sha256");
  for (const path of [...settings, ...below("scripts"), ...below("src")].sort()) {
    if (statSync(path).isFile()) hash.update(`${path}\0`).update(readFileSync(path));
  }
  return hash.digest("hex");
}

process.chdir(new URL("..", import.meta.url).pathname);
const digest = digestOfInputs();
if (existsSync("dist") && existsSync(STAMP) && readFileSync(STAMP, "utf8") === digest) process.exit(0);
rmSync(STAMP, { force: true });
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
execFileSync("node_modules/.bin/tsc", ["-p", "tsconfig.build.json"], { stdio: "inherit" });
for (const name of TYPES) copyFileSync(`build/types/src/${name}.d.ts`, `dist/${name}.d.ts`);
for (const name of TYPES) {
  for (const [, other] of readFileSync(`dist/${name}.d.ts`, "utf8").matchAll(/from "(\.[\w./-]+)\.js"/g)) {
    if (!TYPES.includes(join(name, "..", other))) throw new Error(`dist/${name}.d.ts needs the types of ${other}`);
  }
}
writeFileSync(STAMP, digest);
