import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { Emojis, GROUPS, TONES, withTone } from "../../src/model/emoji.ts";
import { typedCode, withEmoji } from "../../src/model/emoji-codes.ts";

const { emojiTable } = await import(pathToFileURL("emoji-table.mjs").href);
const emojis = new Emojis(emojiTable());

test("emoji are found by any of their words", () => {
  const best = {
    Thumbs: "👍",
    "+1": "👍",
    ":tada:": "🎉",
    "red heart": "❤️",
    otter: "🦦",
    "flag ukr": "🇺🇦",
    "🦦": "🦦",
    cat: "🐈",
  };
  for (const [query, char] of Object.entries(best)) assert.equal(emojis.find(query)[0]?.char, char, query);
  assert.deepEqual(emojis.find("no such thing"), []);
  assert.equal(emojis.find("s").length, 200);
  assert.equal(emojis.common.length, 48);
  assert.equal(emojis.groups.length, GROUPS.length);
});

test("a skin tone applies to every person in an emoji", () => {
  const toned = (query: string) => emojis.find(query).map((emoji) => withTone(emoji, "🏾"))[0];
  assert.deepEqual(["thumbs up", "people holding hands", "otter"].map(toned), ["👍🏾", "🧑🏾‍🤝‍🧑🏾", "🦦"]);
});

test("the server accepts every emoji of the menu as a reaction (W-CHG-8)", () => {
  const source = readFileSync("../../wire/src/emoji.rs", "utf8");
  const ranges = [...source.matchAll(/\(0x(\w+), 0x(\w+)\)/g)].map(([, first, last]) => `\\u{${first}}-\\u{${last}}`);
  const tagged = [...source.matchAll(/^ +"(\\u\{1f3f4\}.*)",$/gm)].map(([, flag]) => flag);
  const one = `[${ranges.join("")}]\\ufe0f?[🏻-🏿]?`;
  const forms = [`${one}(?:\\u200d${one}){0,3}`, "[🇦-🇿]{2}", "[\\d#*]\\ufe0f?\\u20e3", ...tagged];
  const accepted = new RegExp(`^(?:${forms.join("|")})$`, "u");
  const all = new Set(emojis.groups.flat().flatMap((emoji) => TONES.map((tone) => withTone(emoji, tone))));
  assert.ok(all.size > 3_500, `${all.size}`);
  assert.deepEqual(
    [...all].filter((char) => !accepted.test(char)),
    [],
  );
});

test("codes become emoji, and times, paths and unknown codes stay", () => {
  const shown = (text: string) => withEmoji(text, (code) => emojis.withCode(code)?.char);
  assert.equal(shown(":tada::+1: (:white_check_mark:) :no_such:"), "🎉👍 (✅) :no_such:");
  assert.equal(shown("完了:tada:です"), "完了🎉です");
  assert.equal(shown(":v::skin-tone-3: [:tada:]"), "✌🏼 [🎉]");
  for (const text of ["a[:-1:] + b[0][:100:]", "/users/:id:", "12:100:3", "std::bug::x", "a:b:c", "fe80::a:b:1"])
    assert.equal(shown(text), text);
  assert.deepEqual(typedCode("great :ta"), { start: 6, query: "ta", isClosed: false });
  for (const text of ["at 10:30", "ok :D", "ok :)", "ok :-p", "port :80", "`a :tada", "http://ab"])
    assert.equal(typedCode(text), undefined);
  assert.equal(emojis.completing("smile")[0]?.[0], "smile");
});
