/** Pages of a thread in both directions. The server only lists the replies before a number (W-LIST-1). */

import type { ClientView } from "../client/client.js";
import type { Event } from "../engine/timeline.js";
import { Selection } from "../wire/values.js";
import { GUESSES_MAX, SPAN_MIN } from "./limits.js";

export interface Page {
  /** In rising order. */
  readonly events: readonly Event[];
  /** No reply from this event to the last one of the page is missing. 0 if the page begins the thread. */
  readonly from: number;
  /** The page includes the changes through this event. */
  readonly asOf: number;
  /** Whether the thread had no later reply then. */
  readonly isEnd: boolean;
}

export class Pages {
  /** How many events of the channel the next page is expected to cover. */
  #span = SPAN_MIN;

  constructor(
    private readonly client: ClientView,
    private readonly id: string,
    private readonly first: number,
  ) {}

  /** The replies before an event, or the newest ones. */
  async before(seq = 0): Promise<Page> {
    const { client, id, first } = this;
    const { head } = client.channel(id).info.snapshot;
    const page = await client.call("listed", id, { selection: Selection.Thread, first, before: seq });
    const events = page.events
      .map((event) => (event.sender === client.user ? { ...event, own: true } : event))
      .reverse();
    const asOf = events[0]?.asOf ?? head;
    return { events, from: (page.more && events[0]?.seq) || 0, asOf, isEnd: !seq || seq > asOf };
  }

  /** A page with the first reply after an event, or the end of the thread. Usually the first guess finds it. */
  async after(seq: number): Promise<Page> {
    // There is no reply from `seq + 1` through `low`, and at least one between `low` and `high`.
    let [low, high, span] = [seq, Infinity, this.#span];
    for (let guess = 0; guess < GUESSES_MAX; guess++) {
      const before = Math.min(low + 1 + span, Math.ceil((low + 1 + high) / 2), Number.MAX_SAFE_INTEGER);
      const page = await this.before(before);
      const last = page.events.at(-1)?.seq ?? 0;
      if (page.from > low + 1) [high, span] = [page.from + 1, guess ? span : SPAN_MIN];
      else if (last > seq || page.isEnd) {
        this.#span = Math.max(Math.floor((last - (page.events[0]?.seq ?? 0)) * 0.8), SPAN_MIN);
        return { ...page, from: Math.min(page.from, seq + 1) };
      } else [low, span] = [before - 1, span * 4];
    }
    return { events: [], from: seq + 1, asOf: 0, isEnd: true };
  }
}
