/** Which chats ask for the reader's attention. */

import type { ChannelFlags, ChannelInfo } from "@throng/client";

/** The end of a mute that does not end. */
export const FOR_GOOD = 2 ** 48 - 1;

export function isMuted({ notify, mutedUntil }: Pick<ChannelFlags, "notify" | "mutedUntil">, now: number): boolean {
  return notify === "none" || mutedUntil > now;
}

/** Whether a chat has new messages or an edit that mentions the reader, or the reader has marked it as unread. */
export function isUnread(info: Pick<ChannelInfo, "unread" | "mentions" | "isMarkedUnread">): boolean {
  return info.unread > 0 || info.mentions > 0 || info.isMarkedUnread;
}

/** Whether only messages that mention the reader notify them. In large channels, that is so unless they ask for all. */
export function hearsMentions({ notify, isLarge }: Pick<ChannelInfo, "notify" | "isLarge">): boolean {
  return notify === "mentions" || (isLarge && notify === "all");
}

/** How many messages call the reader: all, or only those that mention them, and replies in threads that they follow. */
export function calls(info: ChannelInfo, now: number): number {
  if (info.isRequest || isMuted(info, now)) return 0;
  return Math.max(hearsMentions(info) ? 0 : info.unread, info.mentions) + info.unreadReplies;
}
