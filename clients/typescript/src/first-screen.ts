/**
 * The first screen of a device that is new or was away for long: the newest channels, with their last events.
 *
 *     SYNC, newest ─► last events ─► some history ─► the rest of the list, from its end to these channels
 */

import type { Chan } from "./channel.js";
import type { Engine } from "./engine.js";
import { PAGE } from "./loader.js";

const CHANNELS = 50;
/** Bytes of history. With the list and the last messages, which take about 28 KB, a first screen has less than 64 KB. */
const HISTORY_BYTES = 32_000;
/** An event without its body, at most. */
const EVENT_BYTES = 48;
/** The rest of the list waits for the first screen, but not for longer. */
const WAIT_MS = 10_000;

export class FirstScreen {
  readonly #engine: Engine;
  /** The epoch and the position in the inbox up to which the newest channels are known. */
  #epoch: number | undefined;
  #ahead = 0;
  /** The next position in the list below them. */
  #place = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** Loads it, unless the newest channels are known at least up to `cursor`. */
  async load(cursor: number): Promise<void> {
    const engine = this.#engine;
    if (this.#isKnown(cursor)) return;
    const fields = { newest: true, after: 0, epoch: 0, limit: CHANNELS };
    const answer = await engine.ask("SYNC", fields, false).catch(() => {});
    if (answer?.name !== "SYNCED") return;
    let place = 1;
    for (const { moved } of engine.channels.values()) place = Math.max(place, moved + 1);
    const { entries } = answer;
    for (const row of entries.reverse()) engine.list(row);
    this.#epoch = engine.epoch;
    this.#ahead = Math.max(...entries.map(({ userSeq }) => userSeq));
    this.#place = place;
    engine.flush();
    engine.emit("state", engine.connection.state); // the list is not empty
    const wait = new Promise((resolve) => (this.#timer = setTimeout(resolve, WAIT_MS)));
    await Promise.race([this.#fill(entries.reverse().map(({ channel }) => engine.channel(channel))), wait]);
    clearTimeout(this.#timer);
  }

  /** Loads the last events, then history from the top down, as much as fits if all messages are as long as the last. */
  async #fill(channels: readonly Chan[]): Promise<void> {
    await Promise.all(channels.map((chan) => this.#engine.load(chan)));
    let room = HISTORY_BYTES;
    try {
      for (const { id, line } of channels) {
        room -= PAGE * ((line.last?.body.length ?? 0) + EVENT_BYTES);
        if (room < 0) return;
        await this.#engine.older(id);
      }
    } catch {
      // The client was closed, or the server does not answer. Opening a channel loads it, too.
    }
  }

  /** Moves a channel below the newest ones, if the inbox has put it to the top of the list with an older row. */
  place(chan: Chan, before: number, userSeq: number): void {
    if (this.#isKnown(userSeq)) chan.moved = Math.max(before, this.#place++);
  }

  #isKnown(userSeq: number): boolean {
    return this.#epoch === this.#engine.epoch && userSeq <= this.#ahead;
  }

  close(): void {
    clearTimeout(this.#timer);
  }
}
