/** What the pages and the service worker tell each other. */

import type { ChannelId, UserId } from "@throng/client";

/** The data of a push message, and of a notification. */
export interface Push {
  readonly user: UserId;
  readonly channel: ChannelId;
}

/** Does the reader see this chat now? The answer is `seen` then. */
export interface Asked extends Push {
  readonly type: "asked";
}

/** The reader has clicked on a notification. A window of that account opens the chat and answers `mine`. */
export interface Opened extends Push {
  readonly type: "opened";
}
