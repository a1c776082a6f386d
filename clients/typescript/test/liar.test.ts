/**
 * A server that changes the fields of its frames, one at a time. An honest run finds the fields, so new ones are tried
 * too. CI tries those that name people, chats and devices, and `./x night` tries all, with THRONG_LIES=all.
 */

import assert from "node:assert/strict";
import { mock } from "node:test";
import type { ClientView } from "../src/client/client.js";
import { Connection } from "../src/connection/connection.js";
import { encryption } from "../src/encryption/index.js";
import type { Engine } from "../src/engine/engine.js";
import type { Channel } from "../src/index.js";
import { type Answer, encode, type Frame } from "../src/wire/frames.js";
import { diskOf, idOf, Scene, textsIn } from "./support/devices.js";
import { note, scenario } from "./support/scenario.js";
import { skip } from "./support/throng.js";
import { until, untilIs } from "./support/until.js";

const SECRET = "zqxjsecret";
const IN_CI =
  /^(CHANNEL.channel|SYNCED.*(class|peer)|KEY_STATE.members.(more|user)|DEVICE_LIST.(userKey|devices.more))$/;
/** A server can always stall a device, so a lie ends after this many frames, or when the device is quiet this long. */
const REPETITIONS = 10;
const QUIET_MS = 1_500;

type Person = Awaited<ReturnType<Scene["setUp"]>>;

/** What the server passes off, by the names of fields. */
type Fakes = Record<string, unknown>;

const isStruct = (value: unknown): value is Fakes => (value as object | undefined)?.constructor === Object;

function pathsIn(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return [`${path}.more`, `${path}.fewer`, ...value.flatMap((item) => pathsIn(item, path))];
  if (!isStruct(value)) return value === undefined ? [] : [path];
  return Object.entries(value).flatMap(([key, inner]) => (key === "name" ? [] : pathsIn(inner, `${path}.${key}`)));
}

function changed(value: unknown, [name, ...rest]: string[], fakes: Fakes): unknown {
  if (Array.isArray(value)) {
    if (rest[0] === "fewer") return value.slice(0, -1);
    if (rest[0] !== "more") return value.map((item) => changed(item, [name!, ...rest], fakes));
    const forged = (item: Fakes) => Object.fromEntries(Object.keys(item).map((key) => [key, fakes[key] ?? item[key]]));
    return [...value, ...value.slice(-1).map((item) => (isStruct(item) ? forged(item) : item))];
  }
  if (rest[0]) return isStruct(value) ? { ...value, [rest[0]]: changed(value[rest[0]], rest, fakes) } : value;
  if (name! in fakes) return value === fakes.self ? value : fakes[name!];
  if (name === "class") return value === "direct" ? "group" : "direct";
  if (typeof value === "number") return value + 3;
  if (typeof value === "boolean") return !value;
  if (typeof value === "string") return "0".repeat(value.length);
  if (value instanceof Map) return new Map([[2, Uint8Array.of(1)]]);
  return value instanceof Uint8Array ? value.map((byte, at) => byte ^ +(at === value.length - 1)) : value;
}

/** The users who can read a chat according to its lines. */
async function shownReaders(chat: Channel): Promise<string[]> {
  const changes = (await chat.history({ after: 0 })).flatMap(({ readerChanges }) => readerChanges ?? []);
  const last = new Map(changes.map(({ user, access }) => [user, access]));
  return [...last].flatMap(([user, access]) => (["removed", "awaited", "shut out"].includes(access) ? [] : user));
}

/** Changes the frames for one user, and checks all frames that leave any device. */
function intercept(user: string, path: string, fakes: Fakes) {
  const seen = { paths: new Set<string>(), told: 0, last: Date.now(), hasLeaked: false };
  const { prototype } = encryption as unknown as typeof Engine;
  const { send } = Connection.prototype;
  for (const method of ["frame", "welcome"] as const) {
    const take = prototype[method] as Engine["frame"];
    mock.method(prototype, method, function (this: Engine, frame: Frame) {
      if (this.meta.user !== user) return take.call(this, frame);
      for (const found of pathsIn(frame, frame.name)) seen.paths.add(found);
      if (seen.told < REPETITIONS) seen.last = Date.now();
      const lies = path.startsWith(`${frame.name}.`) && seen.told++ < REPETITIONS;
      const known = method === "welcome" ? { user: fakes.user } : fakes;
      take.call(this, lies ? Object.assign(frame, changed(frame, path.split("."), known)) : frame);
    });
  }
  mock.method(Connection.prototype, "send", function (this: Connection, ...args: Parameters<typeof send>) {
    seen.hasLeaked ||= Buffer.from(encode(...args)).includes(SECRET);
    return send.apply(this, args);
  });
  return seen;
}

/** Lets a new user chat with Bob under one lie, and then without it. Returns the fields that have arrived. */
async function tryLie(scene: Scene, path: string, bob: Person, eve: Person): Promise<Set<string>> {
  const name = `alice.${path}`;
  const self = await idOf(name);
  const disk = diskOf();
  const { client: first, key, device } = await scene.setUp(name, disk);
  await first.close();
  const { userKey, devices } = (await (eve.client as ClientView).call("ask", "DEVICES", {
    user: eve.id,
  })) as Answer<"DEVICES">;
  const { id: channel } = await eve.client.open(self);
  const seen = intercept(self, path, {
    self,
    user: eve.id,
    peer: eve.id,
    channel,
    userKey,
    package: devices[0]!.package,
  });
  const alice = await scene.connect(name, disk, device);
  const rows = new Set<string>();
  alice.client.channels.subscribe(() => {
    for (const { id, class: kind, peer } of alice.client.channels.snapshot)
      if (id.endsWith("e2e2e2e2e2")) rows.add(`${id >= "8"} ${kind} ${peer}`);
  });
  const chats = [await bob.keys.open(self), await bob.keys.create([self])];
  await chats[0]!.send("hello");
  const talk = async ({ id }: Channel) => {
    const chat = alice.watch(id);
    if ((await chat.send(SECRET)).outcome === "stored") await chat.members();
  };
  let isDone = false;
  void Promise.allSettled([alice.keys.open(bob.id).then(talk), alice.keys.create([]).then(talk), talk(chats[1]!)])
    .then(() => alice.keys.archive())
    .then(() => alice.keys.recover(key, "again"))
    .catch(() => {})
    .then(() => (isDone = true));
  // The list is read a little later.
  const isComplete = () => isDone && seen.paths.has("SYNCED.entries.peer");
  await until(() => (path ? (isDone && seen.told) || Date.now() > seen.last + QUIET_MS : isComplete()));
  await alice.client.close();
  mock.reset();
  assert.ok(!seen.hasLeaked);
  for (const row of rows) assert.match(row, new RegExp(`^(false group undefined|true direct (undefined|${bob.id}))$`));

  const back = await scene.connect(name, disk, device);
  await back.keys.trust(bob.id, (await back.keys.safety(bob.id)).code);
  for (const { id } of chats) {
    const chat = back.watch(id);
    const there = bob.client.channel(id);
    const unwatch = there.events.subscribe(() => {});
    await there.send("again");
    void chat.send("afterwards");
    await until(() => textsIn(there).includes("afterwards"));
    await untilIs(
      () => Promise.all([shownReaders(chat), back.keys.readers(id)]),
      ([shown, leaves]) => [self, ...shown].sort().join() === [...leaves].sort().join(),
    );
    if (id >= "8") assert.ok(!JSON.stringify(await there.history({ after: 0 })).includes(eve.id));
    unwatch();
  }
  await back.client.close();
  return seen.paths;
}

scenario("no lie reveals a text, hides a reader or stops a device for good", skip, () =>
  Scene.play(async (scene) => {
    const bob = await scene.setUp("bob");
    const eve = await scene.setUp("eve");
    const all = [...(await tryLie(scene, "", bob, eve))];
    const chosen = all.filter((path) => IN_CI.test(path));
    assert.equal(chosen.length, 7);
    for (const path of process.env.THRONG_LIES === "all" ? all : chosen) {
      note("lie", path);
      await tryLie(scene, path, bob, eve);
    }
  }, "[budgets]\nnew_chats = { at_once = 10000, per_day = 10000 }"),
);
