/**
 * The loaded events of one channel, without gaps other than those of digests and of pages of messages.
 *
 *     events   1 … before │ before + 1 … cursor │ gap │ held … head
 *                older()   └───── events ──────┘ FETCH  └ arrived early
 */

import type { ChannelEvent } from "../api.js";
import { EVENTS_MAX, HELD_MAX } from "../base/limits.js";
import { decodeText, toHex } from "../wire/bytes.js";
import type { Fields, PageEvent } from "../wire/frames.js";
import { Attribute, isEncrypted, Kind, MEMBERSHIP_BYTES, SYSTEM_ATTRIBUTE, USER_BYTES } from "../wire/values.js";
import { apply, EMPTY, isChange, isThreadOnly, numberIn, numbersIn } from "./changes.js";
import { withTallies } from "./tallies.js";

/** An event with what is not public. */
export interface Event extends ChannelEvent {
  /** Its kind on the wire. */
  readonly type: number;
  /** Member number of the sender. */
  readonly from: number;
  /** The device and id of the send, if it is the user's own. */
  readonly origin: PageEvent["origin"];
  /** Changes through this event are included. */
  readonly asOf: number;
  /** The number of messages through this event, if `history` has loaded it. */
  readonly count?: number;
  /** Only in the event that stands for a digest. It has the number of the last reaction. */
  readonly tallies?: Fields<"DIGEST">["tallies"];
  /** How many events directly before this one a page of messages has left out. Its stand-ins have at least 0. */
  readonly skipped?: number;
  /** Whether `history` has found that nothing before this event can be read. */
  readonly isOldest?: boolean;
}

export type Wired = PageEvent & { seq: number; channel?: string };

/** An event that cannot be read becomes one of kind "other", so that it does not hold up later ones (W-KIND-2). */
export function eventOf(wired: Wired): Event {
  try {
    for (let id = Attribute.Target; id <= Attribute.Mentions; id++) numbersIn(wired.attributes, id);
    return read(wired);
  } catch {
    // A message keeps its type if the server counts it.
    const type = wired.kind === Kind.Message && !isThreadOnly(wired.attributes) ? Kind.Message : Kind.Unreadable;
    return { ...read({ ...wired, kind: Kind.Unreadable, attributes: new Map() }), type };
  }
}

/** A change without content, in the place of events that the client does not get. No member has the number 0. */
export const standIn = (seq: number, ts: number): Event => ({
  ...read({ seq, ts, kind: Kind.Unreadable, sender: 0, origin: undefined, attributes: new Map(), body: EMPTY }),
  kind: "change",
});

/** The number after which these events lack nothing that a page of messages leaves out. */
export const completeAfter = (events: readonly Event[]): number =>
  events.findLast(({ skipped }) => skipped !== undefined)?.seq ?? (events[0]?.seq ?? 1) - 1;

/** The events with those of the changes that they do not include yet. */
export function withLater(events: readonly Event[], changes: readonly Event[]): readonly Event[] {
  const line = new Timeline();
  line.events = events;
  for (const change of changes) {
    line.events = withTallies(line.events, change);
    line.affect(change);
  }
  return line.events;
}

function publicKind(kind: Kind, user: string | undefined): ChannelEvent["kind"] {
  if (user) return kind === Kind.Joined ? "joined" : "left";
  // None of these needs its own line on a screen.
  if (
    [Kind.Edit, Kind.Delete, Kind.Reaction, Kind.Call, Kind.Accepted, Kind.Commit, Kind.Devices, Kind.Relay].includes(
      kind,
    )
  )
    return "change";
  return kind === Kind.Message ? "message" : "other";
}

function read({ channel = "", seq, kind, sender, ts, origin, attributes, body }: Wired): Event {
  // Ciphertext must not pass for text. The option `encryption` decrypts from the frames, and fills in these events.
  const isSealed = isEncrypted(channel) && [Kind.Message, Kind.Edit, Kind.Reaction].includes(kind);
  if (isSealed) body = EMPTY;
  const isMembership = (kind === Kind.Joined || kind === Kind.Left) && body.length >= MEMBERSHIP_BYTES;
  const user = isMembership ? toHex(body.subarray(0, USER_BYTES)) : undefined;
  return {
    key: `e${seq}`,
    seq,
    kind: publicKind(kind, user),
    sender: undefined,
    own: !!origin,
    time: ts,
    text: kind === Kind.Message ? decodeText(body) : "",
    body,
    attributes,
    user,
    replyTo: numberIn(attributes, Attribute.ReplyTo),
    thread: numberIn(attributes, Attribute.Thread),
    threadOnly: isThreadOnly(attributes),
    ...(attributes.has(SYSTEM_ATTRIBUTE) && !isSealed && { isSystem: true }),
    replies: 0,
    edited: false,
    deleted: false,
    reactions: [],
    type: kind,
    from: sender,
    origin,
    asOf: seq,
    ...(isSealed && { unreadable: "unsupported" }),
  };
}

/** Events as they were at a head, with their changes (W-FETCH-7). */
export const currentOf = (
  events: Wired[],
  { channel, head: asOf, changes }: Pick<Fields<"PAGE">, "channel" | "head" | "changes">,
): Event[] =>
  events.map((event) => {
    const { state, replies = 0, reactions = [] } = changes.find(({ seq }) => seq === event.seq) ?? {};
    return {
      ...eventOf({ ...event, channel }),
      asOf,
      replies,
      reactions,
      edited: state === "edited",
      deleted: state === "erased",
    };
  });

/** The events of a page. */
export const eventsOf = (page: Fields<"PAGE">): Event[] =>
  currentOf(
    page.events.map((event, at) => ({ ...event, seq: page.first + at })),
    page,
  );

/** How many of the events count as messages of the chat (W-FETCH-5). */
export const messagesIn = (events: readonly Event[]): number =>
  events.filter(({ type, threadOnly }) => type === Kind.Message && !threadOnly).length;

export class Timeline {
  events: readonly Event[] = [];
  /** The last event that is loaded, or before which nothing is needed. */
  cursor = 0;
  /** Messages through `cursor`. Undefined until the server has told. */
  messages: number | undefined;
  /** The newest event that is known to exist. */
  head = 0;
  /** The newest event for which the number of messages through it is known, and that number. */
  counted = 0;
  count = 0;
  /** The oldest event that can be fetched. */
  floor = 1;
  readonly #held = new Map<number, Event>();

  /** Number of the event before the first loaded one. */
  get before(): number {
    return this.events.length ? this.events[0]!.seq - 1 : this.cursor;
  }

  /** The newest event that is more than a change of another one. */
  get last(): Event | undefined {
    return this.events.findLast(({ kind }) => kind !== "change");
  }

  get hasOlder(): boolean {
    return this.before >= this.floor;
  }

  /** The channel has events up to `head`, and perhaps this many messages. Returns whether the head is new. */
  raise(head: number, messages?: number): boolean {
    if (messages !== undefined && head >= this.counted) [this.counted, this.count] = [head, messages];
    const isNew = head > this.head;
    if (isNew) this.head = head;
    return isNew;
  }

  /** Forgets the events and continues after `cursor`. */
  jump(cursor: number): void {
    this.events = [];
    this.cursor = cursor;
    this.messages = undefined;
    this.#held.clear();
  }

  /** Takes the events before the loaded ones. Changes may have arrived while they were on their way. */
  prepend(older: readonly Event[]): void {
    const later = this.events.filter(({ seq }) => older.some(({ asOf }) => seq > asOf));
    this.events = [...withLater(older, later), ...this.events];
  }

  /** Takes an event that was delivered or fetched. Returns the events that are new and next. */
  offer(event: Event): Event[] {
    this.raise(event.seq);
    if (event.seq <= this.cursor) return [];
    if (event.seq > this.cursor + 1 + (event.skipped ?? 0) || this.messages === undefined) {
      if (this.#held.size < HELD_MAX) this.#held.set(event.seq, event);
      return [];
    }
    const added = [];
    for (let next: Event | undefined = event; next; next = this.#held.get(this.cursor + 1)) {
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
  affect(event: Event): void {
    if (event.thread) {
      // Events that were loaded later have counted the reply already.
      this.events = this.events.map((first) =>
        first.seq === event.thread && event.seq > first.asOf ? { ...first, replies: first.replies + 1 } : first,
      );
    }
    // An erased edit has no text to apply.
    if (event.type === Kind.Reaction || (isChange(event.type) && !event.deleted))
      this.events = apply(this.events, event);
  }
}
