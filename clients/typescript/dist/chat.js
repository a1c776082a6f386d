// src/flags.ts
var NOTIFY = ["all", "mentions", "none", "every"];
var NUMBERS = { notify: 1, mutedUntil: 2, isArchived: 3, isMarkedUnread: 4 };
var flagsOf = ({ state, mutedUntil }) => ({
  notify: NOTIFY[state >> 3 & 3],
  mutedUntil,
  isArchived: !!(state & 2),
  isMarkedUnread: !!(state & 4)
});
var ACCEPTED_FLAG = 5;
var consentOf = ({ state }) => ({ isRequest: !!(state & 64), isAwaited: !!(state & 128) });
var flagChanges = (changes) => Object.entries(changes).map(([name, value]) => ({
  flag: NUMBERS[name],
  value: typeof value === "string" ? NOTIFY.indexOf(value) : +value
}));

// src/activity.ts
var PRESENCE = "presence";
var INVISIBLE = "invisible";
var WATCHED_MAX = 200;
var TYPING_MS = 3e3;
var TYPING_MS_MAX = 12e3;
function withStates(before, users) {
  const known = new Map(before);
  for (const { user, status: status2, lastActiveAt } of users) {
    if (status2 !== "unknown") known.set(user, { isOnline: status2 === "online", lastActiveAt, asOf: Date.now() });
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
    this.#host.emit(PRESENCE, this.#known);
  }
  setInvisible(isInvisible) {
    this.#host.connection.invisible = isInvisible;
    this.#isSwitched = true;
  }
  /** Chosen people, then those at the top of the list. The server shows only those who have accepted their channel. */
  #watched(listed2) {
    const peers = listed2.flatMap(({ peer, mark }) => peer && mark?.userSeq && !consentOf(mark).isAwaited ? peer : []);
    const chosen = new Set([...this.#watchers.keys()].flatMap((key) => key.split(",").slice(1)));
    const recent = this.#watchers.has(PRESENCE) ? peers : [];
    return [.../* @__PURE__ */ new Set([...peers.filter((peer) => chosen.has(peer)), ...recent])].slice(0, WATCHED_MAX);
  }
  /** Sends the watch list and the flag `invisible` if the session does not have them. */
  update(listed2) {
    const { welcome: session, invisible: isInvisible } = this.#host.connection;
    if (isInvisible !== this.#wanted.invisible) this.#host.emit(INVISIBLE, this.#wanted.invisible = isInvisible);
    if (!session) return;
    const users = this.#watched(listed2);
    const asked = [...users].sort().join() + (this.#isSwitched ? isInvisible : "");
    if (asked === (session === this.#session ? this.#asked : "")) return;
    this.#asked = asked;
    this.#session = session;
    this.#wanted.users = users;
    this.#host.ask("PRESENCE", this.#wanted, false).then((answer) => this.#learn(answer), () => {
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
    this.#host.emit(PRESENCE, this.#known = withStates(this.#known, users));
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
var labelOf = (code) => LABELS[code - 60] ?? `code_${code}`;
var UNDONE = [41, 42, 43, 65];
var isOutcomeOpen = (code) => !UNDONE.includes(code);
var REAUTHENTICATE = [20, 21, 22];
var GIVE_UP = [0, 2, 3, 4, 5, 11, 23];
function ruleOf(code) {
  if (REAUTHENTICATE.includes(code)) return 2 /* Reauthenticate */;
  const isFinal = GIVE_UP.includes(code) || LABELS[code - 60] && code !== 65 /* TOO_MANY_INFLIGHT */;
  return isFinal ? 3 /* GiveUp */ : 1 /* Resume */;
}
var OF_PROTOCOL = [1002, 1007, 1009];
var codeOfWebSocket = (code) => code >= 4e3 ? code - 4e3 : OF_PROTOCOL.includes(code) ? 2 /* PROTOCOL */ : 1 /* GOING_AWAY */;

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
var encodeText = (text2) => ENCODER.encode(text2);
var decodeText = (bytes2) => LOOSE_UTF8.decode(bytes2);
function toHex(bytes2) {
  return bytes2.reduce((text2, byte2) => text2 + (byte2 + 256).toString(16).slice(1), "");
}
function fromHex(text2, bytes2) {
  const pairs = text2.match(/[0-9a-f]{2}/g) ?? [];
  if (pairs.length !== bytes2 || text2.length !== 2 * bytes2) throw new TypeError(`not an id: ${text2}`);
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
function apply(events, change2, changed = withContent) {
  const target = numberIn(change2.attributes, 1 /* Target */);
  return events.map((event) => {
    if (event.type === 3 /* Edit */ && change2.type !== 5 /* Reaction */ && event.seq < change2.seq) {
      return numberIn(event.attributes, 1 /* Target */) === target ? { ...event, body: EMPTY, deleted: true } : event;
    }
    return event.seq === target && event.kind === "message" && !event.deleted && !(change2.seq <= event.asOf) ? changed(event, change2) : event;
  });
}
function withContent(message, { type, body }) {
  if (type === 4 /* Delete */) {
    return { ...message, text: "", body, attributes: /* @__PURE__ */ new Map(), replyTo: void 0, reactions: [], deleted: true };
  }
  return type === 3 /* Edit */ ? { ...message, text: decodeText(body), body, edited: true } : message;
}

// src/errors.ts
var isSignedOut = (error) => error?.name === "SignedOut";
var failure = (code, message, rule2 = "retry", retryAfterMs = 0) => ({
  name: "ThrongError",
  code,
  message: `${code}: ${message}`,
  rule: rule2,
  retryAfterMs
});
var refusal = (frame) => failure(labelOf(frame.code), frame.detail || "the server refused this", publicRule(frame.rule), frame.retryAfterMs);
var thrown = (from) => Object.assign(new Error(from.message), from);

// src/wire/fields.ts
function layout(type, known, shape, valid) {
  const fields = Object.entries(shape);
  return {
    type,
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
var bits = (mask, max = mask) => {
  const lowest = mask & -mask;
  return {
    read(_, flags) {
      const value = (flags & mask) / lowest;
      check(value <= max);
      return value;
    },
    write: (w, v) => void (w.flags |= v * lowest)
  };
};
var flag = (mask) => ({
  read: (_, flags) => !!(flags & mask),
  write: (w, v) => void (w.flags |= v ? mask : 0)
});
var when = (kinds, field) => ({
  read: (r, flags) => kinds >> (flags & 3) & 1 ? field.read(r, flags) : void 0,
  write: (w, v) => void (kinds >> (w.flags & 3) & 1 && field.write(w, v))
});
var optional = (mask, field) => ({
  read: (r, flags) => flags & mask ? field.read(r, 0) : void 0,
  write(w, v) {
    if (v === void 0) return;
    w.flags |= mask;
    field.write(w, v);
  }
});
var struct = (shape) => layout(0, 0, shape);

// src/wire/frames.ts
var EXTENSION = 128;
var kind = {
  read(r, flags) {
    if ((flags & 7) < 7) return flags & 7;
    const value = r.uint(1);
    check(value >= 7);
    return value;
  },
  write(w, v) {
    w.flags |= Math.min(v, 7);
    if (v >= 7) w.uint(1, v);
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
  read(r, flags) {
    if (!(flags & 8)) return /* @__PURE__ */ new Map();
    const found = numbered.read(r, 0);
    check(found.size);
    return found;
  },
  write(w, v) {
    if (!v.size) return;
    w.flags |= 8;
    numbered.write(w, v);
  }
};
var origin = optional(16, struct({ device, clientMsgId: wide }));
var rule = bits(12);
var role = oneOf(["member", "owner", "admin", "reader"], "reader");
var channelClass = oneOf(["direct", "group", "open"], "open");
var pageEvent = layout(0, 31, { kind, sender: varint32, ts: time, origin, attributes, body: bytes() });
var flagged = (inner) => ({
  read: (r) => inner.read(r, r.uint(1)),
  write(w, v) {
    const own = new Writer();
    inner.write(own, v);
    w.uint(1, own.flags);
    w.put(own.done());
  }
});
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
  /** Bit 0: left; bits 1 to 4: flags; bit 5: large; bits 6 and 7: consent (W-CON-2, W-CON-5). */
  state: byte,
  class: channelClass,
  /** The other user of a direct channel. */
  peer: {
    read: (r, _, { class: kind2 }) => kind2 === "direct" ? id.read(r, 0) : void 0,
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
  HELLO: layout(1, 0, { versionMin: varint16, versionMax: varint16, client: text }),
  AUTH: layout(2, 1, { invisible: flag(1), token: bytes(), ticket: bytes() }),
  PUBLISH: layout(3, 127 & ~16, {
    kind,
    try: flag(32),
    channel: id,
    clientMsgId: wide,
    oldest: wide,
    after: optional(64, wide),
    attributes,
    body: rest
  }),
  UNSUBSCRIBE: layout(4, 0, { channel: id }),
  PING: layout(8, 1, { wantsAnswer: flag(1), nonce: wide }),
  PONG: layout(9, 0, { nonce: wide }),
  CLOSE: layout(10, 12, { rule, code: varint16, retryAfterMs: varint32, reason: text }),
  FETCH: layout(16, 7, {
    request: varint,
    freshness: bits(3, 2),
    current: flag(4),
    channel: id,
    after: varint,
    epoch: varint,
    limit: varint16,
    atLeast: when(2, varint)
  }),
  SYNC: layout(17, 1, { newest: flag(1), request: varint, after: varint, epoch: varint, limit: varint16 }),
  SUBSCRIBE: layout(18, 0, { request: varint, channel: id, after: varint, epoch: varint }),
  CREATE: layout(19, 0, { request: varint, channel: id, class: channelClass, members: list(200, id) }),
  OPEN: layout(20, 0, { request: varint, peer: id }),
  JOIN: layout(21, 0, membership),
  LEAVE: layout(22, 0, membership),
  /** `list`: 0 has the present members, 1 banned users, 2 present and former members. */
  MEMBERS: layout(23, 3, { list: bits(3, 2), request: varint, channel: id, after: varint32, limit: varint16 }),
  WELCOME: layout(64, 0, {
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
  ACK: layout(65, 1, { duplicate: flag(1), channel: id, clientMsgId: wide, seq: varint, ts: time }),
  ERROR: layout(66, 15, {
    scope: bits(3, 2),
    rule,
    request: when(2, varint),
    channel: when(4, id),
    clientMsgId: when(4, wide),
    code: varint16,
    retryAfterMs: varint32,
    detail: text
  }),
  DELIVER: layout(67, 31, {
    kind,
    channel: id,
    seq: varint,
    sender: varint32,
    ts: time,
    origin,
    attributes,
    body: rest
  }),
  LAGGED: layout(68, 1, {
    all: flag(1),
    channel: when(1, id),
    head: when(1, varint),
    userSeq: when(2, varint)
  }),
  RESET: layout(69, 3, {
    about: bits(3, 2),
    request: when(3, varint),
    channel: when(5, id),
    epoch: when(3, varint),
    floor: when(1, varint),
    head: when(1, varint),
    userSeq: when(2, varint)
  }),
  GOAWAY: layout(70, 0, { afterMs: varint32, endpoints: list(8, text), ticket: bytes(256) }),
  READ_UPDATE: layout(71, 0, row),
  PAGE: layout(
    80,
    0,
    {
      request: varint,
      channel: id,
      head: varint,
      first: varint,
      messages: varint,
      events: list(200, flagged(pageEvent)),
      changes: list(200, change)
    },
    (page) => !page.first === !page.events.length
  ),
  SYNCED: layout(81, 1, { more: flag(1), request: varint, cursor: varint, entries: list(200, struct(row)) }),
  SUBSCRIBED: layout(82, 0, { request: varint, channel: id, head: varint, messages: varint, member: varint32 }),
  CHANNEL: layout(83, 0, { request: varint, channel: id, class: channelClass, head: varint, member: varint32 }),
  MEMBERS_PAGE: layout(87, 1, {
    more: flag(1),
    request: varint,
    channel: id,
    members: list(200, struct({ member: varint32, user: id, role, until: time }))
  })
};
var layouts = LAYOUTS;
var addLayouts = (more) => void Object.assign(layouts, more);
function isAnswer(frame, request) {
  if (frame.name === "RESET") return frame.about === (request === "SYNC" ? 1 : 0);
  const type = layouts[request].type + 64;
  const isShared = [84, 85, 86, 90, 91].includes(type);
  return frame.name === "ERROR" || layouts[frame.name].type === (isShared ? 83 : type);
}
function encode(name, fields) {
  const shape = layouts[name];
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
  const found = Object.entries(layouts).find(([, layout2]) => layout2.type === type);
  return found && { name: found[0], ...found[1].read(reader, flags) };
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
    return new Promise((resolve, reject) => {
      const deadline = expires ? Date.now() + REQUEST_MS_MAX : Infinity;
      this.#pending.set(++this.#last, { name, fields, resolve, reject, deadline, at: 0, tries: 0 });
    });
  }
  /** Fails the requests that took too long. Returns when to call this again. */
  expire(now) {
    let next = Infinity;
    for (const [request, { deadline, reject }] of this.#pending) {
      if (deadline > now) next = Math.min(next, deadline);
      else {
        this.#pending.delete(request);
        reject(thrown(failure("timeout", "the server does not answer")));
      }
    }
    return next;
  }
  /** Sends up to `places` requests that are due. Returns when to call this again. */
  transmit(now, places, send) {
    let next = Infinity;
    for (const [request, entry] of this.#pending) {
      if (entry.at <= now && places-- > 0) {
        entry.at = Infinity;
        send(entry.name, { ...entry.fields, request });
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
  /** Returns the PUBLISH frames that may be sent now, at most `places`. */
  transmit(now, window, places) {
    const frames = [];
    const first = this.sends.findIndex(isOpen);
    if (first < 0 || now < this.#pausedUntil) return frames;
    let before;
    for (const send of this.sends.slice(first, first + window)) {
      const { state, id: clientMsgId, tried, type: kind2, body, attributes: attributes2 } = send;
      if (state === "new" || state === "saving") break;
      if (state === "ready") {
        if (frames.length >= places) break;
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
  /** Forgets hidden sends whose place in the window is free. */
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

// src/timeline.ts
var HELD_MAX = 256;
var EVENTS_MAX = 5e3;
var ACCEPTED = 10;
function eventOf(wired) {
  try {
    for (let id2 = 1 /* Target */; id2 <= 4 /* Mentions */; id2++) numbersIn(wired.attributes, id2);
    return read(wired);
  } catch {
    return { ...read({ ...wired, kind: -1 /* Unreadable */, attributes: /* @__PURE__ */ new Map() }), type: wired.kind && -1 /* Unreadable */ };
  }
}
function read({ seq, kind: kind2, sender, ts, origin: origin2, attributes: attributes2, body }) {
  const user = (kind2 === 1 || kind2 === 2) && body.length >= 20 ? toHex(body.subarray(0, 16)) : void 0;
  return {
    key: `e${seq}`,
    seq,
    kind: user ? kind2 === 1 ? "joined" : "left" : isChange(kind2) || kind2 === ACCEPTED ? "change" : kind2 ? "other" : "message",
    sender: void 0,
    own: !!origin2,
    time: ts,
    text: kind2 ? "" : decodeText(body),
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
var messagesIn = (events) => events.filter(({ type }) => !type).length;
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
    for (const event2 of added) if (isChange(event2.type) && !event2.deleted) this.events = apply(this.events, event2);
    this.raise(this.cursor, this.messages);
    return added;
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
function infoOf({ id: id2, class: kind2, peer, line, outbox }) {
  const { head, count: messages, last } = line;
  return { id: id2, class: kind2, peer, head, messages, unsent: outbox.unsent, last };
}
var snapshotOf = ({ line, outbox, isLive }) => ({
  events: line.events,
  pending: outbox.sends.filter(({ type, hidden }) => !type && !hidden).map(shown),
  hasOlder: line.hasOlder,
  loading: !isLive || line.cursor < line.head
});

// src/http.ts
function addressOf(path, url = globalThis.location?.origin) {
  const server = new URL(url, globalThis.location?.href);
  return new URL(server.pathname.replace(/(\/v1\/ws)?\/?$/, "") + path, server);
}

// src/connection.ts
var HANGING_MS = 5e3;
var CONNECT_MS_MAX = 3e4;
var BACKOFF_MS = [500, 6e4];
var PROBE_AFTER_MS = 2e3;
var PROBE_MS = 5e3;
var UPLINK_BYTES_PER_MS = 4;
var UPLINK_MS_MAX = 16e3;
var ANSWER_MS = 6e4;
var STABLE_MS = 5e3;
var REFUSALS_MAX = 3;
var LEAVE_MS = 5e3;
var FRAME_MAX_BEFORE_WELCOME = 4096;
var lost = (reason, code = 1 /* GOING_AWAY */) => ({
  code,
  rule: ruleOf(code),
  retryAfterMs: 0,
  reason
});
var Connection = class {
  /** The link of the session. */
  link;
  /** Whether new sessions begin invisible (W-PRES-4). */
  invisible;
  /** Another link during a move: first the new one, then the old one. */
  #spare;
  #options;
  #session;
  #url;
  #redirect = [];
  #ticket = new Uint8Array();
  #failures = 0;
  #refusals = 0;
  /** Whether the last connection ended because of its token. */
  #isRefused = false;
  /** Changes whenever an attempt is obsolete. */
  #attempt = 0;
  /** Until the next attempt: after a failure, or to move to another server. */
  #timer;
  #beatTimer;
  #beatAt = Infinity;
  #notBefore = 0;
  #status = "offline";
  #isClosed = false;
  constructor(options, session) {
    this.#options = options;
    this.#session = session;
    this.invisible = !!options.invisible;
    const url = addressOf("/v1/ws", options.url);
    url.protocol = url.protocol.replace("http", "ws");
    this.#url = url.href;
  }
  /** The terms of the session, if there is one. */
  get welcome() {
    return this.link?.welcome;
  }
  /** How many frames may be sent now (W-LIM-3). */
  get allowance() {
    return this.link ? this.#allowanceOf(this.link) : 0;
  }
  #allowanceOf({ welcome, sentAt, allowance }) {
    if (!welcome?.rate) return Infinity;
    return Math.min(allowance + (Date.now() - sentAt) * welcome.rate / 1e3, welcome.burst);
  }
  /** Connects now if there is no session; otherwise checks that the server still answers. */
  reconnect() {
    const { link } = this;
    const now = Date.now();
    if (link?.welcome) return this.#ask(link);
    if (link && now - link.startedAt > HANGING_MS) this.restart(lost("the server does not answer"));
    if (this.#isClosed || this.#status === "connecting") return;
    if (now < this.#notBefore) this.#retryIn(this.#notBefore - now);
    else void this.#connect();
  }
  /** Drops the frame if there is no session. Returns false if it is too large: the server would end the session. */
  send(name, fields) {
    return !this.link?.welcome || this.#transmit(this.link, name, fields);
  }
  /** The server owes an answer: check soon that it is alive. */
  expect() {
    this.#beatIn(PROBE_AFTER_MS);
  }
  /** Ends the session and connects again by the rule of an ERROR. */
  restart(ending) {
    if (this.link) this.#end(this.link, 1 /* GOING_AWAY */, ending);
  }
  /** Ends the session for good. */
  close(reason = "the client was closed") {
    this.#isClosed = true;
    this.#stop();
    this.#setState({ status: "closed", reason });
  }
  #stop() {
    this.#attempt++;
    for (const timer of [this.#timer, this.#beatTimer]) clearTimeout(timer);
    this.#beatAt = Infinity;
    const links = [this.link, this.#spare];
    this.link = this.#spare = void 0;
    for (const link of links) if (link) this.#drop(link, 0 /* NORMAL */);
  }
  #setState(state) {
    this.#status = state.status;
    this.#session.state(state);
  }
  async #connect() {
    clearTimeout(this.#timer);
    this.#setState({ status: "connecting" });
    const link = await this.#open();
    if (link) this.link = link;
  }
  /** Gets a token and opens a WebSocket. */
  async #open() {
    const attempt = ++this.#attempt;
    let token;
    try {
      token = encodeText(await this.#options.token({ refused: this.#isRefused }));
    } catch (error) {
      if (attempt !== this.#attempt || this.link) return void 0;
      if (isSignedOut(error)) this.#setState({ status: "signed-out", reason: error.message });
      else this.#retry(`no token: ${error?.message}`);
      return void 0;
    }
    if (attempt !== this.#attempt) return void 0;
    const now = Date.now();
    let socket;
    try {
      socket = new (this.#options.webSocket ?? WebSocket)(this.#redirect.shift() ?? this.#url, "throng.v1.bin");
    } catch (error) {
      if (!this.link) this.#retry(String(error));
      return void 0;
    }
    socket.binaryType = "arraybuffer";
    const link = {
      socket,
      startedAt: now,
      heardAt: now,
      sentAt: now,
      askedAt: 0,
      unheard: 0,
      speakAfter: 0,
      allowance: 0
    };
    socket.onopen = () => {
      this.#transmit(link, "HELLO", { versionMin: 1, versionMax: 1, client: this.#options.app ?? "throng-web" });
      this.#transmit(link, "AUTH", { invisible: this.invisible, token, ticket: this.#ticket });
    };
    socket.onmessage = ({ data }) => this.#receive(link, data);
    socket.onclose = ({ code }) => this.#ended(link, lost("the connection was lost", codeOfWebSocket(code)));
    socket.onerror = () => socket.readyState || this.#ended(link, lost("the connection was lost"));
    this.#beatIn(CONNECT_MS_MAX);
    return link;
  }
  #transmit(link, name, fields) {
    if (link.socket.readyState !== 1) return true;
    const bytes2 = encode(name, fields);
    if (bytes2.length > (link.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) return false;
    link.socket.send(bytes2);
    link.allowance = this.#allowanceOf(link) - 1;
    link.sentAt = Date.now();
    link.unheard += bytes2.length;
    return true;
  }
  #receive(link, data) {
    link.heardAt = Date.now();
    link.askedAt = link.unheard = 0;
    try {
      if (!(data instanceof ArrayBuffer)) throw new WireError(2 /* PROTOCOL */);
      for (const payload of split(new Uint8Array(data), link.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) {
        const frame = decode(payload);
        if (frame) this.#take(link, frame);
        if (link !== this.link && link !== this.#spare) return;
      }
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#end(link, error.code, lost(error.message));
    }
  }
  #take(link, frame) {
    if (frame.name === "CLOSE") return this.#end(link, 0 /* NORMAL */, frame);
    if (!link.welcome) {
      if (frame.name !== "WELCOME" || frame.version !== 1) throw new WireError(2 /* PROTOCOL */);
      return this.#begin(link, frame);
    }
    switch (frame.name) {
      case "PING":
        if (frame.wantsAnswer) this.#transmit(link, "PONG", { nonce: frame.nonce });
        return;
      case "PONG":
        return;
      case "GOAWAY":
        if (link === this.link) this.#goAway(frame);
        return;
      default:
        if (link === this.link || !frame.request) this.#session.frame(frame);
    }
  }
  #begin(link, welcome) {
    link.welcome = welcome;
    link.startedAt = link.heardAt;
    link.allowance = welcome.burst;
    link.speakAfter = Math.max(welcome.heartbeatMs, 100) * (0.7 + 0.2 * Math.random());
    this.#ticket = welcome.ticket;
    this.#isRefused = false;
    if (link === this.#spare) [this.link, this.#spare] = [link, this.link];
    this.#setState({ status: "online" });
    this.#session.welcome(welcome);
    this.#beatIn(0);
  }
  /** Leaves at a random moment, because a draining server may have many clients (W-GO-2). */
  #goAway({ afterMs, endpoints, ticket }) {
    const scheme = this.#url.startsWith("wss:") ? /^wss:/ : /^wss?:/;
    this.#redirect = endpoints.filter((url) => scheme.test(url));
    if (ticket.length) this.#ticket = ticket;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#move(), Math.random() * afterMs * 0.75);
  }
  async #move() {
    if (!this.link || this.#spare) return;
    const link = await this.#open();
    if (link) this.#spare = link;
  }
  /** Detaches a link and closes it (W-WS-6: browsers may send only 1000 and codes from 3000). */
  #drop(link, code) {
    const { socket } = link;
    socket.onopen = socket.onmessage = socket.onclose = socket.onerror = null;
    this.#transmit(link, "CLOSE", { code, rule: ruleOf(code), retryAfterMs: 0, reason: "" });
    socket.close(code === 0 /* NORMAL */ ? 1e3 : 4e3 + code);
  }
  /** Closes a link because of an error, or because the server has ended it. */
  #end(link, code, ending) {
    this.#drop(link, code);
    this.#ended(link, ending);
  }
  #ended(link, { code, rule: rule2, retryAfterMs, reason }) {
    if (link.welcome && Date.now() - link.startedAt > STABLE_MS) this.#failures = this.#refusals = 0;
    this.#isRefused = rule2 === 2 /* Reauthenticate */;
    if (this.#isRefused) this.#refusals++;
    if (link === this.#spare) {
      this.#spare = void 0;
      if (!link.welcome && this.#redirect.length) void this.#move();
      return;
    }
    if (link !== this.link) return;
    const spare = this.#spare;
    this.link = this.#spare = void 0;
    clearTimeout(this.#timer);
    const text2 = reason || labelOf(code);
    const end = rule2 === 3 /* GiveUp */ ? "closed" : this.#refusals >= REFUSALS_MAX ? "signed-out" : void 0;
    if (spare && (end || spare.welcome)) this.#drop(spare, 0 /* NORMAL */);
    if (end) {
      this.#stop();
      this.#setState({ status: end, reason: text2 });
    } else if (spare && !spare.welcome) {
      this.link = spare;
      this.#setState({ status: "connecting" });
    } else if (this.#isRefused && this.#refusals === 1) {
      void this.#connect();
    } else {
      this.#retry(text2, retryAfterMs);
    }
  }
  #retry(reason, retryAfterMs = 0) {
    this.#attempt++;
    const bound = Math.min(BACKOFF_MS[0] * 2 ** this.#failures++, BACKOFF_MS[1]);
    this.#notBefore = Date.now() + retryAfterMs;
    const wait = retryAfterMs + Math.random() * bound;
    this.#setState({ status: "offline", reason, retryAt: Date.now() + wait });
    this.#retryIn(wait);
  }
  #retryIn(wait) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#connect(), wait);
  }
  #ask(link) {
    if (link.askedAt) return;
    link.askedAt = Date.now();
    this.#transmit(link, "PING", { wantsAnswer: true, nonce: 0 });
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
    for (const link of [this.link, this.#spare]) {
      if (!link) continue;
      const { welcome } = link;
      const uplink = Math.min(link.unheard / UPLINK_BYTES_PER_MS, UPLINK_MS_MAX);
      if (welcome ? link.askedAt && now - link.askedAt >= PROBE_MS + uplink : now - link.startedAt >= CONNECT_MS_MAX) {
        this.#end(link, 1 /* GOING_AWAY */, lost("the server does not answer"));
      } else if (!welcome) {
        this.#beatIn(link.startedAt + CONNECT_MS_MAX - now);
      } else if (link !== this.link) {
        if (!this.#session.owedSince || now - this.link.startedAt > LEAVE_MS) {
          this.#spare = void 0;
          this.#drop(link, 0 /* NORMAL */);
        }
        this.#beatIn(100);
      } else {
        const { owedSince } = this.#session;
        if (owedSince && now - owedSince > ANSWER_MS && !link.unheard && !link.socket.bufferedAmount) {
          return this.restart(lost("the server does not answer"));
        }
        const silence = owedSince ? PROBE_AFTER_MS : 2 * welcome.heartbeatMs;
        if (now - link.heardAt >= silence) this.#ask(link);
        if (now - link.sentAt >= link.speakAfter) {
          this.#transmit(link, "PING", { wantsAnswer: false, nonce: 0 });
        }
        const next = Math.min(link.sentAt + link.speakAfter, link.askedAt ? now + 1e3 : link.heardAt + silence);
        this.#beatIn(Math.max(next - now, 100));
      }
    }
  }
};

// src/loader.ts
var PAGE = 50;
var GAP_MAX = [200, 50];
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
    const after = line.cursor;
    if (isShown && !chan.isLive) {
      const answer = await host.ask("SUBSCRIBE", { channel, after, epoch: host.epoch }, false);
      if (answer.name === "RESET") return this.#reset(chan, answer);
      chan.isLive = true;
      if (!chan.watchers) host.unsubscribe(chan);
      line.raise(answer.head, answer.messages);
      if (line.cursor === answer.head) line.messages = answer.messages;
      return true;
    }
    if (after < line.head) {
      if (line.head - after > GAP_MAX[isShown ? 0 : 1] || !line.events.length) {
        line.jump(Math.max(line.head - (isShown ? PAGE : 1), line.floor - 1));
      }
      return this.#gap(chan);
    }
    if ((isShown ? line.events.length < PAGE / 2 : !line.last) && line.hasOlder) return this.older(chan);
    return this.name(chan, line.events);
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
    const fields = { channel, after, epoch, limit, freshness: 1, atLeast: line.head, current: true };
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
  /** Loads a page of older events. Returns whether there are more. Calls during a call get the same answer. */
  older(chan) {
    chan.older ??= this.#older(chan).finally(() => chan.older = void 0);
    return chan.older;
  }
  async #older(chan) {
    const { line } = chan;
    const { before } = line;
    if (!line.hasOlder) return false;
    const events = [];
    for (let after = Math.max(before - PAGE, line.floor - 1); after < before; after = events.at(-1).seq) {
      const page = await this.#fetch(chan, after, before - after);
      if (page.name === "RESET") return this.#reset(chan, page);
      if (!page.first) return false;
      events.push(...eventsOf(page));
    }
    if (chan.line === line && line.before === before) line.events = [...events, ...line.events];
    this.#host.touch(chan);
    void this.run(chan);
    return line.hasOlder;
  }
  /** Looks up a page of senders who are not known, even if they have left. Returns false if all are known. */
  async name(chan, events) {
    const { names } = chan;
    const missing = [...events.map(({ from }) => from), ...chan.typing].filter((from) => !names.has(from));
    if (!missing.length) return false;
    const before = Math.min(...missing) - 1;
    await this.#page(chan, before, 2, Math.min(Math.max(...missing) - before, 200));
    names.set(before + 1, names.get(before + 1));
    return true;
  }
  members(chan) {
    return allMembers((after) => this.#page(chan, after, 0));
  }
  /** Asks for members with higher numbers, and remembers them. Only the app's own question, for `list` 0, expires. */
  async #page({ id: channel, names }, after, list2, limit = 200) {
    const page = await this.#host.ask("MEMBERS", { list: list2, channel, after, limit }, !list2);
    for (const { member, user } of page.members) names.set(member, user);
    return page;
  }
};

// src/sender.ts
var WINDOW_MAX = 16;
var SENDS_MAX = 1e3;
var OUTCOMES_MAX = 100;
var keyOf = ({ key }) => `s/${key}`;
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
      void this.#secure([send]);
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
  async #secure(sends) {
    const { meta, connection, store } = this.#host;
    const state = connection.welcome ? "saving" : "new";
    for (const send of sends) Object.assign(send, { id: meta.next++, state });
    const records = sends.map((send) => [keyOf(send), send]);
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
    void this.#secure(sends.filter(({ state }) => state === "new"));
  }
  /** Sends what is due, at most `places` messages. Returns when to call this again. */
  transmit(now, places) {
    const { connection } = this.#host;
    const { bodyMax, inflightMax } = connection.welcome;
    let next = Infinity;
    for (const chan of this.#channels) {
      const { id: channel, outbox } = chan;
      const window = Math.min(inflightMax, WINDOW_MAX);
      for (const publish of outbox.transmit(now, window, Math.min(places, connection.allowance))) {
        places--;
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
    if (send.type) this.discard(chan, send.key);
    else this.#host.store?.change(keyOf(send), send);
  }
  /** A send was stored, by its ACK or by the event itself. Returns the key of the message, if it is in the outbox. */
  stored(chan, id2, seq, time2, device2) {
    const send = chan.outbox.find(id2, device2);
    if (!send) return void 0;
    if (send.state !== "stored") {
      send.seq = seq;
      this.#finish(chan, send, { outcome: "stored", seq, time: time2 });
      this.#host.store?.change(keyOf(send), void 0);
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
    this.#host.store?.change(keyOf(send), void 0);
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

// src/engine.ts
var NIL = "0".repeat(32);
var LISTED_MAX = 100;
var SYNC_MS = 1e3;
var PLACES_FOR_SENDS = 16;
var RETRY_MS = 100;
var Engine = class {
  #loaded;
  /** Since when the server owes an answer and has not given any; 0 if it owes none. */
  owedSince = 0;
  store;
  emit;
  connection;
  #requests = new Requests();
  loader = new Loader(this);
  sender = new Sender(this);
  channels = /* @__PURE__ */ new Map();
  /** Channels whose snapshots are out of date. */
  #dirty = /* @__PURE__ */ new Set();
  meta = { next: 0, outcomes: [] };
  inbox = { cursor: 0, isSynced: false };
  /** The highest position in the list. */
  #moved = 0;
  #syncing = new Rounds();
  #isClosed = false;
  #state = { status: "connecting" };
  #wakeTimer;
  #syncTimer;
  constructor(options, store, emit) {
    this.store = store;
    this.emit = emit;
    this.connection = new Connection(options, this);
    this.#loaded = this.#start();
  }
  /** Continues from the store, then connects. */
  async #start() {
    const restore2 = await this.store?.load().catch(() => {
    });
    if (this.#isClosed) return;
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
    this.connection.close();
    this.#requests.fail(error);
    this.sender.close(error);
    this.#isClosed = true;
    for (const timer of [this.#wakeTimer, this.#syncTimer]) clearTimeout(timer);
    await this.store?.close(ownsStore);
  }
  /** Makes a call when the store is loaded. */
  async call(name, args) {
    await this.#loaded;
    return this[name](...args);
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
    chan.members ??= this.loader.members(chan).catch((error) => {
      chan.members = void 0;
      throw error;
    });
    return chan.members;
  }
  older(id2) {
    return this.loader.older(this.channel(id2));
  }
  send(id2, key, type, body, attributes2, time2) {
    return this.sender.send(this.channel(id2), key, type, body, attributes2, time2);
  }
  /** Removes a message that was not stored. */
  discard(channel, key) {
    this.sender.discard(this.channel(channel), key);
  }
  /** More or fewer screens show the channel. */
  watch(id2, change2) {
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
  }
  welcome({ user, device: device2, timeMs, epoch }) {
    const meta = this.meta;
    if (meta.user && meta.user !== user) {
      return this.connection.close("the store belongs to another user");
    }
    if (!meta.user) this.emit("user", meta.user = user);
    meta.device = device2;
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
        else if (this.channel(frame.channel).isLive) this.#heard(this.channel(frame.channel), frame.head);
        else void this.#sync();
        break;
      case "READ_UPDATE":
        this.list(frame);
        break;
      case "ERROR":
        if (frame.rule === 2 /* Reauthenticate */ && frame.scope) {
          return this.connection.restart({ ...frame, reason: frame.detail });
        }
        if (frame.scope === 2) {
          this.owedSince = 0;
          this.sender.refused(this.channel(frame.channel), frame);
        } else this.#answered(frame);
        break;
      case "RESET":
        if (frame.about !== 2) this.#answered(frame);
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
  /** Sends everything that is due and has a place (W-LIM-3), and sets the timer for the rest. */
  pump() {
    if (this.#isClosed) return;
    const now = Date.now();
    const { welcome, allowance } = this.connection;
    let next = this.#requests.expire(now);
    if (welcome) {
      const places = welcome.requestsMax - this.#requests.open - this.sender.inFlight;
      const forRequests = Math.min(places - PLACES_FOR_SENDS, allowance - welcome.burst / 2);
      const send = (name, fields) => this.connection.send(name, fields);
      const requestAt = this.#requests.transmit(now, forRequests, send);
      const sendAt = this.sender.transmit(now, places);
      next = Math.min(next, Math.max(Math.min(requestAt, sendAt), now + RETRY_MS));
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
  add(chan, events) {
    for (const event of events) for (const next of chan.line.offer(event)) this.added(chan, next);
    this.touch(chan);
  }
  /** Takes an event that is new and next. */
  added(chan, event) {
    const { origin: origin2, user, seq, body } = event;
    if (seq === chan.line.head) this.#moved = Math.max(this.#moved, chan.moved = (chan.line.last ?? event).time);
    if (user) {
      chan.names.set(new DataView(body.buffer).getUint32(16), user);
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
  remove(chan) {
    this.unsubscribe(chan);
    chan.line = new Timeline();
    chan.moved = 0;
    chan.members = void 0;
    this.touch(chan);
  }
  /** Loads what is missing in the channel. */
  load(chan) {
    return this.loader.run(chan);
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
    this.#heard(chan, answer.head);
    void this.#sync(true);
    return chan.id;
  }
  /** The user's channel has events up to `head`. */
  #heard(chan, head) {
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
    if (row2.state & 1) return this.remove(chan);
    chan.class = row2.class;
    chan.peer = row2.peer;
    this.#raise(chan, row2.head, row2.messages);
  }
  /** Loads what is missing on screens and in the upper part of the list, the most recent channels first. */
  #loadAll() {
    const sorted = [...this.channels.values()].sort(byActivity);
    for (const [at, chan] of sorted.entries()) {
      if (chan.watchers || chan.moved && at < LISTED_MAX) this.load(chan);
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
      while (await this.#syncPage()) ;
      if (!this.inbox.isSynced) {
        this.inbox.isSynced = true;
        this.flush();
        this.emit("state", this.#state);
      }
      if (!this.#isClosed) await pause();
    });
  }
  /** The inbox has more than a page, which ends at `cursor`. Chats list its newest channels first. */
  async lookAhead(_cursor) {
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
    if (more) await this.lookAhead(cursor);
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
  /** Emits what has changed. Returns the channels in the list. */
  flush() {
    for (const chan of this.#dirty) {
      nameSenders(chan, this.meta.user);
      const info = this.info(chan);
      const before = chan.info;
      if (!before || Object.entries(info).some(([key, value]) => value !== before[key])) chan.info = info;
      if (chan.watchers) this.emit(chan.id, this.snapshot(chan));
    }
    this.#dirty.clear();
    const listed2 = [...this.channels.values()].filter(({ moved }) => moved).sort(byActivity);
    this.emit("channels", listed2.map(({ info }) => info));
    return listed2;
  }
  /** The row for the channel list. Chats add to this and to the snapshot. */
  info(chan) {
    return infoOf(chan);
  }
  snapshot(chan) {
    return snapshotOf(chan);
  }
};
var byActivity = (a, b) => b.moved - a.moved;

// src/first-screen.ts
var CHANNELS = 50;
var HISTORY_BYTES = 32e3;
var EVENT_BYTES = 48;
var WAIT_MS = 1e4;
var FirstScreen = class {
  #engine;
  /** The epoch and the position in the inbox up to which the newest channels are known. */
  #epoch;
  #ahead = 0;
  /** The next position in the list below them. */
  #place = 0;
  #timer;
  constructor(engine) {
    this.#engine = engine;
  }
  /** Loads it, unless the newest channels are known at least up to `cursor`. */
  async load(cursor) {
    const engine = this.#engine;
    if (this.#isKnown(cursor)) return;
    const fields = { newest: true, after: 0, epoch: 0, limit: CHANNELS };
    const answer = await engine.ask("SYNC", fields, false).catch(() => {
    });
    if (!answer) return;
    let place = 1;
    for (const { moved } of engine.channels.values()) place = Math.max(place, moved + 1);
    const { entries } = answer;
    for (const row2 of entries.reverse()) engine.list(row2);
    this.#epoch = engine.epoch;
    this.#ahead = Math.max(...entries.map(({ userSeq }) => userSeq));
    this.#place = place;
    engine.flush();
    engine.emit("state", { status: "online" });
    const wait = new Promise((resolve) => this.#timer = setTimeout(resolve, WAIT_MS));
    await Promise.race([this.#fill(entries.reverse().map(({ channel }) => engine.channel(channel))), wait]);
    clearTimeout(this.#timer);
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

// src/marks.ts
var NEXT_MS = 1e3;
var REPEAT_MS = 5e3;
var ARRIVAL_MS = 500;
var ARRIVALS_MS = 100;
var markOf = (chan) => chan.mark ??= { seq: 0, messages: 0, shown: 0, unread: 0, mentions: 0, counted: 0, userSeq: 0, state: 0, mutedUntil: 0 };
function unreadIn(chan, user) {
  const { unread, mentions, counted } = markOf(chan);
  const others = chan.line.events.filter(({ seq, own }) => !own && seq > counted);
  const isUser = (member) => !member || chan.names.get(member) === user;
  const mentioning = others.filter(({ attributes: attributes2 }) => numbersIn(attributes2, 4 /* Mentions */).some(isUser));
  return { unread: unread + messagesIn(others), mentions: mentions + messagesIn(mentioning) };
}
function countThrough(line, seq) {
  if (seq >= line.counted) return [line.counted, line.count];
  const through = line.events.filter((event) => event.seq <= seq);
  return [through.at(-1)?.seq ?? 0, line.messages - messagesIn(line.events.slice(through.length))];
}
function follow(mark, row2) {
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

// src/reactions.ts
var applyAny = (events, change2) => change2.type === 5 /* Reaction */ ? apply(events, change2, withReaction) : apply(events, change2);
function withReaction(message, { own = true, body }) {
  const emoji2 = decodeText(body.subarray(1));
  return { ...message, reactions: react(message.reactions, emoji2, body[0] === 1, own) };
}
var plain = (emoji2) => emoji2.replace(/[\ufe0e\ufe0f]/g, "");
function react(reactions, emoji2, isAdded, own) {
  const before = reactions.find((reaction) => plain(reaction.emoji) === plain(emoji2)) ?? { emoji: emoji2, count: 0, own: false };
  if (own && before.own === isAdded) return reactions;
  const after = { ...before, count: before.count + (isAdded ? 1 : -1), own: own ? isAdded : before.own };
  const all = before.count ? reactions : [...reactions, before];
  return all.map((reaction) => reaction === before ? after : reaction).filter(({ count }) => count > 0);
}

// src/chat-engine.ts
var ChatEngine = class extends Engine {
  #marks = new Marks();
  #activity = new Activity(this);
  #first = new FirstScreen(this);
  #markTimer;
  async close(ownsStore = true) {
    clearTimeout(this.#markTimer);
    this.#activity.close();
    this.#first.close();
    await super.close(ownsStore);
  }
  // Calls
  send(id2, key, type, body, attributes2, time2) {
    if (!type) this.#activity.sent(this.channel(id2));
    return super.send(id2, key, type, body, attributes2, time2);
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
  /** The member numbers of these users. Those who are not members are missing. */
  async numbersOf(id2, users) {
    const { names } = this.channel(id2);
    const found = () => [...names].flatMap(([member, name]) => users.includes(name) ? member : []);
    if (found().length < users.length) await this.members(id2).catch(() => {
    });
    return found().sort((a, b) => a - b);
  }
  /** Pinned messages (0), a thread (1) or the events since a time (2), as they are now. */
  async listed(channel, selection, fields) {
    const page = await this.ask("LIST", { channel, selection, limit: 50, ...fields });
    return { more: page.more, events: await this.#named(channel, currentOf(page.events, page)) };
  }
  /** Up to 100 events after this one. */
  async history(channel, after) {
    const page = await this.ask("FETCH", { channel, after, epoch: this.epoch, limit: 100, freshness: 2, current: true });
    if (page.name !== "RESET") return this.#named(channel, eventsOf(page));
    return after < page.floor - 1 ? this.history(channel, page.floor - 1) : [];
  }
  /** Fills in who sent the events. */
  async #named(id2, events) {
    const chan = this.channel(id2);
    while (await this.loader.name(chan, events).catch(() => {
    })) ;
    return events.map((event) => ({ ...event, sender: chan.names.get(event.from) }));
  }
  setInvisible(isInvisible) {
    this.#activity.setInvisible(isInvisible);
    this.flush();
  }
  watch(id2, change2) {
    if (!id2.startsWith(PRESENCE)) return super.watch(id2, change2);
    this.#activity.watch(id2, change2);
    this.flush();
  }
  // For the connection
  welcome(welcome) {
    for (const chan of this.channels.values()) this.#marks.add(chan);
    super.welcome(welcome);
  }
  frame(frame) {
    if (!this.#activity.take(frame)) super.frame(frame);
  }
  pump() {
    super.pump();
    clearTimeout(this.#markTimer);
    if (!this.connection.welcome) return;
    const now = Date.now();
    const next = this.#marks.transmit(now, (fields) => this.connection.send("READ", fields));
    if (next < Infinity) this.#markTimer = setTimeout(() => this.pump(), next - now);
  }
  // Channels
  lookAhead(cursor) {
    return this.#first.load(cursor);
  }
  added(chan, event) {
    if (event.kind === "message") chan.typing = chan.typing.filter((member) => member !== event.from);
    if (!event.own) this.#marks.arrived(chan);
    if (event.thread) {
      chan.line.events = chan.line.events.map(
        (first) => first.seq === event.thread && event.seq > first.asOf ? { ...first, replies: first.replies + 1 } : first
      );
    }
    if (event.type === 7) chan.members = void 0;
    if (event.type === 5 /* Reaction */) chan.line.events = applyAny(chan.line.events, event);
    super.added(chan, event);
    if (markOf(chan).state & 1) chan.moved = 0;
  }
  list(row2) {
    const chan = this.channel(row2.channel);
    follow(markOf(chan), row2);
    const { moved } = chan;
    super.list(row2);
    if (row2.state & 1 && row2.peer) markOf(chan).state = 1;
    if (chan.moved > moved) this.#first.place(chan, moved, row2.userSeq);
  }
  remove(chan) {
    delete chan.mark;
    super.remove(chan);
  }
  // Snapshots
  flush() {
    const listed2 = super.flush();
    this.#activity.update(listed2);
    return listed2;
  }
  info(chan) {
    const mark = markOf(chan);
    const isLarge = !!(mark.state & 32);
    const unread = unreadIn(chan, this.meta.user);
    return { ...super.info(chan), last: chan.line.last, isLarge, ...unread, ...flagsOf(mark), ...consentOf(mark) };
  }
  snapshot(chan) {
    const snapshot = super.snapshot(chan);
    const changes = chan.outbox.sends.filter(({ type, hidden }) => type && !hidden);
    const seen = (at) => new Map([...chan.seen ?? []].flatMap(([member, marks]) => {
      const name = chan.names.get(member);
      return name && name !== this.meta.user ? [[name, marks[at]]] : [];
    }));
    return {
      ...snapshot,
      events: changes.reduce(applyAny, chan.line.events),
      // changes show before the server has them
      typing: chan.typing.flatMap((member) => chan.names.get(member) ?? []).filter((name) => name !== this.meta.user),
      readers: seen(0),
      receivers: seen(1)
    };
  }
};

// src/client.ts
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
var ChannelView = class {
  /** The row while the channel is not in the list. */
  unlisted;
  info;
  events;
  id;
  call;
  constructor(id2, call) {
    this.id = id2;
    this.call = call;
    this.unlisted = infoOf(newChannel(id2));
    this.info = new Source(this.unlisted);
    this.events = new Source(
      { events: [], pending: [], hasOlder: false, loading: true },
      (change2) => void call("watch", id2, change2)
    );
  }
  older() {
    return this.call("older", this.id);
  }
  send(content, { attributes: attributes2 = /* @__PURE__ */ new Map(), replyTo } = {}) {
    const reply = replyTo ? [attributeOf(3 /* ReplyTo */, replyTo)] : [];
    return this.publish(0 /* Message */, content, [...attributes2, ...reply]);
  }
  publish(kind2, content, attributes2) {
    const body = typeof content === "string" ? encodeText(content) : content.slice();
    const key = `p${randomHex(8)}`;
    return this.call("send", this.id, key, kind2, body, new Map(attributes2), Date.now()).catch((error) => ({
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
  members() {
    return this.call("members", this.id);
  }
  async add(user) {
    await this.call("join", this.id, user);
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
  user;
  #known = /* @__PURE__ */ new Map();
  #view;
  #backend;
  call = (name, ...args) => this.#backend.call(name, args);
  constructor(options, engine, view) {
    this.#view = view;
    const store = options.store;
    const start = (emit) => new engine(options, store, emit);
    const take = (key, value) => this.take(key, value);
    this.#backend = store?.share?.(start, take) ?? start(take);
    globalThis.addEventListener?.("online", this.#wake);
    globalThis.addEventListener?.("pageshow", this.#wake);
    globalThis.document?.addEventListener("visibilitychange", this.#wake);
  }
  /** The network is back, or someone looks at the page: do not wait for a timer. */
  #wake = () => {
    const { status: status2 } = this.state.snapshot;
    const isFinal = status2 === "signed-out" || status2 === "closed";
    if (!isFinal && globalThis.document?.visibilityState !== "hidden") this.reconnect();
  };
  /** Takes a snapshot from the engine. */
  take(key, value) {
    if (key === "state") this.state.set(value);
    else if (key === "user") this.user = value;
    else if (key !== "channels") this.#known.get(key)?.events.set(value);
    else {
      const { snapshot } = this.channels;
      if (value.length === snapshot.length && snapshot.every((row2, at) => row2 === value[at])) return;
      this.channels.set(value);
      const rows = new Map(value.map((row2) => [row2.id, row2]));
      for (const [id2, { info, unlisted }] of this.#known) {
        const row2 = rows.get(id2) ?? unlisted;
        if (row2 !== info.snapshot) info.set(row2);
      }
    }
  }
  channel(id2) {
    let channel = this.#known.get(id2);
    if (!channel) {
      this.#known.set(id2, channel = new this.#view(id2, this.call));
      const row2 = this.channels.snapshot.find((row3) => row3.id === id2);
      if (row2) channel.info.set(row2);
    }
    return channel;
  }
  async open(user) {
    return this.channel(await this.call("open", user));
  }
  async create(members, options) {
    const id2 = `0${randomHex(16).slice(1)}`;
    return this.channel(await this.call("create", id2, members, options?.class ?? "group"));
  }
  async join(id2) {
    return this.channel(await this.call("join", id2));
  }
  reconnect() {
    void this.call("reconnect");
  }
  async close() {
    globalThis.removeEventListener?.("online", this.#wake);
    globalThis.removeEventListener?.("pageshow", this.#wake);
    globalThis.document?.removeEventListener("visibilitychange", this.#wake);
    await this.#backend.close();
  }
};

// src/settings.ts
var ROLES = ["member", "owner", "admin", "reader"];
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
var KEYS = Object.keys(DEFAULTS);
function read2(values) {
  const found = {};
  KEYS.forEach((key, at) => {
    const value = values.get(at + 1);
    if (!value) return;
    const read4 = at < 3 ? decodeText(value) : at < 7 ? ROLES[value[0]] : value[0] && (at > 7 || new Reader(value).varint());
    found[key] = read4 || DEFAULTS[key];
  });
  return found;
}
var settingsOf = (values) => ({ ...DEFAULTS, ...read2(values) });
function writeSettings(changes) {
  const values = /* @__PURE__ */ new Map();
  KEYS.forEach((key, at) => {
    const value = changes[key];
    if (value === void 0) return;
    const writer = new Writer();
    if (at < 3) writer.put(encodeText(value));
    else writer.varint(at < 7 ? ROLES.indexOf(value) : +value);
    values.set(at + 1, writer.done());
  });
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
  if (type === 6) {
    const writer = new Writer();
    writer.varint(body.length);
    writer.put(body);
    return { kind: "settings", changes: read2(numbered.read(new Reader(writer.done()), 0)) };
  }
  if (type === 8 /* Pin */) {
    return { kind: "pin", seq: numberIn(attributes2, 1 /* Target */), isPinned: body[0] === 1 };
  }
  if (type !== 7) return void 0;
  const reader = new Reader(body);
  const user = toHex(reader.take(16));
  reader.take(4);
  const [role2 = "reader", restriction, until] = [ROLES[reader.uint(1)], reader.uint(1), reader.uint(6)];
  return { kind: "role", user, role: role2, mutedUntil: restriction === 1 ? until : 0, bannedUntil: restriction === 2 ? until : 0 };
}

// src/wire/chat-frames.ts
var listed = {
  read: (r) => ({ seq: r.varint(), ...flagged(pageEvent).read(r, 0) }),
  write(w, v) {
    w.varint(v.seq);
    flagged(pageEvent).write(w, v);
  }
};
var status = oneOf(["unknown", "online", "offline"], "unknown");
var CHAT_LAYOUTS = {
  READ: layout(5, 1, { received: flag(1), channel: id, seq: varint, messages: varint }),
  TYPING: layout(6, 1, { stopped: flag(1), channel: id }),
  PRESENCE: layout(24, 1, { invisible: flag(1), request: varint, users: list(200, id) }),
  DESCRIBE: layout(25, 0, { request: varint, channel: id }),
  CONFIGURE: layout(26, 0, { request: varint, channel: id, settings: numbered }),
  /** `measure`: 0 gives a role, 1 mutes, 2 bans. */
  MODERATE: layout(27, 3, {
    measure: bits(3, 2),
    request: varint,
    channel: id,
    user: id,
    role: when(1, role),
    until: when(6, time)
  }),
  SETTINGS: layout(89, 0, {
    request: varint,
    channel: id,
    class: channelClass,
    head: varint,
    member: varint32,
    role,
    until: time,
    settings: numbered
  }),
  FLAG: layout(28, 0, { request: varint, channel: id, flag: byte, value: varint }),
  ONLINE: layout(36, 0, { request: varint, channel: id, users: list(1e3, id) }),
  ONLINE_LIST: layout(100, 0, { request: varint, states: list(1e3, struct({ status, lastActiveAt: time })) }),
  TYPING_UPDATE: layout(72, 0, { channel: id, members: list(16, varint32) }),
  FLAGGED: layout(92, 0, { request: varint }),
  MENTIONS: layout(29, 0, { request: varint, before: varint, limit: varint16 }),
  MENTIONS_PAGE: layout(93, 1, {
    more: flag(1),
    request: varint,
    mentions: list(200, struct({ number: varint, channel: id, seq: varint }))
  }),
  SEEN_BY: layout(94, 0, { channel: id, marks: list(100, struct({ member: varint32, read: varint, received: varint })) }),
  /** `selection`: 0 lists pinned messages, 1 a thread, 2 all events since a time. */
  LIST: layout(32, 3, {
    selection: bits(3, 2),
    request: varint,
    channel: id,
    limit: varint16,
    before: when(3, varint),
    first: when(2, varint),
    since: when(4, time)
  }),
  LISTED: layout(96, 1, {
    more: flag(1),
    request: varint,
    channel: id,
    head: varint,
    events: list(50, listed),
    changes: list(50, change)
  }),
  PRESENCE_UPDATE: layout(88, 1, {
    change: flag(1),
    request: when(1, varint),
    users: list(200, struct({
      user: id,
      status,
      lastActiveAt: time
    }))
  })
};

// src/chat-client.ts
var FOR_GOOD = 2 ** 48 - 1;
var ChatChannel = class extends ChannelView {
  constructor(id2, call) {
    super(id2, call);
    this.info.snapshot = this.unlisted = {
      ...this.unlisted,
      isLarge: false,
      unread: 0,
      mentions: 0,
      ...flagsOf({ state: 0, mutedUntil: 0 }),
      ...consentOf({ state: 0 })
    };
    this.events.snapshot = { ...this.events.snapshot, typing: [], readers: /* @__PURE__ */ new Map() };
  }
  async send(content, { mentions = [], thread, ...options } = {}) {
    const attributes2 = new Map(options.attributes);
    if (thread) attributes2.set(...attributeOf(2 /* Thread */, thread));
    if (mentions.length) {
      const members = mentions === "everyone" ? [0] : await this.call("numbersOf", this.id, mentions);
      if (members.length) attributes2.set(...attributeOf(4 /* Mentions */, ...members));
    }
    return super.send(content, { ...options, attributes: attributes2 });
  }
  edit(seq, content) {
    return this.#change(3 /* Edit */, seq, content);
  }
  delete(seq) {
    return this.#change(4 /* Delete */, seq, "");
  }
  react(seq, emoji2, isAdded = true) {
    return this.#change(5 /* Reaction */, seq, (isAdded ? "" : "\0") + emoji2);
  }
  pin(seq, isPinned = true) {
    return this.#change(8 /* Pin */, seq, isPinned ? "" : "\0");
  }
  async pins() {
    const found = [];
    for (let more = true; more; ) {
      const page = await this.call("listed", this.id, 0, { before: found.at(-1)?.seq ?? 0 });
      found.push(...page.events);
      more = page.more;
    }
    return found.reverse();
  }
  async thread(first, before = 0) {
    return [...(await this.call("listed", this.id, 1, { first, before })).events].reverse();
  }
  async history(from) {
    if ("after" in from) return this.call("history", this.id, Math.max(from.after, 0));
    return (await this.call("listed", this.id, 2, from)).events;
  }
  async #change(kind2, seq, content) {
    const result = await this.publish(kind2, content, [attributeOf(1 /* Target */, seq)]);
    if (result.outcome !== "stored" && result.error.code !== "unchanged") throw thrown(result.error);
  }
  async settings() {
    const { settings, role: role2, until } = await this.#ask("DESCRIBE");
    return { ...settingsOf(settings), role: role2, mutedUntil: until };
  }
  async configure(changes) {
    await this.#ask("CONFIGURE", { settings: writeSettings(changes) });
  }
  async setRole(user, role2) {
    await this.#ask("MODERATE", { user, measure: 0, role: role2 });
  }
  async mute(user, until = FOR_GOOD) {
    await this.#ask("MODERATE", { user, measure: 1, until });
  }
  async ban(user, until = FOR_GOOD) {
    await this.#ask("MODERATE", { user, measure: 2, until });
  }
  banned() {
    return allMembers((after) => this.#ask("MEMBERS", { list: 1, after, limit: 200 }));
  }
  async online(users) {
    const { states } = await this.#ask("ONLINE", { users });
    return withStates([], states.map((state, at) => ({ ...state, user: users[at] })));
  }
  #ask(name, fields = {}) {
    return this.call("ask", name, { channel: this.id, ...fields });
  }
  typing(isTyping = true) {
    void this.call("typing", this.id, isTyping);
  }
  markRead(seq) {
    void this.call("markRead", this.id, seq);
  }
  async setFlags(flags) {
    await Promise.all(flagChanges(flags).map((change2) => this.#ask("FLAG", change2)));
  }
  async accept() {
    await this.#ask("FLAG", { flag: ACCEPTED_FLAG, value: 1 });
  }
  async decline() {
    await this.#ask("FLAG", { flag: ACCEPTED_FLAG, value: 0 });
  }
};
var ChatClient = class extends ClientView {
  presence = new Source(
    /* @__PURE__ */ new Map(),
    (change2) => void this.call("watch", PRESENCE, change2)
  );
  /** The same states, for listeners that do not want the most recent people watched. */
  states = new Source(/* @__PURE__ */ new Map());
  invisible = new Source(false);
  constructor(options) {
    const current = { ...options };
    super(current, ChatEngine, ChatChannel);
    this.invisible.snapshot = !!options.invisible;
    this.invisible.subscribe(() => current.invisible = this.invisible.snapshot);
    if (options.invisible) this.setInvisible(true);
  }
  setInvisible(isInvisible) {
    this.call("setInvisible", isInvisible).catch(() => {
    });
  }
  async mentions(before = 0) {
    return (await this.call("ask", "MENTIONS", { before, limit: 50 })).mentions;
  }
  take(key, value) {
    if (key === PRESENCE) for (const view of [this.presence, this.states]) view.set(value);
    else if (key === INVISIBLE) this.invisible.set(value);
    else super.take(key, value);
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
function connect(options) {
  addLayouts(CHAT_LAYOUTS);
  return new ChatClient(options);
}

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
async function* follow2(client, id2, { after, signal }) {
  const channel = client.channel(id2);
  let [wasListed, isOver] = [false, false];
  let wake = () => {
  };
  const check2 = () => {
    const { status: status2 } = client.state.snapshot;
    const isListed = channel.info.snapshot.head > 0;
    isOver ||= signal?.aborted || status2 === "closed" || status2 === "signed-out" || wasListed && !isListed;
    wasListed = isListed;
    wake();
  };
  const ends = [client.state, channel.info, channel.events].map((view) => view.subscribe(check2));
  signal?.addEventListener("abort", check2);
  check2();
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
    signal?.removeEventListener("abort", check2);
    for (const end of ends) end();
  }
}
async function eventsAfter(channel, after) {
  const { events } = channel.events.snapshot;
  const at = after + 1 - (events[0]?.seq ?? 0);
  return at < 0 ? channel.history({ after }) : events.slice(at);
}

// src/database.ts
var TABLE = "records";
var FORMAT = 3;
var RETIRED = 2 ** 30;
var nameOf = (device2) => `throng-${device2}`;
var settled = (request) => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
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
  return { ...send, type: send.type ?? 0, state: send.error || !tried ? send.state : "ready", tried, hidden: false };
}

// src/tabs.ts
var SHARED = ["user", "state", "channels", "invisible"];
var ANSWER_MS2 = 5e3;
var Tabs = class {
  #tab = Math.random().toString(36).slice(2);
  #radio;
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
    this.#radio = new BroadcastChannel(name);
    this.#radio.onmessage = ({ data }) => this.#receive(data);
    void this.#hold(`${name}-${this.#tab}`, {}, this.#look);
    void this.#queue();
    globalThis.document?.addEventListener("visibilitychange", this.#look);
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
    globalThis.document?.removeEventListener("visibilitychange", this.#look);
    clearTimeout(this.#timer);
    const engine = this.#engine;
    this.#engine = void 0;
    for (const { reject } of this.#calls.values()) reject(thrown(failure("closed", "the client was closed", "give up")));
    this.#calls.clear();
    await engine?.close();
    this.#leader = "";
    this.#end.abort();
    this.#radio.close();
    this.#emit("state", { status: "closed", reason: "the client was closed" });
  }
  #post(message) {
    this.#radio.postMessage(message);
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
    this.#look();
    void this.#queue();
  }
  #lead() {
    clearTimeout(this.#timer);
    this.#leader = `${this.#tab}/${++this.#leads}`;
    const engine = this.#start((key, value) => {
      if (engine !== this.#engine) return;
      this.#emit(key, value);
      if (SHARED.includes(key)) this.#shared.set(key, value);
      if (this.#others.size) this.#post({ type: "emit", key, value });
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
      this.#emit(message.key, message.value);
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
      this.#meet(engine, message.tab);
      this.#post({ type: "lead", leader: this.#leader, tab: message.tab });
      for (const [key, value] of this.#shared) this.#post({ type: "emit", key, value });
    } else if (message.type === "call") {
      const { tab, number: number2, name, args } = message;
      if (name === "watch") this.#watch(this.#meet(engine, tab), args);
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
  #meet(engine, tab) {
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
  #look = () => {
    clearTimeout(this.#timer);
    if (this.#engine || this.#end.signal.aborted) return;
    this.#post({ type: "hello", tab: this.#tab });
    if (globalThis.document?.visibilityState === "hidden") return;
    this.#timer = setTimeout(() => void this.#queue(true), ANSWER_MS2);
  };
};

// src/browser-store.ts
async function read3(database) {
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
    const records = await read3(this.#database);
    for (const device2 of this.#before) {
      const note = `from/${device2}`;
      const isTaken = records.has(note) || await this.#adopt(device2, note).catch(() => false);
      if (isTaken) indexedDB.deleteDatabase(nameOf(device2));
    }
    return read3(this.#database);
  }
  /**
   * Takes over the unsent messages of an earlier device. The note prevents that a crash before their deletion there
   * sends them twice.
   */
  async #adopt(device2, note) {
    const database = await open(device2, RETIRED);
    const entries = inherit(await read3(database));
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

// src/signed-out.ts
var SignedOut = class extends Error {
  // The package's entry points are bundled separately, so the name identifies the class, not `instanceof`.
  name = "SignedOut";
};

// src/index.ts
var browserStore2 = browserStore;

// src/chat.ts
var noticeOf2 = noticeOf;
var presenceOf2 = presenceOf;
var connect2 = connect;
export {
  SignedOut,
  browserStore2 as browserStore,
  connect2 as connect,
  follow2 as follow,
  historyAround,
  noticeOf2 as noticeOf,
  presenceOf2 as presenceOf
};
