/** The corrections of `ts-mls`, and the checks that it lacks. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Proposal } from "ts-mls";
import { createCommit } from "ts-mls/createCommit.js";
import { deriveSecret } from "ts-mls/crypto/kdf.js";
import { initializeEpoch } from "ts-mls/keySchedule.js";
import { encodeMlsMessage } from "ts-mls/message.js";
import { getCommitSecret } from "ts-mls/pathSecrets.js";
import { type Group, type Package, read } from "../src/encryption/group.js";
import { randomBytes } from "../src/encryption/suite.js";
import { toHex } from "../src/wire/bytes.js";
import { type Alteration, altered, leafOf, mls, packageIn } from "./support/leaves.js";

const ID = "1".repeat(32);

const add = (group: Group, ...packages: Package[]) =>
  mls.commit(group, { removed: [], added: packages.map(({ bytes }) => packageIn(bytes)) });
const remove = async (group: Group, ...removed: number[]) => (await mls.commit(group, { removed, added: [] })).next;

/** The states of the four devices of a new group. */
async function four() {
  const others = await Promise.all([ID, ID, ID].map((user) => leafOf(user)));
  const { next, welcome } = await add(await mls.found(ID, 0, await leafOf(ID)), ...others);
  const joined = await Promise.all(others.map(async (one) => (await mls.join(welcome, [one]))![0]));
  return [next, ...joined] as [Group, Group, Group, Group];
}

test("the keys after a removal do not follow from those before it, however few leaves stay", async () => {
  const [group] = await four();
  const zero = new Uint8Array(32);
  const follows = async ({ groupContext, keySchedule }: Group) => {
    const guess = await initializeEpoch(group.keySchedule.initSecret, zero, groupContext, zero, mls.suite.kdf);
    return toHex(guess.keySchedule.initSecret) === toHex(keySchedule.initSecret);
  };
  assert.ok(await follows((await add(group, await leafOf(ID))).next), "a commit that only adds has no secret");
  for (const removed of [[1], [3], [1, 2], [2, 3], [1, 2, 3]])
    assert.ok(!(await follows(await remove(group, ...removed))), `${removed}`);
});

test("a blank root adds no step to the commit secret (RFC 9420 §12.4.1)", async () => {
  const { ratchetTree } = await remove((await four())[2], 0, 1);
  const secret = randomBytes(32);
  const { kdf } = mls.suite;
  assert.deepEqual(
    await getCommitSecret(ratchetTree, 5 as never, secret, kdf),
    await deriveSecret(secret, "path", kdf),
  );
});

test("a list that is longer than any tree is written, but not read", async () => {
  const isRead = async (length: number) => {
    const { bytes } = await altered(await leafOf(ID), (leaf) => (leaf.capabilities.versions = Array(length).fill(2)));
    return !!read(bytes, "mls_key_package");
  };
  assert.deepEqual(await Promise.all([2_048, 2_049, 50_000].map(isRead)), [true, false, false]);
});

test("a key package that would block the group is not added, and leaves no unhandled rejection", async () => {
  const [group] = await four();
  const alterations: Alteration[] = [
    (leaf) => (leaf.capabilities.credentials = []),
    (leaf) => (leaf.capabilities.extensions = [2]),
    (leaf) => (leaf.hpkePublicKey = new Uint8Array(32)),
    (leaf) => (leaf.signaturePublicKey = randomBytes(32)),
  ];
  for (const alter of alterations)
    await assert.rejects(add(group, await altered(await leafOf(ID), alter), await leafOf(ID)), `${alter}`);
});

test("a commit is refused if it repeats a key, or does more than add and remove", async () => {
  const [state, follower] = await four();
  const { leaf: known } = state.ratchetTree[4] as { leaf: { hpkePublicKey: Uint8Array } };
  const twin = await altered(await leafOf(ID), (leaf) => (leaf.hpkePublicKey = known.hpkePublicKey));
  const isFollowed = async (proposal: Proposal) => {
    const options = { wireAsPublicMessage: true, extraProposals: [proposal] };
    const { commit } = await createCommit({ state, cipherSuite: mls.suite }, options);
    return !!(await mls.follow(follower, encodeMlsMessage(commit)));
  };
  assert.ok(await isFollowed({ proposalType: "remove", remove: { removed: 3 } }));
  assert.ok(!(await isFollowed({ proposalType: "add", add: { keyPackage: packageIn(twin.bytes) } })));
  assert.ok(
    !(await isFollowed({ proposalType: "group_context_extensions", groupContextExtensions: { extensions: [] } })),
  );
});

test("a Welcome is refused if a leaf is unmerged twice, or not at all below a key that it lacks", async () => {
  const group = await remove((await four())[0], 1);
  const leaf = packageIn((await leafOf(ID)).bytes).leafNode;
  const isJoined = async (unmergedLeaves: number[]) => {
    const ratchetTree = [...group.ratchetTree];
    const root = ratchetTree[3]!;
    assert.ok(root.nodeType === "parent");
    ratchetTree[2] = { nodeType: "leaf", leaf };
    ratchetTree[3] = { ...root, parent: { ...root.parent, unmergedLeaves } };
    const joiner = await leafOf(ID);
    return !!(await mls.join((await add({ ...group, ratchetTree }, joiner)).welcome, [joiner]));
  };
  assert.deepEqual(await Promise.all([[1], [1, 1], []].map(isJoined)), [true, false, false]);
});

test("a leaf has 256 messages in a key epoch, of which a receiver may skip any", async () => {
  let [sender, receiver] = await four();
  const outcomes = [];
  for (let generation = 0; generation <= 256; generation++) {
    const [next, body] = await mls.encrypt(sender, randomBytes(16), randomBytes(16));
    sender = next;
    if (generation < 255) continue;
    const opened = await mls.decrypt(receiver, body);
    receiver = opened?.next ?? receiver;
    outcomes.push(!!opened);
  }
  assert.deepEqual(outcomes, [true, false]);
});
