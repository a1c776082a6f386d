import assert from "node:assert/strict";
import { test } from "node:test";
import { blocks, hiddenLines, initial, isEmojiOnly, oneLine } from "../../src/model/text.ts";

test("text between fences is code", () => {
  assert.deepEqual(blocks("Like this:\n```js\nfetch('https://a.b')\n```\nOK?"), [
    { type: "text", text: "Like this:" },
    { type: "fence", text: "fetch('https://a.b')", language: "js" },
    { type: "text", text: "OK?" },
  ]);
  assert.equal(blocks("an open ``` fence")[0]?.type, "text");
});

test("a fence may follow the code directly, and one that stays open is text", () => {
  assert.deepEqual(blocks("```\na\n\nb```  \nc"), [
    { type: "fence", text: "a\n\nb", language: "" },
    { type: "text", text: "c" },
  ]);
  assert.deepEqual(blocks("```\n```\n```\nopen"), [
    { type: "fence", text: "", language: "" },
    { type: "text", text: "```\nopen" },
  ]);
});

test("up to three emoji alone are shown larger", () => {
  for (const text of ["🎉", "👩‍👩‍👧‍👦 👍🏽", "❤️", "🇯🇵🇯🇵🇯🇵"]) assert.ok(isEmojiOnly(text), text);
  for (const text of ["", "ok 👍", "123", "👍👍👍👍", "#"]) assert.ok(!isEmojiOnly(text), text);
});

test("a face shows the first character as people see it", () => {
  assert.equal(initial("👩‍🚀 Ada"), "👩‍🚀");
  assert.equal(initial("bob"), "b");
  assert.equal(initial(""), "");
});

test("the list of chats shows a message on one line", () => {
  assert.equal(oneLine("a\n\n```\nb\tc\n```"), "a b c");
});

test("long messages are folded", () => {
  assert.equal(hiddenLines("a\n".repeat(5)), 0);
  assert.equal(hiddenLines(Array(20).fill("a").join("\n")), 16);
  assert.equal(hiddenLines("word ".repeat(1_000)), "some");
});

test("code that begins right after the backticks keeps its first line", () => {
  for (const text of ["DELETE FROM users\nWHERE id = 7;", '{\n"a": 1}'])
    assert.deepEqual(blocks(`\`\`\`${text}\`\`\``), [{ type: "fence", text, language: "" }]);
});
