/** Decrypts the message of a notification in a service worker: `@throng/client/peek`. */
import type { ChannelId, ConnectOptions, UserId } from "../api.js";
export interface Peeked {
    readonly sender: UserId;
    readonly text: string;
    readonly attributes: ReadonlyMap<number, Uint8Array>;
}
/**
 * Reads a message with the keys that the user's pages keep in this browser. It stores nothing, so a page decrypts the message again.
 * Undefined if this device cannot read it.
 */
export declare function peek(server: Pick<ConnectOptions, "token" | "url">, user: UserId, channel: ChannelId, seq: number): Promise<Peeked | undefined>;
