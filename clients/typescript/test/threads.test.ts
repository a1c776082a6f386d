/** Threads, against a server in memory and against a real node. */

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Client, SendOutcome, Store } from "../src/api.js";
import { onMessage } from "../src/bot/index.js";
import { filesOf } from "../src/client/attachments.js";
import { copyFiles, messageAt, reactors } from "../src/client/messages.js";
import { timelineWindow } from "../src/client/window.js";
import { sendFiles, transfers } from "../src/files/index.js";
import { Accounts, connect } from "../src/index.js";
import { createStore } from "../src/stores/custom-store.js";
import { followedThreads, threadWindow } from "../src/threads/index.js";
import { scenario } from "./support/scenario.js";
import { FakeServer } from "./support/server.js";
import { skip, Throng } from "./support/throng.js";
import { until, untilIs } from "./support/until.js";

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
  const shown = alice.events.snapshot.events
    .slice(2, 5)
    .map(({ thread, threadOnly, replies }) => [thread, threadOnly, replies]);
  assert.deepEqual(shown, [
    [undefined, false, 2],
    [3, true, 0],
    [3, false, 0],
  ]);
  alice.markRead(4);
  await until(() =>
    server.sessions[0]!.frames.some((frame) => frame.name === "READ" && frame.seq === 4 && frame.messages === 1),
  );
});

/**
 * Alice has a chat open in which Bob has written these numbers of messages and replies, in turns. Event 3 has the
 * thread.
 */
async function stage(...runs: number[]) {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  for (const [at, count] of runs.entries()) {
    for (let left = count; left; left--) {
      if (at % 2) server.reply(direct, "bob", 3, "a reply");
      else server.say(direct, "bob", "a message");
    }
  }
  const alice = start(server, "alice");
  const channel = alice.channel(direct.id);
  channel.events.subscribe(() => {});
  await until(() => !channel.events.snapshot.loading && channel.info.snapshot.last?.sender);
  /** The number of pages that a task asks for. */
  const cost = async (task: () => Promise<unknown>) => {
    const { frames } = server.sessions[0]!;
    const before = frames.length;
    await task();
    return frames.slice(before).filter(({ name }) => ["FETCH", "HISTORY", "LIST"].includes(name)).length;
  };
  return { server, direct, alice, channel, cost };
}

test("the followed threads show why they cannot be loaded, until they can", async () => {
  const refusal = { code: "forbidden", rule: "give up" };
  let answer = (): Promise<never> => Promise.reject(refusal);
  const threads = followedThreads(start(new FakeServer(), "alice"), { request: () => answer() });
  let shown: unknown;
  const end = threads.subscribe(() => (shown = threads.error));
  await until(() => shown === refusal);
  answer = async () => ({ threads: [] }) as never;
  await threads.refresh();
  assert.deepEqual([shown, threads.snapshot], [undefined, []]);
  end();
});

test("a window crosses 20,000 replies with one request, in both directions", async () => {
  const { direct, alice, channel, cost } = await stage(2, 20_000, 1, 20_000, 60);
  const messages = ({ snapshot }: ReturnType<typeof timelineWindow>) =>
    snapshot.events.flatMap(({ kind, seq }) => (kind === "message" ? seq : [])).slice(0, 4);
  const part = timelineWindow(alice, direct.id);
  part.subscribe(() => {});
  await part.moveTo();
  assert.equal(await cost(() => part.older()), 1);
  assert.deepEqual(messages(part), [3, 4, 20_005, 40_006]);
  assert.deepEqual([part.snapshot.hasOlder, part.snapshot.hasNewer], [false, false]);

  const other = timelineWindow(alice, direct.id);
  other.subscribe(() => {});
  assert.equal(await cost(() => other.moveTo(5)), 1);
  assert.deepEqual([messages(other), other.snapshot.hasNewer], [[3, 4, 20_005, 40_006], false]);
  other.markRead(4);
  await until(() => channel.info.snapshot.read === 4 && channel.info.snapshot.unread === 61);
});

test("a thread opens at any reply, and pages to both ends without gaps, however its replies are spread", async () => {
  const { direct, alice, cost } = await stage(1, 2000, 30_000, 1, 5000, 2999, 100);
  const all = direct.events.flatMap(({ seq, attributes }) => (attributes.size ? seq : []));
  const part = threadWindow(alice, direct.id, 3);
  part.subscribe(() => {});
  for (const seq of [4, 1000, 2004, 38_000]) {
    assert.ok((await cost(() => part.moveTo(seq))) <= (seq === 2004 ? 12 : 4), `${seq}`);
    assert.ok(
      part.snapshot.from <= seq && part.snapshot.replies.some((reply) => reply.seq === all.find((one) => one >= seq)),
    );
  }
  assert.equal(part.snapshot.root?.replies, 5000);
  for (const [grow, flag] of [
    ["older", "hasOlder"],
    ["newer", "hasNewer"],
  ] as const) {
    const pages = await cost(async () => {
      for (let page = 0; page < 200 && part.snapshot[flag]; page++) {
        await part[grow]();
        const shown = part.snapshot.replies.map(({ seq }) => seq);
        assert.ok(shown.length <= 500);
        assert.deepEqual(shown, all.slice(all.indexOf(shown[0]!)).slice(0, shown.length));
      }
    });
    assert.ok(pages <= 150, `${pages}`);
    assert.ok(part.snapshot.replies.some(({ seq }) => seq === all.at(grow === "older" ? 0 : -1)));
  }
});

test("a thread shows new replies and changes, also those that the device has missed", async () => {
  const { server, direct, alice } = await stage(1, 10, 200);
  const part = threadWindow(alice, direct.id, 3);
  part.subscribe(() => {});
  await part.moveTo();
  const bob = start(server, "bob").channel(direct.id);
  await Promise.all([bob.react(4, "👍"), bob.send("live", { thread: 3 })]);
  await until(() => part.snapshot.replies.at(-1)?.text === "live");
  assert.deepEqual([part.snapshot.root?.replies, part.snapshot.replies[0]?.reactions[0]?.count], [11, 1]);

  server.sessions[0]!.subscriptions.clear();
  server.intercept = (_, session) => session === server.sessions[0];
  await Promise.all([bob.delete(4), bob.send("missed", { thread: 3 })]);
  for (let left = 300; left; left--) server.say(direct, "bob", "a message", true);
  server.sessions[0]!.lose();
  await until(() => part.snapshot.replies[0]?.deleted && part.snapshot.replies.at(-1)?.text === "missed");
  assert.equal(part.snapshot.root?.replies, 12);
});

test("the arrival of a reply is reported, even if the chat's mark has passed it", async () => {
  const { server, direct, channel } = await stage(30, 1);
  channel.markRead();
  await until(() => direct.read.get(direct.members.find((user) => user !== channel.info.snapshot.peer)!) === 33);
  const { session } = server;
  const sent = session.frames.length;
  session.send("READ_UPDATE", {
    channel: direct.id,
    state: 0,
    class: "direct",
    peer: channel.info.snapshot.peer,
    head: 33,
    messages: 30,
    read: 33,
    readMessages: 30,
    own: 0,
    mentions: 0,
    replies: 1,
    replyMentions: 1,
    mutedUntil: 0,
    userSeq: 1000,
  });
  await until(() =>
    session.frames.slice(sent).some((frame) => frame.name === "READ" && frame.received && frame.seq === 33),
  );
  const { unread, unreadReplies, replyMentions } = channel.info.snapshot;
  assert.deepEqual([unread, unreadReplies, replyMentions], [0, 1, 1]);
});

async function join(server: Throng, name: string, store?: Store) {
  const accounts = new Accounts({ url: server.url });
  const {
    profile: { id },
  } = await accounts.signUp(name, "correct horse battery");
  const client = connect({ url: server.url, token: accounts.token, store });
  clients.push(client);
  return { id, accounts, client };
}

async function seqOf(send: Promise<SendOutcome | undefined>): Promise<number> {
  const result = await send;
  assert.ok(result?.outcome === "stored", JSON.stringify(result));
  return result.seq;
}

async function onNode(run: (server: Throng) => Promise<void>): Promise<void> {
  const server = await Throng.start();
  await run(server).finally(() => server.stop());
}

scenario("followed threads are counted, read and left, and a bot answers in them", skip, () =>
  onNode(async (server) => {
    const store = await createStore({ read: async () => [], write: async () => {} });
    const [ada, bot] = [await join(server, "ada"), await join(server, "echo", store)];
    const end = new AbortController();
    const running = onMessage(bot.client, (message) => message.thread && message.reply("noted"), {
      signal: end.signal,
    });
    await until(() => bot.client.state.snapshot.status === "online");
    const chat = await ada.client.create([bot.id]);
    const threads = followedThreads(ada.client, ada.accounts);
    threads.subscribe(() => {});
    const first = await seqOf(chat.send("a question"));
    await chat.send("a detail", { thread: first });
    await until(() => threads.snapshot?.[0]?.unread === 1 && chat.info.snapshot.unreadReplies === 1);
    const [row] = threads.snapshot!;
    assert.deepEqual([row?.channel, row?.first, row?.replies, chat.info.snapshot.unread], [chat.id, first, 2, 0]);
    end.abort();
    await running;

    threads.markRead(chat.id, first, row!.head);
    assert.equal(threads.snapshot?.[0]?.unread, 0);
    await until(() => chat.info.snapshot.unreadReplies === 0);
    await threads.unfollow(chat.id, first);
    await threads.refresh();
    assert.deepEqual(threads.snapshot, []);
    await bot.client.channel(chat.id).send("look", { thread: first, mentions: [ada.id] });
    await until(() => threads.snapshot?.[0]?.mentions === 1 && chat.info.snapshot.replyMentions === 1);
  }),
);

scenario("an edit adds a mention, reactions have names, and copied files outlive their original", skip, () =>
  onNode(async (server) => {
    const [ada, ben] = [await join(server, "ada"), await join(server, "ben")];
    const chat = await ada.client.create([ben.id]);
    const files = transfers({ url: server.url, token: ada.accounts.token });
    const upload = (name: string) => files.upload(chat.id, new File([name], name));
    const video = { ...(await upload("film")), type: "video/webm", poster: await upload("poster") };
    const seq = await seqOf(sendFiles(chat, "the plan", [video, await upload("notes")]).then(([result]) => result));
    const theirs = ben.client.channel(chat.id);
    await chat.edit(seq, "the plan, @ben", { mentions: [ben.id] });
    await until(() => theirs.info.snapshot.mentions === 1);
    const [mention] = await untilIs(
      () => ben.client.mentions(),
      (list) => list.length,
    );
    const message = (await messageAt(ben.client, chat.id, mention!.seq))!;
    assert.deepEqual([mention!.seq, message.seq, message.text], [seq + 1, seq, "the plan, @ben"]);

    await Promise.all([theirs.react(seq, "👍"), theirs.react(seq, "🎉")]);
    const {
      reactors: [one],
      more,
    } = await reactors(ada.accounts, chat.id, seq);
    assert.deepEqual([one?.user, [...one!.emoji].sort(), more], [ben.id, ["🎉", "👍"], false]);

    const notes = await ben.client.open(ben.id);
    const copies = await copyFiles(ben.accounts, chat.id, message, notes.id);
    const copy = await seqOf(sendFiles(notes, message.text, copies).then(([result]) => result));
    await chat.delete(seq);
    const links = await transfers({ url: server.url, token: ben.accounts.token }).links(notes.id, copy);
    const [film, text] = filesOf((await messageAt(ben.client, notes.id, copy))!);
    const contents = [film!, film!.poster!, text!].map(async ({ id }) => (await fetch(links.get(id)!.url)).text());
    assert.deepEqual(await Promise.all(contents), ["film", "poster", "notes"]);
  }),
);
