/**
 * Decides which chats take a turn. It compares the heads in the client's list with the bot's positions, so it needs no
 * hint that could get lost, and holds at most one entry for each chat.
 */

import type { Chan } from "../channel.js";
import type { Context } from "./attempt.js";
import { EVENTS_KEPT, POLLS_PER_TICK, SUBSCRIPTIONS_MAX, TURN_MS, pauseAfter } from "./limits.js";
import { StoreFailed, isLarge } from "./positions.js";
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

  constructor(context: Context) {
    this.#context = context;
    // If a message has ended the process, the others that were in progress should not meet it again.
    for (const chan of context.engine.channels.values()) {
      const attempts = context.positions.get(chan.id)?.next?.attempts ?? 0;
      if (attempts > 1) this.#paused.set(chan, { until: Date.now() + pauseAfter(attempts - 1), failures: 0 });
    }
  }

  /** Checks all chats. */
  scan(): void {
    const { engine, positions, isStopped } = this.#context;
    if (isStopped()) return;
    for (const chan of engine.channels.values()) {
      this.#follow(chan);
      if (positions.isBehind(chan)) this.#add(chan);
    }
    this.#start();
  }

  /** Polls the next large channels, and checks all chats. */
  tick(): void {
    for (const chan of [...this.#polled].slice(0, POLLS_PER_TICK)) {
      this.#polled.delete(chan);
      this.#polled.add(chan);
      this.#add(chan);
    }
    this.scan();
  }

  /** Ends the subscriptions and waits for the turns in progress. */
  async stop(): Promise<void> {
    const { engine } = this.#context;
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
    if (!this.#turns.has(chan) && (this.#paused.get(chan)?.until ?? 0) <= Date.now()) this.#queue.add(chan);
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
    const endsAt = Date.now() + TURN_MS;
    let hasSlot = true;
    const release = () => {
      if (hasSlot) this.#busy--;
      hasSlot = false;
      this.#start();
    };
    this.#busy++;
    let [pause, failures] = [0, 0];
    try {
      pause = await takeTurn(this.#context, chan, { release, isOver: () => this.#queue.size > 0 && Date.now() > endsAt });
    } catch (error) {
      failures = (this.#paused.get(chan)?.failures ?? 0) + 1;
      pause = pauseAfter(failures);
      const { code } = error as { code?: string };
      if (error instanceof StoreFailed) fail(error);
      // An outage is reported once for all chats, and a chat that the user has left is about to leave the list.
      else if (!isStopped() && code !== "timeout" && code !== "not_found") options.onError(error, undefined);
    }
    if (pause) this.#paused.set(chan, { until: Date.now() + pause, failures });
    else this.#paused.delete(chan);
    this.#turns.delete(chan);
    this.#trim(chan);
    // Answers leave the outbox when their events are loaded.
    if (chan.outbox.sends.length && !isStopped()) void engine.load(chan);
    if (positions.isBehind(chan)) this.#add(chan);
    release();
  }
}
