/**
 * Loads the names of the chats that are not on the screen: the search needs them, and so does telling equal ones apart.
 */

import type { ChannelId } from "@throng/client";
import type { Session } from "../session/session.ts";

/** Few at a time, so that rows which appear on the screen do not wait behind all others. */
const BATCH_MAX = 20;
const PAUSE_MS = 500;
/**
 * The pause if earlier requests are still open. A public server allows a session two a second, and the user needs them.
 */
const BUSY_MS = 5_000;

export function loadNames({ client, ended, groups, people }: Session): void {
  const asked = new Set<ChannelId>();
  let size = BATCH_MAX / 4;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const soon = () => void (timer ??= setTimeout(load, PAUSE_MS));
  const load = () => {
    timer = undefined;
    if (ended.aborted || client.state.snapshot.status !== "online") return;
    const chats = client.channels.snapshot;
    for (const { peer } of chats) if (peer && !people.snapshot.profiles.has(peer)) people.profile(peer);
    const next = chats.filter((info) => info.class !== "direct" && !asked.has(info.id)).slice(0, size);
    if (!next.length) return;
    if (groups.loading) return void ([size, timer] = [1, setTimeout(load, size > 4 ? PAUSE_MS : BUSY_MS)]);
    for (const info of next) {
      asked.add(info.id);
      groups.of(info);
    }
    size = Math.min(2 * size, BATCH_MAX);
    soon();
  };
  for (const view of [client.channels, client.state]) ended.addEventListener("abort", view.subscribe(soon));
  soon();
}
