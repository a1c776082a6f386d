/** The client against a real server, in Node.js. */

import assert from "node:assert/strict";
import { after, before } from "node:test";
import { Accounts, blocks, contacts, devices } from "../src/accounts.js";
import type { Channel, Client } from "../src/api.js";
import { messageId, parseMessageId, userId } from "../src/base/ids.js";
import { timelineWindow } from "../src/client/window.js";
import { connect, noticeOf } from "../src/index.js";
import { scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";
import { until, untilIs } from "./support/until.js";

let server: Throng;
const clients: Client[] = [];
before(async () => void (skip || (server = await Throng.startWith("[limits]\npresence_grace_ms = 1000\n"))));
after(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await server?.stop();
});

function start(user: string, device: number): Client {
  const token = server.token(user, device);
  const client = connect({ url: server.url, token: async () => token });
  clients.push(client);
  return client;
}

const texts = (channel: Channel) =>
  channel.events.snapshot.events.filter((e) => e.kind === "message").map((e) => e.text);

scenario("two people chat, and the server is killed in between", skip, async () => {
  const [alice, bob] = [start("alice", 1), start("bob", 2)];
  const theirs = await alice.open(await userId("throng", "bob"));
  theirs.events.subscribe(() => {});
  const outcome = await theirs.send("see you at six", { attributes: new Map([[64, Uint8Array.of(7)]]) });
  assert.equal(outcome.outcome, "stored");

  await until(() => bob.channels.snapshot[0]?.last?.text === "see you at six");
  const [row] = bob.channels.snapshot;
  assert.equal(row!.unread, 1);
  const ours = bob.channel(row!.id);
  ours.events.subscribe(() => {});
  await until(() => texts(ours).length === 1);
  const [event] = ours.events.snapshot.events.slice(-1);
  assert.deepEqual([event!.attributes.get(64), event!.own], [Uint8Array.of(7), false]);
  await until(() => ours.events.snapshot.events.at(-1)!.sender === alice.user);

  await server.kill();
  await until(() => alice.state.snapshot.status === "offline");
  const sends = Array.from({ length: 40 }, (_, at) => theirs.send(`after the power cut ${at}`));
  await until(() => theirs.events.snapshot.pending.length === 40);
  await server.start();
  alice.reconnect();
  bob.reconnect();
  for (const { outcome } of await Promise.all(sends)) assert.equal(outcome, "stored");
  await until(() => texts(ours).length === 41);
  assert.deepEqual(
    texts(ours).slice(1),
    Array.from({ length: 40 }, (_, at) => `after the power cut ${at}`),
  );
  await until(() => !theirs.events.snapshot.pending.length); // her events may arrive later than his
});

for (const [device, transport] of [
  [41, "websocket"],
  [42, "poll"],
] as const) {
  scenario(`a session outlives three tokens (${transport})`, skip, async () => {
    let tokens = 0;
    const token = async () => {
      tokens++;
      return server.token(`renewing over ${transport}`, device, 3);
    };
    const client = connect({ url: server.url, token, transports: [transport] });
    clients.push(client);
    const notes = await client.open(await userId("throng", `renewing over ${transport}`));
    await until(() => client.state.snapshot.status === "online");
    const states = new Set<string>();
    client.state.subscribe(() => states.add(client.state.snapshot.status));
    await until(() => tokens > 3); // the server asks for a token only if it has accepted the last one
    assert.equal((await notes.send("still here")).outcome, "stored");
    states.delete("online");
    assert.deepEqual([...states], []);
  });
}

scenario("what a user reads on one device is read on all", skip, async () => {
  const [erin, phone, frank] = [start("erin", 5), start("erin", 6), start("frank", 7)];
  const theirs = await frank.open(await userId("throng", "erin"));
  const unread = ({ channels }: Client) => channels.snapshot.find(({ id }) => id === theirs.id)?.unread;
  for (const text of ["one", "two", "three"]) await theirs.send(text);
  for (const device of [erin, phone]) await until(() => unread(device) === 3);
  const ours = erin.channel(theirs.id);
  ours.events.subscribe(() => {});
  await until(() => texts(ours).length === 3);
  await ours.send("not yet");
  ours.markRead(ours.events.snapshot.events.find(({ text }) => text === "two")!.seq);
  await until(() => unread(phone) === 1);
  const laptop = start("erin", 8);
  await until(() => unread(laptop) === 1);
  ours.markRead();
  for (const device of [phone, laptop]) await until(() => unread(device) === 0);
  await until(() => unread(frank) === 1);
  const last = () => theirs.events.snapshot.events.findLast(({ own }) => own)?.seq ?? Infinity;
  theirs.events.subscribe(() => {});
  await until(() => (theirs.events.snapshot.readers.get(erin.user!) ?? 0) >= last());

  await theirs.send("erin?", { mentions: [erin.user!] });
  await until(() => (theirs.events.snapshot.receivers.get(erin.user!) ?? 0) >= last()); // nobody has read it
  assert.ok(theirs.events.snapshot.readers.get(erin.user!)! < last());
  const row = ({ channels }: Client) => channels.snapshot.find(({ id }) => id === theirs.id)!;
  for (const device of [erin, phone]) await until(() => row(device).mentions === 1);
  let mention;
  while (!(mention = (await phone.mentions())[0])) await new Promise((resolve) => setTimeout(resolve, 100));
  assert.equal(mention.channel, theirs.id);
  await ours.setFlags({ notify: "mentions", mutedUntil: 2 ** 48 - 1 });
  for (const device of [erin, phone])
    await until(() => row(device).notify === "mentions" && row(device).mutedUntil > 0);
});

scenario("messages change for everyone, live and in the history", skip, async () => {
  const [grace, heidi] = [start("grace", 9), start("heidi", 10)];
  const theirs = await grace.open(await userId("throng", "heidi"));
  theirs.events.subscribe(() => {});
  for (const text of ["six?", "sevn", "oops"]) await theirs.send(text);
  const ours = heidi.channel(theirs.id);
  ours.events.subscribe(() => {});
  await until(() => texts(ours).length === 3);
  const [first, second, third] = ours.events.snapshot.events.slice(-3).map(({ seq }) => seq) as [
    number,
    number,
    number,
  ];
  await theirs.edit(second, "seven");
  await theirs.delete(third);
  for (const channel of [theirs, ours]) await channel.react(first, "👍");
  await ours.react(first, "👍"); // again: as requested
  await assert.rejects(ours.edit(first, "mine"), { code: "forbidden" });
  await assert.rejects(theirs.react(third, "👍"), { code: "no_target" });
  await ours.send("agreed", { replyTo: first });

  const again = start("grace", 11).channel(theirs.id);
  again.events.subscribe(() => {});
  for (const channel of [theirs, ours, again]) {
    const messages = () => channel.events.snapshot.events.filter(({ kind }) => kind === "message");
    await until(() => messages().length === 4 && messages()[0]!.reactions[0]?.count === 2);
    assert.deepEqual(
      messages().map(({ text }) => text),
      ["six?", "seven", "", "agreed"],
    );
    assert.deepEqual(
      messages().map(({ edited }) => edited),
      [false, true, false, false],
    );
    assert.deepEqual([messages()[2]!.deleted, messages()[3]!.replyTo], [true, first]);
    assert.deepEqual(messages()[0]!.reactions, [{ emoji: "👍", count: 2, own: true }]);
  }
});

scenario("people scroll up while new messages arrive, and miss none", skip, async () => {
  const [nina, omar] = [start("nina", 17), start("omar", 18)];
  const theirs = await omar.open(await userId("throng", "nina"));
  const all = Array.from({ length: 300 }, (_, at) => `${at}`);
  for (const text of all.slice(0, 200)) void theirs.send(text);
  await until(() => !theirs.info.snapshot.unsent && theirs.info.snapshot.messages === 200);
  const ours = nina.channel(theirs.id);
  ours.events.subscribe(() => {});
  await until(() => texts(ours).at(-1) === "199");
  const sends = all.slice(200).map((text) => theirs.send(text));
  while (await ours.older());
  await Promise.all(sends);
  await until(() => texts(ours).length >= 300);
  assert.deepEqual(texts(ours), all);
  const { events } = ours.events.snapshot;
  assert.deepEqual(
    events.map(({ seq }) => seq),
    events.map((_, at) => at + 1),
  );
});

scenario("messages are pinned, answered in threads, and found by links and by time", skip, async () => {
  const [pia, quin] = [start("pia", 19), start("quin", 20)];
  const theirs = await pia.open(await userId("throng", "quin"));
  theirs.events.subscribe(() => {});
  const [plan] = await Promise.all(["lunch?", "other"].map((text) => theirs.send(text)));
  assert.ok(plan?.outcome === "stored");
  const ours = quin.channel(theirs.id);
  ours.events.subscribe(() => {});
  await until(() => texts(ours).length === 2);
  for (const text of ["yes", "at one"]) await ours.send(text, { thread: plan.seq });
  await ours.pin(plan.seq);
  await ours.pin(plan.seq); // again: as requested
  const nested = await theirs.send("x", { thread: plan.seq + 2 });
  assert.ok(nested.outcome === "rejected" && nested.error.code === "no_target");

  const again = start("pia", 21).channel(theirs.id);
  again.events.subscribe(() => {});
  for (const channel of [theirs, ours, again]) {
    const first = () => channel.events.snapshot.events.find(({ seq }) => seq === plan.seq);
    await until(() => first()?.replies === 2);
    const thread = await channel.thread(plan.seq);
    assert.deepEqual(
      thread.map(({ text, thread }) => [text, thread]),
      [
        ["yes", plan.seq],
        ["at one", plan.seq],
      ],
    );
    assert.deepEqual(
      (await channel.thread(plan.seq, thread[1]!.seq)).map(({ text }) => text),
      ["yes"],
    );
    const [pinned, ...others] = await channel.pins();
    assert.deepEqual([pinned!.text, pinned!.replies, pinned!.sender, others], ["lunch?", 2, pia.user, []]);
  }
  await until(() => theirs.events.snapshot.events.some((event) => noticeOf(event)?.kind === "pin"));

  const link = parseMessageId(messageId(theirs.id, { seq: plan.seq, time: plan.time }))!;
  const [found] = await quin.channel(link.channel).history({ after: link.seq - 1 });
  assert.deepEqual([found!.text, found!.time], ["lunch?", link.time]);
  const since = await quin.channel(link.channel).history({ since: plan.time });
  assert.ok(since.some(({ text }) => text === "lunch?") && since.every(({ time }) => time >= plan.time));
  assert.deepEqual(await ours.history({ since: 2 ** 48 - 1 }), []);
  await theirs.delete(plan.seq);
  assert.deepEqual(await ours.pins(), []);
});

scenario("an owner sets up a group and keeps order", skip, async () => {
  const [kate, leo, mia] = [start("kate", 14), start("leo", 15), start("mia", 16)];
  const [leoId, miaId] = [await userId("throng", "leo"), await userId("throng", "mia")];
  const theirs = await kate.create([leoId, miaId]);
  const ours = leo.channel(theirs.id);
  ours.events.subscribe(() => {});
  await until(() => !ours.events.snapshot.loading);
  await theirs.configure({ name: "Book club", post: "admin", slowMode: 90 });
  await assert.rejects(ours.configure({ name: "Chess club" }), { code: "forbidden" });
  const { name, post, slowMode, rename, role, mutedUntil } = await ours.settings();
  assert.deepEqual([name, post, slowMode, rename, role, mutedUntil], ["Book club", "admin", 90, "admin", "member", 0]);
  assert.equal((await ours.send("may I?")).outcome, "rejected");
  await theirs.setRole(leoId, "admin");
  assert.equal((await ours.send("thank you")).outcome, "stored");
  await ours.ban(miaId);
  await assert.rejects(theirs.add(miaId), { code: "forbidden" });
  assert.deepEqual(
    (await theirs.banned()).map(({ user }) => user),
    [miaId],
  );
  await assert.rejects(mia.channel(theirs.id).settings(), { code: "not_found" });
  const roles = (await ours.members()).map(({ role }) => role);
  assert.deepEqual(roles, ["owner", "admin"]);
  const notices = () => ours.events.snapshot.events.flatMap((event) => noticeOf(event) ?? []);
  await until(() => notices().length === 3);
  const [named, promoted, banned] = notices();
  assert.deepEqual(named, { kind: "settings", changes: { name: "Book club", post: "admin", slowMode: 90 } });
  assert.deepEqual(promoted, { kind: "role", user: leoId, role: "admin", mutedUntil: 0, bannedUntil: 0 });
  assert.deepEqual(banned, { kind: "role", user: miaId, role: "member", mutedUntil: 0, bannedUntil: 2 ** 48 - 1 });
  await ours.ban(miaId, 0);
  await theirs.add(miaId);
});

scenario("a chat that the user cannot read shows what to change", skip, async () => {
  const [quinn, rosa] = [start("quinn", 41), start("rosa", 42)];
  const rosaId = await userId("throng", "rosa");
  const group = await quinn.create([]);
  const ours = rosa.channel(group.id);
  ours.events.subscribe(() => {});
  await until(() => ours.events.snapshot.error);
  assert.equal(ours.events.snapshot.loading, false);
  assert.match(ours.events.snapshot.error!.message, /^not_found: .*have a member add you/);
  await group.add(rosaId);
  await until(() => ours.events.snapshot.events.length && !ours.events.snapshot.error);
});

scenario(
  "a new device names senders who have left, and shows no hidden history until the owner does",
  skip,
  async () => {
    const [nina, omar] = [start("nina", 31), start("omar", 32)];
    const [omarId, piaId] = [await userId("throng", "omar"), await userId("throng", "pia")];
    const group = await nina.create([omarId]);
    await group.send("secret");
    await group.configure({ hideHistory: true });
    await group.add(piaId);
    await omar.channel(group.id).send("goodbye");
    await group.remove(omarId);
    for (let count = 0; count < 60; count++) await group.send("he is gone");
    const ours = start("pia", 33).channel(group.id);
    assert.equal((await ours.settings()).hideHistory, true);
    const [first] = (await ours.history({ after: 0 })).filter(({ kind }) => kind === "message");
    assert.deepEqual([first!.text, first!.sender], ["goodbye", omarId]);

    const other = start("pia", 34).channel(group.id);
    other.events.subscribe(() => {});
    await until(() => !other.events.snapshot.loading);
    while (await other.older());
    await until(() => other.events.snapshot.events.some(({ sender }) => sender === omarId));
    assert.equal(texts(other)[0], "goodbye");

    await group.configure({ open: true, hideHistory: false, historyFrom: 0 });
    const newcomer = await start("quentin", 35).join(group.id);
    assert.ok((await newcomer.history({ after: 0 })).some(({ text }) => text === "secret"));
    await group.setRole(piaId, "admin");
    await ours.configure({ ...(await ours.settings()), archived: true }); // an admin may repeat what only owners change
    assert.equal((await group.send("too late")).outcome, "rejected");
  },
);

scenario("typing and presence reach the other person", skip, async () => {
  const [ivan, judy] = [start("ivan", 12), start("judy", 13)];
  const [ivanId, judyId] = [await userId("throng", "ivan"), await userId("throng", "judy")];
  ivan.presence.subscribe(() => {});
  const theirs = await ivan.open(judyId);
  const ours = judy.channel(theirs.id);
  for (const channel of [theirs, ours]) channel.events.subscribe(() => {});
  await until(() => ivan.presence.snapshot.get(judyId)?.isOnline);
  await until(() => !ours.events.snapshot.loading);
  theirs.typing();
  await until(() => ours.events.snapshot.typing[0] === ivanId);
  await theirs.send("hi");
  await until(() => !ours.events.snapshot.typing.length);
  // A server that has just started reports no user as offline for one grace period (W-PRES-5).
  for (const isInvisible of [true, false]) {
    judy.setInvisible(isInvisible);
    await until(() => ivan.presence.snapshot.get(judyId)?.isOnline === !isInvisible);
  }
  await judy.close();
  await until(() => ivan.presence.snapshot.get(judyId)?.isOnline === false);
});

scenario("groups and notes to oneself", skip, async () => {
  const carol = start("carol", 3);
  const dave = start("dave", 4);
  const [carolId, daveId] = [await userId("throng", "carol"), await userId("throng", "dave")];
  const notes = await carol.open(carolId);
  const phone = start("carol", 22);
  const same = await phone.open(carolId);
  assert.equal(same.id, notes.id);
  for (const channel of [notes, same]) channel.events.subscribe(() => {});
  await Promise.all([notes.send("milk"), same.send("bread")]);
  for (const channel of [notes, same]) {
    await until(() => texts(channel).length === 2 && !channel.events.snapshot.pending.length);
    assert.deepEqual(texts(channel).sort(), ["bread", "milk"]);
  }
  for (const length of [65_537, 200_000]) {
    const long = await notes.send(new Uint8Array(length));
    assert.ok(long.outcome === "rejected" && long.error.code === "body_too_large", `${length} bytes`);
  }
  await until(() => carol.channels.snapshot[0]?.peer === carolId);

  const group = await carol.create([daveId]);
  await until(() => dave.channels.snapshot.some(({ id }) => id === group.id));
  assert.deepEqual(
    (await group.members()).map(({ user, role }) => [user, role]),
    [
      [carolId, "owner"],
      [daveId, "member"],
    ],
  );
  await untilIs(
    () => group.online([daveId, carolId]),
    (states) => states.get(daveId)?.isOnline,
  );
  await group.remove(daveId);
  await assert.rejects(dave.channel(group.id).online([carolId]));
  await until(() => !dave.channels.snapshot.length);
  const outcome = await dave.channel(group.id).send("hello?");
  assert.ok(outcome.outcome === "rejected" && outcome.error.code === "not_found");

  const open = await carol.create([], { class: "open" });
  const joined = await dave.join(open.id);
  assert.equal((await joined.members()).length, 2);
});

scenario("people manage their contacts, blocks, devices and password", skip, async () => {
  const on = (deviceName: string) => new Accounts({ url: server.url, deviceName });
  const [laptop, phone] = [on("laptop"), on("phone")];
  await laptop.signUp("rosa", "correct horse");
  const { profile } = await on("tablet").signUp("sam", "correct horse", "Sam");
  for (const [list, other] of [
    [contacts(laptop), blocks(laptop)],
    [blocks(laptop), contacts(laptop)],
  ] as const) {
    await list.add(profile.id);
    assert.deepEqual([await list.list(), await other.list()], [[profile], []]);
    await list.remove(profile.id);
    assert.deepEqual(await list.list(), []);
  }

  await assert.rejects(laptop.changePassword("wrong horse", "battery staple"), { code: "forbidden" });
  const old = laptop.current!;
  const changed = await laptop.changePassword("correct horse", "battery staple");
  assert.deepEqual([changed.before, laptop.current, laptop.all], [[old.device], changed, [changed]]);
  const { device } = await phone.login("rosa", "battery staple");
  const listed = (await devices(laptop).list()).map(({ name, isCurrent }) => [name, isCurrent]);
  assert.deepEqual(listed.sort(), [
    ["laptop", true],
    ["phone", false],
  ]);
  await assert.rejects(devices(laptop).logout(device, "correct horse"), { code: "forbidden" });
  await devices(laptop).logout(device, "battery staple");
  await assert.rejects(phone.me(), { name: "SignedOut" });
});

scenario("do not disturb is a setting of the account", skip, async () => {
  const accounts = new Accounts({ url: server.url });
  await accounts.signUp("tess", "correct horse");
  assert.equal((await accounts.settings()).quietUntil, 0);
  for (const quietUntil of [Number.MAX_SAFE_INTEGER, 0]) {
    await accounts.settings({ quietUntil });
    assert.deepEqual(await accounts.settings(), { readReceipts: true, quietUntil, app: {} });
  }
});

scenario(
  "a window reaches its anchor and grows without gaps, also if long messages end pages early",
  skip,
  async () => {
    const client = start("uma", 23);
    const notes = await client.open(await userId("throng", "uma"));
    await Promise.all(Array.from({ length: 69 }, () => notes.send("x".repeat(4000))));
    const part = timelineWindow(client, notes.id);
    await part.moveTo(40);
    assert.ok(part.snapshot.events.some(({ seq }) => seq === 40));
    for (let page = 0; page < 10; page++) await Promise.all([part.older(), part.newer()]);
    assert.deepEqual(
      part.snapshot.events.map(({ seq }) => seq),
      Array.from({ length: 70 }, (_, at) => at + 1),
    );
  },
);
