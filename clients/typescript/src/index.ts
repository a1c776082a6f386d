/** The main entry point: the client, accounts, and the functions that read and follow the events of channels. */

import type { Account, ChannelEvent, Client, ConnectOptions, Notice, ProductUser, Store, UserId } from "./api.js";
import { connect as start, presenceOf as watch } from "./client/client.js";
import { noticeOf as read } from "./client/settings.js";
import { deleteBrowserStore as deleteStore, browserStore as openBrowserStore } from "./stores/browser-store.js";

export { Accounts, type AccountsOptions, blocks, contacts, devices } from "./accounts.js";
export type * from "./api.js";
export { directChannelId, type MessageId, messageId, parseMessageId, userId } from "./base/ids.js";
export { SignedOut } from "./base/signed-out.js";
export { type Attachment, filesOf } from "./client/attachments.js";
export { type CallRecord, callOf } from "./client/call-records.js";
export { type FollowOptions, follow } from "./client/follow.js";
export { groupPhoto, isDeletion, wasDeleted } from "./client/groups.js";
export {
  copyFiles,
  eventAt,
  isSilent,
  type LinkPreview,
  linkPreview,
  mentionedIn,
  mentioning,
  messageAt,
  previewAt,
  type Reactor,
  reactors,
} from "./client/messages.js";
export { type TimelineWindow, timelineWindow, type WindowSnapshot, withChanges } from "./client/window.js";

// The types are repeated here, so that the published declarations do not refer to internal modules.

/** Connects a device to Throng. Returns at once; the views fill as answers arrive. */
export const connect: (options: ConnectOptions) => Client = start;

/**
 * Keeps unsent messages, the channel list and recent events in IndexedDB. Undefined if the browser has none or
 * blocks it: the client then keeps them in memory. The owner is an account or, if your own backend issues the tokens,
 * one of its users. Each user has a store of their own on each device.
 *
 * All tabs with the same store share one connection (on https and localhost).
 *
 * The store of an account takes over the unsent messages of earlier logins that the server has ended.
 */
export const browserStore: (owner: ProductUser | Pick<Account, "device" | "before">) => Store | undefined =
  openBrowserStore;

/** Deletes the store of a user of your product, with its unsent messages. Call it when the user logs out. */
export const deleteBrowserStore: (owner: ProductUser) => Promise<void> = deleteStore;

/** What an event reports about settings, a member or a pinned message; undefined for other events. */
export const noticeOf: (event: ChannelEvent) => Notice | undefined = read;

/**
 * Like `client.presence`, for chosen people, such as those on screen. They need a direct channel with the user. All
 * views together watch up to 200 people, and chosen ones go first. Each call returns a new view.
 */
export const presenceOf: (client: Client, users: readonly UserId[]) => Client["presence"] = watch;
