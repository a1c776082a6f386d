/** Which messages are new to the reader, for the line above them. */

import type { ChannelEvent, ChannelInfo } from "@throng/client";
import { isNews, type Fresh } from "./transcript.ts";

/**
 * While someone reads at the end of a chat, nothing stays unread and the line keeps its place. Otherwise messages
 * gather, and the line goes above the first of them.
 *
 * Returns `missing` if the events do not reach from the first unread message to the newest one.
 */
export function freshAfter(
  before: Fresh | undefined,
  events: readonly ChannelEvent[],
  { unread, head }: Pick<ChannelInfo, "unread" | "head">,
  isReading: boolean,
): Fresh | "missing" | undefined {
  if (isReading || unread === 0) return before;
  const from = events.filter(isNews).at(-unread)?.seq;
  if (from === undefined || events.at(-1)?.seq !== head) return "missing";
  // The reader may have seen a part of them already. The line stays until all of them are read.
  const start = before && from <= before.to ? before.from : from;
  return before?.from === start && before.to === head ? before : { from: start, to: head };
}
