// Providers that are down, silent or restarted, and tokens that end.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Node, eventually } from "./rig.mjs";

export function arrives(providers, { channel }, ...phones) {
  return eventually(() => phones.forEach((phone) => assert(providers.seenBy(phone).some((seen) => seen.channel === channel), phone.app)));
}

export async function outage(providers, node, author) {
  const phones = await Promise.all(["ios", "beta", "android"].map((app) => node.device("bob", app)));
  providers.down = new Set(["api.push.apple.com", "oauth2.googleapis.com"]);
  const message = await author.writeTo(phones[0]);
  await arrives(providers, message, phones[1]);
  await eventually(async () => assert((await node.metric("failed_total")) >= 4));
  assert.equal(node.log().match(/cannot send a push notification to the app ios.*502/g)?.length, 1, node.log());
  assert.match(node.log(), /to the app android.*no access token/);
  providers.down.clear();
  await arrives(providers, message, ...phones);

  providers.interfere = ({ app }) => app === "ios" && [403, { reason: "InvalidProviderToken" }];
  await author.writeTo(phones[0]);
  await eventually(() => assert.match(node.log(), /to the app ios.*403 InvalidProviderToken; check key/));
  providers.interfere = () => {};
  await arrives(providers, await author.writeTo(phones[0]), ...phones);
  assert.equal(providers.tokens.size, 3, "Apple allows no new token within 20 minutes");
}

export async function connections(providers, node, author) {
  const phones = await Promise.all(["ios", "android"].map((app) => node.device("bob", app)));
  const goAway = () => providers.sessions.forEach((session) => session.close());
  for (const fault of [() => {}, goAway, () => providers.silence()]) {
    fault();
    await arrives(providers, await author.writeTo(phones[0]), ...phones);
  }
}

export async function tokens(providers, node, author) {
  const phone = await node.device("bob", "android");
  await arrives(providers, await author.writeTo(phone), phone);
  providers.tokens.clear();
  providers.tokenSeconds = 4;
  await arrives(providers, await author.writeTo(phone), phone);
  await sleep(4_000);
  await arrives(providers, await author.writeTo(phone), phone);
  assert.equal(new Set(providers.of(phone).map(({ bearer }) => bearer)).size, 3);
}

export async function pushRole(providers, node, author) {
  const phone = await node.device("bob", "ios");
  await assert.rejects(phone.ask("PUT", "/v1/devices/self/push", { app: "ios", token: "../00" }), /400.*hexadecimal/);
  const pusher = await Node.start(providers, "--role", "push", "--join", node.ready.peer, "--keys", `${node.dir}/keys`);
  // The router sends until the link is up.
  await eventually(async () => {
    const message = await author.writeTo(phone);
    await arrives(providers, message, phone);
    await phone.read(message);
    await eventually(() => assert.deepEqual(providers.seenBy(phone).at(-1), { type: "removal", ...message, badge: 0 }));
    assert((await pusher.metric("sent_total")) >= 2);
  });
}
