/** What the reader can do with a chat in the list, as it is now. */

import type { Channel, ChannelFlags, ChannelInfo } from "@throng/client";
import { t } from "../language/texts.ts";
import { FOR_GOOD, hearsMentions, isMuted, isUnread } from "./attention.ts";

const HOUR_MS = 3_600_000;

export interface ChatAction {
  readonly label: string;
  /** The key that does the same on a row of the list. */
  readonly key?: string;
  readonly run: (channel: Channel) => Promise<void>;
}

export function actionsOn(info: ChannelInfo, now: number): readonly ChatAction[] {
  const set = (flags: Partial<ChannelFlags>) => (channel: Channel) => channel.setFlags(flags);
  const isQuiet = isMuted(info, now);
  const isTerse = hearsMentions(info);
  const notify = isTerse ? (info.isLarge ? "every" : "all") : "mentions";
  const archive = info.isArchived ? t("move-out-archive") : t("action-archive");
  return [
    isUnread(info)
      ? { label: t("mark-as-read"), key: "u", run: markRead }
      : { label: t("mark-as-unread"), key: "u", run: set({ isMarkedUnread: true }) },
    isQuiet
      ? { label: t("unmute"), key: "m", run: set({ mutedUntil: 0, ...(info.notify === "none" && { notify: "all" }) }) }
      : { label: t("mute"), key: "m", run: set({ mutedUntil: FOR_GOOD }) },
    ...(isQuiet ? [] : [{ label: t("mute-for-an-hour"), run: set({ mutedUntil: now + HOUR_MS }) }]),
    ...(isQuiet || info.class === "direct"
      ? []
      : [{ label: isTerse ? t("notify-about-everything") : t("notify-about-mentions"), run: set({ notify }) }]),
    // A group that is archived for all stays in the archive, whatever the reader chooses.
    ...(info.isArchivedForAll ? [] : [{ label: archive, key: "a", run: set({ isArchived: !info.isArchived }) }]),
  ];
}

async function markRead(channel: Channel): Promise<void> {
  channel.markRead();
  if (channel.info.snapshot.isMarkedUnread) await channel.setFlags({ isMarkedUnread: false });
}
