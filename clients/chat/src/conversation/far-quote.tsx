/** The text of a quoted message that is not among the loaded ones. */

import type { ChannelEvent } from "@throng/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { lastChangeOf } from "../model/changes.ts";
import { useChat } from "../ui/chat-context.ts";
import { useView } from "../ui/hooks.ts";
import { Quoted } from "./message-parts.tsx";

/** Each request loads a page, so they go one at a time, and only for quotes that are on the screen at their turn. */
let queue: Promise<unknown> = Promise.resolve();

export function FarQuote({ seq }: { seq: number }) {
  const { channel } = useChat();
  const [message, setMessage] = useState<ChannelEvent>();
  const mark = useRef<HTMLSpanElement>(null);
  const { events, keysGained } = useView(channel.events);
  const change = lastChangeOf(events, [seq]);
  useEffect(() => {
    let isWanted = false;
    const load = async () => {
      if (!isWanted) return;
      const [found] = await channel.history({ after: seq - 1 });
      observer.disconnect();
      isWanted = false;
      // The history may begin later for this reader.
      if (found?.seq === seq && found.kind === "message") setMessage(found);
    };
    const observer = new IntersectionObserver((entries) => {
      isWanted = !!entries.at(-1)?.isIntersecting;
      if (isWanted) queue = queue.then(load).catch(() => {});
    });
    if (mark.current?.parentElement) observer.observe(mark.current.parentElement);
    return () => {
      isWanted = false;
      observer.disconnect();
    };
  }, [seq, change, keysGained]);
  return (
    <>
      <span ref={mark} hidden />
      <Quoted message={message} />
    </>
  );
}
