import type { Entry, Records } from "../../src/engine/store.js";
import { SavedRecords } from "../../src/stores/records.js";

/** A store that outlives its client. Writes of a client that has crashed are lost. */
export class Disk {
  private readonly records = new Map<string, unknown>();
  private owner = 0;
  /** A full disk refuses everything except deletions. */
  isFull = false;
  /** Called after every write that arrived. */
  written: (entries: readonly Entry[]) => void = () => {};

  /** A store for the next client. Earlier ones cannot write any more. */
  open(): Records {
    const owner = ++this.owner;
    return new SavedRecords({
      read: async () => structuredClone(this.records),
      write: async (entries) => {
        if (owner !== this.owner) return;
        if (this.isFull && entries.some(([, value]) => value !== undefined)) throw new Error("the disk is full");
        for (const [key, value] of structuredClone(entries)) {
          if (value === undefined) this.records.delete(key);
          else this.records.set(key, value);
        }
        this.written(entries);
      },
      close() {},
    });
  }

  /** The client that has the store stops in the middle of what it does. */
  crash(): void {
    this.owner++;
  }

  get keys(): string[] {
    return [...this.records.keys()];
  }
}
