/** Mistakes of a developer say what to change, and differ from being offline. CORS is in test/browser.test.ts. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type TestContext, test } from "node:test";
import { inspect } from "node:util";
import WsWebSocket from "ws";
import { onMessage } from "../src/bot/index.js";
import { follow } from "../src/client/follow.js";
import { timelineWindow } from "../src/client/window.js";
import {
  Accounts,
  browserStore,
  type Client,
  connect,
  directChannelId,
  messageId,
  presenceOf,
  SignedOut,
  userId,
} from "../src/index.js";
import { Tabs } from "../src/stores/tabs.js";
import type { Fields } from "../src/wire/frames.js";
import { Texts } from "./support/backend.js";
import { hosts } from "./support/hosts.js";
import { Disk } from "./support/memory.js";
import { scenario } from "./support/scenario.js";
import { FakeServer, userOf } from "./support/server.js";
import { skip, Throng } from "./support/throng.js";
import { until } from "./support/until.js";

const token = async () => "alice:1";
const mistake = (message: RegExp) => ({ name: "ThrongError", code: "misconfigured", rule: "give up", message });

/** A web server that gives the same answer to everything. */
async function site(context: TestContext, answer: { status: number; text: string }): Promise<string> {
  const server = createServer((_, response) => response.writeHead(answer.status).end(answer.text)).listen(
    0,
    "127.0.0.1",
  );
  await once(server, "listening");
  context.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("wrong options are refused at once", async () => {
  for (const options of [{}, { url: "localhost:4400" }, { url: "127.0.0.1:4400" }, { url: "quic://127.0.0.1:4400" }]) {
    assert.throws(() => connect({ ...options, token }), mistake(/option url .* such as http:/));
    await assert.rejects(new Accounts(options).login("alice", "password"), mistake(/option url/));
  }
  const [url, webSocket] = ["http://throng.test", new FakeServer().WebSocket];
  assert.throws(() => connect({ url, token: "text" as never }), mistake(/must be a function/));
  assert.throws(() => connect({ url, token, store: new Texts().open() as never }), mistake(/await/));
  assert.throws(() => new Accounts({ url, store: new Texts().open() as never }), mistake(/await/));
  assert.throws(() => connect({ url, token, transports: ["ws" as never] }), mistake(/transports .*websocket/));
  const client = connect({ url, token, webSocket, store: await new Texts().open() });
  await assert.rejects(onMessage(client, {} as never), mistake(/must be a function/));
  const chat = client.channel(userOf("chat"));
  for (const content of [{ text: "hi" }, new ArrayBuffer(1), undefined]) {
    await assert.rejects(chat.send(content as never), mistake(/a string or/));
  }
  await assert.rejects(client.open("bob"), mistake(/user must be an id .*accounts.find.*, not "bob"/));
  assert.throws(() => client.channel("general"), mistake(/channel must be an id .*, not "general"/));
  await client.close();
});

test("a wrong argument is refused by its name, and never reaches a session", async (context) => {
  const server = new FakeServer();
  const [url, bob, { id }] = ["http://throng.test", userOf("bob"), server.direct("alice", "bob")];
  const client = connect({ url, token, webSocket: server.WebSocket });
  context.after(() => client.close());
  const chat = client.channel(id);
  const odd = [Object.create(null), () => {}, Symbol(), NaN, 1.5, Infinity];
  // Each list lacks the values that some of its calls accept.
  const numbers = [...odd, "5", 5n, true, [5]];
  const texts = [...odd, 5, null, [bob]];
  const ids = [...texts, "bob", undefined];
  const lists = [...odd, 5, null, bob];
  const objects = [5, "text", null, true];
  type Row = [name: string, wrong: unknown[], ...calls: ((value: never) => unknown)[]];
  const rows: Row[] = [
    ["replyTo", [...numbers, -1], (replyTo) => chat.send("hi", { replyTo })],
    ["thread", [...numbers, -1], (thread) => chat.send("hi", { thread })],
    ["mentions", lists, (mentions) => chat.send("hi", { mentions })],
    ["attributes", lists, (attributes) => chat.send("hi", { attributes })],
    [
      "attribute id",
      [...numbers, 65_536],
      (key) => chat.send("hi", { attributes: new Map([[key, Uint8Array.of(1)]]) }),
    ],
    ["attribute 64", ids, (value) => chat.send("hi", { attributes: new Map([[64, value]]) })],
    ["content", [...texts, undefined], (v) => chat.send(v), (v) => chat.edit(1, v)],
    ["emoji", [...texts, undefined], (v) => chat.react(1, v)],
    ["key", ids, (v) => chat.retry(v)],
    [
      "seq",
      [...numbers, -1, null, undefined],
      (v) => chat.edit(v, "hi"),
      (v) => chat.delete(v),
      (v) => chat.pin(v),
      (v) => chat.react(v, "👍"),
      (v) => chat.thread(v),
      (v) => timelineWindow(client, id).markRead(v),
      (seq) => messageId(id, { seq, time: 1 }),
    ],
    ["seq", [...numbers, -1, null], (v) => chat.markRead(v)],
    ["before", [...numbers, -1, null], (v) => chat.thread(1, v), (v) => client.mentions(v)],
    [
      "after",
      [...numbers, -1, null, undefined],
      (after) => chat.history({ after }),
      (after) => follow(client, id, { after }).next(),
    ],
    ["since", [...numbers, -1, null, new Date(), 1_790_000_000], (since) => chat.history({ since })],
    ["until", [...numbers, -1, null, 60_000, 1_790_000_000], (v) => chat.mute(bob, v), (v) => chat.ban(bob, v)],
    [
      "user",
      ids,
      (v) => client.open(v),
      (v) => client.create([v]),
      (v) => chat.add(v),
      (v) => chat.remove(v),
      (v) => chat.mute(v),
      (v) => chat.ban(v),
      (v) => chat.setRole(v, "admin"),
      (v) => chat.online([v]),
      (v) => chat.send("hi", { mentions: [v] }),
    ],
    ["user", ["bob", 5, undefined], (v) => directChannelId(bob, v)],
    ["subject", texts, (v) => userId("throng", v)],
    ["channel", ids, (v) => client.channel(v), (v) => client.join(v), (v) => messageId(v, { seq: 1, time: 1 })],
    ["members", [...lists, undefined], (v) => client.create(v)],
    ["users", [...lists, undefined], (v) => chat.online(v), (v) => presenceOf(client, v)],
    ["ids", [...lists, undefined], (v) => new Accounts({ url }).profiles(v)],
    ["device", ["ff", 5, undefined], (v) => new Accounts({ url }).use(v)],
    ["account", [5, null, undefined], (v) => browserStore(v)],
    ["class", ["direct", 1], (v) => client.create([], { class: v })],
    ["role", ids, (v) => chat.setRole(bob, v)],
    [
      "options",
      objects,
      (v) => chat.send("hi", v),
      (v) => chat.history(v),
      (v) => client.create([], v),
      (v) => connect(v),
      (v) => follow(client, id, v).next(),
      (v) => new Accounts(v),
    ],
    ["changes", [...objects, undefined], (v) => chat.configure(v)],
    ["a field of changes", [{ title: "Chess" }], (v) => chat.configure(v)],
    ["a field of options", [{ name: "Chess" }, { files: [] }], (v) => chat.send("hi", v), (v) => client.create([], v)],
    ["name", texts, (name) => chat.configure({ name })],
    ["post", texts, (post) => chat.configure({ post })],
    ["slowMode", [...numbers, -1], (slowMode) => chat.configure({ slowMode })],
    ["hideHistory", texts, (hideHistory) => chat.configure({ hideHistory })],
    ["flags", [...objects, undefined], (v) => chat.setFlags(v)],
    ["flag", [{ archived: true }], (v) => chat.setFlags(v)],
    ["notify", ids, (notify) => chat.setFlags({ notify })],
    ["mutedUntil", [...numbers, -1, 1_790_000_000], (mutedUntil) => chat.setFlags({ mutedUntil })],
    ["isArchived", ids, (isArchived) => chat.setFlags({ isArchived })],
    ["listener", [...objects, undefined], (v) => chat.events.subscribe(v), (v) => client.channels.subscribe(v)],
  ];
  for (const [name, wrong, ...calls] of rows) {
    for (const [call, value] of calls.flatMap((call) => wrong.map((value) => [call, value as never] as const))) {
      await assert.rejects(
        async () => call(value),
        mistake(RegExp(`: ${name} must be `)),
        `${call} with ${inspect(value)}`,
      );
    }
  }
  assert.equal((await chat.send("hi", { replyTo: undefined })).outcome, "stored");
  assert.equal(server.session.frames.filter(({ name }) => name === "PUBLISH").length, 1);
});

test("another kind of server is a mistake, and a proxy without its server is not", async (context) => {
  const printed = context.mock.method(console, "error", () => {});
  for (const status of [200, 404]) {
    const url = await site(context, { status, text: "<!doctype html>" });
    await assert.rejects(new Accounts({ url }).login("alice", "password"), mistake(/<!doctype html>.*not Throng.*url/));
    const client = connect({ url, token, store: await new Texts().open(), webSocket: WsWebSocket });
    await assert.rejects(
      onMessage(client, () => {}, { onError() {} }),
      mistake(/not Throng/),
    );
    await client.close();
  }
  assert.equal(printed.mock.callCount(), 2);
  const url = await site(context, { status: 502, text: "<h1>Bad Gateway</h1>" });
  await assert.rejects(new Accounts({ url }).login("alice", "password"), { code: "http_502", rule: "retry" });
});

test("neither a password nor a token follows a redirect", async (context) => {
  const paths: string[] = [];
  const server = createServer(({ url }, answer) => {
    paths.push(url!);
    return answer.writeHead(307, { location: "/other" }).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  context.after(() => server.close().closeAllConnections());
  context.mock.method(console, "error", () => {});
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  await assert.rejects(new Accounts({ url }).login("alice", "password"), mistake(/answered 307.*set url/));
  const client = connect({ url, token, transports: ["poll"] });
  await until(() => client.state.snapshot.status === "offline").finally(() => client.close());
  assert.ok(paths.includes("/v1/poll") && !paths.includes("/other"), paths.join());
});

test("a captive portal does not end a login", async (context) => {
  const login = { device: "1".padStart(16, "0"), profile: {}, access_token: "a", refresh_token: "r", expires_in: 0 };
  const answer = { status: 200, text: JSON.stringify(login) };
  const [url, store] = [await site(context, answer), await new Texts().open()];
  await new Accounts({ url, store }).login("alice", "password");
  answer.text = "<h1>Accept our terms</h1>";
  await assert.rejects(new Accounts({ url, store }).token(), { code: "http_200", rule: "retry" });
  // After a restart, the address has not answered like Throng yet.
  const accounts = new Accounts({ url: await site(context, answer), store });
  await assert.rejects(accounts.token(), mistake(/Accept our terms/));
  assert.equal(accounts.current?.device, login.device);
});

test("closing a client does not make the package ws throw during the handshake", async (context) => {
  let isAsked = false;
  const server = createServer((_, answer) => answer.writeHead(503).end()).listen(0, "127.0.0.1");
  const ended = new Promise((resolve) => {
    server.on("upgrade", (_, socket) => (isAsked = !!socket.on("end", () => resolve(socket.destroy())).resume()));
  });
  await once(server, "listening");
  context.after(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const client = connect({ url, token, webSocket: WsWebSocket });
  await until(() => isAsked);
  await client.close();
  await ended;
});

scenario("an untrusted certificate and a wrong path are mistakes, and a server that is down is not", skip, async () => {
  const server = await Throng.start();
  const login = (url: string) => new Accounts({ url }).login("alice", "password");
  try {
    await assert.rejects(login(server.url.replace("http", "https")), mistake(/NODE_EXTRA_CA_CERTS/));
    await assert.rejects(login(server.url), { code: "forbidden" });
    await assert.rejects(login(`${server.url}/v1`), mistake(/\/v1\/v1\/login answered 404.*set url/));
  } finally {
    await server.stop();
  }
  await assert.rejects(login(server.url), { code: "offline", rule: "retry", message: /ECONNREFUSED/ });
  const client = connect({ url: server.url, token });
  await until(() => /ECONNREFUSED/.test(JSON.stringify(client.state.snapshot))).finally(() => client.close());
});

test("calls around close() end, and leave no rejection that the app cannot handle", async (context) => {
  const locks = { request: async (_: string, __: object, held: () => unknown) => held() };
  context.mock.getter(navigator, "locks", () => locks);
  for (const hasTabs of [false, true]) {
    const server = new FakeServer();
    const store = new Disk().open();
    if (hasTabs) store.share = (start, emit) => new Tabs("closing", start, emit);
    const client = connect({ url: "http://throng.test", token, webSocket: server.WebSocket, store });
    const chat = await client.open(userOf("bob"));
    const use = async () => {
      chat.typing();
      chat.markRead();
      chat.discard("key");
      chat.events.subscribe(() => {})();
      client.presence.subscribe(() => {})();
      client.reconnect();
      const sends = [chat.send("late"), chat.send("late", { mentions: [userOf("bob")] })];
      await assert.rejects(chat.settings(), { code: "closed" });
      for (const send of sends) assert.equal((await send).outcome, "unknown");
    };
    await Promise.all([use(), client.close(), use()]);
    await use();
  }
});

test("without a token, calls fail with the reason: at once if the client is signed out", async (context) => {
  const server = new FakeServer();
  let problem: Error | undefined = new SignedOut("log in first");
  const ask = () => (problem ? Promise.reject(problem) : token());
  const client = connect({ url: "http://portal.test", webSocket: server.WebSocket, token: ask });
  context.after(() => client.close());
  const direct = server.direct("alice", "bob");
  const expected = { code: "signed_out", rule: "reauthenticate", message: /log in first/ };
  await assert.rejects(client.open(userOf("bob")), expected);
  await assert.rejects(client.open(userOf("bob")), expected);
  assert.equal((await client.channel(direct.id).send("kept")).outcome, "unknown");

  hosts.set("portal.test", () => Response.json({ code: "auth_required", rule: "reauthenticate" }, { status: 401 }));
  problem = new ReferenceError("a bug");
  client.reconnect();
  const late = assert.rejects(client.open(userOf("bob")), { code: "timeout", message: /no token: a bug/ });
  await until(() => client.state.snapshot.status === "offline");
  context.mock.method(
    Date,
    "now",
    (
      (now) => () =>
        now() + 30_000
    )(Date.now),
  );
  client
    .channel(direct.id)
    .settings()
    .catch(() => {}); // makes the client look at the clock
  await late;
  problem = undefined;
  client.reconnect();
  await until(() => server.messages(direct) === 1);
});

test("a send whose id is always too low is rejected, and says why", async () => {
  const server = new FakeServer();
  server.intercept = (frame, session) => {
    if (frame.name !== "PUBLISH") return false;
    server.refuseSend(session, frame, 64, 3);
    return true;
  };
  const client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token });
  const outcome = await client.channel(server.direct("alice", "bob").id).send("hello");
  await client.close();
  assert.match(JSON.stringify(outcome), /"rejected".*another program sends as this device/);
});

/** Connects two clients in different milliseconds. Their ids begin with the time of WELCOME, and would be the same. */
async function twoOf(start: () => Client): Promise<[Client, Client]> {
  const first = start();
  await until(() => first.user);
  const welcomedAt = Date.now();
  await until(() => Date.now() > welcomedAt);
  return [first, start()];
}

scenario(
  "over polls, a send that another program has passed is unknown, and the next one is stored",
  skip,
  async () => {
    const server = await Throng.start();
    const own = server.token("alice", 1);
    const start = () => connect({ url: server.url, token: async () => own, transports: ["poll"] });
    const [first, second] = await twoOf(start);
    try {
      const { id } = await first.create([]);
      const outcomes = [];
      for (const client of [first, second, first, first, second, second])
        outcomes.push((await client.channel(id).send("x")).outcome);
      assert.match(outcomes.join(), /^(stored,)+unknown,stored/);
    } finally {
      await Promise.all([first.close(), second.close()]);
      await server.stop();
    }
  },
);

scenario("two programs with one token lose and double no message", skip, async () => {
  const server = await Throng.start();
  const own = server.token("alice", 1);
  const clients = await twoOf(() => connect({ url: server.url, token: async () => own }));
  try {
    const { id } = await clients[0]!.create([]);
    const send = (number: number) => clients[number % 2]!.channel(id).send(`${number}`);
    const numbers = [...Array(70).keys()];
    for (const number of numbers.slice(0, 10)) await send(number);
    await Promise.all(numbers.slice(10).map(send));
    const messages = (await clients[0]!.channel(id).history({ after: 0 })).filter(({ kind }) => kind === "message");
    assert.deepEqual(
      messages.map(({ text }) => +text).sort((a, b) => a - b),
      numbers,
    );
  } finally {
    await Promise.all(clients.map((client) => client.close()));
    await server.stop();
  }
});

test("two programs that choose the same id do not take each other's message for their own", async (context) => {
  context.mock.timers.enable({ apis: ["Date"], now: Date.now() });
  const server = new FakeServer();
  const { id } = server.direct("alice", "bob");
  const clients = [1, 2].map(() => connect({ url: "http://throng.test", webSocket: server.WebSocket, token }));
  context.after(() => Promise.all(clients.map((client) => client.close())));
  const chats = clients.map((client) => client.channel(id));
  for (const chat of chats) chat.events.subscribe(() => {});
  await until(() => chats.every((chat) => !chat.events.snapshot.loading));
  context.mock.timers.reset();
  const outcomes = await Promise.all(chats.map((chat, number) => chat.send(`${number}`)));
  const seqs = outcomes.map((outcome) => outcome.outcome === "stored" && outcome.seq);
  assert.ok(seqs[0] && seqs[1] && seqs[0] !== seqs[1], JSON.stringify(outcomes));
});

test("sends that get higher ids keep their order, also with a new one between their refusals", async (context) => {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  const passed: Fields<"PUBLISH">[] = [];
  server.intercept = (frame) => frame.name === "PUBLISH" && passed.length < 2 && !!passed.push(frame);
  const client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token });
  context.after(() => client.close());
  const chat = client.channel(direct.id);
  const sends = [chat.send("1"), chat.send("2")];
  await until(() => passed.length === 2);
  for (const frame of passed) {
    server.refuseSend(server.session, frame, 64, 3);
    await chat.settings(); // its answer follows the refusal
    sends.push(chat.send(`${sends.length + 1}`));
    await chat.settings();
  }
  await until(() => server.messages(direct) === 4);
  assert.deepEqual(
    direct.events.slice(2).map(({ body }) => `${Buffer.from(body)}`),
    ["1", "2", "3", "4"],
  );
});

test("a send that may have been stored keeps its id when an earlier one gets a higher id", async (context) => {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  const frames: Fields<"PUBLISH">[] = [];
  server.intercept = (frame) => frame.name === "PUBLISH" && frames.push(frame) <= 2;
  const client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token });
  context.after(() => client.close());
  for (const text of ["1", "2"]) void client.channel(direct.id).send(text);
  await until(() => frames.length === 2);
  server.refuseSend(server.session, frames[0]!, 64, 3);
  server.session.lose();
  await until(() => server.messages(direct) === 2);
  const [first, second, repeated, renumbered] = frames.map(({ clientMsgId }) => clientMsgId);
  assert.ok(first! < second! && repeated === second && renumbered! > second!);
});
