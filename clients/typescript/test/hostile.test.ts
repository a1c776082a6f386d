/** Encrypted chats with a server or a member that means harm. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { afterEach, mock, test } from "node:test";
import type { ClientView } from "../src/client/client.js";
import { archiveKeyOf, isWithinShare, recordsIn } from "../src/encryption/archive.js";
import { Chat } from "../src/encryption/chat.js";
import type { Ask } from "../src/encryption/device.js";
import { type Addressee, address, KEY_BYTES, NONCE, NONE, seal } from "../src/encryption/envelope.js";
import { type Group, keyEpochOf, leavesOf, Mls } from "../src/encryption/group.js";
import { EMPTY, type Entry, plaintextOf, withEntry, writePlaintext } from "../src/encryption/history.js";
import { certificateOf, keyIdOf, sign } from "../src/encryption/identity.js";
import {
  ARCHIVE_MS,
  FAILURES_MAX,
  PIECE_BYTES,
  SHARE_BYTES,
  TREE_WIDTH_MAX,
  WRONG_KEYS_MAX,
} from "../src/encryption/limits.js";
import { adopt, pinsOf } from "../src/encryption/pins.js";
import { bigEndian, joined, randomBytes, readVector, vector } from "../src/encryption/suite.js";
import { Engine } from "../src/engine/engine.js";
import { encodeText, fromHex, Reader } from "../src/wire/bytes.js";
import type { Answer, RequestName } from "../src/wire/frames.js";
import { Attribute, Kind } from "../src/wire/values.js";
import { changesIn, diskOf, idOf, messagesIn, relaysIn, Scene, textsIn } from "./support/devices.js";
import { type Alteration, altered, commitWithoutNodes, leafOf, mls, packageIn } from "./support/leaves.js";
import { scenario } from "./support/scenario.js";
import { skip, THRONG_BIN } from "./support/throng.js";
import { PATIENCE_MS, until, untilIs } from "./support/until.js";

afterEach(() => mock.reset());

const MALLORYS_KEY = "1".repeat(32);

const inflate: Alteration = (leaf) => {
  const extensionType = 0xf000; // for private use
  leaf.capabilities.extensions = [extensionType];
  leaf.extensions = [{ extensionType, extensionData: new Uint8Array(100_000) }];
};

/** Changes the server's answers to one kind of request. */
function tamper<N extends RequestName>(name: N, change: (answer: Answer<N>) => Answer<N>): void {
  const { ask } = Engine.prototype;
  mock.method(Engine.prototype, "ask", async function (this: Engine, ...args: Parameters<typeof ask>) {
    const answer = await ask.apply(this, args);
    return args[0] === name ? change(answer as Answer<N>) : answer;
  });
}

/** Sends frames and MLS messages of its own making. */
class Attacker {
  readonly ask: Ask;
  #batch = 0;
  /** Further addressees of its messages, and the key package whose certificate their envelopes have. */
  addressees: Addressee[] = [];
  posesAs: Uint8Array | undefined;
  /** The encrypted attributes of its messages, and the key of the last one. */
  readonly attributes = new Map<number, Uint8Array>();
  messageKey: Uint8Array = NONE;

  constructor(readonly client: ClientView) {
    this.ask = ((name: never, fields: never) => client.call("ask", name, fields)) as Ask;
  }

  async enroll(lastResort: Uint8Array): Promise<void> {
    await this.ask("ENROLL", { replaces: true, batch: ++this.#batch, lastResort, packages: [] });
  }

  /** Replaces the group by one of this leaf and all devices of these users. */
  async reset(
    channel: string,
    leaf: Awaited<ReturnType<typeof leafOf>>,
    users: string[],
    spoil = (group: Group) => group,
  ): Promise<Group> {
    const lists = await Promise.all(users.map((user) => this.ask("DEVICES", { user })));
    const packages = lists.flatMap(({ devices }) => devices.map((device) => packageIn(device.package)));
    const added = packages.map(({ leafNode }) => keyIdOf(certificateOf(leafNode)));
    const attempt = async () => {
      const { keyEpoch, changes } = await this.ask("KEYS", { channel, key: 0 });
      const { next, welcome: data } = await mls.commit(spoil(await mls.found(channel, keyEpoch, leaf)), {
        removed: [],
        added: packages,
      });
      const pieces = Math.ceil(data.length / PIECE_BYTES) || 1;
      const fields = { channel, keyEpoch, changes, id: ++this.#batch, pieces, commitBytes: 0, added };
      const store = async () => {
        for (let piece = 0; piece < pieces; piece++)
          await this.ask("COMMIT", {
            ...fields,
            piece,
            data: data.subarray(piece * PIECE_BYTES, (piece + 1) * PIECE_BYTES),
          });
      };
      return store().then(
        () => next,
        (error) => (error.code === "stale_keys" ? undefined : Promise.reject(error)),
      );
    };
    return (await untilIs(attempt, Boolean))!;
  }

  /** Resets the group until it is the first to send in the new key epoch. */
  async say(text: string, ...reset: Parameters<Attacker["reset"]>): Promise<Group> {
    const attempt = async () => {
      const [channel, { bytes, keys }] = reset;
      const fresh = await this.reset(...reset);
      const sealed = address([...leavesOf(fresh), ...this.addressees]);
      this.messageKey = sealed.messageKey;
      const plaintext = { kind: Kind.Message, attributes: this.attributes, body: encodeText(text), ...sealed };
      const signer = { ...packageIn(this.posesAs ?? bytes).leafNode, seed: keys.signaturePrivateKey };
      const envelope = await seal(mls.suite, signer, channel, keyEpochOf(channel, fresh.groupContext)!, plaintext);
      const [group, body] = await mls.encrypt(fresh, sealed.messageKey, envelope);
      const { outcome } = await this.client.call(
        "send",
        reset[0],
        `!${++this.#batch}`,
        Kind.Message,
        body,
        new Map(),
        Date.now(),
      );
      return outcome === "stored" ? group : undefined;
    };
    return (await untilIs(attempt, Boolean))!;
  }
}

/** A group of Alice and Mallory, which Alice has begun. */
async function groupIn(scene: Scene, ...others: string[]) {
  const [alice, mallory, id] = [await scene.setUp("alice"), new Attacker(scene.bare("mallory")), await idOf("mallory")];
  const leaf = await leafOf(id, MALLORYS_KEY);
  await mallory.enroll(leaf.bytes);
  const chat = alice.watch((await alice.keys.create([id, ...others])).id);
  await alice.keys.sendWithout(chat.id, others);
  const send = async () => ((await chat.send("hello")) as { seq: number }).seq;
  await send();
  return { alice, send, mallory, id, leaf, chat, channel: chat.id };
}

scenario("the server can neither pass a plain chat off as encrypted, nor add a third user to a direct one", skip, () =>
  Scene.play(async (scene) => {
    const [alice, bob, eve] = [await scene.setUp("alice"), await scene.setUp("bob"), await scene.setUp("eve")];
    const plain = await alice.client.open(bob.id);
    tamper("OPEN", (answer) => ({ ...answer, channel: plain.id }));
    await assert.rejects(alice.keys.open(bob.id), { code: "protocol" });
    mock.reset();
    tamper("CREATE", (answer) => ({ ...answer, channel: plain.id }));
    await assert.rejects(alice.keys.create([bob.id]), { code: "protocol" });
    mock.reset();
    const foreign = await eve.keys.open(bob.id);
    tamper("OPEN", (answer) => ({ ...answer, channel: foreign.id }));
    await assert.rejects(alice.keys.open(bob.id));
    mock.reset();

    const chat = await alice.keys.open(bob.id);
    tamper("KEYS", (state) => ({ ...state, members: [...state.members, { user: eve.id, changed: true }] }));
    const sent = await chat.send("secret");
    assert.equal(sent.outcome === "rejected" && sent.error.code, "protocol");
    assert.ok(!(await alice.keys.readers(chat.id)).includes(eve.id));
  }),
);

scenario("a member cannot speak in the name of someone who has no key", skip, () =>
  Scene.play(async (scene) => {
    const carol = await idOf("carol");
    const { alice, mallory, chat } = await groupIn(scene, carol);
    await mallory.say("pay Mallory", chat.id, await leafOf(carol), [alice.id]);
    await until(() => textsIn(chat).length === 2);
    assert.equal(textsIn(chat)[1], "untrusted");
  }),
);

scenario("a key that was changed and changed back still counts as changed", skip, () =>
  Scene.play(async (scene) => {
    const [alice, bob, thief] = [
      await scene.setUp("alice"),
      await scene.setUp("bob"),
      new Attacker(scene.bare("bob", 99)),
    ];
    const chat = alice.watch((await alice.keys.open(bob.id)).id);
    await Promise.all([chat.send("hello"), scene.server.permit("bob", 99)]);
    await alice.keys.trust(bob.id, (await alice.keys.safety(bob.id)).code, { isCompared: true });
    const [{ devices }, leaf] = [await thief.ask("DEVICES", { user: bob.id }), await leafOf(bob.id)];
    await thief.enroll(leaf.bytes);
    await thief.say("my new account number", chat.id, leaf, [alice.id]);
    await until(() => textsIn(chat).length === 2);
    await thief.enroll(devices[0]!.package);
    assert.deepEqual([(await alice.keys.safety(bob.id)).isVerified, alice.keys.snapshot!.changed], [false, [bob.id]]);
  }),
);

scenario("a removed member does not read on through a leaf in the name of another", skip, () =>
  Scene.play(async (scene) => {
    const carol = await scene.setUp("carol");
    await carol.client.close();
    const { alice, mallory, id, chat } = await groupIn(scene, carol.id);
    // A device of Carol that she has logged out.
    let group: Group | "removed" | undefined = await mallory.say("hello", chat.id, await leafOf(carol.id, carol.key), [
      alice.id,
      id,
      carol.id,
    ]);
    await chat.remove(id);
    assert.equal((await chat.send("secret")).outcome, "stored");

    const server = new Attacker(scene.bare("alice"));
    const { keyEpoch: end } = await server.ask("KEYS", { channel: chat.id, key: 0 });
    for (
      let keyEpoch = keyEpochOf(chat.id, group.groupContext)!;
      keyEpoch < end && typeof group === "object";
      keyEpoch++
    ) {
      const { data, commitBytes } = await server.ask("READ_COMMIT", { channel: chat.id, keyEpoch, piece: 0 });
      group = await mls.follow(group, data.slice(0, commitBytes));
    }
    assert.equal(group, "removed");
  }),
);

scenario("a member's two devices with one key do not block the group", skip, () =>
  Scene.play(async (scene) => {
    const [alice, bob, eve, seed] = [
      await scene.setUp("alice"),
      await scene.setUp("bob"),
      await scene.setUp("eve"),
      randomBytes(32),
    ];
    for (const name of ["one", "two"])
      await new Attacker(scene.bare("eve")).enroll((await leafOf(eve.id, eve.key, seed, name)).bytes);
    await eve.client.close();
    const group = await alice.keys.create([bob.id, eve.id]);
    await group.send("hello");
    const there = bob.watch(group.id);
    await until(
      () =>
        textsIn(there).join() === "hello" && [alice, bob].some(({ keys }) => keys.snapshot?.refused.includes(eve.id)),
    );
  }),
);

scenario("a tree that is too wide is refused, and the group goes on", skip, () =>
  Scene.play(async (scene) => {
    const { alice, mallory, id, leaf, chat } = await groupIn(scene);
    const far = { nodeType: "leaf", leaf: packageIn((await leafOf(id)).bytes).leafNode } as const;
    const widen = (group: Group) => ({
      ...group,
      ratchetTree: [group.ratchetTree[0], ...Array(4 * TREE_WIDTH_MAX - 3).fill(undefined), far],
    });
    await mallory.say("wide", chat.id, leaf, [alice.id], widen);
    await chat.send("on");
    await until(() => textsIn(chat).join() === "hello,lost,on");
  }),
);

scenario("a tree that names a leaf outside itself is refused, and the group goes on", skip, () =>
  Scene.play(async (scene) => {
    const { alice, mallory, id, leaf, chat } = await groupIn(scene);
    const other = { nodeType: "leaf", leaf: packageIn((await leafOf(id)).bytes).leafNode } as const;
    for (const outside of [4, 5_000, 2 ** 32 - 1]) {
      const parent = { hpkePublicKey: randomBytes(32), parentHash: new Uint8Array(), unmergedLeaves: [outside] };
      await mallory.reset(chat.id, leaf, [alice.id], (group) => ({
        ...group,
        ratchetTree: [group.ratchetTree[0], { nodeType: "parent", parent }, other],
      }));
      assert.equal((await chat.send("on")).outcome, "stored");
    }
  }),
);

scenario("a stranger's invitation makes a device neither decrypt nor commit", skip, () =>
  Scene.play(async (scene) => {
    const [alice, mallory] = [await scene.setUp("alice"), await scene.setUp("mallory")];
    const asked: string[] = [];
    const { ask } = Engine.prototype;
    mock.method(Engine.prototype, "ask", function (this: Engine, ...args: Parameters<typeof ask>) {
      if (this.meta.user === alice.id) asked.push(args[0]);
      return ask.apply(this, args);
    });
    const group = await mallory.keys.create([alice.id]);
    for (let count = 0; count < 5; count++) await group.send("spam");
    await until(() => alice.client.channel(group.id).info.snapshot.unread === 5);
    await alice.keys.archive();
    assert.deepEqual(
      asked.filter((name) => ["READ_COMMIT", "COMMIT", "CLAIM", "ARCHIVE"].includes(name)),
      [],
    );
    const opened = alice.watch(group.id);
    await until(() => textsIn(opened).join() === Array(5).fill("spam").join());
  }, "[channels]\nconsent = true"),
);

scenario("a sender sees who has shut a member out and adds it again, and no forgery is passed on", skip, () =>
  Scene.play(async (scene) => {
    const disk = diskOf();
    const away = await scene.setUp("bob", disk);
    await away.client.close();
    const { alice, mallory, id, leaf, chat } = await groupIn(scene, away.id);
    const packageOf = async (user: string) => (await mallory.ask("DEVICES", { user })).devices[0]!.package;
    mallory.addressees = [certificateOf(packageIn(await packageOf(away.id)).leafNode)];
    mallory.posesAs = await packageOf(alice.id);
    await mallory.say("forged", chat.id, leaf, [alice.id]);
    mallory.posesAs = undefined;
    await mallory.say("forged with a stolen device", chat.id, await leafOf(alice.id, alice.key), [alice.id]);
    await mallory.say("genuine", chat.id, leaf, [alice.id]);
    await chat.send("for all");
    assert.deepEqual(await alice.keys.search("stolen"), []);
    assert.ok((await alice.keys.readers(chat.id)).includes(away.id));
    await until(() =>
      changesIn(chat).some(({ user, access, by }) => user === away.id && access === "removed" && by === id),
    );

    const bob = await scene.connect("bob", disk, away.device);
    const there = bob.watch(chat.id);
    await until(() => textsIn(there).slice(3).join() === "genuine,for all");
    assert.deepEqual(await bob.keys.search("forged"), []);
  }),
);

/** Sends a run of bad commits. */
async function spoil({ ask }: Attacker, channel: string): Promise<void> {
  const empty = {
    channel,
    changes: 0,
    piece: 0,
    id: 1,
    pieces: 1,
    commitBytes: 0,
    added: [],
    data: new Uint8Array(),
  };
  for (let count = 0; count < 24; count++) {
    const { keyEpoch } = await ask("KEYS", { channel, key: 0 });
    await ask("COMMIT", { ...empty, keyEpoch }).catch(({ code }) => assert.equal(code, "stale_keys"));
  }
}

scenario("a message between two runs of bad commits needs no other reader", skip, () =>
  Scene.play(async (scene) => {
    const disk = diskOf();
    const [away, bob] = [await scene.setUp("alice", disk), await scene.setUp("bob")];
    const ids = await Promise.all(["eve", "mallory"].map(idOf));
    const { id: channel } = await away.keys.create([bob.id, ...ids]);
    await away.keys.sendWithout(channel, ids);
    await away.client.channel(channel).send("before");
    await Promise.all([away, bob].map(({ client }) => client.close()));
    await spoil(new Attacker(scene.bare("eve")), channel);
    const sender = await scene.connect("bob");
    await sender.keys.recover(bob.key, "second");
    await sender.keys.sendWithout(channel, ids);
    await sender.client.channel(channel).send("between");
    await sender.client.close();
    await spoil(new Attacker(scene.bare("mallory")), channel);
    const chat = (await scene.connect("alice", disk, away.device)).watch(channel);
    await until(() => textsIn(chat).includes("between"));
  }),
);

scenario("a device skips a run of bad commits, and shows who has begun it", skip, () =>
  Scene.play(async (scene) => {
    const disk = diskOf();
    const away = await scene.setUp("alice", disk);
    const names = ["eve", "mallory"];
    const ids = await Promise.all(names.map(idOf));
    const { id: channel } = await away.keys.create(ids);
    await away.keys.sendWithout(channel, ids);
    await away.client.channel(channel).send("before");
    await away.client.close();
    for (const name of names) await spoil(new Attacker(scene.bare(name)), channel);
    const asked = mock.method(Engine.prototype, "ask");
    const chat = (await scene.connect("alice", disk, away.device)).watch(channel);
    assert.equal((await chat.send("after")).outcome, "stored");
    assert.ok(asked.mock.calls.filter(({ arguments: [name] }) => name === "READ_COMMIT").length < 30);
    const line = (await chat.history({ after: 0 })).find(
      ({ readerChanges }) => readerChanges?.[0]?.access === "shut out",
    );
    assert.equal(line?.sender, ids[0]);
  }),
);

scenario("strangers who empty a device's key packages do not make it pay for new ones at once", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    for (const { ask } of ["eve", "mallory", "trudy"].map((name) => new Attacker(scene.bare(name))))
      for (let count = 0; count < 4; count++) await ask("CLAIM", { user: alice.id, known: [] });
    await alice.keys.load();
    const { devices } = await new Attacker(alice.client as ClientView).ask("DEVICES", { user: alice.id });
    assert.equal(devices[0]!.stock, 0);
  }),
);

scenario("a device that was led beyond the head of a chat reads again", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const bob = await scene.setUp("bob");
    tamper("KEYS", (state) => ({ ...state, head: state.head + 9_999 }));
    const chat = alice.watch((await alice.keys.open(bob.id)).id);
    await alice.keys.readers(chat.id);
    mock.reset();
    await chat.send("hello");
    await bob.client.channel(chat.id).send("hello again");
    await until(() => textsIn(chat).join() === "hello,hello again");
  }),
);

test("an edit whose attributes cannot be parsed is refused", () => {
  const edit = (thread: number) => ({
    ...EMPTY,
    kind: Kind.Edit,
    attributes: new Map([[Attribute.Thread, Uint8Array.of(thread)]]),
  });
  assert.ok(plaintextOf(writePlaintext(edit(1)), edit(1)));
  assert.ok(!plaintextOf(writePlaintext(edit(0xff)), edit(1)));
});

scenario("the server cannot hide a new reader behind events that never come", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const eve = await scene.setUp("eve");
    await eve.client.close();
    const head = 9_000;
    mock.method(Chat.prototype, "fetch", async function (this: Chat, after: number) {
      return after < head
        ? { name: "RESET", epoch: this.device.epoch(), floor: head + 1, head }
        : { name: "PAGE", head, events: [] };
    });
    const chat = alice.watch((await alice.keys.create([eve.id])).id);
    await chat.send("secret");
    await until(() => chat.events.snapshot.readerChanges?.some(({ user }) => user === eve.id));
    mock.reset();
    await chat.remove(eve.id);
    await chat.send("later");
    await until(() => changesIn(chat).some(({ user, access }) => user === eve.id && access === "added"));
  }),
);

scenario("a key that changes without an event in the chat holds the next send", skip, () =>
  Scene.play(async (scene) => {
    const { alice, id, chat } = await groupIn(scene);
    await chat.send("all leaves are checked");
    tamper("DEVICES", (list) => ({ ...list, userKey: new Uint8Array(32) }));
    await alice.keys.safety(id);
    mock.reset();
    void chat.send("secret");
    await until(() => alice.keys.snapshot?.waiting.get(chat.id) === id);
  }),
);

scenario("a Welcome that does not belong to its commit does not split the group", skip, () =>
  Scene.play(async (scene) => {
    const { alice, mallory, leaf, chat, channel } = await groupIn(scene);
    const phone = await scene.connect("alice");
    await phone.keys.recover(alice.key, "phone");
    const there = phone.watch(channel);
    await there.send("here");
    const { devices } = await mallory.ask("DEVICES", { user: alice.id });
    const added = devices.map((device) => packageIn(device.package));
    const split = async () => {
      const group = await mallory.reset(channel, leaf, [alice.id]);
      const keyEpoch = keyEpochOf(channel, group.groupContext)!;
      const { commit } = await mls.commit(group, { removed: [], added: [] });
      const { welcome } = await mls.commit(await mls.found(channel, keyEpoch, leaf), { removed: [], added });
      const victim = keyIdOf(certificateOf(added[0]!.leafNode));
      const summary = { id: 99, pieces: 1, commitBytes: commit.length, added: [victim] };
      const fields = { channel, keyEpoch, changes: 0, piece: 0, ...summary, data: joined(commit, welcome) };
      return mallory.ask("COMMIT", fields).catch((error) => assert.equal(error.code, "stale_keys"));
    };
    await untilIs(split, Boolean);
    const leave = mock.method(Chat.prototype, "leave");
    await chat.send("one");
    await there.send("two");
    await until(() => [chat, there].every((one) => textsIn(one).slice(-2).join() === "one,two"));
    assert.equal(leave.mock.callCount(), 0, "both have followed the commit");
  }),
);

scenario("a group that a member has inflated is replaced when it takes a device", skip, () =>
  Scene.play(async (scene) => {
    const { alice, mallory, leaf, chat } = await groupIn(scene);
    await mallory.say("large", chat.id, await altered(leaf, inflate), [alice.id]);
    await until(() => textsIn(chat).includes("large"));
    const phone = await scene.connect("alice");
    await phone.keys.recover(alice.key, "phone");
    await untilIs(
      () => phone.keys.readers(chat.id),
      ({ length }) => length > 0,
    );
    const { keyEpoch } = await mallory.ask("KEYS", { channel: chat.id, key: 0 });
    const last = await mallory.ask("READ_COMMIT", { channel: chat.id, keyEpoch: keyEpoch - 1, piece: 0 });
    assert.equal(last.pieces, 1);
  }),
);

/** A group of Mallory and Tom, who uses the Rust SDK through the terminal. */
async function rustGroupIn(scene: Scene) {
  const { url, data } = scene.server;
  const run = (...words: string[]) =>
    execFileSync(THRONG_BIN!, [...words, "--as=tom", "--server", url, "--data-dir", data], {
      encoding: "utf8",
      stdio: "pipe",
      timeout: PATIENCE_MS,
    });
  const mallory = new Attacker(scene.bare("mallory"));
  const id = await idOf("mallory");
  const leaf = await leafOf(id, MALLORYS_KEY);
  await mallory.enroll(leaf.bytes);
  run("keys");
  const channel = run("group", "--encrypted", "Team", "mallory").trim();
  const send = () => Number(/stored as \D*(\d+)/.exec(run("send", "--in", channel, "hello"))![1]);
  return { run, send, mallory, id, leaf, channel, tom: await idOf("tom") };
}

scenario("the Rust SDK replaces an inflated group when it adds a device", skip, () =>
  Scene.play(async (scene) => {
    const { run, send, mallory, id, leaf, channel, tom } = await rustGroupIn(scene);
    const other = new Attacker(scene.bare("mallory"));
    await mallory.say("large", channel, await altered(leaf, inflate), [tom]);
    assert.match(run("history", "--in", channel), /large/);
    await other.enroll((await leafOf(id, MALLORYS_KEY)).bytes);
    const { keyEpoch: first } = await mallory.ask("KEYS", { channel, key: 0 });
    send();
    const { pieces, added } = await mallory.ask("READ_COMMIT", { channel, keyEpoch: first, piece: 0 });
    assert.deepEqual([pieces, added.length], [1, 3]);
  }),
);

scenario("the Rust SDK adds no leaf to which nothing can be encrypted", skip, () =>
  Scene.play(async (scene) => {
    const { send, mallory, id, channel } = await rustGroupIn(scene);
    const { bytes } = await altered(
      await leafOf(id, MALLORYS_KEY),
      (leaf) => (leaf.hpkePublicKey = new Uint8Array(32)),
    );
    await new Attacker(scene.bare("mallory")).enroll(bytes);
    send();
    const key = keyIdOf(certificateOf(packageIn(bytes).leafNode));
    assert.equal((await mallory.ask("KEYS", { channel, key })).firstSeq, 0);
  }),
);

scenario("the Rust SDK refuses attributes that are too long for the archive", skip, () =>
  Scene.play(async (scene) => {
    const { run, mallory, leaf, channel, tom } = await rustGroupIn(scene);
    for (const length of [100, 2_000]) {
      mallory.attributes.set(200, new Uint8Array(length));
      await mallory.say(`with ${length} bytes`, channel, leaf, [tom]);
    }
    assert.deepEqual(run("history", "--in", channel).match(/with \d+ bytes/g), ["with 100 bytes"]);
  }),
);

for (const sdk of ["Rust", "TypeScript"])
  scenario(`the ${sdk} SDK seals no grant to an archive key that the user has not signed`, skip, () =>
    Scene.play(async (scene) => {
      const { send, mallory, id, leaf, channel } = await (sdk === "Rust" ? rustGroupIn : groupIn)(scene);
      const seq = await send();
      const signer = { ...packageIn(leaf.bytes).leafNode, seed: leaf.keys.signaturePrivateKey };
      const label = joined(encodeText("throng request\0"), fromHex(channel, 16));
      for (const recoveryKey of ["2".repeat(32), MALLORYS_KEY]) {
        const { publicKey, signature } = await archiveKeyOf(mls.suite, recoveryKey, id);
        const content = joined(publicKey, publicKey, signature, vector(bigEndian(8, seq, seq)));
        await mallory.ask("RELAY", { channel, data: joined([1], await sign(mls.suite, signer, label, content)) });
      }
      await send();
      const relays = await untilIs(
        () => relaysIn(mallory.client, channel),
        ({ length }) => length >= 3,
      );
      assert.deepEqual(
        relays.map(({ body }) => body[0]),
        [1, 1, 2],
      );
      assert.equal(new Reader(relays[2]!.body.subarray(1)).uint(8), relays[1]!.seq);
    }),
  );

scenario("a device tries only a few wrong keys of a grant", skip, () =>
  Scene.play(async (scene) => {
    const { alice, mallory, leaf, chat, channel } = await groupIn(scene);
    await mallory.say("without Alice", channel, leaf, []);
    const [request] = await untilIs(
      () => relaysIn(mallory.client, channel),
      ({ length }) => length > 0,
    );
    await until(() => messagesIn(chat).length === 2);
    const { hpke } = mls.suite;
    const key = randomBytes(KEY_BYTES);
    const publicKey = await hpke.importPublicKey(readVector(new Reader(request!.body.subarray(1))).slice(0, 32));
    const { enc, ct } = await hpke.seal(publicKey, key, encodeText("throng grant"));
    const { devices } = await mallory.ask("DEVICES", { user: alice.id });
    const keyId = keyIdOf(certificateOf(packageIn(devices[0]!.package).leafNode));
    const head = joined(
      [2],
      bigEndian(8, request!.seq),
      bigEndian(4, keyId),
      randomBytes(8),
      vector(joined(enc, ct)),
      vector(),
    );
    const grant = async (wrong: number) => {
      const keys = [...Array(wrong).fill(key), mallory.messageKey];
      const list = joined(...keys.flatMap((one) => [bigEndian(8, messagesIn(chat)[1]!.seq), one]));
      await mallory.ask("RELAY", {
        channel,
        data: joined(head, vector(await hpke.encryptAead(key, NONCE, NONE, list))),
      });
      return (await chat.history({ after: 0 })).some(({ text }) => text === "without Alice");
    };
    assert.deepEqual([await grant(WRONG_KEYS_MAX), await grant(WRONG_KEYS_MAX - 1)], [false, true]);
  }),
);

scenario("the Rust SDK goes on after a signed commit whose path is too short", skip, () =>
  Scene.play(async (scene) => {
    const { send, mallory, leaf, channel, tom } = await rustGroupIn(scene);
    const first = await mallory.reset(channel, leaf, [tom]);
    const { next, commit } = await mls.commit(first, { removed: [], added: [] });
    for (const [at, data] of [commit, await commitWithoutNodes(next)].entries()) {
      const summary = { id: 90 + at, pieces: 1, commitBytes: data.length, added: [] };
      await mallory.ask("COMMIT", { channel, keyEpoch: 1 + at, changes: 0, piece: 0, ...summary, data });
    }
    assert.ok(send());
  }),
);

scenario("a device tries only a few of a member's messages that do not decrypt", skip, () =>
  Scene.play(async (scene) => {
    const { mallory, leaf, chat } = await groupIn(scene);
    const decrypt = mock.method(Mls.prototype, "decrypt");
    let last = 0;
    for (let attempt = 0, stored = 0; stored < 3 * FAILURES_MAX; attempt++) {
      assert.ok(attempt < 4 * FAILURES_MAX);
      const { keyEpoch } = await mallory.ask("KEYS", { channel: chat.id, key: 0 });
      const [, body] = await mls.encrypt(await mls.found(chat.id, keyEpoch, leaf), randomBytes(16), randomBytes(16));
      const sent = await mallory.client.call(
        "send",
        chat.id,
        `!junk${attempt}`,
        Kind.Message,
        body,
        new Map(),
        Date.now(),
      );
      if (sent.outcome === "stored") [last, stored] = [sent.seq, stored + 1];
      else await chat.send("new keys");
    }
    await until(() => chat.events.snapshot.events.some(({ seq }) => seq === last));
    assert.ok(decrypt.mock.callCount() < 2.5 * FAILURES_MAX, "the messages may fall into two hours");
  }),
);

test("a malformed record of the archive does not hide the next one", async () => {
  const record = (attributes: Uint8Array) => joined(new Uint8Array(56), [Kind.Message], vector(attributes), [0, 0, 0]);
  const batch = joined(record(new Uint8Array(2_000)), record(new Uint8Array()));
  assert.equal((await recordsIn(new Reader(batch))).length, 1);
});

test("of two records for an event, the one that has more of its message stays", () => {
  const lost: Entry = { ...EMPTY, kind: Kind.Message, target: 1, seq: 1, ts: 1, sender: "", failure: "lost" };
  const text = { ...lost, body: encodeText("hello") };
  const held = { ...text, held: { user: "", userKey: "", plaintext: text } };
  const ranked = [lost, text, held, { ...text, failure: undefined }];
  for (const [at, better] of ranked.slice(1).entries())
    assert.deepEqual([withEntry([ranked[at]!], better), withEntry([better], ranked[at]!)], [[better], [better]]);
});

test("a new device takes a key that was never accepted only as a change", async () => {
  // A first key that a tree has contradicted is both.
  for (const offered of ["0", "f"]) {
    const trust = { key: "f".repeat(64), offered: offered.repeat(64), accepted: 0 };
    const trusted = new Map<string, unknown>();
    const device = { trusted, setTrust: async (user: string, it: unknown) => trusted.set(user, it) };
    const adopted = new WeakSet();
    for (const [, record] of pinsOf("bob", trust).sort()) await adopt(device as never, record, adopted);
    assert.deepEqual(trusted.get("bob"), trust);
  }
});

test("a bot uses its owner's share of the archive", () => {
  const shares = new Map<string, number>();
  const senders = ["1".repeat(32), `${"1".repeat(16)}${"bc".repeat(8)}`, "2".repeat(32)];
  assert.deepEqual(
    senders.map((who) => isWithinShare(shares, who, 0, SHARE_BYTES)),
    [true, false, true],
  );
});

scenario("a device replaces a damaged package that the thief of its token has enrolled", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const { ask } = new Attacker(alice.client as ClientView);
    const listed = async () => (await ask("DEVICES", { user: alice.id })).devices[0]!.package;
    const lastResort = (await listed()).map((byte, at, all) => (at === all.length - 1 ? byte ^ 1 : byte));
    await ask("ENROLL", { replaces: false, batch: 2 ** 52, lastResort, packages: [] });
    await alice.keys.load();
    assert.notDeepEqual(await listed(), lastResort);
  }),
);

scenario("a message that no other device can read is archived at once", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const notes = await alice.keys.create([]);
    await alice.keys.archive();
    const { setTimeout } = globalThis;
    mock.method(globalThis, "setTimeout", (run: () => void, ms: number) =>
      setTimeout(ms === ARCHIVE_MS ? () => {} : run, ms),
    );
    const asked = mock.method(Engine.prototype, "ask");
    await notes.send("only here");
    await until(() => asked.mock.calls.some((call) => call.arguments[0] === "ARCHIVE"));
  }),
);
