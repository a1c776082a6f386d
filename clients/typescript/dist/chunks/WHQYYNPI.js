import {
  SavedRecords
} from "./JDAFKPUB.js";
import {
  mirror
} from "./A6KYZB4W.js";
import {
  mistake
} from "./JNFHIPCI.js";

// src/custom-store.ts
var LOGINS = "l/";
var CHATS = /^(c\/|inbox$)/;
var ALL = /^(?!l\/)/;
function replace(key) {
  const value = this[key];
  if (value instanceof Uint8Array) {
    return { $: "bytes", value: btoa(value.reduce((text, byte) => text + String.fromCharCode(byte), "")) };
  }
  if (value instanceof Map) return { $: "map", value: [...value] };
  return typeof value === "bigint" ? { $: "bigint", value: `${value}` } : value;
}
function revive(_, found) {
  if (found?.$ === "bytes") return Uint8Array.from(atob(found.value), (character) => character.charCodeAt(0));
  if (found?.$ === "map") return new Map(found.value.map(([key, to]) => [key, to ?? void 0]));
  return found?.$ === "bigint" ? BigInt(found.value) : found;
}
var Texts = class {
  all;
  #backend;
  /** Keys that are not written yet, including those of a write that has failed. */
  #changed = /* @__PURE__ */ new Set();
  #last = Promise.resolve();
  #next;
  #isClosed = false;
  constructor(backend, all) {
    this.#backend = backend;
    this.all = all;
  }
  /** Resolves when these changes and all earlier ones are durable. */
  write(changes) {
    for (const [key, value] of changes) {
      if (value === this.all.get(key)) continue;
      if (value === void 0) this.all.delete(key);
      else this.all.set(key, value);
      this.#changed.add(key);
    }
    const flush = () => this.#flush();
    return this.#next ??= this.#last = this.#last.then(flush, flush);
  }
  async #flush() {
    const keys = this.#changed;
    this.#next = void 0;
    if (!keys.size) return;
    if (this.#isClosed) throw mistake("the store is closed; close it after its client and after a logout");
    this.#changed = /* @__PURE__ */ new Set();
    try {
      await this.#backend.write([...keys].map((key) => [key, this.all.get(key)]));
    } catch (error) {
      for (const key of keys) this.#changed.add(key);
      throw error;
    }
  }
  async close() {
    if (this.#isClosed) return;
    try {
      await this.write([]);
    } finally {
      this.#isClosed = true;
      await this.#backend.close?.();
    }
  }
};
function loginsIn(texts, erase) {
  const set = (key, value) => void texts.write([[LOGINS + key, value]]).catch(() => {
  });
  const methods = {
    getItem: (key) => texts.all.get(LOGINS + key) ?? null,
    setItem(key, value) {
      storage[key] = true;
      set(key, value);
    },
    removeItem(key) {
      delete storage[key];
      set(key);
    }
  };
  const storage = Object.create(methods);
  for (const key of texts.all.keys()) if (key.startsWith(LOGINS)) storage[key.slice(LOGINS.length)] = true;
  const isOwner = (user) => (JSON.parse(texts.all.get("meta") ?? "{}").user ?? user) === user;
  return {
    storage,
    mirror,
    saved: () => texts.write([]),
    loggedOut: (user) => isOwner(user) && erase(ALL),
    ended: (user) => isOwner(user) && erase(CHATS),
    began: (user) => isOwner(user) || erase(CHATS)
  };
}
var encoded = ([key, value]) => [key, JSON.stringify(value, replace)];
function recordsIn(texts, holder, release) {
  const records = [...texts.all].filter(([key]) => !key.startsWith(LOGINS));
  const content = [new Map(records.map(([key, text]) => [key, JSON.parse(text, revive)]))];
  const disk = {
    read: async () => content.pop(),
    // once: the engine keeps what it needs
    async write(entries) {
      if (holder.erased === ALL) throw mistake("the user has logged out; close this client, and connect a new one");
      return texts.write(entries.filter(([key]) => !holder.erased?.test(key)).map(encoded));
    },
    close: release
  };
  return new SavedRecords(disk);
}
async function createStore(backend) {
  const texts = new Texts(backend, new Map(await backend.read()));
  let current;
  const open = () => {
    if (current) throw mistake("another client uses this store; close it first, or give each client its own store");
    const holder = {};
    const records = recordsIn(texts, holder, () => current === holder && (current = void 0));
    current = holder;
    return records;
  };
  const erase = (keys) => {
    if (current && current.erased !== ALL) current.erased = keys;
    const changes = [...texts.all.keys()].filter((key) => keys.test(key)).map((key) => [key, void 0]);
    texts.write(changes).catch(() => {
    });
  };
  const store = { kind: "throng-store", open, logins: loginsIn(texts, erase), close: () => texts.close() };
  return store;
}

export {
  createStore
};
