/** Emoji on messages (SPEC §8). */

import { Kind, apply, type Change } from "./changes.js";
import type { Reaction } from "./chat-api.js";
import type { Event } from "./timeline.js";
import { decodeText } from "./wire/bytes.js";

/** The events after any change, reactions included. */
export const applyAny = (events: readonly Event[], change: Change): readonly Event[] =>
  change.type === Kind.Reaction ? apply(events, change, withReaction) : apply(events, change);

function withReaction(message: Event, { own = true, body }: Change): Event {
  const emoji = decodeText(body.subarray(1));
  return { ...message, reactions: react(message.reactions, emoji, body[0] === 1, own) };
}

/** Spellings of an emoji differ in their variation selectors (W-CHG-6). */
const plain = (emoji: string): string => emoji.replace(/[\ufe0e\ufe0f]/g, "");

function react(reactions: readonly Reaction[], emoji: string, isAdded: boolean, own: boolean): readonly Reaction[] {
  const before = reactions.find((reaction) => plain(reaction.emoji) === plain(emoji)) ?? { emoji, count: 0, own: false };
  if (own && before.own === isAdded) return reactions;
  const after = { ...before, count: before.count + (isAdded ? 1 : -1), own: own ? isAdded : before.own };
  const all = before.count ? reactions : [...reactions, before];
  return all.map((reaction) => (reaction === before ? after : reaction)).filter(({ count }) => count > 0);
}
