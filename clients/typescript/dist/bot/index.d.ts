/** One resumable stream of the messages of all chats: `@throng/client/bot`. */
import type { Client } from "../api.js";
import type { BotOptions, Handler } from "./api.js";
export type * from "./api.js";
export { botToken } from "./token.js";
/**
 * Calls `handler` with every message of other users, in all chats: in order within a chat, and for many chats at the same
 * time. It begins with the first call for the client's store, and in a group when the user joins it. After a restart it
 * continues where it was. It marks handled messages as read.
 *
 * Resolves when the client is closed or the signal is aborted. Rejects if the bot cannot continue: its login has ended,
 * its store cannot be written, or its options are wrong. A lost connection is not such a reason.
 */
export declare function onMessage(client: Client, handler: Handler, options?: BotOptions): Promise<void>;
