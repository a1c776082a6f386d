/**
 * Deletes the messages that the server no longer has: those past retention, and those of deleted groups, which the
 * archive brings back.
 */

import type { ThrongError } from "../api.js";
import { Freshness } from "../wire/values.js";
import { UNKNOWN } from "./chat.js";
import { type Device, hasPassed } from "./device.js";
import { EXPIRE_MS } from "./limits.js";

/** Asks once for each channel. It does nothing if it has run within a day. */
export async function expire({ vault, history, ask }: Device): Promise<void> {
  const [last = 0] = await vault.get<[number]>("x");
  if (!hasPassed(last, EXPIRE_MS)) return;
  for (let channel = "", rows; (rows = await vault.scan("m/", channel ? `m/${channel}/~` : undefined, 1)).length;) {
    channel = rows[0]![0].split("/")[1]!;
    const fields = { channel, after: 0, epoch: UNKNOWN, limit: 1, current: false, freshness: Freshness.Linearizable };
    const answer = await ask("FETCH", fields).catch((error: ThrongError) =>
      error.code === "not_found" ? undefined : Promise.reject(error),
    );
    await history.erase(channel, answer && (answer.name === "RESET" ? (answer.floor ?? 0) : 0));
  }
  await vault.write(new Map([["x", Date.now()]]));
}
