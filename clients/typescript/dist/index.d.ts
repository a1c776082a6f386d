export { SignedOut } from "./signed-out.js";
export { directChannelId, messageId, parseMessageId, userId, type MessageId } from "./ids.js";
export { Accounts, blocks, contacts, devices, type AccountsOptions } from "./accounts.js";
import type { Account, ChannelEvent, Client, ConnectOptions, DeviceId, Notice, Store, UserId } from "./api.js";
export type * from "./api.js";
/** Connects a device to Throng. Returns at once; the views fill as answers arrive. */
export declare const connect: (options: ConnectOptions) => Client;
/**
 * Keeps unsent messages, the channel list and recent events in IndexedDB. Undefined if the browser has none: the client
 * then keeps them in memory. The owner is an account or, if your own backend signs the tokens, the device id in them.
 * Devices must not share a store, nor use two.
 *
 * All tabs with the same store share one connection (on https and localhost).
 *
 * The store of an account takes over the unsent messages of earlier logins that the server has ended.
 */
export declare const browserStore: (owner: DeviceId | Pick<Account, "device" | "before">) => Store | undefined;
/** What an event reports about settings, a member or a pinned message; undefined for other events. */
export declare const noticeOf: (event: ChannelEvent) => Notice | undefined;
/**
 * Like `client.presence`, for chosen people, such as those on screen. They need a direct channel with the user. All
 * views together watch up to 200 people, and chosen ones go first. Each call returns a new view.
 */
export declare const presenceOf: (client: Client, users: readonly UserId[]) => Client["presence"];
