/** The keys of a device, encrypted channels and their files: `@throng/client/keys`. */
import type { Client, UserId } from "../api.js";
import type { Keys } from "./api.js";
export type * from "./api.js";
export { decryptFile, encryptedTransfers } from "./files.js";
/** The keys of a client that was made with the option `encryption`. */
export declare function keysOf(client: Client): Keys;
/** Deletes a user's keys and plaintext from this browser. Call it after a logout: `browserStore` keeps them for the next login. */
export declare function deleteKeys(user: UserId): void;
