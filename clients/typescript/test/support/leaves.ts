/** Key packages and commits of a test's own making. */

import type { KeyPackage } from "ts-mls";
import { createContentCommitSignature } from "ts-mls/framedContent.js";
import { signKeyPackage } from "ts-mls/keyPackage.js";
import { type LeafNodeCommit, signLeafNodeCommit, signLeafNodeKeyPackage } from "ts-mls/leafNode.js";
import { encodeMlsMessage } from "ts-mls/message.js";
import { protectPublicMessage } from "ts-mls/messageProtectionPublic.js";
import { type Group, Mls, type Package, read } from "../../src/encryption/group.js";
import { certify } from "../../src/encryption/identity.js";
import { loadSuite, publicKeyOf, randomBytes } from "../../src/encryption/suite.js";
import { toHex } from "../../src/wire/bytes.js";

export const mls = new Mls(await loadSuite());
export const packageIn = (bytes: Uint8Array) => read(bytes, "mls_key_package")!.keyPackage;

/** A key package in a user's name, by default under a new user key. */
export async function leafOf(user: string, recoveryKey = toHex(randomBytes(16)), seed = randomBytes(32), name = "x") {
  const signaturePublicKey = await publicKeyOf(seed);
  const identity = await certify(mls.suite, recoveryKey, user, signaturePublicKey, name);
  return mls.newPackage({ credential: { credentialType: "basic", identity }, signaturePublicKey }, seed);
}

export type Alteration = (leaf: KeyPackage["leafNode"]) => void;

/** Changes the leaf of a key package, and signs both again. */
export async function altered(original: Package, alter: Alteration): Promise<Package> {
  const unsigned = packageIn(original.bytes);
  const seed = original.keys.signaturePrivateKey;
  alter(unsigned.leafNode);
  const leafNode = await signLeafNodeKeyPackage(unsigned.leafNode, seed, mls.suite.signature);
  const keyPackage = await signKeyPackage({ ...unsigned, leafNode }, seed, mls.suite.signature);
  return { ...original, bytes: encodeMlsMessage({ version: "mls10", wireformat: "mls_key_package", keyPackage }) };
}

/** A commit of the first leaf whose signatures and parent hash are valid, and whose path lacks its nodes. */
export async function commitWithoutNodes({
  ratchetTree,
  groupContext,
  keySchedule,
  signaturePrivateKey: seed,
}: Group): Promise<Uint8Array> {
  const { suite } = mls;
  const wireformat = "mls_public_message";
  const { leaf } = ratchetTree[0] as { leaf: LeafNodeCommit };
  const unsigned = { ...leaf, hpkePublicKey: randomBytes(32), groupId: groupContext.groupId, leafIndex: 0 };
  const path = { leafNode: await signLeafNodeCommit(unsigned, seed, suite.signature), nodes: [] };
  const { signature, framedContent: content } = await createContentCommitSignature(
    groupContext,
    wireformat,
    { proposals: [], path },
    { senderType: "member", leafIndex: 0 },
    new Uint8Array(),
    seed,
    suite.signature,
  );
  const auth = { contentType: "commit", signature, confirmationTag: new Uint8Array(32) } as const;
  const publicMessage = await protectPublicMessage(
    keySchedule.membershipKey,
    groupContext,
    { wireformat, content, auth },
    suite,
  );
  return encodeMlsMessage({ version: "mls10", wireformat, publicMessage });
}
