/** Threads: a part of one on a screen, and those that the user follows. */

import type { AccountsApi, ChannelId, Client } from "../api.js";
import type { ClientView } from "../client/client.js";
import type { FollowedThreads, ThreadWindow } from "./api.js";
import { Followed } from "./followed.js";
import { Replies } from "./replies.js";

export type * from "./api.js";

/** A new window into the thread that begins with message `first`. It is empty until `moveTo` is called. */
export const threadWindow = (client: Client, id: ChannelId, first: number): ThreadWindow =>
  new Replies(client as ClientView, id, first);

/** Keep the result: it has the marks that the server has not confirmed yet. */
export const followedThreads = (client: Client, accounts: Pick<AccountsApi, "request">): FollowedThreads =>
  new Followed(client, accounts);
