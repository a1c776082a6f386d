/** The photos and the deletion of groups, as a list of chats shows them. */

import type { Channel, ChannelEvent, ChannelId, ThrongError } from "../api.js";
import { Kind } from "../wire/values.js";

/**
 * The path of a group's photo on the server, which needs no token. Other users write the setting `avatar`, so any value
 * that the server would not have set gives undefined.
 */
export function groupPhoto(channel: ChannelId, avatar: string, tenant = 0): string | undefined {
  const id = /^blob:([0-9a-f]{32})$/.exec(avatar)?.[1];
  return id && `/v1/photos/${channel}/${id}${tenant ? `?tenant=${tenant}` : ""}`;
}

/**
 * Whether an owner deleted the group with this event. The user's `left` follows, and the client forgets the channel.
 */
export const isDeletion = (event: ChannelEvent): boolean => (event as { type?: number }).type === Kind.Closed;

/** Asks the server whether a group that is gone from the list was deleted. False if the user had left before that. */
export async function wasDeleted(channel: Pick<Channel, "history">): Promise<boolean> {
  try {
    return (await channel.history({ after: 0 })).some(isDeletion);
  } catch (error) {
    if ((error as ThrongError).code === "not_found") return false;
    throw error;
  }
}
