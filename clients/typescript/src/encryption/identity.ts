/** The recovery key, the keys that follow from it, and the certificates of devices (SPEC W-KEY-9). */

import type { Credential, CiphersuiteImpl as Suite } from "ts-mls";
import { failure, thrown } from "../base/errors.js";
import { decodeText, encodeText, fromHex, Reader, toHex } from "../wire/bytes.js";
import { NAME_MAX } from "./limits.js";
import { joined, publicKeyOf, readVector, vector } from "./suite.js";

/** What a user key says about a device. The keys are hexadecimal. */
export interface Certificate {
  readonly user: string;
  readonly userKey: string;
  readonly signatureKey: string;
  readonly name: string;
}

/** The part of a leaf that says whose it is. */
export interface Leaf {
  readonly credential: Credential;
  readonly signaturePublicKey: Uint8Array;
}

/** Where the user key, the signature and the name begin in a certificate. */
const [KEY, SIGNATURE, NAME] = [16, 48, 112];

export const wrongKey = () => thrown(failure("wrong_key", "this is not the recovery key of this user", "give up"));

export async function derive({ kdf }: Suite, recoveryKey: string, user: string, label: string): Promise<Uint8Array> {
  const digits = recoveryKey.replace(/[\s-]/g, "").toLowerCase();
  if (!/^[0-9a-f]{32}$/.test(digits)) throw wrongKey();
  return kdf.expand(await kdf.extract(fromHex(user, 16), fromHex(digits, 16)), encodeText(label), 32);
}

const signed = (user: Uint8Array, key: Uint8Array, name: Uint8Array) =>
  joined(encodeText("throng device\0"), user, key, name);

/** Makes the certificate of a device. */
export async function certify(
  suite: Suite,
  recoveryKey: string,
  user: string,
  key: Uint8Array,
  name: string,
): Promise<Uint8Array> {
  const [seed, id, room] = [
    await derive(suite, recoveryKey, user, "throng user key"),
    fromHex(user, 16),
    new Uint8Array(NAME_MAX),
  ];
  const short = room.subarray(0, new TextEncoder().encodeInto(name, room).written);
  return joined(id, await publicKeyOf(seed), await suite.signature.sign(seed, signed(id, key, short)), short);
}

const bytesOf = ({ credential }: Leaf): Uint8Array =>
  credential.credentialType === "basic" ? credential.identity : new Uint8Array();

/** Reads that of a leaf, without checking it. */
export function certificateOf(leaf: Leaf): Certificate {
  const bytes = bytesOf(leaf);
  const [user, userKey] = [toHex(bytes.subarray(0, KEY)), toHex(bytes.subarray(KEY, SIGNATURE))];
  return { user, userKey, signatureKey: toHex(leaf.signaturePublicKey), name: decodeText(bytes.subarray(NAME)) };
}

/** Whether the user key in a certificate has signed it. Whether that key is the right one is for `Device`. */
export async function isCertified({ signature }: Suite, leaf: Leaf): Promise<boolean> {
  const bytes = bytesOf(leaf);
  if (bytes.length < NAME || bytes.length > NAME + NAME_MAX) return false;
  const content = signed(bytes.subarray(0, KEY), leaf.signaturePublicKey, bytes.subarray(NAME));
  return signature.verify(bytes.subarray(KEY, SIGNATURE), content, bytes.subarray(SIGNATURE, NAME));
}

/** A device with its private key. */
export interface Signer extends Leaf {
  readonly seed: Uint8Array;
}

/** Makes a signed value, which can be checked outside the group. */
export async function sign({ signature }: Suite, own: Signer, label: Uint8Array, content: Uint8Array) {
  const proof = await signature.sign(own.seed, joined(label, content));
  return joined(vector(content), own.signaturePublicKey, vector(bytesOf(own)), proof);
}

/** Reads a signed value. Rejects unless its signature and its certificate are valid. */
export async function verified(suite: Suite, label: Uint8Array, bytes: Uint8Array) {
  const from = new Reader(bytes);
  const content = readVector(from);
  const leaf: Leaf = {
    signaturePublicKey: from.take(32),
    credential: { credentialType: "basic", identity: readVector(from) },
  };
  const isSigned = await suite.signature.verify(leaf.signaturePublicKey, joined(label, content), from.take(64));
  if (!isSigned || !(await isCertified(suite, leaf))) throw new Error("a signature is not valid");
  return { content, signer: certificateOf(leaf) };
}

export const isSameDevice = (one: Certificate, other: Certificate): boolean =>
  one.signatureKey === other.signatureKey &&
  one.user === other.user &&
  one.userKey === other.userKey &&
  one.name === other.name;

/** The first 30 bits of a device's signature key. */
export const keyIdOf = ({ signatureKey }: Certificate): number => parseInt(signatureKey.slice(0, 8), 16) >>> 2;

/** The 60 digits that two users compare (SPEC W-KEY-13). */
export async function safetyCode({ hash }: Suite, ...users: [user: string, key: string][]): Promise<string> {
  const groups = [];
  for (const [user, key] of users.sort()) {
    const digest = new Reader(await hash.digest(joined(encodeText("throng code\0"), fromHex(user + key, 48))));
    while (digest.left >= 5) groups.push(`${digest.uint(5) % 100_000}`.padStart(5, "0"));
  }
  return groups.join(" ");
}
