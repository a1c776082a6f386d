/** The IndexedDB database of a device. */

import type { DeviceId } from "../api.js";

export const TABLE = "records";
/** Version of the records. Raise it when those of channels change: the client then loads all channels again. */
const FORMAT = 3;
/**
 * The version after the login has ended. Moving to it leaves only unsent messages. It also closes the database in all
 * tabs, and none can open it again to store more.
 */
export const RETIRED = 2 ** 30;

export const nameOf = (device: DeviceId): string => `throng-${device}`;

export const settled = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

export async function open(device: DeviceId, version = FORMAT): Promise<IDBDatabase> {
  const opening = indexedDB.open(nameOf(device), version);
  opening.onupgradeneeded = ({ oldVersion }) => {
    if (!oldVersion) return void opening.result.createObjectStore(TABLE);
    const table = opening.transaction!.objectStore(TABLE);
    table.delete("inbox");
    table.delete(IDBKeyRange.bound("c/", "c0"));
  };
  return settled(opening);
}

/** A database that is opened again if the browser closes it, as Safari does in the background. */
export class Database {
  #handle!: IDBDatabase;
  #reopening: Promise<void> | undefined;
  /** Set by {@link close}, and when another tab retires or deletes the database. */
  isClosed = false;

  /** `onErased` is called if the browser has deleted the data. */
  constructor(
    handle: IDBDatabase,
    private readonly onErased = () => {},
  ) {
    this.#take(handle);
  }

  #take(handle: IDBDatabase): void {
    this.#handle = handle;
    handle.onversionchange = () => this.close();
    handle.onclose = () => void this.#reopen().catch(() => {}); // the next use tries again
    if (this.isClosed) handle.close();
  }

  #reopen(): Promise<void> {
    if (this.#reopening) return this.#reopening;
    const opening = indexedDB.open(this.#handle.name, this.#handle.version);
    opening.onupgradeneeded = () => {
      opening.transaction!.abort();
      this.onErased();
    };
    return (this.#reopening = settled(opening)
      .finally(() => (this.#reopening = undefined))
      .then((handle) => this.#take(handle)));
  }

  /** Runs a task in a transaction on the only table. It begins at once, unless the database must be opened first. */
  async use<T>(task: (table: IDBObjectStore) => Promise<T>, mode?: IDBTransactionMode, isStrict?: boolean): Promise<T> {
    const name = this.#handle.objectStoreNames[0]!;
    const run = () =>
      task(this.#handle.transaction(name, mode, { durability: isStrict ? "strict" : "relaxed" }).objectStore(name));
    try {
      return run();
    } catch (error) {
      if (this.isClosed || (error as Error).name !== "InvalidStateError") throw error;
      return this.#reopen().then(run);
    }
  }

  close(): void {
    this.isClosed = true;
    this.#handle.close();
  }
}
