/** Key packages of a test's own making. */

import type { KeyPackage } from "ts-mls";
import { signKeyPackage } from "ts-mls/keyPackage.js";
import { signLeafNodeKeyPackage } from "ts-mls/leafNode.js";
import { encodeMlsMessage } from "ts-mls/message.js";
import { Mls, type Package, read } from "../../src/encryption/group.js";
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
