/** What only Node.js needs: `@throng/client/node`. */
import { type OpenStore } from "../custom-store.js";
/**
 * Keeps the login, the unsent messages, the channel list, recent events and the positions of a bot in a folder, which
 * only the user of this process can read. Every write is synced, so the store survives crashes. Pass it to `Accounts` and
 * to `connect`.
 *
 * Rejects if another process of this machine has the folder open.
 */
export declare function fileStore(folder: string): Promise<OpenStore>;
