/** What a device has decrypted. A message decrypts only once, so this is its history. */

import type { Reaction, Unreadable } from "../api.js";
import { isOn, numberIn, plain } from "../engine/changes.js";
import { decodeText, Reader, Writer } from "../wire/bytes.js";
import { type Attributes, numbered } from "../wire/frames.js";
import { Attribute, Kind } from "../wire/values.js";
import { MEMBER_EMOJI_MAX, MESSAGE_EMOJI_MAX, MESSAGES_CACHED, ROWS_AT_ONCE } from "./limits.js";
import { joined, readVector, vector } from "./suite.js";
import type { Changes, Vault } from "./vault.js";

/** What is encrypted (SPEC W-KEY-3). */
export interface Plaintext {
  readonly kind: number;
  readonly attributes: Attributes;
  readonly body: Uint8Array;
  /** The key of its envelope, and a tag for each user to whom it was sent. A deletion has neither. */
  readonly messageKey?: Uint8Array;
  readonly addressees?: Uint8Array;
}

/** A message or a change of one (SPEC W-KEY-14). */
export interface Entry extends Plaintext {
  /** The message that it is or changes. */
  readonly target: number;
  readonly seq: number;
  readonly ts: number;
  readonly sender: string;
  /** Set if it stands for an event that could not be read. */
  readonly failure?: Unreadable | undefined;
  /** What it becomes if this changed key is accepted. */
  readonly held?: { readonly user: string; readonly userKey: string; readonly plaintext: Plaintext } | undefined;
  /** That of its pending message, if this device has sent it. */
  readonly key?: string | undefined;
}

export const NOBODY = "0".repeat(32);
export const EMPTY = { attributes: new Map<number, Uint8Array>(), body: new Uint8Array() };

export function writePlaintext({ kind, attributes, body, messageKey, addressees }: Plaintext): Uint8Array {
  const head = new Writer();
  head.uint(1, kind);
  numbered.write(head, attributes);
  return joined(head.done(), vector(body), vector(messageKey), vector(addressees));
}

/** Throws if the bytes have another form. */
export const readPlaintext = (from: Reader): Plaintext => ({
  kind: from.uint(1),
  attributes: numbered.read(from, 0),
  body: readVector(from),
  messageKey: readVector(from),
  addressees: readVector(from),
});

export const emojiOf = ({ body }: Plaintext): string => decodeText(body.subarray(1));

/** Whether a reaction has the form of SPEC W-CHG-6, roughly: it must not be a text. */
export const isReaction = (plaintext: Plaintext): boolean =>
  plaintext.body[0]! <= 1 &&
  plaintext.body.length <= 65 &&
  // biome-ignore lint/suspicious/noMisleadingCharacterClass: The variation selector is meant to match by itself.
  /^(?=.*[^\0-\x7f])[\p{Emoji}\p{Emoji_Component}\p{ExtPict}\ufe0e]+$/u.test(emojiOf(plaintext));

/** Reads a plaintext. Undefined unless it agrees with what the server has acted on, and has the form of its kind. */
export function plaintextOf(bytes: Uint8Array, event: Plaintext): Plaintext | undefined {
  try {
    const found = readPlaintext(new Reader(bytes));
    for (const id of [Attribute.Target, Attribute.ReplyTo, Attribute.Thread]) numberIn(found.attributes, id);
    const agrees = (id: Attribute) => numberIn(found.attributes, id) === numberIn(event.attributes, id);
    const isValid =
      found.kind === Kind.Reaction ? isReaction(found) : found.kind !== Kind.Message || agrees(Attribute.Thread);
    return isValid && found.kind === event.kind && agrees(Attribute.Target) ? found : undefined;
  } catch {
    return undefined;
  }
}

/** Whether one record makes another one of the same message needless. */
function replaces(one: Entry, other: Entry): boolean {
  // A server that was restored from a backup gives a later message the same number.
  const succeeds = (a: Entry, b: Entry) => a.seq === a.target && a.ts > b.ts;
  if (succeeds(one, other) || succeeds(other, one)) return succeeds(one, other);
  const order = one.ts - other.ts || one.seq - other.seq;
  if (one.kind === Kind.Delete || other.kind === Kind.Delete) return one.kind === Kind.Delete;
  if (one.kind !== Kind.Reaction && other.kind !== Kind.Reaction) {
    const detail = ({ failure, held, body }: Entry) => (failure ? (held ? 2 : Math.sign(body.length)) : 3);
    return (order || detail(one) - detail(other)) >= 0;
  }
  return (
    one.kind === other.kind &&
    order >= 0 &&
    (!one.failure || !!other.failure) &&
    one.sender === other.sender &&
    plain(emojiOf(one)) === plain(emojiOf(other))
  );
}

/** The records of a message with another one. The order in which they arrive does not matter. */
export function withEntry(known: readonly Entry[], entry: Entry): readonly Entry[] {
  const kept = known.filter((other) => !replaces(entry, other));
  const reactions = kept.filter(
    ({ kind, sender, failure }) => kind === Kind.Reaction && sender === entry.sender && failure === entry.failure,
  );
  const isExcess = entry.kind === Kind.Reaction && reactions.length >= 4 * MEMBER_EMOJI_MAX; // removed ones have records too
  return isExcess || known.some((other) => replaces(other, entry))
    ? known
    : [...kept, entry].sort((a, b) => a.seq - b.seq);
}

/** The newest content of a message, or its deletion. */
export const contentOf = (entries: readonly Entry[]): Entry | undefined =>
  entries.find(({ kind }) => kind !== Kind.Reaction);

export const addedIn = (entries: readonly Entry[]): Entry[] =>
  entries.filter(({ kind, body, failure }) => kind === Kind.Reaction && !failure && isOn(body));

export function reactionsOf(entries: readonly Entry[], user: string): Reaction[] {
  const counts = new Map<string, Reaction>();
  for (const entry of addedIn(entries)) {
    const { emoji = emojiOf(entry), count = 0, own = false } = counts.get(plain(emojiOf(entry))) ?? {};
    counts.set(plain(emoji), { emoji, count: count + 1, own: own || entry.sender === user });
  }
  return [...counts.values()].slice(0, MESSAGE_EMOJI_MAX);
}

export const placeOf = (channel: string, target: number): string => `${channel}/${`${target}`.padStart(16, "0")}`;

export class History {
  /** By place. All changes pass through here, so it is never older than the vault. */
  readonly #cache = new Map<string, readonly Entry[]>();
  readonly #loading = new Map<string, Promise<readonly Entry[]>>();
  /** Whether a record was added since the archive has last looked. */
  hasNews = false;
  /** Counts the records that have come from other devices. */
  gained = 0;

  constructor(private readonly vault: Vault) {}

  /** The records of a message, oldest first. The same array stands for the same records. */
  async of(channel: string, target: number): Promise<readonly Entry[]> {
    const place = placeOf(channel, target);
    const known = this.#cache.get(place) ?? this.#loading.get(place);
    if (known) return known;
    const loading = this.vault.get<[Entry[]]>(`m/${place}`).then(([entries = []]) => this.#keep(place, entries));
    this.#loading.set(place, loading);
    return loading.finally(() => this.#loading.delete(place));
  }

  #keep(place: string, entries: readonly Entry[]): readonly Entry[] {
    this.#cache.delete(place);
    this.#cache.set(place, entries);
    if (this.#cache.size > MESSAGES_CACHED) this.#cache.delete(this.#cache.keys().next().value!);
    return entries;
  }

  /** Adds a record, and the rows for it to `changes`. */
  async add(changes: Changes, channel: string, entry: Entry, isArchived = false): Promise<void> {
    const [place, loaded] = [placeOf(channel, entry.target), await this.of(channel, entry.target)];
    const known = this.#cache.get(place) ?? loaded;
    const entries = withEntry(known, entry);
    if (entries === known) return;
    changes.set(`m/${place}`, this.#keep(place, entries));
    for (const { seq } of known.filter((other) => !entries.includes(other)))
      changes.set(`a/${place}/${seq}`, undefined);
    if (isArchived) this.gained++;
    if (isArchived || entry.failure) return;
    changes.set(`a/${place}/${entry.seq}`, entry);
    this.hasNews = true;
  }

  /** Writes rows that no one else keeps. After a failure, the next attempt must not find their records in the cache. */
  async write(changes: Changes): Promise<void> {
    await this.vault.write(changes).catch((error) => {
      for (const row of changes.keys()) this.#cache.delete(row.slice(2));
      throw error;
    });
  }

  /** The records of each message, by channel and number. */
  async *all(): AsyncGenerator<[channel: string, entries: readonly Entry[]]> {
    for (let rows, after; (rows = await this.vault.scan<Entry[]>("m/", after, ROWS_AT_ONCE)).length;) {
      for (const [key, entries] of rows) yield [key.split("/")[1]!, entries];
      after = rows.at(-1)![0];
    }
  }

  /** Makes the messages count that were sent under a key before it was accepted. */
  async release(user: string, userKey: string): Promise<void> {
    const changes: Changes = new Map();
    for await (const [channel, entries] of this.all())
      for (const { held, target, seq, ts } of entries)
        if (held?.user === user && held.userKey === userKey)
          await this.add(changes, channel, { ...held.plaintext, sender: user, target, seq, ts });
    await this.write(changes);
    this.gained += changes.size;
  }

  /** Marks records as not archived: all, or those of a channel after a message. */
  async archiveAgain(channel = "", seq = 0): Promise<void> {
    this.hasNews = true;
    for (
      let rows, after = `m/${channel && placeOf(channel, seq)}`;
      (rows = await this.vault.scan<Entry[]>(`m/${channel}`, after, ROWS_AT_ONCE)).length;
      after = rows.at(-1)![0]
    ) {
      const readable = rows.flatMap(([key, entries]) =>
        entries.flatMap((entry) => (entry.failure ? [] : [[`a${key.slice(1)}/${entry.seq}`, entry] as const])),
      );
      await this.vault.write(new Map(readable));
    }
  }

  /** Deletes the records of a channel's messages below a number. */
  async erase(channel: string, floor = Number.MAX_SAFE_INTEGER, tables = ["m", "a", "w"]): Promise<void> {
    const isGone = (place: string) => place.startsWith(channel) && place < placeOf(channel, floor);
    for (const table of floor > 1 ? tables : []) {
      const next = async () =>
        (await this.vault.scan(`${table}/${channel}/`, undefined, ROWS_AT_ONCE)).filter(([key]) =>
          isGone(key.slice(2)),
        );
      for (let rows; (rows = await next()).length;)
        await this.vault.write(new Map(rows.map(([key]) => [key, undefined])));
    }
    for (const place of tables.includes("m") ? this.#cache.keys() : []) if (isGone(place)) this.#cache.delete(place);
  }
}
