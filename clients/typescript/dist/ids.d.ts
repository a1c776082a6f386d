/** Ids that are calculated instead of looked up (SPEC §2). Needs `crypto.subtle`: https, localhost or Node.js. */
import type { ChannelId, UserId } from "./api.js";
/** The id of the user with this issuer (`iss`) and subject (`sub`) in tokens (W-ID-1). */
export declare function userId(issuer: string, subject: string): Promise<UserId>;
/** The id of the direct channel between two users, or with one user twice, of the channel with oneself (W-ID-2). */
export declare function directChannelId(one: UserId, other: UserId, tenant?: number): Promise<ChannelId>;
/** Identifies an event among those of all channels. Sorted ids are in the order of time. 60 hexadecimal digits (W-ID-5). */
export type MessageId = string;
/** The id of an event, for links: `#${messageId(channel.id, event)}`. */
export declare const messageId: (channel: ChannelId, event: {
    seq: number;
    time: number;
}) => MessageId;
/** Where the event of an id is. Undefined if the text is not an id. */
export declare function parseMessageId(id: MessageId): {
    channel: ChannelId;
    seq: number;
    time: number;
} | undefined;
/** The slot of a user or channel, and the shard that has it in a cluster of `shards` (W-ID-3). */
export declare function shardOf(id: UserId | ChannelId, shards: number): {
    slot: number;
    shard: number;
};
