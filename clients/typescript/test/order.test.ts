/** What waits in the outbox: its order, its mentions, and taking it back. Uploads are in uploads.test.ts. */

import assert from "node:assert/strict";
import { afterEach, mock, test } from "node:test";
import type { ConnectOptions } from "../src/api.js";
import { RESERVATION_MS } from "../src/base/limits.js";
import { ClientView } from "../src/client/client.js";
import { numbersIn } from "../src/engine/changes.js";
import { Order } from "../src/engine/order.js";
import { Code, RuleNo } from "../src/wire/codes.js";
import { Attribute, HERE_ATTRIBUTE, Kind, Scope } from "../src/wire/values.js";
import { Disk } from "./support/memory.js";
import { FakeServer, userOf } from "./support/server.js";
import { until } from "./support/until.js";

const clients: ClientView[] = [];
afterEach(() => Promise.all(clients.splice(0).map((client) => client.close())));

function stage() {
  const [server, disk] = [new FakeServer(), new Disk()];
  const group = server.make("1".repeat(32), "group", ["alice", "bob", "carol"].map(userOf));
  const messages = () => group.events.filter(({ kind }) => kind === Kind.Message);
  const start = (options: Partial<ConnectOptions> = {}) => {
    const own = { url: "http://throng.test", webSocket: server.WebSocket, token: async () => "alice:1" };
    const client = new ClientView({ ...own, store: disk.open(), ...options });
    clients.push(client);
    const chat = client.channel(group.id);
    chat.events.subscribe(() => {});
    const pending = async (text: string) => {
      const find = () => chat.events.snapshot.pending.find((one) => one.text === text);
      await until(find);
      return find()!;
    };
    return { client, chat, pending };
  };
  return { server, disk, group, start, messages, texts: () => messages().map(({ body }) => `${Buffer.from(body)}`) };
}

test("a message with mentions is kept at once, in its order, and finds its people after a reload", async () => {
  const { server, disk, start, messages, texts } = stage();
  server.isUp = false;
  const { chat } = start();
  void chat.send("first", { mentions: [userOf("bob")], mentionNames: ["carol", "nobody"] });
  void chat.send("second");
  await until(() => disk.keys.filter((key) => key.startsWith("s/")).length === 2);
  disk.crash();
  await clients.pop()!.close();
  server.isUp = true;
  start({ findUser: async (name) => (name === "carol" ? userOf(name) : undefined) });
  await until(() => texts().length === 2);
  assert.deepEqual(texts(), ["first", "second"]);
  assert.deepEqual(numbersIn(messages()[0]!.attributes, Attribute.Mentions), [2, 3]);
});

test('"here" mentions those who are online, and is rejected if they are too many', async () => {
  const { server, start, messages, texts } = stage();
  const crowd = Array.from({ length: 201 }, (_, at) => userOf(`user${at}`));
  const hall = server.make("2".repeat(32), "group", [userOf("alice"), ...crowd]);
  let online = ["alice", "carol"].map(userOf);
  server.intercept = (frame, session) => {
    if (frame.name !== "ONLINE") return;
    const stateOf = (user: string) =>
      ({ status: online.includes(user) ? "online" : "offline", lastActiveAt: 0 }) as const;
    session.send("ONLINE_LIST", { request: frame.request, states: frame.users.map(stateOf) });
    return true;
  };
  const { client, chat } = start();
  await chat.send("lunch?", { mentions: "here" });
  await chat.send("and bob", { mentions: ["here", userOf("bob")] });
  assert.deepEqual(texts(), ["lunch?", "and bob"]);
  assert.deepEqual(
    messages().map(({ attributes }) => [attributes.has(HERE_ATTRIBUTE), numbersIn(attributes, Attribute.Mentions)]),
    [
      [true, [3]],
      [true, [2, 3]],
    ],
  );

  online = crowd;
  const large = client.channel(hall.id);
  const [refused, next] = await Promise.all([large.send("all?", { mentions: "here" }), large.send("next")]);
  assert.match(refused.outcome === "rejected" ? refused.error.message : "", /^limit: "here" .* 200 .*mention everyone/);
  assert.equal(next.outcome, "stored");
});

test("a message is withdrawn only if no attempt can have stored it (W-PUB-13)", async () => {
  const { server, group, start, texts } = stage();
  const { chat, pending } = start();
  await until(() => !chat.events.snapshot.loading);
  server.intercept = (frame, session) => {
    if (frame.name !== "PUBLISH") return;
    const refusal = { code: Code.RATE_LIMITED, rule: RuleNo.Retry, retryAfterMs: 3_600_000, detail: "" };
    session.send("ERROR", { ...refusal, scope: Scope.Send, channel: group.id, clientMsgId: frame.clientMsgId });
    return true;
  };
  const slow = chat.send("too early");
  await until(() => chat.events.snapshot.limitedUntil! > Date.now() + 60_000);
  assert.equal(await chat.withdraw((await pending("too early")).key), true);
  assert.equal((await slow).outcome, "rejected");
  await until(() => !chat.events.snapshot.pending.length && !chat.events.snapshot.limitedUntil);

  let arrive: (() => void) | undefined;
  server.intercept = (frame, session) => frame.name === "PUBLISH" && !!(arrive = () => server.take(frame, session));
  const late = chat.send("on its way");
  server.session.lose(); // ends the pause
  await until(() => arrive);
  assert.equal(await chat.withdraw((await pending("on its way")).key), false);
  assert.equal((await late).outcome, "unknown");
  arrive!();
  await until(() => chat.events.snapshot.events.at(-1)?.text === "on its way" && !chat.events.snapshot.pending.length);
  assert.deepEqual(texts(), ["on its way"]);
});

test("changes are pending until the server has them", async () => {
  const { server, start } = stage();
  const { client, chat } = start();
  const [one, two] = (await Promise.all([chat.send("one"), chat.send("two")])).map(
    (sent) => (sent as { seq: number }).seq,
  );
  const last = () => chat.events.snapshot.events.filter(({ kind }) => kind === "message");
  const flags = () => [last()[0]?.isEditPending, last()[1]?.isDeletionPending];
  await until(() => last().length === 2);
  server.isUp = false;
  server.session.lose();
  const changes = Promise.all([chat.edit(one!, "uno"), chat.react(one!, "👍"), chat.delete(two!)]);
  await until(() => chat.events.snapshot.pendingChanges?.length === 3);
  assert.deepEqual(chat.events.snapshot.pendingChanges, [
    { kind: "edit", seq: one },
    { kind: "reaction", seq: one },
    { kind: "delete", seq: two },
  ]);
  assert.deepEqual(flags(), [true, true]);
  server.isUp = true;
  client.reconnect();
  await changes;
  await until(() => !chat.events.snapshot.pendingChanges?.length && !flags().some(Boolean));
});

test("sends that version 0.1 has stored without turns go first, and once", async () => {
  const { disk, group, start, texts } = stage();
  const record = (id: number, state: string) => {
    const content = { type: Kind.Message, body: new Uint8Array(Buffer.from(state)), attributes: new Map() };
    const send = { key: `p${id}`, channel: group.id, id, time: id, ...content, state, tried: false, hidden: false };
    return [`s/${send.key}`, send] as const;
  };
  await disk.open().write([record(2, "new"), record(1, "saving"), ["meta", { next: 3, outcomes: [] }]]);
  await start().chat.send("later");
  assert.deepEqual(texts(), ["saving", "new", "later"]);
});

test("a turn expires unless it is renewed", (context) => {
  context.after(() => mock.timers.reset());
  mock.timers.enable({ apis: ["setTimeout"] });
  const order = new Order(undefined, () => {});
  order.reserve("chat", "photo");
  const text = { channel: "chat", type: Kind.Message, turn: order.turnOf("text") };
  mock.timers.tick(RESERVATION_MS - 1);
  order.reserve("chat", "photo");
  mock.timers.tick(RESERVATION_MS - 1);
  assert.deepEqual([order.holds(text), order.holds({ ...text, channel: "other" })], [true, false]);
  mock.timers.tick(1);
  assert.equal(order.holds(text), false);
});
