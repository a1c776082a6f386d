/** Lets a few chats that no one waits for work at a time. One new device makes all chats of its user ask and commit. */

import { BACKGROUND_MAX } from "./limits.js";

export class Turns {
  #running = 0;
  /** By channel: each has at most one task. */
  readonly #waiting = new Map<string, () => void>();

  /** `rank`: the highest goes first. */
  constructor(private readonly rank: (channel: string) => number) {}

  async run<T>(channel: string, task: () => Promise<T>): Promise<T> {
    if (this.#running < BACKGROUND_MAX) this.#running++;
    else await new Promise<void>((resolve) => this.#waiting.set(channel, resolve));
    return task().finally(() => {
      if (--this.#running >= BACKGROUND_MAX || !this.#waiting.size) return;
      this.admit(
        [...this.#waiting.keys()].reduce((best, other) => (this.rank(other) > this.rank(best) ? other : best)),
      );
    });
  }

  /** Begins the task of a channel at once, if one is waiting. */
  admit(channel: string): void {
    this.#waiting.get(channel)?.();
    if (this.#waiting.delete(channel)) this.#running++;
  }
}
