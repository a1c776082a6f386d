import { useEffect } from "preact/hooks";
import { hrefOf, replace } from "../base/route.ts";
import type { Chat } from "../ui/chat-context.ts";

/** What happens once, when the reader opens a chat. */
export function useArrival({ channel, show }: Chat, seq: number | undefined, isListed: boolean): void {
  const { loading } = channel.events.snapshot;
  useEffect(() => {
    if (!seq || loading) return;
    replace(hrefOf.chat(channel.id));
    show(seq);
  }, [seq, loading]);
  // That was what the reader wanted to remember.
  useEffect(() => {
    if (channel.info.snapshot.isMarkedUnread) channel.setFlags({ isMarkedUnread: false }).catch(() => {});
  }, [channel, isListed]);
}
