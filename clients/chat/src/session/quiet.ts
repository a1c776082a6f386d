/** Do not disturb: the time before which nothing notifies the user. The server applies it to push messages. */

import type { Accounts } from "@throng/client";
import { Value } from "../base/value.ts";

/** Another device may change the setting. A burst of messages asks the server only once in this time. */
const FRESH_MS = 5_000;

export class Quiet extends Value<number> {
  readonly #accounts: Accounts;
  #changes = 0;
  #checkedAt = -Infinity;
  #checked: Promise<void> | undefined;

  constructor(accounts: Accounts) {
    super(0);
    this.#accounts = accounts;
  }

  async load(): Promise<void> {
    const changes = this.#changes;
    const { quietUntil } = await this.#accounts.settings();
    if (changes === this.#changes) this.set(quietUntil);
  }

  async change(quietUntil: number): Promise<void> {
    await this.#accounts.settings({ quietUntil });
    this.#changes += 1;
    this.set(quietUntil);
  }

  /** Uses the last known value if the server cannot be reached. */
  async isOn(): Promise<boolean> {
    if (performance.now() - this.#checkedAt > FRESH_MS) {
      this.#checkedAt = performance.now();
      this.#checked = this.load().catch(() => {});
    }
    await this.#checked;
    return this.snapshot > Date.now();
  }
}
