/** Names of groups after a #, and the links that get a card. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "../../../typescript/test/support/until.ts";
import { Value } from "../../src/base/value.ts";
import { meetingIn, newMeeting, pagesIn } from "../../src/model/cards.ts";
import { groupAt, indexOf, queriesFor, suggestGroups } from "../../src/model/group-names.ts";
import { typedGroup } from "../../src/model/hashes.ts";
import { linkAt } from "../../src/model/links.ts";
import { format } from "../../src/model/markdown.ts";
import { PARTS_MAX, type Part, partsOf } from "../../src/model/parts.ts";
import type { Session } from "../../src/session/session.ts";

const NAMES = [
  "general",
  "dev",
  "dev-ops",
  "Book club",
  "Book",
  "総務",
  "تصميم",
  "Отдел продаж",
  "C# users",
  "🎉 Party",
];
const LOOKALIKES = ["123", "fff", "1a2b3c", "2027 plans", "feed"];
const KNOWN = [indexOf([...NAMES, ...LOOKALIKES].map((name) => ({ name })))];

const hashes = (parts: readonly Part[]): string[] =>
  parts.flatMap((part) =>
    typeof part === "string" ? [] : part.type === "hash" ? part.text : "parts" in part ? hashes(part.parts) : [],
  );
const linked = (text: string) =>
  hashes(partsOf(text, true, { format, linkAt })).flatMap((hash) => groupAt(hash, KNOWN)?.group.name ?? []);

test("a name after a # means the group with the longest such name, in any script", () => {
  for (const [text, ...names] of [
    ["ask in #general, or (#Dev).", "general", "dev"],
    ["#dev-ops and #dev_ops, not #dev-team or #developers", "dev-ops", "dev-ops"],
    ["#book-club is **#Book club**, and #Book clubs is not", "Book club", "Book club", "Book"],
    ["詳細は＃総務へ、または#generalまで", "総務", "general"],
    ["انظر #تصميم، أو #отдел продаж", "تصميم", "Отдел продаж"],
    ["@bob: #C# users\n#🎉 Party", "C# users", "🎉 Party"],
    ["#2027 plans are in #feed", "2027 plans", "feed"],
  ] as const)
    assert.deepEqual(linked(text), names, text);
});

test("numbers, colours, headings, code and parts of addresses are no groups, even if one has that name", () => {
  for (const text of [
    "fixes #123 with #fff and #1A2B3C",
    "# general\n## general\n##general",
    "`#general` and ``a #general``\n```\n#general\n```",
    "https://example.org/a-#general example.org/#general page#general \\#general &#general;",
  ])
    assert.deepEqual(linked(text), [], text);
});

test("a text with very many names keeps all its words, and few elements", () => {
  const text = "#a ".repeat(500).trim();
  const [paragraph] = partsOf(text, false);
  assert.ok(typeof paragraph === "object" && "parts" in paragraph);
  assert.equal(hashes(paragraph.parts).length, PARTS_MAX - 1);
  assert.equal(
    paragraph.parts.map((part) => (typeof part === "string" || !("text" in part) ? part : part.text)).join(""),
    text,
  );
});

test("the directory is asked for words that the name must have", () => {
  assert.deepEqual(queriesFor("team-berlin's plan"), ["team-berlin", "team-berlin s"]);
  assert.deepEqual(queriesFor("総務へ連絡"), ["総務", "総務 へ連"]);
  assert.deepEqual(["123 is fixed", "fff", "!"].flatMap(queriesFor), []);
});

test("the directory learns no words of an encrypted chat, and nothing from a guest", async (context) => {
  Object.assign(globalThis, { location: new URL("http://throng.test/") });
  const { knownGroupsOf } = await import("../../src/finding/known-groups.ts");
  const asked: string[] = [];
  context.mock.method(globalThis, "fetch", async (address: URL) => {
    asked.push(new URL(address).search);
    return Response.json({ groups: [] });
  });
  const sessionOf = (isGuest: boolean) =>
    ({ isGuest, accounts: { token: async () => "t" }, client: { channels: new Value([]) } }) as unknown as Session;
  const [plain, encrypted] = ["1".repeat(32), "1".repeat(22) + "e2".repeat(5)];
  knownGroupsOf(sessionOf(true)).seek(plain, "guests");
  const known = knownGroupsOf(sessionOf(false));
  known.seek(plain, "design");
  known.seek(encrypted, "merger");
  await until(() => asked.length >= 2);
  assert.deepEqual(asked, ["", "?q=design"]);
});

test("suggestions follow a #, also across a space", () => {
  const suggested = (text: string) => {
    const typed = typedGroup(text);
    return typed && suggestGroups(typed.query, KNOWN).map(({ name }) => name);
  };
  assert.deepEqual(suggested("see #book"), ["Book", "Book club"]);
  assert.deepEqual(suggested("#general and #Book c"), ["Book club"]);
  assert.deepEqual(suggested("#ops"), ["dev-ops"]);
  assert.deepEqual(suggested("＃務"), ["総務"]);
  assert.deepEqual(suggested("#general "), []);
  assert.equal(suggested("#")?.includes("general"), true);
  assert.deepEqual(["# ", "C#", "example.org/#gen"].map(suggested), [undefined, undefined, undefined]);
});

test("only a room below the server's address is a meeting", () => {
  const address = "https://meet.example/team";
  const room = newMeeting(address);
  assert.match(room, /^https:\/\/meet\.example\/team\/[\da-f]{32}$/);
  assert.notEqual(room, newMeeting(address));
  assert.equal(meetingIn(pagesIn(`https://other.example and (${room}).`), address)?.href, room);
  assert.equal(meetingIn(pagesIn(room), undefined), undefined);
  for (const text of [
    `${address}/`,
    `${address}s/room`,
    `${address}/../room`,
    "http://meet.example/team/room",
    "https://meet.example.other.example/team/room",
    "https://meet.example@other.example/team/room",
    `\`${room}\``,
  ])
    assert.equal(meetingIn(pagesIn(text), address), undefined, text);
});
