/**
 * MLS encrypts only the key of a message, so that a reader can pass it on to an addressee who has missed it (SPEC
 * W-KEY-3).
 */

import { sha256 } from "@noble/hashes/sha2.js";
import type { CiphersuiteImpl as Suite } from "ts-mls";
import { encodeText, fromHex, Reader } from "../wire/bytes.js";
import { keyEpochOf, read } from "./group.js";
import { type Plaintext, plaintextOf, writePlaintext } from "./history.js";
import { type Certificate, type Signer, sign, verified } from "./identity.js";
import { PADDING, TAG_BYTES } from "./limits.js";
import { bigEndian, isSame, joined, parsed, randomBytes, readVector } from "./suite.js";

export type Addressee = Pick<Certificate, "user" | "userKey">;

export const KEY_BYTES = 16;
/** Each key encrypts one envelope or grant. */
export const NONCE = new Uint8Array(12);
export const NONE = new Uint8Array();

const labelOf = (channel: string, keyEpoch: number) =>
  joined(encodeText("throng message\0"), fromHex(channel, 16), bigEndian(8, keyEpoch));

const tagOf = (key: Uint8Array, { user, userKey }: Addressee) =>
  sha256(joined(key, fromHex(user + userKey, 48))).subarray(0, TAG_BYTES);

/** A new key for a message, and the tags of these users. */
export function address(users: readonly Addressee[]) {
  const messageKey = randomBytes(KEY_BYTES);
  const distinct = new Map(users.map((one) => [one.user + one.userKey, one]));
  return { messageKey, addressees: joined(...[...distinct.values()].map((one) => tagOf(messageKey, one))) };
}

export function isFor({ messageKey = NONE, addressees = NONE }: Plaintext, addressee: Addressee): boolean {
  const tag = tagOf(messageKey, addressee);
  return addressees.some((_, at) => at % TAG_BYTES === 0 && isSame(tag, addressees.subarray(at, at + TAG_BYTES)));
}

export async function seal(
  suite: Suite,
  own: Signer,
  channel: string,
  keyEpoch: number,
  plaintext: Required<Plaintext>,
): Promise<Uint8Array> {
  const signed = await sign(suite, own, labelOf(channel, keyEpoch), writePlaintext(plaintext));
  const padded = new Uint8Array(Math.ceil(signed.length / PADDING) * PADDING);
  padded.set(signed);
  return suite.hpke.encryptAead(plaintext.messageKey, NONCE, NONE, padded);
}

/** Rejects if the envelope of an event has another key. */
export const decrypt = (suite: Suite, { body }: Plaintext, key: Uint8Array): Promise<Uint8Array> =>
  suite.hpke.decryptAead(key, NONCE, NONE, read(body, "mls_private_message")!.privateMessage.authenticatedData);

/**
 * Opens the envelope of an event; undefined if it is not valid. The signature decides who has sent it, unless MLS has
 * proven a `sender`.
 */
export function unseal(suite: Suite, channel: string, event: Plaintext, key: Uint8Array, sender?: Certificate) {
  return parsed(async () => {
    const { privateMessage } = read(event.body, "mls_private_message")!;
    const bytes = await decrypt(suite, event, key);
    const { content, signer } = sender
      ? { content: readVector(new Reader(bytes)), signer: sender }
      : await verified(suite, labelOf(channel, keyEpochOf(channel, privateMessage)!), bytes);
    const plaintext = plaintextOf(content, event);
    // Other devices read the archive, and stop at a record of another form.
    const isValid =
      plaintext &&
      key.length === KEY_BYTES &&
      isSame(key, plaintext.messageKey!) &&
      plaintext.addressees!.length % TAG_BYTES === 0;
    return isValid ? { plaintext, sender: signer } : undefined;
  });
}
