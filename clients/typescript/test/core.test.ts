/** The client without what chats add. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { connect as connectChat } from "../src/chat.js";
import { connect } from "../src/index.js";
import { FakeServer, userOf } from "./support/server.js";
import { until } from "./support/until.js";

test("without chats, messages arrive, and follow their edits and deletions", async () => {
  const server = new FakeServer();
  const options = (name: string) => ({
    url: "http://throng.test", webSocket: server.WebSocket, token: async () => `${name}:1`,
  });
  const [plain, chat] = [connect(options("alice")), connectChat(options("bob"))];
  const mine = await plain.open(userOf("bob"));
  mine.events.subscribe(() => {});
  const texts = () => mine.events.snapshot.events.filter(({ kind }) => kind === "message").map(({ text }) => text);
  await until(() => !mine.events.snapshot.loading);
  assert.equal((await mine.send("six?")).outcome, "stored");
  const theirs = chat.channel(mine.id);
  theirs.events.subscribe(() => {});
  await until(() => !theirs.events.snapshot.loading);
  theirs.typing();
  await theirs.send("sevn");
  await theirs.send("oops");
  await until(() => texts().length === 3);
  const [, second, third] = theirs.events.snapshot.events.filter(({ kind }) => kind === "message");
  await theirs.edit(second!.seq, "seven");
  await theirs.delete(third!.seq);
  await until(() => texts().join() === "six?,seven,");
  assert.deepEqual(Object.keys(mine.events.snapshot), ["events", "pending", "hasOlder", "loading"]);
  await Promise.all([plain.close(), chat.close()]);
});
