import { useEffect } from "preact/hooks";
import { hrefOf, replace } from "../base/route.ts";
import type { Chat } from "../ui/chat-context.ts";

/** What happens once, when the reader opens a chat. */
export function useArrival({ channel, show }: Chat, seq: number | undefined, isListed: boolean): void {
  const { snapshot } = channel.events;
  const isPending = snapshot.loading || !!snapshot.error;
  useEffect(() => {
    if (!seq || isPending) return;
    replace(hrefOf.chat(channel.id));
    show(seq);
  }, [seq, isPending]);
  // That was what the reader wanted to remember.
  useEffect(() => {
    if (channel.info.snapshot.isMarkedUnread) channel.setFlags({ isMarkedUnread: false }).catch(() => {});
  }, [channel, isListed]);
}
