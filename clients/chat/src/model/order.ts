/** The order of the list of chats. */

import type { ChannelId, ChannelInfo } from "@throng/client";

/**
 * Keeps rows in their places while someone points at one of them. A chat that was not in the list follows the next
 * newer one, since a long list loads in parts.
 */
export function steady<T extends { readonly id: string }>(held: readonly T[], channels: readonly T[]): readonly T[] {
  const place = new Map(held.map(({ id }, index) => [id, index]));
  let last = -1;
  for (const { id } of channels) place.set(id, (last = place.get(id) ?? last));
  return channels.toSorted((a, b) => place.get(a.id)! - place.get(b.id)!);
}

/** The chat before or after the current one, for the keyboard. */
export function neighbour(
  channels: readonly ChannelInfo[],
  current: ChannelId | undefined,
  step: 1 | -1,
  unreadOnly: boolean,
): ChannelInfo | undefined {
  const start = channels.findIndex(({ id }) => id === current);
  if (start < 0) return channels.find(({ unread }) => !unreadOnly || unread > 0);
  for (let index = start + step; index >= 0 && index < channels.length; index += step) {
    const channel = channels[index];
    if (channel && (!unreadOnly || channel.unread > 0)) return channel;
  }
  return undefined;
}

/** The favourites come first. Both parts keep their order. */
export function favouritesFirst(channels: readonly ChannelInfo[], favourites: readonly ChannelId[]): ChannelInfo[] {
  const chosen = new Set(favourites);
  return [...channels.filter(({ id }) => chosen.has(id)), ...channels.filter(({ id }) => !chosen.has(id))];
}
