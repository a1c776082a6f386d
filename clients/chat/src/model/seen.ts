/** How far the others have read. */

import type { UserId } from "@throng/client";
import type { Row } from "./transcript.ts";

/** For the key of each message: who has read it and nothing after it. Nobody is listed at a message of their own. */
export function readersAt(
  rows: readonly Row[],
  readers: ReadonlyMap<UserId, number>,
): ReadonlyMap<string, readonly UserId[]> {
  const found = new Map<string, UserId[]>();
  for (const [user, mark] of readers) {
    const row = rows.findLast((row) => row.type === "message" && row.event.seq <= mark);
    if (row?.type === "message" && row.event.sender !== user) found.set(row.key, [...(found.get(row.key) ?? []), user]);
  }
  return found;
}

/** The newest event that has arrived on a device of each of the others; 0 if the server does not tell. */
export function arrivedAt(receivers: ReadonlyMap<UserId, number>): number {
  return receivers.size ? Math.min(...receivers.values()) : 0;
}

/** Everyone who has read a message. */
export function readBy(readers: ReadonlyMap<UserId, number>, seq: number): readonly UserId[] {
  return [...readers].filter(([, mark]) => mark >= seq).map(([user]) => user);
}
