/** A store on top of whatever an app has: a file, a table in a database, the key-value storage of a phone. */

import type { Store } from "../api.js";
import { mistake } from "../base/errors.js";
import { mirror } from "../connection/gateways.js";
import type { Entry, Logins, Records } from "../engine/store.js";
import { type Disk, SavedRecords } from "./records.js";

/** A key with its new text. `undefined` deletes the key. */
export type StoreChange = readonly [key: string, value: string | undefined];

/**
 * Keeps texts by key, for one device. The texts include tokens and messages. Only one process may use them at a time.
 */
export interface StoreBackend {
  /** Returns all keys with their texts. Called once. */
  read(): Promise<Iterable<readonly [key: string, value: string]>>;
  /** Applies all changes or none, also in a crash, and resolves when they are durable. Calls never overlap. */
  write(changes: readonly StoreChange[]): Promise<void>;
  /** Called after the last write. */
  close?(): Promise<void> | void;
}

/** A store for `connect` and `Accounts`. It outlives its clients, and serves one at a time. */
export interface OpenStore extends Store {
  /** Waits for pending writes and closes the backend. Close the client first. A process may also exit without this. */
  close(): Promise<void>;
}

/** Prefix of the keys of `Accounts`. */
const LOGINS = "l/";
/** The keys of the list and its events, and all keys of a client. */
const CHATS = /^(c\/|inbox$)/;
const ALL = /^(?!l\/)/;

/** JSON has neither bytes nor maps nor big numbers. No record has a field `$` of its own. */
function replace(this: Record<string, unknown>, key: string): unknown {
  const value = this[key]; // before `toJSON` of a Buffer
  if (value instanceof Uint8Array) {
    return { $: "bytes", value: btoa(value.reduce((text, byte) => text + String.fromCharCode(byte), "")) };
  }
  if (value instanceof Map) return { $: "map", value: [...value] };
  return typeof value === "bigint" ? { $: "bigint", value: `${value}` } : value;
}

function revive(_: string, found: { $?: string; value: never } | null): unknown {
  if (found?.$ === "bytes") return Uint8Array.from(atob(found.value), (character) => character.charCodeAt(0));
  if (found?.$ === "map")
    return new Map((found.value as [unknown, unknown][]).map(([key, to]) => [key, to ?? undefined]));
  return found?.$ === "bigint" ? BigInt(found.value) : found;
}

/** The texts as they will be after all pending writes. Changes that arrive during a write share the next one. */
class Texts {
  readonly all: Map<string, string>;
  readonly #backend: StoreBackend;
  /** Keys that are not written yet, including those of a write that has failed. */
  #changed = new Set<string>();
  #last: Promise<void> = Promise.resolve();
  #next: Promise<void> | undefined;
  #isClosed = false;

  constructor(backend: StoreBackend, all: Map<string, string>) {
    this.#backend = backend;
    this.all = all;
  }

  /** Resolves when these changes and all earlier ones are durable. */
  write(changes: readonly StoreChange[]): Promise<void> {
    for (const [key, value] of changes) {
      if (value === this.all.get(key)) continue;
      if (value === undefined) this.all.delete(key);
      else this.all.set(key, value);
      this.#changed.add(key);
    }
    const flush = () => this.#flush();
    return (this.#next ??= this.#last = this.#last.then(flush, flush));
  }

  async #flush(): Promise<void> {
    const keys = this.#changed;
    this.#next = undefined;
    if (!keys.size) return;
    if (this.#isClosed) throw mistake("the store is closed; close it after its client and after a logout");
    this.#changed = new Set();
    try {
      await this.#backend.write([...keys].map((key) => [key, this.all.get(key)]));
    } catch (error) {
      for (const key of keys) this.#changed.add(key);
      throw error;
    }
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    try {
      await this.write([]);
    } finally {
      this.#isClosed = true;
      await this.#backend.close?.();
    }
  }
}

/** Web storage for `Accounts`, which lists its keys with `Object.keys`. */
function loginsIn(texts: Texts, erase: (keys: RegExp) => void): Logins {
  const set = (key: string, value?: string) => void texts.write([[LOGINS + key, value]]).catch(() => {}); // `saved` fails
  const methods = {
    getItem: (key: string) => texts.all.get(LOGINS + key) ?? null,
    setItem(key: string, value: string) {
      storage[key] = true;
      set(key, value);
    },
    removeItem(key: string) {
      delete storage[key];
      set(key);
    },
  };
  const storage = Object.create(methods);
  for (const key of texts.all.keys()) if (key.startsWith(LOGINS)) storage[key.slice(LOGINS.length)] = true;
  const isOwner = (user: string) => (JSON.parse(texts.all.get("meta") ?? "{}").user ?? user) === user;
  return {
    storage,
    mirror,
    saved: () => texts.write([]),
    loggedOut: (user) => isOwner(user) && erase(ALL),
    ended: (user) => isOwner(user) && erase(CHATS),
    began: (user) => isOwner(user) || erase(CHATS),
  };
}

const encoded = ([key, value]: Entry): StoreChange => [key, JSON.stringify(value, replace)];

/** A client that has the store open. It must not write again what was erased: that would leave parts of a list. */
interface Holder {
  erased?: RegExp;
}

/** Returns the records of a new client. */
function recordsIn(texts: Texts, holder: Holder, release: () => void): Records {
  const records = [...texts.all].filter(([key]) => !key.startsWith(LOGINS));
  // Parsed here, so that a damaged record stops `connect`: the engine would continue without its store.
  const content = [new Map(records.map(([key, text]) => [key, JSON.parse(text, revive)]))];
  const disk: Disk = {
    read: async () => content.pop()!, // once: the engine keeps what it needs
    async write(entries) {
      if (holder.erased === ALL) throw mistake("the user has logged out; close this client, and connect a new one");
      return texts.write(entries.filter(([key]) => !holder.erased?.test(key)).map(encoded));
    },
    close: release,
  };
  return new SavedRecords(disk);
}

/** Makes a store for the login, the unsent messages, the channel list, recent events and the positions of a bot. */
export async function createStore(backend: StoreBackend): Promise<OpenStore> {
  const texts = new Texts(backend, new Map(await backend.read()));
  let current: Holder | undefined;
  const open = () => {
    if (current) throw mistake("another client uses this store; close it first, or give each client its own store");
    const holder = {};
    const records = recordsIn(texts, holder, () => current === holder && (current = undefined));
    current = holder;
    return records;
  };
  const erase = (keys: RegExp) => {
    if (current && current.erased !== ALL) current.erased = keys;
    const changes = [...texts.all.keys()].filter((key) => keys.test(key)).map((key): StoreChange => [key, undefined]);
    texts.write(changes).catch(() => {}); // `saved` fails
  };
  const store = { kind: "throng-store", open, logins: loginsIn(texts, erase), close: () => texts.close() } as const;
  return store;
}
