/**
 * Keeps the files of the trays in IndexedDB, so that they and the messages that wait for them survive a reload.
 *
 * A tab holds a lock for each of its files. A tab that starts takes over those whose lock is free. Without Web Locks
 * (pages without https), or if the disk is full, the files last as long as the page.
 */

import { clear, createStore, del, get, keys, set, type UseStore } from "idb-keyval";
import type { Upload } from "./uploads.ts";

/** Browsers may copy a file that is stored. */
const SAVED_BYTES_MAX = 512_000_000;

export type Kept = Omit<Upload, "end" | "progress" | "preview" | "problem" | "mayPass">;

export class Saved {
  readonly #store: UseStore;
  /** Releases the locks, by the keys of their files. */
  readonly #held = new Map<string, () => void>();
  /** The newest states that are not on disk. */
  readonly #unsaved = new Map<string, Kept>();
  #writes: Promise<unknown> = Promise.resolve();

  constructor(user: string) {
    this.#store = createStore(`throng-uploads-${user}`, "records");
  }

  /** The files that no other tab has, in the order in which they were added. */
  async adopt(): Promise<readonly Kept[]> {
    const found: Kept[] = [];
    const takeAll = async () => {
      for (const key of await keys<string>(this.#store)) {
        if (this.#held.has(key) || !(await this.#lock(key))) continue;
        // Read under the lock: the other tab may have sent it since the keys were listed.
        const kept = await get<Kept>(key, this.#store);
        if (kept) found.push(kept);
        else this.#release(key);
      }
    };
    // Tabs that start together must not each take some files of one message.
    await this.#write(() => navigator.locks.request("throng-uploads", takeAll));
    return found;
  }

  put({ key, place, file, asFile, voice, resume, result, resultAt, message }: Upload): void {
    const kept: Kept = { key, place, file, asFile, voice, resume, result, resultAt, message };
    this.#unsaved.set(key, kept);
    if (file.size > SAVED_BYTES_MAX) return;
    void this.#write(async () => {
      if (this.#unsaved.get(key) !== kept || !(this.#held.has(key) || (await this.#lock(key)))) return;
      await set(key, kept, this.#store);
      if (this.#unsaved.get(key) === kept) this.#unsaved.delete(key);
    });
  }

  remove(key: string): void {
    this.#unsaved.delete(key);
    void this.#write(() => del(key, this.#store).finally(() => this.#release(key)));
  }

  /** Whether closing the page would lose a file. */
  get hasUnsaved(): boolean {
    return this.#unsaved.size > 0;
  }

  clear(): Promise<unknown> {
    return this.#write(() => clear(this.#store));
  }

  /** Leaves the files to the next session. */
  close(): void {
    void this.#write(async () => [...this.#held.keys()].forEach((key) => this.#release(key)));
  }

  #write(change: () => Promise<unknown>): Promise<unknown> {
    return (this.#writes = this.#writes.then(change).catch(() => {}));
  }

  /** Returns false if another tab has the lock. */
  #lock(key: string): Promise<boolean> {
    return new Promise((resolve, reject) => {
      const hold = (lock: Lock | null) => {
        resolve(!!lock);
        return lock && new Promise<void>((release) => this.#held.set(key, release));
      };
      navigator.locks.request(`throng-upload-${key}`, { ifAvailable: true }, hold).catch(reject);
    });
  }

  #release(key: string): void {
    this.#held.get(key)?.();
    this.#held.delete(key);
  }
}
