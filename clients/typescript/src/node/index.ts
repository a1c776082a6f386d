/** What only Node.js needs: `@throng/client/node`. */

import { mkdir } from "node:fs/promises";
import { resolve } from "node:path";
import { createStore, type OpenStore } from "../stores/custom-store.js";
import { Journal } from "./journal.js";
import { lock } from "./lock.js";

/**
 * Keeps the login, the unsent messages, the channel list, recent events and the positions of a bot in a folder, which
 * only the user of this process can read. Every write is synced, so the store survives crashes. Pass it to `Accounts`
 * and to `connect`.
 *
 * Rejects if another process of this machine has the folder open.
 */
export async function fileStore(folder: string): Promise<OpenStore> {
  folder = resolve(folder);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const unlock = await lock(folder);
  const journal = new Journal(folder);
  const close = () => journal.close().finally(unlock);
  try {
    return await createStore({ read: () => journal.read(), write: (changes) => journal.write(changes), close });
  } catch (error) {
    await close();
    throw error;
  }
}
