/** Single messages: loading one by its number, who has reacted to it, and copies of its files for another channel. */
import type { AccountsApi, ChannelEvent, ChannelId, Client, UserId } from "./api.js";
import { type Attachment } from "./attachments.js";
type Requester = Pick<AccountsApi, "request">;
/** A person who has reacted to a message. */
export interface Reactor {
    /** The person's number in the channel, by which the list is sorted. */
    readonly member: number;
    readonly user: UserId;
    readonly emoji: readonly string[];
}
/** One event as it is now. Undefined if the channel does not have it, or no longer. */
export declare function eventAt(client: Client, id: ChannelId, seq: number): Promise<ChannelEvent | undefined>;
/** Like {@link eventAt}, but follows a change to its message. A `Mention` names an edit if that has added the user. */
export declare function messageAt(client: Client, id: ChannelId, seq: number): Promise<ChannelEvent | undefined>;
/** Up to 100 people who have reacted to a message. `after`: the `member` of the last one of the previous page. */
export declare function reactors(accounts: Requester, id: ChannelId, seq: number, after?: number): Promise<{
    readonly reactors: readonly Reactor[];
    readonly more: boolean;
}>;
/**
 * Copies the files of a message to another channel, for `sendFiles` there within a day. The copies stay if the original
 * is deleted. A message without files needs no request.
 */
export declare function copyFiles(accounts: Requester, from: ChannelId, message: ChannelEvent, to: ChannelId): Promise<readonly Attachment[]>;
export {};
