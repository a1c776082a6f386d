/** Which messages are new to the reader, for the line above them. */

import type { ChannelInfo } from "@throng/client";
import type { Fresh } from "./transcript.ts";

export interface Line extends Fresh {
  /** How many messages the chat had when `count` was taken. Undefined once all are read. */
  readonly messages?: number;
}

/**
 * While someone reads at the end of a chat, nothing stays unread and the line keeps its place. Otherwise messages
 * gather, and the line goes above the first of them.
 */
export function freshAfter(
  before: Line | undefined,
  { read, unread, messages }: Pick<ChannelInfo, "read" | "unread" | "messages">,
  isReading: boolean,
): Line | undefined {
  if (unread === 0) return before && { from: before.from, count: before.count };
  if (isReading) return before;
  if (before?.messages === undefined || read < before.from) return { from: read + 1, count: unread, messages };
  // The reader has seen a part of them. The line stays until all of them are read. The inbox may have counted late.
  return { from: before.from, count: Math.max(before.count + messages - before.messages, unread), messages };
}
