// src/node/index.ts
import { mkdir } from "node:fs/promises";
import { resolve } from "node:path";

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
  const open2 = () => {
    if (current) throw mistake("another client uses this store; close it first, or give each client its own store");
    const records = recordsIn(texts, () => current === records && (current = void 0));
    return current = records;
  };
  const store = { kind: "throng-store", open: open2, logins: loginsIn(texts), close: () => texts.close() };
  return store;
}

// src/node/journal.ts
import { createHash } from "node:crypto";
import { open, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
var SLACK_BYTES = 1024 * 1024;
var LINE_RECORDS = 100;
var CHECKSUM_LENGTH = 16;
var checksum = (json) => createHash("sha256").update(json).digest("hex").slice(0, CHECKSUM_LENGTH);
function lineOf(changes) {
  const json = JSON.stringify(changes);
  return Buffer.from(`${checksum(json)} ${json}
`);
}
var Journal = class {
  #folder;
  #path;
  #texts = /* @__PURE__ */ new Map();
  /** Undefined after a failed write, which may have left part of a line. */
  #file;
  /** Bytes that may be appended before the file is replaced. */
  #room = 0;
  constructor(folder) {
    this.#folder = folder;
    this.#path = join(folder, "journal");
  }
  async read() {
    const bytes = await readFile(this.#path).catch((error) => {
      if (error.code !== "ENOENT") throw error;
      return Buffer.alloc(0);
    });
    for (let at = 0, end; (end = bytes.indexOf("\n", at)) >= 0; at = end + 1) {
      const json = bytes.toString("utf8", at + CHECKSUM_LENGTH + 1, end);
      if (bytes.toString("utf8", at, at + CHECKSUM_LENGTH) === checksum(json)) this.#apply(JSON.parse(json));
      else if (end + 1 < bytes.length) {
        throw new Error(`${this.#path} is damaged at byte ${at}; delete the folder to start again as a new device`);
      }
    }
    await this.#replace();
    return this.#texts;
  }
  async write(changes) {
    this.#apply(changes);
    const line = lineOf(changes);
    this.#room -= line.length;
    if (!this.#file || this.#room < 0) return this.#replace();
    try {
      await this.#file.appendFile(line);
      await this.#file.datasync();
    } catch (error) {
      await this.close().catch(() => {
      });
      throw error;
    }
  }
  #apply(changes) {
    for (const [key, value] of changes) {
      if (typeof value === "string") this.#texts.set(key, value);
      else this.#texts.delete(key);
    }
  }
  async #replace() {
    await this.close();
    const next = `${this.#path}.new`;
    await rm(next, { force: true });
    const file = await open(next, "ax", 384);
    try {
      const records = [...this.#texts];
      for (let at = 0; at < records.length; at += LINE_RECORDS) {
        await file.appendFile(lineOf(records.slice(at, at + LINE_RECORDS)));
      }
      await file.appendFile(lineOf([]));
      await file.sync();
      await rename(next, this.#path);
      await this.#syncFolder();
      this.#room = (await file.stat()).size + SLACK_BYTES;
      this.#file = file;
    } catch (error) {
      await file.close();
      throw error;
    }
  }
  async #syncFolder() {
    if (process.platform === "win32") return;
    const folder = await open(this.#folder, "r");
    await folder.sync().finally(() => folder.close());
  }
  async close() {
    const file = this.#file;
    this.#file = void 0;
    await file?.close();
  }
};

// src/node/lock.ts
import { createHash as createHash2, randomBytes } from "node:crypto";
import { readdir, realpath, rm as rm2, symlink } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join as join2 } from "node:path";
var PREFIX = "lock-";
var inUse = (folder) => mistake(`another process uses the store ${folder}; stop it, or choose another folder`);
var listen = (path) => new Promise((resolve2, reject) => {
  const server = createServer((socket) => socket.destroy()).unref();
  server.on("error", reject).listen({ path, exclusive: true }, () => resolve2(server));
});
var isAlive = (path) => new Promise((resolve2) => {
  const socket = connect(path, () => (socket.destroy(), resolve2(true)));
  socket.on("error", ({ code }) => resolve2(code !== "ECONNREFUSED" && code !== "ENOENT"));
});
async function lock(folder) {
  if (process.platform === "win32") return lockByPipe(folder);
  const own = PREFIX + randomBytes(8).toString("hex");
  const isLong = Buffer.byteLength(join2(folder, own)) > 103;
  const short = isLong ? join2(tmpdir(), own) : folder;
  if (isLong) await symlink(folder, short);
  let server;
  const unlock = async () => {
    server?.close();
    await rm2(join2(folder, own), { force: true });
  };
  try {
    server = await listen(join2(short, own));
    const names = (await readdir(folder)).filter((name) => name.startsWith(PREFIX));
    if (!names.includes(own)) throw inUse(folder);
    for (const name of names.filter((name2) => name2 !== own)) {
      if (await isAlive(join2(short, name))) throw inUse(folder);
      await rm2(join2(folder, name), { force: true });
    }
    return unlock;
  } catch (error) {
    await unlock();
    throw error;
  } finally {
    if (isLong) await rm2(short);
  }
}
async function lockByPipe(folder) {
  const name = createHash2("sha256").update(await realpath(folder)).digest("hex");
  const server = await listen(`\\\\.\\pipe\\throng-${name}`).catch(() => Promise.reject(inUse(folder)));
  return async () => void server.close();
}

// src/node/index.ts
async function fileStore(folder) {
  folder = resolve(folder);
  await mkdir(folder, { recursive: true, mode: 448 });
  const unlock = await lock(folder);
  const journal = new Journal(folder);
  const close = () => journal.close().finally(unlock);
  try {
    return await createStore({ read: () => journal.read(), write: (changes) => journal.write(changes), close });
  } catch (error) {
    await close();
    throw error;
  }
}
export {
  fileStore
};
