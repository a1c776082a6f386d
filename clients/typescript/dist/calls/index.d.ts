/**
 * Voice and video calls in browsers, for up to four people (docs/use/calls.md).
 *
 *     index.ts: rings ─► session.ts: one call ─► link.ts: one peer ─► mailbox.ts ─► signals
 */
import type { Client, ConnectOptions } from "../api.js";
import type { Calls } from "./api.js";
export type { Call, CallRecord, Calls, CallsState, Ending, Peer, Ring, Sending } from "./api.js";
export { callOf } from "./records.js";
/** Listens for rings. Call it once at the start of every tab, with `token` and `url` as for `connect`. */
export declare function calls(client: Client, options: Pick<ConnectOptions, "token" | "url">): Calls;
