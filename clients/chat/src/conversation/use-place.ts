/** Where the reader is in a chat: where it opens, jumps, and what is loaded around the screen. */

import { type Channel, type TimelineWindow, timelineWindow, type WindowSnapshot } from "@throng/client";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { sentence } from "../model/errors.ts";
import { isNews } from "../model/transcript.ts";
import { useSession, useView } from "../ui/hooks.ts";
import type { Goal, Place, Sight } from "./scroller.tsx";

/** Where the reader has left each chat, unless that was its end. */
const places = new WeakMap<Channel, Place | undefined>();

/** With this many events, rows may be so few that both ends are near the screen, and each page would drop the other. */
const CROWDED = 500;

interface Move extends Goal {
  /** Whether the reader has asked for it. The other moves open the chat. */
  readonly isChosen?: boolean;
  /** Skips the reader's own messages after `seq`. */
  readonly isToUnread?: boolean;
}

export interface Position {
  readonly part: TimelineWindow;
  readonly loaded: WindowSnapshot;
  readonly goal: Move | undefined;
  /** Whether the chat has arrived where it opens. */
  readonly isOpen: boolean;
  readonly isAtEnd: boolean;
  /** Why the last jump has failed. */
  readonly problem: string;
  readonly go: (move: Move) => Promise<void>;
  readonly onSight: (sight: Sight) => void;
}

/** `hasLink`: the address names a message, to which the caller goes. `unreadFrom`: where the reader wants to go on. */
export function usePlace(channel: Channel, hasLink: boolean, unreadFrom: number | undefined): Position {
  const { client } = useSession();
  const part = useMemo(() => timelineWindow(client, channel.id), [channel]);
  const loaded = useView(part);
  const [isOpen, setOpen] = useState(false);
  const [isAtEnd, setAtEnd] = useState(true);
  const [problem, setProblem] = useState("");
  const move = useRef<Move | undefined>(undefined);
  const hasScrolled = useRef(false);

  const go = async (next: Move): Promise<void> => {
    move.current = next;
    setProblem("");
    await part.moveTo(next.seq).catch((error) => {
      if (move.current !== next) return;
      if (!part.snapshot.anchor) void go({ seq: Infinity });
      setProblem(sentence(error, "find"));
    });
  };
  const goal = useMemo((): Move | undefined => {
    const { anchor, events } = loaded;
    const wanted = move.current?.seq === anchor?.seq ? move.current : anchor;
    const unread = move.current?.isToUnread && events.find((event) => isNews(event) && event.seq >= (anchor?.seq ?? 0));
    return wanted && { ...wanted, ...(unread && { seq: unread.seq }) };
  }, [loaded.anchor]);

  const kept = useMemo(() => places.get(channel), [channel]);
  const opening = (): Move => {
    const { read, unread } = channel.info.snapshot;
    if (unreadFrom) return { seq: unreadFrom, isToUnread: true };
    return kept ?? (unread ? { seq: read + 1, isToUnread: true } : { seq: Infinity });
  };
  const { events, loading, error } = channel.events.snapshot;
  useLayoutEffect(() => {
    const first = opening();
    // Without a connection, the newest events are all that the device has.
    const stored = events.some(({ seq }) => seq === first.seq) ? first : { seq: Infinity };
    if (client.state.snapshot.status !== "online") void go(stored);
    else if (!hasLink) void go(first);
  }, []);
  // What the device knew of the chat may have been out of date.
  const isCurrent = isOpen || (!loading && !error && (events.at(-1)?.seq ?? 0) >= channel.info.snapshot.head);
  useLayoutEffect(() => {
    if (!isCurrent) return;
    const wanted = move.current?.isChosen ? move.current : opening();
    const isElsewhere = wanted.seq === Infinity || wanted.seq !== move.current?.seq;
    if (isElsewhere && !hasLink && !hasScrolled.current) void go(wanted);
    setOpen(true);
  }, [isCurrent]);

  const onSight = ({ first, place, heading, wantsOlder, wantsNewer }: Sight) => {
    hasScrolled.current ||= heading !== undefined;
    if (isOpen || heading) places.set(channel, place);
    setAtEnd(!place);
    part.hold(place && first);
    if (!isOpen) return;
    const isTorn = wantsOlder && wantsNewer && loaded.events.length > CROWDED;
    // A request that fails is made again at the next scroll.
    if (wantsOlder && loaded.hasOlder && (!isTorn || heading !== "down")) part.older().catch(() => {});
    if (wantsNewer && loaded.hasNewer && (!isTorn || heading === "down")) part.newer().catch(() => {});
  };
  return { part, loaded, goal, isOpen, isAtEnd, problem, go, onSight };
}
