/**
 * Decides which chats take a turn. It compares the head of each chat that changes with the bot's position, and holds at
 * most one entry for each chat. Only its start takes time for every chat.
 */

import { steadyNow } from "../base/clock.js";
import type { Chan } from "../engine/channel.js";
import type { Context } from "./attempt.js";
import { EVENTS_KEPT, POLLS_PER_TICK, pauseAfter, SUBSCRIPTIONS_MAX, SWEEP_PER_TICK, TURN_MS } from "./limits.js";
import { isLarge, StoreFailed } from "./positions.js";
import { takeTurn } from "./turn.js";

export class Scheduler {
  readonly #context: Context;
  /** Chats that wait for a slot, in the order of their arrival. */
  readonly #queue = new Set<Chan>();
  readonly #turns = new Map<Chan, Promise<void>>();
  /** Turns that hold a slot. */
  #busy = 0;
  /** Chats whose last turn has failed, and how many turns in a row could not read. */
  readonly #paused = new Map<Chan, { until: number; failures: number }>();
  /** Large channels do not move the inbox (W-SYNC-5). They are subscribed, or polled in this order. */
  readonly #subscribed = new Set<Chan>();
  readonly #polled = new Set<Chan>();
  readonly #changed = new Set<Chan>();
  /** Passes over all chats slowly, so that none depends on a notice of its change. */
  #sweep: Iterator<Chan, undefined> | undefined;

  constructor(context: Context) {
    this.#context = context;
    // If a message has ended the process, the others that were in progress should not meet it again.
    for (const chan of context.engine.channels.values()) {
      const attempts = context.positions.get(chan.id)?.next?.attempts ?? 0;
      if (attempts > 1) this.#paused.set(chan, { until: steadyNow() + pauseAfter(attempts - 1), failures: 0 });
    }
  }

  /** Checks all chats, and from then on those that change. */
  begin(): void {
    const { engine } = this.#context;
    engine.onChange = (chan) => {
      if (!this.#changed.size) queueMicrotask(() => this.#checkChanged());
      this.#changed.add(chan);
    };
    for (const chan of engine.channels.values()) this.#changed.add(chan);
    this.#checkChanged();
  }

  /** Polls the next large channels, and checks the chats that pause and the next ones of the sweep. */
  tick(): void {
    for (let left = Math.min(POLLS_PER_TICK, this.#polled.size); left; left--) {
      const [chan] = this.#polled;
      this.#polled.delete(chan!);
      this.#polled.add(chan!);
      this.#add(chan!);
      this.#changed.add(chan!); // a subscription may be free
    }
    for (const chan of this.#paused.keys()) this.#changed.add(chan);
    this.#sweep ??= this.#context.engine.channels.values();
    for (let left = SWEEP_PER_TICK; left && this.#sweep; left--) {
      const chan: Chan | undefined = this.#sweep.next().value;
      if (chan) this.#changed.add(chan);
      else this.#sweep = undefined;
    }
    this.#checkChanged();
  }

  #checkChanged(): void {
    const { positions, isStopped } = this.#context;
    for (const chan of isStopped() ? [] : this.#changed) {
      this.#follow(chan);
      if (positions.isBehind(chan)) this.#add(chan);
    }
    this.#changed.clear();
    this.#start();
  }

  /** Ends the subscriptions and waits for the turns in progress. */
  async stop(): Promise<void> {
    const { engine } = this.#context;
    engine.onChange = undefined;
    if (!engine.isClosed) for (const { id } of this.#subscribed) engine.watch(id, -1);
    await Promise.all(this.#turns.values());
  }

  #follow(chan: Chan): void {
    const { engine, options } = this.#context;
    if (!chan.moved || !isLarge(chan)) {
      this.#polled.delete(chan);
      if (this.#subscribed.delete(chan)) engine.watch(chan.id, -1);
    } else if (this.#subscribed.has(chan)) {
      this.#trim(chan);
    } else if (this.#subscribed.size < Math.min(options.subscriptions, SUBSCRIPTIONS_MAX)) {
      this.#polled.delete(chan);
      this.#subscribed.add(chan);
      engine.watch(chan.id, 1);
    } else {
      this.#polled.add(chan);
    }
  }

  /** Drops the events that only a screen would need: the client keeps up to 5,000 of each chat. */
  #trim(chan: Chan): void {
    const isSubscribed = this.#subscribed.has(chan);
    const kept = isSubscribed ? EVENTS_KEPT.subscribed : EVENTS_KEPT.other;
    const { line, watchers } = chan;
    if (watchers === +isSubscribed && line.events.length > 2 * kept) line.events = line.events.slice(-kept);
  }

  #add(chan: Chan): void {
    if (!this.#turns.has(chan) && (this.#paused.get(chan)?.until ?? 0) <= steadyNow()) this.#queue.add(chan);
  }

  #start(): void {
    const { options, isStopped } = this.#context;
    for (const chan of this.#queue) {
      if (this.#busy >= options.concurrency || isStopped()) return;
      this.#queue.delete(chan);
      if (chan.moved && chan.mark?.userSeq) this.#turns.set(chan, this.#run(chan));
    }
  }

  async #run(chan: Chan): Promise<void> {
    const { engine, positions, options, isStopped, fail } = this.#context;
    const endsAt = steadyNow() + TURN_MS;
    let hasSlot = true;
    const release = () => {
      if (hasSlot) this.#busy--;
      hasSlot = false;
      this.#start();
    };
    this.#busy++;
    let [pause, failures] = [0, 0];
    try {
      pause = await takeTurn(this.#context, chan, {
        release,
        isOver: () => this.#queue.size > 0 && steadyNow() > endsAt,
      });
    } catch (error) {
      failures = (this.#paused.get(chan)?.failures ?? 0) + 1;
      pause = pauseAfter(failures);
      const { code } = error as { code?: string };
      if (error instanceof StoreFailed) fail(error);
      // An outage is reported once for all chats, and a chat that the user has left is about to leave the list.
      else if (!isStopped() && code !== "timeout" && code !== "not_found") options.onError(error, undefined);
    }
    if (pause) this.#paused.set(chan, { until: steadyNow() + pause, failures });
    else this.#paused.delete(chan);
    this.#turns.delete(chan);
    this.#trim(chan);
    // Answers leave the outbox, and deleted messages the store, when the newest events are loaded.
    const { outbox, line } = chan;
    if ((outbox.sends.length || (line.events.length && line.cursor < line.head)) && !isStopped())
      void engine.load(chan);
    if (positions.isBehind(chan)) this.#add(chan);
    release();
  }
}
