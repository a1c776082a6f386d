import {
  TABLE,
  settled
} from "../chunks/LGZPL6WX.js";
import {
  ChannelView,
  Source
} from "../chunks/BAPCD6MC.js";
import {
  sendFiles
} from "../chunks/7U2L6JHM.js";
import {
  checkId,
  checkIds,
  checkNumber,
  checkType,
  demand
} from "../chunks/46XYUH5D.js";
import {
  closed,
  failure,
  thrown
} from "../chunks/JNFHIPCI.js";

// src/uploads/saved.ts
var SAVED_BYTES_MAX = 512e6;
var CONTENT = "/content";
var isTooLarge = ({ file }) => (file?.size ?? 0) > SAVED_BYTES_MAX;
var Saved = class {
  #name;
  /** Releases the locks, by the keys of their files. */
  #held = /* @__PURE__ */ new Map();
  /** The newest states that are not on disk. */
  #unsaved = /* @__PURE__ */ new Map();
  /** The keys whose content is on disk. */
  #contents = /* @__PURE__ */ new Set();
  #writes = Promise.resolve();
  constructor(user) {
    this.#name = `throng-uploads-${user}`;
  }
  /** The files that no other tab has, in the order in which they were added. */
  async adopt() {
    const found = [];
    const takeAll = async () => {
      for (const key of await this.#use((table) => table.getAllKeys())) {
        if (key.endsWith(CONTENT) || this.#held.has(key) || !await this.#lock(key)) continue;
        const kept = await this.#use((table) => table.get(key));
        this.#contents.add(key);
        if (kept) found.push({ ...kept, file: await this.#use((table) => table.get(key + CONTENT)) });
        else this.#release(key);
      }
    };
    await this.#inTurn(() => navigator.locks.request(this.#name, takeAll));
    return found;
  }
  /** Stores all or none, so that a message does not come back with only some of its files. */
  put(files) {
    for (const kept of files) this.#unsaved.set(kept.key, kept);
    void this.#inTurn(async () => {
      const due = files.filter(({ key }) => this.#unsaved.has(key));
      if (!due.length) return;
      for (const { key } of due) if (!this.#held.has(key)) await this.#lock(key);
      await this.#use((table) => due.map((kept) => this.#write(table, kept))[0]);
      for (const kept of due) {
        this.#contents.add(kept.key);
        if (this.#unsaved.get(kept.key) === kept && (kept.result || !isTooLarge(kept))) this.#unsaved.delete(kept.key);
      }
    });
  }
  #write(table, kept) {
    const { key, channel, thread, file, asFile, described, resume, result, resultAt, message } = kept;
    if (file && !this.#contents.has(key)) table.put(isTooLarge(kept) ? new File([], file.name) : file, key + CONTENT);
    return table.put({ key, channel, thread, asFile, described, resume, result, resultAt, message }, key);
  }
  remove(keys) {
    for (const key of keys) this.#unsaved.delete(key);
    const erase = (table) => keys.flatMap((key) => [table.delete(key), table.delete(key + CONTENT)])[0];
    void this.#inTurn(() => this.#use(erase).finally(() => keys.forEach((key) => this.#release(key))));
  }
  /** Resolves when the changes so far have succeeded or failed. */
  get written() {
    return this.#writes;
  }
  get hasUnsaved() {
    return this.#unsaved.size > 0;
  }
  clear() {
    this.#unsaved.clear();
    return this.#inTurn(() => settled(indexedDB.deleteDatabase(this.#name)));
  }
  /** Leaves the files to the next outbox. */
  close() {
    void this.#inTurn(async () => {
      this.#unsaved.clear();
      for (const key of [...this.#held.keys()]) this.#release(key);
    });
  }
  #inTurn(task) {
    return this.#writes = this.#writes.then(task).then(() => {
    }, () => {
    });
  }
  /** Runs one transaction. The database is closed afterwards, so that no tab keeps another from deleting it. */
  async #use(ask) {
    const opening = indexedDB.open(this.#name);
    opening.onupgradeneeded = () => opening.result.createObjectStore(TABLE);
    const database = await settled(opening);
    return new Promise((resolve, reject) => {
      const transaction = database.transaction(TABLE, "readwrite");
      const request = ask(transaction.objectStore(TABLE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    }).finally(() => database.close());
  }
  /** Returns false if another tab has the lock. */
  #lock(key) {
    return new Promise((resolve, reject) => {
      const hold = (lock) => {
        resolve(!!lock);
        return lock && new Promise((release) => this.#held.set(key, release));
      };
      navigator.locks.request(`throng-upload-${key}`, { ifAvailable: true }, hold).catch(reject);
    });
  }
  #release(key) {
    this.#held.get(key)?.();
    this.#held.delete(key);
    this.#contents.delete(key);
  }
};

// src/uploads/outbox.ts
var WAITING_MAX = 1e3;
var RESULT_MS_MAX = 20 * 36e5;
var count = 0;
var newKey = () => `${Date.now()}-${`${count++}`.padStart(6, "0")}-${Math.random().toString(36).slice(2)}`;
var Files = class extends Source {
  #client;
  #options;
  #saved;
  constructor(client, options) {
    super([]);
    checkType(checkType(options, "options", "object").transfers, "transfers", "object");
    this.#client = client;
    this.#options = options;
    this.#saved = new Saved(checkId(options.user));
    client.state.subscribe(() => {
      if (this.#isClosed) this.#close();
      if (client.state.snapshot.status !== "online") return;
      for (const { key, error } of this.snapshot) if (error?.rule === "retry") this.restart(key);
    });
    void this.#saved.adopt().then((found) => this.#isClosed ? this.#close() : this.#start(found));
  }
  get #isClosed() {
    return this.#client.state.snapshot.status === "closed";
  }
  get hasUnsaved() {
    return this.#saved.hasUnsaved;
  }
  clear() {
    return this.#saved.clear();
  }
  add(to, file, options = {}) {
    const { channel, thread } = checkType(to, "destination", "object");
    const { asFile, described } = checkType(options, "options", "object");
    checkId(channel, "channel");
    checkNumber(thread ?? 0, "thread");
    if (!(checkType(file, "file", "object") instanceof Blob)) checkId(file.id, "file");
    if (this.#isClosed) throw closed();
    if (this.snapshot.length >= WAITING_MAX) throw thrown(failure("limit", "too many files are waiting", "give up"));
    const content = file instanceof Blob ? { file } : { file: void 0, result: file };
    const kept = { key: newKey(), channel, thread, asFile, described, ...content };
    this.#saved.put([kept]);
    this.#start([kept]);
    return kept.key;
  }
  send(keys, caption, options = {}) {
    demand(keys, "keys", Array.isArray(keys), "an array");
    const chosen = this.snapshot.filter(({ key, message: message2 }) => keys.includes(key) && !message2);
    const [first] = chosen;
    const isTogether = chosen.every(({ channel, thread }) => channel === first?.channel && thread === first.thread);
    demand(keys, "keys", first && isTogether && chosen.length === keys.length, "those of unsent files with one destination");
    const { replyTo, mentions = [] } = checkType(options, "options", "object");
    checkNumber(replyTo ?? 0, "replyTo");
    if (mentions !== "everyone") checkIds(mentions, "mentions");
    const message = { key: newKey(), caption: checkType(caption, "caption", "string"), options };
    this.#saved.put(chosen.map((entry) => ({ ...entry, message })));
    this.set(this.snapshot.map((entry) => chosen.includes(entry) ? { ...entry, message } : entry));
    this.#flush();
  }
  restart(key, options = {}) {
    const entry = this.snapshot.find((entry2) => entry2.key === key);
    if (!entry?.file) return;
    const { asFile = entry.asFile } = options;
    this.#abandon(entry);
    const resume = entry.error && asFile === entry.asFile ? entry.resume : void 0;
    const cleared = { prepared: void 0, result: void 0, error: void 0, progress: 0 };
    const fresh = { ...cleared, asFile, resume, end: new AbortController() };
    this.#record(entry, fresh);
    void this.#run({ ...entry, ...fresh }, entry.file);
  }
  remove(key) {
    const entry = this.snapshot.find((entry2) => entry2.key === key);
    if (!entry) return;
    this.#abandon(entry);
    this.#saved.remove([key]);
    this.set(this.snapshot.filter((other) => other.key !== key));
    this.#flush();
  }
  #start(files) {
    const entries = files.map((kept) => ({ ...kept, end: new AbortController(), progress: kept.result ? 1 : 0 }));
    this.set([...this.snapshot, ...entries]);
    for (const entry of entries) if (entry.file && !entry.result) void this.#run(entry, entry.file);
    this.#flush();
  }
  /** Changes an entry and returns it, unless it was removed or started again. */
  #update({ end }, changes) {
    const before = this.snapshot.find((entry) => entry.end === end);
    const after = before && { ...before, ...changes };
    if (after) this.set(this.snapshot.map((entry) => entry === before ? after : entry));
    return after && this.snapshot.find(({ key }) => key === after.key);
  }
  /** Like {@link #update}, for changes that must survive a reload. */
  #record(entry, changes) {
    const changed = this.#update(entry, changes);
    if (changed) this.#saved.put([changed]);
  }
  async #run(entry, file) {
    const { channel, asFile, described, end: { signal } } = entry;
    const { transfers, prepare } = this.#options;
    try {
      if (!await isReadable(file)) throw thrown(failure("unreadable", "the file is empty, a folder, or gone", "give up"));
      const prepared = prepare && !asFile && !described ? await prepare(file, signal) : { content: file, described };
      const { content, poster } = prepared;
      this.#update(entry, { prepared });
      const onProgress = (bytes) => this.#update(entry, { progress: bytes / content.size });
      const resuming = content === file && {
        resume: entry.resume,
        onResumable: (resume) => this.#record(entry, { resume })
      };
      const stored = await transfers.upload(channel, content, { asFile, signal, onProgress, ...resuming });
      const still = poster && await transfers.upload(channel, poster, { signal }).catch(() => void 0);
      const result = { ...stored, ...prepared.described, poster: still };
      if (signal.aborted) return this.#abandon({ ...entry, result });
      this.#record(entry, { result, resultAt: Date.now() });
      this.#flush();
    } catch (error) {
      this.#update(entry, { error });
    }
  }
  /** Sends the messages whose files are all uploaded. */
  #flush() {
    for (const entry of this.snapshot) if (entry.message && isStale(entry)) this.restart(entry.key);
    for (const key of new Set(this.snapshot.flatMap(({ message }) => message?.key ?? []))) {
      const entries = this.snapshot.filter(({ message }) => message?.key === key);
      if (!entries.length || entries.some(({ result }) => !result)) continue;
      this.set(this.snapshot.filter((entry) => !entries.includes(entry)));
      void this.#send(entries);
    }
  }
  /** The records stay until the outcome. After a reload, the sends have the same keys, by which the client knows them. */
  async #send(entries) {
    const { channel, thread, message } = entries[0];
    const { key, caption, options } = message;
    let number = 0;
    const call = ((name, ...args) => {
      if (name === "send") args[1] = `f${key}.${number++}`;
      return this.#client.call(name, ...args);
    });
    const files = entries.map(({ result }) => result);
    await this.#saved.written;
    const outcomes = await sendFiles(new ChannelView(channel, call), caption, files, { ...options, thread }).catch((error) => {
      console.error(error);
      return [];
    });
    if (!outcomes.some(isInterrupted)) this.#saved.remove(entries.map(({ key: key2 }) => key2));
  }
  #abandon({ channel, end, result }) {
    end.abort();
    if (result) this.#options.transfers.discard(channel, result).catch(() => {
    });
  }
  /** What is uploaded stays on the server, for the next outbox. */
  #close() {
    for (const { end } of this.snapshot) end.abort();
    this.set([]);
    this.#saved.close();
  }
};
var isStale = ({ result, resultAt = Infinity }) => !!result && Date.now() - resultAt > RESULT_MS_MAX;
var isInterrupted = (result) => result.outcome === "unknown" && ["closed", "signed_out"].includes(result.error.code);
var isReadable = (file) => file.slice(0, 1).arrayBuffer().then(({ byteLength }) => byteLength > 0, () => false);

// src/uploads/index.ts
var fileOutbox = (client, options) => new Files(client, options);
export {
  fileOutbox
};
