/** Follows what the reader has seen: the read mark, the line above the new messages, and what a screen reader says. */

import type { Channel } from "@throng/client";
import type { RefObject } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { gist } from "../gist.ts";
import { freshAfter } from "../model/reading.ts";
import { isNews, type Fresh } from "../model/transcript.ts";
import { announce } from "./announcer.tsx";
import { useAttention, useSession } from "./hooks.ts";
import type { Scroller } from "./scroller.tsx";

/** How far back the first new message is looked for when a chat opens, in pages. */
const FRESH_PAGES = 5;

interface Reading {
  /** The messages that are new since the reader last looked. */
  readonly fresh: Fresh | undefined;
  /** Marks what is on the screen as read, if someone looks at it. */
  readonly markSeen: () => void;
}

export function useReading(channel: Channel, scroller: RefObject<Scroller | null>, isAtEnd: boolean): Reading {
  const { people } = useSession();
  const info = channel.info.snapshot;
  const { events, hasOlder, loading } = channel.events.snapshot;
  const isWatched = useAttention();
  const isOpen = useRef(false);
  const [pages, setPages] = useState(0);
  const pagesAsked = useRef(0);
  const fresh = useRef<Fresh | undefined>(undefined);
  const isReading = isOpen.current && isWatched && isAtEnd;
  const next = freshAfter(fresh.current, events, info, isReading);
  if (next !== "missing") fresh.current = next;

  // A chat opens at its first new message, which may be some pages back.
  const last = events.at(-1);
  useLayoutEffect(() => {
    if (isOpen.current || loading || (last && last.seq < info.head)) return;
    if (next === "missing" && hasOlder && pages < FRESH_PAGES) {
      if (pagesAsked.current > pages) return;
      pagesAsked.current += 1;
      const count = () => setPages(pagesAsked.current);
      channel.older().then(count, count);
      return;
    }
    isOpen.current = true;
    scroller.current?.show(".fresh");
  });

  const marked = useRef(0);
  const markSeen = () => {
    const seen = scroller.current?.lastSeen ?? 0;
    if (!isOpen.current || !isWatched || seen <= marked.current) return;
    marked.current = seen;
    channel.markRead(seen);
  };
  useEffect(markSeen);

  const spoken = useRef(last?.seq);
  useEffect(() => {
    if (!last || last.seq === spoken.current) return;
    if (spoken.current !== undefined && isNews(last)) {
      announce(`${(last.sender && people.nameOf(last.sender)) ?? "New message"}: ${last.text || gist(last)}`);
    }
    spoken.current = last.seq;
  }, [last]);

  return { fresh: fresh.current, markSeen };
}
