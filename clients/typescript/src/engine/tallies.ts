/** The numbers of reactions in a DIGEST. */

import type { Fields } from "../wire/frames.js";
import { plain } from "./changes.js";
import type { Event } from "./timeline.js";

/** The events after a digest. A message that was loaded later than a tally includes it already (W-DIG-3). */
export const withTallies = (events: readonly Event[], { tallies }: Event): readonly Event[] =>
  tallies
    ? events.map((event) => (event.kind === "message" && !event.deleted ? tallies.reduce(counted, event) : event))
    : events;

function counted(message: Event, { seq, target, emoji, count, own }: Fields<"DIGEST">["tallies"][number]): Event {
  if (target !== message.seq || seq <= message.asOf) return message;
  const before = message.reactions.find((reaction) => plain(reaction.emoji) === plain(emoji));
  const after = { emoji: before?.emoji ?? emoji, count, own: own === "none" ? !!before?.own : own === "added" };
  const all = before
    ? message.reactions.map((reaction) => (reaction === before ? after : reaction))
    : [...message.reactions, after];
  return { ...message, reactions: all.filter((reaction) => reaction.count > 0) };
}
