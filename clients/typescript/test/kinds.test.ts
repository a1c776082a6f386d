/** Events of every kind with every attribute and extreme values. None may keep later messages from appearing. */

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Channel, Client } from "../src/api.js";
import { userId } from "../src/base/ids.js";
import { connect, noticeOf } from "../src/index.js";
import { encodeText, varints, type Wide, Writer } from "../src/wire/bytes.js";
import { type Attributes, decode, encode, type Frame, split } from "../src/wire/frames.js";
import { Disk } from "./support/memory.js";
import { scenario } from "./support/scenario.js";
import { FakeServer } from "./support/server.js";
import { skip, Throng } from "./support/throng.js";
import { until } from "./support/until.js";

const clients: Client[] = [];
afterEach(() => Promise.all(clients.splice(0).map((client) => client.close())));

function open(options: Parameters<typeof connect>[0], id: string): Channel {
  const client = connect(options);
  clients.push(client);
  const channel = client.channel(id);
  channel.events.subscribe(() => channel.events.snapshot.events.forEach(noticeOf));
  return channel;
}

const openFake = (server: FakeServer, token: string, id: string, disk = new Disk()): Channel =>
  open({ url: "http://throng.test", webSocket: server.WebSocket, token: async () => token, store: disk.open() }, id);

/** Waits for the last message, and loads all events before it. */
async function readAll(channel: Channel, text: string): Promise<void> {
  await until(() => channel.events.snapshot.events.at(-1)?.text === text);
  while (await channel.older());
  await until(() => channel.events.snapshot.events[0]?.seq === 1);
}

function numbers(...all: Wide[]): Uint8Array {
  const value = new Writer();
  for (const number of all) value.varint(number);
  return value.done();
}

/** The message that changes are about. It follows the two `joined` events. */
const TARGET = 3;
const VALUES = [
  ...[0, TARGET, 2 ** 32 - 1, 2 ** 53 - 1, 2n ** 53n, 2n ** 62n - 1n].map((number) => numbers(number)),
  ...[0, 1, 1000].map((length) => new Uint8Array(length).fill(0xff)),
  numbers(...Array.from({ length: 50 }, (_, at) => 2 ** 32 - 50 + at)),
];
const BODIES: Record<number, Uint8Array[]> = {
  0: [Uint8Array.of(), Uint8Array.of(0xff, 0)],
  3: [Uint8Array.of(), Uint8Array.of(0xff, 0)],
  5: ["\x01👨‍👩‍👧‍👦", "\0👨‍👩‍👧‍👦", "\x01text"].map(encodeText),
  8: [Uint8Array.of(1), Uint8Array.of(0)],
};

/** Each kind without attributes or with one, and each of these also with a target. The deletions are last. */
function* generate(ids: number[]): Generator<{ kind: number; attributes: Attributes; body: Uint8Array }> {
  const lists = [[], ...ids.flatMap((id) => VALUES.map((value) => [[id, value] as const]))];
  for (const kind of [0, 1, 2, 3, 5, 6, 7, 8, 9, 10, 255, 4]) {
    for (const list of lists.flatMap((list) => [list, [[1, varints(TARGET)] as const, ...list]])) {
      for (const body of BODIES[kind] ?? [Uint8Array.of()]) yield { kind, attributes: new Map(list), body };
    }
  }
}

/** A session that sends frames as they are. Its function returns the answer to each. */
async function rawSession(server: Throng, token: string): Promise<(frame: Uint8Array<ArrayBuffer>) => Promise<Frame>> {
  const socket = new WebSocket(`${server.url.replace("http", "ws")}/v1/ws`, "throng.v1.bin");
  socket.binaryType = "arraybuffer";
  let answer = (_: Frame) => {};
  socket.onmessage = ({ data }) => {
    const frames = split(new Uint8Array(data), Infinity).map((payload) => decode(payload)!);
    frames.filter(({ name }) => ["WELCOME", "ACK", "ERROR"].includes(name)).forEach(answer);
  };
  const ask = (frame: Uint8Array<ArrayBuffer>) =>
    new Promise<Frame>((resolve) => {
      answer = resolve;
      return socket.send(frame);
    });
  await until(() => socket.readyState === socket.OPEN);
  socket.send(encode("HELLO", { versionMin: 1, versionMax: 1, client: "kinds" }));
  await ask(encode("AUTH", { invisible: false, token: encodeText(token), ticket: Uint8Array.of() }));
  return ask;
}

scenario("later messages appear after everything that the server accepts (W-KIND-1)", skip, async () => {
  const server = await Throng.startForFlood("mallory", "[limits]\nheartbeat_ms = 600000\n");
  try {
    const as = (user: string, device: number) => {
      const token = server.token(user, device);
      return { url: server.url, token: async () => token };
    };
    const mallory = connect(as("mallory", 1));
    clients.push(mallory);
    const theirs = await mallory.open(await userId("throng", "bob"));
    await theirs.send("the target");
    const live = open(as("bob", 1), theirs.id);
    await readAll(live, "the target");

    const ask = await rawSession(server, server.token("mallory", 2));
    const stored: number[] = [];
    let clientMsgId = 0;
    for (const event of generate([0, 1, 2, 3, 4, 5, 6, 7, 8, 63, 64, 65535])) {
      const send = {
        ...event,
        channel: theirs.id,
        clientMsgId: ++clientMsgId,
        oldest: 0,
        after: undefined,
        try: false,
      };
      if ((await ask(encode("PUBLISH", send))).name === "ACK") stored.push(event.kind);
    }
    assert.deepEqual([...new Set(stored)], [0, 3, 5, 8, 4]);
    await theirs.send("the end");
    for (const channel of [live, open(as("bob", 2), theirs.id)]) {
      await readAll(channel, "the end");
      const messages = channel.events.snapshot.events.filter(({ kind }) => kind === "message");
      assert.equal(channel.events.snapshot.events.length, TARGET + stored.length + 1);
      assert.equal(messages.length, stored.filter((kind) => !kind).length + 2);
    }
  } finally {
    await server.stop();
  }
});

test("an event that cannot be read has the kind other, even if a server has stored it (W-KIND-2)", async () => {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  server.say(direct, "bob", "the target");
  const live = openFake(server, "alice:1", direct.id);
  await readAll(live, "the target");
  direct.changes.take = () => {}; // this server does not look at the events
  let messages = 1;
  for (const event of generate([1, 2, 3, 4])) {
    server.store(direct, { ...event, sender: 2 });
    const thread = event.attributes.get(2);
    const isOnlyInThread = thread?.length === 2 ** ((thread?.[0] ?? 0) >> 6);
    if (!event.kind && !isOnlyInThread) messages++;
  }
  const { seq } = server.store(direct, {
    kind: 0,
    sender: 2,
    body: Uint8Array.of(),
    attributes: new Map([[3, numbers(2n ** 53n)]]),
  });
  server.say(direct, "bob", "the end");
  for (const channel of [live, openFake(server, "alice:2", direct.id)]) {
    await readAll(channel, "the end");
    assert.equal(channel.events.snapshot.events.find((event) => event.seq === seq)?.kind, "other");
    assert.equal(channel.info.snapshot.messages, messages + 2);
  }
});

test("the store keeps no text that an edit or a deletion has erased (W-CHG-5)", async () => {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  const disk = new Disk();
  let saved = "";
  const withTexts = (_: string, value: unknown) =>
    value instanceof Uint8Array ? Buffer.from(value).toString() : value;
  disk.written = (entries) => {
    for (const [key, value] of entries) if (key === `c/${direct.id}`) saved = JSON.stringify(value, withTexts);
  };
  const [alice, bob] = [openFake(server, "alice:1", direct.id, disk), openFake(server, "bob:1", direct.id)];
  await bob.send("first secret");
  await readAll(alice, "first secret");
  const secrets = () => [...new Set(saved.match(/\w+ secret/g))].join();
  for (const text of ["second secret", "third secret"]) {
    await bob.edit(TARGET, text);
    await until(() => secrets() === text);
  }
  await bob.delete(TARGET);
  await until(() => !secrets());
});

test("the spellings of an emoji are counted as one (W-CHG-6)", async () => {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  server.say(direct, "bob", "the target");
  const [alice, bob] = [openFake(server, "alice:1", direct.id), openFake(server, "bob:1", direct.id)];
  for (const channel of [alice, bob]) await readAll(channel, "the target");
  await bob.react(TARGET, "❤\ufe0f");
  await alice.react(TARGET, "❤");
  await until(() => bob.events.snapshot.events.length === TARGET + 2);
  assert.deepEqual(bob.events.snapshot.events[TARGET - 1]!.reactions, [{ emoji: "❤\ufe0f", count: 2, own: true }]);
});
