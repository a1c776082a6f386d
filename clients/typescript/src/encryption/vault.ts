/**
 * Where a device keeps its private keys and the plaintext.
 *
 *     d          the device         c/CHANNEL   its cursor and ratchets       m/CHANNEL/SEQ   the records of a message
 *     u/USER     a trusted key      g/CHANNEL   the rest of its group         a/CHANNEL/SEQ   those that are not archived
 *     owner      who may write      o/CHANNEL   its unsent messages           x               the time of the last expiry
 *     l          how to read what is archived just after the enrollment       s               archived bytes, by sender
 *     n/NAME     its users          t/CHANNEL   changes of its readers        w/CHANNEL/SEQ   a missed event
 *     p/CHANNEL  its other user     e/CHANNEL   the leaves of its last tree   b/CHANNEL       its users, by member number
 */

import { Database, settled } from "../base/database.js";
import { closed } from "../base/errors.js";
import type { Engine } from "../engine/engine.js";
import { decodeText } from "../wire/bytes.js";
import { Kind } from "../wire/values.js";
import type { Outbox } from "./chat.js";

/** Rows to write. Undefined deletes one. */
export type Changes = Map<string, unknown>;

export interface Vault {
  /** Reads rows at one moment. */
  get<T extends unknown[]>(...keys: string[]): Promise<Partial<T>>;
  /** Up to `limit` rows with this prefix and a key above `after`, in the order of their keys. */
  scan<T>(prefix: string, after?: string, limit?: number): Promise<[key: string, value: T][]>;
  /**
   * Makes all changes or none, after those of earlier calls. Without `isStrict`, a crash of the system may lose them.
   */
  write(changes: Changes, isStrict?: boolean): Promise<void>;
  close(): void;
}

const TABLE = "rows";

export const vaultName = (user: string): string => `throng-keys-${user}`;

/**
 * A vault in IndexedDB. Opening it takes it from the tab that had it, which may be frozen. A reader's changes are
 * dropped.
 */
export async function browserVault(user: string, isReader = false, onErased?: () => void): Promise<Vault> {
  const opening = indexedDB.open(vaultName(user));
  opening.onupgradeneeded = () => (isReader ? opening.transaction!.abort() : opening.result.createObjectStore(TABLE));
  const database = new Database(await settled(opening), onErased);
  const owner = Math.random();
  if (!isReader) await database.use((rows) => settled(rows.put(owner, "owner")), "readwrite");
  const write = (rows: IDBObjectStore, changes: Changes) =>
    new Promise<void>((resolve, reject) => {
      const [{ transaction }, found] = [rows, rows.get("owner")];
      found.onsuccess = () => found.result === owner || transaction.abort();
      for (const [key, value] of changes) void (value === undefined ? rows.delete(key) : rows.put(value, key));
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(transaction.error ?? closed("another tab has the keys"));
    });
  return {
    get: (...keys) => database.use((rows) => Promise.all(keys.map((key) => settled(rows.get(key))))) as never,
    async scan(prefix, after = prefix, limit) {
      const range = IDBKeyRange.bound(after, `${prefix}~`, true);
      const [keys, values] = await database.use((rows) =>
        Promise.all([settled(rows.getAllKeys(range, limit)), settled(rows.getAll(range, limit))]),
      );
      return keys.map((key, at) => [key as string, values[at]]);
    },
    async write(changes, isStrict) {
      if (!isReader) await database.use((rows) => write(rows, changes), "readwrite", isStrict);
    },
    close: () => database.close(),
  };
}

/** A vault among the records of any other store, or in memory without one. */
export function storeVault({ store, botRecords: rows }: Engine): Vault {
  const own = (key: string) => `keys/${key}`;
  return {
    get: async (...keys) => keys.map((key) => structuredClone(rows.get(own(key)))) as never,
    async scan(prefix, after = prefix, limit) {
      const keys = [...rows.keys()].filter((key) => key.startsWith(own(prefix)) && key > own(after));
      return keys
        .sort()
        .slice(0, limit)
        .map((key) => [key.slice(own("").length), rows.get(key) as never]);
    },
    async write(changes) {
      for (const [key, value] of changes)
        void (value === undefined ? rows.delete(own(key)) : rows.set(own(key), structuredClone(value)));
      await store?.write([...changes].map(([key, value]) => [`b/${own(key)}`, value]));
    },
    close() {},
  };
}

/** The texts in all outboxes. */
export async function unsentIn(vault: Vault): Promise<{ channel: string; text: string }[]> {
  return (await vault.scan<Outbox>("o/")).flatMap(([key, { unsent }]) =>
    unsent
      .filter(({ kind }) => kind !== Kind.Reaction)
      .map(({ body }) => ({ channel: key.slice(2), text: decodeText(body) })),
  );
}
