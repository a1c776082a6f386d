/** End-to-end encryption against a real server. The chat app's tests have it in a browser, and together with the Rust SDK. */

import assert from "node:assert/strict";
import type { ClientView } from "../src/client.js";
import { createStore, type StoreBackend } from "../src/custom-store.js";
import { Mls } from "../src/encryption/group.js";
import { certify } from "../src/encryption/identity.js";
import { encryption } from "../src/encryption/index.js";
import { decryptFile, encryptedTransfers, keysOf } from "../src/encryption/keys.js";
import { loadSuite, publicKeyOf, randomBytes } from "../src/encryption/suite.js";
import { filesOf, sendFiles, transfers } from "../src/files/index.js";
import { userId } from "../src/ids.js";
import { connect, type Channel, type ChannelEvent, type Client } from "../src/index.js";
import { scenario } from "./support/scenario.js";
import { Throng, skip } from "./support/throng.js";
import { until } from "./support/until.js";

const idOf = (name: string) => userId("throng", name);
const messagesIn = ({ events }: Channel): readonly ChannelEvent[] => events.snapshot.events.filter(({ kind }) => kind === "message");
const textsIn = (chat: Channel) => messagesIn(chat).map(({ text, unreadable }) => unreadable ?? text);

class Scene {
  readonly #clients: Client[] = [];
  #devices = 0;
  #end = () => {};
  readonly ended = new Promise<void>((resolve) => (this.#end = resolve));

  constructor(readonly server: Throng) {}

  async connect(name: string, backend?: StoreBackend, device = ++this.#devices) {
    const token = this.server.token(name, device);
    const options = { url: this.server.url, token: async () => token };
    const client = connect({ ...options, encryption, store: backend && (await createStore(backend)) });
    this.#clients.push(client);
    const watch = (id: string) => (client.channel(id).events.subscribe(() => {}), client.channel(id));
    return { client, keys: keysOf(client), id: await idOf(name), device, options, watch };
  }

  async setUp(name: string, backend?: StoreBackend) {
    const device = await this.connect(name, backend);
    return { ...device, key: await device.keys.setUp(`${name}'s first`) };
  }

  static async play(action: (scene: Scene) => Promise<void>): Promise<void> {
    const scene = new Scene(await Throng.start());
    try {
      await action(scene);
    } finally {
      scene.#end();
      await Promise.all(scene.#clients.map((client) => client.close()));
      await scene.server.stop();
    }
  }
}

scenario("messages wait for a first device, and then changes, threads, files and search work", skip, () => Scene.play(async (scene) => {
  const [alice, bob] = [await scene.setUp("alice"), await scene.connect("bob")];
  const chat = alice.watch((await alice.keys.open(bob.id)).id);
  assert.notEqual((await alice.client.open(bob.id)).id, chat.id);
  const sending = chat.send("six?");
  await until(() => alice.keys.snapshot?.waiting.get(chat.id) === bob.id && bob.keys.snapshot?.standing === "new");
  assert.deepEqual([chat.events.snapshot.pending.map(({ text }) => text), chat.info.snapshot.unsent], [["six?"], 1]);
  await bob.keys.setUp("phone");
  const { seq } = (await sending) as { seq: number };

  const there = bob.watch(chat.id);
  const files = encryptedTransfers(transfers(bob.options));
  const content = new File([crypto.getRandomValues(new Uint8Array(1_000)), new Uint8Array(2 ** 21 - 1_000)], "plan.html", { type: "text/html" });
  await assert.rejects(transfers(bob.options).upload(chat.id, content), /encryptedTransfers/);
  await sendFiles(there, "map", [await files.upload(chat.id, content)], { thread: seq, replyTo: seq });
  await Promise.all([there.react(seq, "👍"), chat.react(seq, "👍"), chat.edit(seq, "seven?")]);
  for (const [side, { id }] of [[chat, alice], [there, bob]] as const) {
    await until(() => textsIn(side).join() === "seven?,map" && messagesIn(side)[0]!.reactions[0]?.count === 2);
    const [first, reply] = messagesIn(side) as [ChannelEvent, ChannelEvent];
    assert.deepEqual([first.edited, first.sender, first.own, first.replies, reply.replyTo], [true, alice.id, id === alice.id, 1, seq]);
    assert.deepEqual((await side.thread(seq)).map(({ text }) => text), ["map"]);
  }
  await until(() => chat.info.snapshot.last?.text === "map");
  const reply = messagesIn(chat)[1]!;
  const [file] = filesOf(reply);
  const { url } = (await files.links(chat.id, reply.seq)).get(file!.id)!;
  const copy = await decryptFile(file!, url);
  assert.deepEqual([file!.name, copy.type, await copy.arrayBuffer()], ["plan.html", "application/octet-stream", await content.arrayBuffer()]);
  await assert.rejects(decryptFile({ ...file!, key: new Uint8Array(32) }, url), { code: "damaged" });
  assert.deepEqual((await alice.keys.search("PLAN map")).map((hit) => [hit.seq, hit.thread]), [[reply.seq, seq]]);
  await there.edit(reply.seq, "Mäp");
  await until(() => messagesIn(chat)[1]!.text === "Mäp" && filesOf(messagesIn(there)[1]!).length === 1);
  assert.deepEqual((await Promise.all([bob, alice].map(({ id }) => alice.keys.search("map", { sender: id })))).map(({ length }) => length), [1, 0]);
  await there.delete(reply.seq);
  await until(() => messagesIn(chat)[1]!.deleted);
  assert.deepEqual(await alice.keys.search("map"), []);

  const plain = connect(alice.options);
  assert.equal((await plain.channel(chat.id).send("oops")).outcome, "rejected");
  await plain.close();
}));

scenario("a new device has the archive, and a changed key holds sends until it is trusted", skip, () => Scene.play(async (scene) => {
  const [alice, old] = [await scene.setUp("alice"), await scene.setUp("bob")];
  const group = alice.watch((await alice.keys.create([old.id])).id);
  await group.send("long ".repeat(12_000));
  await old.client.channel(group.id).send("archived");
  await old.keys.archive();
  await old.client.close();
  await group.send("late");

  const fresh = await scene.connect("bob");
  const there = fresh.watch(group.id);
  await until(() => textsIn(there).join() === "locked,locked,locked");
  await assert.rejects(fresh.keys.recover(alice.key, "laptop"), { code: "wrong_key" });
  await assert.rejects(fresh.keys.setUp("laptop"), { code: "conflict" });
  await fresh.keys.recover(old.key.toLowerCase(), "laptop");
  await there.send("back");
  await until(() => textsIn(there).slice(1).join() === "archived,earlier,back" && textsIn(group).at(-1) === "back");
  assert.equal(textsIn(there)[0]!.length, 60_000);
  const before = await alice.keys.safety(old.id);
  assert.deepEqual(before, { code: (await fresh.keys.safety(alice.id)).code, isVerified: false, devices: ["bob's first", "laptop"] });

  await fresh.keys.setUp("laptop", { replaces: true });
  await until(() => alice.keys.snapshot?.changed.includes(old.id));
  const held = group.send("trusted");
  await until(() => alice.keys.snapshot?.waiting.get(group.id) === old.id);
  await assert.rejects(alice.keys.trust(old.id, before.code), { code: "conflict" });
  await alice.keys.trust(old.id, (await alice.keys.safety(old.id)).code, { isCompared: true });
  assert.deepEqual([(await held).outcome, (await alice.keys.safety(old.id)).isVerified], ["stored", true]);
  await until(() => textsIn(there).at(-1) === "trusted");
  assert.deepEqual([...(await alice.keys.readers(group.id))].sort(), [alice.id, old.id].sort());

  const third = await scene.connect("alice");
  await third.keys.recover(alice.key, "phone");
  const late = third.watch(group.id);
  await until(() => textsIn(late).at(-1) === "trusted"); // archived after that
}));

scenario("a member's two devices with one key do not block the group", skip, () => Scene.play(async (scene) => {
  const [alice, bob, eve] = [await scene.setUp("alice"), await scene.setUp("bob"), await scene.setUp("eve")];
  const [suite, seed] = [await loadSuite(), randomBytes(32)];
  const signaturePublicKey = await publicKeyOf(seed);
  for (const name of ["one", "two"]) {
    const credential = { credentialType: "basic", identity: await certify(suite, eve.key, eve.id, signaturePublicKey, name) } as const;
    const { bytes: lastResort } = await new Mls(suite).newPackage({ credential, signaturePublicKey }, seed);
    await ((await scene.connect("eve")).client as ClientView).call("ask", "ENROLL", { replaces: false, batch: 1, lastResort, packages: [] });
  }
  await eve.client.close();
  const group = await alice.keys.create([bob.id, eve.id]);
  await group.send("hello");
  const there = bob.watch(group.id);
  await until(() => textsIn(there).join() === "hello" && [alice, bob].some(({ keys }) => keys.snapshot?.refused.includes(eve.id)));
}));

scenario("what is sent just before the end arrives after the next start", skip, () => Scene.play(async (scene) => {
  const rows = new Map<string, string>();
  const disk: StoreBackend = {
    read: async () => rows,
    write: async (changes) => [...changes].forEach(([key, value]) => (value === undefined ? rows.delete(key) : rows.set(key, value))),
  };
  const [alice, bob] = [await scene.setUp("alice", disk), await scene.setUp("bob")];
  const chat = await alice.keys.open(bob.id);
  for (const text of "abc") void chat.send(text);
  await alice.client.close();
  await scene.connect("alice", disk, alice.device);
  const there = bob.watch(chat.id);
  await until(() => textsIn(there).join("") === "abc");
}));

scenario("a message arrives once, at whichever write its sender crashes", skip, () => Scene.play(async (scene) => {
  let [rows, writesLeft] = [new Map<string, string>(), Infinity];
  const disk = (own: Map<string, string>): StoreBackend => ({
    read: async () => own,
    async write(changes) {
      if (own !== rows || writesLeft-- <= 0) return scene.ended; // the process has crashed
      for (const [key, value] of changes) void (value === undefined ? own.delete(key) : own.set(key, value));
    },
  });
  const [first, bob] = [await scene.setUp("alice", disk(rows)), await scene.setUp("bob")];
  const { id } = await first.keys.open(bob.id);
  await first.client.channel(id).send("0");
  const [there, expected] = [bob.watch(id), ["0"]];
  let alice: Awaited<ReturnType<Scene["connect"]>> = first;
  for (let writes = 1; writes <= 7; writes++) {
    writesLeft = writes;
    void alice.client.channel(id).send(`${writes}`);
    await Promise.race([until(() => writesLeft < 0).catch(() => {}), new Promise((resolve) => setTimeout(resolve, 1_500))]);
    void alice.client.close();
    [rows, writesLeft] = [new Map(rows), Infinity];
    // Its first write may have been one that was due anyway.
    if ([...rows].some(([key, text]) => key.includes("keys/") && text.includes(`"${btoa(`${writes}`)}"`))) expected.push(`${writes}`);
    alice = await scene.connect("alice", disk(rows), first.device);
    const chat = alice.watch(id);
    await until(() => !chat.events.snapshot.pending.length && [chat, there].every((side) => textsIn(side).join() === expected.join()));
  }
  assert.ok(expected.length >= 6, expected.join());
}));

scenario("everyone reads on while members come, go and send at once", skip, () => Scene.play(async (scene) => {
  const people = await Promise.all(Array.from({ length: 12 }, (_, at) => scene.setUp(`user${at}`)));
  const { id } = await people[0]!.keys.create(people.slice(1, 6).map(({ id }) => id));
  const [group, members] = [people[0]!.client.channel(id), new Set(people.slice(0, 6))];
  // Removals fill the tree, and the additions after them leave unmerged leaves in it.
  for (const [round, at] of [6, 1, 7, 8, 3, 9, 10, 5, 11, 1, 3].entries()) {
    const person = people[at]!;
    await (members.delete(person) ? group.remove(person.id) : (members.add(person), group.add(person.id)));
    const chats = [...members].map(({ watch }) => watch(id));
    await Promise.all([chats[0]!, chats[1 + (round % 3)]!].map((chat) => chat.send(`round ${round}`)));
    await until(() => chats.every((chat) => textsIn(chat).filter((text) => text === `round ${round}`).length === 2));
  }
}));
