// Fails if the whole SDK is above its size, minified and compressed.

import { build } from "esbuild";
import { gzipSync } from "node:zlib";

const LIMIT = 28 * 1024;

const contents = ["index", "push", "react"].map((name) => `export * from "./src/${name}.ts";`).join("");
const stdin = { contents, resolveDir: process.cwd() };
const options = { bundle: true, minify: true, format: "esm", target: "es2022", external: ["react"], write: false };
const { outputFiles } = await build({ stdin, logLevel: "warning", ...options });
const size = gzipSync(outputFiles[0].contents, { level: 9 }).length;
console.log(`the whole SDK: ${size} of ${LIMIT} bytes`);
if (size > LIMIT) process.exitCode = 1;
