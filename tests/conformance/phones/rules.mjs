// What Apple and Google document about repetitions, bad device tokens, and phones that are offline.

import assert from "node:assert/strict";
import { arrives } from "./outages.mjs";
import { fcmError } from "./providers.mjs";
import { eventually } from "./rig.mjs";

const counts = (node, name, count) => eventually(async () => assert.equal(await node.metric(name), count));

function isLast(providers, { channel, seq }, type, ...phones) {
  const last = (phone) => ({ ...providers.seenBy(phone).at(-1), badge: 0 });
  return eventually(() => phones.forEach((phone) => assert.deepEqual(last(phone), { type, channel, seq, badge: 0 })));
}

export async function serverErrors(providers, node, author) {
  const [iphone, android] = await Promise.all(["ios", "android"].map((app) => node.device("bob", app)));
  providers.interfere = ({ provider }, isRepeated) =>
    provider === "apns" ? [500, { reason: "InternalServerError" }] : !isRepeated && fcmError(503, "UNAVAILABLE");
  const message = await author.writeTo(iphone);
  await arrives(providers, message, android); // the stand-ins find a repetition that comes too early
  await eventually(() => assert.match(node.log(), /to the app ios.*500 InternalServerError/));
  providers.interfere = () => {};
  await isLast(providers, await author.writeAgain(message), "notification", iphone, android);
}

export async function badTokens(providers, node, author) {
  const devices = (name) => Promise.all(["ios", "android"].map((app) => node.device(name, app)));
  const [bad, good] = [await devices("bob"), await devices("carol")];
  const answers = { apns: [400, { reason: "BadDeviceToken" }], fcm: fcmError(403, "PERMISSION_DENIED", "SENDER_ID_MISMATCH") };
  providers.interfere = ({ provider, token }) => bad.some((phone) => phone.token === token) && answers[provider];
  await author.writeTo(bad[0]);
  await counts(node, "dropped_total", 2);
  assert.equal(await node.metric("gone_total"), 0, "a wrong setting gets the same answers");
  await arrives(providers, await author.writeTo(good[0]), ...good);
  await counts(node, "sent_total", 2);
  await author.writeTo(bad[0]);
  await counts(node, "gone_total", 2);
  assert.match(node.log(), /to the app ios.*BadDeviceToken/);
}

export async function offline(providers, node, author) {
  const phones = await Promise.all(["ios", "android"].map((app) => node.device("bob", app)));
  const sent = async (write) => {
    const message = await write;
    await isLast(providers, message, "notification", ...phones);
    await counts(node, "queued", 0);
    return message;
  };
  const busy = [await sent(author.writeTo(phones[0]))];
  while (busy.length < 4) busy.push(await sent(author.writeAgain(busy[0])));
  const quiet = await sent(author.writeTo(phones[0]));
  const stored = (phone) => providers.seenBy(phone, providers.storedFor(phone)).map(({ type, channel, seq }) => [type, { channel, seq }]);
  const shown = (...messages) => messages.map((message) => ["notification", message]);
  assert.deepEqual(stored(phones[1]), shown(busy[0], busy[1], quiet, busy[3]));
  await phones[0].read(busy[3]);
  await isLast(providers, busy[3], "removal", ...phones);
  assert.deepEqual(stored(phones[0]), shown(quiet));
  assert.deepEqual(stored(phones[1]), [...shown(busy[0], busy[1], quiet), ["removal", busy[3]]]);
}

export async function stuckConnection(providers, node, author) {
  const phone = await node.device("bob", "ios");
  const answers = [
    [429, { reason: "TooManyProviderTokenUpdates" }],
    [403, { reason: "ExpiredProviderToken" }],
  ];
  providers.interfere = ({ session }) => answers[providers.sessions.indexOf(session)];
  await arrives(providers, await author.writeTo(phone), phone);
  assert(providers.sessions.indexOf(providers.of(phone)[0].session) >= answers.length);
}
