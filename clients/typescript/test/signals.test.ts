/** Signals against a real server, and the ordered delivery that calls build on them. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { userId } from "../src/base/ids.js";
import { RESEND_MS, UNHEARD_MS } from "../src/calls/limits.js";
import { Link, type Owner } from "../src/calls/link.js";
import { Mailbox } from "../src/calls/mailbox.js";
import type { Batch, Item } from "../src/calls/notes.js";
import { connect } from "../src/index.js";
import { type Signal, signalsOf } from "../src/signals.js";
import { scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";
import { until, untilIs } from "./support/until.js";

for (const transport of ["websocket", "poll"] as const) {
  scenario(`signals reach a member or one device, and leave no event (${transport})`, skip, async () => {
    const server = await Throng.start();
    const devices = (["alice", "bob", "bob", "eve"] as const).map((name, at) => {
      const token = server.token(name, at + 1);
      const client = connect({ url: server.url, token: async () => token, transports: [transport] });
      const heard: Signal[] = [];
      signalsOf(client).listen((signal) => heard.push(signal));
      return { client, heard, send: signalsOf(client).send };
    });
    const [alice, laptop, phone, eve] = [devices[0]!, devices[1]!, devices[2]!, devices[3]!];
    try {
      await until(() => devices.every(({ client }) => client.state.snapshot.status === "online"));
      const user = await userId("throng", "bob");
      const chat = await alice.client.open(user);
      await alice.send(chat.id, "cursor", "12,7", { user });
      await alice.send(chat.id, "offer", new Uint8Array(16_384), { user, device: "0000000000000003" });
      await alice.send(chat.id, "last", "");
      await until(() => [alice, laptop, phone].every(({ heard }) => heard.at(-1)?.kind === "last"));
      const kinds = devices.map(({ heard }) => heard.map(({ kind }) => kind).join());
      assert.deepEqual(kinds, ["last", "cursor,last", "cursor,offer,last", ""]);
      const { body: _, ...first } = laptop.heard[0]!;
      assert.deepEqual(first, {
        channel: chat.id,
        user: alice.client.user,
        device: "0000000000000001",
        call: 0,
        kind: "cursor",
        text: "12,7",
      });
      assert.deepEqual(
        (await chat.history({ after: 0 })).map(({ kind }) => kind),
        ["joined", "joined"],
      );

      await assert.rejects(eve.send(chat.id, "cursor", "", { user }), { code: "not_found" });
      await assert.rejects(alice.send(chat.id, "cursor", "", { user, call: 9 }), { code: "no_target" });
      await assert.rejects(alice.send(chat.id, "cursor", new Uint8Array(1_025)), /1024 for all members/);
      for (const wrong of [user, { to: user }])
        await assert.rejects(alice.send(chat.id, "cursor", "", wrong as object), /option/);
      await assert.rejects(alice.send(chat.id, "cursor", new Uint8Array(16_385), { user }), /at most 16384 bytes/);
      const counts = ['signals_total{outcome="queued"} 6', 'requests_refused_total{reason="no_target"} 1'];
      await untilIs(
        () => server.metrics(),
        (page) => counts.every((line) => page.includes(`\nthrong_${line}\n`)),
      );
    } finally {
      await Promise.all(devices.map(({ client }) => client.close()));
      await server.stop();
    }
  });
}

test("a peer whose signals have ended is given up, but not while the server is away", async (context) => {
  let [now, isAway, ending] = [1e6, true, undefined as string | undefined];
  context.mock.method(Date, "now", () => now);
  const connection = { connectionState: "connected", getReceivers: () => [], getTransceivers: () => [] };
  Object.assign(globalThis, {
    MediaStream: class {},
    RTCPeerConnection: function () {
      return connection;
    },
  });
  const owner = {
    media: { sending: {} },
    configuration: async () => ({}),
    changed() {},
    hasPath: true,
    send: () => (isAway ? Promise.reject({ rule: "retry" }) : Promise.resolve()),
    drop: (_: Link, why: string) => void (ending = why),
  };
  const link = new Link({ user: "", device: "", party: 1 }, false, owner as unknown as Owner);
  const pass = async (ms: number) => {
    for (const end = now + ms; now < end; now += 1_000) await new Promise(setImmediate).then(() => link.tick());
    return ending;
  };
  assert.equal(await pass(3 * UNHEARD_MS), undefined);
  isAway = false;
  assert.equal(await pass(UNHEARD_MS - 5_000), undefined);
  link.receive({ first: 0, items: [], received: 0 });
  assert.equal(await pass(UNHEARD_MS - 5_000), undefined);
  assert.equal(await pass(20_000), "lost");
});

test("items arrive once and in order over signals that are lost, doubled and overtaken", async (context) => {
  let now = 1e6;
  context.mock.method(Date, "now", () => now);
  for (let seed = 1; seed <= 50; seed++) {
    let state = seed;
    const below = (bound: number) => (state = (state * 48_271) % 2_147_483_647) % bound;
    const flying: [to: number, batch: Batch][] = [];
    const sides = [1, 0].map(
      (to) => new Mailbox(async (batch) => void flying.push(...Array(below(3)).fill([to, batch]))),
    );
    const [sent, got] = [
      [[], []],
      [[], []],
    ] as [Item[][], Item[][]];
    for (let step = 0; step < 2_000; step++) {
      const from = below(2);
      if (step < 60) {
        sent[from]!.push({ candidate: { candidate: `${step}`.padEnd(below(6_000)) } });
        sides[from]!.post(sent[from]!.at(-1)!);
      }
      for (const [to, batch] of flying.splice(below(flying.length + 1), 2)) {
        assert.ok(JSON.stringify(batch).length < 16_000);
        got[1 - to]!.push(...sides[to]!.take(batch));
      }
      now += RESEND_MS / 4;
      sides[from]!.flush();
      await Promise.resolve();
    }
    assert.deepEqual(got, sent, `seed ${seed}`);
  }
});
