/** What the pages and the service worker tell each other. */

import type { ChannelId, UserId } from "@throng/client";

/** The data of a push message, and of a notification. */
export interface Push {
  readonly user: UserId;
  readonly channel: ChannelId;
  readonly seq: number;
}

/** A notification replaces the one with the same tag. Two accounts of a browser may be in the same group. */
export const tagOf = ({ user, channel }: Omit<Push, "seq">): string => `${user}/${channel}`;

/** Does the reader see this chat now? The answer is `seen` then. */
export interface Asked extends Push {
  readonly type: "asked";
}

/** The reader has clicked on a notification. A window of that account opens the message and answers `mine`. */
export interface Opened extends Push {
  readonly type: "opened";
}
