/** Lists and first screens of chats whose messages are buried under changes. */

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Channel, ChannelEvent, Client, ConnectOptions } from "../src/api.js";
import { PAGE } from "../src/base/limits.js";
import { connect, follow, previewAt, timelineWindow, userId } from "../src/index.js";
import { threadWindow } from "../src/threads/index.js";
import { varints } from "../src/wire/bytes.js";
import { decode, type Frame, split } from "../src/wire/frames.js";
import { Attribute, Kind } from "../src/wire/values.js";
import { Disk } from "./support/memory.js";
import { scenario } from "./support/scenario.js";
import { FakeServer, userOf } from "./support/server.js";
import { skip, Throng } from "./support/throng.js";
import { until } from "./support/until.js";

const clients: Client[] = [];
afterEach(() => Promise.all(clients.splice(0).map((client) => client.close())));

const isPage = ({ name }: Frame): boolean => name === "FETCH" || name === "HISTORY";
const messagesOf = ({ snapshot }: { snapshot: { events: readonly ChannelEvent[] } }) =>
  snapshot.events.filter(({ kind, threadOnly }) => kind === "message" && !threadOnly);
const thumbs = (channel: Channel, seq: number) =>
  channel.events.snapshot.events.find((event) => event.seq === seq)?.reactions[0]?.count;

async function open(channel: Channel): Promise<void> {
  channel.events.subscribe(() => {});
  await until(() => !channel.events.snapshot.loading && messagesOf(channel.events).length >= PAGE / 2);
}

/** A group in memory with 120 messages, whose last one has a reaction of each of 200 members. */
function stage(options: Partial<ConnectOptions> = {}) {
  const server = new FakeServer();
  const others = Array.from({ length: 210 }, (_, at) => userOf(`member ${at}`));
  const group = server.make("1".repeat(32), "group", [userOf("alice"), userOf("bob"), ...others]);
  for (let at = 0; at < 120; at++) server.say(group, "bob", `message ${at}`);
  const last = group.events.length;
  let sender = 0;
  const react = (seq: number, isSilent = false) => {
    const attributes = new Map([[Attribute.Target, varints(seq)]]);
    sender = (sender % group.members.length) + 1;
    server.store(group, { kind: Kind.Reaction, sender, body: Buffer.from("\x01👍"), attributes }, isSilent);
  };
  for (let at = 0; at < 200; at++) react(last);
  const start = (more: Partial<ConnectOptions> = {}) => {
    const token = async () => "alice:1";
    const client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token, ...options, ...more });
    clients.push(client);
    return { client, channel: client.channel(group.id) };
  };
  return { server, group, last, react, start };
}

/** The same group with its timeline open, and a window on its older messages. */
async function stageWindow() {
  const { server, group, last, react, start } = stage({ summaries: true });
  const { client, channel } = start();
  await open(channel);
  const part = timelineWindow(client, group.id);
  part.subscribe(() => {});
  await part.moveTo(last - 110);
  return { server, group, last, react, channel, part };
}

test("a reaction counts once, whether it arrives before its page, after it, or within it", async () => {
  const { server, last, react, start } = stage();
  const { channel } = start();
  server.intercept = (frame) => void (frame.name === "HISTORY" && frame.limit > 1 && react(last));
  await open(channel);
  react(last);
  await until(() => channel.events.snapshot.events.at(-1)?.seq === last + 202);
  assert.equal(thumbs(channel, last), 202);

  // The delivery of a later reaction overtakes the page.
  const older = last - PAGE - 5;
  server.intercept = (frame, session) => {
    if (frame.name !== "HISTORY") return false;
    react(older);
    const { send } = session;
    session.send = (name, fields) => {
      session.send = send;
      react(older);
      session.send(name, fields);
    };
    return false;
  };
  await channel.older();
  assert.equal(thumbs(channel, older), 2);
});

test("cached events are continued by every event, or dropped after a long gap", async () => {
  const { server, group, last, react, channel, part } = await stageWindow();
  const miss = async (count: number) => {
    const { frames } = server.session;
    await until(() => !channel.events.snapshot.loading);
    frames.length = 0;
    for (let at = 0; at < count; at++) react(last - 110 + (at % 110), true);
    server.session.send("LAGGED", { all: false, channel: group.id, head: group.events.length });
    await until(() => channel.events.snapshot.events.at(-1)?.seq === group.events.length);
    return frames.find(isPage)?.name;
  };
  assert.equal(await miss(110), "FETCH");
  assert.equal(thumbs(channel, last - 1), 1);
  assert.equal(await miss(220), "HISTORY");
  assert.equal(thumbs(channel, last - 1), 3);
  await until(() => messagesOf(part).find(({ seq }) => seq === last - 110)?.reactions[0]?.count === 3);
});

test("a window loads again what a page of messages has changed behind its back", async () => {
  const { server, group, last, react, part } = await stageWindow();
  for (let at = 0; at < 201; at++) react(last - 110, true);
  server.session.send("LAGGED", { all: false, channel: group.id, head: group.events.length });
  await until(() => messagesOf(part).find(({ seq }) => seq === last - 110)?.reactions[0]?.count === 201);
});

test("streams and threads have the events that the timeline has left out", async () => {
  const { server, group, last, start } = stage();
  server.reply(group, "bob", last, "a reply");
  const { client, channel } = start();
  await open(channel);
  const seen = [];
  for await (const { seq } of follow(client, group.id, { after: last - 1 })) {
    seen.push(seq);
    if (seq === group.events.length) break;
  }
  assert.deepEqual(
    seen,
    group.events.slice(last - 1).map(({ seq }) => seq),
  );
  const thread = threadWindow(client, group.id, last);
  await thread.moveTo();
  assert.deepEqual(
    thread.snapshot.replies.map(({ text }) => text),
    ["a reply"],
  );
});

test("a store keeps the messages of a chat although hundreds of reactions have followed them", async () => {
  const disk = new Disk();
  const { server, group, last, react, start } = stage();
  const { client, channel } = start({ store: disk.open() });
  await open(channel);
  for (let at = 0; at < 100; at++) react(last - 1);
  await until(() => thumbs(channel, last - 1) === 100);
  await client.close();
  server.isUp = false;
  const { events } = start({ store: disk.open() }).client.channel(group.id);
  events.subscribe(() => {});
  await until(() => events.snapshot.events.length);
  const counts = messagesOf(events).map(({ reactions }) => reactions[0]?.count);
  assert.deepEqual([counts.length, ...counts.slice(-2)], [PAGE, 100, 200]);
});

test("without summaries, a chat that is mostly messages has every event", async () => {
  const { server, group, react, start } = stage();
  for (let at = 0; at < 600; at++) server.say(group, "bob", "more");
  react(group.events.length);
  const { channel } = start();
  await open(channel);
  await channel.older();
  const seqs = channel.events.snapshot.events.map(({ seq }) => seq);
  assert.deepEqual(
    seqs,
    group.events.slice(-seqs.length).map(({ seq }) => seq),
  );
  assert.equal(channel.events.snapshot.events.at(-1)!.sender, userOf("member 198"));
});

test("a server that does not know pages of messages is asked for one only once", async () => {
  const { server, group, last, start } = stage({ summaries: true });
  server.hasHistory = false;
  const { client, channel } = start();
  await until(() => channel.info.snapshot.last?.seq === last);
  assert.equal((await previewAt(client, group.id, group.events.length))?.seq, last);
  const part = timelineWindow(client, group.id);
  await part.moveTo(last + 50);
  await part.older();
  assert.equal(messagesOf(part).at(-1)?.reactions[0]?.count, 200);
  assert.equal(server.session.frames.filter(({ name }) => name === "HISTORY").length, 1);
});

test("skipped messages count as unread although the inbox learns of them late", async () => {
  const { server, group, start } = stage();
  const { channel } = start();
  await open(channel);
  await until(() => channel.info.snapshot.unread === 120);
  let stale = 3;
  server.intercept = (frame, session) => {
    if (frame.name !== "SYNC" || stale-- <= 0) return false;
    session.send("SYNCED", { request: frame.request, more: false, cursor: frame.after, entries: [] });
    return true;
  };
  for (let at = 0; at < 400; at++) server.say(group, "bob", "a", true);
  server.session.send("LAGGED", { all: true, userSeq: 0 });
  await until(() => channel.info.snapshot.unread === 520);
});

scenario("the list and the first screen of a buried chat take one page each", skip, async () => {
  const server = await Throng.startForFlood("bob");
  let device = 0;
  const start = (user: string, options: Partial<ConnectOptions> = {}) => {
    const token = server.token(user, ++device);
    const pages: Frame[] = [];
    class Counted extends WebSocket {
      override send(data: Uint8Array<ArrayBuffer>): void {
        pages.push(
          ...split(data, Infinity)
            .flatMap((part) => decode(part) ?? [])
            .filter(isPage),
        );
        super.send(data);
      }
    }
    const webSocket = Counted as NonNullable<ConnectOptions["webSocket"]>;
    const client = connect({ url: server.url, token: async () => token, webSocket, ...options });
    clients.push(client);
    return { client, pages };
  };
  try {
    const { client: bob } = start("bob");
    const alice = await userId("throng", "alice");
    const [cheered, edited] = await Promise.all([bob.create([alice]), bob.create([alice])]);
    for (const channel of [cheered, edited]) {
      await Promise.all(Array.from({ length: 60 }, (_, at) => channel.send(`message ${at}`)));
    }
    const last = 62;
    await Promise.all(Array.from({ length: 601 }, (_, at) => cheered.react(last, "👍", at % 2 === 0)));
    for (let seq = last - 7; seq <= last; seq++) {
      await Promise.all(Array.from({ length: 80 }, (_, at) => edited.edit(seq, `edit ${at}`)));
    }
    const { client: settled } = start("alice");
    await until(() => settled.channels.snapshot.filter(({ head }) => head > last + 600).length === 2);

    // With `summaries`, the list comes with the first screen over HTTP.
    for (const [options, most] of [
      [{}, 1],
      [{ summaries: true, lists: true }, 0],
    ] as const) {
      const { client, pages } = start("alice", options);
      await until(() => client.channels.snapshot.filter((row) => row.last?.seq === last).length === 2);
      assert.ok(pages.length <= 2 * most, JSON.stringify(pages));
      for (const [{ id }, text, count] of [
        [cheered, "message 59", 1],
        [edited, "edit 79", undefined],
      ] as const) {
        pages.length = 0;
        const channel = client.channel(id);
        await open(channel);
        assert.deepEqual([messagesOf(channel.events).at(-1)?.text, thumbs(channel, last)], [text, count]);
        assert.ok(pages.length <= 1, JSON.stringify(pages));
        while (await channel.older());
        await until(() => messagesOf(channel.events).length === 60);
        assert.equal((await previewAt(client, id, channel.info.snapshot.head))?.text, text);
      }
    }
  } finally {
    await Promise.all(clients.splice(0).map((client) => client.close()));
    await server.stop();
  }
});
