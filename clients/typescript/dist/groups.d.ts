/** What a list of chats needs to know about the photos and the deletion of groups, without the rest of the directory. */
import type { Channel, ChannelEvent, ChannelId } from "./api.js";
/**
 * The path of a group's photo on the server, which needs no token. Other users write the setting `avatar`, so any value
 * that the server would not have set gives undefined.
 */
export declare function groupPhoto(channel: ChannelId, avatar: string, tenant?: number): string | undefined;
/** Whether an owner deleted the group with this event. The user's `left` follows, and the client forgets the channel. */
export declare const isDeletion: (event: ChannelEvent) => boolean;
/** Asks the server whether a group that is gone from the list was deleted. False if the user had left before that. */
export declare function wasDeleted(channel: Pick<Channel, "history">): Promise<boolean>;
