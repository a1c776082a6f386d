/**
 * Cipher suite 1 for `ts-mls`. Curves and AES are those of the runtime. Hashes are computed in JavaScript, because a
 * commit needs thousands of short ones, and each call of Web Crypto takes a task.
 */

import { Aes128Gcm, CipherSuite, DhkemX25519HkdfSha256, HkdfSha256 } from "@hpke/core";
import { expand, extract } from "@noble/hashes/hkdf.js";
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import type { CiphersuiteImpl } from "ts-mls";
import { makeGenericHpke } from "ts-mls/crypto/implementation/hpke.js";
import { constantTimeEqual } from "ts-mls/util/constantTimeCompare.js";
import { fromBase64, fromHex, type Reader, varints, Writer } from "../wire/bytes.js";

export const isSame = constantTimeEqual;
export const randomBytes = (length: number): Uint8Array => crypto.getRandomValues(new Uint8Array(length));

export function joined(...parts: readonly (Uint8Array | readonly number[])[]): Uint8Array<ArrayBuffer> {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** A vector of RFC 9420 §2.1.2. */
export const vector = (bytes: Uint8Array = new Uint8Array()): Uint8Array => joined(varints(bytes.length), bytes);
export const readVector = (from: Reader): Uint8Array => from.take(from.varint()).slice();

export function bigEndian(size: number, ...numbers: number[]): Uint8Array {
  const writer = new Writer();
  for (const number of numbers) writer.uint(size, number);
  return writer.done();
}

/** The result of reading what others have written; undefined if it has another form. */
export async function parsed<T>(read: () => T | Promise<T>): Promise<T | undefined> {
  try {
    return await read();
  } catch {
    return undefined;
  }
}

/** Precedes the seed of an Ed25519 key in PKCS #8 (RFC 8410 §7). */
const PKCS8 = "302e020100300506032b657004220420";

const signingKey = (seed: Uint8Array) =>
  crypto.subtle.importKey("pkcs8", joined(fromHex(PKCS8, 16), seed), "Ed25519", true, ["sign"]);

export async function publicKeyOf(seed: Uint8Array): Promise<Uint8Array> {
  const { x } = await crypto.subtle.exportKey("jwk", await signingKey(seed));
  return Uint8Array.from(fromBase64(x!), (character) => character.charCodeAt(0));
}

/** By the identity of their bytes, which a group keeps. */
const imported = new WeakMap<Uint8Array, Promise<CryptoKey>>();

function cached(bytes: Uint8Array, load: () => Promise<CryptoKey>): Promise<CryptoKey> {
  if (!imported.has(bytes)) imported.set(bytes, load());
  return imported.get(bytes)!;
}

const aes =
  (way: "encrypt" | "decrypt") => async (bytes: Uint8Array, iv: Uint8Array, aad: Uint8Array, data: Uint8Array) => {
    const key = await crypto.subtle.importKey("raw", joined(bytes), "AES-GCM", false, [way]);
    return new Uint8Array(
      await crypto.subtle[way]({ name: "AES-GCM", iv: joined(iv), additionalData: joined(aad) }, key, joined(data)),
    );
  };

/** Rejects if the runtime lacks an algorithm. */
export async function loadSuite(): Promise<CiphersuiteImpl> {
  const algorithms = { kem: "DHKEM-X25519-HKDF-SHA256", kdf: "HKDF-SHA256", aead: "AES128GCM" } as const;
  const parts = new CipherSuite({ kem: new DhkemX25519HkdfSha256(), kdf: new HkdfSha256(), aead: new Aes128Gcm() });
  await Promise.all([parts.kem.generateKeyPair(), publicKeyOf(randomBytes(32))]);
  return {
    name: "MLS_128_DHKEMX25519_AES128GCM_SHA256_Ed25519",
    rng: { randomBytes },
    hpke: await makeGenericHpke(algorithms, { encrypt: aes("encrypt"), decrypt: aes("decrypt") }, parts),
    kdf: {
      size: 32,
      extract: async (salt, ikm) => extract(sha256, ikm, salt),
      expand: async (...args) => expand(sha256, ...args),
    },
    hash: {
      digest: async (data) => sha256(data),
      mac: async (key, data) => hmac(sha256, key, data),
      verifyMac: async (key, mac, data) => isSame(mac, hmac(sha256, key, data)),
    },
    signature: {
      keygen: () => Promise.reject(new Error("the keys of devices come from seeds")),
      sign: async (seed, data) =>
        new Uint8Array(await crypto.subtle.sign("Ed25519", await cached(seed, () => signingKey(seed)), joined(data))),
      async verify(bytes, data, signature) {
        const key = cached(bytes, () => crypto.subtle.importKey("raw", joined(bytes), "Ed25519", false, ["verify"]));
        return key
          .then((key) => crypto.subtle.verify("Ed25519", key, joined(signature), joined(data)))
          .catch(() => false);
      },
    },
  };
}
