/** The turn of one chat: a page of its events, in order. */

import type { Chan } from "../engine/channel.js";
import type { Event } from "../engine/timeline.js";
import { Attribute, Flag, isEncrypted, RowState } from "../wire/values.js";
import { Attempt, type Context } from "./attempt.js";
import { pauseAfter } from "./limits.js";
import { isLarge, type Position } from "./positions.js";

export interface Slot {
  /** Whether the turn should end after this message. */
  isOver(): boolean;
  /** Lets another chat begin although this turn continues. */
  release(): void;
}

/** Returns how long the chat has to pause afterwards. */
export async function takeTurn(context: Context, chan: Chan, slot: Slot): Promise<number> {
  const { engine, positions, options } = context;
  const {
    id,
    line: { head },
  } = chan;
  if (options.acceptRequests && chan.mark!.state & RowState.Request) {
    // The server declines the oldest requests above 100 (W-CON-7). A request that has ended needs no answer.
    await engine.ask("FLAG", { channel: id, flag: Flag.Accepted, value: 1 }).catch(() => {});
  }
  let position = await positions.find(chan);
  const events = [...(await engine.history(id, position.seq))];
  if (position.epoch !== engine.epoch) return 0;
  // A poll may find more than the inbox shows.
  if (events.length && isLarge(chan)) chan.line.raise(events.at(-1)!.asOf);
  // Retention has deleted the rest, or the user has left.
  if (!events.length && position.seq < head) position = { ...position, seq: head };
  const park = () => {
    events.length = 0;
    slot.release();
  };
  for (let event; (event = events.shift()) && !context.isStopped();) {
    // Retention, or a hidden history, may have taken the `joined` that ends an absence.
    const isAway = !!position.isAway && event.seq === position.seq + 1;
    const isOwn = event.own || event.sender === engine.meta.user;
    if (event.kind === "message" && !isEncrypted(id) && !isOwn && !event.deleted && !isAway) {
      const pause = await handle(context, id, position, event, park);
      if (pause !== undefined) return pause;
      if (slot.isOver()) events.length = 0;
    }
    const isAboutUser = event.user === engine.meta.user;
    const { epoch } = position;
    position = { epoch, seq: event.seq, time: event.time + 1, isAway: isAboutUser ? event.kind === "left" : isAway };
  }
  if (position !== positions.get(id)) await positions.set(id, position);
  if (position.epoch === engine.epoch && !context.isStopped()) engine.markRead(id, position.seq);
  return 0;
}

/** Returns undefined if the message is done, or the pause before its next attempt. */
async function handle(
  context: Context,
  id: string,
  position: Position,
  event: Event,
  park: () => void,
): Promise<number | undefined> {
  const {
    engine,
    positions,
    options: { attempts, onError },
  } = context;
  const { names } = engine.channel(id);
  if (event.attributes.has(Attribute.Mentions) && ![...names.values()].includes(engine.meta.user)) {
    await positions.set(id, position); // the request may fail, and the messages before this one are done
    names.set((await engine.ask("DESCRIBE", { channel: id })).member, engine.meta.user); // mentions are member numbers
  }
  if (position.next?.seq !== event.seq) position.next = { seq: event.seq, attempts: 0, sends: 0, outcomes: [] };
  const progress = position.next;
  const isSpent = progress.attempts >= attempts;
  if (!isSpent) progress.attempts++;
  const attempt = new Attempt(context, id, position, event, park);
  if (!isSpent) {
    // Counted first, so that a message that ends the process is skipped in the end.
    await positions.set(id, position);
    try {
      await attempt.run();
      // Handlers see a stopped client as failed requests, and may have given up because of them.
      return engine.ending ? 0 : undefined;
    } catch (error) {
      if (engine.ending) return 0;
      onError(error, attempt.message);
    }
    if (progress.attempts < attempts) return pauseAfter(progress.attempts);
  }
  onError(new Error(`skipped message ${event.seq} of chat ${id} after ${attempts} attempts`), attempt.message);
  return undefined;
}
