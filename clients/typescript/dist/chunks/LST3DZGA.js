import {
  EMPTY,
  apply,
  isChange,
  isThreadOnly,
  numberIn,
  numbersIn
} from "./I76RLGTL.js";
import {
  MEMBERSHIP_BYTES,
  USER_BYTES,
  isEncrypted
} from "./NYGN4DTP.js";
import {
  EVENTS_MAX,
  HELD_MAX
} from "./P4MNVE7P.js";
import {
  decodeText,
  toHex
} from "./ZEZED7CE.js";

// src/timeline.ts
function eventOf(wired) {
  try {
    for (let id = 1 /* Target */; id <= 4 /* Mentions */; id++) numbersIn(wired.attributes, id);
    return read(wired);
  } catch {
    const type = wired.kind === 0 /* Message */ && !isThreadOnly(wired.attributes) ? 0 /* Message */ : -1 /* Unreadable */;
    return { ...read({ ...wired, kind: -1 /* Unreadable */, attributes: /* @__PURE__ */ new Map() }), type };
  }
}
function publicKind(kind, user) {
  if (user) return kind === 1 /* Joined */ ? "joined" : "left";
  if ([3 /* Edit */, 4 /* Delete */, 5 /* Reaction */, 9 /* Call */, 10 /* Accepted */, 12 /* Commit */, 13 /* Devices */].includes(kind)) return "change";
  return kind === 0 /* Message */ ? "message" : "other";
}
function read({ channel = "", seq, kind, sender, ts, origin, attributes, body }) {
  const isSealed = isEncrypted(channel) && [0 /* Message */, 3 /* Edit */, 5 /* Reaction */].includes(kind);
  if (isSealed) body = EMPTY;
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
    threadOnly: isThreadOnly(attributes),
    replies: 0,
    edited: false,
    deleted: false,
    reactions: [],
    type: kind,
    from: sender,
    origin,
    asOf: seq,
    ...isSealed && { unreadable: "unsupported" }
  };
}
var currentOf = (events, { channel, head: asOf, changes }) => events.map((event) => {
  const { state, replies = 0, reactions = [] } = changes.find(({ seq }) => seq === event.seq) ?? {};
  return { ...eventOf({ ...event, channel }), asOf, replies, reactions, edited: state === "edited", deleted: state === "erased" };
});
var eventsOf = (page) => currentOf(page.events.map((event, at) => ({ ...event, seq: page.first + at })), page);
var messagesIn = (events) => events.filter(({ type, threadOnly }) => type === 0 /* Message */ && !threadOnly).length;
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
    return this.events.length ? this.events[0].seq - 1 : this.cursor;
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

export {
  eventOf,
  currentOf,
  eventsOf,
  messagesIn,
  Timeline
};
