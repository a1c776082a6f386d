/** The calls in a timeline (SPEC §21). */

import type { ChannelEvent } from "../api.js";
import type { Event } from "../timeline.js";
import { Reader } from "../wire/bytes.js";
import { CALL_ATTRIBUTE, Kind } from "../wire/values.js";
import type { CallRecord } from "./api.js";

const STATUSES = ["ongoing", "ended", "missed", "declined", "lost"] as const;

/** Describes the call that a message began, with what `events` say about it. Undefined for other messages. */
export function callOf(message: ChannelEvent, events: readonly ChannelEvent[]): CallRecord | undefined {
  const value = message.attributes.get(CALL_ATTRIBUTE);
  if (!value) return undefined;
  const isVideo = value[0] === 1;
  for (let at = events.length - 1; at >= 0 && events[at]!.seq > message.seq; at--) {
    const { call, ...update } = updateOf(events[at] as Event) ?? {};
    if (call === message.seq) return { isVideo, ...(update as Omit<CallRecord, "isVideo">) };
  }
  return { isVideo, status: "unanswered", participants: 1, seconds: 0 };
}

function updateOf({ type, body }: Event) {
  if (type !== Kind.Call) return undefined;
  try {
    const reader = new Reader(body);
    const status = STATUSES[reader.uint(1)];
    return status && { status, participants: reader.uint(1), call: reader.varint(), seconds: reader.varint() };
  } catch {
    return undefined; // W-KIND-2
  }
}
