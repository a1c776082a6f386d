/** What the engine knows of one channel, and its snapshots. */

import type { Audience, ChannelInfo, Member, Timeline as Snapshot } from "../api.js";
import type { Failure } from "../base/errors.js";
import { Rounds } from "../base/rounds.js";
import { Kind } from "../wire/values.js";
import { apply } from "./changes.js";
import { flagsOf } from "./flags.js";
import { type Mark, markOf, unreadIn } from "./marks.js";
import type { Order } from "./order.js";
import { isOpen, Outbox, shown, shownChange } from "./outbox.js";
import { Timeline } from "./timeline.js";

/** What the list shows of a group. */
export interface Label {
  readonly shown: Pick<ChannelInfo, "name" | "avatar" | "firstMembers" | "isArchivedForAll">;
  /** The head of the channel when it was asked for, and how many of those events were not messages. */
  readonly head: number;
  readonly others: number;
}

/** The part that survives a reload, except for events and unsent messages. */
export interface Facts {
  class: ChannelInfo["class"];
  /** The other user of a direct channel. */
  peer?: string | undefined;
  /** Position in the list: the time of the newest event, or above all times until it is loaded. 0: not in the list. */
  moved: number;
  /** Users by member number; undefined for members who left. */
  names: Map<number, string | undefined>;
  /** How far the user has read. */
  mark?: Mark;
  label?: Label | undefined;
}

export interface Chan extends Facts {
  readonly id: string;
  line: Timeline;
  readonly outbox: Outbox;
  members?: Promise<readonly Member[]> | undefined;
  /** Number of screens that show it. */
  watchers: number;
  /** Whether the session is subscribed. */
  isLive: boolean;
  /** Loads what is missing. */
  readonly loading: Rounds;
  /** Why the last attempt at that was refused for good. */
  error?: Failure | undefined;
  older?: Promise<boolean> | undefined;
  info?: ChannelInfo;
  /** Numbers of the members who are typing. */
  typing: readonly number[];
  /** The last events that each member has read and received, by member number. */
  seen?: Map<number, readonly [read: number, received: number]>;
  audience?: Audience;
}

export const newChannel = (id: string): Chan => ({
  id,
  class: "open",
  moved: 0,
  names: new Map(),
  line: new Timeline(),
  outbox: new Outbox(),
  watchers: 0,
  isLive: false,
  loading: new Rounds(),
  typing: [],
});

/** Fills in senders that became known after their events. */
export function nameSenders({ line, names }: Chan, user: string | undefined): void {
  line.events = line.events.map((event) => {
    const sender = names.get(event.from);
    return sender === event.sender ? event : { ...event, sender, own: event.own || sender === user };
  });
}

/** The row for the channel list. */
export function infoOf(chan: Chan, user?: string): ChannelInfo {
  const {
    id,
    class: kind,
    peer,
    line: { head, count: messages, last },
    outbox: { unsent },
  } = chan;
  const row = { id, class: kind, peer, head, messages, unsent, last, ...chan.label?.shown };
  return { ...row, ...unreadIn(chan, user), ...flagsOf(markOf(chan)) };
}

export function snapshotOf(
  { line, outbox, isLive, names, typing, seen, audience, error: own }: Chan,
  user?: string,
  ofClient?: Failure,
  order?: Order,
): Snapshot {
  const error = own ?? ofClient;
  const sends = outbox.sends.filter(({ hidden }) => !hidden);
  const changes = sends.filter(({ type }) => type !== Kind.Message);
  const readers = new Map<string, number>();
  const receivers = new Map<string, number>();
  for (const [member, [read, received]] of seen ?? []) {
    const name = names.get(member);
    if (!name || name === user) continue;
    readers.set(name, read);
    receivers.set(name, received);
  }
  return {
    // Changes show before the server has them.
    events: changes.reduce(apply, line.events),
    pending: sends.filter(({ type }) => type === Kind.Message).map((send) => shown(send, order?.holds(send))),
    pendingChanges: changes.filter(isOpen).map(shownChange),
    limitedUntil: outbox.limitedUntil,
    hasOlder: line.hasOlder,
    loading: !error && (!isLive || line.cursor < line.head),
    error,
    typing: typing.flatMap((member) => names.get(member) ?? []).filter((name) => name !== user),
    readers,
    receivers,
    audience,
  };
}
