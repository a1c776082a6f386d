/** Windows into a long history, against a server in memory. */

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Client } from "../src/api.js";
import { type TimelineWindow, timelineWindow } from "../src/client/window.js";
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

/** Bob has written to Alice, who has a window open. The first message is event 3. */
async function stage(messages: number) {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  const say = (count: number, isSilent = false) => {
    for (let at = 0; at < count; at++) server.say(direct, "bob", "hello", isSilent);
  };
  say(messages);
  const alice = start(server, "alice");
  const channel = alice.channel(direct.id);
  const part = timelineWindow(alice, direct.id);
  part.subscribe(() => {});
  await until(() => !channel.events.snapshot.loading && channel.info.snapshot.unread === messages);
  return { server, direct, say, channel, part };
}

const at = (part: TimelineWindow, seq: number) => part.snapshot.events.find((event) => event.seq === seq);

test("a window moves with one request at any distance, and grows to both ends without gaps", async () => {
  const { server, part } = await stage(3000);
  const fetches = () => server.session.frames.filter(({ name }) => name === "FETCH" || name === "HISTORY").length;
  for (const seq of [3, 2800, 1500]) {
    const before = fetches();
    await part.moveTo(seq);
    assert.deepEqual([at(part, seq)?.seq, fetches() - before], [seq, 1]);
  }
  for (const [grow, flag] of [
    ["older", "hasOlder"],
    ["newer", "hasNewer"],
  ] as const) {
    for (let page = 0; page < 40 && part.snapshot[flag]; page++) {
      await part[grow]();
      const { events, first, last } = part.snapshot;
      assert.ok(events.length <= 1000);
      assert.deepEqual(
        events.map(({ seq }) => seq),
        Array.from({ length: last - first + 1 }, (_, at) => first + at),
      );
    }
    assert.ok(at(part, grow === "older" ? 1 : 3002));
  }
  await Promise.all([part.moveTo(100), part.moveTo()]);
  assert.deepEqual([part.snapshot.anchor, part.snapshot.last], [{ seq: Infinity }, 3002]);
  await part.moveTo(9999);
  assert.deepEqual([part.snapshot.last, part.snapshot.hasNewer], [3002, false]);
});

test("new messages never drop the held event, and a window that holds the end follows them", async () => {
  const { say, channel, part } = await stage(10);
  await part.moveTo(5);
  say(5200);
  await until(() => channel.info.snapshot.last?.seq === 5212);
  assert.deepEqual([at(part, 5)?.seq, part.snapshot.hasNewer], [5, true]);
  await part.moveTo();
  say(1);
  await until(() => at(part, 5213));
  assert.equal(part.snapshot.events.length, 1000);
});

test("a window far from the end shows changes, also those that the device has missed", async () => {
  const { server, direct, say, part } = await stage(1000);
  await part.moveTo(100);
  const bob = start(server, "bob").channel(direct.id);
  await Promise.all([bob.edit(100, "changed"), bob.react(101, "👍"), bob.send("an answer", { thread: 102 })]);
  await until(
    () => at(part, 102)?.replies === 1 && at(part, 100)?.text === "changed" && at(part, 101)?.reactions[0]?.count === 1,
  );

  server.sessions[0]!.subscriptions.clear();
  server.intercept = (_, session) => session === server.sessions[0];
  await bob.delete(100);
  say(300, true);
  server.sessions[0]!.lose();
  await until(() => at(part, 100)?.deleted);
  assert.deepEqual([at(part, 101)?.reactions[0]?.count, at(part, 102)?.replies], [1, 1]);
});

test("reading far from the end leaves the later messages unread", async () => {
  const { server, channel, part } = await stage(1000);
  await part.moveTo(channel.info.snapshot.read + 1);
  part.markRead(42);
  await until(() => channel.info.snapshot.read === 42);
  assert.equal(channel.info.snapshot.unread, 960);
  await until(() =>
    server.session.frames.some((frame) => frame.name === "READ" && frame.seq === 42 && frame.messages === 40),
  );
});
