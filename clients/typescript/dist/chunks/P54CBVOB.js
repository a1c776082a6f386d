import {
  plain
} from "./I76RLGTL.js";

// src/tallies.ts
var withTallies = (events, { tallies }) => tallies ? events.map((event) => event.kind === "message" && !event.deleted ? tallies.reduce(counted, event) : event) : events;
function counted(message, { seq, target, emoji, count, own }) {
  if (target !== message.seq || seq <= message.asOf) return message;
  const before = message.reactions.find((reaction) => plain(reaction.emoji) === plain(emoji));
  const after = { emoji: before?.emoji ?? emoji, count, own: own === "none" ? !!before?.own : own === "added" };
  const all = before ? message.reactions.map((reaction) => reaction === before ? after : reaction) : [...message.reactions, after];
  return { ...message, reactions: all.filter((reaction) => reaction.count > 0) };
}

export {
  withTallies
};
