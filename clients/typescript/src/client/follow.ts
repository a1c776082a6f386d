/** The events of a channel as a stream, built on the public views. */

import type { Channel, ChannelEvent, ChannelId, Client, ThrongError } from "../api.js";
import { checkNumber, checkType } from "../base/arguments.js";
import { completeAfter, type Event } from "../engine/timeline.js";

export interface FollowOptions {
  /** The last event that the caller has: 0 for the whole history, or the channel's `head` for new events only. */
  after: number;
  /** Ends the loop without an error. */
  signal?: AbortSignal;
}

/**
 * Yields the events of a channel in order, each once, across reconnects. Nothing is queued for a slow reader, which
 * continues from the history. Messages include the changes made so far. Numbers skip events that retention has deleted,
 * and reactions that the option `summaries` has replaced.
 *
 * Ends when the client is closed or signed out, or when the channel disappears from the list: the user has left it, or
 * the server was restored from a backup. Waits if the user is not a member yet, and in an encrypted channel while a
 * message is `locked` or `loading`.
 */
export async function* follow(
  client: Client,
  id: ChannelId,
  options: FollowOptions,
): AsyncGenerator<ChannelEvent, void> {
  let { after, signal } = checkType(options, "options", "object");
  checkNumber(after, "after");
  const channel = client.channel(id);
  let [wasListed, isOver] = [false, false];
  let wake = () => {};
  const check = () => {
    const { status } = client.state.snapshot;
    const isListed = channel.info.snapshot.head > 0;
    isOver ||= signal?.aborted || status === "closed" || status === "signed-out" || (wasListed && !isListed);
    wasListed = isListed;
    wake();
  };
  const ends = [client.state, channel.info, channel.events].map((view) => view.subscribe(check));
  signal?.addEventListener("abort", check);
  check();
  try {
    while (!isOver) {
      const changed = new Promise<void>((resolve) => (wake = resolve));
      const events = await eventsAfter(channel, after).catch((error: ThrongError) => {
        if (!isOver && error.code !== "timeout" && error.code !== "closed") throw error;
        isOver ||= error.code === "closed";
      });
      const before = after;
      for (const event of events ?? []) {
        if (isOver || event.unreadable === "locked" || event.unreadable === "loading") break;
        after = event.seq;
        yield event;
      }
      if (events && after === before && !isOver) await changed;
    }
  } finally {
    signal?.removeEventListener("abort", check);
    for (const end of ends) end();
  }
}

/** Returns the next events from the snapshot, or from the server if the snapshot lacks some of them. */
async function eventsAfter(channel: Channel, after: number): Promise<readonly ChannelEvent[]> {
  const { events } = channel.events.snapshot;
  return after < completeAfter(events as readonly Event[])
    ? channel.history({ after })
    : events.filter(({ seq }) => seq > after);
}
