import assert from "node:assert/strict";
import { test } from "node:test";
import { findEmoji } from "../../src/model/emoji.ts";
import { blocks, hiddenLines, initial, isEmojiOnly, links, oneLine } from "../../src/model/text.ts";

const hrefs = (text: string) => links(text).flatMap((piece) => (piece.type === "link" ? [piece.href] : []));

test("addresses become links, and the punctuation after them does not belong to them", () => {
  assert.deepEqual(hrefs("See https://throng.dev/a?b=1#c."), ["https://throng.dev/a?b=1#c"]);
  assert.deepEqual(hrefs("(https://en.wikipedia.org/wiki/Raft_(algorithm))"), [
    "https://en.wikipedia.org/wiki/Raft_(algorithm)",
  ]);
  assert.deepEqual(hrefs("www.throng.dev, http://localhost:4400/!"), [
    "https://www.throng.dev",
    "http://localhost:4400/",
  ]);
});

test("no text becomes a link that runs a script", () => {
  assert.deepEqual(hrefs("javascript:alert(1) data:text/html,x file:///etc/passwd https:// http://"), []);
});

test("links and the text around them give the whole text again", () => {
  for (const text of ["", "a https://b.c d", "https://a.b", "x www.a.b.", "http://[ https://ok.example"]) {
    assert.equal(
      links(text)
        .map((piece) => piece.text)
        .join(""),
      text,
    );
  }
});

test("text between fences is code and holds no links", () => {
  assert.deepEqual(blocks("Like this:\n```js\nfetch('https://a.b')\n```\nOK?"), [
    { type: "text", pieces: [{ type: "text", text: "Like this:" }] },
    { type: "code", text: "fetch('https://a.b')" },
    { type: "text", pieces: [{ type: "text", text: "OK?" }] },
  ]);
  assert.equal(blocks("an open ``` fence")[0]?.type, "text");
});

test("a fence may follow the code directly, and one that stays open is text", () => {
  assert.deepEqual(blocks("```\na\n\nb```  \nc"), [
    { type: "code", text: "a\n\nb" },
    { type: "text", pieces: [{ type: "text", text: "c" }] },
  ]);
  assert.deepEqual(blocks("```\n```\n```\nopen"), [
    { type: "code", text: "" },
    { type: "text", pieces: [{ type: "text", text: "```\nopen" }] },
  ]);
});

test("no text of 64 KB takes long to split", () => {
  const fill = (pattern: string) => pattern.repeat(65_000 / pattern.length);
  for (const text of [
    `https://a${fill(")")}`,
    `https://a${fill(".)")}x`,
    `${fill(" ")}x`,
    `a${fill("\n")}x`,
    fill("```\n\n"),
    fill("```a\n"),
    `${fill("```a\n")}x`,
    fill("https://"),
    fill("www.a "),
  ]) {
    const start = performance.now();
    blocks(text);
    const ms = performance.now() - start;
    // Linear work takes less than 100 ms, quadratic work many seconds.
    assert.ok(ms < 1_000, `${JSON.stringify(text.slice(0, 20))}… took ${ms} ms`);
  }
});

test("up to three emoji alone are shown larger", () => {
  for (const text of ["🎉", "👩‍👩‍👧‍👦 👍🏽", "❤️", "🇯🇵🇯🇵🇯🇵"]) assert.ok(isEmojiOnly(text), text);
  for (const text of ["", "ok 👍", "123", "👍👍👍👍", "#"]) assert.ok(!isEmojiOnly(text), text);
});

test("emoji are found by any of their words, and each is one character", () => {
  assert.equal(findEmoji("Thumbs")[0]?.char, "👍");
  assert.equal(findEmoji("party")[0]?.char, "🥳");
  assert.deepEqual(findEmoji("no such thing"), []);
  for (const { char, name } of findEmoji("")) assert.ok(isEmojiOnly(char) && name, char);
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
