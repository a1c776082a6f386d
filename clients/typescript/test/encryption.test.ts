/**
 * End-to-end encryption against a real server. The chat app's tests have it in a browser, and together with the Rust
 * SDK.
 */

import assert from "node:assert/strict";
import { mock } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { failure, thrown } from "../src/base/errors.js";
import { onMessage } from "../src/bot/index.js";
import { filesOf } from "../src/client/attachments.js";
import type { ClientView } from "../src/client/client.js";
import { follow } from "../src/client/follow.js";
import { timelineWindow } from "../src/client/window.js";
import { Enrollment } from "../src/encryption/enrollment.js";
import { decryptFile, encryptedTransfers, encryption, keysOf } from "../src/encryption/index.js";
import { RETRY_MS } from "../src/encryption/limits.js";
import { Engine } from "../src/engine/engine.js";
import { fileOutbox, sendFiles, transfers } from "../src/files/index.js";
import { type ChannelEvent, type Client, connect } from "../src/index.js";
import type { StoreBackend } from "../src/stores/custom-store.js";
import { Code } from "../src/wire/codes.js";
import type { Request } from "../src/wire/frames.js";
import { changesIn, diskOf, idOf, messagesIn, relaysIn, Scene, textsIn, vaultOn } from "./support/devices.js";
import { scenario } from "./support/scenario.js";
import { skip } from "./support/throng.js";
import { PATIENCE_MS, until, untilIs } from "./support/until.js";

/** Whether a disk has the row in which a device keeps the secrets of the archive after a recovery. */
const hasSecrets = (rows: Map<string, string>) => [...rows.keys()].some((key) => /keys\/k\/6c$/.test(key));

scenario("messages wait for a first device, and then changes, threads, files and search work", skip, () =>
  Scene.play(async (scene) => {
    const [alice, bob] = [await scene.setUp("alice"), await scene.connect("bob")];
    const chat = alice.watch((await alice.keys.open(bob.id)).id);
    assert.notEqual((await alice.client.open(bob.id)).id, chat.id);
    const sending = chat.send("six?");
    await until(() => alice.keys.snapshot?.waiting.get(chat.id) === bob.id && bob.keys.snapshot?.standing === "new");
    await until(() => chat.events.snapshot.pending.length && chat.info.snapshot.unsent);
    assert.deepEqual([chat.events.snapshot.pending.map(({ text }) => text), chat.info.snapshot.unsent], [["six?"], 1]);
    const forgetful = connect({ ...bob.options, encryption });
    void scene.ended.then(() => forgetful.close());
    const refused = { code: "misconfigured", message: /needs a store/ };
    await assert.rejects(keysOf(forgetful).setUp("phone"), refused);
    await assert.rejects(keysOf(forgetful).recover(alice.key, "phone"), refused);
    await forgetful.close();
    await bob.keys.setUp("phone");
    const { seq } = (await sending) as { seq: number };

    const there = bob.watch(chat.id);
    const files = encryptedTransfers(transfers(bob.options));
    const content = new File(
      [crypto.getRandomValues(new Uint8Array(1_000)), new Uint8Array(2 ** 21 - 1_000)],
      "plan.html",
      { type: "text/html" },
    );
    await assert.rejects(transfers(bob.options).upload(chat.id, content), /encryptedTransfers/);
    await sendFiles(there, "map", [await files.upload(chat.id, content)], { thread: seq, replyTo: seq });
    await Promise.all([there.react(seq, "👍"), chat.react(seq, "👍"), chat.edit(seq, "seven?")]);
    for (const [side, { id }] of [
      [chat, alice],
      [there, bob],
    ] as const) {
      await until(() => textsIn(side).join() === "seven?,map" && messagesIn(side)[0]!.reactions[0]?.count === 2);
      const [first, reply] = messagesIn(side) as [ChannelEvent, ChannelEvent];
      assert.deepEqual(
        [first.edited, first.sender, first.own, first.replies, reply.replyTo],
        [true, alice.id, id === alice.id, 1, seq],
      );
      assert.deepEqual(
        (await side.thread(seq)).map(({ text }) => text),
        ["map"],
      );
    }
    await until(() => chat.info.snapshot.last?.text === "map");
    const reply = messagesIn(chat)[1]!;
    const [file] = filesOf(reply);
    const { url } = (await files.links(chat.id, reply.seq)).get(file!.id)!;
    const copy = await decryptFile(file!, url);
    assert.deepEqual(
      [file!.name, copy.type, await copy.arrayBuffer()],
      ["plan.html", "application/octet-stream", await content.arrayBuffer()],
    );
    await assert.rejects(decryptFile({ ...file!, key: new Uint8Array(32) }, url), { code: "damaged" });
    assert.deepEqual(
      (await alice.keys.search("PLAN map")).map((hit) => [hit.seq, hit.thread]),
      [[reply.seq, seq]],
    );
    const queries = ["has:file", `from:${bob.id} after:2020-01-01 pla`, "lan", "map before:2020-01-01", "map from:bob"];
    assert.deepEqual(
      (await Promise.all(queries.map((query) => alice.keys.search(query)))).map(({ length }) => length),
      [1, 1, 0, 0, 0],
    );
    await there.edit(reply.seq, "Mäp");
    await until(() => messagesIn(chat)[1]!.text === "Mäp" && filesOf(messagesIn(there)[1]!).length === 1);
    assert.deepEqual(
      (await Promise.all([bob, alice].map(({ id }) => alice.keys.search("map", { sender: id })))).map(
        ({ length }) => length,
      ),
      [1, 0],
    );
    await there.delete(reply.seq);
    await until(() => messagesIn(chat)[1]!.deleted);
    await untilIs(() => alice.keys.isCaughtUp(chat.id), Boolean); // a deletion can show before the device has handled it
    assert.deepEqual(await alice.keys.search("map"), []);

    const plain = connect(alice.options);
    const sealed = plain.channel(chat.id);
    assert.equal((await sealed.send("oops")).outcome, "rejected");
    sealed.events.subscribe(() => {});
    await until(() => messagesIn(sealed).length === 2);
    await Promise.all([chat.edit(seq, "eight?"), chat.pin(seq)]);
    await there.send("live");
    await until(() => messagesIn(sealed).length === 3);
    const reaction = (await sealed.history({ after: seq })).find(
      ({ kind, attributes }) => kind === "change" && attributes.size,
    )!;
    for (const event of [
      reaction,
      ...messagesIn(sealed),
      ...(await sealed.pins()),
      (await sealed.history({ after: seq - 1 }))[0]!,
    ]) {
      assert.deepEqual([event.text, event.body.length, event.unreadable], ["", 0, "unsupported"]);
    }
    await plain.close();
  }),
);

scenario("a new device has the archive, and a changed key holds sends until it is trusted", skip, () =>
  Scene.play(async (scene) => {
    const [alice, old] = [await scene.setUp("alice"), await scene.setUp("bob")];
    const group = alice.watch((await alice.keys.create([old.id])).id);
    await group.send("long ".repeat(12_000), { mentions: "here" });
    await until(() => old.client.channel(group.id).info.snapshot.mentions === 1);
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
    await until(() => textsIn(there).slice(1).join() === "archived,late,back" && textsIn(group).at(-1) === "back");
    assert.equal(textsIn(there)[0]!.length, 60_000);
    const before = await alice.keys.safety(old.id);
    assert.deepEqual(before, {
      code: (await fresh.keys.safety(alice.id)).code,
      isVerified: false,
      devices: ["bob's first", "laptop"],
    });

    assert.deepEqual([await fresh.permit(660), await fresh.permit(-120)], [403, 403]);
    await assert.rejects(fresh.keys.setUp("laptop", { replaces: true }), { code: "forbidden", message: /key-permit/ });
    await fresh.keys.load();
    assert.deepEqual([fresh.keys.snapshot!.standing, await fresh.permit()], ["ready", 204]);
    await fresh.keys.setUp("laptop", { replaces: true });
    await until(() => alice.keys.snapshot?.changed.includes(old.id));
    assert.deepEqual(await alice.keys.addressees(group.id, messagesIn(group)[0]!.seq, [old.id]), []);
    const edit = assert.rejects(group.edit(messagesIn(group)[0]!.seq, "never sent"), { code: "discarded" });
    await until(() => alice.keys.snapshot?.waiting.has(group.id));
    await alice.keys.discard(group.id);
    await edit;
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
  }),
);

scenario("what is sent just before the end arrives after the next start", skip, () =>
  Scene.play(async (scene) => {
    const disk = diskOf();
    const [alice, bob] = [await scene.setUp("alice", disk), await scene.setUp("bob")];
    const chat = await alice.keys.open(bob.id);
    for (const text of "abc") void chat.send(text);
    await alice.client.close();
    await scene.connect("alice", disk, alice.device);
    const there = bob.watch(chat.id);
    await until(() => textsIn(there).join("") === "abc");
  }),
);

scenario("a message arrives once, at whichever write its sender crashes", skip, () =>
  Scene.play(async (scene) => {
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
      const text = `after ${writes} writes`;
      writesLeft = writes;
      void alice.client.channel(id).send(text);
      await Promise.race([
        until(() => writesLeft < 0).catch(() => {}),
        new Promise((resolve) => setTimeout(resolve, 1_500)),
      ]);
      void alice.client.close();
      [rows, writesLeft] = [new Map(rows), Infinity];
      // Its first write may have been one that was due anyway.
      if (vaultOn(rows).includes(text)) expected.push(text);
      alice = await scene.connect("alice", disk(rows), first.device);
      const chat = alice.watch(id);
      await until(
        () =>
          !chat.events.snapshot.pending.length &&
          [chat, there].every((side) => textsIn(side).join() === expected.join()),
      );
    }
    assert.ok(expected.length >= 6, expected.join());
  }),
);

scenario("everyone reads on while members come, go and send at once", skip, () =>
  Scene.play(async (scene) => {
    const people = await Promise.all(Array.from({ length: 12 }, (_, at) => scene.setUp(`user${at}`)));
    const { id } = await people[0]!.keys.create(people.slice(1, 6).map(({ id }) => id));
    const [group, members] = [people[0]!.client.channel(id), new Set(people.slice(0, 6))];
    // Removals fill the tree, and the additions after them leave unmerged leaves in it.
    for (const [round, at] of [6, 1, 7, 8, 3, 9, 10, 5, 11, 1, 3].entries()) {
      const person = people[at]!;
      if (members.delete(person)) {
        await group.remove(person.id);
      } else {
        members.add(person);
        await group.add(person.id);
      }
      const chats = [...members].map(({ watch }) => watch(id));
      await Promise.all([chats[0]!, chats[1 + (round % 3)]!].map((chat) => chat.send(`round ${round}`)));
      await until(() => chats.every((chat) => textsIn(chat).filter((text) => text === `round ${round}`).length === 2));
    }
  }),
);

scenario("a stream and a window that began without keys show the texts when the device has them", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const group = await alice.keys.create([]);
    const sent = Array.from({ length: 150 }, (_, at) => `${at}`);
    // With a segment for each, the archive has several ranges.
    for (const text of sent) await group.send(text).then(() => alice.keys.archive());
    await alice.client.close();

    const { client, keys } = await scene.connect("alice");
    const [part, streamed] = [timelineWindow(client, group.id), [] as string[]];
    const firstOf = () => part.snapshot.events.find(({ kind }) => kind === "message");
    part.subscribe(() => {});
    void (async () => {
      for await (const { kind, text } of follow(client, group.id, { after: 0 }))
        if (kind === "message") streamed.push(text);
    })();
    await until(() => textsIn(client.channel(group.id)).length);
    await part.moveTo(1);
    assert.equal(firstOf()!.unreadable, "locked");
    await keys.recover(alice.key, "phone");
    await until(() => firstOf()!.text === "0" && streamed.length === sent.length);
    assert.deepEqual(streamed, sent);
  }),
);

scenario(
  "`follow` waits for what is archived after the enrollment and a restart, and goes on if that does not come",
  skip,
  () =>
    Scene.play(async (scene) => {
      const [alice, bob] = [await scene.setUp("alice"), await scene.setUp("bob")];
      const carol = await scene.setUp("carol");
      const [shared, alone] = [await alice.keys.create([]), await bob.keys.create([carol.id])];
      // A device that is online could archive the message, or pass on its key.
      await bob.client.close();
      await Promise.all([shared.send("late"), carol.client.channel(alone.id).send("never")]);
      await carol.client.close();
      const recovered = async (name: string, key: string) => {
        const rows = new Map<string, string>();
        const first = await scene.connect(name, diskOf(rows));
        await first.keys.recover(key, "phone");
        await first.client.close();
        assert.ok(hasSecrets(rows));
        return { rows, restart: async () => (await scene.connect(name, diskOf(rows), first.device)).client };
      };
      const firstOf = async (client: Client, id: string) => {
        for await (const { kind, text, unreadable } of follow(client, id, { after: 0 }))
          if (kind === "message") return unreadable ?? text;
      };

      const client = await (await recovered("alice", alice.key)).restart();
      const first = firstOf(client, shared.id);
      await until(() => textsIn(client.channel(shared.id)).length);
      await alice.keys.archive();
      assert.equal(await first, "late");

      const { rows, restart } = await recovered("bob", bob.key);
      const { setTimeout } = globalThis;
      const hurry = mock.method(globalThis, "setTimeout", (action: () => void, ms: number, ...args: []) =>
        setTimeout(action, ms === RETRY_MS ? 100 : ms, ...args),
      );
      assert.equal(await firstOf(await restart(), alone.id).finally(() => hurry.mock.restore()), "earlier");
      await until(() => !hasSecrets(rows));
    }),
);

scenario("a new device gets neither what retention has passed nor a deleted group", skip, () =>
  Scene.play(async (scene) => {
    const [alice, bob, rows] = [await scene.setUp("alice"), await scene.setUp("bob"), new Map<string, string>()];
    const [direct, group] = [await alice.keys.open(bob.id), await alice.keys.create([bob.id])];
    const texts = Array.from({ length: 20 }, (_, at) => `text ${at} of the direct chat`);
    await Promise.all([group.send("in the group"), ...texts.map((text) => direct.send(text))]);
    await alice.keys.archive();
    const headers = { authorization: `Bearer ${await alice.options.token()}` };
    assert.equal(
      (await fetch(`${scene.server.url}/v1/channels/${group.id}`, { method: "DELETE", headers })).status,
      204,
    );
    await untilIs(
      () => direct.history({ after: 0 }),
      ({ length }) => length < 10,
    );

    await (await scene.connect("alice", diskOf(rows))).keys.recover(alice.key, "phone");
    await untilIs(
      async () => [...texts, "in the group"].filter((text) => vaultOn(rows).includes(text)),
      (kept) => !kept.includes("in the group") && kept.length > 0 && kept.length < 10,
    );
  }, "[retention]\ndirect_events = 3"),
);

scenario("a key that a thief has replaced is taken back, and no one sender fills the archive", skip, () =>
  Scene.play(async (scene) => {
    const disk = diskOf();
    const [alice, bob] = [await scene.setUp("alice", disk), await scene.setUp("bob")];
    const chat = alice.watch((await alice.keys.open(bob.id)).id);
    // From the start, or the device might archive all by itself.
    const { ask } = Engine.prototype;
    const refusing = mock.method(Engine.prototype, "ask", function (this: Engine, ...args: Parameters<typeof ask>) {
      return args[0] === "ARCHIVE" ? Promise.reject(thrown(failure("timeout", "no answer"))) : ask.apply(this, args);
    });
    await chat.send("mine");
    await Promise.all(Array.from({ length: 20 }, () => bob.client.channel(chat.id).send("flood ".repeat(8_000))));
    await until(() => textsIn(chat).length === 21);
    for (let count = 0; count < 3; count++) await assert.rejects(alice.keys.archive());
    refusing.mock.restore();
    await alice.keys.archive();
    await Promise.all([alice, bob].map(({ client }) => client.close())); // or they would pass on the rest
    const thief = await scene.connect("alice");
    await thief.permit();
    await thief.keys.setUp("stolen", { replaces: true });

    const { keys, permit } = await scene.connect("alice");
    await assert.rejects(keys.recover(alice.key, "new", { replaces: true }), { code: "forbidden" });
    await permit();
    await assert.rejects(keys.recover(alice.key, "new"), { code: "wrong_key" });
    await assert.rejects(keys.recover(bob.key, "new", { replaces: true }), { code: "wrong_key" });
    await keys.recover(alice.key, "new", { replaces: true });
    assert.deepEqual(
      (await Promise.all(["mine", "flood"].map((word) => keys.search(word)))).map(({ length }) => length),
      [1, 10],
    );
    const back = await scene.connect("alice", disk, alice.device);
    await back.keys.load();
    assert.equal(back.keys.snapshot!.standing, "ready");
  }),
);

scenario(
  "a new device neither holds up the user nor shuffles the list, on a server that allows few requests",
  skip,
  () =>
    Scene.play(async (scene) => {
      const [alice, ids] = [await scene.setUp("alice"), [] as string[]];
      for (let count = 0; count < 40; count++) {
        const chat = await alice.keys.create([]);
        await chat.send(`${count}`);
        ids.unshift(chat.id);
      }
      await alice.keys.archive();
      const order = () => alice.client.channels.snapshot.map(({ id }) => id).join();
      await until(() => alice.client.channels.snapshot.every(({ last }) => last?.text));
      assert.equal(order(), ids.join());
      const oldest = ids.at(-1)!;
      const headOf = () => alice.client.channel(oldest).info.snapshot.head;
      const before = headOf();
      await scene.server.restartWith('[limits]\nprofile = "strict"');
      const received = mock.method(Engine.prototype, "frame");
      const fresh = await scene.connect("alice");
      await fresh.keys.recover(alice.key, "phone");

      // Adding the device to all chats takes minutes here. The oldest chat is the last to get its turn.
      await until(() => headOf() > before);
      assert.equal(order(), ids.join());
      const [here, there] = [alice.watch(oldest), fresh.watch(oldest)];
      void here.send("old");
      await until(() => textsIn(there).at(-1) === "old");
      void there.send("new");
      await until(() => textsIn(here).at(-1) === "new");

      // At this rate, every refusal of the work in the background would delay the user's messages too.
      const frames = received.mock.calls.map(({ arguments: [frame] }) => frame);
      received.mock.restore();
      assert.ok(frames.some(({ name }) => name === "ACK"));
      assert.equal(frames.filter((frame) => frame.name === "ERROR" && frame.code === Code.RATE_LIMITED).length, 0);
    }),
);

scenario("a set-up or a recovery that is interrupted can be repeated", skip, () =>
  Scene.play(async (scene) => {
    const { ask } = Engine.prototype;
    /** The server handles the first such request, and its answer is lost. */
    const lose = (lost: string) => {
      const asking = mock.method(
        Engine.prototype,
        "ask",
        async function (this: Engine, ...args: Parameters<typeof ask>) {
          const answer = await ask.apply(this, args);
          if (args[0] !== lost) return answer;
          asking.mock.restore();
          throw thrown(failure("timeout", "no answer"));
        },
      );
    };
    const standingOf = ({ keys }: typeof first) => keys.load().then(() => keys.snapshot?.standing);
    const [first, second] = [await scene.connect("alice"), await scene.connect("alice")];
    lose("ENROLL");
    await assert.rejects(first.keys.setUp("laptop"));
    assert.equal(await standingOf(first), "new"); // no one has seen that recovery key
    const key = await first.keys.setUp("laptop");
    await (await first.keys.create([])).send("archived");
    await first.keys.archive();

    lose("READ_ARCHIVE");
    await assert.rejects(second.keys.recover(key, "phone"));
    assert.equal(await standingOf(second), "locked");
    await second.keys.recover(key, "phone");
    await untilIs(
      () => second.keys.search("archived"),
      ({ length }) => length === 1,
    );
  }),
);

scenario("a bot gets no ciphertext, and no one gets a plain chat by asking for an encrypted one", skip, () =>
  Scene.play(async (scene) => {
    const [rows, heard] = [new Map<string, string>(), [] as string[]];
    const [alice, bot] = [await scene.setUp("alice"), await scene.setUp("bot", diskOf(rows))];
    void onMessage(bot.client, ({ text }) => void heard.push(text)).catch(() => {});
    await until(() => rows.has("b/"));
    await (await alice.keys.open(bot.id)).send("sealed");
    await (await alice.client.open(bot.id)).send("plain");
    await until(() => heard.length);
    assert.deepEqual(heard, ["plain"]);

    const wrongly = alice.client as unknown as Record<
      "open" | "create",
      (who: unknown, options: object) => Promise<unknown>
    >;
    await assert.rejects(wrongly.open(bot.id, { encrypted: true }), /keysOf/);
    await assert.rejects(wrongly.create([bot.id], { encrypted: true }), /keysOf/);
  }),
);

scenario("a sender is asked about a member without a key, and one without a device reads later", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const carol = await scene.setUp("carol");
    const old = await scene.connect("bob");
    const chat = alice.watch((await alice.keys.create([old.id, carol.id])).id);
    const sending = chat.send("early");
    await until(() => alice.keys.snapshot?.keyless.get(chat.id)?.join() === old.id);
    await alice.keys.sendWithout(chat.id, [old.id]);
    const { seq, time } = (await sending) as { seq: number; time: number };
    await old.keys.load();
    // The device dates its key by its estimate of the server's time, which lags by as long as WELCOME took.
    const engine = (old.client as ClientView).backend as Engine;
    await until(() => Date.now() + engine.clockOffset > time);
    const key = await old.keys.setUp("old");
    await until(() => changesIn(chat).some(({ user, access }) => user === old.id && access === "added"));
    assert.deepEqual(await alice.keys.addressees(chat.id, seq, [old.id, carol.id]), [carol.id]);

    await old.keys.archive();
    await old.client.close();
    await scene.server.logOut("bob");
    await until(() => changesIn(chat).some(({ access }) => access === "removed"));
    await chat.send("at night");
    await until(() => changesIn(chat).some(({ user, access }) => user === old.id && access === "awaited"));
    assert.deepEqual(await alice.keys.awaited(chat.id), [old.id]);
    await alice.client.close();

    const bob = await scene.connect("bob");
    await bob.keys.recover(key, "new");
    const there = bob.watch(chat.id);
    await until(() => textsIn(there).join() === "unaddressed,at night");
    assert.deepEqual(
      (await bob.keys.export()).map(({ sender, text }) => [sender, text]),
      [
        [undefined, ""],
        [alice.id, "at night"],
      ],
    );
  }),
);

scenario("a device that keeps its keys under a new login blames no one for its removal", skip, () =>
  Scene.play(async (scene) => {
    const disk = diskOf();
    const [alice, old] = [await scene.setUp("alice"), await scene.setUp("bob", disk)];
    const chat = alice.watch((await alice.keys.open(old.id)).id);
    await chat.send("before");
    const before = old.watch(chat.id);
    await until(() => textsIn(before).join() === "before");
    await old.client.close();
    await scene.server.logOut("bob"); // as a new password does
    await until(() => changesIn(chat).some(({ access }) => access === "removed"));

    // The chat meets the removal before the device has checked its entry at the server.
    const { load } = Enrollment.prototype;
    const { promise: mayCheck, resolve: check } = Promise.withResolvers<void>();
    const checking = mock.method(Enrollment.prototype, "load", async function (this: Enrollment) {
      await Promise.all([this.opened(), mayCheck]);
      return load.call(this);
    });
    const there = (await scene.connect("bob", disk)).watch(chat.id);
    await until(() => there.events.snapshot.events.at(-1)?.seq === chat.info.snapshot.head);
    checking.mock.restore();
    check();
    await there.send("after");
    await until(() => textsIn(there).join() === "before,after");
    assert.ok(!changesIn(there).some(({ access }) => access === "shut out"));
  }),
);

scenario("a direct chat has its peer in every tenant", skip, () =>
  Scene.play(async (scene) => {
    scene.server.tenant = 7;
    const alice = await scene.setUp("alice");
    const bob = await scene.setUp("bob");
    const { id } = await alice.keys.open(bob.id);
    await until(() => bob.client.channel(id).info.snapshot.peer === alice.id);
  }),
);

scenario("a new device knows the keys, the names and the history of the old ones", skip, () =>
  Scene.play(async (scene) => {
    const laptop = await scene.setUp("alice");
    const old = await scene.setUp("bob");
    const chat = await old.keys.open(laptop.id);
    // More than half of a sender's share in the archive.
    for (let count = 0; count < 7; count++) await chat.send("hello ".repeat(8_000));
    const there = laptop.watch(chat.id);
    await until(() => textsIn(there).length === 7);
    await old.keys.checkName("alice", laptop.id);
    await Promise.all([laptop, old].map(({ keys }) => keys.archive()));
    const phone = await scene.connect("alice");
    await phone.permit();
    const newKey = await phone.keys.setUp("phone", { replaces: true });

    const bob = await scene.connect("bob");
    await bob.keys.recover(old.key, "new");
    assert.equal(await bob.keys.checkName("alice", "1".repeat(32)), false);
    const { code } = await bob.keys.safety(phone.id);
    assert.deepEqual(bob.keys.snapshot!.changed, [phone.id]);
    await bob.keys.trust(phone.id, code);
    await bob.keys.archive();
    const third = await scene.connect("bob");
    await third.keys.recover(old.key, "third");
    await third.keys.safety(phone.id);
    assert.deepEqual(third.keys.snapshot!.changed, []);
    await old.keys.recover(old.key, "old");
    assert.deepEqual(old.keys.snapshot!.changed, [phone.id], "each device accepts for itself");

    await laptop.keys.load();
    await assert.rejects(laptop.keys.archive(), { code: "locked" });
    await laptop.keys.recover(newKey, "laptop");
    await laptop.keys.archive();
    await phone.keys.recover(newKey, "phone");
    assert.equal((await phone.keys.search("hello")).length, 7);
  }),
);

scenario("keys pass between two new devices although no one writes", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const old = await scene.setUp("bob");
    await old.client.close();
    const chat = await alice.keys.open(old.id);
    await chat.send("at night");
    const { seq: last } = (await chat.send("oops")) as { seq: number };
    await chat.delete(last);
    await alice.keys.archive();
    await alice.client.close();
    const bob = await scene.connect("bob");
    await bob.keys.recover(old.key, "new");
    const there = bob.watch(chat.id);
    await until(() => ["loading", "earlier"].includes(textsIn(there)[0]!));
    await until(() => there.info.snapshot.unread);
    await (bob.client as ClientView).call("markRead", chat.id, last);

    await (await scene.connect("alice")).keys.recover(alice.key, "new");
    await until(() => textsIn(there)[0] === "at night");
    assert.ok(there.info.snapshot.unread, "a placeholder is not read");
    there.markRead(last);
    await until(() => !there.info.snapshot.unread);
  }),
);

for (const ending of ["logs out", "loses its storage"])
  scenario(`the next device reads what was granted to one that ${ending}`, skip, () =>
    Scene.play(async (scene) => {
      const disk = diskOf();
      const alice = await scene.setUp("alice", disk);
      const old = await scene.setUp("bob");
      await old.client.close();
      const chat = await alice.keys.open(old.id);
      await chat.send("at night");
      await alice.client.close();
      const observer = scene.bare("alice");
      const relays = () => relaysIn(observer, chat.id);
      const visit = await scene.connect("bob");
      await visit.keys.recover(old.key, "visit");
      await untilIs(relays, ({ length }) => length === 1);
      await visit.client.close();
      if (ending === "logs out") await scene.server.logOut("bob");

      const back = await scene.connect("alice", disk, alice.device);
      const [, grant] = await untilIs(relays, ({ length }) => length === 2);
      assert.equal(grant!.body[21] === 0, ending === "logs out", "only a leaf can open it");
      await back.client.close();
      const bob = await scene.connect("bob");
      await bob.keys.recover(old.key, "new");
      const there = bob.watch(chat.id);
      await until(() => textsIn(there)[0] === "at night");
    }),
  );

scenario("a message that was edited is not read before its key, even if the chat was never open", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const old = await scene.setUp("bob");
    await old.client.close();
    const chat = await alice.keys.open(old.id);
    const { seq } = (await chat.send("at six")) as { seq: number };
    await chat.edit(seq, "at ten");
    const head = seq + 1;
    await alice.client.close();
    const bob = await scene.connect("bob");
    const { info } = bob.client.channel(chat.id);
    await until(() => info.snapshot.head >= head);
    await bob.keys.recover(old.key, "new");
    await (bob.client as ClientView).call("markRead", chat.id, head);
    await until(() => info.snapshot.head > head); // its request for the key
    assert.ok(info.snapshot.read < seq);
  }),
);

scenario("a device goes on sending after its clock was set back", skip, () =>
  Scene.play(async (scene) => {
    const chat = await (await scene.setUp("alice")).keys.create([]);
    await chat.send("before");
    const { now } = Date;
    const clock = mock.method(Date, "now", () => now() - 3_600_000);
    const sent = await Promise.race([chat.send("after"), sleep(PATIENCE_MS, undefined, { ref: false })]);
    clock.mock.restore();
    assert.equal(sent?.outcome, "stored");
  }),
);

scenario("unread messages outlast a new key of their sender and of their reader", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const bob = await scene.setUp("bob");
    const carol = await scene.setUp("carol");
    const chat = await alice.keys.create([bob.id, carol.id]);
    await chat.send("hello");
    const { info } = bob.client.channel(chat.id);
    await until(() => info.snapshot.isRequest && info.snapshot.last?.unreadable);
    for (const { permit, keys } of [bob, alice]) await permit().then(() => keys.setUp("again", { replaces: true }));
    assert.equal((await bob.keys.search("hello")).length, 1);
    const there = carol.watch(chat.id);
    await until(() => messagesIn(there)[0]?.unverifiedText === "hello");
    assert.deepEqual([textsIn(there), await carol.keys.search("hello")], [["untrusted"], []]);
    assert.ok(carol.keys.snapshot!.changed.includes(alice.id), "the tree had another key");
  }, "[channels]\nconsent = true"),
);

scenario("a send that waits for a full disk says so", skip, () =>
  Scene.play(async (scene) => {
    const disk = diskOf();
    const { keys } = await scene.setUp("alice", disk);
    const chat = await keys.create([]);
    const full = mock.method(disk, "write", () => Promise.reject(new Error("the disk is full")));
    const sending = chat.send("hello");
    await until(() => keys.snapshot!.hasUnsaved);
    full.mock.restore();
    assert.equal((await sending).outcome, "stored");
    await until(() => !keys.snapshot!.hasUnsaved);
  }),
);

scenario("after a restore of the server, nothing that names an event is sent (W-RST-4)", skip, () =>
  Scene.play(async (scene) => {
    const [alice, bob] = [await scene.setUp("alice"), await scene.setUp("bob")];
    const chat = alice.watch((await alice.keys.open(bob.id)).id);
    const there = bob.watch(chat.id);
    await chat.send("kept");
    await there.send("kept too"); // no commit follows the backup, which would make the server refuse the old keys
    const restore = scene.server.backUp();
    const { seq } = (await chat.send("lost")) as { seq: number };
    for (let at = 0; at < 10; at++) await chat.send("lost too");
    // A request of the device that is in flight would hold up the sends until the server is back.
    await until(() => textsIn(chat).length === 13);
    await alice.keys.readers(chat.id); // waits for the earlier tasks of the chat
    await scene.server.kill();
    // The first one is encrypted at once. The others wait for it.
    const handedOver = mock.method(Engine.prototype, "send");
    const sends = [chat.send("reply", { replyTo: seq }), chat.send("plain"), chat.send("reply", { replyTo: seq })];
    await until(() => handedOver.mock.callCount());
    handedOver.mock.restore();
    const edit = assert.rejects(chat.edit(seq, "edited"));
    await restore();
    const outcomes = (await Promise.all(sends)).map((it) => (it.outcome === "stored" ? it.outcome : it.error.code));
    assert.deepEqual(outcomes, ["stale_epoch", "stored", "stale_epoch"]);
    await edit;
    await until(() => [there, chat].every((side) => textsIn(side).join() === "kept,kept too,plain"));
    await until(() => chat.events.snapshot.pending.every(({ text }) => text === "reply"));
  }),
);

scenario("a message is read although its sender was restored from a backup, and has used a key again", skip, () =>
  Scene.play(async (scene) => {
    const rows = new Map<string, string>();
    const alice = await scene.setUp("alice", diskOf(rows));
    const bob = await scene.setUp("bob");
    const chat = await alice.keys.open(bob.id);
    const there = bob.watch(chat.id);
    await chat.send("first");
    const backup = [...rows].filter(([key]) => key.includes("keys/"));
    const { seq } = (await chat.send("second")) as { seq: number };
    await until(() => textsIn(there).includes("second"));
    await chat.delete(seq);
    await alice.client.close();
    for (const [key, value] of backup) rows.set(key, value);
    await (await scene.connect("alice", diskOf(rows), alice.device)).watch(chat.id).send("third");
    await until(() => textsIn(there).includes("third"));
  }),
);

scenario("an edit that waits says so, and nothing counts as delivered to a member without a key", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const bob = await scene.connect("bob");
    const chat = alice.watch((await alice.keys.create([bob.id])).id);
    await alice.keys.sendWithout(chat.id, [bob.id]);
    const { seq } = (await chat.send("at six")) as { seq: number };
    bob.watch(chat.id);
    await until(() => messagesIn(chat)[0]?.excluded?.includes(bob.id));

    // Texts wait for an earlier upload, and can be withdrawn until then.
    const files = encryptedTransfers(transfers(alice.options));
    let upload = () => {};
    const mayUpload = new Promise<void>((resolve) => (upload = resolve));
    const prepare = (content: File) => mayUpload.then(() => ({ content }));
    const outbox = fileOutbox(alice.client, { user: alice.id, transfers: files, prepare });
    outbox.send([outbox.add({ channel: chat.id }, new File(["1"], "map"))], "the map");
    const texts = [chat.send("oops"), chat.send("see it?")];
    await until(() => chat.events.snapshot.pending.filter(({ isHeld }) => isHeld).length === 2);
    assert.equal(await chat.withdraw(chat.events.snapshot.pending[0]!.key), true);
    upload();
    await Promise.all(texts);
    await until(() => textsIn(chat).join() === "at six,the map,see it?");

    await chat.add(await idOf("carol"));
    chat.edit(seq, "at ten").catch(() => {});
    await until(() => messagesIn(chat)[0]?.isEditPending && chat.events.snapshot.pendingChanges?.length);
    assert.deepEqual(chat.events.snapshot.pendingChanges, [{ kind: "edit", seq }]);
    await untilIs(
      () => alice.keys.unsent(),
      ([first]) => first?.text === "at ten",
    );
  }),
);

scenario("a deletion that waits counts as unsent", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const chat = alice.watch((await alice.keys.create([])).id);
    const { seq } = (await chat.send("oops")) as { seq: number };
    await until(() => textsIn(chat).length && !chat.info.snapshot.unsent);
    await scene.server.kill();
    chat.delete(seq).catch(() => {});
    await until(() => chat.info.snapshot.unsent === 1);
  }),
);

scenario("a message under a changed key counts only once that very key is accepted", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const bob = await scene.setUp("bob");
    const chat = alice.watch((await alice.keys.open(bob.id)).id);
    await chat.send("hello");
    for (const text of ["forged", "genuine"]) {
      await bob.permit();
      await bob.keys.setUp("again", { replaces: true });
      await bob.client.channel(chat.id).send(text);
      await until(() => messagesIn(chat).at(-1)?.unverifiedText === text);
    }
    await alice.keys.trust(bob.id, (await alice.keys.safety(bob.id)).code);
    await until(() => textsIn(chat).join() === "hello,untrusted,genuine");
  }),
);

scenario("reactions under a changed key count once it is accepted", skip, () =>
  Scene.play(async (scene) => {
    const alice = await scene.setUp("alice");
    const bob = await scene.setUp("bob");
    const chat = alice.watch((await alice.keys.open(bob.id)).id);
    const there = bob.watch(chat.id);
    const { seq } = (await chat.send("hello")) as { seq: number };
    const shown = () =>
      messagesIn(chat)[0]
        ?.reactions.map(({ emoji }) => emoji)
        .join();
    await there.react(seq, "👍");
    await bob.permit();
    await bob.keys.setUp("again", { replaces: true });
    await there.react(seq, "👍", false);
    await there.react(seq, "👎");
    await there.send("done");
    await bob.client.close();
    await until(() => messagesIn(chat).length === 2 && shown() === "👍");
    await alice.keys.trust(bob.id, (await alice.keys.safety(bob.id)).code);
    await until(() => shown() === "👎");
  }),
);

scenario("a new device keeps the secrets of the archive until its chats have caught up, and no longer", skip, () =>
  Scene.play(async (scene) => {
    const old = await scene.setUp("alice");
    const chat = await old.keys.create([]);
    await chat.send("hello");
    await old.keys.archive(); // or the new device would ask for the key, and be behind again until it has met that event
    await old.client.close();
    const rows = new Map<string, string>();
    const { keys, client } = await scene.connect("alice", diskOf(rows));
    await until(() => client.channels.snapshot.length);
    const { ask } = Engine.prototype;
    // The recovery itself fetches only the one message.
    let fails = (name: string, fields: object): boolean => name === "FETCH" && (fields as Request<"FETCH">).limit > 1;
    mock.method(Engine.prototype, "ask", function (this: Engine, ...args: Parameters<typeof ask>) {
      return fails(args[0], args[1]) ? Promise.reject(thrown(failure("busy", "not now"))) : ask.apply(this, args);
    });
    await keys.recover(old.key, "new");
    fails = () => true;
    await sleep(RETRY_MS * 1.5); // it gives up looking for more in the archive
    const seen = [await keys.isCaughtUp(), hasSecrets(rows)];
    mock.reset();
    assert.deepEqual(seen, [false, true]);
    await until(() => !hasSecrets(rows));
    assert.ok(await keys.isCaughtUp());
  }),
);

scenario("a lost event of old history costs a new device no other, and a second recovery fetches only that", skip, () =>
  Scene.play(async (scene) => {
    const old = await scene.setUp("alice");
    const chat = await old.keys.create([]);
    const sent: number[] = [];
    for (let count = 0; count < 9; count++) sent.push(((await chat.send("hello")) as { seq: number }).seq);
    await old.keys.archive();
    await old.client.close();
    const lost = sent[4]!;
    const { ask } = Engine.prototype;
    const fetched: number[] = [];
    const asking = mock.method(Engine.prototype, "ask", function (this: Engine, ...args: Parameters<typeof ask>) {
      const { after, limit, current } = args[1] as Request<"FETCH">;
      // The list, the expiry and the chat itself fetch in other ways.
      const isOfRecovery = !current && sent.includes(after + 1) && sent.includes(after + limit);
      if (args[0] !== "FETCH" || !isOfRecovery) return ask.apply(this, args);
      fetched.push(after + 1);
      const isLost = after < lost && lost <= after + limit;
      return isLost ? Promise.reject(thrown(failure("history_unreadable", "lost", "give up"))) : ask.apply(this, args);
    });
    const { keys, client } = await scene.connect("alice");
    await until(() => client.channels.snapshot.length);
    const found = async () => (await keys.search("hello")).map(({ seq }) => seq).sort((a, b) => a - b);
    try {
      await keys.recover(old.key, "new");
      assert.deepEqual(await found(), sent.toSpliced(4, 1));
      fetched.length = 0;
      await keys.recover(old.key, "new");
      assert.deepEqual([...new Set(fetched)], [lost]);
    } finally {
      asking.mock.restore();
    }
  }),
);

scenario("a search goes on before its last hit", skip, () =>
  Scene.play(async (scene) => {
    const { keys } = await scene.setUp("alice");
    const chat = await keys.create([]);
    for (let count = 0; count < 54; count++) await chat.send("hello");
    await chat.send("the last hello");
    const first = await untilIs(
      () => keys.search("hello"),
      ([hit]) => hit?.text === "the last hello",
    );
    const rest = await keys.search("hello", { before: first.at(-1)!.time });
    assert.deepEqual([first.length < 55, first.length + rest.length], [true, 55]);
  }),
);
