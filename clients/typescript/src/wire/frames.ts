/** The frames of SPEC §6 to §14. Names and numbers are those of the specification. */

import { Reader, WireError, Writer, check, type Wide } from "./bytes.js";
import type { CHAT_LAYOUTS } from "./chat-frames.js";
import { Code } from "./codes.js";
import {
  bits, byte, bytes, device, emoji, flag, id, layout, list, oneOf, optional, rest, struct, text, time, varint, varint16,
  varint32, when, wide, type Field, type Layout, type Values,
} from "./fields.js";

export type Attributes = ReadonlyMap<number, Uint8Array>;

const EXTENSION = 0x80;

/** The kind of an event: in the flags if it is below 7 (W-EV-1). */
const kind: Field<number> = {
  read(r, flags) {
    if ((flags & 7) < 7) return flags & 7;
    const value = r.uint(1);
    check(value >= 7);
    return value;
  },
  write(w, v) {
    w.flags |= Math.min(v, 7);
    if (v >= 7) w.uint(1, v);
  },
};

/** Values with rising numbers (W-ATT-1). */
export const numbered: Field<Attributes> = {
  read(r) {
    const found = new Map<number, Uint8Array>();
    const block = new Reader(r.take(r.count(1024)));
    for (let last = -1; block.left; ) {
      const number = block.varint(0xffff);
      check(number > last);
      found.set((last = number), block.take(block.varint()).slice());
    }
    return found;
  },
  write(w, v) {
    const block = new Writer();
    for (const [number, value] of [...v].sort(([a], [b]) => a - b)) {
      block.varint(number);
      block.varint(value.length);
      block.put(value);
    }
    bytes().write(w, block.done());
  },
};

/** Attributes, with flag 0x08 if there are any. */
const attributes: Field<Attributes> = {
  read(r, flags) {
    if (!(flags & 8)) return new Map();
    const found = numbered.read(r, 0);
    check(found.size);
    return found;
  },
  write(w, v) {
    if (!v.size) return;
    w.flags |= 8;
    numbered.write(w, v);
  },
};

const origin = optional(0x10, struct({ device, clientMsgId: wide }));
const rule = bits(0x0c);
/** *Reader* is the role with the fewest rights (W-MEM-2). */
export const role = oneOf(["member", "owner", "admin", "reader"], "reader");
/** *Open* is the class that promises least about who can read (W-CH-8). */
export const channelClass = oneOf(["direct", "group", "open"], "open");

/** An event in a PAGE has its own flags. */
export const pageEvent = layout(0, 0x1f, { kind, sender: varint32, ts: time, origin, attributes, body: bytes() });
export const flagged = <T>(inner: Layout<T>): Field<T> => ({
  read: (r) => inner.read(r, r.uint(1)),
  write(w, v) {
    const own = new Writer();
    inner.write(own, v);
    w.uint(1, own.flags);
    w.put(own.done());
  },
});

/** What later events have changed in an event of a PAGE. */
export const change = struct({
  seq: varint,
  state: oneOf(["sent", "edited", "erased"]),
  by: varint,
  replies: varint32,
  reactions: list(32, struct({ emoji, count: varint32, own: oneOf([false, true]) })),
});

const membership = { request: varint, channel: id, user: id };

/** A row of the inbox. */
const row = {
  channel: id,
  /** Bit 0: left; bits 1 to 4: flags; bit 5: large; bits 6 and 7: consent (W-CON-2, W-CON-5). */
  state: byte,
  class: channelClass,
  /** The other user of a direct channel. */
  peer: {
    read: (r, _, { class: kind }) => (kind === "direct" ? id.read(r, 0) : undefined),
    write: (w, v) => v && id.write(w, v),
  } as Field<string | undefined>,
  head: varint,
  messages: varint,
  read: varint,
  readMessages: varint,
  own: varint,
  mentions: varint,
  mutedUntil: varint,
  userSeq: varint,
};

const LAYOUTS = {
  HELLO: layout(0x01, 0, { versionMin: varint16, versionMax: varint16, client: text }),
  AUTH: layout(0x02, 1, { invisible: flag(1), token: bytes(), ticket: bytes() }),
  PUBLISH: layout(0x03, 0x7f & ~0x10, {
    kind, try: flag(0x20), channel: id, clientMsgId: wide, oldest: wide, after: optional(0x40, wide), attributes,
    body: rest,
  }),
  UNSUBSCRIBE: layout(0x04, 0, { channel: id }),
  PING: layout(0x08, 1, { wantsAnswer: flag(1), nonce: wide }),
  PONG: layout(0x09, 0, { nonce: wide }),
  CLOSE: layout(0x0a, 0x0c, { rule, code: varint16, retryAfterMs: varint32, reason: text }),
  FETCH: layout(0x10, 7, {
    request: varint, freshness: bits(3, 2), current: flag(4), channel: id, after: varint, epoch: varint, limit: varint16,
    atLeast: when(0b010, varint),
  }),
  SYNC: layout(0x11, 1, { newest: flag(1), request: varint, after: varint, epoch: varint, limit: varint16 }),
  SUBSCRIBE: layout(0x12, 0, { request: varint, channel: id, after: varint, epoch: varint }),
  CREATE: layout(0x13, 0, { request: varint, channel: id, class: channelClass, members: list(200, id) }),
  OPEN: layout(0x14, 0, { request: varint, peer: id }),
  JOIN: layout(0x15, 0, membership),
  LEAVE: layout(0x16, 0, membership),
  /** `list`: 0 has the present members, 1 banned users, 2 present and former members. */
  MEMBERS: layout(0x17, 3, { list: bits(3, 2), request: varint, channel: id, after: varint32, limit: varint16 }),
  WELCOME: layout(0x40, 0, {
    version: varint16, versionMax: varint16, server: text, user: id, device, heartbeatMs: varint32, bodyMax: varint32,
    frameMax: varint32, inflightMax: varint16, requestsMax: varint16, subscriptionsMax: varint32, rate: varint32,
    burst: varint32, epoch: varint, timeMs: time, ticket: bytes(256),
  }),
  ACK: layout(0x41, 1, { duplicate: flag(1), channel: id, clientMsgId: wide, seq: varint, ts: time }),
  ERROR: layout(0x42, 0x0f, {
    scope: bits(3, 2), rule, request: when(0b010, varint), channel: when(0b100, id), clientMsgId: when(0b100, wide),
    code: varint16, retryAfterMs: varint32, detail: text,
  }),
  DELIVER: layout(0x43, 0x1f, {
    kind, channel: id, seq: varint, sender: varint32, ts: time, origin, attributes, body: rest,
  }),
  LAGGED: layout(0x44, 1, {
    all: flag(1), channel: when(0b001, id), head: when(0b001, varint), userSeq: when(0b010, varint),
  }),
  RESET: layout(0x45, 3, {
    about: bits(3, 2), request: when(0b011, varint), channel: when(0b101, id), epoch: when(0b011, varint),
    floor: when(0b001, varint), head: when(0b001, varint), userSeq: when(0b010, varint),
  }),
  GOAWAY: layout(0x46, 0, { afterMs: varint32, endpoints: list(8, text), ticket: bytes(256) }),
  READ_UPDATE: layout(0x47, 0, row),
  PAGE: layout(
    0x50,
    0,
    {
      request: varint, channel: id, head: varint, first: varint, messages: varint, events: list(200, flagged(pageEvent)),
      changes: list(200, change),
    },
    (page) => !page.first === !page.events.length,
  ),
  SYNCED: layout(0x51, 1, { more: flag(1), request: varint, cursor: varint, entries: list(200, struct(row)) }),
  SUBSCRIBED: layout(0x52, 0, { request: varint, channel: id, head: varint, messages: varint, member: varint32 }),
  CHANNEL: layout(0x53, 0, { request: varint, channel: id, class: channelClass, head: varint, member: varint32 }),
  MEMBERS_PAGE: layout(0x57, 1, {
    more: flag(1), request: varint, channel: id,
    members: list(200, struct({ member: varint32, user: id, role, until: time })),
  }),
} as const satisfies Record<string, Layout<any>>;

type Layouts = Omit<typeof LAYOUTS, keyof typeof CHAT_LAYOUTS> & typeof CHAT_LAYOUTS;
export type FrameName = keyof Layouts;
/** The fields of each frame. */
export type Fields<N extends FrameName> = Layouts[N] extends Layout<infer T> ? T : never;
export type Frame = { [N in FrameName]: { name: N } & Fields<N> }[FrameName];
export type PageEvent = Values<{ x: typeof pageEvent }>["x"];
export type { Wide };

/** The frames that this page uses. */
const layouts: Record<string, Layout<any>> = LAYOUTS;

/** Adds frames that only some pages use. */
export const addLayouts = (more: Record<string, Layout<any>>): void => void Object.assign(layouts, more);

/** Whether a frame may answer a request of this name. RESET is about a channel or, for SYNC, about the inbox. */
export function isAnswer(frame: Frame, request: FrameName): boolean {
  if (frame.name === "RESET") return frame.about === (request === "SYNC" ? 1 : 0);
  // The number of the answer is 0x40 higher. Requests without such a frame share CHANNEL with CREATE.
  const type = layouts[request]!.type + 0x40;
  const isShared = [0x54, 0x55, 0x56, 0x5a, 0x5b].includes(type);
  return frame.name === "ERROR" || layouts[frame.name]!.type === (isShared ? 0x53 : type);
}

/** Encodes a frame, length included. */
export function encode<N extends FrameName>(name: N, fields: Fields<N>): Uint8Array<ArrayBuffer> {
  const shape = layouts[name]!;
  const content = new Writer();
  shape.write(content, fields);
  const payload = content.done();
  const frame = new Writer();
  frame.varint(payload.length + 2);
  frame.put([shape.type, content.flags, ...payload]);
  return frame.done();
}

/** Cuts a message into the payloads of its frames. A message that ends inside a frame is an error (W-WS-3). */
export function split(message: Uint8Array, frameMax: number): Uint8Array[] {
  const reader = new Reader(message);
  const payloads = [];
  while (reader.left) {
    const length = reader.wideVarint();
    check(length <= frameMax, Code.FRAME_TOO_LARGE);
    check(length >= 2);
    payloads.push(reader.take(length as number));
  }
  return payloads;
}

/** Reads type and flags, and skips an extension block (W-FRAME-7). */
function begin(reader: Reader): [type: number, flags: number] {
  const type = reader.uint(1);
  const flags = reader.uint(1);
  check(type);
  if (flags & EXTENSION) reader.take(reader.varint());
  return [type, flags & ~EXTENSION];
}

/**
 * Decodes a payload. Returns undefined for a type of a later version, which must be skipped (W-TYPE-3).
 * The client refuses numbers above 2^53 - 1 where it has to calculate.
 */
export function decode(payload: Uint8Array, reader = new Reader(payload)): Frame | undefined {
  const [type, flags] = begin(reader);
  const found = Object.entries(layouts).find(([, layout]) => layout.type === type);
  return found && { name: found[0], ...found[1].read(reader, flags) };
}

/** The request id in a payload whose other fields may be unreadable. Undefined if it is not a request. */
export function requestOf(payload: Uint8Array): number | undefined {
  try {
    const reader = new Reader(payload);
    const [type] = begin(reader);
    return type >= 0x10 && type < 0x40 ? reader.varint() : undefined;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}
