/** More messages at once than the client keeps in memory. */

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Client } from "../src/api.js";
import { EVENTS_MAX, GAP_MAX, SENDS_MAX } from "../src/base/limits.js";
import { connect } from "../src/index.js";
import { Attribute, Kind } from "../src/wire/values.js";
import { FakeServer } from "./support/server.js";
import { until } from "./support/until.js";

let client: Client;
afterEach(() => client.close());

/** alice's chat with bob. */
async function stage() {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token: async () => "alice:1" });
  await until(() => client.channels.snapshot[0]?.last);
  return { server, direct, channel: client.channel(direct.id) };
}

test("stored messages do not fill the outbox of a channel that no screen shows", async () => {
  const { server, direct, channel } = await stage();
  // The inbox is slower than the sends, or does not follow the channel because it is large.
  server.intercept = ({ name }) => name === "SYNC";
  for (let sent = 0; sent <= SENDS_MAX; sent += 100) {
    const outcomes = await Promise.all(Array.from({ length: 100 }, () => channel.send("a")));
    assert.deepEqual(
      outcomes.find(({ outcome }) => outcome !== "stored"),
      undefined,
      `after ${sent}`,
    );
  }
  assert.equal(server.messages(direct), SENDS_MAX + 100);
});

test("unread messages and mentions still count after the timeline has dropped them", async () => {
  const { server, direct, channel } = await stage();
  channel.events.subscribe(() => {});
  await until(() => !channel.events.snapshot.loading);
  server.intercept = ({ name }) => name === "SYNC"; // its answer would correct the numbers
  server.say(direct, "bob", "first");
  const { sender } = direct.events.at(-1)!;
  const attributes = new Map([[Attribute.Mentions, Uint8Array.of(0)]]);
  server.store(direct, { kind: Kind.Message, sender, body: Buffer.from("everyone"), attributes });
  for (let at = 0; at < EVENTS_MAX; at++) server.say(direct, "bob", "a");
  const last = direct.events.length;
  await until(() => channel.info.snapshot.last?.seq === last);
  assert.ok(channel.events.snapshot.events.length < EVENTS_MAX);
  assert.deepEqual([channel.info.snapshot.unread, channel.info.snapshot.mentions], [EVENTS_MAX + 2, 1]);

  channel.markRead(last - 10);
  await until(() => channel.info.snapshot.read === last - 10);
  assert.deepEqual([channel.info.snapshot.unread, channel.info.snapshot.mentions], [10, 0]);
});

test("unread messages count although the timeline has skipped them", async () => {
  const { server, direct, channel } = await stage();
  channel.events.subscribe(() => {});
  await until(() => !channel.events.snapshot.loading);
  // A new session reads the inbox twice.
  await until(() => server.session.frames.filter(({ name }) => name === "SYNC").length === 2);
  for (let at = 0; at < 2 * GAP_MAX; at++) server.say(direct, "bob", "a", true);
  server.session.send("LAGGED", { all: false, channel: direct.id, head: direct.events.length });
  await until(() => channel.info.snapshot.unread === 2 * GAP_MAX);
});

test("a device that is a million events behind loads only the newest, and older ones on demand", async () => {
  const { server, direct, channel } = await stage();
  channel.events.subscribe(() => {});
  server.say(direct, "bob", "old");
  await until(() => !channel.events.snapshot.loading && channel.events.snapshot.events.at(-1)?.text === "old");
  let asked = 0;
  server.intercept = (frame) => void (asked += frame.name === "FETCH" ? frame.limit : 0);
  server.session.lose();
  const old = direct.events.at(-1)!;
  for (let at = 1; at < 1e6; at++) direct.events.push({ ...old, seq: old.seq + at });
  server.say(direct, "bob", "new");
  await until(() => channel.events.snapshot.events.at(-1)?.text === "new" && channel.info.snapshot.unread === 1e6 + 1);
  assert.ok(asked <= GAP_MAX, `${asked} events`);
  const first = channel.events.snapshot.events[0]!.seq;
  await channel.older();
  await until(() => channel.events.snapshot.events.some(({ seq }) => seq === first - 1));
});
