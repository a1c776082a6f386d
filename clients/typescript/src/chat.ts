import type { ConnectOptions, UserId } from "./api.js";
import type {
  Channel, ChannelEvent, ChannelFlags, ChannelInfo, ChannelSettings, Client, Mention, Notice, OwnRole, PendingMessage,
  Presence, Reaction, Role, SendOptions, Timeline,
} from "./chat-api.js";
import { connect as start, presenceOf as watch } from "./chat-client.js";
import { noticeOf as read } from "./settings.js";

export { historyAround } from "./around.js";
export { follow, type FollowOptions } from "./follow.js";
export * from "./index.js";
export type {
  Channel, ChannelEvent, ChannelFlags, ChannelInfo, ChannelSettings, Client, Mention, Notice, OwnRole, PendingMessage,
  Presence, Reaction, Role, SendOptions, Timeline,
};

/** What an event reports about settings, a member or a pinned message; undefined for other events. */
export const noticeOf: (event: ChannelEvent) => Notice | undefined = read;

/**
 * Like `client.presence`, for chosen people, such as those on screen. They need a direct channel with the user. All
 * views together watch up to 200 people, and chosen ones go first. Each call returns a new view.
 */
export const presenceOf: (client: Client, users: readonly UserId[]) => Client["presence"] = watch;

/**
 * Connects a device to Throng, like `connect` from `@throng/client`, with what people do in chats: read marks, edits,
 * deletions, reactions, settings, roles, typing and presence.
 */
export const connect: (options: ConnectOptions) => Client = start;
