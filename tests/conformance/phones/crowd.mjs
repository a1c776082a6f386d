// Many people are away, with phones of four apps, and the providers fail one request in five.

import assert from "node:assert/strict";
import { ANSWERS } from "./providers.mjs";
import { APNS, FCM, eventually } from "./rig.mjs";

const APPS = Object.keys({ ...APNS, ...FCM });
const GROUP = 100;

/** Nine failures in a row take 511 s. */
const PATIENCE_S = 1_500;

async function inBatches(items, size, step) {
  for (let at = 0; at < items.length; at += size) await step(items.slice(at, at + size));
}

export async function crowd(providers, node, author, count) {
  // Everyone has a phone that works. Some also have one that is gone, or one that is refused in the first round.
  const [phones, dead, refused, answers] = [[], [], [], new Map()];
  const join = async (n) => {
    const [name, app] = [`person-${n}`, APPS[n % APPS.length]];
    phones.push(await node.device(name, app));
    const kind = ["dead", "refused"][n % 11];
    if (!kind) return;
    const other = await node.device(name, app);
    answers.set(other.token, ANSWERS[app in APNS ? "apns" : "fcm"][kind][n % 2]);
    ({ dead, refused })[kind].push(other);
  };
  await inBatches([...Array(count).keys()], 16, (numbers) => Promise.all(numbers.map(join)));

  let [requests, failures] = [0, 0];
  providers.interfere = ({ provider, token }, isRepeated) => {
    const fails = ++requests % 5 === 0 && !(isRepeated && provider === "fcm"); // each failure there takes 10 s
    return fails ? ANSWERS[provider].failed[++failures % 3] : answers.get(token);
  };
  const expected = new Map(phones.map(({ user }) => [user, []]));
  const notify = (badge) =>
    inBatches(phones, GROUP, async (members) => {
      const message = await author.writeTo(...members);
      for (const { user } of members) expected.get(user).push({ type: "notification", ...message, badge });
    });
  const seconds = [];
  const round = async (step) => {
    const began = Date.now();
    await step();
    await eventually(async () => {
      assert(providers.faults.length > 0 || phones.every((phone) => providers.of(phone).length >= expected.get(phone.user).length));
      assert(providers.faults.length > 0 || (await node.metric("queued")) === 0);
    }, PATIENCE_S);
    assert.deepEqual(providers.faults.slice(0, 1), []);
    for (const phone of phones) assert.deepEqual(providers.seenBy(phone), expected.get(phone.user));
    await eventually(() => refused.forEach((phone) => assert.deepEqual(providers.seenBy(phone), expected.get(phone.user).slice(1))));
    seconds.push(Math.round((Date.now() - began) / 1000));
  };

  await round(() => notify(1));
  await eventually(async () => assert.equal(await node.metric("gone_total"), dead.length), PATIENCE_S);
  await eventually(async () => assert.equal(await node.metric("dropped_total"), refused.length), PATIENCE_S);
  answers.clear(); // a subscription that still exists gets the next notification
  await round(() => notify(2));
  const read = async (phone) => {
    const seen = expected.get(phone.user);
    seen.push({ ...seen[0], type: "removal", badge: 1 });
    await phone.read(seen[0]);
  };
  await round(() => inBatches(phones.slice(0, count / 10), 16, (readers) => Promise.all(readers.map(read))));
  assert.deepEqual(dead.flatMap((phone) => providers.of(phone)), []);
  assert.equal(await node.metric("gone_total"), dead.length);
  assert.equal(providers.tokens.size, APPS.length, "one token for each app");
  const connections = providers.sessions.length;
  return JSON.stringify({ people: count, dead: dead.length, refused: refused.length, requests, failures, connections, seconds });
}
