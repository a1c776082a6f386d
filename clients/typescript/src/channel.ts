/** What the engine knows of one channel, and its snapshots. */

import type { ChannelInfo, Member, Timeline as Snapshot } from "./api.js";
import type { Mark } from "./marks.js";
import { Outbox, shown } from "./outbox.js";
import { Rounds } from "./rounds.js";
import { Timeline } from "./timeline.js";

/** The part that survives a reload, except for events and unsent messages. */
export interface Facts {
  class: ChannelInfo["class"];
  /** The other user of a direct channel. */
  peer?: string | undefined;
  /** Position in the list: the time of the newest event, or above all times until it is loaded. 0: not in the list. */
  moved: number;
  /** Users by member number; undefined for members who left. */
  names: Map<number, string | undefined>;
  /** How far the user has read, in chats. */
  mark?: Mark;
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
  older?: Promise<boolean> | undefined;
  info?: ChannelInfo;
  /** Numbers of the members who are typing. */
  typing: readonly number[];
  /** The last events that each member has read and received, by member number, in chats. */
  seen?: Map<number, readonly [read: number, received: number]>;
}

export const newChannel = (id: string): Chan => ({
  id, class: "open", moved: 0, names: new Map(), line: new Timeline(), outbox: new Outbox(),
  watchers: 0, isLive: false, loading: new Rounds(), typing: [],
});

/** Fills in senders that became known after their events. */
export function nameSenders({ line, names }: Chan, user: string | undefined): void {
  line.events = line.events.map((event) => {
    const sender = names.get(event.from);
    return sender === event.sender ? event : { ...event, sender, own: event.own || sender === user };
  });
}

/** The row for the channel list. */
export function infoOf({ id, class: kind, peer, line, outbox }: Chan): ChannelInfo {
  const { head, count: messages, last } = line;
  return { id, class: kind, peer, head, messages, unsent: outbox.unsent, last };
}

export const snapshotOf = ({ line, outbox, isLive }: Chan): Snapshot => ({
  events: line.events,
  pending: outbox.sends.filter(({ type, hidden }) => !type && !hidden).map(shown),
  hasOlder: line.hasOlder,
  loading: !isLive || line.cursor < line.head,
});
