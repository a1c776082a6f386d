/** What a chat shows of the unread replies in its threads. */

import type { FollowedThread } from "@throng/client/threads";
import { plural } from "../model/names.ts";
import { useChat } from "../ui/chat-context.ts";
import { Icon } from "../ui/icons.tsx";
import { rowOf, useFollowed } from "./followed.ts";

export function Count({ row: { unread, mentions } }: { row: FollowedThread }) {
  return (
    <span class="n">
      <i>
        {mentions > 0 && <span title={`${plural(mentions, "reply", "replies")} for you`}>@ </span>}
        {unread > 999 ? "999+" : unread} new
      </i>
    </span>
  );
}

/** Follows the number of replies below the first message. */
export function NewReplies({ first }: { first: number }) {
  const row = rowOf(useFollowed(), useChat().channel.id, first);
  return row?.unread ? <Count row={row} /> : null;
}

/** Leads to unread replies, since their first message may be far from the screen. `open`: the thread that is shown. */
export function RepliesNotice({ open }: { open: number | undefined }) {
  const { channel, openThread } = useChat();
  const rows =
    useFollowed().snapshot?.filter((row) => row.channel === channel.id && row.unread && row.first !== open) ?? [];
  const [newest] = rows;
  if (!newest) return null;
  const replies = plural(
    rows.reduce((sum, { unread }) => sum + unread, 0),
    "new reply",
    "new replies",
  );
  return (
    <button type="button" class="btn sm replies-notice" onClick={() => openThread(newest.first)}>
      <Icon name="thread" />
      {replies} in {rows.length > 1 ? `${rows.length} threads` : "a thread"}
    </button>
  );
}
