/** A store on top of whatever an app has: a file, a table in a database, the key-value storage of a phone. */
import type { Store } from "./api.js";
/** A key with its new text. `undefined` deletes the key. */
export type StoreChange = readonly [key: string, value: string | undefined];
/** Keeps texts by key, for one device. The texts include tokens and messages. Only one process may use them at a time. */
export interface StoreBackend {
    /** Returns all keys with their texts. Called once. */
    read(): Promise<Iterable<readonly [key: string, value: string]>>;
    /** Applies all changes or none, also in a crash, and resolves when they are durable. Calls never overlap. */
    write(changes: readonly StoreChange[]): Promise<void>;
    /** Called after the last write. */
    close?(): Promise<void> | void;
}
/** A store for `connect` and `Accounts`. It outlives its clients, and serves one at a time. */
export interface OpenStore extends Store {
    /** Waits for pending writes and closes the backend. Close the client first. A process may also exit without this. */
    close(): Promise<void>;
}
/** Makes a store for the login, the unsent messages, the channel list, recent events and the positions of a bot. */
export declare function createStore(backend: StoreBackend): Promise<OpenStore>;
