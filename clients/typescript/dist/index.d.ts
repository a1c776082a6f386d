import type { Account, Client, ConnectOptions, DeviceId, Store } from "./api.js";
export type * from "./api.js";
export { SignedOut } from "./signed-out.js";
/** Connects a device to Throng. Returns at once; the views fill as answers arrive. */
export declare const connect: (options: ConnectOptions) => Client;
/**
 * Keeps unsent messages, the channel list and recent events in IndexedDB. Undefined if the browser has none: the client
 * then keeps them in memory. The owner is an account or, if your own backend signs the tokens, the device id in them.
 * Devices must not share a store, nor use two.
 *
 * All tabs with the same store share one connection (on https and localhost), so their pages must import `connect` from
 * the same place.
 *
 * The store of an account takes over the unsent messages of earlier logins that the server has ended.
 */
export declare const browserStore: (owner: DeviceId | Pick<Account, "device" | "before">) => Store | undefined;
