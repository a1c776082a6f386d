import assert from "node:assert/strict";
import { test } from "node:test";
import { type Candidate, causeOf, type Reader } from "../../src/model/cause.ts";

const MESSAGE: Candidate = {
  seq: 10,
  time: 0,
  isMessage: true,
  sender: "bob",
  isSilent: false,
  isDeleted: false,
  isMention: false,
  thread: undefined,
  threadOnly: false,
};
const READER: Reader = {
  user: "ann",
  blocked: ["mallory"],
  read: 9,
  hearsOnlyMentions: false,
  threads: [
    { first: 1, read: 0 },
    { first: 2, read: 10 },
  ],
};

test("only an unread message of another person notifies, if the reader wants to hear of it", () => {
  const onlyMentions = { hearsOnlyMentions: true };
  const cases: [Partial<Candidate>, Partial<Reader>, boolean][] = [
    [{}, {}, true],
    [{}, { read: 10 }, false],
    [{ sender: "ann" }, {}, false],
    [{ sender: "mallory", isMention: true }, {}, false],
    [{ isSilent: true }, {}, false],
    [{ isDeleted: true }, {}, false],
    [{ isMessage: false }, {}, false],
    [{ isMessage: false, isMention: true }, {}, true],
    [{}, onlyMentions, false],
    [{ isMention: true }, onlyMentions, true],
    [{ thread: 1 }, onlyMentions, true],
    [{ thread: 1, threadOnly: true }, { ...onlyMentions, read: 10 }, true],
    [{ thread: 2, threadOnly: true }, {}, false],
    [{ thread: 3, threadOnly: true }, {}, false],
    [{ thread: 3, threadOnly: true, isMention: true }, {}, true],
  ];
  for (const [event, reader, notifies] of cases) {
    const cause = causeOf([{ ...MESSAGE, ...event }], { ...READER, ...reader });
    assert.equal(!!cause, notifies, JSON.stringify([event, reader]));
  }
});

test("for ten minutes, no message takes the place of an unread mention", () => {
  const events = (time: number) => [
    { ...MESSAGE, isMention: true },
    { ...MESSAGE, seq: 11, time },
  ];
  assert.deepEqual(
    [599_999, 600_000].map((time) => causeOf(events(time), READER)?.seq),
    [10, 11],
  );
  assert.equal(causeOf(events(1), { ...READER, read: 10 })?.seq, 11);
});
