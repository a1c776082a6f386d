/** Search, photos, invitations and deleting groups, against a real server. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import type { Client } from "../src/api.js";
import { groupPhoto, wasDeleted } from "../src/client/groups.js";
import { directory } from "../src/directory/index.js";
import { Accounts, connect } from "../src/index.js";
import { scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";
import { until, untilIs } from "./support/until.js";

const PICTURE = new Blob([readFileSync("../chat/src/icon.png")]);

let node: Throng;
const clients: Client[] = [];
before(async () => void (skip || (node = await Throng.start())));
after(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await node?.stop();
});

async function person(name: string, displayName?: string) {
  const accounts = new Accounts({ url: node.url });
  const { profile } = await accounts.signUp(name, "correct horse battery", displayName);
  const options = { url: node.url, token: accounts.token };
  const client = connect(options);
  clients.push(client);
  const has = (id: string) => client.channels.snapshot.some((info) => info.id === id);
  return { accounts, client, has, id: profile.id, server: directory(options) };
}

const anonymous = (url: string) => directory({ url, token: () => assert.fail("no token is needed") });

test("neither an avatar nor a code leads to another address", async () => {
  const id = "ab".repeat(16);
  assert.equal(groupPhoto("C", `blob:${id}`, 7), `/v1/photos/C/${id}?tenant=7`);
  for (const avatar of [
    "",
    "https://evil.example/a.png",
    `blob:${id}/../../me`,
    `blob:${id}\n`,
    `xblob:${id}`,
    "blob:..",
  ]) {
    assert.equal(groupPhoto("C", avatar), undefined, avatar);
  }
  for (const code of ["", "..", "../logout", "a?b", "%2e%2e"]) {
    await assert.rejects(anonymous("http://127.0.0.1:1").accept(code), { code: "not_found" });
  }
});

scenario("people and listed groups are found by a part of their names, with their photos", skip, async () => {
  const [ann, carol] = [await person("ann"), await person("carol", "Carol Müller")];
  const { photo } = await carol.server.setPhoto(PICTURE);
  assert.deepEqual(
    (await ann.server.people("MULL")).map((found) => [found.id, found.photo]),
    [[carol.id, photo]],
  );
  assert.equal((await fetch(node.url + photo)).status, 200);
  assert.equal((await carol.server.setPhoto(null)).photo, undefined);
  assert.deepEqual(await ann.server.people("\ud83d&q=car"), []);
  await carol.server.setFindable(false);
  assert.equal((await carol.accounts.me()).findable, false);
  assert.deepEqual(await ann.server.people("caro"), []);
  assert.equal((await ann.server.people("carol")).length, 1);

  const club = await carol.client.create([], { class: "open" });
  await club.configure({ name: "Book club" });
  await carol.server.setGroupPhoto(club.id, PICTURE);
  assert.equal(await carol.server.isListed(club.id), false);
  await carol.server.setListed(club.id, true);
  assert.equal(await carol.server.isListed(club.id), true);
  const [found] = await ann.server.groups("ok cl");
  assert.deepEqual([found?.id, found?.name, found?.topic, found?.members], [club.id, "Book club", "", 1]);
  assert.equal((await fetch(node.url + groupPhoto(club.id, found!.avatar))).status, 200);
  await carol.server.setListed(club.id, false);
  assert.deepEqual(await ann.server.groups(), []);
});

scenario("a code invites to a private group until it is revoked, and an owner deletes the group", skip, async () => {
  const [dan, eva, fay] = [await person("dan"), await person("eva"), await person("fay")];
  const group = await dan.client.create([]);
  await group.configure({ name: "Choir" });
  const { code } = await dan.server.invite(group.id);
  const invitation = await anonymous(node.url).invitation(code);
  assert.deepEqual([invitation.group.name, invitation.inviter?.name], ["Choir", "dan"]);
  for (const guest of [eva, fay]) {
    assert.equal(await guest.server.accept(code), group.id);
    await until(() => guest.has(group.id));
  }
  await dan.server.revoke(group.id);
  await assert.rejects(anonymous(node.url).invitation(code), { code: "not_found" });

  await group.remove(fay.id);
  assert.equal(await wasDeleted(fay.client.channel(group.id)), false);
  await assert.rejects(eva.server.deleteGroup(group.id), { code: "forbidden" });
  await dan.server.deleteGroup(group.id);
  await until(() => !eva.has(group.id) && !dan.has(group.id));
  await untilIs(() => wasDeleted(eva.client.channel(group.id)), Boolean);
});
