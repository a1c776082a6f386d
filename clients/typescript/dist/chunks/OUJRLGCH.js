import {
  ROLES,
  bitsOf
} from "./NYGN4DTP.js";
import {
  Reader,
  Writer,
  check,
  encodeText,
  fromHex,
  toHex,
  varints
} from "./ZEZED7CE.js";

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
var variant = (last) => bits(3 /* Variant */, last);
var when = (variants, field) => ({
  read: (r, flags) => variants.includes(flags & 3 /* Variant */) ? field.read(r, flags) : void 0,
  write: (w, v) => void (variants.includes(w.flags & 3 /* Variant */) && field.write(w, v))
});
var optional = (mask, field) => ({
  mask,
  read: (r, flags) => flags & mask ? field.read(r, 0) : void 0,
  write(w, v) {
    if (v === void 0) return;
    w.flags |= mask;
    field.write(w, v);
  }
});
var flagged = (before, inner) => ({
  read: (r) => ({ ...before.read(r, 0), ...inner.read(r, r.uint(1)) }),
  write(w, v) {
    before.write(w, v);
    const content = new Writer();
    inner.write(content, v);
    w.uint(1, content.flags);
    w.put(content.done());
  }
});

// src/wire/frames.ts
var kind = {
  mask: 7 /* Kind */,
  read(r, flags) {
    if ((flags & 7 /* Kind */) < 7 /* Kind */) return flags & 7 /* Kind */;
    const value = r.uint(1);
    check(value >= 7 /* Kind */);
    return value;
  },
  write(w, v) {
    w.flags |= Math.min(v, 7 /* Kind */);
    if (v >= 7 /* Kind */) w.uint(1, v);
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
  mask: 8 /* HasAttributes */,
  read(r, flags) {
    if (!(flags & 8 /* HasAttributes */)) return /* @__PURE__ */ new Map();
    const found = numbered.read(r, 0);
    check(found.size);
    return found;
  },
  write(w, v) {
    if (!v.size) return;
    w.flags |= 8 /* HasAttributes */;
    numbered.write(w, v);
  }
};
var origin = optional(16, struct({ device, clientMsgId: wide }));
var rule = bits(12, 3 /* GiveUp */);
var role = oneOf(ROLES, "reader");
var channelClass = oneOf(["direct", "group", "open"], "open");
var presence = { status: oneOf(["unknown", "online", "offline"], "unknown"), lastActiveAt: time };
var eventFields = struct({ kind, sender: varint32, ts: time, origin, attributes, body: bytes() });
var pageEvent = flagged(struct({}), eventFields);
var listedEvent = flagged(struct({ seq: varint }), eventFields);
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
  replies: varint,
  replyMentions: varint,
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
  SUBSCRIBE: layout(18, { digests: flag(1), request: varint, channel: id, after: varint, epoch: varint }),
  CREATE: layout(19, { request: varint, channel: id, class: channelClass, members: list(200, id) }),
  OPEN: layout(20, { encrypted: flag(1), request: varint, peer: id }),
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
  LAGGED: layout(68, { all: flag(1), channel: when([0], id), head: when([0], varint), userSeq: when([1], varint) }),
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
    request: when([0], varint),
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
var summaryLayouts = () => ({
  DIGEST: layout(74, {
    channel: id,
    after: varint,
    last: varint,
    tallies: list(200, struct({ seq: varint, target: varint, emoji, count: varint32, own: oneOf(["none", "added", "removed"]) }))
  }),
  AUDIENCE: layout(75, { channel: id, members: varint32, online: varint32, reads: list(32, struct({ seq: varint, count: varint32 })) })
});
var ANSWERS = {};
var BY_TYPE = new Map(Object.entries(LAYOUTS).map(([name, { type }]) => [type, name]));
function add(layouts, answers) {
  Object.assign(ANSWERS, answers);
  for (const [name, { type }] of Object.entries(Object.assign(LAYOUTS, layouts))) BY_TYPE.set(type, name);
}
var addSummaries = () => add(summaryLayouts());
function isAnswer(frame, request) {
  if (frame.name === "RESET") return frame.about === (request === "SYNC" ? 1 /* Inbox */ : 0 /* Channel */);
  return frame.name === "ERROR" || frame.name === (ANSWERS[request] ?? BY_TYPE.get(LAYOUTS[request].type + 64) ?? "CHANNEL");
}
function encode(name, fields) {
  const shape = LAYOUTS[name];
  const content = new Writer();
  shape.write(content, fields);
  const payload = content.done();
  return Uint8Array.from([...varints(payload.length + 2), shape.type, content.flags, ...payload]);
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
  if (flags & 128 /* Extension */) reader.take(reader.varint());
  return [type, flags & ~128 /* Extension */];
}
function decode(payload, reader = new Reader(payload)) {
  const [type, flags] = begin(reader);
  const name = BY_TYPE.get(type);
  return name && { name, ...LAYOUTS[name].read(reader, flags) };
}

export {
  struct,
  layout,
  varint,
  varint32,
  wide,
  id,
  device,
  bytes,
  text,
  oneOf,
  list,
  flag,
  numbered,
  add,
  addSummaries,
  isAnswer,
  encode,
  split,
  decode
};
