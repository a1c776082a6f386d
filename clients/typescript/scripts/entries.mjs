// The entry points of the package, as package.json declares them.

import { readFileSync } from "node:fs";

const { exports } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));

/** From the name of each entry point, such as `./files`, to its module in `src/`, such as `files/index`. */
export const ENTRIES = new Map(
  Object.entries(exports).map(([name, paths]) => [name, paths.default.slice("./dist/".length, -".js".length)]),
);
