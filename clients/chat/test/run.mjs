/**
 * Bundles the tests of a folder, and runs them. Node.js itself reads neither JSX nor the enums of the SDK.
 *
 * usage: node test/run.mjs unit|e2e|calls|browsers|bindings[/FILE] [options of node --test]
 */

import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { catalogueOf, LANGUAGES } from "../catalogues.mjs";
import { EMOJI_TABLE } from "../emoji-table.mjs";

const [which = "", ...options] = process.argv.slice(2);
const [folder, file = ""] = which.split("/");
const here = fileURLToPath(new URL(".", import.meta.url));
// Inside the package, so that external packages are found.
const outdir = await mkdtemp(`${here}../node_modules/.tests-`);
const files = (await readdir(`${here}${folder}`)).filter((name) => name.startsWith(file) && name.endsWith(".test.ts"));
// Node.js begins the files in the order of their names. The largest go first, or one would run alone at the end.
const paths = files.map((name) => `${here}${folder}/${name}`).sort((a, b) => statSync(b).size - statSync(a).size);
const entryPoints = paths.map((path, at) => ({ in: path, out: `${10 + at}-${basename(path, ".ts")}` }));
await build({
  entryPoints,
  outdir,
  bundle: true,
  platform: "node",
  format: "esm",
  packages: "external",
  plugins: [EMOJI_TABLE],
  define: {
    CATALOGUE: JSON.stringify(catalogueOf("en")),
    CATALOGUES: JSON.stringify(LANGUAGES.map((language) => catalogueOf(language))),
  },
  alias: {
    "@throng/client": `${here}../../typescript/src/index.ts`,
    "@throng/client/directory": `${here}../../typescript/src/directory/index.ts`,
    "@throng/client/encryption": `${here}../../typescript/dist/encryption/index.js`,
    "@throng/client/files": `${here}../../typescript/src/files/index.ts`,
    "@throng/client/peek": `${here}../../typescript/dist/encryption/peek.js`,
    "@throng/client/push": `${here}../../typescript/src/push.ts`,
    "@throng/client/store": `${here}../../typescript/src/stores/custom-store.ts`,
    "@throng/client/worker": `${here}../../typescript/src/worker.ts`,
  },
  sourcemap: "inline",
  outExtension: { ".js": ".mjs" },
});
const tests = entryPoints.map(({ out }) => `${outdir}/${out}.mjs`);
// On two cores, Node.js would run one file at a time, which leaves half of the machine idle.
const words = ["--enable-source-maps", "--test", "--test-reporter=spec", "--test-concurrency=2"];
const settings = { stdio: "inherit", cwd: `${here}..`, env: { TZ: "UTC", ...process.env } };
const result = tests.length ? spawnSync(process.execPath, [...words, ...options, ...tests], settings) : undefined;
await rm(outdir, { recursive: true });
process.exit(result?.status === 0 ? 0 : 1);
