/** Rules for the sources of the SDK and of the chat app that the compiler does not check. */

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

/** The word in the position of a type, as opposed to prose. */
const UNCHECKED = /([:<,|&=]|=>|\b(as|extends|keyof|readonly))\s*any\b(?! \w)/;

test("no file uses the type that turns off checks", () => {
  const found = ["src", "test", "../chat/src", "../chat/test"].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => /\.tsx?$/.test(name))
      .flatMap((name) => readFileSync(`${folder}/${name}`, "utf8").split("\n").map((line) => `${folder}/${name} | ${line}`))
      .filter((line) => UNCHECKED.test(line)),
  );
  assert.deepEqual(found, []);
});
