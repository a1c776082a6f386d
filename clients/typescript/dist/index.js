// src/database.ts
var TABLE = "records";
var FORMAT = 3;
var RETIRED = 2 ** 30;
var nameOf = (device2) => `throng-${device2}`;
var settled = (request2) => new Promise((resolve, reject) => {
  request2.onsuccess = () => resolve(request2.result);
  request2.onerror = () => reject(request2.error);
});
async function open(device2, version = FORMAT) {
  const opening = indexedDB.open(nameOf(device2), version);
  opening.onupgradeneeded = ({ oldVersion }) => {
    if (!oldVersion) return void opening.result.createObjectStore(TABLE);
    const table = opening.transaction.objectStore(TABLE);
    table.delete("inbox");
    table.delete(IDBKeyRange.bound("c/", "c0"));
  };
  return settled(opening);
}

// src/wire/codes.ts
var RULES = ["retry", "retry", "reauthenticate", "give up"];
var publicRule = (rule2) => RULES[rule2];
var LABELS = [
  "body_too_large",
  "unsupported",
  "not_found",
  "conflict",
  "unknown_outcome",
  "too_many_inflight",
  "limit",
  "stale_epoch",
  "forbidden",
  "no_target",
  "unchanged"
];
var labelOf = (code) => LABELS[code - 60 /* BODY_TOO_LARGE */] ?? `code_${code}`;
var UNDONE = [41 /* BUSY */, 42 /* RATE_LIMITED */, 43 /* OUT_OF_ORDER */, 65 /* TOO_MANY_INFLIGHT */];
var isOutcomeOpen = (code) => !UNDONE.includes(code);
var REAUTHENTICATE = [20 /* AUTH_REQUIRED */, 21 /* TOKEN_INVALID */, 22 /* TOKEN_EXPIRED */];
var GIVE_UP = [
  0 /* NORMAL */,
  2 /* PROTOCOL */,
  3 /* BAD_UTF8 */,
  4 /* FRAME_TOO_LARGE */,
  5 /* VERSION */,
  11 /* REPLACED */,
  23 /* ALREADY_AUTHENTICATED */
];
function ruleOf(code) {
  if (REAUTHENTICATE.includes(code)) return 2 /* Reauthenticate */;
  const isFinal = GIVE_UP.includes(code) || LABELS[code - 60 /* BODY_TOO_LARGE */] && code !== 65 /* TOO_MANY_INFLIGHT */;
  return isFinal ? 3 /* GiveUp */ : 1 /* Resume */;
}
var OF_PROTOCOL = [1002 /* Protocol */, 1007 /* BadData */, 1009 /* TooLarge */];
function codeOfWebSocket(code) {
  if (code >= 4e3 /* Private */) return code - 4e3 /* Private */;
  return OF_PROTOCOL.includes(code) ? 2 /* PROTOCOL */ : 1 /* GOING_AWAY */;
}

// src/errors.ts
var failure = (code, message, rule2 = "retry", retryAfterMs = 0) => ({
  name: "ThrongError",
  code,
  message: `${code}: ${message}`,
  rule: rule2,
  retryAfterMs
});
var refusal = (frame) => failure(labelOf(frame.code), frame.detail || "the server refused this", publicRule(frame.rule), frame.retryAfterMs);
var thrown = (from) => Object.assign(new Error(from.message), from);
var MISCONFIGURED = "misconfigured";
var mistake = (message) => thrown(failure(MISCONFIGURED, message, "give up"));

// src/wire/values.ts
var EVERYONE = 0;
var ROLES = ["member", "owner", "admin", "reader"];
var bitsOf = (value, mask) => (value & mask) / (mask & -mask);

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
  const { class: kind2, peer, moved, names, mark, line } = value;
  const facts = { class: kind2, peer, moved, names, mark };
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
var inherit = (records) => sendsIn(records).map((send) => {
  const device2 = records.get("meta")?.device;
  const error = failure("unknown_outcome", "the login ended before the server answered", "give up");
  return [`s/${send.key}`, send.error || !send.tried ? send : { ...send, device: device2, state: "unknown", error }];
});
function revive(send) {
  const tried = send.state !== "new";
  const state = send.error || !tried ? send.state : "ready";
  return { ...send, type: send.type ?? 0 /* Message */, state, tried, hidden: false };
}

// src/tabs.ts
var SHARED = ["user", "state", "channels", "invisible"];
var ANSWER_MS = 5e3;
var Tabs = class {
  #tab = Math.random().toString(36).slice(2);
  #broadcast;
  #calls = /* @__PURE__ */ new Map();
  #last = 0;
  /** The channels that this tab shows. */
  #shown = /* @__PURE__ */ new Map();
  /** In the leading tab: the engine, and the channels that other tabs show. */
  #engine;
  #others = /* @__PURE__ */ new Map();
  /** The newest values of {@link SHARED}, for tabs that arrive later. */
  #shared = /* @__PURE__ */ new Map();
  /** Names the engine that this tab knows of: the leading tab, and how often it has taken the lead. */
  #leader = "";
  #leads = 0;
  #end = new AbortController();
  #timer;
  #name;
  #start;
  #emit;
  constructor(name, start, emit) {
    this.#name = name;
    this.#start = start;
    this.#emit = emit;
    this.#broadcast = new BroadcastChannel(name);
    this.#broadcast.onmessage = ({ data }) => this.#receive(data);
    void this.#hold(`${name}-${this.#tab}`, {}, this.#probe);
    void this.#queue();
    globalThis.document?.addEventListener("visibilitychange", this.#probe);
  }
  call(name, args) {
    if (name === "watch") {
      this.#watch(this.#shown, args);
      return this.#deliver(name, args);
    }
    return new Promise((resolve, reject) => {
      const number2 = ++this.#last;
      this.#calls.set(number2, { name, args, resolve, reject });
      this.#issue(number2);
    });
  }
  async close() {
    globalThis.document?.removeEventListener("visibilitychange", this.#probe);
    clearTimeout(this.#timer);
    const engine = this.#engine;
    this.#engine = void 0;
    for (const { reject } of this.#calls.values()) reject(thrown(failure("closed", "the client was closed", "give up")));
    this.#calls.clear();
    await engine?.close();
    this.#leader = "";
    this.#end.abort();
    this.#broadcast.close();
    this.#emit("state", { status: "closed", reason: "the client was closed" });
  }
  #post(message) {
    this.#broadcast.postMessage(message);
  }
  /** Holds a lock until the end, or until another tab steals it. */
  #hold(name, options, held) {
    const { signal } = this.#end;
    return navigator.locks.request(name, options.steal ? options : { signal, ...options }, () => {
      held();
      return new Promise((resolve) => signal.addEventListener("abort", () => resolve()));
    }).catch(() => {
    });
  }
  /** Waits for the lead, and waits again after it was stolen. */
  async #queue(steal = false) {
    await this.#hold(this.#name, { steal }, () => this.#lead());
    if (this.#end.signal.aborted || !this.#engine) return;
    const engine = this.#engine;
    this.#engine = void 0;
    this.#others.clear();
    void engine.close(false);
    this.#probe();
    void this.#queue();
  }
  #lead() {
    clearTimeout(this.#timer);
    this.#leader = `${this.#tab}/${++this.#leads}`;
    const engine = this.#start((...update) => {
      if (engine !== this.#engine) return;
      this.#emit(...update);
      if (SHARED.includes(update[0])) this.#shared.set(update[0], update);
      if (this.#others.size) this.#post({ type: "emit", update });
    });
    this.#engine = engine;
    this.#shared.clear();
    this.#post({ type: "lead", leader: this.#leader });
    this.#repeat();
  }
  /** Does everything again that a new engine has to know. */
  #repeat() {
    for (const [id2, count] of this.#shown) void this.#deliver("watch", [id2, count]);
    for (const number2 of this.#calls.keys()) this.#issue(number2);
  }
  #issue(number2) {
    const open2 = this.#calls.get(number2);
    const engine = this.#engine;
    const done = (settle) => (value) => {
      if (engine === this.#engine && this.#calls.delete(number2)) settle(value);
    };
    if (engine) engine.call(open2.name, open2.args).then(done(open2.resolve), done(open2.reject));
    else if (this.#leader) this.#post({ type: "call", tab: this.#tab, number: number2, name: open2.name, args: open2.args });
  }
  /** Makes a call without an answer. */
  async #deliver(name, args) {
    if (this.#engine) await this.#engine.call(name, args);
    else if (this.#leader) this.#post({ type: "call", tab: this.#tab, number: 0, name, args });
  }
  #watch(counts, [id2, change2]) {
    const count = (counts.get(id2) ?? 0) + change2;
    if (count) counts.set(id2, count);
    else counts.delete(id2);
  }
  #receive(message) {
    if (message.type === "lead") {
      clearTimeout(this.#timer);
      if (this.#engine || message.leader === this.#leader) return;
      this.#leader = message.leader;
      if (message.tab !== this.#tab) this.#post({ type: "hello", tab: this.#tab });
      this.#repeat();
    } else if (message.type === "emit" && !this.#engine) {
      this.#emit(...message.update);
    } else if (message.type === "done" && message.tab === this.#tab) {
      const open2 = this.#calls.get(message.number);
      this.#calls.delete(message.number);
      if (message.error) open2?.reject(thrown(message.error));
      else open2?.resolve(message.value);
    } else if (this.#engine) {
      this.#serve(this.#engine, message);
    }
  }
  #serve(engine, message) {
    if (message.type === "hello") {
      this.#register(engine, message.tab);
      this.#post({ type: "lead", leader: this.#leader, tab: message.tab });
      for (const update of this.#shared.values()) this.#post({ type: "emit", update });
    } else if (message.type === "call") {
      const { tab, number: number2, name, args } = message;
      if (name === "watch") this.#watch(this.#register(engine, tab), args);
      const done = (answer) => {
        if (engine === this.#engine) this.#post({ type: "done", tab, number: number2, ...answer });
      };
      engine.call(name, args).then(
        (value) => done({ value }),
        ({ name: name2, code, message: message2, rule: rule2, retryAfterMs }) => done({ error: { name: name2, code, message: message2, rule: rule2, retryAfterMs } })
      );
    }
  }
  /** Notes a tab, until its lock is free. */
  #register(engine, tab) {
    const known = this.#others.get(tab);
    if (known) return known;
    const shown2 = /* @__PURE__ */ new Map();
    this.#others.set(tab, shown2);
    void navigator.locks.request(`${this.#name}-${tab}`, { signal: this.#end.signal }, () => {
      this.#others.delete(tab);
      if (engine === this.#engine) for (const [id2, count] of shown2) engine.watch(id2, -count);
    }).catch(() => {
    });
    return shown2;
  }
  /** Someone looks at this tab: make sure that the engine's tab is not frozen. */
  #probe = () => {
    clearTimeout(this.#timer);
    if (this.#engine || this.#end.signal.aborted) return;
    this.#post({ type: "hello", tab: this.#tab });
    if (globalThis.document?.visibilityState === "hidden") return;
    this.#timer = setTimeout(() => void this.#queue(true), ANSWER_MS);
  };
};

// src/browser-store.ts
async function read(database) {
  const table = database.transaction(TABLE).objectStore(TABLE);
  const [keys, values] = await Promise.all([settled(table.getAllKeys()), settled(table.getAll())]);
  return new Map(keys.map((key, at) => [key, values[at]]));
}
var IndexedRecords = class {
  #database;
  #device;
  #before;
  constructor(device2, before) {
    this.#device = device2;
    this.#before = before;
  }
  async read() {
    this.#database = await open(this.#device);
    this.#database.onversionchange = () => this.close();
    const records = await read(this.#database);
    for (const device2 of this.#before) {
      const note = `from/${device2}`;
      const isTaken = records.has(note) || await this.#adopt(device2, note).catch(() => false);
      if (isTaken) indexedDB.deleteDatabase(nameOf(device2));
    }
    return read(this.#database);
  }
  /**
   * Takes over the unsent messages of an earlier device. The note prevents that a crash before their deletion there
   * sends them twice.
   */
  async #adopt(device2, note) {
    const database = await open(device2, RETIRED);
    const entries = inherit(await read(database));
    database.close();
    if (!this.#database) return false;
    await this.write([...entries, [note, true]], true);
    return true;
  }
  write(entries, isStrict) {
    return new Promise((resolve, reject) => {
      if (!this.#database) return resolve();
      const change2 = this.#database.transaction(TABLE, "readwrite", { durability: isStrict ? "strict" : "relaxed" });
      change2.oncomplete = () => resolve();
      change2.onabort = () => reject(change2.error);
      const table = change2.objectStore(TABLE);
      for (const [key, value] of entries) void (value === void 0 ? table.delete(key) : table.put(value, key));
      change2.commit();
    });
  }
  close() {
    this.#database?.close();
    this.#database = void 0;
  }
};
function browserStore(owner) {
  const { device: device2, before } = typeof owner === "string" ? { device: owner, before: [] } : owner;
  if (!globalThis.indexedDB) return void 0;
  const share = (start, emit) => new Tabs(nameOf(device2), start, emit);
  return new SavedRecords(new IndexedRecords(device2, before), globalThis.navigator?.locks && share);
}

// src/activity.ts
var PRESENCE = "presence";
var WATCHED_MAX = 200;
var TYPING_MS = 3e3;
var TYPING_MS_MAX = 12e3;
function withStates(before, users) {
  const known = new Map(before);
  for (const { user, status, lastActiveAt } of users) {
    if (status !== "unknown") known.set(user, { isOnline: status === "online", lastActiveAt, asOf: Date.now() });
  }
  return known;
}
var Activity = class {
  #host;
  /** Number of screens that show who is online, by the key that they watch. */
  #watchers = /* @__PURE__ */ new Map();
  #known = /* @__PURE__ */ new Map();
  /** The fields of PRESENCE. All requests share them, so that a repeated one cannot restore an earlier choice. */
  #wanted = {};
  /** Whether the flag was ever set by a call. AUTH may have been in flight then, so each session gets it again. */
  #isSwitched = false;
  /** What the last PRESENCE contained, and the session that has it. */
  #asked = "";
  #session;
  /** When the server last learned that the user is typing. Missing: not since the last message. */
  #typedAt = /* @__PURE__ */ new Map();
  /** Until nobody is typing any more. */
  #timers = /* @__PURE__ */ new Map();
  constructor(host) {
    this.#host = host;
  }
  /** More or fewer screens show who is online. */
  watch(key, change2) {
    const count = (this.#watchers.get(key) ?? 0) + change2;
    if (count) this.#watchers.set(key, count);
    else this.#watchers.delete(key);
    this.#host.emit("presence", this.#known);
  }
  setInvisible(isInvisible) {
    this.#host.connection.invisible = isInvisible;
    this.#isSwitched = true;
  }
  /** Chosen people, then those at the top of the list. The server shows only those who have accepted their channel. */
  #watched(listed) {
    if (!this.#watchers.size) return [];
    const accepted = listed.filter(({ mark }) => mark?.userSeq && !(mark.state & 128 /* Awaited */));
    const peers = accepted.flatMap(({ peer }) => peer ?? []);
    const chosen = new Set([...this.#watchers.keys()].flatMap((key) => key.split(",").slice(1)));
    const recent = this.#watchers.has(PRESENCE) ? peers : [];
    return [.../* @__PURE__ */ new Set([...peers.filter((peer) => chosen.has(peer)), ...recent])].slice(0, WATCHED_MAX);
  }
  /** Sends the watch list and the flag `invisible` if the session does not have them. */
  update(listed) {
    const { welcome: session, invisible: isInvisible } = this.#host.connection;
    if (isInvisible !== this.#wanted.invisible) this.#host.emit("invisible", this.#wanted.invisible = isInvisible);
    if (!session) return;
    const users = this.#watched(listed);
    const asked = [...users].sort().join() + (this.#isSwitched ? isInvisible : "");
    if (asked === (session === this.#session ? this.#asked : "")) return;
    this.#asked = asked;
    this.#session = session;
    const fields = Object.assign(this.#wanted, { invisible: isInvisible, users });
    this.#host.ask("PRESENCE", fields, false).then((answer) => this.#learn(answer), () => {
    });
  }
  /** Takes what the server reports without a request. Returns false for other frames. */
  take(frame) {
    if (frame.name === "TYPING_UPDATE") this.#type(this.#host.channel(frame.channel), frame.members);
    else if (frame.name === "SEEN_BY") this.#see(this.#host.channel(frame.channel), frame.marks);
    else if (frame.name === "PRESENCE_UPDATE" && frame.change) this.#learn(frame);
    else return false;
    return true;
  }
  #learn({ users }) {
    this.#host.emit("presence", this.#known = withStates(this.#known, users));
  }
  #type(chan, members) {
    chan.typing = members;
    clearTimeout(this.#timers.get(chan));
    if (members.length) this.#timers.set(chan, setTimeout(() => this.#type(chan, []), TYPING_MS_MAX));
    this.#host.load(chan);
  }
  #see(chan, marks) {
    const seen = chan.seen ??= /* @__PURE__ */ new Map();
    for (const { member, read: read4, received } of marks) {
      const [before, arrived] = seen.get(member) ?? [0, 0];
      seen.set(member, [Math.max(read4, before), Math.max(received, arrived)]);
    }
    const touch = () => this.#host.touch(chan);
    if (marks.some(({ member }) => !chan.names.has(member))) this.#host.members(chan.id).then(touch, () => {
    });
    touch();
  }
  /** The user is typing, or has discarded the text. */
  typing(chan, isTyping) {
    const now = Date.now();
    const before = this.#typedAt.get(chan);
    if (isTyping ? now - (before ?? 0) < TYPING_MS : !before) return;
    if (isTyping) this.#typedAt.set(chan, now);
    else this.#typedAt.delete(chan);
    this.#host.connection.send("TYPING", { channel: chan.id, stopped: !isTyping });
  }
  /** The user has sent a message, which ends the typing for the server as well. */
  sent(chan) {
    this.#typedAt.delete(chan);
  }
  close() {
    for (const timer of this.#timers.values()) clearTimeout(timer);
  }
};

// src/wire/bytes.ts
var UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
var LOOSE_UTF8 = new TextDecoder("utf-8", { ignoreBOM: true });
var ENCODER = new TextEncoder();
var SAFE_MAX = 2 ** 53 - 1;
var WireError = class extends Error {
  constructor(code) {
    super("the server sent a broken frame");
    this.code = code;
  }
  code;
};
function check(condition, code = 2 /* PROTOCOL */) {
  if (!condition) throw new WireError(code);
}
var encodeText = (text3) => ENCODER.encode(text3);
var decodeText = (bytes2) => LOOSE_UTF8.decode(bytes2);
var fromBase64 = (text3) => atob(text3.replace(/-/g, "+").replace(/_/g, "/"));
function toHex(bytes2) {
  return bytes2.reduce((text3, byte2) => text3 + (byte2 + 256).toString(16).slice(1), "");
}
function fromHex(text3, bytes2) {
  const pairs = text3.match(/[0-9a-f]{2}/g) ?? [];
  if (pairs.length !== bytes2 || text3.length !== 2 * bytes2) throw new TypeError(`not an id: ${text3}`);
  return Uint8Array.from(pairs, (pair) => parseInt(pair, 16));
}
var Reader = class {
  constructor(bytes2) {
    this.bytes = bytes2;
  }
  bytes;
  at = 0;
  get left() {
    return this.bytes.length - this.at;
  }
  take(length) {
    check(length <= this.left);
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }
  /** A number of up to 6 bytes, big-endian. */
  uint(size) {
    return this.take(size).reduce((value, byte2) => value * 256 + byte2, 0);
  }
  /** A varint of up to 62 bits (W-VAR-1, W-VAR-2). */
  wideVarint() {
    const size = 1 << (this.bytes[this.at] >> 6);
    const value = BigInt.asUintN(8 * size - 2, BigInt(`0x${toHex(this.take(size))}`));
    check(size === 1 || value >> BigInt(4 * size - 2));
    return value > SAFE_MAX ? value : Number(value);
  }
  varint(max = SAFE_MAX, code) {
    const value = this.wideVarint();
    check(value <= max, code);
    return value;
  }
  /** A count or length of at most `max`. */
  count(max) {
    return this.varint(max, 66 /* LIMIT */);
  }
  text(max) {
    const bytes2 = this.take(this.count(max));
    try {
      return UTF8.decode(bytes2);
    } catch {
      throw new WireError(3 /* BAD_UTF8 */);
    }
  }
};
var Writer = class {
  /** The flags of the frame or event that is being written. */
  flags = 0;
  #bytes = [];
  put(bytes2) {
    for (const byte2 of bytes2) this.#bytes.push(byte2);
  }
  /** The lowest `size` bytes of a number, big-endian. */
  uint(size, value) {
    while (size--) this.#bytes.push(Number(BigInt(value) >> BigInt(8 * size) & 255n));
  }
  varint(value) {
    const log = value < 2 ** 6 ? 0 : value < 2 ** 14 ? 1 : value < 2 ** 30 ? 2 : 3;
    const size = 1 << log;
    this.uint(size, BigInt(value) + (BigInt(log) << BigInt(8 * size - 2)));
  }
  done() {
    return Uint8Array.from(this.#bytes);
  }
};

// src/changes.ts
var EMPTY = new Uint8Array();
var isChange = (type) => type >= 3 /* Edit */ && type <= 5 /* Reaction */;
function numbersIn(attributes2, id2) {
  const value = new Reader(attributes2.get(id2) ?? EMPTY);
  const numbers = [];
  while (value.left) numbers.push(value.varint());
  return numbers;
}
var numberIn = (attributes2, id2) => numbersIn(attributes2, id2)[0];
function attributeOf(id2, ...numbers) {
  const value = new Writer();
  for (const number2 of numbers) value.varint(number2);
  return [id2, value.done()];
}
var switchOf = (isOn2) => isOn2 ? "" : "\0";
var isOn = (body) => body[0] === 1;
function apply(events, change2) {
  const target = numberIn(change2.attributes, 1 /* Target */);
  return events.map((event) => {
    if (event.type === 3 /* Edit */ && change2.type !== 5 /* Reaction */ && event.seq < change2.seq) {
      return numberIn(event.attributes, 1 /* Target */) === target ? { ...event, body: EMPTY, deleted: true } : event;
    }
    return event.seq === target && event.kind === "message" && !event.deleted && !(change2.seq <= event.asOf) ? changed(event, change2) : event;
  });
}
function changed(message, { type, own = true, body }) {
  if (type === 4 /* Delete */) {
    return { ...message, text: "", body, attributes: /* @__PURE__ */ new Map(), replyTo: void 0, reactions: [], deleted: true };
  }
  if (type === 5 /* Reaction */) {
    return { ...message, reactions: react(message.reactions, decodeText(body.subarray(1)), isOn(body), own) };
  }
  return type === 3 /* Edit */ ? { ...message, text: decodeText(body), body, edited: true } : message;
}
var plain = (emoji2) => emoji2.replace(/[\ufe0e\ufe0f]/g, "");
function react(reactions, emoji2, isAdded, own) {
  const before = reactions.find((reaction) => plain(reaction.emoji) === plain(emoji2)) ?? { emoji: emoji2, count: 0, own: false };
  if (own && before.own === isAdded) return reactions;
  const after = { ...before, count: before.count + (isAdded ? 1 : -1), own: own ? isAdded : before.own };
  const all = before.count ? reactions : [...reactions, before];
  return all.map((reaction) => reaction === before ? after : reaction).filter(({ count }) => count > 0);
}

// src/flags.ts
var NOTIFY = ["all", "mentions", "none", "every"];
var FLAGS = { notify: 1 /* Notify */, mutedUntil: 2 /* MutedUntil */, isArchived: 3 /* Archived */, isMarkedUnread: 4 /* Unread */ };
var flagsOf = ({ state, mutedUntil }) => ({
  notify: NOTIFY[bitsOf(state, 24 /* Notify */)],
  mutedUntil,
  isArchived: !!(state & 2 /* Archived */),
  isMarkedUnread: !!(state & 4 /* Unread */),
  isLarge: !!(state & 32 /* Large */),
  isRequest: !!(state & 64 /* Request */),
  isAwaited: !!(state & 128 /* Awaited */)
});
var flagChanges = (changes) => Object.entries(changes).map(([name, value]) => ({
  flag: FLAGS[name],
  value: typeof value === "string" ? NOTIFY.indexOf(value) : +value
}));

// src/timeline.ts
var HELD_MAX = 256;
var EVENTS_MAX = 5e3;
var USER_BYTES = 16;
var MEMBERSHIP_BYTES = 20;
function eventOf(wired) {
  try {
    for (let id2 = 1 /* Target */; id2 <= 4 /* Mentions */; id2++) numbersIn(wired.attributes, id2);
    return read2(wired);
  } catch {
    const type = wired.kind === 0 /* Message */ ? 0 /* Message */ : -1 /* Unreadable */;
    return { ...read2({ ...wired, kind: -1 /* Unreadable */, attributes: /* @__PURE__ */ new Map() }), type };
  }
}
function publicKind(kind2, user) {
  if (user) return kind2 === 1 /* Joined */ ? "joined" : "left";
  if (isChange(kind2) || kind2 === 10 /* Accepted */) return "change";
  return kind2 === 0 /* Message */ ? "message" : "other";
}
function read2({ seq, kind: kind2, sender, ts, origin: origin2, attributes: attributes2, body }) {
  const isMembership = (kind2 === 1 /* Joined */ || kind2 === 2 /* Left */) && body.length >= MEMBERSHIP_BYTES;
  const user = isMembership ? toHex(body.subarray(0, USER_BYTES)) : void 0;
  return {
    key: `e${seq}`,
    seq,
    kind: publicKind(kind2, user),
    sender: void 0,
    own: !!origin2,
    time: ts,
    text: kind2 === 0 /* Message */ ? decodeText(body) : "",
    body,
    attributes: attributes2,
    user,
    replyTo: numberIn(attributes2, 3 /* ReplyTo */),
    thread: numberIn(attributes2, 2 /* Thread */),
    replies: 0,
    edited: false,
    deleted: false,
    reactions: [],
    type: kind2,
    from: sender,
    origin: origin2,
    asOf: seq
  };
}
var currentOf = (events, { head: asOf, changes }) => events.map((event) => {
  const { state, replies = 0, reactions = [] } = changes.find(({ seq }) => seq === event.seq) ?? {};
  return { ...eventOf(event), asOf, replies, reactions, edited: state === "edited", deleted: state === "erased" };
});
var eventsOf = (page) => currentOf(page.events.map((event, at) => ({ ...event, seq: page.first + at })), page);
var messagesIn = (events) => events.filter(({ type }) => type === 0 /* Message */).length;
var Timeline = class {
  events = [];
  /** The last event that is loaded, or before which nothing is needed. */
  cursor = 0;
  /** Messages through `cursor`. Undefined until the server has told. */
  messages;
  /** The newest event that is known to exist. */
  head = 0;
  /** The newest event for which the number of messages through it is known, and that number. */
  counted = 0;
  count = 0;
  /** The oldest event that can be fetched. */
  floor = 1;
  #held = /* @__PURE__ */ new Map();
  /** Number of the event before the first loaded one. */
  get before() {
    return this.cursor - this.events.length;
  }
  /** The newest event that is more than a change of another one. */
  get last() {
    return this.events.findLast(({ kind: kind2 }) => kind2 !== "change");
  }
  get hasOlder() {
    return this.before >= this.floor;
  }
  /** The channel has events up to `head`, and perhaps this many messages. Returns whether the head is new. */
  raise(head, messages) {
    if (messages !== void 0 && head >= this.counted) [this.counted, this.count] = [head, messages];
    const isNew = head > this.head;
    if (isNew) this.head = head;
    return isNew;
  }
  /** Forgets the events and continues after `cursor`. */
  jump(cursor) {
    this.events = [];
    this.cursor = cursor;
    this.messages = void 0;
    this.#held.clear();
  }
  /** Takes an event that was delivered or fetched. Returns the events that are new and next. */
  offer(event) {
    this.raise(event.seq);
    if (event.seq <= this.cursor) return [];
    if (event.seq > this.cursor + 1 || this.messages === void 0) {
      if (this.#held.size < HELD_MAX) this.#held.set(event.seq, event);
      return [];
    }
    const added = [];
    for (let next = event; next; next = this.#held.get(this.cursor + 1)) {
      this.#held.delete(next.seq);
      added.push(next);
      this.cursor = next.seq;
    }
    this.messages += messagesIn(added);
    this.events = [...this.events, ...added].slice(this.events.length >= EVENTS_MAX ? EVENTS_MAX / 5 : 0);
    this.raise(this.cursor, this.messages);
    return added;
  }
  /** Applies an event that {@link offer} returned to the earlier ones that it refers to. */
  affect(event) {
    if (event.thread) {
      this.events = this.events.map(
        (first) => first.seq === event.thread && event.seq > first.asOf ? { ...first, replies: first.replies + 1 } : first
      );
    }
    if (event.type === 5 /* Reaction */ || isChange(event.type) && !event.deleted) this.events = apply(this.events, event);
  }
};

// src/marks.ts
var NEXT_MS = 1e3;
var REPEAT_MS = 5e3;
var ARRIVAL_MS = 500;
var ARRIVALS_MS = 100;
var markOf = (chan) => chan.mark ??= { seq: 0, messages: 0, shown: 0, unread: 0, mentions: 0, counted: 0, userSeq: 0, state: 0, mutedUntil: 0 };
function unreadIn(chan, user) {
  const { unread, mentions, counted } = markOf(chan);
  const others = chan.line.events.filter(({ seq, own }) => !own && seq > counted);
  const isUser = (member) => member === EVERYONE || chan.names.get(member) === user;
  const mentioning = others.filter(({ attributes: attributes2 }) => numbersIn(attributes2, 4 /* Mentions */).some(isUser));
  return { unread: unread + messagesIn(others), mentions: mentions + messagesIn(mentioning) };
}
function countThrough(line, seq) {
  if (seq >= line.counted) return [line.counted, line.count];
  const through = line.events.filter((event) => event.seq <= seq);
  return [through.at(-1)?.seq ?? 0, line.messages - messagesIn(line.events.slice(through.length))];
}
function updateMark(mark, row2) {
  const { userSeq, read: read4, readMessages, head, messages, own, mentions, state, mutedUntil } = row2;
  if (userSeq < mark.userSeq) return;
  Object.assign(mark, { shown: read4, state, mutedUntil });
  if (read4 < mark.seq) return;
  const unread = Math.max(messages - readMessages - own, 0);
  Object.assign(mark, { userSeq, seq: read4, messages: readMessages, unread, mentions, counted: Math.max(head, read4) });
}
var Marks = class {
  /** When READ was sent for a channel, with which event, and the pause before the same one again. */
  #sent = /* @__PURE__ */ new Map();
  /** Channels in which something has arrived, and when to report it. */
  #arrivals = /* @__PURE__ */ new Map();
  #lastArrival = 0;
  /** An event has arrived. */
  arrived(chan) {
    if (this.#arrivals.has(chan)) return;
    this.#lastArrival = Math.max(this.#lastArrival + ARRIVALS_MS, Date.now() + ARRIVAL_MS);
    this.#arrivals.set(chan, this.#lastArrival);
  }
  /** The channel may have a mark that the server has not shown. */
  add(chan) {
    if (!this.#sent.has(chan)) this.#sent.set(chan, [0, 0, 0]);
  }
  /** Sends the marks that are due. Returns when to call this again. */
  transmit(now, send) {
    let next = Infinity;
    for (const [chan, due] of this.#arrivals) {
      if (due > now) {
        next = Math.min(next, due);
        continue;
      }
      this.#arrivals.delete(chan);
      const { id: channel, line: { cursor: seq } } = chan;
      if (seq > markOf(chan).seq) send({ received: true, channel, seq, messages: 0 });
    }
    for (const [chan, [at, before, pause]] of this.#sent) {
      const { seq, messages, shown: shown2 } = markOf(chan);
      const isNew = seq > before;
      let due = at + (isNew ? NEXT_MS : pause);
      if (due <= now) {
        this.#sent.delete(chan);
        if (seq <= shown2) continue;
        send({ received: false, channel: chan.id, seq, messages });
        const wait = isNew ? REPEAT_MS : 2 * pause;
        this.#sent.set(chan, [now, seq, wait]);
        due = now + wait;
      }
      next = Math.min(next, due);
    }
    return next;
  }
};

// src/wire/fields.ts
function struct(shape, valid) {
  const fields = Object.entries(shape);
  const known = fields.reduce((all, [, { mask = 0 }]) => all | mask, 0);
  return {
    read(reader, flags) {
      check(!(flags & ~known));
      const values = {};
      for (const [name, field] of fields) values[name] = field.read(reader, flags, values);
      check(!valid || valid(values));
      return values;
    },
    write(writer, values) {
      for (const [name, field] of fields) field.write(writer, values[name]);
    }
  };
}
var layout = (type, shape, valid) => ({ type, ...struct(shape, valid) });
var number = (max) => ({ read: (r) => r.varint(max), write: (w, v) => w.varint(v) });
var varint = number();
var varint16 = number(2 ** 16 - 1);
var varint32 = number(2 ** 32 - 1);
var wide = { read: (r) => r.wideVarint(), write: (w, v) => w.varint(v) };
var uint = (bytes2) => ({ read: (r) => r.uint(bytes2), write: (w, v) => w.uint(bytes2, v) });
var byte = uint(1);
var time = uint(6);
var idOf = (bytes2) => ({
  read: (r) => toHex(r.take(bytes2)),
  write: (w, v) => w.put(fromHex(v, bytes2))
});
var id = idOf(16);
var device = idOf(8);
var bytes = (max = 2 ** 32) => ({
  read: (r) => r.take(r.count(max)).slice(),
  write(w, v) {
    w.varint(v.length);
    w.put(v);
  }
});
var textOf = (max) => ({
  read: (r) => r.text(max),
  write: (w, v) => bytes().write(w, encodeText(v))
});
var text = textOf(256);
var emoji = textOf(64);
var rest = { read: (r) => r.take(r.left).slice(), write: (w, v) => w.put(v) };
var oneOf = (names, otherwise) => ({
  read(r) {
    const value = names[r.uint(1)] ?? otherwise;
    check(value !== void 0);
    return value;
  },
  write: (w, v) => w.uint(1, names.indexOf(v))
});
var list = (max, item) => ({
  read(r) {
    const count = r.count(max);
    check(count <= r.left);
    return Array.from({ length: count }, () => item.read(r, 0));
  },
  write(w, v) {
    w.varint(v.length);
    for (const value of v) item.write(w, value);
  }
});
var bits = (mask, max) => ({
  mask,
  read(_, flags) {
    const value = bitsOf(flags, mask);
    check(value <= max);
    return value;
  },
  write: (w, v) => void (w.flags |= v * (mask & -mask))
});
var flag = (mask) => ({
  mask,
  read: (_, flags) => !!(flags & mask),
  write: (w, v) => void (w.flags |= v ? mask : 0)
});
var VARIANT = 3;
var variant = (last) => bits(VARIANT, last);
var when = (variants, field) => ({
  read: (r, flags) => variants.includes(flags & VARIANT) ? field.read(r, flags) : void 0,
  write: (w, v) => void (variants.includes(w.flags & VARIANT) && field.write(w, v))
});
var ifSet = (field) => when([1], field);
var ifClear = (field) => when([0], field);
var optional = (mask, field) => ({
  mask,
  read: (r, flags) => flags & mask ? field.read(r, 0) : void 0,
  write(w, v) {
    if (v === void 0) return;
    w.flags |= mask;
    field.write(w, v);
  }
});
var flagged = (inner) => ({
  read: (r) => inner.read(r, r.uint(1)),
  write(w, v) {
    const content = new Writer();
    inner.write(content, v);
    w.uint(1, content.flags);
    w.put(content.done());
  }
});

// src/wire/frames.ts
var KIND = 7;
var HAS_ATTRIBUTES = 8;
var EXTENSION = 128;
var kind = {
  mask: KIND,
  read(r, flags) {
    if ((flags & KIND) < KIND) return flags & KIND;
    const value = r.uint(1);
    check(value >= KIND);
    return value;
  },
  write(w, v) {
    w.flags |= Math.min(v, KIND);
    if (v >= KIND) w.uint(1, v);
  }
};
var numbered = {
  read(r) {
    const found = /* @__PURE__ */ new Map();
    const block = new Reader(r.take(r.count(1024)));
    for (let last = -1; block.left; ) {
      const number2 = block.varint(65535);
      check(number2 > last);
      found.set(last = number2, block.take(block.varint()).slice());
    }
    return found;
  },
  write(w, v) {
    const block = new Writer();
    for (const [number2, value] of [...v].sort(([a], [b]) => a - b)) {
      block.varint(number2);
      block.varint(value.length);
      block.put(value);
    }
    bytes().write(w, block.done());
  }
};
var attributes = {
  mask: HAS_ATTRIBUTES,
  read(r, flags) {
    if (!(flags & HAS_ATTRIBUTES)) return /* @__PURE__ */ new Map();
    const found = numbered.read(r, 0);
    check(found.size);
    return found;
  },
  write(w, v) {
    if (!v.size) return;
    w.flags |= HAS_ATTRIBUTES;
    numbered.write(w, v);
  }
};
var origin = optional(16, struct({ device, clientMsgId: wide }));
var rule = bits(12, 3 /* GiveUp */);
var role = oneOf(ROLES, "reader");
var channelClass = oneOf(["direct", "group", "open"], "open");
var presence = { status: oneOf(["unknown", "online", "offline"], "unknown"), lastActiveAt: time };
var pageEvent = flagged(struct({ kind, sender: varint32, ts: time, origin, attributes, body: bytes() }));
var listedEvent = {
  read: (r) => ({ seq: r.varint(), ...pageEvent.read(r, 0) }),
  write(w, v) {
    w.varint(v.seq);
    pageEvent.write(w, v);
  }
};
var change = struct({
  seq: varint,
  state: oneOf(["sent", "edited", "erased"]),
  by: varint,
  replies: varint32,
  reactions: list(32, struct({ emoji, count: varint32, own: oneOf([false, true]) }))
});
var membership = { request: varint, channel: id, user: id };
var row = {
  channel: id,
  /** The bits of `RowState`. */
  state: byte,
  class: channelClass,
  /** The other user of a direct channel. */
  peer: {
    read: (r, _, before) => before?.["class"] === "direct" ? id.read(r, 0) : void 0,
    write: (w, v) => v && id.write(w, v)
  },
  head: varint,
  messages: varint,
  read: varint,
  readMessages: varint,
  own: varint,
  mentions: varint,
  mutedUntil: varint,
  userSeq: varint
};
var LAYOUTS = {
  // From the client, and in both directions
  HELLO: layout(1, { versionMin: varint16, versionMax: varint16, client: text }),
  AUTH: layout(2, { invisible: flag(1), token: bytes(), ticket: bytes() }),
  PUBLISH: layout(3, {
    kind,
    try: flag(32),
    channel: id,
    clientMsgId: wide,
    oldest: wide,
    after: optional(64, wide),
    attributes,
    body: rest
  }),
  UNSUBSCRIBE: layout(4, { channel: id }),
  READ: layout(5, { received: flag(1), channel: id, seq: varint, messages: varint }),
  TYPING: layout(6, { stopped: flag(1), channel: id }),
  PING: layout(8, { wantsAnswer: flag(1), nonce: wide }),
  PONG: layout(9, { nonce: wide }),
  CLOSE: layout(10, { rule, code: varint16, retryAfterMs: varint32, reason: text }),
  // Requests
  FETCH: layout(16, {
    request: varint,
    freshness: variant(2 /* Linearizable */),
    current: flag(4),
    channel: id,
    after: varint,
    epoch: varint,
    limit: varint16,
    atLeast: when([1 /* AtLeast */], varint)
  }),
  SYNC: layout(17, { newest: flag(1), request: varint, after: varint, epoch: varint, limit: varint16 }),
  SUBSCRIBE: layout(18, { request: varint, channel: id, after: varint, epoch: varint }),
  CREATE: layout(19, { request: varint, channel: id, class: channelClass, members: list(200, id) }),
  OPEN: layout(20, { request: varint, peer: id }),
  JOIN: layout(21, membership),
  LEAVE: layout(22, membership),
  MEMBERS: layout(23, {
    list: variant(2 /* All */),
    request: varint,
    channel: id,
    after: varint32,
    limit: varint16
  }),
  PRESENCE: layout(24, { invisible: flag(1), request: varint, users: list(200, id) }),
  DESCRIBE: layout(25, { request: varint, channel: id }),
  CONFIGURE: layout(26, { request: varint, channel: id, settings: numbered }),
  MODERATE: layout(27, {
    measure: variant(2 /* Ban */),
    ...membership,
    role: when([0 /* Role */], role),
    until: when([1 /* Mute */, 2 /* Ban */], time)
  }),
  FLAG: layout(28, { request: varint, channel: id, flag: byte, value: varint }),
  MENTIONS: layout(29, { request: varint, before: varint, limit: varint16 }),
  LIST: layout(32, {
    selection: variant(2 /* Since */),
    request: varint,
    channel: id,
    limit: varint16,
    before: when([0 /* Pinned */, 1 /* Thread */], varint),
    first: when([1 /* Thread */], varint),
    since: when([2 /* Since */], time)
  }),
  RENEW: layout(33, { request: varint, token: bytes() }),
  ONLINE: layout(36, { request: varint, channel: id, users: list(1e3, id) }),
  // From the server
  WELCOME: layout(64, {
    version: varint16,
    versionMax: varint16,
    server: text,
    user: id,
    device,
    heartbeatMs: varint32,
    bodyMax: varint32,
    frameMax: varint32,
    inflightMax: varint16,
    requestsMax: varint16,
    subscriptionsMax: varint32,
    rate: varint32,
    burst: varint32,
    epoch: varint,
    timeMs: time,
    ticket: bytes(256)
  }),
  ACK: layout(65, { duplicate: flag(1), channel: id, clientMsgId: wide, seq: varint, ts: time }),
  ERROR: layout(66, {
    scope: variant(2 /* Send */),
    rule,
    request: when([1 /* Request */], varint),
    channel: when([2 /* Send */], id),
    clientMsgId: when([2 /* Send */], wide),
    code: varint16,
    retryAfterMs: varint32,
    detail: text
  }),
  DELIVER: layout(67, { kind, channel: id, seq: varint, sender: varint32, ts: time, origin, attributes, body: rest }),
  LAGGED: layout(68, { all: flag(1), channel: ifClear(id), head: ifClear(varint), userSeq: ifSet(varint) }),
  RESET: layout(69, {
    about: variant(2 /* Subscription */),
    request: when([0 /* Channel */, 1 /* Inbox */], varint),
    channel: when([0 /* Channel */, 2 /* Subscription */], id),
    epoch: when([0 /* Channel */, 1 /* Inbox */], varint),
    floor: when([0 /* Channel */], varint),
    head: when([0 /* Channel */], varint),
    userSeq: when([1 /* Inbox */], varint)
  }),
  GOAWAY: layout(70, { afterMs: varint32, endpoints: list(8, text), ticket: bytes(256) }),
  READ_UPDATE: layout(71, row),
  TYPING_UPDATE: layout(72, { channel: id, members: list(16, varint32) }),
  EXPIRING: layout(73, { expiresInMs: varint32 }),
  PAGE: layout(
    80,
    {
      request: varint,
      channel: id,
      head: varint,
      first: varint,
      messages: varint,
      events: list(200, pageEvent),
      changes: list(200, change)
    },
    (page) => !page.first === !page.events.length
  ),
  SYNCED: layout(81, { more: flag(1), request: varint, cursor: varint, entries: list(200, struct(row)) }),
  SUBSCRIBED: layout(82, { request: varint, channel: id, head: varint, messages: varint, member: varint32 }),
  CHANNEL: layout(83, { request: varint, channel: id, class: channelClass, head: varint, member: varint32 }),
  MEMBERS_PAGE: layout(87, {
    more: flag(1),
    request: varint,
    channel: id,
    members: list(200, struct({ member: varint32, user: id, role, until: time }))
  }),
  PRESENCE_UPDATE: layout(88, {
    change: flag(1),
    request: ifClear(varint),
    users: list(200, struct({ user: id, ...presence }))
  }),
  SETTINGS: layout(89, {
    request: varint,
    channel: id,
    class: channelClass,
    head: varint,
    member: varint32,
    role,
    until: time,
    settings: numbered
  }),
  FLAGGED: layout(92, { request: varint }),
  MENTIONS_PAGE: layout(93, {
    more: flag(1),
    request: varint,
    mentions: list(200, struct({ number: varint, channel: id, seq: varint }))
  }),
  SEEN_BY: layout(94, { channel: id, marks: list(100, struct({ member: varint32, read: varint, received: varint })) }),
  LISTED: layout(96, {
    more: flag(1),
    request: varint,
    channel: id,
    head: varint,
    events: list(50, listedEvent),
    changes: list(50, change)
  }),
  RENEWED: layout(97, { request: varint }),
  ONLINE_LIST: layout(100, { request: varint, states: list(1e3, struct(presence)) })
};
var ANSWERS = {
  FETCH: "PAGE",
  SYNC: "SYNCED",
  SUBSCRIBE: "SUBSCRIBED",
  CREATE: "CHANNEL",
  OPEN: "CHANNEL",
  JOIN: "CHANNEL",
  LEAVE: "CHANNEL",
  MEMBERS: "MEMBERS_PAGE",
  PRESENCE: "PRESENCE_UPDATE",
  DESCRIBE: "SETTINGS",
  CONFIGURE: "CHANNEL",
  MODERATE: "CHANNEL",
  FLAG: "FLAGGED",
  MENTIONS: "MENTIONS_PAGE",
  LIST: "LISTED",
  ONLINE: "ONLINE_LIST"
};
var BY_TYPE = new Map(Object.entries(LAYOUTS).map(([name, { type }]) => [type, name]));
function isAnswer(frame, request2) {
  if (frame.name === "RESET") return frame.about === (request2 === "SYNC" ? 1 /* Inbox */ : 0 /* Channel */);
  return frame.name === "ERROR" || frame.name === ANSWERS[request2];
}
function encode(name, fields) {
  const shape = LAYOUTS[name];
  const content = new Writer();
  shape.write(content, fields);
  const payload = content.done();
  const frame = new Writer();
  frame.varint(payload.length + 2);
  frame.put([shape.type, content.flags, ...payload]);
  return frame.done();
}
function split(message, frameMax) {
  const reader = new Reader(message);
  const payloads = [];
  while (reader.left) {
    const length = reader.wideVarint();
    check(length <= frameMax, 4 /* FRAME_TOO_LARGE */);
    check(length >= 2);
    payloads.push(reader.take(length));
  }
  return payloads;
}
function begin(reader) {
  const type = reader.uint(1);
  const flags = reader.uint(1);
  check(type);
  if (flags & EXTENSION) reader.take(reader.varint());
  return [type, flags & ~EXTENSION];
}
function decode(payload, reader = new Reader(payload)) {
  const [type, flags] = begin(reader);
  const name = BY_TYPE.get(type);
  return name && { name, ...LAYOUTS[name].read(reader, flags) };
}

// src/requests.ts
var REQUEST_MS_MAX = 3e4;
var backoff = (tries, retryAfterMs) => retryAfterMs + Math.random() * Math.min(50 * 2 ** tries, 5e3);
var Requests = class {
  #pending = /* @__PURE__ */ new Map();
  #last = 0;
  /** Number of requests that were sent and not answered. */
  get open() {
    return [...this.#pending.values()].filter(({ at }) => at === Infinity).length;
  }
  /** Returns the answer, or RESET. Rejects with a ThrongError after a final refusal and, with `expires`, in time. */
  add(name, fields, expires) {
    const answer = new Promise((resolve, reject) => {
      const deadline = expires ? Date.now() + REQUEST_MS_MAX : Infinity;
      this.#pending.set(++this.#last, { name, fields, resolve, reject, deadline, at: 0, tries: 0 });
    });
    return answer;
  }
  /** Fails the requests that took too long. Returns when to call this again. */
  expire(now) {
    let next = Infinity;
    for (const [request2, { deadline, reject }] of this.#pending) {
      if (deadline > now) next = Math.min(next, deadline);
      else {
        this.#pending.delete(request2);
        reject(thrown(failure("timeout", "the server does not answer")));
      }
    }
    return next;
  }
  /** Sends up to `slots` requests that are due. Returns when to call this again. */
  transmit(now, slots, send) {
    let next = Infinity;
    for (const [request2, entry] of this.#pending) {
      if (entry.at <= now && slots-- > 0) {
        entry.at = Infinity;
        send(entry.name, { ...entry.fields, request: request2 });
      }
      next = Math.min(next, entry.at);
    }
    return next;
  }
  /** Takes an answer. Returns false if no request waits for it (W-ORD-7). */
  take(frame) {
    const entry = this.#pending.get(frame.request);
    if (!entry || !isAnswer(frame, entry.name)) return false;
    if (frame.name === "ERROR" && frame.rule !== 3 /* GiveUp */) {
      entry.at = Date.now() + backoff(entry.tries++, frame.retryAfterMs);
      return true;
    }
    this.#pending.delete(frame.request);
    if (frame.name === "ERROR") entry.reject(thrown(refusal(frame)));
    else entry.resolve(frame);
    return true;
  }
  /** Makes all requests due again, on a new session. */
  repeat() {
    for (const entry of this.#pending.values()) entry.at = 0;
  }
  fail(error) {
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
  }
};

// src/outbox.ts
var isOpen = ({ state, error }) => state !== "stored" && !error;
function shown(send) {
  const { key, time: time2, body, attributes: attributes2, error } = send;
  const state = isOpen(send) ? "sending" : send.state;
  const replyTo = numberIn(attributes2, 3 /* ReplyTo */);
  const thread = numberIn(attributes2, 2 /* Thread */);
  return { key, state, time: time2, body, attributes: attributes2, error, text: decodeText(body), replyTo, thread };
}
var Outbox = class {
  sends = [];
  #pausedUntil = 0;
  #refusals = 0;
  get inFlight() {
    return this.sends.filter(({ state }) => state === "sent").length;
  }
  /** Number of messages that the user sees and the server may not have. */
  get unsent() {
    return this.sends.filter(({ hidden, state }) => !hidden && state !== "stored").length;
  }
  /** `device`: an earlier one of the user. */
  find(id2, device2) {
    return this.sends.find((send) => send.id === id2 && send.device === device2);
  }
  /** Returns the PUBLISH frames that may be sent now, at most `slots`. */
  transmit(now, window, slots) {
    const frames = [];
    const first = this.sends.findIndex(isOpen);
    if (first < 0 || now < this.#pausedUntil) return frames;
    let before;
    for (const send of this.sends.slice(first, first + window)) {
      const { state, id: clientMsgId, tried, type: kind2, body, attributes: attributes2 } = send;
      if (state === "new" || state === "saving") break;
      if (state === "ready") {
        if (frames.length >= slots) break;
        const oldest = clientMsgId - this.sends[first].id;
        const after = before && clientMsgId - before.id;
        frames.push({ kind: kind2, try: tried, clientMsgId, oldest, after, attributes: attributes2, body });
        send.state = "sent";
      }
      if (isOpen(send)) before = send;
    }
    return frames;
  }
  /** When to try {@link transmit} again. */
  get wakeAt() {
    return this.sends.some(({ state }) => state === "ready") ? this.#pausedUntil : Infinity;
  }
  /** Takes an ERROR that is not final. */
  refused(send, code, retryAfterMs) {
    if (send.state !== "sent") return;
    send.state = "ready";
    send.tried ||= isOutcomeOpen(code);
    const now = Date.now();
    if (now >= this.#pausedUntil) this.#pausedUntil = now + backoff(this.#refusals++, retryAfterMs);
  }
  finish(send, state) {
    send.state = state;
    this.#refusals = 0;
    this.tidy();
  }
  /** Makes everything without an answer ready for a new session. Returns all sends. */
  repeat() {
    this.#pausedUntil = 0;
    for (const send of this.sends) {
      if (send.state !== "sent") continue;
      send.state = "ready";
      send.tried = true;
    }
    return this.sends;
  }
  /** Forgets hidden sends whose slot in the window is free. */
  tidy() {
    const first = this.sends.findIndex(isOpen);
    this.sends = this.sends.filter((send, at) => !send.hidden || first >= 0 && at > first);
  }
};

// src/rounds.ts
var Rounds = class {
  #isRunning = false;
  #isDue = false;
  /** Runs the task, which must not fail. A call during a round leads to another one. */
  async run(task) {
    this.#isDue = true;
    if (this.#isRunning) return;
    this.#isRunning = true;
    while (this.#isDue) {
      this.#isDue = false;
      await task();
    }
    this.#isRunning = false;
  }
};

// src/channel.ts
var newChannel = (id2) => ({
  id: id2,
  class: "open",
  moved: 0,
  names: /* @__PURE__ */ new Map(),
  line: new Timeline(),
  outbox: new Outbox(),
  watchers: 0,
  isLive: false,
  loading: new Rounds(),
  typing: []
});
function nameSenders({ line, names }, user) {
  line.events = line.events.map((event) => {
    const sender = names.get(event.from);
    return sender === event.sender ? event : { ...event, sender, own: event.own || sender === user };
  });
}
function infoOf(chan, user) {
  const { id: id2, class: kind2, peer, line: { head, count: messages, last }, outbox: { unsent } } = chan;
  return { id: id2, class: kind2, peer, head, messages, unsent, last, ...unreadIn(chan, user), ...flagsOf(markOf(chan)) };
}
function snapshotOf({ line, outbox, isLive, names, typing, seen }, user) {
  const sends = outbox.sends.filter(({ hidden }) => !hidden);
  const [readers, receivers] = [/* @__PURE__ */ new Map(), /* @__PURE__ */ new Map()];
  for (const [member, [read4, received]] of seen ?? []) {
    const name = names.get(member);
    if (!name || name === user) continue;
    readers.set(name, read4);
    receivers.set(name, received);
  }
  return {
    // Changes show before the server has them.
    events: sends.filter(({ type }) => type !== 0 /* Message */).reduce(apply, line.events),
    pending: sends.filter(({ type }) => type === 0 /* Message */).map(shown),
    hasOlder: line.hasOlder,
    loading: !isLive || line.cursor < line.head,
    typing: typing.flatMap((member) => names.get(member) ?? []).filter((name) => name !== user),
    readers,
    receivers
  };
}

// src/http.ts
var ANSWER_MS_MAX = 2e4;
var QUOTE_MAX = 100;
var proven = /* @__PURE__ */ new Set();
function addressOf(path, url = globalThis.location?.origin) {
  const page = globalThis.location?.href;
  const server = url && URL.canParse(url, page) && new URL(url, page);
  if (!server || !/^(http|ws)s?:/.test(server.protocol)) {
    throw mistake(`the option url is ${url}; set it to the server's address, such as http://127.0.0.1:4400`);
  }
  return new URL(server.pathname.replace(/(\/v1\/ws)?\/?$/, "") + path, server);
}
var httpAddressOf = (path, url) => new URL(addressOf(path, url).href.replace(/^ws/, "http"));
async function request(url, method, path, body, token) {
  const address = httpAddressOf(path, url);
  const headers = {};
  if (body) headers["content-type"] = "application/json";
  if (token) headers["authorization"] = `Bearer ${token}`;
  const signal = AbortSignal.timeout(ANSWER_MS_MAX);
  let answer, text3, json;
  try {
    const content = body && { body: JSON.stringify(body) };
    answer = await fetch(address, { method, headers, signal, ...content });
    text3 = await answer.text();
  } catch (error) {
    throw await unanswered(address, error, signal);
  }
  try {
    json = text3 ? JSON.parse(text3) : void 0;
  } catch {
  }
  const { ok, status } = answer;
  const { code, rule: rule2, detail, title, retry_after_ms } = json ?? {};
  if (ok ? !json && text3 : !rule2 || status === 404 && !token && path !== "/v1/push") {
    const what = `${method} ${address} answered ${status} ${JSON.stringify(text3.slice(0, QUOTE_MAX))}`;
    if (proven.has(address.origin) || status >= 500 || status === 408 || status === 429) {
      throw thrown(failure(`http_${status}`, what));
    }
    throw mistake(`${what}, which is not Throng's HTTP API; set the option url to the server's address for clients`);
  }
  proven.add(address.origin);
  if (ok) return json;
  const known = rule2 === "give up" || rule2 === "reauthenticate" ? rule2 : "retry";
  throw thrown(failure(code, detail ?? title, known, retry_after_ms ?? 0));
}
async function unanswered({ origin: origin2 }, error, signal) {
  const cause = error.cause ?? error;
  let what = `${origin2}: ${cause.message || cause.code}`;
  const page = globalThis.location?.origin;
  if (!proven.has(origin2)) {
    if (/CERT|SSL|SIGNATURE/.test(cause.code)) {
      return mistake(`${what}; check the scheme in url, or name the certificate's issuer in NODE_EXTRA_CA_CERTS`);
    }
    if (page && page !== origin2) {
      const probe = fetch(`${origin2}/healthz`, { mode: "no-cors", credentials: "include", signal });
      const advice = `add "${page}" to limits.origins in its configuration`;
      if (await probe.catch(() => {
      })) return mistake(`${origin2} does not allow this page (CORS); ${advice}`);
      what += `; if it is running, ${advice}`;
    }
  }
  return thrown(failure("offline", what));
}

// src/storage.ts
var SafeStorage = class {
  #memory = /* @__PURE__ */ new Map();
  #storage;
  constructor(storage2) {
    this.#storage = storage2;
  }
  /** Memory goes first: it has what did not fit into the storage. */
  get(key) {
    try {
      return this.#memory.get(key) ?? this.#storage().getItem(key) ?? void 0;
    } catch {
      return void 0;
    }
  }
  keys() {
    const keys = [...this.#memory.keys()];
    try {
      return [.../* @__PURE__ */ new Set([...keys, ...Object.keys(this.#storage())])];
    } catch {
      return keys;
    }
  }
  set(key, value) {
    this.#memory.delete(key);
    try {
      if (value === void 0) this.#storage().removeItem(key);
      else this.#storage().setItem(key, value);
    } catch {
      if (value !== void 0) this.#memory.set(key, value);
    }
  }
};

// src/gateways.ts
var DISCOVERY_MS = 1e3;
var LISTED_MAX = 8;
var TRIED_MAX = 3;
var FAILED_MAX = 4 * LISTED_MAX;
var TICKETS_MAX = 64;
var TICKET_BYTES_MAX = 256;
var TTL_S_MAX = 86400;
var storage = /* @__PURE__ */ new SafeStorage(() => localStorage);
var tickets = /* @__PURE__ */ new Map();
var baseOf = (url) => addressOf("/", url).href.replace(/^ws/, "http").slice(0, -1);
var keyOf = (url) => `throng-gateways:${baseOf(url)}`;
var hostOf = (gateway) => new URL(gateway[0]).host;
function listingOf(url) {
  const text3 = storage.get(keyOf(url));
  return text3 ? JSON.parse(text3) : void 0;
}
var isLoopback = (url) => /^(localhost|127[.\d]+|\[::1])$/.test(new URL(url).hostname);
function usable(url, gateways) {
  const scheme = baseOf(url).startsWith("https:") ? /^(http|ws)s:/ : /^(http|ws)s?:/;
  const isUsable = (endpoint) => scheme.test(endpoint) && URL.canParse(endpoint) && (!isLoopback(endpoint) || isLoopback(baseOf(url)));
  const found = gateways.map((endpoints) => endpoints.filter(isUsable).slice(0, LISTED_MAX));
  return found.filter(({ length }) => length).slice(0, LISTED_MAX);
}
function learn(url, answer) {
  try {
    const { gateways: listed, ttl_s, ticket } = answer.discovery;
    const found = usable(url, listed.map(({ endpoints }) => endpoints));
    const gateways = found.length ? found : listingOf(url)?.gateways ?? [];
    storage.set(keyOf(url), JSON.stringify({ gateways, expires: Date.now() + Math.min(ttl_s, TTL_S_MAX) * 1e3 }));
    const bytes2 = Uint8Array.from(fromBase64(ticket ?? ""), (text3) => text3.charCodeAt(0));
    if (tickets.size >= TICKETS_MAX) tickets.clear();
    if (bytes2.length && bytes2.length <= TICKET_BYTES_MAX) tickets.set(answer.access_token, bytes2);
  } catch {
  }
}
async function requestAnywhere(url, method, path, body, token) {
  try {
    return await request(url, method, path, body, token);
  } catch (error) {
    const { rule: rule2, code } = error;
    const isRepeatable = method !== "POST" || path === "/v1/token" || path === "/v1/logout";
    if (rule2 !== "retry" || code === "rate_limited" || !isRepeatable) throw error;
    const others = listingOf(url)?.gateways.flat().filter((other) => /^http/.test(other) && baseOf(other) !== baseOf(url));
    for (const other of others?.slice(0, TRIED_MAX) ?? []) {
      try {
        return await request(other, method, path, body, token);
      } catch (refusal2) {
        if (refusal2.rule === "reauthenticate") throw refusal2;
      }
    }
    throw error;
  }
}
var Gateways = class {
  #url;
  #given;
  #owner;
  #redirects = [];
  /** Hosts that have failed, with the time before which they must not be tried again. */
  #failed = /* @__PURE__ */ new Map();
  #discovery;
  /** Whether the list or the ticket has proven useless. */
  #isSpent = false;
  /** `owner` has the record in the store, which must be loaded before the first call of a method. */
  constructor(url, owner) {
    const base = baseOf(url);
    this.#url = url;
    this.#given = [`${base.replace("http", "ws")}/v1/ws`, base];
    this.#owner = owner;
  }
  get #route() {
    return this.#owner.meta.route ??= {};
  }
  /** The newest ticket for AUTH. Gateways ignore one that they do not accept (W-AUTH-3). */
  get ticket() {
    return this.#route.ticket ?? new Uint8Array();
  }
  set ticket(ticket) {
    if (ticket.length) this.#route.ticket = ticket;
  }
  /** The time until some gateway may be tried again. */
  get restMs() {
    return Math.max(Math.min(...[...this.#listed(), this.#given].map((gateway) => this.#restOf(gateway))) - Date.now(), 0);
  }
  /** Takes the newest list, and the ticket that came with this token. */
  update(token) {
    const route = this.#route;
    if (route.base !== baseOf(this.#url)) route.listing = void 0;
    route.base = baseOf(this.#url);
    if (route.listing && !listingOf(this.#url)) storage.set(keyOf(this.#url), JSON.stringify(route.listing));
    route.listing = listingOf(this.#url);
    this.ticket = tickets.get(token) ?? this.ticket;
    tickets.delete(token);
  }
  /** Returns the gateways for a round of attempts, the best first. */
  async choose(token) {
    this.update(token);
    const { listing } = this.#route;
    const mustWait = this.#isSpent || !listing;
    this.#isSpent = false;
    if (mustWait || listing.expires < Date.now()) this.#discovery ??= this.#discover(token);
    if (mustWait) await Promise.race([this.#discovery, new Promise((resolve) => setTimeout(resolve, DISCOVERY_MS))]);
    const isRested = (gateway) => this.#restOf(gateway) <= Date.now();
    const listed = this.#listed().filter(isRested).sort((a, b) => this.#restOf(a) - this.#restOf(b));
    return [...listed.slice(0, TRIED_MAX), ...[this.#given].filter(isRested)];
  }
  /** Puts the endpoints of a GOAWAY in front, until the next session. */
  redirect(endpoints) {
    this.#redirects = usable(this.#url, endpoints.map((endpoint) => [endpoint]));
    for (const gateway of this.#redirects) this.#failed.delete(hostOf(gateway));
  }
  /** Puts a gateway behind the others, and leaves it out for `retryAfterMs`. */
  failed(gateway, retryAfterMs = 0) {
    if (this.#failed.size >= FAILED_MAX) this.#failed.clear();
    this.#failed.set(hostOf(gateway), Math.max(Date.now() + retryAfterMs, this.#restOf(gateway)));
  }
  connected(gateway) {
    this.#failed.delete(hostOf(gateway));
    this.#redirects = [];
  }
  /** Makes the next round of attempts begin with discovery. */
  rediscover() {
    this.#isSpent = true;
  }
  #listed() {
    return [...this.#redirects, ...this.#route.listing?.gateways ?? []];
  }
  #restOf(gateway) {
    return this.#failed.get(hostOf(gateway)) ?? 0;
  }
  async #discover(token) {
    const discovery = await requestAnywhere(this.#url, "GET", "/v1/discover", void 0, token).catch(() => {
    });
    learn(this.#url, { access_token: token, discovery });
    this.update(token);
    for (const [host, until] of this.#failed) if (discovery && until <= Date.now()) this.#failed.delete(host);
    this.#discovery = void 0;
  }
};

// src/transport.ts
var lost = (reason, code = 1 /* GOING_AWAY */) => ({
  code,
  rule: ruleOf(code),
  retryAfterMs: 0,
  reason
});

// src/poll.ts
var FOR_POLL = ["HELLO", "AUTH", "SUBSCRIBE", "UNSUBSCRIBE", "PRESENCE"];
var CALLS_MAX = 3;
var FRAMES_MAX = 16;
var BATCH_BYTES = 20480;
var ANSWER_MS_MAX2 = 35e3;
var RETRY_AFTER_S_MAX = 3600;
function batchOf(queue) {
  let size = 0;
  const end = queue.findIndex(({ length }, at) => (size += length) > BATCH_BYTES || at === FRAMES_MAX);
  return queue.splice(0, end < 0 ? queue.length : end || 1);
}
function endingOf({ status, headers }) {
  const isRefused = status === 401 && headers.get("content-type")?.includes("json");
  const retryAfterMs = Math.min(Math.abs(Number(headers.get("retry-after"))) || 0, RETRY_AFTER_S_MAX) * 1e3;
  return { ...lost(`the server answered a poll with ${status}`, isRefused ? 22 /* TOKEN_EXPIRED */ : void 0), retryAfterMs };
}
var Polls = class {
  #url;
  #events;
  #token = "";
  /** `lists` and `cursors`. */
  #state = [new Uint8Array(), new Uint8Array()];
  #forPoll = [];
  #forCall = [];
  #poll;
  /** Whether the poll in flight has no frames. */
  #isWaiting = false;
  #calls = 0;
  #isAnswered = false;
  #isDue = false;
  constructor(url, events) {
    this.#url = url.replace(/\/$/, "");
    this.#events = events;
    queueMicrotask(() => this.#events?.open(false));
  }
  get buffered() {
    return this.#forCall.reduce((sum, { length }) => sum + length, 0);
  }
  send(data) {
    if (!this.#events) return;
    const frame = decode(split(data, Infinity)[0]);
    if (frame.name === "AUTH" || frame.name === "RENEW") this.#token = decodeText(frame.token);
    if (frame.name === "RENEW") {
      queueMicrotask(() => this.#events?.message(encode("RENEWED", frame).buffer));
      this.#interrupt();
    } else if (frame.name === "PING") {
      if (frame.wantsAnswer) void this.#call([data]);
    } else if (frame.name === "CLOSE") {
      if (frame.code === 0 /* NORMAL */ && this.#isAnswered) void this.#call(batchOf([...this.#forCall, data]));
    } else if (FOR_POLL.includes(frame.name)) {
      this.#forPoll.push(data);
      this.#interrupt();
    } else if (frame.name !== "PONG") this.#forCall.push(data);
    this.#flushSoon();
  }
  close() {
    this.#events = void 0;
    this.#poll?.abort();
  }
  #interrupt() {
    if (!this.#isWaiting) return;
    this.#poll?.abort();
    this.#poll = void 0;
  }
  /** Lets the frames of one task share a request. The timers of a hidden page are too slow for that. */
  #flushSoon() {
    if (this.#isDue) return;
    this.#isDue = true;
    (globalThis.document?.hidden ? queueMicrotask : setTimeout)(() => {
      this.#isDue = false;
      if (!this.#events) return;
      if (!this.#poll) void this.#wait();
      while (this.#forCall.length && this.#calls < CALLS_MAX) void this.#call(batchOf(this.#forCall));
    });
  }
  async #wait() {
    const frames = batchOf(this.#forPoll);
    const poll2 = this.#poll = new AbortController();
    this.#isWaiting = !frames.length;
    const state = new Writer();
    for (const field of this.#state) bytes().write(state, field);
    const answer = await this.#post("/v1/poll", [state.done(), ...frames], poll2);
    if (!answer || poll2 !== this.#poll) return;
    const reader = new Reader(new Uint8Array(answer));
    try {
      const fields = this.#state.map(() => bytes().read(reader, 0));
      this.#state = fields.map((field, at) => field.length ? field : this.#state[at]);
    } catch {
      return this.#fail(lost("the answer to a poll is malformed"), poll2);
    }
    this.#poll = void 0;
    this.#isAnswered = true;
    this.#pass(answer.slice(reader.at));
  }
  async #call(frames) {
    this.#calls++;
    const answer = await this.#post("/v1/call", frames, new AbortController());
    this.#calls--;
    if (answer) this.#pass(answer);
  }
  #pass(frames) {
    try {
      this.#events?.message(frames);
    } finally {
      this.#flushSoon();
    }
  }
  /** Returns the body of the answer. A failure ends the link. */
  async #post(path, parts, control) {
    const timer = setTimeout(() => this.#fail(lost("the server does not answer"), control), ANSWER_MS_MAX2);
    try {
      const headers = { authorization: `Bearer ${this.#token}`, "content-type": "application/octet-stream" };
      const body = Uint8Array.from(parts.flatMap((part) => [...part]));
      const answer = await fetch(this.#url + path, { method: "POST", headers, body, signal: control.signal });
      return answer.status === 200 ? await answer.arrayBuffer() : this.#fail(endingOf(answer), control);
    } catch {
      return this.#fail(lost("the connection was lost"), control);
    } finally {
      clearTimeout(timer);
    }
  }
  /** Ends a request and the link, unless the request was aborted on purpose. */
  #fail(ending, control) {
    if (!control.signal.aborted) this.#events?.closed(ending);
    control.abort();
  }
};
var poll = { name: "poll", scheme: /^https?:/, open: (url, events) => new Polls(url, events) };

// src/race.ts
var GATEWAY_MS = 400;
var TRANSPORT_MS = 1e3;
var WELCOME_MS = 2e3;
var Race = class {
  startedAt = Date.now();
  running = /* @__PURE__ */ new Set();
  /** The failure to report if no attempt succeeds. */
  ending;
  #waiting;
  #timer;
  #start;
  /** Both lists begin with the best. */
  constructor(gateways, adapters, start) {
    const all = adapters.flatMap(
      (adapter, rank) => gateways.flatMap((gateway) => gateway.filter((url) => adapter.scheme.test(url)).slice(0, 1).map((url) => ({ gateway, url }))).filter(({ url }, at, found) => found.findIndex((other) => other.url === url) === at).map((found, place) => ({ ...found, adapter, at: rank * TRANSPORT_MS + place * GATEWAY_MS }))
    );
    this.#waiting = all.sort((a, b) => a.at - b.at);
    this.#start = start;
  }
  /** Begins the next attempt. Returns false if there is none. */
  next() {
    const candidate = this.#waiting.shift();
    if (!candidate) return false;
    this.#nextIn((this.#waiting[0]?.at ?? 0) - candidate.at);
    this.running.add(this.#start(candidate));
    return true;
  }
  /** A gateway has accepted a transport. */
  accepted() {
    this.#nextIn(WELCOME_MS);
  }
  /** `isRefusal`: the gateway has answered, so another transport would not help. Returns whether the race continues. */
  failed(attempt, ending, isRefusal) {
    this.running.delete(attempt);
    if (isRefusal || !this.ending) this.ending = ending;
    if (isRefusal) this.#waiting = this.#waiting.filter(({ url }) => new URL(url).host !== new URL(attempt.url).host);
    return this.running.size > 0 || this.next();
  }
  /** Begins no more attempts. */
  stop() {
    clearTimeout(this.#timer);
  }
  #nextIn(wait) {
    this.stop();
    if (this.#waiting.length) this.#timer = setTimeout(() => this.next(), wait);
  }
};

// src/renewal.ts
var REQUEST = 0;
var RETRY_MS = [1e3, 6e4];
function ownerOf(token) {
  try {
    const { iss, sub, dev, tenant = 0 } = JSON.parse(fromBase64(token.split(".")[1]));
    return JSON.stringify([iss, sub, dev, tenant]);
  } catch {
    return "";
  }
}
var Renewal = class {
  /** The token that the session has. */
  #token;
  /** A new token that the server has neither accepted nor refused for good. */
  #offered;
  #expiresAt = 0;
  #tries = 0;
  /** Whether a renewal is in progress. */
  #isBusy = false;
  #isStopped = false;
  #timer;
  #ask;
  #send;
  /** `ask` returns a token other than the last one. */
  constructor(token, ask2, send) {
    this.#token = token;
    this.#ask = ask2;
    this.#send = send;
  }
  /** Takes EXPIRING and the answers to RENEW. Returns false for other frames. */
  take(frame) {
    if (frame.name === "EXPIRING") {
      this.#expiresAt = Date.now() + frame.expiresInMs;
      if (!this.#isBusy) void this.#offer();
    } else if (frame.name === "RENEWED") {
      this.#token = this.#offered ?? this.#token;
      [this.#offered, this.#tries, this.#isBusy] = [void 0, 0, false];
    } else if (frame.name === "ERROR" && frame.request === REQUEST) {
      if (frame.rule >= 2 /* Reauthenticate */) this.#offered = void 0;
      this.#retry(frame.retryAfterMs);
    } else return false;
    return true;
  }
  stop() {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }
  async #offer() {
    this.#isBusy = true;
    const token = this.#offered ?? await this.#ask().catch(() => this.#token);
    if (this.#isStopped) return;
    if (token === this.#token || ownerOf(token) !== ownerOf(this.#token)) return this.#retry(0);
    this.#offered = token;
    this.#send({ request: REQUEST, token: encodeText(token) });
  }
  /** Tries more often close to the expiry, and also after it: the server may keep the session (W-AUTH-8). */
  #retry(retryAfterMs) {
    const distance = Math.max(Math.abs(this.#expiresAt - Date.now()) / 2, RETRY_MS[0]);
    const bound = Math.min(RETRY_MS[0] * 2 ** this.#tries++, RETRY_MS[1], distance);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#offer(), retryAfterMs + bound * (1 + Math.random()) / 2);
  }
};

// src/signed-out.ts
var SignedOut = class extends Error {
  name = "SignedOut";
};

// src/websocket.ts
var SOCKET_OPEN = 1;
var webSocket = {
  name: "websocket",
  scheme: /^wss?:/,
  open(url, events, options) {
    const socket = new (options.webSocket ?? WebSocket)(url, "throng.v1.bin");
    socket.binaryType = "arraybuffer";
    socket.onopen = () => events.open(true);
    socket.onmessage = ({ data }) => events.message(data);
    socket.onclose = ({ code }) => events.closed(lost("the connection was lost", codeOfWebSocket(code)));
    socket.onerror = () => socket.readyState || events.closed(lost("the connection was lost"));
    return {
      get buffered() {
        return socket.bufferedAmount;
      },
      send(frame) {
        if (socket.readyState === SOCKET_OPEN) socket.send(frame);
      },
      close(code) {
        socket.onopen = socket.onmessage = socket.onclose = null;
        socket.onerror = () => {
        };
        socket.close(code === 0 /* NORMAL */ ? 1e3 /* Normal */ : 4e3 /* Private */ + code);
      }
    };
  }
};

// src/connection.ts
var ADAPTERS = [webSocket, poll];
var HANGING_MS = 5e3;
var CONNECT_MS_MAX = 3e4;
var BACKOFF_MS = [500, 6e4];
var UPGRADE_MS = [1e4, 3e5];
var PROBE_AFTER_MS = 2e3;
var PROBE_MS = 5e3;
var UPLINK_BYTES_PER_MS = 4;
var UPLINK_MS_MAX = 16e3;
var ANSWER_MS2 = 6e4;
var STABLE_MS = 5e3;
var REFUSALS_MAX = 3;
var LEAVE_MS = 5e3;
var FRAME_MAX_BEFORE_WELCOME = 4096;
var VERSION = 1;
var Connection = class {
  /** Whether new sessions begin invisible (W-PRES-4). */
  invisible;
  state = { status: "offline", reason: "", retryAt: 0 };
  /** The transport of the session. */
  #transport;
  /** The transport of the last session, for a moment after a move. */
  #old;
  #race;
  #options;
  #session;
  #adapters;
  #gateways;
  /** The last call of the token callback. */
  #asked = Promise.resolve();
  #failures = 0;
  #refusals = 0;
  /** Attempts to return to the best transport since its last session. */
  #upgrades = 0;
  /** Whether the last connection ended because of its token. */
  #isRefused = false;
  /** Changes whenever a race is obsolete. */
  #attempt = 0;
  /** Until the next race: after a failure, or to move. */
  #timer;
  #beatTimer;
  #beatAt = Infinity;
  #notBefore = 0;
  #isClosed = false;
  constructor(options, session) {
    this.#options = options;
    this.#session = session;
    this.invisible = !!options.invisible;
    this.#adapters = ADAPTERS.filter(({ name }) => options.transports?.includes(name) ?? true);
    this.#gateways = new Gateways(options.url, session);
  }
  /** The terms of the session, if there is one. */
  get welcome() {
    return this.#transport?.welcome;
  }
  /** How many frames may be sent now (W-LIM-3). */
  get allowance() {
    return this.#transport ? this.#allowanceOf(this.#transport) : 0;
  }
  #allowanceOf({ welcome, sentAt, allowance }) {
    if (!welcome?.rate) return Infinity;
    return Math.min(allowance + (Date.now() - sentAt) * welcome.rate / 1e3, welcome.burst);
  }
  /** Connects now if there is no session; otherwise checks that the server still answers. */
  reconnect() {
    const transport = this.#transport;
    const now = Date.now();
    if (this.#race && now - this.#race.startedAt > HANGING_MS) this.#lose(lost("the server does not answer"));
    if (transport) {
      this.#probe(transport);
      if (!this.#race && transport.adapter !== this.#adapters[0]) void this.#connect();
    } else if (!this.#isClosed && this.state.status !== "connecting") {
      if (now < this.#notBefore) this.#retryIn(this.#notBefore - now);
      else void this.#connect();
    }
  }
  /** Drops the frame if there is no session. Returns false if it is too large: the server would end the session. */
  send(name, fields) {
    return !this.#transport || this.#transmit(this.#transport, name, fields);
  }
  /** The server owes an answer: check soon that it is alive. */
  expect() {
    this.#beatIn(PROBE_AFTER_MS);
  }
  /** Ends the session and connects again by the rule of an ERROR. */
  restart(ending) {
    if (this.#transport) this.#end(this.#transport, 1 /* GOING_AWAY */, ending);
  }
  /** Ends the session for good. */
  close(reason = "the client was closed") {
    this.#isClosed = true;
    this.#stop({ status: "closed", reason });
  }
  #stop(state) {
    this.#cancel();
    clearTimeout(this.#beatTimer);
    this.#beatAt = Infinity;
    for (const transport of [this.#transport, this.#old]) if (transport) this.#drop(transport, 0 /* NORMAL */);
    this.#transport = this.#old = void 0;
    this.#setState(state);
  }
  /** Ends the race that is planned or in progress. */
  #cancel() {
    this.#attempt++;
    clearTimeout(this.#timer);
    this.#race?.stop();
    for (const transport of this.#race?.running ?? []) this.#drop(transport, 0 /* NORMAL */);
    this.#race = void 0;
  }
  #setState(state) {
    this.state = state;
    this.#session.state(state);
  }
  /** Calls the token callback when its last call has ended. */
  #token(refused) {
    const token = this.#asked.then(() => this.#options.token({ refused }));
    this.#asked = token.catch(() => {
    });
    return token;
  }
  /** Gets a token and begins a race. Next to a session that can stay, only better transports take part. */
  async #connect() {
    this.#cancel();
    const attempt = this.#attempt;
    const current = this.#transport;
    if (!current) this.#setState({ status: "connecting" });
    let token;
    try {
      token = await this.#token(this.#isRefused);
    } catch (error) {
      if (attempt !== this.#attempt) return;
      if (error instanceof SignedOut && !current) this.#stop({ status: "signed-out", reason: error.message });
      else this.#retry(`no token: ${error?.message}`);
      return;
    }
    const gateways = attempt === this.#attempt ? await this.#gateways.choose(token) : [];
    if (attempt !== this.#attempt) return;
    const end = current && !current.isLeaving ? this.#adapters.indexOf(current.adapter) : void 0;
    this.#race = new Race(gateways, this.#adapters.slice(0, end), (candidate) => this.#open(candidate, token));
    this.#beatIn(CONNECT_MS_MAX);
    if (!this.#race.next()) this.#lose(lost("no gateway is available"));
  }
  #open(candidate, token) {
    const now = Date.now();
    const ask2 = () => this.#token(true).then((fresh) => (this.#gateways.update(fresh), fresh));
    const renewal = new Renewal(token, ask2, (fields) => this.#transmit(transport, "RENEW", fields));
    const transport = {
      ...candidate,
      renewal,
      startedAt: now,
      receivedAt: now,
      sentAt: now,
      probedAt: 0,
      unconfirmed: 0,
      pingAfter: 0,
      allowance: 0
    };
    const events = {
      open: (isAccepted) => {
        if (isAccepted) this.#race?.accepted();
        const { ticket } = this.#gateways;
        const client = this.#options.app ?? "throng-web";
        this.#transmit(transport, "HELLO", { versionMin: VERSION, versionMax: VERSION, client });
        this.#transmit(transport, "AUTH", { invisible: this.invisible, token: encodeText(token), ticket });
      },
      message: (data) => this.#receive(transport, data),
      closed: (ending) => this.#end(transport, void 0, ending, ending.retryAfterMs > 0)
    };
    try {
      transport.link = candidate.adapter.open(candidate.url, events, this.#options);
    } catch (error) {
      queueMicrotask(() => events.closed(lost(String(error))));
    }
    return transport;
  }
  #transmit(transport, name, fields) {
    const bytes2 = encode(name, fields);
    if (bytes2.length > (transport.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) return false;
    transport.link?.send(bytes2);
    transport.allowance = this.#allowanceOf(transport) - 1;
    transport.sentAt = Date.now();
    transport.unconfirmed += bytes2.length;
    return true;
  }
  #receive(transport, data) {
    transport.receivedAt = Date.now();
    transport.probedAt = transport.unconfirmed = 0;
    try {
      if (!(data instanceof ArrayBuffer)) throw new WireError(2 /* PROTOCOL */);
      for (const payload of split(new Uint8Array(data), transport.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) {
        const frame = decode(payload);
        if (frame) this.#take(transport, frame);
        if (!transport.link) return;
      }
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#end(transport, error.code, lost(error.message));
    }
  }
  #take(transport, frame) {
    if (frame.name === "CLOSE") return this.#end(transport, void 0, frame, true);
    if (!transport.welcome) {
      if (frame.name !== "WELCOME" || frame.version !== VERSION) throw new WireError(2 /* PROTOCOL */);
      return this.#begin(transport, frame);
    }
    const isCurrent = transport === this.#transport;
    switch (frame.name) {
      case "PING":
        if (frame.wantsAnswer) this.#transmit(transport, "PONG", { nonce: frame.nonce });
        return;
      case "PONG":
        return;
      case "GOAWAY":
        if (isCurrent) this.#goAway(transport, frame);
        return;
      default:
        if (isCurrent ? !transport.renewal.take(frame) : frame.request === void 0) {
          this.#session.frame(frame);
        }
    }
  }
  #begin(transport, welcome) {
    transport.welcome = welcome;
    transport.startedAt = transport.receivedAt;
    transport.allowance = welcome.burst;
    transport.pingAfter = Math.max(welcome.heartbeatMs, 100) * (0.7 + 0.2 * Math.random());
    this.#gateways.ticket = welcome.ticket;
    this.#gateways.connected(transport.gateway);
    this.#isRefused = false;
    this.#race?.running.delete(transport);
    this.#cancel();
    if (this.#old) this.#drop(this.#old, 0 /* NORMAL */);
    [this.#transport, this.#old] = [transport, this.#transport];
    this.#old?.renewal.stop();
    if (transport.adapter === this.#adapters[0]) this.#upgrades = 0;
    else this.#moveLater();
    this.#beatIn(0);
    this.#setState({ status: "online", transport: transport.adapter.name });
    this.#session.welcome(welcome);
  }
  /** Leaves at a random moment, because a draining server may have many clients (W-GO-2). */
  #goAway(transport, { afterMs, endpoints, ticket }) {
    transport.isLeaving = true;
    this.#gateways.failed(transport.gateway);
    this.#gateways.redirect(endpoints);
    this.#gateways.ticket = ticket;
    this.#cancel();
    this.#retryIn(Math.random() * afterMs * 0.75);
  }
  #moveLater() {
    const bound = Math.min(UPGRADE_MS[0] * 2 ** this.#upgrades++, UPGRADE_MS[1]);
    this.#retryIn(bound * (1 + Math.random()) / 2);
  }
  /** Closes a transport. Without a code it sends no CLOSE, because the other side has ended. */
  #drop(transport, code) {
    if (code !== void 0) this.#transmit(transport, "CLOSE", { code, rule: ruleOf(code), retryAfterMs: 0, reason: "" });
    transport.link?.close(code ?? 0 /* NORMAL */);
    transport.link = void 0;
    transport.renewal.stop();
  }
  /** Closes a transport because of an error, or because it has ended. `isRefusal`: the gateway has given a reason. */
  #end(transport, code, ending, isRefusal = false) {
    this.#drop(transport, code);
    const race = this.#race;
    const isFinal = ending.rule >= 2 /* Reauthenticate */;
    if (transport === this.#old) {
      this.#old = void 0;
    } else if (race?.running.has(transport)) {
      if (!isFinal) this.#gateways.failed(transport.gateway, ending.retryAfterMs);
      if (isFinal || ending.code === 24 /* TICKET_REQUIRED */ && !this.#failures) this.#lose(ending);
      else if (!race.failed(transport, ending, isRefusal)) this.#lose(race.ending);
    } else if (transport === this.#transport) {
      this.#transport = void 0;
      if (Date.now() - transport.startedAt > STABLE_MS) this.#failures = this.#refusals = 0;
      if (!isFinal) this.#gateways.failed(transport.gateway);
      if (race && transport.isLeaving && !isFinal) this.#setState({ status: "connecting" });
      else this.#follow(ending, ending.retryAfterMs);
    }
  }
  /** The race has ended without a session. */
  #lose(ending) {
    for (const { gateway } of ending.rule < 2 /* Reauthenticate */ ? this.#race.running : []) this.#gateways.failed(gateway);
    const transport = this.#transport;
    const isUpgrade = transport && !transport.isLeaving;
    if (ending.code === 24 /* TICKET_REQUIRED */ || !isUpgrade && ending.rule < 2 /* Reauthenticate */) {
      this.#gateways.rediscover();
    }
    if (!transport) return this.#follow(ending, 0);
    this.#isRefused = ending.rule === 2 /* Reauthenticate */;
    this.#retry(ending.reason);
  }
  /** Follows the rule of an ending that has left the client without a session. */
  #follow({ code, rule: rule2, reason }, retryAfterMs) {
    const text3 = reason || labelOf(code);
    this.#isRefused = rule2 === 2 /* Reauthenticate */;
    if (this.#isRefused) this.#refusals++;
    if (rule2 === 3 /* GiveUp */) this.#stop({ status: "closed", reason: text3 });
    else if (this.#refusals >= REFUSALS_MAX) this.#stop({ status: "signed-out", reason: text3 });
    else if (this.#isRefused && this.#refusals === 1) void this.#connect();
    else this.#retry(text3, retryAfterMs);
  }
  /** Plans the next race. A session continues in the meantime. */
  #retry(reason, retryAfterMs = 0) {
    this.#cancel();
    if (this.#transport) return this.#moveLater();
    const bound = Math.min(BACKOFF_MS[0] * 2 ** this.#failures++, BACKOFF_MS[1]);
    const rest2 = Math.max(retryAfterMs, this.#gateways.restMs);
    const wait = rest2 + Math.random() * bound;
    this.#notBefore = Date.now() + rest2;
    this.#retryIn(wait);
    this.#setState({ status: "offline", reason, retryAt: Date.now() + wait });
  }
  #retryIn(wait) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#connect(), wait);
  }
  #probe(transport) {
    if (transport.probedAt) return;
    transport.probedAt = Date.now();
    this.#transmit(transport, "PING", { wantsAnswer: true, nonce: 0 });
    this.#beatIn(PROBE_MS);
  }
  /** Runs {@link Connection.#beat} at the latest after this time. */
  #beatIn(wait) {
    const at = Date.now() + wait;
    if (at >= this.#beatAt) return;
    clearTimeout(this.#beatTimer);
    this.#beatAt = at;
    this.#beatTimer = setTimeout(() => this.#beat(), wait);
  }
  /** Sends heartbeats, and detects a server that is gone. */
  #beat() {
    this.#beatAt = Infinity;
    const now = Date.now();
    const { owedSince } = this.#session;
    const left = this.#race && this.#race.startedAt + CONNECT_MS_MAX - now;
    if (left !== void 0 && left <= 0) this.#lose(lost("the server does not answer"));
    else if (left) this.#beatIn(left);
    const transport = this.#transport;
    if (this.#old && (!transport || !owedSince || now - transport.startedAt > LEAVE_MS)) {
      this.#drop(this.#old, 0 /* NORMAL */);
      this.#old = void 0;
    }
    if (this.#old) this.#beatIn(100);
    if (!transport) return;
    const { probedAt, unconfirmed, link } = transport;
    const isSilent = probedAt && now - probedAt >= PROBE_MS + Math.min(unconfirmed / UPLINK_BYTES_PER_MS, UPLINK_MS_MAX);
    if (isSilent || owedSince && now - owedSince > ANSWER_MS2 && !unconfirmed && !link.buffered) {
      return this.restart(lost("the server does not answer"));
    }
    const silence = owedSince ? PROBE_AFTER_MS : 2 * transport.welcome.heartbeatMs;
    if (now - transport.receivedAt >= silence) this.#probe(transport);
    if (now - transport.sentAt >= transport.pingAfter) this.#transmit(transport, "PING", { wantsAnswer: false, nonce: 0 });
    const checkAt = transport.probedAt ? now + 1e3 : transport.receivedAt + silence;
    this.#beatIn(Math.max(Math.min(transport.sentAt + transport.pingAfter, checkAt) - now, 100));
  }
};

// src/loader.ts
var PAGE = 50;
var GAP_MAX = 200;
async function allMembers(load) {
  const found = [];
  for (let more = true; more; ) {
    const page = await load(found.at(-1)?.member ?? 0);
    found.push(...page.members);
    more = page.more && page.members.length > 0;
  }
  return found;
}
var Loader = class {
  #host;
  constructor(host) {
    this.#host = host;
  }
  /** Loads until nothing is missing. Calls during a run make it check again. */
  async run(chan) {
    if (!this.#host.epoch) return;
    await chan.loading.run(async () => {
      try {
        while (await this.#step(chan)) ;
      } catch (error) {
        if (error.code === "not_found") this.#host.remove(chan);
      }
      this.#host.touch(chan);
    });
  }
  /** Makes the next request. Returns false if nothing is missing. */
  async #step(chan) {
    const host = this.#host;
    const { id: channel, line } = chan;
    const isShown = chan.watchers > 0;
    if (isShown && !chan.isLive) {
      const answer = await host.ask("SUBSCRIBE", { channel, after: line.cursor, epoch: host.epoch }, false);
      if (answer.name === "RESET") return this.#reset(chan, answer);
      chan.isLive = true;
      if (!chan.watchers) host.unsubscribe(chan);
      line.raise(answer.head, answer.messages);
      if (line.cursor === answer.head) line.messages = answer.messages;
      return true;
    }
    const isBare = isShown && line.events.length < PAGE / 2 && line.hasOlder;
    if (isBare && line.events.length && line.before >= line.head - PAGE && await this.older(chan, line.head)) return true;
    const after = line.cursor;
    if (after < line.head) {
      if (line.head - after > (isShown && !isBare ? GAP_MAX : PAGE) || !line.events.length) {
        line.jump(Math.max(line.head - (isShown ? PAGE : 1), line.floor - 1));
      }
      return this.#gap(chan);
    }
    if ((isShown ? line.events.length < PAGE / 2 : !line.last) && line.hasOlder) return this.older(chan);
    return this.#name(chan, line.events);
  }
  async #gap(chan) {
    const { line } = chan;
    const after = line.cursor;
    const page = await this.#fetch(chan, after, Math.min(line.head - after, 200), false);
    if (page.name === "RESET") return this.#reset(chan, page);
    if (page.first === line.cursor + 1) line.messages ??= page.messages;
    this.#host.add(chan, eventsOf(page));
    if (line.cursor > after) return true;
    line.head = Math.max(page.head, after);
    return line.head === after;
  }
  #fetch({ id: channel, line }, after, limit, expires = true) {
    const { epoch } = this.#host;
    const fields = { channel, after, epoch, limit, freshness: 1 /* AtLeast */, atLeast: line.head, current: true };
    return this.#host.ask("FETCH", fields, expires);
  }
  /** Starts over in a new epoch, or where the history begins (W-RST-2). */
  #reset(chan, { epoch, floor, head }) {
    this.#host.enter(epoch);
    const { line } = chan;
    chan.isLive = false;
    line.floor = floor;
    if (line.cursor < floor - 1) {
      line.head = head;
      line.jump(Math.max(head - PAGE, floor - 1));
    }
    return true;
  }
  /**
   * Loads a page of older events, which may reach into the loaded ones up to `end`. Returns whether there are more. Calls
   * during a call get the same answer.
   */
  older(chan, end = chan.line.before) {
    chan.older ??= this.#older(chan, end).finally(() => chan.older = void 0);
    return chan.older;
  }
  async #older(chan, end) {
    const { line } = chan;
    const { before } = line;
    if (!line.hasOlder) return false;
    const events = [];
    const first = Math.max(end - PAGE, line.floor - 1);
    for (let after = first; after < before || !events.length; after = events.at(-1).seq) {
      const page = await this.#fetch(chan, after, end - after);
      if (page.name === "RESET") return this.#reset(chan, page);
      if (!page.first) return false;
      events.push(...eventsOf(page));
    }
    if (chan.line === line && line.before === before) {
      line.events = [...events.filter(({ seq }) => seq <= before), ...line.events];
      this.#host.add(chan, events);
    }
    this.#host.touch(chan);
    void this.run(chan);
    return line.hasOlder;
  }
  /** Pinned messages, a thread or the events since a time, as they are now, and whether there are more. */
  async list(chan, selection) {
    const page = await this.#host.ask("LIST", { channel: chan.id, limit: PAGE, ...selection });
    return { more: page.more, events: await this.#withSenders(chan, currentOf(page.events, page)) };
  }
  /** Up to 100 events after this one. The timeline does not change. */
  async history(chan, after) {
    const fields = { channel: chan.id, after, epoch: this.#host.epoch, limit: 100, current: true };
    const page = await this.#host.ask("FETCH", { ...fields, freshness: 2 /* Linearizable */ });
    if (page.name !== "RESET") return this.#withSenders(chan, eventsOf(page));
    return after < page.floor - 1 ? this.history(chan, page.floor - 1) : [];
  }
  async #withSenders(chan, events) {
    while (await this.#name(chan, events).catch(() => {
    })) ;
    return events.map((event) => ({ ...event, sender: chan.names.get(event.from) }));
  }
  /** Looks up a page of senders who are not known, even if they have left. Returns false if all are known. */
  async #name(chan, events) {
    const { names } = chan;
    const missing = [...events.map(({ from }) => from), ...chan.typing].filter((from) => !names.has(from));
    if (!missing.length) return false;
    const before = Math.min(...missing) - 1;
    await this.#page(chan, before, 2 /* All */, Math.min(Math.max(...missing) - before, 200));
    names.set(before + 1, names.get(before + 1));
    return true;
  }
  members(chan) {
    return allMembers((after) => this.#page(chan, after, 0 /* Present */));
  }
  /** Asks for members with higher numbers, and remembers them. Only the app's request for the present members expires. */
  async #page({ id: channel, names }, after, list2, limit = 200) {
    const page = await this.#host.ask("MEMBERS", { list: list2, channel, after, limit }, list2 === 0 /* Present */);
    for (const { member, user } of page.members) names.set(member, user);
    return page;
  }
};

// src/first-screen.ts
var CHANNELS = 50;
var HISTORY_BYTES = 32e3;
var EVENT_BYTES = 48;
var WAIT_MS = 1e4;
var DOWNLOAD_MS = 3e3;
var FirstScreen = class {
  /** The newest token of the connection. */
  token = "";
  #engine;
  #url;
  /** The epoch and the position in the inbox up to which the newest channels are known. */
  #epoch;
  #ahead = 0;
  /** The next position in the list below them. */
  #place = 0;
  #timer;
  constructor(engine, url) {
    this.#engine = engine;
    this.#url = url;
  }
  /** Loads it over HTTP for a new device, before the first page of its list. */
  async begin() {
    if (!this.#engine.inbox.isSynced) await this.#fetch();
  }
  /** Loads it for a long list, unless the newest channels are known at least up to `cursor`. */
  async load(cursor) {
    const engine = this.#engine;
    const isNew = !engine.inbox.isSynced;
    if (!this.#isKnown(cursor) && (isNew || !await this.#fetch())) return this.#ask();
    if (isNew) engine.announce();
  }
  /** Loads it over HTTP. Returns false if that has failed. */
  async #fetch() {
    const end = new AbortController();
    const screen = await this.#within(DOWNLOAD_MS, this.#download(end.signal).catch(() => {
    }));
    end.abort();
    return !!screen && this.#show(screen);
  }
  async #download(signal) {
    const headers = { authorization: `Bearer ${this.token}` };
    const answer = await fetch(httpAddressOf("/v1/inbox/frames", this.#url), { headers, signal });
    const body = new Reader(new Uint8Array(await answer.arrayBuffer()));
    if (!answer.ok) return;
    return { epoch: body.varint(), frames: split(body.take(body.left), Infinity).map((part) => decode(part)) };
  }
  /** Waits for a task, but not for longer than this. */
  #within(ms, task) {
    const wait = new Promise((resolve) => this.#timer = setTimeout(resolve, ms));
    return Promise.race([task, wait]).finally(() => clearTimeout(this.#timer));
  }
  /** Returns false if the answer is of no use. */
  #show({ epoch, frames }) {
    const engine = this.#engine;
    const [first] = frames;
    if (first?.name !== "SYNCED" || epoch !== engine.epoch || engine.isClosed) return false;
    const channels = this.#list(first);
    for (const frame of frames) {
      if (frame?.name === "MEMBERS_PAGE") {
        for (const { member, user } of frame.members) engine.channel(frame.channel).names.set(member, user);
      } else if (frame?.name === "PAGE" && frame.first) {
        const chan = engine.channel(frame.channel);
        if (chan.line.cursor < frame.first - 1) chan.line.jump(frame.first - 1);
        if (chan.line.cursor === frame.first - 1) chan.line.messages = frame.messages;
        engine.add(chan, eventsOf(frame));
      }
    }
    for (const chan of channels) if (chan.moved) void engine.load(chan);
    return true;
  }
  /** Puts the newest channels into the list, and returns them from the top down. */
  #list({ entries }) {
    const engine = this.#engine;
    let place = 1;
    for (const { moved } of engine.channels.values()) place = Math.max(place, moved + 1);
    for (const row2 of [...entries].reverse()) engine.list(row2);
    this.#epoch = engine.epoch;
    this.#ahead = Math.max(...entries.map(({ userSeq }) => userSeq));
    this.#place = place;
    return entries.map(({ channel }) => engine.channel(channel));
  }
  /** Loads it over the session. */
  async #ask() {
    const fields = { newest: true, after: 0, epoch: 0, limit: CHANNELS };
    const answer = await this.#engine.ask("SYNC", fields, false).catch(() => {
    });
    if (answer?.name !== "SYNCED") return;
    const channels = this.#list(answer);
    this.#engine.announce();
    await this.#within(WAIT_MS, this.#fill(channels));
  }
  /** Loads the last events, then history from the top down, as much as fits if all messages are as long as the last. */
  async #fill(channels) {
    await Promise.all(channels.map((chan) => this.#engine.load(chan)));
    let room = HISTORY_BYTES;
    try {
      for (const { id: id2, line } of channels) {
        room -= PAGE * ((line.last?.body.length ?? 0) + EVENT_BYTES);
        if (room < 0) return;
        await this.#engine.older(id2);
      }
    } catch {
    }
  }
  /** Moves a channel below the newest ones, if the inbox has put it to the top of the list with an older row. */
  place(chan, before, userSeq) {
    if (this.#isKnown(userSeq)) chan.moved = Math.max(before, this.#place++);
  }
  #isKnown(userSeq) {
    return this.#epoch === this.#engine.epoch && userSeq <= this.#ahead;
  }
  close() {
    clearTimeout(this.#timer);
  }
};

// src/sender.ts
var WINDOW_MAX = 16;
var SENDS_MAX = 1e3;
var OUTCOMES_MAX = 100;
var keyOf2 = ({ key }) => `s/${key}`;
var Sender = class {
  #host;
  /** Channels with messages in the outbox. */
  #channels = /* @__PURE__ */ new Set();
  /** Calls without an outcome, by the key of their message. A repeated call replaces the first one. */
  #calls = /* @__PURE__ */ new Map();
  constructor(host) {
    this.#host = host;
  }
  /** Number of sends without an answer. */
  get inFlight() {
    let count = 0;
    for (const { outbox } of this.#channels) count += outbox.inFlight;
    return count;
  }
  /** Puts a message into the outbox. The same key again returns the outcome of the same message. */
  async send(chan, key, type, body, attributes2, time2) {
    const { meta } = this.#host;
    const { sends } = chan.outbox;
    const known = meta.outcomes.find(([other]) => other === key);
    if (known) return known[1];
    if (sends.length >= SENDS_MAX) return { outcome: "rejected", error: failure("busy", "too many unsent messages") };
    if (!sends.some((send) => send.key === key)) {
      const { id: channel } = chan;
      const send = {
        key,
        channel,
        id: 0,
        time: time2,
        type,
        body,
        attributes: attributes2,
        state: "new",
        tried: false,
        hidden: false
      };
      this.enqueue(chan, send);
      void this.#persist([send]);
    }
    return new Promise((resolve) => this.#calls.set(key, resolve));
  }
  /** Puts a message into the outbox, after all earlier ones. */
  enqueue(chan, send) {
    chan.outbox.sends.push(send);
    this.#channels.add(chan);
    this.#host.touch(chan);
  }
  /**
   * Numbers new sends and puts them on disk before their first attempt (W-PUB-1). Without a session, they stay `new` and
   * get other numbers later: the counter may be too low, and the store shows that there was no attempt.
   */
  async #persist(sends) {
    const { meta, connection, store } = this.#host;
    const state = connection.welcome ? "saving" : "new";
    for (const send of sends) Object.assign(send, { id: meta.next++, state });
    const records = sends.map((send) => [keyOf2(send), send]);
    const isSaved = await store?.write([...records, ["meta", meta]]).then(() => true, () => false);
    if (state === "new") return;
    if (isSaved === false) await store?.write(records.map(([key]) => [key, void 0])).catch(() => {
    });
    for (const send of sends) send.state = "ready";
    this.#host.pump();
  }
  /** Makes everything without an answer due again, on a new session. */
  repeat() {
    const sends = [...this.#channels].flatMap(({ outbox }) => outbox.repeat());
    void this.#persist(sends.filter(({ state }) => state === "new"));
  }
  /** Gives up what an earlier device with this store may have sent. A channel would store it again for the new one. */
  disown() {
    const error = failure("unknown_outcome", "the login ended before the server answered", "give up");
    for (const chan of this.#channels) {
      for (const send of chan.outbox.repeat().filter((send2) => send2.tried && isOpen(send2))) {
        this.#finish(chan, send, { outcome: "unknown", error: send.error = error });
        this.#host.store?.change(keyOf2(send), send);
      }
    }
  }
  /** Sends what is due, at most `slots` messages. Returns when to call this again. */
  transmit(now, slots) {
    const { connection } = this.#host;
    const { bodyMax, inflightMax } = connection.welcome;
    let next = Infinity;
    for (const chan of this.#channels) {
      const { id: channel, outbox } = chan;
      const window = Math.min(inflightMax, WINDOW_MAX);
      for (const publish of outbox.transmit(now, window, Math.min(slots, connection.allowance))) {
        slots--;
        if (connection.send("PUBLISH", { ...publish, channel })) continue;
        const { clientMsgId } = publish;
        const detail = `more than ${bodyMax} bytes`;
        this.refused(chan, { clientMsgId, code: 60 /* BODY_TOO_LARGE */, rule: 3 /* GiveUp */, retryAfterMs: 0, detail });
      }
      this.#hideLoaded(chan);
      next = Math.min(next, outbox.wakeAt);
      if (!outbox.sends.length) this.#channels.delete(chan);
    }
    return next;
  }
  /** Takes an ERROR. */
  refused(chan, frame) {
    const send = chan.outbox.find(frame.clientMsgId);
    if (!send || !isOpen(send)) return;
    if (frame.rule !== 3 /* GiveUp */) return chan.outbox.refused(send, frame.code, frame.retryAfterMs);
    const outcome = frame.code === 64 /* UNKNOWN_OUTCOME */ ? "unknown" : "rejected";
    this.#finish(chan, send, { outcome, error: send.error = refusal(frame) });
    if (send.type !== 0 /* Message */) this.discard(chan, send.key);
    else this.#host.store?.change(keyOf2(send), send);
  }
  /** A send was stored, by its ACK or by the event itself. Returns the key of the message, if it is in the outbox. */
  stored(chan, id2, seq, time2, device2) {
    const send = chan.outbox.find(id2, device2);
    if (!send) return void 0;
    if (send.state !== "stored") {
      send.seq = seq;
      this.#finish(chan, send, { outcome: "stored", seq, time: time2 });
      this.#host.store?.change(keyOf2(send), void 0);
    }
    this.#hideLoaded(chan);
    return send.key;
  }
  #finish(chan, send, outcome) {
    const { meta, store } = this.#host;
    meta.outcomes = [...meta.outcomes.slice(1 - OUTCOMES_MAX), [send.key, outcome]];
    store?.change("meta", meta);
    chan.outbox.finish(send, outcome.outcome);
    this.#calls.get(send.key)?.(outcome);
    this.#calls.delete(send.key);
    this.#host.touch(chan);
  }
  /** Removes a message that was not stored. */
  discard(chan, key) {
    const send = chan.outbox.sends.find((other) => other.key === key && other.error);
    if (!send) return;
    this.#hide(chan, send);
    this.#host.store?.change(keyOf2(send), void 0);
  }
  /** Hides the messages whose events are in the timeline, or before it. */
  #hideLoaded(chan) {
    for (const send of chan.outbox.sends) if (!send.hidden && send.seq <= chan.line.cursor) this.#hide(chan, send);
  }
  #hide(chan, send) {
    send.hidden = true;
    chan.outbox.tidy();
    this.#host.touch(chan);
  }
  /** Ends all calls. The next start sends the messages that are in a store. */
  close(error) {
    for (const resolve of this.#calls.values()) resolve({ outcome: "unknown", error });
  }
};

// src/setup.ts
function checkOptions(options) {
  const { url, token, store, webSocket: webSocket2 = globalThis.WebSocket } = options;
  addressOf("", url);
  if (typeof token !== "function") throw mistake("the option token must be a function, such as accounts.token");
  if (store && store.kind !== "throng-store") throw mistake("await fileStore() or createStore() for the option store");
  if (!webSocket2 && !("transports" in options)) {
    throw mistake('there is no WebSocket here; use Node.js 22, or pass the class of the package "ws" as webSocket');
  }
}
function checkId(id2) {
  if (/^[0-9a-f]{32}$/.test(id2)) return id2;
  throw mistake(`${id2} is not an id of 32 hexadecimal digits; accounts.find(name) returns a user's profile with the id`);
}
var diagnose = (url) => request(url, "GET", "/v1/me").catch(({ code, message }) => {
  const reason = message.slice(code.length + 2);
  return code === MISCONFIGURED ? { reason, isMisconfigured: true } : code === "offline" ? { reason } : void 0;
});

// src/engine.ts
var NIL = "0".repeat(32);
var LISTED_MAX2 = 100;
var SYNC_MS = 1e3;
var SLOTS_FOR_SENDS = 16;
var RETRY_MS2 = 100;
var Engine = class {
  #loaded;
  /** Since when the server owes an answer and has not given any; 0 if it owes none. */
  owedSince = 0;
  store;
  emit;
  connection;
  #requests = new Requests();
  #loader = new Loader(this);
  #marks = new Marks();
  #activity = new Activity(this);
  #firstScreen;
  sender = new Sender(this);
  channels = /* @__PURE__ */ new Map();
  /** Channels whose snapshots are out of date. */
  #dirty = /* @__PURE__ */ new Set();
  meta = { next: 0, outcomes: [] };
  inbox = { cursor: 0, epoch: 0, isSynced: false };
  /** The records of a bot, by their keys without the prefix. */
  botRecords = /* @__PURE__ */ new Map();
  /** The server's clock minus this device's. */
  clockOffset = 0;
  /** Checks the setup after a failed attempt. Undefined once there was a session. */
  #diagnose;
  /** The mistake that was printed last. */
  #mistake = "";
  /** The highest position in the list. */
  #moved = 0;
  #syncing = new Rounds();
  isClosed = false;
  #state = { status: "connecting" };
  #wakeTimer;
  #syncTimer;
  constructor(options, store, emit) {
    this.store = store;
    this.emit = emit;
    this.#firstScreen = new FirstScreen(this, options.url);
    this.#diagnose = () => diagnose(options.url);
    const token = async (asked) => this.#firstScreen.token = await options.token(asked);
    this.connection = new Connection({ ...options, token }, this);
    this.#loaded = this.#start();
  }
  /** Continues from the store, then connects. */
  async #start() {
    const restore2 = await this.store?.load().catch(() => {
    });
    if (this.isClosed) return;
    restore2?.(this);
    for (const chan of this.channels.values()) {
      this.#moved = Math.max(this.#moved, chan.moved);
      this.#dirty.add(chan);
    }
    this.emit("user", this.meta.user);
    this.flush();
    this.connection.reconnect();
  }
  /** `ownsStore`: false if another tab has taken the store over. */
  async close(ownsStore = true) {
    const error = thrown(failure("closed", "the client was closed", "give up"));
    this.isClosed = true;
    this.#activity.close();
    this.#firstScreen.close();
    this.connection.close();
    this.#requests.fail(error);
    this.sender.close(error);
    for (const timer of [this.#wakeTimer, this.#syncTimer]) clearTimeout(timer);
    await this.store?.close(ownsStore);
  }
  /** Makes a call when the store is loaded. */
  async call(name, args) {
    await this.#loaded;
    return Reflect.apply(this[name], this, args);
  }
  // Calls
  async open(peer) {
    for (const chan of this.channels.values()) if (chan.moved && chan.peer === peer) return chan.id;
    return this.#entered(await this.ask("OPEN", { peer }), peer);
  }
  async create(channel, members, kind2) {
    return this.#entered(await this.ask("CREATE", { channel, members, class: kind2 }));
  }
  async join(channel, user = NIL) {
    const answer = await this.ask("JOIN", { channel, user });
    return user === NIL ? this.#entered(answer) : channel;
  }
  async leave(channel, user = NIL) {
    await this.ask("LEAVE", { channel, user });
    if (user === NIL || user === this.meta.user) this.remove(this.channel(channel));
  }
  members(id2) {
    const chan = this.channel(id2);
    chan.members ??= this.#loader.members(chan).catch((error) => {
      chan.members = void 0;
      throw error;
    });
    return chan.members;
  }
  /** The member numbers of these users. Those who are not members are missing. */
  async numbersOf(id2, users) {
    const { names } = this.channel(id2);
    const found = () => [...names].flatMap(([member, name]) => users.includes(name) ? member : []);
    if (found().length < users.length) await this.members(id2).catch(() => {
    });
    return found().sort((a, b) => a - b);
  }
  older(id2) {
    return this.#loader.older(this.channel(id2));
  }
  history(id2, after) {
    return this.#loader.history(this.channel(id2), after);
  }
  listed(id2, query) {
    return this.#loader.list(this.channel(id2), query);
  }
  send(id2, key, type, body, attributes2, time2) {
    if (type === 0 /* Message */) this.#activity.sent(this.channel(id2));
    return this.sender.send(this.channel(id2), key, type, body, attributes2, time2);
  }
  /** Removes a message that was not stored. */
  discard(channel, key) {
    this.sender.discard(this.channel(channel), key);
  }
  typing(id2, isTyping) {
    this.#activity.typing(this.channel(id2), isTyping);
  }
  markRead(id2, seq = Infinity) {
    const chan = this.channel(id2);
    const mark = markOf(chan);
    const [read4, messages] = countThrough(chan.line, seq);
    if (read4 <= mark.seq) return;
    Object.assign(mark, { seq: read4, messages, unread: 0, mentions: 0, counted: read4 });
    this.#marks.add(chan);
    this.touch(chan);
    this.pump();
  }
  setInvisible(isInvisible) {
    this.#activity.setInvisible(isInvisible);
    this.flush();
  }
  /** More or fewer screens show a channel, or who is online. */
  watch(id2, change2) {
    if (id2.startsWith(PRESENCE)) {
      this.#activity.watch(id2, change2);
      return this.flush();
    }
    const chan = this.channel(id2);
    chan.watchers += change2;
    if (!chan.watchers) this.unsubscribe(chan);
    this.touch(chan);
    this.load(chan);
  }
  reconnect() {
    this.connection.reconnect();
  }
  // For the connection
  state(state) {
    this.#state = state;
    if (state.status !== "online" || this.inbox.isSynced) this.emit("state", state);
    if (state.status === "offline") void this.#explain(state);
  }
  /** Replaces the reason for being offline by a better one. Attempts continue: a proxy may be wrong for a while. */
  async #explain(state) {
    const found = await this.#diagnose?.();
    if (!found || this.#state !== state) return;
    if (found.isMisconfigured && found.reason !== this.#mistake) console.error(`Throng: ${this.#mistake = found.reason}`);
    this.emit("state", { ...state, ...found });
  }
  /** Reports the state that {@link state} may have held back, because the list has its first channels. */
  announce() {
    this.flush();
    this.emit("state", this.#state);
  }
  welcome({ user, device: device2, timeMs, epoch }) {
    for (const chan of this.channels.values()) this.#marks.add(chan);
    const meta = this.meta;
    if (meta.user && meta.user !== user) {
      return this.connection.close("the store belongs to another user; give each user a store");
    }
    if (!meta.user) this.emit("user", meta.user = user);
    if (meta.device && meta.device !== device2) this.sender.disown();
    meta.device = device2;
    this.clockOffset = timeMs - Date.now();
    this.#diagnose = void 0;
    meta.next = Math.max(meta.next, timeMs * 1e3 + 1);
    this.store?.change("meta", meta);
    this.#requests.repeat();
    this.owedSince = 0;
    this.sender.repeat();
    this.enter(epoch);
    this.flush();
    this.#catchUp();
    this.pump();
  }
  frame(frame) {
    if (this.#activity.take(frame)) return;
    switch (frame.name) {
      case "ACK": {
        const chan = this.channel(frame.channel);
        this.owedSince = 0;
        this.sender.stored(chan, frame.clientMsgId, frame.seq, frame.ts);
        break;
      }
      case "DELIVER": {
        const chan = this.channel(frame.channel);
        this.add(chan, [eventOf(frame)]);
        if (chan.line.cursor < chan.line.head) this.load(chan);
        break;
      }
      case "LAGGED":
        if (frame.all) this.#catchUp();
        else if (this.channel(frame.channel).isLive) this.#advance(this.channel(frame.channel), frame.head);
        else void this.#sync();
        break;
      case "READ_UPDATE":
        this.list(frame);
        break;
      case "ERROR":
        if (frame.rule === 2 /* Reauthenticate */ && frame.scope !== 0 /* Session */) {
          return this.connection.restart({ ...frame, reason: frame.detail });
        }
        if (frame.scope === 2 /* Send */) {
          this.owedSince = 0;
          this.sender.refused(this.channel(frame.channel), frame);
        } else this.#answered(frame);
        break;
      case "RESET":
        if (frame.about !== 2 /* Subscription */) this.#answered(frame);
        else {
          const chan = this.channel(frame.channel);
          chan.isLive = false;
          this.load(chan);
        }
        break;
      default:
        if ("request" in frame) this.#answered(frame);
    }
    this.pump();
  }
  #answered(frame) {
    if (this.#requests.take(frame)) this.owedSince = 0;
  }
  /** Sends everything that is due and has a slot (W-LIM-3), and sets the timer for the rest. */
  pump() {
    if (this.isClosed) return;
    const now = Date.now();
    const { welcome, allowance } = this.connection;
    let next = this.#requests.expire(now);
    if (welcome) {
      const slots = welcome.requestsMax - this.#requests.open - this.sender.inFlight;
      const forRequests = Math.min(slots - SLOTS_FOR_SENDS, allowance - welcome.burst / 2);
      const requestAt = this.#requests.transmit(now, forRequests, (name, fields) => this.connection.send(name, fields));
      const sendAt = this.sender.transmit(now, slots);
      const markAt = this.#marks.transmit(now, (fields) => this.connection.send("READ", fields));
      next = Math.min(next, markAt, Math.max(Math.min(requestAt, sendAt), now + RETRY_MS2));
      const isOwed = this.#requests.open + this.sender.inFlight > 0;
      this.owedSince = isOwed ? this.owedSince || now : 0;
      if (isOwed) this.connection.expect();
    }
    clearTimeout(this.#wakeTimer);
    if (next < Infinity) this.#wakeTimer = setTimeout(() => this.pump(), next - now);
  }
  // Channels
  get epoch() {
    return this.inbox.epoch;
  }
  /** A new epoch follows a restore from backup, which may have shortened any history. */
  enter(epoch) {
    if (epoch === this.epoch) return;
    Object.assign(this.inbox, { epoch, cursor: 0 });
    for (const chan of this.channels.values()) this.remove(chan);
    void this.#sync();
  }
  ask(name, fields, expires = true) {
    const answer = this.#requests.add(name, fields, expires);
    this.pump();
    return answer;
  }
  unsubscribe(chan) {
    if (chan.isLive) this.connection.send("UNSUBSCRIBE", { channel: chan.id });
    chan.isLive = false;
  }
  /** Takes events of the channel, in order. */
  add(chan, events) {
    for (const event of events) {
      for (const next of chan.line.offer(event)) {
        this.#added(chan, next);
        if (markOf(chan).state & 1 /* Left */) chan.moved = 0;
      }
    }
    this.touch(chan);
  }
  /** Takes an event that is new and next. */
  #added(chan, event) {
    const { origin: origin2, user, seq, body } = event;
    chan.line.affect(event);
    if (event.kind === "message") chan.typing = chan.typing.filter((member) => member !== event.from);
    if (!event.own) this.#marks.arrived(chan);
    if (event.type === 7 /* Role */) chan.members = void 0;
    if (seq === chan.line.head) this.#moved = Math.max(this.#moved, chan.moved = (chan.line.last ?? event).time);
    if (user) {
      chan.names.set(new DataView(body.buffer).getUint32(USER_BYTES), user);
      chan.members = void 0;
      if (event.kind === "left" && user === this.meta.user && seq >= chan.line.head) return this.remove(chan);
    }
    const sender = event.own ? this.meta.user : chan.peer;
    if (event.kind === "message" && sender) chan.names.set(event.from, sender);
    if (!origin2) return;
    const device2 = origin2.device === this.meta.device ? void 0 : origin2.device;
    const key = this.sender.stored(chan, origin2.clientMsgId, seq, event.time, device2);
    if (key) event.key = key;
  }
  /** Forgets a channel of which the user is no longer a member, or whose history has changed. */
  remove(chan) {
    delete chan.mark;
    this.unsubscribe(chan);
    chan.line = new Timeline();
    chan.moved = 0;
    chan.members = void 0;
    this.touch(chan);
  }
  /** Loads what is missing in the channel. */
  load(chan) {
    return this.#loader.run(chan);
  }
  channel(id2) {
    let chan = this.channels.get(id2);
    if (!chan) this.channels.set(id2, chan = newChannel(id2));
    return chan;
  }
  /** Takes the CHANNEL that answers OPEN, CREATE and JOIN. */
  #entered(answer, peer) {
    const chan = this.channel(answer.channel);
    chan.class = answer.class;
    chan.peer = peer;
    this.#advance(chan, answer.head);
    void this.#sync(true);
    return chan.id;
  }
  /** The user's channel has events up to `head`. */
  #advance(chan, head) {
    this.#raise(chan, head);
    this.load(chan);
  }
  /** Puts a channel with a new event to the top of the list. */
  #raise(chan, head, messages) {
    if (chan.line.raise(head, messages) || !chan.moved) chan.moved = ++this.#moved;
    this.touch(chan);
  }
  /** Takes a row of the inbox. */
  list(row2) {
    const chan = this.channel(row2.channel);
    if (row2.state & 1 /* Left */) {
      this.remove(chan);
      if (row2.peer) markOf(chan).state = 1 /* Left */;
      return;
    }
    updateMark(markOf(chan), row2);
    const { moved } = chan;
    chan.class = row2.class;
    chan.peer = row2.peer;
    this.#raise(chan, row2.head, row2.messages);
    if (chan.moved > moved) this.#firstScreen.place(chan, moved, row2.userSeq);
  }
  /** Loads what is missing on screens and in the upper part of the list, the most recent channels first. */
  #loadAll() {
    const sorted = [...this.channels.values()].sort(byActivity);
    for (const [at, chan] of sorted.entries()) {
      if (chan.watchers || chan.moved && at < LISTED_MAX2) this.load(chan);
    }
  }
  /** Any channel may have new events. Very large ones are not in the inbox, so the client subscribes again. */
  #catchUp() {
    for (const chan of this.channels.values()) chan.isLive = false;
    this.#loadAll();
    void this.#sync();
  }
  /** Asks for the channels that moved since the last time, after a pause if that was just now. */
  async #sync(isLater = false) {
    const pause = () => new Promise((resolve) => this.#syncTimer = setTimeout(resolve, SYNC_MS));
    await this.#syncing.run(async () => {
      if (isLater) await pause();
      isLater = false;
      await this.#firstScreen.begin();
      if (this.isClosed) return;
      while (await this.#syncPage()) ;
      if (!this.inbox.isSynced) {
        this.inbox.isSynced = true;
        this.announce();
      }
      if (!this.isClosed) await pause();
    });
  }
  /** Takes a page of the inbox. Returns whether there are more. */
  async #syncPage() {
    const { inbox } = this;
    const { cursor: after, epoch } = inbox;
    const answer = await this.ask("SYNC", { newest: false, after, epoch, limit: 200 }, false).catch(() => {
    });
    if (!answer) return false;
    if (answer.name === "RESET") {
      inbox.cursor = 0;
      this.enter(answer.epoch);
      return true;
    }
    const { cursor, more, entries } = answer;
    if (more) await this.#firstScreen.load(cursor);
    if (epoch !== this.epoch) return true;
    for (const row2 of entries) this.list(row2);
    if (!more) this.#loadAll();
    const isNew = cursor > inbox.cursor;
    if (isNew) inbox.cursor = cursor;
    this.store?.change("inbox", inbox);
    return more && isNew;
  }
  // Snapshots and the store
  touch(chan) {
    if (!this.#dirty.size) queueMicrotask(() => this.flush());
    this.#dirty.add(chan);
    this.store?.change(`c/${chan.id}`, chan);
  }
  /** Emits what has changed. */
  flush() {
    const { user } = this.meta;
    for (const chan of this.#dirty) {
      nameSenders(chan, user);
      const info = infoOf(chan, user);
      const before = chan.info;
      if (!before || Object.entries(info).some(([key, value]) => value !== before[key])) chan.info = info;
      if (chan.watchers) this.emit("timeline", { channel: chan.id, timeline: snapshotOf(chan, user) });
    }
    this.#dirty.clear();
    const listed = [...this.channels.values()].filter(({ moved }) => moved).sort(byActivity);
    this.emit("channels", listed.map(({ info }) => info));
    this.#activity.update(listed);
  }
};
var byActivity = (a, b) => b.moved - a.moved;

// src/settings.ts
var text2 = { read: decodeText, write: (w, v) => w.put(encodeText(v)) };
var role2 = { read: ([number2]) => ROLES[number2], write: (w, v) => w.varint(ROLES.indexOf(v)) };
var seconds = { read: (value) => new Reader(value).varint(), write: (w, v) => w.varint(v) };
var onOrOff = { read: ([byte2]) => !!byte2, write: (w, v) => w.varint(+v) };
var SETTINGS = {
  name: [1, text2],
  topic: [2, text2],
  avatar: [3, text2],
  post: [4, role2],
  add: [5, role2],
  mentionAll: [6, role2],
  rename: [7, role2],
  slowMode: [8, seconds],
  hideHistory: [9, onOrOff]
};
var DEFAULTS = {
  name: "",
  topic: "",
  avatar: "",
  post: "member",
  add: "member",
  mentionAll: "member",
  rename: "admin",
  slowMode: 0,
  hideHistory: false
};
var ENTRIES = Object.entries(SETTINGS);
function read3(values) {
  const found = {};
  for (const [key, [id2, form]] of ENTRIES) {
    const value = values.get(id2);
    if (value) found[key] = (value.length ? form.read(value) : void 0) ?? DEFAULTS[key];
  }
  return found;
}
var settingsOf = (values) => ({ ...DEFAULTS, ...read3(values) });
function writeSettings(changes) {
  const values = /* @__PURE__ */ new Map();
  for (const [key, [id2, form]] of ENTRIES) {
    if (changes[key] === void 0) continue;
    const writer = new Writer();
    form.write(writer, changes[key]);
    values.set(id2, writer.done());
  }
  return values;
}
function noticeOf(event) {
  try {
    return readNotice(event);
  } catch {
    return void 0;
  }
}
function readNotice({ type, body, attributes: attributes2 }) {
  if (type === 6 /* Settings */) {
    const writer = new Writer();
    writer.varint(body.length);
    writer.put(body);
    return { kind: "settings", changes: read3(numbered.read(new Reader(writer.done()), 0)) };
  }
  if (type === 8 /* Pin */) {
    return { kind: "pin", seq: numberIn(attributes2, 1 /* Target */), isPinned: isOn(body) };
  }
  if (type !== 7 /* Role */) return void 0;
  const reader = new Reader(body);
  const user = toHex(reader.take(MEMBERSHIP_BYTES).subarray(0, USER_BYTES));
  const [role3 = "reader", restriction, until] = [ROLES[reader.uint(1)], reader.uint(1), reader.uint(6)];
  const mutedUntil = restriction === 1 /* Muted */ ? until : 0;
  return { kind: "role", user, role: role3, mutedUntil, bannedUntil: restriction === 2 /* Banned */ ? until : 0 };
}

// src/client.ts
var FOREVER = 2 ** 48 - 1;
var ask = (call, name, fields) => call("ask", name, fields);
var Source = class {
  snapshot;
  #listeners = /* @__PURE__ */ new Set();
  #watched;
  constructor(snapshot, watched) {
    this.snapshot = snapshot;
    this.#watched = watched;
  }
  subscribe = (listener) => {
    const own = () => listener();
    this.#listeners.add(own);
    if (this.#listeners.size === 1) this.#watched?.(1);
    return () => {
      if (this.#listeners.delete(own) && !this.#listeners.size) this.#watched?.(-1);
    };
  };
  set(value) {
    this.snapshot = value;
    for (const listener of [...this.#listeners]) listener();
  }
};
var randomHex = (bytes2) => toHex(crypto.getRandomValues(new Uint8Array(bytes2)));
var ChannelView = class _ChannelView {
  constructor(id2, call) {
    this.id = id2;
    this.call = call;
    const empty = newChannel(id2);
    this.unlisted = infoOf(empty);
    this.info = new Source(this.unlisted);
    this.events = new Source(snapshotOf(empty), (change2) => void call("watch", id2, change2));
  }
  id;
  call;
  /** The row while the channel is not in the list. */
  unlisted;
  info;
  events;
  /** The same channel, with another function for its calls. */
  via(call) {
    return Object.assign(new _ChannelView(this.id, call), { info: this.info, events: this.events });
  }
  older() {
    return this.call("older", this.id);
  }
  async send(content, { replyTo, thread, mentions = [], ...options } = {}) {
    const attributes2 = new Map(options.attributes);
    if (replyTo) attributes2.set(...attributeOf(3 /* ReplyTo */, replyTo));
    if (thread) attributes2.set(...attributeOf(2 /* Thread */, thread));
    if (mentions.length) {
      const members = mentions === "everyone" ? [EVERYONE] : await this.call("numbersOf", this.id, mentions);
      if (members.length) attributes2.set(...attributeOf(4 /* Mentions */, ...members));
    }
    return this.#publish(0 /* Message */, content, attributes2);
  }
  #publish(kind2, content, attributes2) {
    checkId(this.id);
    const body = typeof content === "string" ? encodeText(content) : content.slice();
    const key = `p${randomHex(8)}`;
    return this.call("send", this.id, key, kind2, body, attributes2, Date.now()).catch((error) => ({
      outcome: "unknown",
      // the client was closed; if the message is in the store, the next start sends it
      error
    }));
  }
  async retry(key) {
    const message = this.events.snapshot.pending.find((pending) => pending.key === key && pending.state === "rejected");
    if (!message) throw new RangeError(`no rejected message ${key}`);
    this.discard(key);
    return this.send(message.body, message);
  }
  discard(key) {
    void this.call("discard", this.id, key);
  }
  edit(seq, content) {
    return this.#change(3 /* Edit */, seq, content);
  }
  delete(seq) {
    return this.#change(4 /* Delete */, seq, "");
  }
  react(seq, emoji2, isAdded = true) {
    return this.#change(5 /* Reaction */, seq, switchOf(isAdded) + emoji2);
  }
  pin(seq, isPinned = true) {
    return this.#change(8 /* Pin */, seq, switchOf(isPinned));
  }
  async pins() {
    const found = [];
    for (let more = true; more; ) {
      const page = await this.call("listed", this.id, { selection: 0 /* Pinned */, before: found.at(-1)?.seq ?? 0 });
      found.push(...page.events);
      more = page.more;
    }
    return found.reverse();
  }
  async thread(first, before = 0) {
    const { events } = await this.call("listed", this.id, { selection: 1 /* Thread */, first, before });
    return [...events].reverse();
  }
  async history(from) {
    if ("after" in from) return this.call("history", this.id, Math.max(from.after, 0));
    return (await this.call("listed", this.id, { selection: 2 /* Since */, since: from.since })).events;
  }
  async #change(kind2, seq, content) {
    const result = await this.#publish(kind2, content, new Map([attributeOf(1 /* Target */, seq)]));
    if (result.outcome !== "stored" && result.error.code !== "unchanged") throw thrown(result.error);
  }
  async settings() {
    const { settings, role: role3, until } = await ask(this.call, "DESCRIBE", { channel: this.id });
    return { ...settingsOf(settings), role: role3, mutedUntil: until };
  }
  async configure(changes) {
    await ask(this.call, "CONFIGURE", { channel: this.id, settings: writeSettings(changes) });
  }
  async setRole(user, role3) {
    await ask(this.call, "MODERATE", { channel: this.id, user, measure: 0 /* Role */, role: role3 });
  }
  async mute(user, until = FOREVER) {
    await ask(this.call, "MODERATE", { channel: this.id, user, measure: 1 /* Mute */, until });
  }
  async ban(user, until = FOREVER) {
    await ask(this.call, "MODERATE", { channel: this.id, user, measure: 2 /* Ban */, until });
  }
  banned() {
    const fields = { channel: this.id, list: 1 /* Banned */, limit: 200 };
    return allMembers((after) => ask(this.call, "MEMBERS", { ...fields, after }));
  }
  async online(users) {
    const { states } = await ask(this.call, "ONLINE", { channel: this.id, users: [...users] });
    return withStates([], states.map((state, at) => ({ ...state, user: users[at] })));
  }
  typing(isTyping = true) {
    void this.call("typing", this.id, isTyping);
  }
  markRead(seq) {
    void this.call("markRead", this.id, seq);
  }
  async setFlags(flags) {
    await Promise.all(flagChanges(flags).map((change2) => ask(this.call, "FLAG", { channel: this.id, ...change2 })));
  }
  async accept() {
    await ask(this.call, "FLAG", { channel: this.id, flag: 5 /* Accepted */, value: 1 });
  }
  async decline() {
    await ask(this.call, "FLAG", { channel: this.id, flag: 5 /* Accepted */, value: 0 });
  }
  members() {
    return this.call("members", this.id);
  }
  async add(user) {
    await this.call("join", this.id, checkId(user));
  }
  remove(user) {
    return this.call("leave", this.id, user);
  }
  leave() {
    return this.call("leave", this.id);
  }
};
var ClientView = class {
  state = new Source({ status: "connecting" });
  channels = new Source([]);
  presence = new Source(
    /* @__PURE__ */ new Map(),
    (change2) => void this.call("watch", PRESENCE, change2)
  );
  /** The same states, for listeners that do not want the most recent people watched. */
  states = new Source(/* @__PURE__ */ new Map());
  invisible;
  user;
  #known = /* @__PURE__ */ new Map();
  backend;
  call = ((name, ...args) => this.backend.call(name, args));
  constructor(options) {
    checkOptions(options);
    this.invisible = new Source(!!options.invisible);
    const store = options.store?.open?.() ?? options.store;
    const start = (emit) => new Engine({ ...options, invisible: this.invisible.snapshot }, store, emit);
    this.backend = store?.share?.(start, this.#take) ?? start(this.#take);
    if (options.invisible) this.setInvisible(true);
    globalThis.addEventListener?.("online", this.#wake);
    globalThis.addEventListener?.("pageshow", this.#wake);
    globalThis.document?.addEventListener("visibilitychange", this.#wake);
  }
  /** The network is back, or someone looks at the page: do not wait for a timer. */
  #wake = () => {
    const { status } = this.state.snapshot;
    const isFinal = status === "signed-out" || status === "closed";
    if (!isFinal && globalThis.document?.visibilityState !== "hidden") this.reconnect();
  };
  /** Takes a snapshot from the engine. */
  #take = (key, value) => {
    if (key === "state") this.state.set(value);
    else if (key === "user") this.user = value;
    else if (key === "channels") this.#setChannels(value);
    else if (key === "timeline") this.#known.get(value.channel)?.events.set(value.timeline);
    else if (key === "invisible") this.invisible.set(value);
    else for (const view of [this.presence, this.states]) view.set(value);
  };
  #setChannels(list2) {
    const { snapshot } = this.channels;
    if (list2.length === snapshot.length && snapshot.every((row2, at) => row2 === list2[at])) return;
    this.channels.set(list2);
    const rows = new Map(list2.filter(({ id: id2 }) => this.#known.has(id2)).map((row2) => [row2.id, row2]));
    for (const [id2, { info, unlisted }] of this.#known) {
      const row2 = rows.get(id2) ?? unlisted;
      if (row2 !== info.snapshot) info.set(row2);
    }
  }
  channel(id2) {
    let channel = this.#known.get(id2);
    if (!channel) {
      this.#known.set(id2, channel = new ChannelView(id2, this.call));
      const row2 = this.channels.snapshot.find((row3) => row3.id === id2);
      if (row2) channel.info.set(row2);
    }
    return channel;
  }
  async open(user) {
    return this.channel(await this.call("open", checkId(user)));
  }
  async create(members, options) {
    const id2 = `0${randomHex(16).slice(1)}`;
    return this.channel(await this.call("create", id2, members.map(checkId), options?.class ?? "group"));
  }
  async join(id2) {
    return this.channel(await this.call("join", checkId(id2)));
  }
  setInvisible(isInvisible) {
    this.call("setInvisible", isInvisible).catch(() => {
    });
  }
  async mentions(before = 0) {
    return (await ask(this.call, "MENTIONS", { before, limit: 50 })).mentions;
  }
  reconnect() {
    void this.call("reconnect");
  }
  async close() {
    globalThis.removeEventListener?.("online", this.#wake);
    globalThis.removeEventListener?.("pageshow", this.#wake);
    globalThis.document?.removeEventListener("visibilitychange", this.#wake);
    await this.backend.close();
  }
};
function presenceOf(client, users) {
  const { states, call } = client;
  const chosen = new Set(users);
  const pick = () => new Map([...states.snapshot].filter(([user]) => chosen.has(user)));
  let end = () => {
  };
  const view = new Source(pick(), (change2) => {
    if (change2 > 0) end = states.subscribe(() => view.set(pick()));
    else end();
    void call("watch", `${PRESENCE},${[...chosen].join()}`, change2);
  });
  return view;
}
var connect = (options) => new ClientView(options);

// src/accounts.ts
var LOGIN = "throng:";
var ENDED = "throng-ended:";
var FRESH_MS = 3e4;
var IDS_MAX = 100;
var PROFILES_MAX = 1e4;
var profileOf = ({ id: id2, name, display_name }) => ({ id: id2, name, displayName: display_name });
var tokensOf = ({ access_token, expires_in, refresh_token }) => ({
  access: access_token,
  expires: Date.now() + expires_in * 1e3,
  refresh: refresh_token,
  refreshId: void 0
});
var Accounts = class {
  #options;
  #logins = new SafeStorage(() => this.#store?.storage ?? localStorage);
  #window = new SafeStorage(() => this.#store?.storage ?? sessionStorage);
  #known = /* @__PURE__ */ new Map();
  /** Exchanges in progress, by device. */
  #refreshing = /* @__PURE__ */ new Map();
  /** The last task of `#exclusively`, where the browser has no locks. */
  #last = Promise.resolve();
  /** The token that {@link token} returned last. */
  #shown = "";
  constructor(options = {}) {
    this.#options = options;
  }
  get #store() {
    return this.#options.store?.logins;
  }
  get current() {
    return this.#account(this.#current);
  }
  get all() {
    return this.#devices(LOGIN).flatMap((device2) => this.#account(device2) ?? []);
  }
  use(device2) {
    const account = this.#account(device2);
    if (!account) throw new RangeError(`no account ${device2}`);
    this.#window.set("throng", device2);
    return account;
  }
  signUp(name, password, displayName) {
    return this.#enter("/v1/accounts", { name, password, display_name: displayName });
  }
  login(name, password) {
    return this.#enter("/v1/login", { name, password });
  }
  token = async ({ refused = false } = {}) => this.#shown = await this.#tokenOf(this.#current, refused ? this.#shown : "");
  async refresh() {
    return this.#refresh(this.#current);
  }
  /** Returns a token other than `refused`. */
  async #tokenOf(device2, refused) {
    const { access, expires } = this.#signedIn(device2);
    return expires > Date.now() + FRESH_MS && access !== refused ? access : this.#refresh(device2);
  }
  async #refresh(device2) {
    const { access } = this.#signedIn(device2);
    let token = this.#refreshing.get(device2);
    if (!token) {
      token = this.#renew(device2, access).finally(() => this.#refreshing.delete(device2));
      this.#refreshing.set(device2, token);
    }
    return token;
  }
  async logout() {
    const login = this.#loginOf(this.#current);
    if (!login) return;
    try {
      await this.request("POST", "/v1/logout");
    } catch {
    }
    this.#forget(login);
    for (const device2 of [login.device, ...login.before]) globalThis.indexedDB?.deleteDatabase(nameOf(device2));
  }
  async changePassword(password, newPassword) {
    const device2 = this.#current;
    const token = await this.#tokenOf(device2, "");
    return this.#exclusively(device2, async () => {
      const body = { password, new_password: newPassword };
      const json = await this.#fetch("POST", "/v1/me/password", body, token);
      const old = this.#signedIn(device2);
      this.#retire(old);
      const account = this.#begin(json);
      this.#forget(old);
      return account;
    });
  }
  me() {
    return this.#own("GET");
  }
  rename(displayName) {
    return this.#own("PATCH", { display_name: displayName });
  }
  async settings(changes) {
    const { readReceipts, quietUntil, app } = changes ?? {};
    const body = { read_receipts: readReceipts, quiet_until: quietUntil, app };
    const json = await this.request(changes ? "PATCH" : "GET", "/v1/me/settings", changes && body);
    return { readReceipts: json.read_receipts, quietUntil: json.quiet_until, app: json.app };
  }
  async find(name) {
    const { users } = await this.request("GET", `/v1/users?name=${encodeURIComponent(name)}`);
    return users[0] && profileOf(users[0]);
  }
  async profiles(ids) {
    const missing = [...new Set(ids)].filter((id2) => !this.#known.has(id2));
    if (this.#known.size + missing.length > PROFILES_MAX) this.#known.clear();
    for (let at = 0; at < missing.length; at += IDS_MAX) {
      const { users } = await this.request("GET", `/v1/users?ids=${missing.slice(at, at + IDS_MAX).join()}`);
      for (const user of users) this.#known.set(user.id, profileOf(user));
    }
    return ids.flatMap((id2) => this.#known.get(id2) ?? []);
  }
  #account(name) {
    const login = this.#loginOf(name);
    return login && { device: login.device, profile: login.profile, before: login.before };
  }
  /** The device of this window's account, or an empty text. */
  get #current() {
    return this.#window.get("throng") ?? "";
  }
  #loginOf(device2) {
    const login = this.#logins.get(LOGIN + device2);
    return login && { before: [], ...JSON.parse(login) };
  }
  #signedIn(device2) {
    const login = this.#loginOf(device2);
    if (!login) throw new SignedOut("no account is signed in; call accounts.login() first");
    return login;
  }
  /** Devices with a key that begins with this. */
  #devices(prefix) {
    return this.#logins.keys().flatMap((key) => key.startsWith(prefix) ? key.slice(prefix.length) : []).sort();
  }
  #save(login) {
    this.#logins.set(LOGIN + login.device, JSON.stringify(login));
  }
  #forget({ device: device2 }) {
    this.#logins.set(LOGIN + device2, void 0);
    if (this.#current === device2) this.#window.set("throng", void 0);
  }
  /** Reads or changes the profile of the current account. The window may switch to another one in the meantime. */
  async #own(method, body) {
    const device2 = this.#current;
    const profile = profileOf(await this.request(method, "/v1/me", body));
    this.#known.set(profile.id, profile);
    const login = this.#loginOf(device2);
    if (login) this.#save({ ...login, profile });
    return profile;
  }
  async #enter(path, body) {
    const named = { ...body, device_name: this.#options.deviceName };
    const account = this.#begin(await this.#fetch("POST", path, named));
    await this.#store?.saved();
    return account;
  }
  #begin(json) {
    const { device: device2 } = json;
    const profile = profileOf(json.profile);
    const ended = this.#devices(ENDED).filter((device3) => this.#logins.get(ENDED + device3) === profile.id);
    learn(this.#options.url, json);
    this.#save({ ...tokensOf(json), device: device2, profile, before: ended });
    for (const device3 of ended) this.#logins.set(ENDED + device3, void 0);
    return this.use(device2);
  }
  /** Deletes the chats of a login that the server has ended, and keeps its unsent messages for the next one. */
  #retire({ device: device2, before, profile }) {
    for (const ended of [device2, ...before]) this.#logins.set(ENDED + ended, profile.id);
    open(device2, RETIRED).then((database) => database.close(), () => {
    });
  }
  /** Exchanges a device's refresh token. Only one tab does so at a time; the others take its result. */
  #renew(device2, access) {
    return this.#exclusively(device2, async () => {
      const login = this.#signedIn(device2);
      if (login.access !== access) return login.access;
      const { refreshId = crypto.getRandomValues(new Uint32Array(4)).join("-").padEnd(16, "-") } = login;
      this.#save({ ...login, refreshId });
      await this.#store?.saved();
      try {
        const body = { refresh_token: login.refresh, request_id: refreshId };
        const json = await this.#fetch("POST", "/v1/token", body);
        this.#save({ ...this.#signedIn(device2), ...tokensOf(json) });
        learn(this.#options.url, json);
        return json.access_token;
      } catch (error) {
        if (error.rule === "retry" || error.code === MISCONFIGURED) throw error;
        if (this.#loginOf(device2)) this.#retire(login);
        this.#forget(login);
        throw new SignedOut("the login has ended");
      }
    });
  }
  /** Runs a task that replaces the tokens of a device while no other one does, in any tab. */
  #exclusively(device2, task) {
    const locks = globalThis.navigator?.locks;
    return locks ? locks.request(`throng-token-${device2}`, task) : this.#last = this.#last.then(task, task);
  }
  /** A request with the access token, repeated once with a new one. */
  async request(method, path, body) {
    const device2 = this.#current;
    const token = await this.#tokenOf(device2, "");
    try {
      return await this.#fetch(method, path, body, token);
    } catch (error) {
      if (error.rule !== "reauthenticate") throw error;
      return this.#fetch(method, path, body, await this.#tokenOf(device2, token));
    }
  }
  #fetch(method, path, body, token) {
    return requestAnywhere(this.#options.url, method, path, body, token);
  }
};
function peopleAt(accounts, path) {
  return {
    list: async () => (await accounts.request("GET", path)).users.map(profileOf),
    add: (user) => accounts.request("PUT", `${path}/${encodeURIComponent(user)}`),
    remove: (user) => accounts.request("DELETE", `${path}/${encodeURIComponent(user)}`)
  };
}
var contacts = (accounts) => peopleAt(accounts, "/v1/me/contacts");
var blocks = (accounts) => peopleAt(accounts, "/v1/me/blocks");
var deviceOf = ({ id: id2, name, refreshed, is_current }) => ({
  id: id2,
  name: name ?? void 0,
  refreshedAt: refreshed,
  isCurrent: is_current
});
var devices = (accounts) => ({
  list: async () => (await accounts.request("GET", "/v1/me/devices")).devices.map(deviceOf),
  logout(device2, password) {
    const body = { password };
    return accounts.request("POST", `/v1/me/devices/${encodeURIComponent(device2)}/logout`, body);
  }
});

// src/around.ts
var AROUND = 25;
async function historyAround(channel, seq) {
  const found = [];
  const last = seq + AROUND;
  for (let after = seq - AROUND - 1; after < last; ) {
    const page = await channel.history({ after });
    found.push(...page);
    after = page.at(-1)?.seq ?? last;
  }
  return found.filter((event) => event.seq <= last);
}

// src/follow.ts
async function* follow(client, id2, { after, signal }) {
  const channel = client.channel(id2);
  let [wasListed, isOver] = [false, false];
  let wake = () => {
  };
  const check2 = () => {
    const { status } = client.state.snapshot;
    const isListed = channel.info.snapshot.head > 0;
    isOver ||= signal?.aborted || status === "closed" || status === "signed-out" || wasListed && !isListed;
    wasListed = isListed;
    wake();
  };
  const ends = [client.state, channel.info, channel.events].map((view) => view.subscribe(check2));
  signal?.addEventListener("abort", check2);
  check2();
  try {
    while (!isOver) {
      const changed2 = new Promise((resolve) => wake = resolve);
      const events = await eventsAfter(channel, after).catch((error) => {
        if (!isOver && error.code !== "timeout" && error.code !== "closed") throw error;
        isOver ||= error.code === "closed";
      });
      if (events?.length === 0) await changed2;
      for (const event of events ?? []) {
        if (isOver) return;
        after = event.seq;
        yield event;
      }
    }
  } finally {
    signal?.removeEventListener("abort", check2);
    for (const end of ends) end();
  }
}
async function eventsAfter(channel, after) {
  const { events } = channel.events.snapshot;
  const at = after + 1 - (events[0]?.seq ?? 0);
  return at < 0 ? channel.history({ after }) : events.slice(at);
}

// src/ids.ts
async function hash(...parts) {
  const bytes2 = parts.flatMap((part) => [...typeof part === "string" ? encodeText(part) : part]);
  return new Uint8Array(await crypto.subtle.digest("SHA-256", Uint8Array.from(bytes2))).slice(0, 16);
}
async function userId(issuer, subject) {
  return toHex(await hash("throng-user\0", issuer, "\0", subject));
}
async function directChannelId(one, other, tenant = 0) {
  const users = [one, other].sort().map((user) => fromHex(user, 16));
  const suffix = tenant ? fromHex(tenant.toString(16).padStart(8, "0"), 4) : "";
  const id2 = await hash("throng-direct\0", ...users, suffix);
  id2[0] |= 128;
  return toHex(id2);
}
var messageId = (channel, { seq, time: time2 }) => time2.toString(16).padStart(12, "0") + seq.toString(16).padStart(16, "0") + channel;
function parseMessageId(id2) {
  const [, time2, seq, channel] = /^([0-9a-f]{12})([0-9a-f]{16})([0-9a-f]{32})$/.exec(id2) ?? [];
  return channel ? { channel, seq: parseInt(seq, 16), time: parseInt(time2, 16) } : void 0;
}
function shardOf(id2, shards) {
  let sum = 0xcbf29ce484222325n;
  for (const byte2 of fromHex(id2, 16)) sum = BigInt.asUintN(64, (sum ^ BigInt(byte2)) * 0x100000001b3n);
  const slot = Number((sum ^ sum >> 16n ^ sum >> 32n ^ sum >> 48n) & 0xffffn);
  return { slot, shard: Math.floor(slot * shards / 65536) };
}

// src/index.ts
var connect2 = connect;
var browserStore2 = browserStore;
var noticeOf2 = noticeOf;
var presenceOf2 = presenceOf;
export {
  Accounts,
  SignedOut,
  blocks,
  browserStore2 as browserStore,
  connect2 as connect,
  contacts,
  devices,
  directChannelId,
  follow,
  historyAround,
  messageId,
  noticeOf2 as noticeOf,
  parseMessageId,
  presenceOf2 as presenceOf,
  shardOf,
  userId
};
