/** Edits, deletions and reactions in the server for tests, by the rules of SPEC §8. */

import { isChange, numberIn } from "../../src/engine/changes.js";
import type { Wired } from "../../src/engine/timeline.js";
import { decodeText } from "../../src/wire/bytes.js";
import type { Fields } from "../../src/wire/frames.js";
import { Attribute, Kind } from "../../src/wire/values.js";

const FORBIDDEN = 68;
const NO_TARGET = 69;
const UNCHANGED = 70;

type Change = Fields<"PAGE">["changes"][number];
type Event = Pick<Wired, "kind" | "sender" | "body" | "attributes">;

interface State extends Pick<Change, "state" | "by"> {
  readonly content: Partial<Wired>;
}

/** What was changed in the messages of one channel. */
export class Changes {
  /** By the number of the message. */
  private readonly states = new Map<number, State>();
  /** Members by message and emoji. */
  private readonly reactions = new Map<string, Set<number>>();

  /** By the number of the first message. */
  private readonly replies = new Map<number, number>();

  /** Returns the code of the refusal, if the event may not be stored. */
  refusal({ kind, sender, body, attributes }: Event, events: readonly Wired[]): number | undefined {
    if (!isChange(kind)) return undefined;
    const seq = numberIn(attributes, Attribute.Target)!;
    const target = events[seq - 1];
    if (target?.kind !== Kind.Message || this.states.get(seq)?.state === "erased") return NO_TARGET;
    const isOwner = sender === 1;
    if (kind !== Kind.Reaction) {
      return target.sender === sender || (kind === Kind.Delete && isOwner) ? undefined : FORBIDDEN;
    }
    const members = this.reactions.get(`${seq} ${decodeText(body).slice(1)}`);
    return !!members?.has(sender) === (body[0] === 1) ? UNCHANGED : undefined;
  }

  /** Takes a stored event. */
  take({ seq: by, kind, sender, body, attributes }: Wired): void {
    const first = numberIn(attributes, Attribute.Thread);
    if (first) this.replies.set(first, (this.replies.get(first) ?? 0) + 1);
    if (!isChange(kind)) return;
    const seq = numberIn(attributes, Attribute.Target)!;
    if (kind !== Kind.Reaction) {
      const state = kind === Kind.Edit ? "edited" : "erased";
      this.states.set(seq, { state, by, content: { body, ...(kind === Kind.Delete && { attributes: new Map() }) } });
      return;
    }
    const key = `${seq} ${decodeText(body).slice(1)}`;
    const members = this.reactions.get(key) ?? new Set();
    this.reactions.set(key, members);
    if (body[0]) members.add(sender);
    else members.delete(sender);
  }

  /** The event as it is now. */
  current<T extends Wired>(event: T): T {
    return { ...event, ...this.states.get(event.seq)?.content };
  }

  /** What has changed in these events, for this member. */
  of(events: readonly Wired[], reader: number): Change[] {
    return events.flatMap(({ seq }) => {
      const { state, by } = this.states.get(seq) ?? { state: "sent" as const, by: 0 };
      const reactions = [...this.reactions].flatMap(([key, members]) => {
        const [target, emoji] = key.split(" ");
        const { size: count } = members;
        return +target! === seq && count ? [{ emoji: emoji!, count, own: members.has(reader) }] : [];
      });
      const replies = this.replies.get(seq) ?? 0;
      return by || replies || reactions.length
        ? [{ seq, state, by, replies, reactions: state === "erased" ? [] : reactions }]
        : [];
    });
  }
}
