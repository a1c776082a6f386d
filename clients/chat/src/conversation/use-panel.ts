/** What is next to a chat, and the way to a message, which may lead into a thread. */

import { type Channel, messageAt } from "@throng/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { closeThread, openThread } from "../base/route.ts";
import { useNarrow, useSession } from "../ui/hooks.ts";
import type { Sight } from "./scroller.tsx";
import type { Position } from "./use-place.ts";

/** `thread`: the one that the address names. A list covers it until that is closed. */
export function usePanel(channel: Channel, thread: number | undefined, { part, go }: Position) {
  const { client } = useSession();
  const [panel, setPanel] = useState<"members" | "pins" | "date">();
  const closePanel = () => setPanel(undefined);
  useEffect(closePanel, [thread]);
  const isNarrow = useRef(false);
  isNarrow.current = useNarrow();
  /** The last message that was asked for. 0 once the chat is closed. */
  const wanted = useRef(0);
  useEffect(() => () => void (wanted.current = 0), []);

  const showThread = (first: number, seq?: number) => {
    closePanel();
    openThread(channel.id, first, seq);
  };
  const showReply = (first: number, seq: number) => {
    void go({ seq: first, isChosen: true });
    showThread(first, seq);
  };
  /** On a phone, a panel covers the chat. */
  const uncover = () => isNarrow.current && closeThread();
  const show = async (seq: number, isPlace?: boolean) => {
    wanted.current = seq;
    const known = channel.events.snapshot.events.find((event) => event.seq === seq);
    if (known?.threadOnly && !isPlace) return showReply(known.thread!, seq);
    if (isNarrow.current) closePanel();
    await go({ seq, isFocused: true, isChosen: true });
    if (wanted.current !== seq) return;
    if (isPlace || part.snapshot.events.some((event) => event.seq === seq)) return void uncover();
    // The chat has no row for it, so it may be a reply or an edit.
    const message = await messageAt(client, channel.id, seq).catch(() => {});
    if (!message || wanted.current !== seq) return;
    if (message.threadOnly) showReply(message.thread!, message.seq);
    else if (message.seq !== seq) void show(message.seq);
  };
  /** The message whose quote the reader has followed, until it is on the screen again. */
  const [origin, setOrigin] = useState<number>();
  const showQuoted = (seq: number, from: number | undefined) => void show(seq).then(() => setOrigin(from));
  const onSight = ({ last }: Sight) => origin && last >= origin && setOrigin(undefined);
  return { panel, setPanel, closePanel, origin, onSight, moves: { show, showQuoted, openThread: showThread } };
}
