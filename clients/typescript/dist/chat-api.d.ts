/** What chats add to the public types of the SDK. */
import type * as core from "./api.js";
import type { ChannelId, SendOutcome, UserId, View } from "./api.js";
export interface Client extends core.Client {
    readonly channels: View<readonly ChannelInfo[]>;
    /**
     * Who is online: up to 200 people with whom the user has a direct channel, the most recently active first. Others,
     * and those of whom the server knows nothing, are missing. Stays up to date while something subscribes to it.
     */
    readonly presence: View<ReadonlyMap<UserId, Presence>>;
    /** Whether this device hides that the user is online. The user appears offline while any connected device does. */
    readonly invisible: View<boolean>;
    /** Changes {@link invisible} in all tabs, also while offline. Store the choice, and pass it to the next `connect`. */
    setInvisible(isInvisible: boolean): void;
    /**
     * The messages that mention the user, newest first: up to 50 before the one with this number, or the newest ones. The
     * server keeps the last 500.
     */
    mentions(before?: number): Promise<readonly Mention[]>;
    channel(id: ChannelId): Channel;
    open(user: UserId): Promise<Channel>;
    create(members: readonly UserId[], options?: {
        class?: "group" | "open";
    }): Promise<Channel>;
    join(id: ChannelId): Promise<Channel>;
}
/** A message that mentions the user. */
export interface Mention {
    /** Position in the list. Newer mentions have higher numbers. */
    readonly number: number;
    readonly channel: ChannelId;
    readonly seq: number;
}
export interface Presence {
    readonly isOnline: boolean;
    /** When the user was last known to be online. 0 if unknown. */
    readonly lastActiveAt: number;
    /**
     * When the server reported this state, by this device's clock. A view keeps the last state while the client is
     * offline or does not watch the user.
     */
    readonly asOf: number;
}
/** What the user has chosen for a channel. All devices of the user share it. */
export interface ChannelFlags {
    /** Which messages notify the user. In a large channel, `all` means those that mention the user; `every` has no exception. */
    readonly notify: "all" | "mentions" | "none" | "every";
    /** Nothing notifies the user before this time, in Unix milliseconds. 0: not muted. 2 ** 48 - 1: until further notice. */
    readonly mutedUntil: number;
    readonly isArchived: boolean;
    /** The user has marked the channel as unread, which ends when the user reads new messages. */
    readonly isMarkedUnread: boolean;
}
export interface ChannelInfo extends core.ChannelInfo, ChannelFlags {
    /** Whether the channel has so many members that it shows neither who is typing nor who has read what. */
    readonly isLarge: boolean;
    /**
     * Whether someone has added the user, who has not accepted yet. List requests apart from chats, and leave them out of
     * badges. The user can read them, and the others see neither that nor whether the user is online.
     */
    readonly isRequest: boolean;
    /** Whether the other user of a direct channel has not accepted it yet. */
    readonly isAwaited: boolean;
    readonly last: ChannelEvent | undefined;
    /** How many messages of other people came after the last one that the user has read on any device. */
    readonly unread: number;
    /** How many of them mention the user, or everyone. */
    readonly mentions: number;
}
export interface SendOptions extends core.SendOptions {
    /** The people whom the message mentions, up to 50. They can be notified of it even if the channel is not. */
    mentions?: readonly UserId[] | "everyone";
    /** The first message of the thread that the message belongs to. It must not belong to a thread itself. */
    thread?: number | undefined;
}
export interface Channel extends core.Channel {
    readonly info: View<ChannelInfo>;
    readonly events: View<Timeline>;
    send(content: string | Uint8Array, options?: SendOptions): Promise<SendOutcome>;
    /**
     * Replaces the body of one's own message, which keeps its quote, mentions and attributes. This and the following
     * changes show at once, and survive reconnects and reloads like messages. Their promises reject with a ThrongError,
     * such as `no_target` for a deleted message.
     */
    edit(seq: number, content: string | Uint8Array): Promise<void>;
    /** Deletes a message. Admins and owners of a group may delete those of others. */
    delete(seq: number): Promise<void>;
    /** Adds one emoji to a message, or removes it. Any other text is refused with `limit`. */
    react(seq: number, emoji: string, isAdded?: boolean): Promise<void>;
    /**
     * Pins a message for everyone, or unpins it. For those who may rename the channel, and in direct channels for both. A
     * channel has up to 50 pinned messages.
     */
    pin(seq: number, isPinned?: boolean): Promise<void>;
    /** The pinned messages as they are now, in the order of their numbers. */
    pins(): Promise<readonly ChannelEvent[]>;
    /**
     * A thread as it is now: the newest messages (up to 50), or those before the one with the number `before`, in the order
     * of their numbers. Empty if there are none. `seq` is the message that the thread begins with, which is not included.
     */
    thread(seq: number, before?: number): Promise<readonly ChannelEvent[]>;
    /**
     * Events in a row as they are now, for a screen that jumps into the history: up to 100 after an event, or up to 50 from a
     * Unix time in milliseconds on. Does not change the snapshot of {@link events}.
     */
    history(from: {
        after: number;
    } | {
        since: number;
    }): Promise<readonly ChannelEvent[]>;
    /** Tells others that the user is typing. Call it at every key; with false if the text is discarded. */
    typing(isTyping?: boolean): void;
    /**
     * Which of these members are online: up to 1,000, asked once, such as when someone opens or refreshes the list of
     * members. Those of whom the server knows nothing are missing.
     */
    online(users: readonly UserId[]): Promise<ReadonlyMap<UserId, Presence>>;
    /** The settings, and the user's own role. Ask again when {@link noticeOf} returns something for a new event. */
    settings(): Promise<ChannelSettings & OwnRole>;
    /** Changes some settings. Admins and owners may; `rename` decides who may change name, topic and avatar. */
    configure(changes: Partial<ChannelSettings>): Promise<void>;
    /** Gives a member another role. For admins and owners, and only for members whose role is below their own. */
    setRole(user: UserId, role: Role): Promise<void>;
    /** Keeps a member from sending messages until a time, or for good. 0 lifts it. */
    mute(user: UserId, until?: number): Promise<void>;
    /** Removes a user, who cannot come back until a time, or for good. 0 lifts it. */
    ban(user: UserId, until?: number): Promise<void>;
    /** The banned users, with the ends of their bans. */
    banned(): Promise<readonly {
        readonly user: UserId;
        readonly until: number;
    }[]>;
    /** Marks everything up to `seq` as read on all devices; without `seq`, everything. Marks never move back. */
    markRead(seq?: number): void;
    /** Changes how the channel appears in the list, and which messages notify the user, on all devices. */
    setFlags(flags: Partial<ChannelFlags>): Promise<void>;
    /** Makes a request an ordinary chat. Sending anything to it does the same. */
    accept(): Promise<void>;
    /** Removes a request from the list. The user leaves a group; a direct channel asks again with its next message. */
    decline(): Promise<void>;
}
/** Each role has the rights of those before it: `reader`, `member`, `admin`, `owner`. */
export type Role = "reader" | "member" | "admin" | "owner";
/** A setting that names a role says which one an operation needs at least; `reader` is not allowed there. */
export interface ChannelSettings {
    /** Up to 128 bytes, without characters that cannot be seen. Empty if the channel has no name. */
    readonly name: string;
    /** What the channel is about: up to 512 bytes. */
    readonly topic: string;
    /** Identifies a picture: up to 128 bytes. The app defines the form. */
    readonly avatar: string;
    readonly post: Role;
    readonly add: Role;
    readonly mentionAll: Role;
    /** For changes of name, topic and avatar. */
    readonly rename: Role;
    /** Seconds between two messages of a member. 0: no limit. */
    readonly slowMode: number;
    /** People who join can read only the events from their joining on. It does not affect present members. */
    readonly hideHistory: boolean;
}
export interface OwnRole {
    readonly role: Role;
    /** Until when the user cannot send messages. 0 if not muted. */
    readonly mutedUntil: number;
}
/** What an event of kind `other` reports about settings, a member or a message. */
export type Notice = {
    readonly kind: "pin";
    readonly seq: number;
    readonly isPinned: boolean;
} | {
    readonly kind: "settings";
    readonly changes: Partial<ChannelSettings>;
} | {
    readonly kind: "role";
    readonly user: UserId;
    readonly role: Role;
    /** 0 if not muted. */
    readonly mutedUntil: number;
    /** 0 if not banned. */
    readonly bannedUntil: number;
};
export interface Timeline extends core.Timeline {
    readonly events: readonly ChannelEvent[];
    readonly pending: readonly PendingMessage[];
    /** Other people who are typing now. */
    readonly typing: readonly UserId[];
    /**
     * The last event that each of the others has read: a person has seen a message if the number is not below its `seq`.
     * Only in direct channels and groups of up to 100 members.
     */
    readonly readers: ReadonlyMap<UserId, number>;
    /** In the same way, the last event that has arrived on a device of each of the others. */
    readonly receivers: ReadonlyMap<UserId, number>;
}
export interface PendingMessage extends core.PendingMessage {
    /** The first message of the thread that the message belongs to. */
    readonly thread: number | undefined;
}
export interface ChannelEvent extends core.ChannelEvent {
    /** The first message of the thread that the message belongs to. */
    readonly thread: number | undefined;
    /** How many messages the thread has that begins with this one. */
    readonly replies: number;
    readonly reactions: readonly Reaction[];
}
/** An emoji on a message. */
export interface Reaction {
    readonly emoji: string;
    /** How many people have added it. */
    readonly count: number;
    /** Whether the signed-in user has added it. */
    readonly own: boolean;
}
