/** The history of a user at the server, for new devices (SPEC W-KEY-14). Devices have only the public key. */

import type { CiphersuiteImpl as Suite } from "ts-mls";
import { encodeText, fromHex, Reader, toHex } from "../wire/bytes.js";
import type { Ask, Device, Trust } from "./device.js";
import { type Entry, NOBODY, readPlaintext, writePlaintext } from "./history.js";
import { derive } from "./identity.js";
import {
  BATCH_BYTES,
  DAY_MS,
  OPEN_BATCHES_MAX,
  PAGE_SEGMENTS,
  PIECE_BYTES,
  RANGES_AT_ONCE,
  ROWS_AT_ONCE,
  SHARE_BYTES,
  SHARES_MAX,
} from "./limits.js";
import { adopt } from "./pins.js";
import { bigEndian, joined, parsed, readVector, vector } from "./suite.js";
import type { Changes } from "./vault.js";

/** A segment begins with the encapsulated key of its batch, its index, and the number of segments. */
const ENC = 32;
const PART = PIECE_BYTES - ENC - 2;

export interface ArchiveKey {
  readonly publicKey: Uint8Array;
  /** A secret, so that the server cannot add records. */
  readonly info: Uint8Array;
  /** The user key's signature of the public key. */
  readonly signature: Uint8Array;
}

export const signedArchiveKey = (publicKey: Uint8Array) => joined(encodeText("throng archive\0"), publicKey);

/** A place in the archive, and the secrets with which to read on. */
export interface Reading {
  readonly seed: Uint8Array;
  readonly info: Uint8Array;
  readonly from: number;
  /** The last event of each channel before it. */
  readonly newest: ReadonlyMap<string, number>;
}

export async function beginningOf(suite: Suite, recoveryKey: string, user: string): Promise<Reading> {
  const secret = (label: string) => derive(suite, recoveryKey, user, label);
  return {
    seed: await secret("throng archive key"),
    info: await secret("throng archive info"),
    from: 0,
    newest: new Map(),
  };
}

export async function archiveKeyOf(suite: Suite, recoveryKey: string, user: string): Promise<ArchiveKey> {
  const { seed, info } = await beginningOf(suite, recoveryKey, user);
  const publicKey = await suite.hpke.exportPublicKey((await suite.hpke.deriveKeyPair(seed)).publicKey);
  const userSeed = await derive(suite, recoveryKey, user, "throng user key");
  return { publicKey, info, signature: await suite.signature.sign(userSeed, signedArchiveKey(publicKey)) };
}

function writeEntry(channel: string, entry: Entry): Uint8Array {
  const numbers = bigEndian(8, entry.target, entry.seq, entry.ts);
  return joined(fromHex(channel, 16), numbers, fromHex(entry.sender, 16), writePlaintext(entry));
}

/** Counts the bytes that this device writes because of another person and their bots (W-ID-1), who have a daily share. */
export function isWithinShare(shares: Map<string, number>, who: string, ts: number, bytes: number): boolean {
  const key = `${who.slice(0, 16)} ${Math.floor(ts / DAY_MS)}`;
  if (shares.size >= SHARES_MAX) shares.delete(shares.keys().next().value!);
  shares.set(key, (shares.get(key) ?? 0) + bytes);
  return shares.get(key)! <= SHARE_BYTES;
}

/** Adds what this device has decrypted since the last call. */
export async function archive(device: Device): Promise<void> {
  const {
    own,
    suite: { hpke },
    vault,
    history,
    ask,
  } = device;
  history.hasNews = false;
  for (;;) {
    const [records, done] = [[] as Uint8Array[], new Map() as Changes];
    const shares = new Map((await vault.get<[[string, number][]]>("s"))[0]);
    let bytes = 0;
    for (const [key, entry] of await vault.scan<Entry>("a/", undefined, ROWS_AT_ONCE)) {
      if (bytes >= BATCH_BYTES) break;
      const record = writeEntry(key.split("/")[1]!, entry);
      done.set(key, undefined);
      // The server drops the oldest segments, so one sender must not be able to fill the archive.
      const isFree = entry.sender === device.user || entry.sender === NOBODY || !entry.seq;
      if (!isFree && !isWithinShare(shares, entry.sender, entry.ts, record.length)) continue;
      records.push(record);
      bytes += record.length;
    }
    if (!own || !done.size) return;
    const { enc, ct } = await hpke.seal(
      await hpke.importPublicKey(own.archive.publicKey),
      joined(...records),
      own.archive.info,
    );
    const count = bytes && Math.ceil(ct.length / PART);
    for (let index = 0; index < count; index++) {
      const segment = joined(enc, [index, count], ct.subarray(index * PART, (index + 1) * PART));
      const signature = await device.suite.signature.sign(own.seed, joined(encodeText("throng segment\0"), segment));
      await ask("ARCHIVE", { segment, signature });
    }
    await vault.write(done.set("s", [...shares]));
  }
}

/** Reads as many segments as a page has of short ones. `next` is the number after them. */
async function readRange(ask: Ask, next: number) {
  const end = next + PAGE_SEGMENTS;
  const segments: Uint8Array[] = [];
  while (next < end) {
    const page = await ask("READ_ARCHIVE", { from: next });
    const first = page.next - page.segments.length;
    if (!page.segments.length || first < next) break;
    segments.push(...page.segments.slice(0, Math.max(end - first, 0)));
    next = Math.max(Math.min(page.next, end), first);
  }
  return { segments, next, isLast: next < end };
}

/**
 * Reads the archive. At its end it pauses, and yields that place. Incomplete batches, and those for another key, are
 * skipped.
 */
export async function* restore(device: Device, reading: Reading): AsyncGenerator<Reading, never> {
  const { suite, history, ask } = device;
  const { seed, info } = reading;
  const { privateKey: secret } = await suite.hpke.deriveKeyPair(seed);
  const adopted = new WeakSet<Trust>();
  const open = new Map<string, Uint8Array[]>();
  const newest = new Map(reading.newest);
  for (let { from } = reading, length = 1; ;) {
    const ranges = await Promise.all(Array.from({ length }, (_, at) => readRange(ask, from + at * PAGE_SEGMENTS)));
    const segments = ranges.flatMap((range) => range.segments);
    for (const segment of segments.filter(({ length }) => length > ENC + 2)) {
      const enc = segment.slice(0, ENC);
      const parts = open.get(toHex(enc)) ?? [];
      parts[segment[ENC]!] = segment.subarray(ENC + 2);
      open.set(toHex(enc), parts);
      if (open.size > OPEN_BATCHES_MAX) open.delete(open.keys().next().value!);
      const present = parts.filter(Boolean);
      if (present.length < segment[ENC + 1]!) continue;
      open.delete(toHex(enc));
      const batch = new Reader(
        await suite.hpke.open(secret, enc, joined(...present), info).catch(() => new Uint8Array()),
      );
      const all = await recordsIn(batch);
      for (const [channel, entry] of all) if (channel === NOBODY) await adopt(device, entry, adopted);
      const records = all.filter(([channel]) => channel !== NOBODY);
      const changes = new Map();
      await Promise.all(records.map(([channel, entry]) => history.add(changes, channel, entry, true)));
      for (const [channel, { seq }] of records) {
        if (seq > (newest.get(channel) ?? 0)) {
          newest.set(channel, seq);
          changes.set(`r/${channel}`, seq);
        }
      }
      await history.write(changes);
    }
    const last = ranges.find(({ isLast }) => isLast);
    from = (last ?? ranges.at(-1)!).next;
    length = last ? 1 : RANGES_AT_ONCE;
    if (last) yield { seed, info, from, newest: new Map(newest) };
  }
}

/** Reads a batch. Another SDK may have accepted a plaintext that this one refuses, which must not hide the next records. */
export async function recordsIn(batch: Reader) {
  const records: [channel: string, entry: Entry][] = [];
  const id = () => toHex(batch.take(16));
  await parsed(async () => {
    while (batch.left) {
      const channel = id();
      const head = { target: batch.uint(8), seq: batch.uint(8), ts: batch.uint(8), sender: id() };
      const bytes = joined(batch.take(1), ...Array.from({ length: 4 }, () => vector(readVector(batch))));
      await parsed(() => records.push([channel, { ...head, ...readPlaintext(new Reader(bytes)) }]));
    }
  });
  return records;
}
