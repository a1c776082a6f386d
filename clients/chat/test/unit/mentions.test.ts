import assert from "node:assert/strict";
import { test } from "node:test";
import { mentioned, namesIn, newlyMentioned, suggest, typedName } from "../../src/model/mentions.ts";
import { readBy, readersAt } from "../../src/model/seen.ts";
import type { Row } from "../../src/model/transcript.ts";

const PEOPLE = [
  { name: "bob", label: "Bob Marsh", user: "b" },
  { name: "carol.k", label: "Carol", user: "c" },
  { name: "everyone", label: "All members", user: undefined },
  { name: "here", label: "Members who are online", user: undefined },
];

test("names follow an @ that is not part of an address", () => {
  const names = (text: string) => namesIn(text).map(({ name }) => name);
  assert.deepEqual(names("@Bob, ask @carol.k. Or (@dave)?"), ["bob", "carol.k", "dave"]);
  assert.deepEqual(names("bob@example.com and https://throng.dev/@bob and @ and @@bob"), []);
});

test("a mention reaches exactly the person named", () => {
  const people = ["ben", "ben_", "ben-", "ben.k", ".ben"].map((name) => ({ name, label: name, user: name }));
  for (const { name } of people) {
    for (const text of [`@${name} hello`, `hello @${name}.`, `@${name}...well`, `こんにちは@${name}さん`]) {
      assert.deepEqual(mentioned(text, people), [name], text);
    }
  }
  assert.deepEqual(mentioned("@benö, @ben.ö, @ben__ and @ben.kim", people), []);
});

test("a message mentions those whose names it has", () => {
  assert.deepEqual(mentioned("@bob and @nobody: @bob!", PEOPLE), ["b"]);
  assert.equal(mentioned("@bob, @everyone", PEOPLE), "everyone");
  assert.equal(mentioned("@here, @everyone", PEOPLE), "everyone");
  assert.deepEqual(mentioned("@here, and @bob when you are back", PEOPLE), ["b", "here"]);
  assert.deepEqual(mentioned("bob", PEOPLE), []);
});

test("a name in code, in a quote or in an address mentions no one", () => {
  const inCode = ["never type `@everyone`", "``a ` @bob``", "```\n@bob = User.find(1)\n```", "npm i @bob/tools"];
  inCode.push(
    "- ```\n  @bob\n  ```",
    "`a\n@bob`",
    "- > @bob",
    "\\@everyone",
    "- a\n  ```\n  @bob\n  ```",
    "```sh\nls\n@everyone",
  );
  for (const text of [...inCode, "> @everyone lunch?\nno", "https://example.org/?u=@bob"]) {
    assert.deepEqual([mentioned(text, PEOPLE), newlyMentioned("", text, PEOPLE)], [[], []], text);
  }
  assert.deepEqual(mentioned("> `a`\n`b` @bob, @carol.k `c", PEOPLE), ["b", "c"]);
  for (const text of [
    "@bob/@carol.k",
    "wait...@bob, ＠carol.k",
    "＠ｂｏｂさん、https://example.org/48を@carol.kに",
    "_@bob_ and __ask @carol.k__",
    " ```\n a\n ```\n@bob @carol.k",
  ])
    assert.deepEqual(mentioned(text, PEOPLE), ["b", "c"], text);
});

test("a name is completed from its first letters", () => {
  assert.deepEqual(typedName("hello @Bo"), { start: 6, query: "bo" });
  assert.deepEqual(typedName("こんにちは＠Ｂｏ"), { start: 5, query: "bo" });
  assert.deepEqual(typedName("@प्रि"), { start: 0, query: "प्रि" });
  assert.equal(typedName("bob@ex"), undefined);
  assert.equal(typedName("@bob "), undefined);
  const names = (query: string) => suggest(query, PEOPLE, 2).map(({ name }) => name);
  assert.deepEqual([names("mar"), names("már")], [["bob"], ["bob"]]);
  assert.deepEqual(names(""), ["bob", "carol.k"]);
});

test("faces are at the last message that each person has read", () => {
  const row = (seq: number, sender: string) => ({ type: "message", key: `e${seq}`, event: { seq, sender } }) as Row;
  const rows = [row(2, "a"), row(5, "b"), row(6, "a")];
  const readers = new Map([
    ["b", 5],
    ["c", 9],
    ["d", 4],
    ["e", 1],
  ]);
  assert.deepEqual(
    [...readersAt(rows, readers)],
    [
      ["e6", ["c"]],
      ["e2", ["d"]],
    ],
  );
  assert.deepEqual(readBy(readers, 5), ["b", "c"]);
});

test("a name that is typed in full is suggested first", () => {
  const people = ["anna", "annabel", "ann"].map((name) => ({ name, label: name, user: name }));
  assert.deepEqual(suggest("ann", people, 2), [people[2], people[0]]);
});
