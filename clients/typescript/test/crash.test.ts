/** The page ends at each step of a send. The next one sends the message again, and it is stored once. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Client } from "../src/api.js";
import { connect } from "../src/index.js";
import { decodeText } from "../src/wire/bytes.js";
import { Disk } from "./support/memory.js";
import { FakeServer, type FakeSession, userOf } from "./support/server.js";
import { until } from "./support/until.js";

/** Where the page ends. Each sets up a trap that calls `crash`. */
const POINTS: Record<string, (server: FakeServer, disk: Disk, crash: () => void) => void> = {
  "saved, not sent": (_, disk, crash) => {
    disk.written = (entries) => {
      if (entries.some(([key, value]) => key.startsWith("s/") && value)) crash();
    };
  },
  "sent, lost on the way": (server, _, crash) => {
    server.intercept = ({ name }) => {
      if (name !== "PUBLISH") return false;
      crash();
      return true;
    };
  },
  "stored, answer lost": (server, _, crash) => {
    server.intercept = (frame, session) => {
      if (frame.name !== "PUBLISH") return false;
      server.take(frame, mute(session));
      crash();
      return true;
    };
  },
  "outcome open, then the end": (server, _, crash) => {
    server.intercept = (frame, session) => {
      if (frame.name !== "PUBLISH") return false;
      server.take(frame, mute(session));
      server.refuseSend(session, frame, 40, 0);
      setTimeout(crash, 5);
      return true;
    };
  },
  "answered, not noted": (server, disk) => {
    server.intercept = ({ name }) => {
      if (name === "PUBLISH") disk.crash();
      return false;
    };
  },
  "answered and noted": () => {},
};

const mute = (session: FakeSession): FakeSession => ({ ...session, send: () => {} }) as never;

for (const [name, trap] of Object.entries(POINTS)) {
  test(name, async () => {
    const server = new FakeServer();
    const direct = server.direct("alice", "bob");
    const disk = new Disk();
    const start = (): Client =>
      connect({
        url: "http://throng.test",
        webSocket: server.WebSocket,
        token: async () => "alice:1",
        store: disk.open(),
      });

    const first = start();
    const channel = await first.open(userOf("bob"));
    let isOver = false;
    trap(server, disk, () => {
      if (isOver) return; // the disk may belong to the next client already
      disk.crash();
      isOver = true;
    });
    void channel.send("see you at six").then(({ outcome }) => (isOver ||= outcome === "stored"));
    await until(() => isOver);
    server.intercept = () => {};
    disk.written = () => {};
    await first.close();

    const second = start();
    const { events } = second.channel(direct.id);
    events.subscribe(() => {});
    const isDone = () =>
      !events.snapshot.loading && !events.snapshot.pending.length && events.snapshot.events.at(-1)?.text;
    await until(isDone);
    await second.close();
    assert.equal(server.messages(direct), 1);
    assert.deepEqual(
      disk.keys.filter((key) => key.startsWith("s/")),
      [],
    );
  });
}

test("ids are not used again after the disk was full (W-PUB-1)", async () => {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  const disk = new Disk();
  const start = (): Client =>
    connect({
      url: "http://throng.test",
      webSocket: server.WebSocket,
      token: async () => "alice:1",
      store: disk.open(),
    });

  const first = start();
  await first.channel(direct.id).send("noted");
  disk.isFull = true;
  await first.channel(direct.id).send("not noted");
  disk.crash();
  await first.close();

  // Offline, the client has only the old counter.
  disk.isFull = server.isUp = false;
  const second = start();
  for (const text of ["one", "two"]) void second.channel(direct.id).send(text);
  await until(() => disk.keys.filter((key) => key.startsWith("s/")).length === 2);
  disk.crash();
  await second.close();

  // The disk is full again when the messages get their final numbers.
  disk.isFull = server.isUp = true;
  const third = start();
  await until(() => server.messages(direct) === 4);
  disk.crash();
  await third.close();

  const fourth = start();
  const { events } = fourth.channel(direct.id);
  events.subscribe(() => {});
  await until(() => !events.snapshot.loading);
  assert.equal((await fourth.channel(direct.id).send("three")).outcome, "stored");
  const texts = direct.events.filter(({ kind }) => !kind).map(({ body }) => decodeText(body));
  assert.deepEqual(texts, ["noted", "not noted", "one", "two", "three"]);
  await fourth.close();
});

test("a channel whose row was not written is still in the list after a crash", async () => {
  const server = new FakeServer();
  const disk = new Disk();
  const start = (): Client =>
    connect({
      url: "http://throng.test",
      webSocket: server.WebSocket,
      token: async () => "alice:1",
      store: disk.open(),
    });
  const first = start();
  const channel = await first.open(userOf("bob"));
  await until(() => disk.keys.includes("inbox"));
  server.say(server.direct("alice", "carol"), "carol", "hi");
  await until(() => first.channels.snapshot.length === 2);
  await channel.send("writes the counter, but no rows");
  disk.crash();
  await first.close();
  const second = start();
  await until(
    () =>
      second.channels.snapshot
        .map(({ unread }) => unread)
        .sort()
        .join() === "0,1",
  );
  await second.close();
});

test("a message whose outcome is unknown is found in the history", async () => {
  const server = new FakeServer();
  const client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token: async () => "alice:1" });
  const channel = await client.open(userOf("bob"));
  channel.events.subscribe(() => {});
  await until(() => !channel.events.snapshot.loading);
  // The outcome of the first attempt stays open, and the channel has forgotten it at the second one.
  server.intercept = (frame, session) => {
    if (frame.name !== "PUBLISH") return false;
    server.refuseSend(session, frame, frame.try ? 64 : 40, frame.try ? 3 : 0);
    return true;
  };
  const outcome = await channel.send("stored or not?");
  assert.ok(outcome.outcome === "unknown" && outcome.error.code === "unknown_outcome");
  await until(() => channel.events.snapshot.pending[0]?.state === "unknown");
  const [publish] = server.session.frames.filter((frame) => frame.name === "PUBLISH");
  server.take(publish!, mute(server.session)); // it was stored after all
  await until(() => !channel.events.snapshot.pending.length);
  assert.equal(channel.events.snapshot.events.at(-1)!.text, "stored or not?");
  await client.close();
});
