import {
  addressOf,
  httpAddressOf,
  request
} from "./chunks/KJAJWYBG.js";
import {
  Outbox,
  Requests,
  apply,
  attributeOf,
  bytes,
  decode,
  encode,
  isChange,
  isOn,
  isOpen,
  numberIn,
  numbered,
  numbersIn,
  shown,
  split,
  switchOf
} from "./chunks/STDH32TL.js";
import {
  SavedRecords,
  inherit
} from "./chunks/YIWUBOIL.js";
import {
  EVERYONE,
  ROLES,
  bitsOf
} from "./chunks/T44LJEDN.js";
import {
  MISCONFIGURED,
  closed,
  failure,
  mistake,
  refusal,
  thrown
} from "./chunks/RT4FKWL3.js";
import {
  lost
} from "./chunks/K3X5J6WP.js";
import {
  Reader,
  WireError,
  Writer,
  decodeText,
  encodeText,
  fromBase64,
  fromHex,
  toHex
} from "./chunks/4XF42RGU.js";
import {
  codeOfWebSocket,
  labelOf,
  ruleOf
} from "./chunks/ZVY6QONL.js";

// src/database.ts
var TABLE = "records";
var FORMAT = 3;
var RETIRED = 2 ** 30;
var nameOf = (device) => `throng-${device}`;
var settled = (request2) => new Promise((resolve, reject) => {
  request2.onsuccess = () => resolve(request2.result);
  request2.onerror = () => reject(request2.error);
});
async function open(device, version = FORMAT) {
  const opening = indexedDB.open(nameOf(device), version);
  opening.onupgradeneeded = ({ oldVersion }) => {
    if (!oldVersion) return void opening.result.createObjectStore(TABLE);
    const table = opening.transaction.objectStore(TABLE);
    table.delete("inbox");
    table.delete(IDBKeyRange.bound("c/", "c0"));
  };
  return settled(opening);
}

// src/tabs.ts
var SHARED = ["user", "state", "invisible"];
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
  #isClosed = false;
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
    if (this.#isClosed) return Promise.reject(closed());
    if (name === "watch") {
      this.#watch(this.#shown, args);
      return this.#deliver(name, args);
    }
    return new Promise((resolve, reject) => {
      const number = ++this.#last;
      this.#calls.set(number, { name, args, resolve, reject });
      this.#issue(number);
    });
  }
  async close() {
    this.#isClosed = true;
    globalThis.document?.removeEventListener("visibilitychange", this.#probe);
    clearTimeout(this.#timer);
    const engine = this.#engine;
    this.#engine = void 0;
    for (const { reject } of this.#calls.values()) reject(closed());
    this.#calls.clear();
    await engine?.close();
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
    for (const [id, count] of this.#shown) void this.#deliver("watch", [id, count]);
    for (const number of this.#calls.keys()) this.#issue(number);
  }
  #issue(number) {
    const open2 = this.#calls.get(number);
    const engine = this.#engine;
    const done = (settle) => (value) => {
      if (engine === this.#engine && this.#calls.delete(number)) settle(value);
    };
    if (engine) engine.call(open2.name, open2.args).then(done(open2.resolve), done(open2.reject));
    else if (this.#leader) this.#post({ type: "call", tab: this.#tab, number, name: open2.name, args: open2.args });
  }
  /** Makes a call without an answer. */
  async #deliver(name, args) {
    if (this.#engine) await this.#engine.call(name, args);
    else if (this.#leader) this.#post({ type: "call", tab: this.#tab, number: 0, name, args });
  }
  #watch(counts, [id, change]) {
    const count = (counts.get(id) ?? 0) + change;
    if (count) counts.set(id, count);
    else counts.delete(id);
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
      if (this.#shared.has("user")) engine.flush("all rows");
      for (const update of this.#shared.values()) this.#post({ type: "emit", update });
    } else if (message.type === "call") {
      const { tab, number, name, args } = message;
      if (name === "watch") this.#watch(this.#register(engine, tab), args);
      const done = (answer) => {
        if (engine === this.#engine) this.#post({ type: "done", tab, number, ...answer });
      };
      engine.call(name, args).then(
        (value) => done({ value }),
        ({ name: name2, code, message: message2, rule, retryAfterMs }) => done({ error: { name: name2, code, message: message2, rule, retryAfterMs } })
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
      if (engine === this.#engine) for (const [id, count] of shown2) engine.watch(id, -count);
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
  constructor(device, before) {
    this.#device = device;
    this.#before = before;
  }
  async read() {
    this.#database = await open(this.#device);
    this.#database.onversionchange = () => this.close();
    const records = await read(this.#database);
    for (const device of this.#before) {
      const note = `from/${device}`;
      const isTaken = records.has(note) || await this.#adopt(device, note).catch(() => false);
      if (isTaken) indexedDB.deleteDatabase(nameOf(device));
    }
    return read(this.#database);
  }
  /**
   * Takes over the unsent messages of an earlier device. The note prevents that a crash before their deletion there
   * sends them twice.
   */
  async #adopt(device, note) {
    const database = await open(device, RETIRED);
    const entries = inherit(await read(database));
    database.close();
    if (!this.#database) return false;
    await this.write([...entries, [note, true]], true);
    return true;
  }
  write(entries, isStrict) {
    return new Promise((resolve, reject) => {
      if (!this.#database) return resolve();
      const change = this.#database.transaction(TABLE, "readwrite", { durability: isStrict ? "strict" : "relaxed" });
      change.oncomplete = () => resolve();
      change.onabort = () => reject(change.error);
      const table = change.objectStore(TABLE);
      for (const [key, value] of entries) void (value === void 0 ? table.delete(key) : table.put(value, key));
      change.commit();
    });
  }
  close() {
    this.#database?.close();
    this.#database = void 0;
  }
};
function browserStore(owner) {
  const { device, before } = typeof owner === "string" ? { device: owner, before: [] } : owner;
  if (!globalThis.indexedDB) return void 0;
  const share = (start, emit) => new Tabs(nameOf(device), start, emit);
  return new SavedRecords(new IndexedRecords(device, before), globalThis.navigator?.locks && share);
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
  watch(key, change) {
    const count = (this.#watchers.get(key) ?? 0) + change;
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
    const accepted = listed().filter(({ mark }) => mark?.userSeq && !(mark.state & 128 /* Awaited */));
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
    for (let id = 1 /* Target */; id <= 4 /* Mentions */; id++) numbersIn(wired.attributes, id);
    return read2(wired);
  } catch {
    const type = wired.kind === 0 /* Message */ ? 0 /* Message */ : -1 /* Unreadable */;
    return { ...read2({ ...wired, kind: -1 /* Unreadable */, attributes: /* @__PURE__ */ new Map() }), type };
  }
}
function publicKind(kind, user) {
  if (user) return kind === 1 /* Joined */ ? "joined" : "left";
  if (isChange(kind) || kind === 10 /* Accepted */) return "change";
  return kind === 0 /* Message */ ? "message" : "other";
}
function read2({ seq, kind, sender, ts, origin, attributes, body }) {
  const isMembership = (kind === 1 /* Joined */ || kind === 2 /* Left */) && body.length >= MEMBERSHIP_BYTES;
  const user = isMembership ? toHex(body.subarray(0, USER_BYTES)) : void 0;
  return {
    key: `e${seq}`,
    seq,
    kind: publicKind(kind, user),
    sender: void 0,
    own: !!origin,
    time: ts,
    text: kind === 0 /* Message */ ? decodeText(body) : "",
    body,
    attributes,
    user,
    replyTo: numberIn(attributes, 3 /* ReplyTo */),
    thread: numberIn(attributes, 2 /* Thread */),
    replies: 0,
    edited: false,
    deleted: false,
    reactions: [],
    type: kind,
    from: sender,
    origin,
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
    return this.events.findLast(({ kind }) => kind !== "change");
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
  const mentioning = others.filter(({ attributes }) => numbersIn(attributes, 4 /* Mentions */).some(isUser));
  return { unread: unread + messagesIn(others), mentions: mentions + messagesIn(mentioning) };
}
function countThrough(line, seq) {
  if (seq >= line.counted) return [line.counted, line.count];
  const through = line.events.filter((event) => event.seq <= seq);
  return [through.at(-1)?.seq ?? 0, line.messages - messagesIn(line.events.slice(through.length))];
}
function updateMark(mark, row) {
  const { userSeq, read: read4, readMessages, head, messages, own, mentions, state, mutedUntil } = row;
  if (userSeq < mark.userSeq) return;
  Object.assign(mark, { shown: read4, state, mutedUntil });
  if (read4 < mark.seq) return;
  const unread = Math.max(messages - readMessages - own, 0);
  Object.assign(mark, { userSeq, seq: read4, messages: readMessages, unread, mentions, counted: Math.max(head, read4) });
}
var Marks = class {
  /** When READ was sent for a channel, with which event, and the pause before the same one again. */
  #sent = /* @__PURE__ */ new Map();
  /** Channels in which something has arrived, and when to report it, the earliest first. */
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
        next = due;
        break;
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
var newChannel = (id) => ({
  id,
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
  const { id, class: kind, peer, line: { head, count: messages, last }, outbox: { unsent } } = chan;
  return { id, class: kind, peer, head, messages, unsent, last, ...unreadIn(chan, user), ...flagsOf(markOf(chan)) };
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

// src/webtransport-loader.ts
var hasWebTransport = () => "WebTransport" in globalThis;
var webTransport = {
  name: "webtransport",
  scheme: /^quic:/,
  open(url, events) {
    let link;
    let isClosed = false;
    import("./webtransport.js").then(({ open: open2 }) => isClosed || (link = open2(url, events))).catch((error) => isClosed || events.closed(lost(String(error))));
    return {
      get buffered() {
        return link?.buffered ?? 0;
      },
      send: (frame) => link?.send(frame),
      close(code) {
        isClosed = true;
        link?.close(code);
      }
    };
  }
};

// src/gateways.ts
var DISCOVERY_MS = 1e3;
var LISTED_MAX = 8;
var TRIED_MAX = 3;
var LOGIN_GRACE_MS = 864e5;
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
  const text2 = storage.get(keyOf(url));
  return text2 ? JSON.parse(text2) : void 0;
}
var save = (url, listing) => storage.set(keyOf(url), JSON.stringify(listing));
var isObsolete = (listing) => listing?.isWithdrawn && listing.expires < Date.now();
function mirror(url, copy) {
  const key = keyOf(url);
  const text2 = storage.get(key) ?? copy.get(key);
  for (const place of [storage, copy]) place.set(key, text2);
}
var inRegion = (path, { region }) => region ? `${path}?region=${encodeURIComponent(region)}` : path;
var isLoopback = (url) => /^(localhost|127[.\d]+|\[::1])$/.test(new URL(url.replace(/^quic/, "ws")).hostname);
function usable(url, gateways) {
  const scheme = baseOf(url).startsWith("https:") ? /^(http|ws)s:/ : /^(http|ws)s?:/;
  const isUsable = (endpoint) => (scheme.test(endpoint) || /^quic:/.test(endpoint) && hasWebTransport()) && URL.canParse(endpoint) && (!isLoopback(endpoint) || isLoopback(baseOf(url)));
  const found = gateways.map((endpoints) => endpoints.filter(isUsable).slice(0, LISTED_MAX));
  return found.filter(({ length }) => length).slice(0, LISTED_MAX);
}
var endpointsOf = ({ endpoints, webtransport }) => [
  ...endpoints.filter((url) => !/^quic:/.test(url)),
  ...webtransport ? [[`quic://${webtransport.url.split("/")[2]}`, ...webtransport.certificate_hashes].join("#")] : []
];
function learn({ url, region }, answer) {
  try {
    const { gateways: listed, ttl_s, ticket } = answer.discovery;
    const gateways = usable(url, listed.map(endpointsOf));
    const last = listingOf(url);
    if (!gateways.length && last?.gateways.length) save(url, { ...last, region, isWithdrawn: true });
    else save(url, { gateways, region, expires: Date.now() + Math.min(ttl_s, TTL_S_MAX) * 1e3 });
    const bytes2 = Uint8Array.from(fromBase64(ticket ?? ""), (text2) => text2.charCodeAt(0));
    if (tickets.size >= TICKETS_MAX) tickets.clear();
    if (bytes2.length && bytes2.length <= TICKET_BYTES_MAX) tickets.set(answer.access_token, bytes2);
  } catch {
  }
}
async function requestAnywhere(url, method, path, body, token) {
  try {
    return await request(url, method, path, body, token);
  } catch (error) {
    const { rule, code } = error;
    const isDown = rule === "retry" ? code !== "rate_limited" : code === MISCONFIGURED;
    const listing = isDown ? listingOf(url) : void 0;
    const isOld = !listing || isObsolete(listing) || listing.expires + LOGIN_GRACE_MS < Date.now();
    const repeatable = isOld ? /^\/v1\/(token|logout)/ : /^\/v1\/(token|logout|login)/;
    if (method === "POST" && !repeatable.test(path)) throw error;
    const others = listing?.gateways.flat().filter((other) => /^http/.test(other) && baseOf(other) !== baseOf(url));
    for (const other of others?.slice(0, TRIED_MAX) ?? []) {
      try {
        return await request(other, method, path, body, token);
      } catch (refusal2) {
        const { rule: rule2, code: code2 } = refusal2;
        const isWrongPassword = code2 === "forbidden" && path.startsWith("/v1/login");
        if (rule2 === "reauthenticate" || code2 === "rate_limited" || isWrongPassword) throw refusal2;
      }
    }
    throw error;
  }
}
var Gateways = class {
  #place;
  #given;
  #owner;
  #redirects = [];
  /** Hosts that have failed, with the time before which they must not be tried again. */
  #failed = /* @__PURE__ */ new Map();
  #discovery;
  /** Whether the list or the ticket has proven useless. */
  #isSpent = false;
  /** `owner` has the record in the store, which must be loaded before the first call of a method. */
  constructor(place, owner) {
    const base = baseOf(place.url);
    this.#place = place;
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
    const { url } = this.#place;
    if (route.listing && route.base === baseOf(url) && !listingOf(url)) save(url, route.listing);
    route.base = baseOf(url);
    route.listing = listingOf(url);
    this.ticket = tickets.get(token) ?? this.ticket;
    tickets.delete(token);
  }
  /** Returns the gateways for a round of attempts, the best first. */
  async choose(token) {
    this.update(token);
    const { listing } = this.#route;
    const { region = listing?.region } = this.#place;
    const mustWait = this.#isSpent || !listing || listing.region !== region;
    this.#isSpent = false;
    if (mustWait || listing.expires < Date.now()) this.#discovery ??= this.#discover(token);
    if (mustWait) await Promise.race([this.#discovery, new Promise((resolve) => setTimeout(resolve, DISCOVERY_MS))]);
    const isRested = (gateway) => this.#restOf(gateway) <= Date.now();
    const listed = this.#listed().filter(isRested).sort((a, b) => this.#restOf(a) - this.#restOf(b));
    const chosen = listed.slice(0, TRIED_MAX);
    const place = isObsolete(this.#route.listing) ? this.#redirects.length : TRIED_MAX;
    if (isRested(this.#given)) chosen.splice(place, 0, this.#given);
    return chosen;
  }
  /** Puts the endpoints of a GOAWAY in front, until the next session. */
  redirect(endpoints) {
    const withHashes = (url) => this.#listed().flat().find((known) => known.startsWith(`${url}#`)) ?? url;
    this.#redirects = usable(this.#place.url, endpoints.map((endpoint) => [withHashes(endpoint)]));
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
    const { url } = this.#place;
    const listing = listingOf(url);
    if (gateway !== this.#given || !isObsolete(listing)) return;
    save(url, this.#route.listing = { ...listing, gateways: [] });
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
    const place = this.#place;
    const path = inRegion("/v1/discover", place);
    const discovery = await requestAnywhere(place.url, "GET", path, void 0, token).catch(() => {
    });
    learn(place, { access_token: token, discovery });
    this.update(token);
    for (const [host, until] of this.#failed) if (discovery && until <= Date.now()) this.#failed.delete(host);
    this.#discovery = void 0;
  }
};

// src/poll.ts
var FOR_POLL = ["HELLO", "AUTH", "SUBSCRIBE", "UNSUBSCRIBE", "PRESENCE"];
var CALLS_MAX = 3;
var FRAMES_MAX = 16;
var BATCH_BYTES = 20480;
var ANSWER_MS_MAX = 35e3;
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
    const timer = setTimeout(() => this.#fail(lost("the server does not answer"), control), ANSWER_MS_MAX);
    try {
      const headers = { authorization: `Bearer ${this.#token}`, "content-type": "application/octet-stream" };
      const body = Uint8Array.from(parts.flatMap((part) => [...part]));
      const { signal } = control;
      const answer = await fetch(this.#url + path, { method: "POST", headers, body, signal, redirect: "manual" });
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
var UDP_MS = 300;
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
    const startOf = (rank) => adapters[rank].name === "webtransport" ? TRANSPORT_MS - UDP_MS : rank * TRANSPORT_MS;
    const all = adapters.flatMap(
      (adapter, rank) => gateways.flatMap((gateway) => gateway.filter((url) => adapter.scheme.test(url)).slice(0, 1).map((url) => ({ gateway, url }))).filter(({ url }, at, found) => found.findIndex((other) => other.url === url) === at).map((found, place) => ({ ...found, adapter, at: startOf(rank) + place * GATEWAY_MS }))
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
var ADAPTERS = [webTransport, webSocket, poll];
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
    const available = ADAPTERS.slice(hasWebTransport() ? 0 : 1);
    this.#adapters = available.filter(({ name }) => options.transports?.includes(name) ?? true);
    this.#gateways = new Gateways(options, session);
  }
  /** The terms of the session, if there is one. */
  get welcome() {
    return this.#transport?.welcome;
  }
  get isPolling() {
    return this.#transport?.adapter === poll;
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
    if (transport.adapter !== poll) this.#upgrades = 0;
    if (transport.adapter !== this.#adapters[0]) this.#moveLater();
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
  #follow({ code, rule, reason }, retryAfterMs) {
    const text2 = reason || labelOf(code);
    this.#isRefused = rule === 2 /* Reauthenticate */;
    if (this.#isRefused) this.#refusals++;
    if (rule === 3 /* GiveUp */) this.#stop({ status: "closed", reason: text2 });
    else if (this.#refusals >= REFUSALS_MAX) this.#stop({ status: "signed-out", reason: text2 });
    else if (this.#isRefused && this.#refusals === 1) void this.#connect();
    else this.#retry(text2, retryAfterMs);
  }
  /** Plans the next race. A session continues in the meantime. */
  #retry(reason, retryAfterMs = 0) {
    this.#cancel();
    if (this.#transport) return this.#moveLater();
    const bound = Math.min(BACKOFF_MS[0] * 2 ** this.#failures++, BACKOFF_MS[1]);
    const rest = Math.max(retryAfterMs, this.#gateways.restMs);
    const wait = rest + Math.random() * bound;
    this.#notBefore = Date.now() + rest;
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
  async #page({ id: channel, names }, after, list, limit = 200) {
    const page = await this.#host.ask("MEMBERS", { list, channel, after, limit }, list === 0 /* Present */);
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
    for (const row of [...entries].reverse()) engine.list(row);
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
      for (const { id, line } of channels) {
        room -= PAGE * ((line.last?.body.length ?? 0) + EVENT_BYTES);
        if (room < 0) return;
        await this.#engine.older(id);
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
var RENUMBERED_MAX = 8;
var SAVE_AGAIN_MS = 1e3;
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
  async send(chan, key, type, body, attributes, time, isKept) {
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
        time,
        type,
        body,
        attributes,
        state: "new",
        tried: false,
        hidden: false,
        isKept
      };
      this.enqueue(chan, send);
      void this.#persist([send]);
    }
    return new Promise((resolve) => {
      this.#calls.set(key, resolve);
      this.#host.pump();
    });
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
    for (const send of sends) Object.assign(send, { id: meta.next++, state, isKept: send.isKept || state === "new" });
    const records = sends.map((send) => [keyOf2(send), send]);
    const isRefused = async (entries) => store?.write(entries).then(() => false, () => true);
    while (await isRefused([...records, ["meta", meta]]) && state !== "new") {
      if (!await isRefused(records.map(([key]) => [key, void 0])) || !sends.some(({ isKept }) => isKept)) break;
      await isRefused(records);
      await new Promise((resolve) => setTimeout(resolve, SAVE_AGAIN_MS));
      if (this.#host.isClosed) return;
    }
    if (state === "new") return;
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
    const isForgotten = frame.code === 64 /* UNKNOWN_OUTCOME */;
    const isPassed = isForgotten && !send.tried;
    const isLost = isPassed && !this.#host.connection.isPolling;
    if (isPassed && this.#renumber(chan, send, isLost)) return;
    send.error = isPassed ? failure(MISCONFIGURED, "another program sends as this device", "give up") : refusal(frame);
    this.#finish(chan, send, { outcome: isForgotten && !isLost ? "unknown" : "rejected", error: send.error });
    if (send.type !== 0 /* Message */) this.discard(chan, send.key);
    else this.#host.store?.change(keyOf2(send), send);
  }
  /** Takes further ids from the server's clock. Returns true if it sends the message again, which it does if it is lost. */
  #renumber({ outbox }, send, isLost) {
    const { meta, clockOffset } = this.#host;
    const times = send.renumbered = (send.renumbered ?? 0) + 1;
    if (times > RENUMBERED_MAX) return false;
    meta.next = Math.max(meta.next, Math.floor((Date.now() + clockOffset + 2 ** times * Math.random()) * 1e3));
    if (!isLost) return false;
    outbox.sends = [...outbox.sends.filter((other) => other !== send), send];
    void this.#persist([send]);
    return true;
  }
  /** A send was stored, by its ACK or by the event itself. Returns the key of the message, if it is in the outbox. */
  stored(chan, id, seq, time, device) {
    const send = chan.outbox.find(id, device);
    if (!send) return void 0;
    if (send.state !== "stored") {
      send.seq = seq;
      this.#finish(chan, send, { outcome: "stored", seq, time });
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
  /** Ends all calls. The next session still sends their messages, or the next start those that are in a store. */
  fail(error) {
    for (const resolve of this.#calls.values()) resolve({ outcome: "unknown", error });
    this.#calls.clear();
  }
};

// src/setup.ts
function checkOptions(options) {
  const { url, token, store, transports, webSocket: webSocket2 = globalThis.WebSocket } = options;
  addressOf("", url);
  if (typeof token !== "function") throw mistake("the option token must be a function, such as accounts.token");
  checkStore(store);
  const names = ADAPTERS.map(({ name }) => name);
  if (transports && !names.some((name) => transports.includes(name))) throw mistake(`transports needs one of ${names}`);
  if (!webSocket2 && !("transports" in options)) {
    throw mistake('there is no WebSocket here; use Node.js 22, or pass the class of the package "ws" as webSocket');
  }
}
function checkStore(store) {
  if (store && store.kind !== "throng-store") throw mistake("await fileStore() or createStore() for the option store");
}
function checkId(id) {
  if (/^[0-9a-f]{32}$/.test(id)) return id;
  throw mistake(`${id} is not an id of 32 hexadecimal digits; accounts.find(name) returns a user's profile with the id`);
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
  /** Channels that the inbox has changed since it was last read to its end. */
  #synced = /* @__PURE__ */ new Set();
  /** Lets a bot check only the channels that have changed. It must not call the engine at once. */
  onChange;
  meta = { next: 0, outcomes: [] };
  inbox = { cursor: 0, epoch: 0, isSynced: false };
  /** The records of a bot, by their keys without the prefix. */
  botRecords = /* @__PURE__ */ new Map();
  /** The server's clock minus this device's. */
  clockOffset = 0;
  /** Checks the setup after a failed attempt. Undefined once there was a session. */
  #diagnose;
  /** Why there has been no session since the last one. */
  #reason = "";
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
    const restore = await this.store?.load().catch(() => {
    });
    if (this.isClosed) return;
    restore?.(this);
    for (const chan of this.channels.values()) {
      this.#moved = Math.max(this.#moved, chan.moved);
      this.#dirty.add(chan);
    }
    this.emit("user", this.meta.user);
    this.flush("all rows");
    this.connection.reconnect();
  }
  /** `ownsStore`: false if another tab has taken the store over. */
  async close(ownsStore = true) {
    this.isClosed = true;
    this.#activity.close();
    this.#firstScreen.close();
    this.connection.close();
    clearTimeout(this.#syncTimer);
    await this.store?.close(ownsStore);
  }
  /** Makes a call when the store is loaded. */
  async call(name, args) {
    if (this.isClosed) throw closed();
    await this.#loaded;
    return Reflect.apply(this[name], this, args);
  }
  // Calls
  async open(peer) {
    for (const chan of this.channels.values()) if (chan.moved && chan.peer === peer) return chan.id;
    return this.#entered(await this.ask("OPEN", { peer }), peer);
  }
  async create(channel, members, kind) {
    return this.#entered(await this.ask("CREATE", { channel, members, class: kind }));
  }
  async join(channel, user = NIL) {
    const answer = await this.ask("JOIN", { channel, user });
    return user === NIL ? this.#entered(answer) : channel;
  }
  async leave(channel, user = NIL) {
    await this.ask("LEAVE", { channel, user });
    if (user === NIL || user === this.meta.user) this.remove(this.channel(channel));
  }
  members(id) {
    const chan = this.channel(id);
    chan.members ??= this.#loader.members(chan).catch((error) => {
      chan.members = void 0;
      throw error;
    });
    return chan.members;
  }
  /** The member numbers of these users. Those who are not members are missing. */
  async numbersOf(id, users) {
    const { names } = this.channel(id);
    const found = () => [...names].flatMap(([member, name]) => users.includes(name) ? member : []);
    if (found().length < users.length) await this.members(id).catch(() => {
    });
    return found().sort((a, b) => a - b);
  }
  older(id) {
    return this.#loader.older(this.channel(id));
  }
  history(id, after) {
    return this.#loader.history(this.channel(id), after);
  }
  listed(id, query) {
    return this.#loader.list(this.channel(id), query);
  }
  /** `isKept`: the caller has put the send into the store. */
  send(id, key, type, body, attributes, time, isKept = false) {
    if (type === 0 /* Message */) this.#activity.sent(this.channel(id));
    return this.sender.send(this.channel(id), key, type, body, attributes, time, isKept);
  }
  /** Removes a message that was not stored. */
  discard(channel, key) {
    this.sender.discard(this.channel(channel), key);
  }
  typing(id, isTyping) {
    this.#activity.typing(this.channel(id), isTyping);
  }
  markRead(id, seq = Infinity) {
    const chan = this.channel(id);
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
  watch(id, change) {
    if (id.startsWith(PRESENCE)) {
      this.#activity.watch(id, change);
      return this.flush();
    }
    const chan = this.channel(id);
    chan.watchers += change;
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
    if (this.ending) this.pump();
  }
  /** The error for all calls, if the client does not connect again by itself. */
  get ending() {
    const state = this.#state;
    if (state.status === "signed-out") return thrown(failure("signed_out", state.reason, "reauthenticate"));
    return state.status === "closed" ? closed(state.reason) : void 0;
  }
  /** Replaces the reason for being offline by a better one. Attempts continue: a proxy may be wrong for a while. */
  async #explain(state) {
    this.#reason = state.reason;
    const found = await this.#diagnose?.();
    if (!found || this.#state !== state) return;
    this.#reason = found.reason;
    if (found.isMisconfigured && found.reason !== this.#mistake) console.error(`Throng: ${this.#mistake = found.reason}`);
    this.emit("state", { ...state, ...found });
  }
  /** Reports the state that {@link state} may have held back, because the list has its first channels. */
  announce() {
    this.flush();
    this.emit("state", this.#state);
  }
  welcome({ user, device, timeMs, epoch }) {
    for (const chan of this.channels.values()) this.#marks.add(chan);
    const meta = this.meta;
    if (meta.user && meta.user !== user) {
      return this.connection.close("the store belongs to another user; give each user a store, or delete it");
    }
    if (!meta.user) this.emit("user", meta.user = user);
    if (meta.device && meta.device !== device) this.sender.disown();
    meta.device = device;
    this.clockOffset = timeMs - Date.now();
    this.#diagnose = void 0;
    this.#reason = "";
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
    const { ending } = this;
    if (ending) {
      clearTimeout(this.#wakeTimer);
      this.#requests.fail(ending, this.isClosed);
      return this.sender.fail(ending);
    }
    const now = Date.now();
    const { welcome, allowance } = this.connection;
    let next = this.#requests.expire(now, this.#reason);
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
    for (const chan of this.channels.values()) {
      this.remove(chan);
      this.#synced.add(chan);
    }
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
    const { origin, user, seq, body } = event;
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
    if (!origin) return;
    const device = origin.device === this.meta.device ? void 0 : origin.device;
    const key = this.sender.stored(chan, origin.clientMsgId, seq, event.time, device);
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
  channel(id) {
    let chan = this.channels.get(id);
    if (!chan) this.channels.set(id, chan = newChannel(id));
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
  list(row) {
    const chan = this.channel(row.channel);
    if (row.state & 1 /* Left */) {
      this.remove(chan);
      if (row.peer) markOf(chan).state = 1 /* Left */;
      return;
    }
    updateMark(markOf(chan), row);
    const { moved } = chan;
    chan.class = row.class;
    chan.peer = row.peer;
    this.#raise(chan, row.head, row.messages);
    if (chan.moved > moved) this.#firstScreen.place(chan, moved, row.userSeq);
  }
  /** Loads what is missing in those of these channels that are on a screen or among their most recent ones. */
  #loadAll(channels) {
    const sorted = [...channels].sort(byActivity);
    for (const [at, chan] of sorted.entries()) {
      if (chan.watchers || chan.moved && at < LISTED_MAX2) this.load(chan);
    }
  }
  /** Any channel may have new events. Very large ones are not in the inbox, so the client subscribes again. */
  #catchUp() {
    for (const chan of this.channels.values()) chan.isLive = false;
    this.#loadAll(this.channels.values());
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
    for (const row of entries) {
      this.list(row);
      this.#synced.add(this.channel(row.channel));
    }
    if (!more) {
      this.#loadAll(this.#synced);
      this.#synced.clear();
    }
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
  /** Emits what has changed. Its cost must not depend on the length of the list: a bot may have 20,000 chats. */
  flush(key = "rows") {
    const { user } = this.meta;
    for (const chan of this.#dirty) {
      nameSenders(chan, user);
      const info = infoOf(chan, user);
      const before = chan.info;
      if (!before || Object.entries(info).some(([key2, value]) => value !== before[key2])) chan.info = info;
      if (chan.watchers) this.emit("timeline", { channel: chan.id, timeline: snapshotOf(chan, user) });
      this.onChange?.(chan);
    }
    const changed = [...key === "rows" ? this.#dirty : this.channels.values()];
    this.#dirty.clear();
    this.emit(key, changed.flatMap(({ info, moved }) => info ? [[info, moved]] : []));
    this.#activity.update(() => [...this.channels.values()].filter(({ moved }) => moved).sort(byActivity));
  }
};
var byActivity = (a, b) => b.moved - a.moved;

// src/settings.ts
var text = { read: decodeText, write: (w, v) => w.put(encodeText(v)) };
var role = { read: ([number]) => ROLES[number], write: (w, v) => w.varint(ROLES.indexOf(v)) };
var seconds = { read: (value) => new Reader(value).varint(), write: (w, v) => w.varint(v) };
var onOrOff = { read: ([byte]) => !!byte, write: (w, v) => w.varint(+v) };
var SETTINGS = {
  name: [1, text],
  topic: [2, text],
  avatar: [3, text],
  post: [4, role],
  add: [5, role],
  mentionAll: [6, role],
  rename: [7, role],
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
  for (const [key, [id, form]] of ENTRIES) {
    const value = values.get(id);
    if (value) found[key] = (value.length ? form.read(value) : void 0) ?? DEFAULTS[key];
  }
  return found;
}
var settingsOf = (values) => ({ ...DEFAULTS, ...read3(values) });
function writeSettings(changes) {
  const values = /* @__PURE__ */ new Map();
  for (const [key, [id, form]] of ENTRIES) {
    if (changes[key] === void 0) continue;
    const writer = new Writer();
    form.write(writer, changes[key]);
    values.set(id, writer.done());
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
function readNotice({ type, body, attributes }) {
  if (type === 6 /* Settings */) {
    const writer = new Writer();
    writer.varint(body.length);
    writer.put(body);
    return { kind: "settings", changes: read3(numbered.read(new Reader(writer.done()), 0)) };
  }
  if (type === 8 /* Pin */) {
    return { kind: "pin", seq: numberIn(attributes, 1 /* Target */), isPinned: isOn(body) };
  }
  if (type !== 7 /* Role */) return void 0;
  const reader = new Reader(body);
  const user = toHex(reader.take(MEMBERSHIP_BYTES).subarray(0, USER_BYTES));
  const [role2 = "reader", restriction, until] = [ROLES[reader.uint(1)], reader.uint(1), reader.uint(6)];
  const mutedUntil = restriction === 1 /* Muted */ ? until : 0;
  return { kind: "role", user, role: role2, mutedUntil, bannedUntil: restriction === 2 /* Banned */ ? until : 0 };
}

// src/client.ts
var FOREVER = 2 ** 48 - 1;
var ask = (call, name, fields) => call("ask", name, fields);
var tell = (call, name, ...args) => void call(name, ...args).catch(() => {
});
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
var ChannelList = class {
  rows = /* @__PURE__ */ new Map();
  #isWatched = false;
  #isSorted = true;
  #sorted = new Source([], (change) => this.#isWatched = change > 0);
  get snapshot() {
    this.#sort();
    return this.#sorted.snapshot;
  }
  subscribe = (listener) => {
    this.#sort();
    return this.#sorted.subscribe(listener);
  };
  take(rows, isAll) {
    if (isAll) this.rows.clear();
    for (const row of rows) {
      if (row[1]) this.rows.set(row[0].id, row);
      else this.rows.delete(row[0].id);
    }
    if (isAll || rows.length) this.#isSorted = false;
    if (this.#isWatched) this.#sort();
  }
  #sort() {
    if (this.#isSorted) return;
    this.#isSorted = true;
    const list = [...this.rows.values()].sort((a, b) => b[1] - a[1]).map(([info]) => info);
    const { snapshot } = this.#sorted;
    if (list.length !== snapshot.length || snapshot.some((info, at) => info !== list[at])) this.#sorted.set(list);
  }
};
var randomHex = (bytes2) => toHex(crypto.getRandomValues(new Uint8Array(bytes2)));
var ChannelView = class _ChannelView {
  constructor(id, call) {
    this.id = id;
    this.call = call;
    const empty = newChannel(id);
    this.unlisted = infoOf(empty);
    this.info = new Source(this.unlisted);
    this.events = new Source(snapshotOf(empty), (change) => tell(call, "watch", id, change));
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
    const attributes = new Map(options.attributes);
    if (replyTo) attributes.set(...attributeOf(3 /* ReplyTo */, replyTo));
    if (thread) attributes.set(...attributeOf(2 /* Thread */, thread));
    if (mentions.length) {
      if (mentions !== "everyone") mentions.forEach(checkId);
      const members = mentions === "everyone" ? [EVERYONE] : await this.call("numbersOf", this.id, mentions).catch(() => []);
      if (members.length) attributes.set(...attributeOf(4 /* Mentions */, ...members));
    }
    return this.#publish(0 /* Message */, content, attributes);
  }
  #publish(kind, content, attributes) {
    checkId(this.id);
    const body = typeof content === "string" ? encodeText(content) : content;
    if ([body, ...attributes.values()].some((bytes2) => bytes2?.BYTES_PER_ELEMENT !== 1)) {
      throw mistake("a message is a string or a Uint8Array, and an attribute a Uint8Array");
    }
    attributeOf(1 /* Target */, ...attributes.keys());
    const key = `p${randomHex(8)}`;
    return this.call("send", this.id, key, kind, new Uint8Array(body), attributes, Date.now()).catch((error) => ({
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
    tell(this.call, "discard", this.id, key);
  }
  edit(seq, content) {
    return this.#change(3 /* Edit */, seq, content);
  }
  delete(seq) {
    return this.#change(4 /* Delete */, seq, "");
  }
  react(seq, emoji, isAdded = true) {
    return this.#change(5 /* Reaction */, seq, switchOf(isAdded) + emoji);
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
  async #change(kind, seq, content) {
    const result = await this.#publish(kind, content, new Map([attributeOf(1 /* Target */, seq)]));
    if (result.outcome !== "stored" && result.error.code !== "unchanged") throw thrown(result.error);
  }
  async settings() {
    const { settings, role: role2, until } = await ask(this.call, "DESCRIBE", { channel: this.id });
    return { ...settingsOf(settings), role: role2, mutedUntil: until };
  }
  async configure(changes) {
    await ask(this.call, "CONFIGURE", { channel: this.id, settings: writeSettings(changes) });
  }
  async setRole(user, role2) {
    await ask(this.call, "MODERATE", { channel: this.id, user, measure: 0 /* Role */, role: role2 });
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
    tell(this.call, "typing", this.id, isTyping);
  }
  markRead(seq) {
    tell(this.call, "markRead", this.id, seq);
  }
  async setFlags(flags) {
    await Promise.all(flagChanges(flags).map((change) => ask(this.call, "FLAG", { channel: this.id, ...change })));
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
  channels = new ChannelList();
  presence = new Source(
    /* @__PURE__ */ new Map(),
    (change) => tell(this.call, "watch", PRESENCE, change)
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
    else if (key === "timeline") this.#known.get(value.channel)?.events.set(value.timeline);
    else if (key === "invisible") this.invisible.set(value);
    else if (key === "presence") for (const view of [this.presence, this.states]) view.set(value);
    else {
      const isAll = key === "all rows";
      this.channels.take(value, isAll);
      for (const id of isAll ? this.#known.keys() : value.map(([{ id: id2 }]) => id2)) this.#showRow(id);
    }
  };
  #showRow(id) {
    const channel = this.#known.get(id);
    const info = this.channels.rows.get(id)?.[0] ?? channel?.unlisted;
    if (info !== channel?.info.snapshot) channel?.info.set(info);
  }
  channel(id) {
    let channel = this.#known.get(id);
    if (!channel) {
      this.#known.set(id, channel = new ChannelView(id, this.call));
      this.#showRow(id);
    }
    return channel;
  }
  async open(user) {
    return this.channel(await this.call("open", checkId(user)));
  }
  async create(members, options) {
    const id = `0${randomHex(16).slice(1)}`;
    return this.channel(await this.call("create", id, members.map(checkId), options?.class ?? "group"));
  }
  async join(id) {
    return this.channel(await this.call("join", checkId(id)));
  }
  setInvisible(isInvisible) {
    tell(this.call, "setInvisible", isInvisible);
  }
  async mentions(before = 0) {
    return (await ask(this.call, "MENTIONS", { before, limit: 50 })).mentions;
  }
  reconnect() {
    tell(this.call, "reconnect");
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
  const view = new Source(pick(), (change) => {
    if (change > 0) end = states.subscribe(() => view.set(pick()));
    else end();
    tell(call, "watch", `${PRESENCE},${[...chosen].join()}`, change);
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
var profileOf = ({ id, name, display_name }) => ({ id, name, displayName: display_name });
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
    checkStore(options.store);
    this.#options = options;
  }
  get #store() {
    return this.#options.store?.logins;
  }
  get current() {
    return this.#account(this.#current);
  }
  get all() {
    return this.#devices(LOGIN).flatMap((device) => this.#account(device) ?? []);
  }
  use(device) {
    const account = this.#account(device);
    if (!account) throw new RangeError(`no account ${device}`);
    this.#window.set("throng", device);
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
  async #tokenOf(device, refused) {
    const { access, expires } = this.#signedIn(device);
    return expires > Date.now() + FRESH_MS && access !== refused ? access : this.#refresh(device);
  }
  async #refresh(device) {
    const { access } = this.#signedIn(device);
    let token = this.#refreshing.get(device);
    if (!token) {
      token = this.#renew(device, access).finally(() => this.#refreshing.delete(device));
      this.#refreshing.set(device, token);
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
    for (const device of [login.device, ...login.before]) globalThis.indexedDB?.deleteDatabase(nameOf(device));
    this.#store?.loggedOut(login.profile.id);
    await this.#store?.saved();
  }
  async changePassword(password, newPassword) {
    const device = this.#current;
    const token = await this.#tokenOf(device, "");
    return this.#exclusively(device, async () => {
      const body = { password, new_password: newPassword };
      const json = await this.#fetchTokens("/v1/me/password", body, token);
      const old = this.#signedIn(device);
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
    const missing = [...new Set(ids)].filter((id) => !this.#known.has(id));
    if (this.#known.size + missing.length > PROFILES_MAX) this.#known.clear();
    for (let at = 0; at < missing.length; at += IDS_MAX) {
      const { users } = await this.request("GET", `/v1/users?ids=${missing.slice(at, at + IDS_MAX).join()}`);
      for (const user of users) this.#known.set(user.id, profileOf(user));
    }
    return ids.flatMap((id) => this.#known.get(id) ?? []);
  }
  #account(name) {
    const login = this.#loginOf(name);
    return login && { device: login.device, profile: login.profile, before: login.before };
  }
  /** The device of this window's account, or an empty text. */
  get #current() {
    return this.#window.get("throng") ?? "";
  }
  #loginOf(device) {
    const login = this.#logins.get(LOGIN + device);
    return login && { before: [], ...JSON.parse(login) };
  }
  #signedIn(device) {
    const login = this.#loginOf(device);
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
  #forget({ device }) {
    this.#logins.set(LOGIN + device, void 0);
    if (this.#current === device) this.#window.set("throng", void 0);
  }
  /** Reads or changes the profile of the current account. The window may switch to another one in the meantime. */
  async #own(method, body) {
    const device = this.#current;
    const profile = profileOf(await this.request(method, "/v1/me", body));
    this.#known.set(profile.id, profile);
    const login = this.#loginOf(device);
    if (login) this.#save({ ...login, profile });
    return profile;
  }
  async #enter(path, body) {
    const named = { ...body, device_name: this.#options.deviceName };
    const account = this.#begin(await this.#fetchTokens(path, named));
    await this.#store?.saved();
    return account;
  }
  #begin(json) {
    const { device } = json;
    const profile = profileOf(json.profile);
    const ended = this.#devices(ENDED).filter((device2) => this.#logins.get(ENDED + device2) === profile.id);
    this.#store?.began(profile.id);
    this.#save({ ...tokensOf(json), device, profile, before: ended });
    for (const device2 of ended) this.#logins.set(ENDED + device2, void 0);
    return this.use(device);
  }
  /** Deletes the chats of a login that the server has ended, and keeps its unsent messages for the next one. */
  #retire({ device, before, profile }) {
    for (const ended of [device, ...before]) this.#logins.set(ENDED + ended, profile.id);
    this.#store?.ended(profile.id);
    open(device, RETIRED).then((database) => database.close(), () => {
    });
  }
  /** Exchanges a device's refresh token. Only one tab does so at a time; the others take its result. */
  #renew(device, access) {
    return this.#exclusively(device, async () => {
      const login = this.#signedIn(device);
      if (login.access !== access) return login.access;
      const { refreshId = crypto.getRandomValues(new Uint32Array(4)).join("-").padEnd(16, "-") } = login;
      this.#save({ ...login, refreshId });
      await this.#store?.saved();
      try {
        const body = { refresh_token: login.refresh, request_id: refreshId };
        const json = await this.#fetchTokens("/v1/token", body);
        this.#save({ ...this.#signedIn(device), ...tokensOf(json) });
        return json.access_token;
      } catch (error) {
        if (error.rule === "retry" || error.code === MISCONFIGURED) throw error;
        if (this.#loginOf(device)) this.#retire(login);
        this.#forget(login);
        throw new SignedOut("the login has ended");
      }
    });
  }
  /** Runs a task that replaces the tokens of a device while no other one does, in any tab. */
  #exclusively(device, task) {
    const locks = globalThis.navigator?.locks;
    return locks ? locks.request(`throng-token-${device}`, task) : this.#last = this.#last.then(task, task);
  }
  /** A request with the access token, repeated once with a new one. */
  async request(method, path, body) {
    const device = this.#current;
    const token = await this.#tokenOf(device, "");
    try {
      return await this.#fetch(method, path, body, token);
    } catch (error) {
      if (error.rule !== "reauthenticate") throw error;
      return this.#fetch(method, path, body, await this.#tokenOf(device, token));
    }
  }
  /** A request whose answer has tokens, and with them a list of gateways. */
  async #fetchTokens(path, body, token) {
    const json = await this.#fetch("POST", inRegion(path, this.#options), body, token);
    learn(this.#options, json);
    if (this.#store) mirror(this.#options.url, this.#logins);
    return json;
  }
  #fetch(method, path, body, token) {
    if (this.#store) mirror(this.#options.url, this.#logins);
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
var deviceOf = ({ id, name, refreshed, is_current }) => ({
  id,
  name: name ?? void 0,
  refreshedAt: refreshed,
  isCurrent: is_current
});
var devices = (accounts) => ({
  list: async () => (await accounts.request("GET", "/v1/me/devices")).devices.map(deviceOf),
  logout(device, password) {
    const body = { password };
    return accounts.request("POST", `/v1/me/devices/${encodeURIComponent(device)}/logout`, body);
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
async function* follow(client, id, { after, signal }) {
  const channel = client.channel(id);
  let [wasListed, isOver] = [false, false];
  let wake = () => {
  };
  const check = () => {
    const { status } = client.state.snapshot;
    const isListed = channel.info.snapshot.head > 0;
    isOver ||= signal?.aborted || status === "closed" || status === "signed-out" || wasListed && !isListed;
    wasListed = isListed;
    wake();
  };
  const ends = [client.state, channel.info, channel.events].map((view) => view.subscribe(check));
  signal?.addEventListener("abort", check);
  check();
  try {
    while (!isOver) {
      const changed = new Promise((resolve) => wake = resolve);
      const events = await eventsAfter(channel, after).catch((error) => {
        if (!isOver && error.code !== "timeout" && error.code !== "closed") throw error;
        isOver ||= error.code === "closed";
      });
      if (events?.length === 0) await changed;
      for (const event of events ?? []) {
        if (isOver) return;
        after = event.seq;
        yield event;
      }
    }
  } finally {
    signal?.removeEventListener("abort", check);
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
  const id = await hash("throng-direct\0", ...users, suffix);
  id[0] |= 128;
  return toHex(id);
}
var messageId = (channel, { seq, time }) => time.toString(16).padStart(12, "0") + seq.toString(16).padStart(16, "0") + channel;
function parseMessageId(id) {
  const [, time, seq, channel] = /^([0-9a-f]{12})([0-9a-f]{16})([0-9a-f]{32})$/.exec(id) ?? [];
  return channel ? { channel, seq: parseInt(seq, 16), time: parseInt(time, 16) } : void 0;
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
  userId
};
