// Fails if the SDK is above its size, minified and compressed. WebTransport and files have separate limits.

import { build } from "esbuild";
import { gzipSync } from "node:zlib";

const LIMIT = 28 * 1024;
const ON_DEMAND_LIMIT = 2 * 1024;
/** What files add to the rest. */
const FILES_LIMIT = 4 * 1024;
/** What the outbox for files adds to both. */
const UPLOADS_LIMIT = 3 * 1024;

const contents = ["index", "push", "react"].map((name) => `export * from "./src/${name}.ts";`).join("");
const stdin = { contents, resolveDir: process.cwd() };
const external = ["react", "./webtransport.js"];
const options = { bundle: true, minify: true, format: "esm", target: "es2022", external, write: false };
const { outputFiles } = await build({ stdin, logLevel: "warning", ...options });
const size = gzipSync(outputFiles[0].contents, { level: 9 }).length;
const onDemand = await build({ entryPoints: ["src/webtransport.ts"], logLevel: "warning", ...options });
const more = gzipSync(onDemand.outputFiles[0].contents, { level: 9 }).length;
const all = { ...stdin, contents: `${contents}export * from "./src/files/index.ts";` };
const withFiles = await build({ stdin: all, logLevel: "warning", ...options });
const files = gzipSync(withFiles.outputFiles[0].contents, { level: 9 }).length - size;
const outbox = { ...all, contents: `${all.contents}export * from "./src/uploads/index.ts";` };
const withOutbox = await build({ stdin: outbox, logLevel: "warning", ...options });
const uploads = gzipSync(withOutbox.outputFiles[0].contents, { level: 9 }).length - size - files;
console.log(`the SDK: ${size} of ${LIMIT} bytes; WebTransport: ${more} of ${ON_DEMAND_LIMIT}`);
console.log(`files: ${files} of ${FILES_LIMIT} bytes; their outbox: ${uploads} of ${UPLOADS_LIMIT}`);
if (size > LIMIT || more > ON_DEMAND_LIMIT || files > FILES_LIMIT || uploads > UPLOADS_LIMIT) process.exitCode = 1;
