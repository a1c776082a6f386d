import { createStore, type OpenStore, type StoreChange } from "../../src/stores/custom-store.js";

/** Texts that outlive their process, as an app's own store would keep them. */
export class Texts {
  readonly all = new Map<string, string>();
  #owner = 0;
  isFull = false;
  refused = 0;
  /** Called after every write that arrived. */
  written: (changes: readonly StoreChange[]) => void = () => {};

  /** A store for the next process. */
  open(): Promise<OpenStore> {
    const owner = ++this.#owner;
    return createStore({
      read: async () => new Map(this.all),
      write: async (changes) => {
        if (this.isFull && ++this.refused) throw new Error("the disk is full");
        if (owner === this.#owner) {
          for (const [key, text] of changes) void (text === undefined ? this.all.delete(key) : this.all.set(key, text));
          this.written(changes);
        }
        if (owner !== this.#owner) await new Promise(() => {});
      },
    });
  }

  /** The process stops: none of its writes returns any more. */
  crash(): void {
    this.#owner++;
  }
}
