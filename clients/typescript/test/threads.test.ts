/** Threads, against a server in memory and against a real node. */

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Client } from "../src/api.js";
import { connect } from "../src/index.js";
import { FakeServer } from "./support/server.js";
import { until } from "./support/until.js";

const clients: Client[] = [];
afterEach(() => Promise.all(clients.splice(0).map((client) => client.close())));

function start(server: FakeServer, name: string): Client {
  const client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token: async () => `${name}:1` });
  clients.push(client);
  return client;
}

test("a reply counts in the chat only if it is also sent there, even after its deletion", async () => {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  server.say(direct, "bob", "a question");
  const [alice, bob] = [start(server, "alice").channel(direct.id), start(server, "bob").channel(direct.id)];
  alice.events.subscribe(() => {});
  await until(() => alice.info.snapshot.unread === 1 && !alice.events.snapshot.loading);
  await bob.send("aside", { thread: 3, mentions: "everyone" });
  await bob.send("for all", { thread: 3, alsoInChat: true, mentions: "everyone" });
  await bob.delete(4);
  await until(() => alice.events.snapshot.events[3]?.deleted);
  const { messages, unread, mentions } = alice.info.snapshot;
  assert.deepEqual([messages, unread, mentions], [2, 2, 1]);
  const shown = alice.events.snapshot.events.slice(2, 5).map(({ thread, threadOnly, replies }) => [thread, threadOnly, replies]);
  assert.deepEqual(shown, [[undefined, false, 2], [3, true, 0], [3, false, 0]]);
  alice.markRead(4);
  await until(() => server.sessions[0]!.frames.some((frame) => frame.name === "READ" && frame.seq === 4 && frame.messages === 1));
});
