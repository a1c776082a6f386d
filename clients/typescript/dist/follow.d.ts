/** The events of a channel as a stream, built on the public views. */
import type { ChannelEvent, ChannelId, Client } from "./api.js";
export interface FollowOptions {
    /** The last event that the caller has: 0 for the whole history, or the channel's `head` for new events only. */
    after: number;
    /** Ends the loop without an error. */
    signal?: AbortSignal;
}
/**
 * Yields the events of a channel in order, each once, across reconnects. Nothing is queued for a slow reader, which
 * continues from the history. Messages include the changes made so far. Numbers skip events that retention has deleted,
 * and reactions that the option `summaries` has replaced.
 *
 * Ends when the client is closed or signed out, or when the channel disappears from the list: the user has left it, or
 * the server was restored from a backup. Waits if the user is not a member yet, and in an encrypted channel while a
 * message is `locked` or `loading`.
 */
export declare function follow(client: Client, id: ChannelId, options: FollowOptions): AsyncGenerator<ChannelEvent, void>;
