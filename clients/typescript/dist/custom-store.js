// src/errors.ts
var failure = (code, message, rule = "retry", retryAfterMs = 0) => ({
  name: "ThrongError",
  code,
  message: `${code}: ${message}`,
  rule,
  retryAfterMs
});
var thrown = (from) => Object.assign(new Error(from.message), from);
var MISCONFIGURED = "misconfigured";
var mistake = (message) => thrown(failure(MISCONFIGURED, message, "give up"));

// src/records.ts
var SAVED_EVENTS = 50;
var SAVE_MS = 500;
var SavedRecords = class {
  kind = "throng-store";
  share;
  #disk;
  #changed = /* @__PURE__ */ new Map();
  #timer;
  #isClosed = false;
  constructor(disk, share) {
    this.#disk = disk;
    this.share = share;
  }
  async load() {
    const records = await this.#disk.read();
    if (!this.#isClosed) globalThis.document?.addEventListener("visibilitychange", this.#saveAll);
    return (engine) => restore(engine, records);
  }
  change(key, value) {
    this.#changed.set(key, value);
    if (this.#isClosed) return;
    if (isSend(key)) void this.#save([...this.#changed].filter(([other]) => other === "meta" || isSend(other)));
    else this.#timer ??= setTimeout(this.#saveAll, SAVE_MS);
  }
  write(entries) {
    return this.#disk.write(entries.map(pack), true);
  }
  #saveAll = () => {
    clearTimeout(this.#timer);
    this.#timer = void 0;
    return this.#save([...this.#changed]);
  };
  async #save(entries) {
    for (const [key] of entries) this.#changed.delete(key);
    try {
      await this.#disk.write(entries.map(pack), false);
    } catch {
      for (const [key, value] of entries) if (!this.#changed.has(key)) this.#changed.set(key, value);
    }
  }
  async close(isOwner) {
    this.#isClosed = true;
    globalThis.document?.removeEventListener("visibilitychange", this.#saveAll);
    clearTimeout(this.#timer);
    if (isOwner) await this.#saveAll();
    this.#disk.close();
  }
};
var isSend = (key) => key.startsWith("s/");
function pack([key, value]) {
  if (!value || !key.startsWith("c/")) return [key, value];
  const { class: kind, peer, moved, names, mark, line } = value;
  const facts = { class: kind, peer, moved, names, mark };
  return [key, moved ? { facts, line: { ...line, events: line.events.slice(-SAVED_EVENTS) } } : void 0];
}
function restore(engine, records) {
  Object.assign(engine.meta, records.get("meta"));
  Object.assign(engine.inbox, records.get("inbox"));
  for (const [key, { facts, line }] of under(records, "c/")) {
    const chan = engine.channel(key.slice(2));
    Object.assign(chan, facts);
    Object.assign(chan.line, line);
  }
  for (const [key, value] of under(records, "b/")) engine.botRecords.set(key.slice(2), value);
  for (const send of sendsIn(records)) engine.sender.enqueue(engine.channel(send.channel), send);
}
var under = (records, prefix) => [...records].filter(([key]) => key.startsWith(prefix));
var sendsIn = (records) => under(records, "s/").map(([, send]) => revive(send)).sort((a, b) => a.id - b.id || a.time - b.time);
function revive(send) {
  const tried = send.state !== "new";
  const state = send.error || !tried ? send.state : "ready";
  return { ...send, type: send.type ?? 0 /* Message */, state, tried, hidden: false };
}

// src/custom-store.ts
var LOGINS = "l/";
function replace(key) {
  const value = this[key];
  if (value instanceof Uint8Array) {
    return { $: "bytes", value: btoa(value.reduce((text, byte) => text + String.fromCharCode(byte), "")) };
  }
  if (value instanceof Map) return { $: "map", value: [...value] };
  return typeof value === "bigint" ? { $: "bigint", value: `${value}` } : value;
}
function revive2(_, found) {
  if (found?.$ === "bytes") return Uint8Array.from(atob(found.value), (character) => character.charCodeAt(0));
  if (found?.$ === "map") return new Map(found.value);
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
function loginsIn(texts) {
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
  return { storage, saved: () => texts.write([]) };
}
var encoded = ([key, value]) => [key, JSON.stringify(value, replace)];
function recordsIn(texts, release) {
  const records = [...texts.all].filter(([key]) => !key.startsWith(LOGINS));
  const content = [new Map(records.map(([key, text]) => [key, JSON.parse(text, revive2)]))];
  const disk = {
    read: async () => content.pop(),
    // once: the engine keeps what it needs
    write: (entries) => texts.write(entries.map(encoded)),
    close: release
  };
  return new SavedRecords(disk);
}
async function createStore(backend) {
  const texts = new Texts(backend, new Map(await backend.read()));
  let current;
  const open = () => {
    if (current) throw mistake("another client uses this store; close it first, or give each client its own store");
    const records = recordsIn(texts, () => current === records && (current = void 0));
    return current = records;
  };
  const store = { kind: "throng-store", open, logins: loginsIn(texts), close: () => texts.close() };
  return store;
}
export {
  createStore
};
