/** Signals: messages between members that are never stored (SPEC §20). */
import type { ChannelId, Client, UserId } from "./api.js";
export interface Signal {
    readonly channel: ChannelId;
    /** The sender, which the server has checked. */
    readonly user: UserId;
    readonly device: string;
    /** The call that this device is in, which the server has checked too; otherwise 0. */
    readonly call: number;
    readonly kind: string;
    readonly body: Uint8Array;
    /** The body as text. */
    readonly text: string;
}
export interface SignalOptions {
    /** The recipient. Default: all members including the sender, if there are at most 32 and the body has at most 1,024 bytes. */
    readonly user?: UserId | undefined;
    /** The only device to reach. */
    readonly device?: string | undefined;
    /** The call that sender and recipient must be in. */
    readonly call?: number | undefined;
}
export interface Signals {
    /**
     * Passes up to 16,384 bytes to the sessions that the recipients have now. Resolves when the server has allowed it, which does not
     * mean that it arrives; it may also arrive twice. Without a connection, it waits for up to 30 s.
     *
     * Rejects with `not_found` unless both are members, `forbidden` in a request, after a block or without the right to post, and `limit`.
     */
    send(channel: ChannelId, kind: string, content: string | Uint8Array, options?: SignalOptions): Promise<void>;
    /** Calls the listener for each signal, in every tab. Returns a function that ends this. */
    listen(listener: (signal: Signal) => void): () => void;
}
/** The signals of a client. Call it at the start of every tab, because any of them may hold the connection. */
export declare function signalsOf(client: Client): Signals;
