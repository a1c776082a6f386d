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
