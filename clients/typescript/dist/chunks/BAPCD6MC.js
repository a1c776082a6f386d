import {
  Engine,
  PRESENCE,
  allMembers,
  checkOptions,
  flagChanges,
  infoOf,
  newChannel,
  snapshotOf,
  withStates
} from "./CBB45CEY.js";
import {
  isOn,
  numberIn,
  switchOf
} from "./I76RLGTL.js";
import {
  numbered
} from "./OUJRLGCH.js";
import {
  ALSO_IN_CHAT,
  EVERYONE,
  MEMBERSHIP_BYTES,
  ROLES,
  USER_BYTES
} from "./NYGN4DTP.js";
import {
  checkChoice,
  checkId,
  checkIds,
  checkNumber,
  checkPlain,
  checkType,
  demand
} from "./46XYUH5D.js";
import {
  thrown
} from "./JNFHIPCI.js";
import {
  Reader,
  decodeText,
  encodeText,
  randomHex,
  toHex,
  varints
} from "./ZEZED7CE.js";

// src/settings.ts
var text = { read: decodeText, write: (v, name) => encodeText(checkType(v, name, "string")) };
var role = {
  read: ([number]) => ROLES[number],
  write: (v, name) => varints(ROLES.indexOf(checkChoice(v, name, ROLES)))
};
var seconds = {
  read: (value) => new Reader(value).varint(),
  write: (v, name) => varints(checkNumber(v, name))
};
var onOrOff = { read: ([byte]) => !!byte, write: (v, name) => varints(+checkType(v, name, "boolean")) };
var SETTINGS = {
  name: [1, text, ""],
  topic: [2, text, ""],
  avatar: [3, text, ""],
  post: [4, role, "member"],
  add: [5, role, "member"],
  mentionAll: [6, role, "member"],
  rename: [7, role, "admin"],
  slowMode: [8, seconds, 0],
  hideHistory: [9, onOrOff, false]
};
var ENTRIES = Object.entries(SETTINGS);
function read(values, isAll) {
  const found = {};
  for (const [key, [id, form, fallback]] of ENTRIES) {
    const value = values.get(id);
    if (value || isAll) found[key] = (value?.length ? form.read(value) : void 0) ?? fallback;
  }
  return found;
}
var settingsOf = (values) => read(values, true);
function writeSettings(changes) {
  const values = /* @__PURE__ */ new Map();
  checkType(changes, "changes", "object");
  for (const [key, [id, form]] of ENTRIES) {
    if (changes[key] !== void 0) values.set(id, form.write(changes[key], key));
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
    const list = new Reader(Uint8Array.from([...varints(body.length), ...body]));
    return { kind: "settings", changes: read(numbered.read(list, 0)) };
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
  #listeners = /* @__PURE__ */ new Set();
  #watched;
  constructor(snapshot, watched) {
    this.snapshot = snapshot;
    this.#watched = watched;
  }
  subscribe = (listener) => {
    checkType(listener, "listener", "function");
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
var isBytes = (value) => value?.BYTES_PER_ELEMENT === 1;
var ChannelView = class {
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
  #ask(name, fields) {
    return ask(this.call, name, { ...fields, channel: this.id });
  }
  older() {
    return this.call("older", this.id);
  }
  async send(content, options = {}) {
    const { replyTo, thread, alsoInChat, mentions, attributes: given = /* @__PURE__ */ new Map() } = checkType(options, "options", "object");
    const attributes = new Map(demand(given, "attributes", given instanceof Map, "a Map"));
    for (const [key, value] of attributes) {
      demand(value, `attribute ${demand(key, "attribute id", checkNumber(key, "attribute id") < 65536, "< 65536")}`, isBytes(value), "a Uint8Array");
    }
    if (checkNumber(replyTo ?? 0, "replyTo")) attributes.set(3 /* ReplyTo */, varints(replyTo));
    if (checkNumber(thread ?? 0, "thread")) {
      attributes.set(2 /* Thread */, alsoInChat ? varints(thread, ALSO_IN_CHAT) : varints(thread));
    }
    return this.#publish(0 /* Message */, content, attributes, mentions);
  }
  async #publish(kind, content, attributes, mentions = []) {
    if (mentions === "everyone" || checkIds(mentions, "mentions").length) {
      const members = mentions === "everyone" ? [EVERYONE] : await this.call("numbersOf", this.id, mentions).catch(() => []);
      if (members.length) attributes.set(4 /* Mentions */, varints(...members));
    }
    const body = typeof content === "string" ? encodeText(content) : content;
    demand(body, "content", isBytes(body), "a string or a Uint8Array");
    const key = `p${randomHex(8)}`;
    return this.call("send", this.id, key, kind, new Uint8Array(body), attributes, Date.now()).catch((error) => ({
      outcome: "unknown",
      // the client was closed; if the message is in the store, the next start sends it
      error
    }));
  }
  async retry(key) {
    const message = this.events.snapshot.pending.find((pending) => pending.key === key && pending.state === "rejected");
    this.discard(demand(key, "key", message, "that of a rejected message"));
    return this.send(message.body, { attributes: message.attributes });
  }
  discard(key) {
    tell(this.call, "discard", this.id, key);
  }
  async edit(seq, content, options = {}) {
    return this.#change(3 /* Edit */, seq, content, checkType(options, "options", "object").mentions);
  }
  delete(seq) {
    return this.#change(4 /* Delete */, seq, "");
  }
  async react(seq, emoji, isAdded = true) {
    return this.#change(5 /* Reaction */, seq, switchOf(isAdded) + checkType(emoji, "emoji", "string"));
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
    const query = { selection: 1 /* Thread */, first: checkNumber(first, "seq"), before: checkNumber(before, "before") };
    const { events } = await this.call("listed", this.id, query);
    return [...events].reverse();
  }
  async history(from) {
    const { after, since } = checkType(from, "options", "object");
    if (since === void 0) return this.call("history", this.id, checkNumber(after, "after"));
    return (await this.call("listed", this.id, { selection: 2 /* Since */, since: checkNumber(since, "since") })).events;
  }
  async #change(kind, seq, content, mentions) {
    const attributes = /* @__PURE__ */ new Map([[1 /* Target */, varints(checkNumber(seq, "seq"))]]);
    const result = await this.#publish(kind, content, attributes, mentions);
    if (result.outcome !== "stored" && result.error.code !== "unchanged") throw thrown(result.error);
  }
  async settings() {
    const { settings, role: role2, until } = await this.#ask("DESCRIBE", {});
    return { ...settingsOf(settings), role: role2, mutedUntil: until };
  }
  async configure(changes) {
    await this.#ask("CONFIGURE", { settings: writeSettings(changes) });
  }
  async setRole(user, role2) {
    return this.#moderate(user, 0 /* Role */, 0, checkChoice(role2, "role", ROLES));
  }
  mute(user, until = FOREVER) {
    return this.#moderate(user, 1 /* Mute */, until);
  }
  ban(user, until = FOREVER) {
    return this.#moderate(user, 2 /* Ban */, until);
  }
  async #moderate(user, measure, until, role2) {
    checkNumber(until, "until");
    await this.#ask("MODERATE", { user: checkId(user), measure, until, role: role2 });
  }
  banned() {
    return allMembers((after) => this.#ask("MEMBERS", { list: 1 /* Banned */, limit: 200, after }));
  }
  async online(users) {
    const { states } = await this.#ask("ONLINE", { users: checkIds(users, "users") });
    return withStates([], states.map((state, at) => ({ ...state, user: users[at] })));
  }
  typing(isTyping = true) {
    tell(this.call, "typing", this.id, isTyping);
  }
  markRead(seq) {
    tell(this.call, "markRead", this.id, seq === void 0 ? seq : checkNumber(seq, "seq"));
  }
  async setFlags(flags) {
    await Promise.all(flagChanges(flags).map((change) => this.#ask("FLAG", { ...change })));
  }
  async accept() {
    await this.#ask("FLAG", { flag: 5 /* Accepted */, value: 1 });
  }
  async decline() {
    await this.#ask("FLAG", { flag: 5 /* Accepted */, value: 0 });
  }
  members() {
    return this.call("members", this.id);
  }
  async add(user) {
    await this.call("join", this.id, checkId(user));
  }
  async remove(user) {
    await this.call("leave", this.id, checkId(user));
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
  /** For `keysOf`. */
  keys = new Source(void 0);
  #known = /* @__PURE__ */ new Map();
  call = ((name, ...args) => this.backend.call(name, args));
  constructor(options) {
    checkOptions(options);
    this.invisible = new Source(!!options.invisible);
    const store = options.store?.open?.() ?? options.store;
    const start = (emit) => new (options.encryption ?? Engine)({ ...options, invisible: this.invisible.snapshot }, store, emit);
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
    if (!isFinal && !globalThis.document?.hidden) this.reconnect();
  };
  /** Takes a snapshot from the engine. */
  #take = (key, value) => {
    if (key === "user") this.user = value;
    else if (key === "timeline") this.#known.get(value.channel)?.events.set(value.timeline);
    else if (key === "signal") this.onSignal?.(value);
    else if (key === "rows" || key === "all rows") {
      const isAll = key === "all rows";
      this.channels.take(value, isAll);
      for (const id of isAll ? this.#known.keys() : value.map(([{ id: id2 }]) => id2)) this.#showRow(id);
    } else {
      this[key].set(value);
      if (key === "presence") this.states.set(value);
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
      this.#known.set(id, channel = new ChannelView(checkId(id, "channel"), this.call));
      this.#showRow(id);
    }
    return channel;
  }
  async open(user, options = {}) {
    checkPlain(options);
    return this.channel(await this.call("open", checkId(user)));
  }
  async create(members, options = {}) {
    const kind = checkChoice(checkPlain(options).class ?? "group", "class", ["group", "open"]);
    const id = `0${randomHex(16).slice(1)}`;
    return this.channel(await this.call("create", id, checkIds(members, "members"), kind));
  }
  async join(id) {
    return this.channel(await this.call("join", checkId(id, "channel")));
  }
  setInvisible(isInvisible) {
    tell(this.call, "setInvisible", isInvisible);
  }
  async mentions(before = 0) {
    return (await ask(this.call, "MENTIONS", { before: checkNumber(before, "before"), limit: 50 })).mentions;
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
  const chosen = new Set(checkIds(users, "users"));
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

export {
  noticeOf,
  Source,
  ChannelView,
  presenceOf,
  connect
};
