/** Delivers items to one peer once and in order, over signals that may be lost, doubled or overtaken (go-back-N). */

import { steadyNow } from "../base/clock.js";
import { BATCH_MAX, HEARTBEAT_MS, RESEND_MS } from "./limits.js";
import type { Batch, Item } from "./notes.js";

export class Mailbox {
  /** Items that the peer has not confirmed, with the numbers from `#confirmed` on. */
  readonly #open: Item[] = [];
  #confirmed = 0;
  #sent = 0;
  #received = 0;
  #owesAnswer = false;
  #isSending = false;
  #sentAt = 0;
  /** When items were last sent. */
  #itemsAt = 0;

  /** `send` must not reject. */
  constructor(private readonly send: (batch: Batch) => Promise<void>) {}

  post(item: Item): void {
    this.#open.push(item);
    this.flush();
  }

  /** Returns the items that are new and next. */
  take({ first, items, received }: Batch): readonly Item[] {
    this.#confirmed += this.#open.splice(0, Math.max(received - this.#confirmed, 0)).length;
    this.#sent = Math.max(this.#sent, this.#confirmed);
    const fresh = first > this.#received ? [] : items.slice(this.#received - first);
    this.#received += fresh.length;
    this.#owesAnswer ||= items.length > 0;
    this.flush();
    return fresh;
  }

  /** Sends what is due, with one signal in flight at a time. Call it regularly. */
  flush(): void {
    const now = steadyNow();
    if (this.#isSending) return;
    if (now - this.#itemsAt >= RESEND_MS) this.#sent = this.#confirmed;
    let size = 0;
    const fits = (item: Item, at: number) => (size += JSON.stringify(item).length) <= BATCH_MAX || !at;
    const [first, items] = [this.#sent, this.#open.slice(this.#sent - this.#confirmed).filter(fits)];
    if (!items.length && !this.#owesAnswer && now - this.#sentAt < HEARTBEAT_MS) return;
    if (items.length) this.#itemsAt = now;
    [this.#sent, this.#sentAt, this.#owesAnswer, this.#isSending] = [first + items.length, now, false, true];
    void this.send({ first, items, received: this.#received }).then(() => {
      this.#isSending = false;
      this.flush();
    });
  }
}
