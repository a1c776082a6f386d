/** Events that change an earlier message (SPEC §8). Reactions, which only chats show, are in reactions.ts. */

import type { Event } from "./timeline.js";
import { Reader, Writer, decodeText } from "./wire/bytes.js";
import type { Attributes } from "./wire/frames.js";

/** Kinds of events that clients send. */
export const enum Kind {
  Message = 0,
  Edit = 3,
  Delete = 4,
  Reaction = 5,
  Pin = 8,
  /** Stands for the kind of an event that cannot be read. */
  Unreadable = -1,
}

/** Attributes whose value is the number of an event, or several numbers. */
export const enum Attribute {
  Target = 1,
  Thread = 2,
  ReplyTo = 3,
  /** Numbers of the mentioned members; 0 is everyone. */
  Mentions = 4,
}

/** An event, or a send that is not stored yet. */
export interface Change {
  readonly type: number;
  readonly seq?: number;
  readonly own?: boolean;
  readonly body: Uint8Array;
  readonly attributes: Attributes;
}

const EMPTY = new Uint8Array();

export const isChange = (type: number): boolean => type >= Kind.Edit && type <= Kind.Reaction;

/** All numbers in an attribute. Throws if it has another form, or a number above 2^53 - 1. */
export function numbersIn(attributes: Attributes, id: Attribute): number[] {
  const value = new Reader(attributes.get(id) ?? EMPTY);
  const numbers = [];
  while (value.left) numbers.push(value.varint());
  return numbers;
}

export const numberIn = (attributes: Attributes, id: Attribute): number | undefined => numbersIn(attributes, id)[0];

export function attributeOf(id: Attribute, ...numbers: number[]): [Attribute, Uint8Array] {
  const value = new Writer();
  for (const number of numbers) value.varint(number);
  return [id, value.done()];
}

/** The events after a change. A message that was loaded later than the change includes it already. */
export function apply(events: readonly Event[], change: Change, changed = withContent): readonly Event[] {
  const target = numberIn(change.attributes, Attribute.Target);
  return events.map((event) => {
    if (event.type === Kind.Edit && change.type !== Kind.Reaction && event.seq < change.seq!) {
      // Earlier edits have texts of the message too, and the store would keep them (W-CHG-5).
      return numberIn(event.attributes, Attribute.Target) === target ? { ...event, body: EMPTY, deleted: true } : event;
    }
    return event.seq === target && event.kind === "message" && !event.deleted && !(change.seq! <= event.asOf)
      ? changed(event, change)
      : event;
  });
}

/** The message after an edit or deletion. */
function withContent(message: Event, { type, body }: Change): Event {
  if (type === Kind.Delete) {
    return { ...message, text: "", body, attributes: new Map(), replyTo: undefined, reactions: [], deleted: true };
  }
  return type === Kind.Edit ? { ...message, text: decodeText(body), body, edited: true } : message;
}
