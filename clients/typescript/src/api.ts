/**
 * The public types of the Throng SDK.
 *
 * Four kinds of things, one way to do each: views for screens (`snapshot` and `subscribe`), promises for outcomes,
 * one callback for tokens, and errors with a rule instead of a text to compare.
 *
 * Times are Unix times in milliseconds. Snapshots are immutable: a change makes a new object, so `===` tells whether
 * something changed.
 */

/** 32 lower-case hexadecimal digits. */
export type UserId = string;
/** 32 lower-case hexadecimal digits. */
export type ChannelId = string;
/** 16 lower-case hexadecimal digits. */
export type DeviceId = string;

/** A value that changes. Made for `useSyncExternalStore(view.subscribe, () => view.snapshot)`; needs no `this`. */
export interface View<T> {
  /** The current value. The same object until something changes. */
  readonly snapshot: T;
  /**
   * Calls `listener` after every change. Returns a function that ends this. An error in the listener is reported as
   * uncaught, and the client goes on.
   */
  readonly subscribe: (listener: () => void) => () => void;
}

export interface ConnectOptions {
  /**
   * Where the server is, such as `https://chat.example.com` or `https://example.com/chat`. Default: the origin of the
   * page.
   */
  url?: string;
  /**
   * The region whose gateways the client prefers, such as `eu`. Default: the server chooses by the client's address.
   */
  region?: string;
  /**
   * Returns an access token. Called before every connection and before the session's token expires, one call at a time.
   * `refused` is true if the server refused the last token or wants a newer one; the last one must then not be returned
   * again. Throw {@link SignedOut} to stop connecting; after other errors the client tries again later.
   */
  token: (options: { refused: boolean }) => Promise<string>;
  /**
   * Where unsent messages, the channel list and recent events survive a reload: `browserStore(account)`, or `fileStore`
   * in Node.js. One for each device. Default: memory.
   */
  store?: Store | undefined;
  /**
   * The user appears offline from the first frame on. Tabs that share a store should pass the same value:
   * `true` in one tab applies to all, and `setInvisible` changes it.
   */
  invisible?: boolean;
  /**
   * For apps that show large channels. There, one event of the kind `change` takes the place of many reactions, so
   * `seq` skips numbers. Above 100 members, timelines have an `audience`. In all channels, history is loaded without
   * edits, reactions and replies in threads. Leave it out if you need each reaction as it arrives.
   */
  summaries?: boolean;
  /**
   * For apps that show lists. Groups in `channels` get their `name` and `avatar`, and calls of `eventAt`,
   * `messageAt` and `previewAt` at the same time share one request.
   */
  lists?: boolean;
  /**
   * From `@throng/client/encryption`. Without it, the messages of encrypted channels have no text and are `unreadable`,
   * and sends to these channels are rejected.
   */
  encryption?: Encryption;
  /** Finds the user with a name of `mentionNames`. After an error without the rule `give up`, it is called again. */
  findUser?: (name: string) => Promise<UserId | undefined>;
  /** Name and version of the app, for the server's logs. */
  app?: string;
  /** The WebSocket class. Default: the global one. */
  webSocket?: new (
    url: string,
    protocol: string,
  ) => object;
  /** The transports that the client may use. Default: all. */
  transports?: readonly TransportName[];
}

/** How frames travel, the best way first. `poll` is long polling, for networks that block WebSockets. */
export type TransportName = "webtransport" | "websocket" | "poll";

/** The state of the connection. The client reconnects by itself in the states `connecting`, `online` and `offline`. */
export type ConnectionState =
  | { readonly status: "connecting" }
  /** Connected. Before a new device is `online` for the first time, its list of channels is complete. */
  | { readonly status: "online"; readonly transport: TransportName }
  /** Not connected. `retryAt` is the time of the next attempt. With `isMisconfigured`, `reason` says what to change. */
  | { readonly status: "offline"; readonly reason: string; readonly retryAt: number; readonly isMisconfigured?: true }
  /** The token callback threw `SignedOut`, or the server refused several tokens in a row. */
  | { readonly status: "signed-out"; readonly reason: string }
  /**
   * `close()` was called, the server told the client not to return, or the token is for another user than the store.
   */
  | { readonly status: "closed"; readonly reason: string };

/** One device's connection to Throng, across any number of reconnects. */
export interface Client {
  readonly state: View<ConnectionState>;
  /** The signed-in user. Undefined until the first connection, unless the store knows it. */
  readonly user: UserId | undefined;
  /** The user's channels, the most recently active first. */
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
  /** The channel with this id: the same object at every call. Sends nothing. Throws if `id` is not an id. */
  channel(id: ChannelId): Channel;
  /** Opens the direct channel with a user, and creates it if necessary. With one's own id: notes to oneself. */
  open(user: UserId): Promise<Channel>;
  /** Creates a channel with these members and the user as its owner. In an `open` one, anyone with its id may join. */
  create(members: readonly UserId[], options?: { class?: "group" | "open" }): Promise<Channel>;
  /** Joins an open channel. */
  join(id: ChannelId): Promise<Channel>;
  /** Connects at once if the client waits for its next attempt. The client does so itself when the network returns. */
  reconnect(): void;
  /**
   * Ends the connection. Unsent messages stay in the store. Open and later calls reject with the code `closed`, sends
   * have the outcome `unknown`, and calls that return nothing are ignored.
   */
  close(): Promise<void>;
}

/** A message that mentions the user. */
export interface Mention {
  /** Position in the list. Newer mentions have higher numbers. */
  readonly number: number;
  readonly channel: ChannelId;
  /** The message, or the edit that has added the user. `messageAt` loads the message. */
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
  /** Which messages notify the user. In a large channel, `all` means only mentions; `every` has no exception. */
  readonly notify: "all" | "mentions" | "none" | "every";
  /**
   * Nothing notifies the user before this time, in Unix milliseconds. 0: not muted. 2 ** 48 - 1: until further notice.
   */
  readonly mutedUntil: number;
  readonly isArchived: boolean;
  /** The user has marked the channel as unread, which ends when the user reads new messages. */
  readonly isMarkedUnread: boolean;
}

/** A row of the channel list. */
export interface ChannelInfo extends ChannelFlags {
  readonly id: ChannelId;
  /** `open` also if the class is not known yet: it is the class that promises least about who can read. */
  readonly class: "direct" | "group" | "open";
  /** The other user of a direct channel (oneself for notes to oneself). Undefined until it is loaded. */
  readonly peer: UserId | undefined;
  /** The settings of a group, which may be empty. They need the option `lists`, and are missing until they are loaded. */
  readonly name?: string;
  readonly avatar?: string;
  /** Whether the setting `archived` is on, unlike the user's own flag `isArchived`. It needs the option `lists` too. */
  readonly isArchivedForAll?: boolean;
  /** Up to six members of a group whose `name` is empty. */
  readonly firstMembers?: readonly UserId[];
  /** Number of the newest event. */
  readonly head: number;
  /** How many messages the channel has, without those that are only in a thread. */
  readonly messages: number;
  /** How many messages of this device are on their way, were rejected, or have an unknown outcome. */
  readonly unsent: number;
  /** The newest event other than a `change`, which may be a reply in a thread. Undefined until it is loaded. */
  readonly last: ChannelEvent | undefined;
  /** Whether the channel has so many members that it shows neither who is typing nor who has read what. */
  readonly isLarge: boolean;
  /**
   * Whether someone has added the user, who has not accepted yet. List requests apart from chats, and leave them out of
   * badges. The user can read them, and the others see neither that nor whether the user is online.
   */
  readonly isRequest: boolean;
  /** Whether the other user of a direct channel has not accepted it yet. */
  readonly isAwaited: boolean;
  /** Number of the last event that the user has read on any device. */
  readonly read: number;
  /** How many messages of other people came after it, without those that are only in a thread. */
  readonly unread: number;
  /** How many of them mention the user, or everyone. An edit that adds the user to an earlier message counts too. */
  readonly mentions: number;
  /** How many replies are unread in the threads that the user follows, up to 16,383. Each thread has its own mark. */
  readonly unreadReplies: number;
  /** How many of them mention the user. */
  readonly replyMentions: number;
}

export interface Channel {
  readonly id: ChannelId;
  /** The channel's row of the channel list. */
  readonly info: View<ChannelInfo>;
  /**
   * The events that are loaded, and this device's unsent messages. While someone subscribes, new events
   * arrive live, and the first subscription loads the newest page.
   */
  readonly events: View<Timeline>;
  /** Loads older events. Returns false if there are none. Calls during a call wait for the same answer. */
  older(): Promise<boolean>;
  /**
   * Sends a message. It is in the snapshot at once, survives reconnects (and, with a store, reloads), and is stored at
   * most once. The promise rejects only for a mistake in the program.
   */
  send(content: string | Uint8Array, options?: SendOptions): Promise<SendOutcome>;
  /** Sends a rejected message again, as a new one at the end. Not for `unknown`: look into the history first. */
  retry(key: string): Promise<SendOutcome>;
  /**
   * Stops sending a pending message. True: it is not stored and never will be, and it leaves the snapshot. False: it
   * may have reached the server, so it stays, usually as `unknown` until its event arrives.
   */
  withdraw(key: string): Promise<boolean>;
  /** Removes a rejected or unknown message from the snapshot. */
  discard(key: string): void;
  /** All members. The list is kept in memory until a member joins or leaves. */
  members(): Promise<readonly Member[]>;
  /** Adds a user to a group, after the messages sent so far. Rejects with `busy` if they are unsent after 10 s. */
  add(user: UserId): Promise<void>;
  /** Removes a user. For admins and owners. */
  remove(user: UserId): Promise<void>;
  /** Leaves the channel, after the messages sent so far. It waits up to 10 s for them. */
  leave(): Promise<void>;
  /**
   * Replaces the body of one's own message, which keeps its quote, mentions and attributes. This and the following
   * changes show at once, are in `pendingChanges` until they are stored, and survive reconnects and reloads like
   * messages. Their promises reject with a ThrongError, such as `no_target` for a deleted message.
   */
  edit(seq: number, content: string | Uint8Array, options?: EditOptions): Promise<void>;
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
   * A thread as it is now: the newest messages (up to 50), or those before the one with the number `before`, in the
   * order of their numbers. Empty if there are none. `seq` is the message that the thread begins with, which is not
   * included.
   */
  thread(seq: number, before?: number): Promise<readonly ChannelEvent[]>;
  /**
   * Events in a row as they are now, for a screen that jumps into the history: up to 100 after an event, or up to 50
   * from a Unix time in milliseconds on. Does not change the snapshot of {@link events}.
   */
  history(from: { after: number } | { since: number }): Promise<readonly ChannelEvent[]>;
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
  /** Keeps a member from sending messages until a time, or forever. 0 lifts it. */
  mute(user: UserId, until?: number): Promise<void>;
  /** Removes a user, who cannot come back until a time, or forever. 0 lifts it. */
  ban(user: UserId, until?: number): Promise<void>;
  /** The banned users, with the ends of their bans. */
  banned(): Promise<readonly { readonly user: UserId; readonly until: number }[]>;
  /**
   * Marks everything up to `seq`, one of {@link events}, as read on all devices; without `seq`, everything. Marks never
   * move back.
   */
  markRead(seq?: number): void;
  /** Changes how the channel appears in the list, and which messages notify the user, on all devices. */
  setFlags(flags: Partial<ChannelFlags>): Promise<void>;
  /** Makes a request an ordinary chat. Sending anything to it does the same. */
  accept(): Promise<void>;
  /** Removes a request from the list. The user leaves a group; a direct channel asks again with its next message. */
  decline(): Promise<void>;
}

export interface SendOptions {
  /** The event that the message answers. */
  replyTo?: number | undefined;
  /** Data next to the body that servers may read: ids from 64 to 65,535, at most 1,024 bytes in total. */
  attributes?: ReadonlyMap<number, Uint8Array>;
  /**
   * The people whom the message mentions, up to 50. They can be notified of it even if the channel is not.
   *
   * `"here"`, alone or among the ids, stands for the members who are online when the message leaves. It needs the right
   * to mention everyone, and a reply needs `alsoInChat`. The message is rejected with `limit` if the channel has more
   * than 1,000 members, or more than 200 are online (50 in an encrypted channel).
   */
  mentions?: readonly UserId[] | "everyone" | "here";
  /** More of them by their usernames, if their ids are not known. The message waits for `findUser` of `connect`. */
  mentionNames?: readonly string[] | undefined;
  /** The first message of the thread that the message belongs to. It must not belong to a thread itself. */
  thread?: number | undefined;
  /** With `thread`: the reply is also a message of the chat, and counts there as unread. */
  alsoInChat?: boolean | undefined;
}

export interface EditOptions {
  /** People to mention in addition. Those whom the message has not mentioned yet are notified. At most 50 in all. */
  mentions?: readonly UserId[];
}

/** How a send ended. */
export type SendOutcome =
  /** On disk at a majority of the servers, as event `seq`. */
  | { readonly outcome: "stored"; readonly seq: number; readonly time: number }
  /** Not stored, and not sent again. */
  | { readonly outcome: "rejected"; readonly error: ThrongError }
  /** The server no longer knows whether it stored the message: the history shows it. Rare. */
  | { readonly outcome: "unknown"; readonly error: ThrongError };

/** Only the client uses it. */
export interface Encryption {
  readonly kind: "throng-encryption";
}

/**
 * `locked`: this device is not enrolled. `loading`: it has just enrolled, and waits up to a minute for another device
 * to archive the message. `earlier`: it was sent before this device joined, and is not in the archive. `lost`: this
 * device had lost the keys of the chat. `damaged`: it is no valid message. `untrusted`: its sender's key has not signed
 * the device. `unsupported`: the client lacks the option `encryption`. A message that is `earlier` or `lost`
 * becomes readable when another reader passes on its key, if it was sent to this user. `unaddressed`: it was not,
 * because the user joined or made the present key later.
 */
export type Unreadable =
  "locked" | "loading" | "earlier" | "unaddressed" | "lost" | "damaged" | "untrusted" | "unsupported";

/** Estimates for a channel with more than 100 members. They are up to ten seconds old. */
export interface Audience {
  readonly members: number;
  /** How many of them have the channel open. */
  readonly online: number;
  /** A message has `reads.findLast(({ seq }) => seq >= message.seq)?.count` readers. */
  readonly reads: readonly { readonly seq: number; readonly count: number }[];
}

export interface Timeline {
  /**
   * In rising `seq`. With `summaries`, and where most events are edits, reactions or replies in threads, history is
   * loaded without those, and its messages include their effect. `follow` and `history` have every event.
   */
  readonly events: readonly ChannelEvent[];
  /** Messages of this device that are not among `events`, in the order of sending. Show them at the end. */
  readonly pending: readonly PendingMessage[];
  /** This device's changes of messages that the server has not stored yet. No one else sees them. */
  readonly pendingChanges?: readonly PendingChange[];
  /** After slow mode or another limit has delayed a send: when the server takes the next one, by this device's clock. */
  readonly limitedUntil?: number | undefined;
  /** Whether the pending messages of an encrypted channel wait for someone's key. `keysOf` says for whose. */
  readonly waitsForKey?: boolean;
  /**
   * The changes of an encrypted channel's readers that belong after `events`. Show them if they stay: a server can
   * withhold their events.
   */
  readonly readerChanges?: readonly ReaderChange[];
  /** It changes when earlier messages of an encrypted channel may have become readable. Load those again. */
  readonly keysGained?: number;
  /** Whether `older()` can load more. */
  readonly hasOlder: boolean;
  /** Whether the newest events are still being loaded. */
  readonly loading: boolean;
  /** Why the server has refused them, for instance `not_found` if the user is not a member. It ends when that changes. */
  readonly error?: ThrongError | undefined;
  /** Other people who are typing now. */
  readonly typing: readonly UserId[];
  /**
   * The last event that each of the others has read: a person has seen a message if the number is not below its `seq`.
   * Only in direct channels and groups of up to 100 members.
   */
  readonly readers: ReadonlyMap<UserId, number>;
  /** In the same way, the last event that has arrived on a device of each of the others. */
  readonly receivers: ReadonlyMap<UserId, number>;
  /** The last one that the server has sent. It needs the option `summaries`. */
  readonly audience?: Audience | undefined;
}

export interface ChannelEvent {
  /** For lists on screens. A pending message keeps its key when it becomes an event. */
  readonly key: string;
  /** Number in the channel: 1, 2, 3 … without gaps. */
  readonly seq: number;
  /**
   * `change`: an edit, deletion or reaction, which the changed message includes already. Ignore it. `other`: a kind of
   * a later version, or an event that cannot be read. Ignore it or show a placeholder.
   */
  readonly kind: "message" | "joined" | "left" | "change" | "other";
  /** The sender; for `joined` and `left` the member who acted. Undefined until it is known. */
  readonly sender: UserId | undefined;
  /** Whether the signed-in user is the sender. */
  readonly own: boolean;
  /** Whether your backend has sent the message as a notice. Show it without its sender. */
  readonly isSystem?: boolean | undefined;
  /** When the server stored it. */
  readonly time: number;
  /** The body as text. Empty for kinds other than `message`. */
  readonly text: string;
  readonly body: Uint8Array;
  readonly attributes: ReadonlyMap<number, Uint8Array>;
  /** `joined` and `left`: who joined or left. */
  readonly user: UserId | undefined;
  /** The event that the message answers. It may not be loaded. */
  readonly replyTo: number | undefined;
  /** Whether the content was replaced after sending. */
  readonly edited: boolean;
  /** Whether the content is that of an edit which is not stored yet. */
  readonly isEditPending?: boolean;
  /** Whether it is `deleted` only on this device so far. */
  readonly isDeletionPending?: boolean;
  /** For the user's messages in an encrypted timeline: those of `receivers` who cannot read it with their present key. */
  readonly excluded?: readonly UserId[];
  /** Whether the message was deleted. Its text and body are empty then. */
  readonly deleted: boolean;
  /** The first message of the thread that the message belongs to. */
  readonly thread: number | undefined;
  /** Whether it is a reply without `alsoInChat`. Leave it out of the chat, which does not count it. */
  readonly threadOnly: boolean;
  /** How many messages the thread has that begins with this one. */
  readonly replies: number;
  readonly reactions: readonly Reaction[];
  /** Why a message of an encrypted channel cannot be read. Its text and body are empty then. */
  readonly unreadable?: Unreadable | undefined;
  /**
   * With `untrusted`: the text, if its sender has posted it under an unknown key. That may be a key that the sender has
   * replaced since, or a forgery, so show it only with a warning.
   */
  readonly unverifiedText?: string;
  /** In an encrypted channel: how the readers change at this event. Show these whatever its kind. */
  readonly readerChanges?: readonly ReaderChange[];
}

/** A change of who can read an encrypted channel. It comes from the keys, and not from the server. */
export interface ReaderChange {
  readonly user: UserId;
  /**
   * `added` and `removed`: the user's first device has got the keys, or the last one has lost them. `new key`: a device
   * under another user key has got them. `awaited`: the user has no device, and can read this device's messages after
   * a recovery. `shut out`: this device could not follow the commit of the event's sender, or was left out by it.
   */
  readonly access: "added" | "removed" | "device added" | "device removed" | "new key" | "awaited" | "shut out";
  /** The name of the device that was added or removed. */
  readonly device?: string | undefined;
  /** The user who has signed the commit, if this device could check that. */
  readonly by?: UserId | undefined;
}

/** An emoji on a message. */
export interface Reaction {
  readonly emoji: string;
  /** How many people have added it. */
  readonly count: number;
  /** Whether the signed-in user has added it. */
  readonly own: boolean;
}

export interface PendingMessage {
  readonly key: string;
  /** `stored`: the server has it; the event itself arrives next. */
  readonly state: "sending" | "stored" | "rejected" | "unknown";
  /** When `send` was called, by this device's clock. */
  readonly time: number;
  readonly text: string;
  readonly body: Uint8Array;
  readonly attributes: ReadonlyMap<number, Uint8Array>;
  readonly replyTo: number | undefined;
  /** Why it was rejected, or its outcome is unknown. */
  readonly error: ThrongError | undefined;
  /** The first message of the thread that the message belongs to. */
  readonly thread: number | undefined;
  readonly threadOnly: boolean;
  /** Whether it waits for an earlier message whose files are being uploaded. */
  readonly isHeld?: boolean;
}

export interface PendingChange {
  readonly kind: "edit" | "delete" | "reaction" | "pin" | "unpin";
  /** The message that it changes. */
  readonly seq: number;
}

export interface Member {
  readonly user: UserId;
  readonly role: Role;
  /** Until when the member cannot send messages. 0 if not muted. */
  readonly until: number;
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
  /** No one can write, edit, react, pin or call until it is set to false. This and the next two may be missing. */
  readonly archived?: boolean;
  /** An owner sets it to give a private group the class `open`, for good. Not for encrypted groups. */
  readonly open?: boolean;
  /**
   * People who join can read from this event on; with 0, everything. For owners. A change that has `open` without it
   * sets it to its own event, so that earlier messages stay hidden.
   */
  readonly historyFrom?: number;
}

export interface OwnRole {
  readonly role: Role;
  /** Until when the user cannot send messages. 0 if not muted. */
  readonly mutedUntil: number;
}

/** What an event of kind `other` reports about settings, a member or a message. */
export type Notice =
  | { readonly kind: "pin"; readonly seq: number; readonly isPinned: boolean }
  | { readonly kind: "settings"; readonly changes: Partial<ChannelSettings> }
  | {
      readonly kind: "role";
      readonly user: UserId;
      readonly role: Role;
      /** 0 if not muted. */
      readonly mutedUntil: number;
      /** 0 if not banned. */
      readonly bannedUntil: number;
    };

/** What the caller can do about an error: it passes by itself, needs a new login, or will not pass. */
export type Rule = "retry" | "reauthenticate" | "give up";

/** A refusal by the server, or a time-out. Act on `rule` and `code`; the message is for developers. */
export interface ThrongError extends Error {
  readonly name: "ThrongError";
  /**
   * Label from the table in SPEC §14, such as `not_found`. `timeout`, `closed` and `offline` come from the client, and
   * so does `misconfigured`, for a mistake in the program or in the server's settings. Its message says what to change.
   */
  readonly code: string;
  readonly rule: Rule;
  /** Wait this long before another attempt; 0 if the server did not say. */
  readonly retryAfterMs: number;
}

/** Keeps a device's state. Made by `browserStore`, `fileStore` or `createStore`; its content belongs to the SDK. */
export interface Store {
  readonly kind: "throng-store";
}

/** A user of your own product, on one device. */
export interface ProductUser {
  /** The id of the device in the user's tokens. */
  readonly device: DeviceId;
  /** Your own id of the user. */
  readonly subject: string;
}

// Accounts

export interface Profile {
  readonly id: UserId;
  readonly name: string;
  readonly displayName: string;
  /** The path of the photo on the server, such as `/v1/photos/…`. It needs no token. */
  readonly photo?: string;
  /** What the person tells others, such as "On holiday". */
  readonly status?: string;
  /** False in the user's own profile if a part of a name does not find the user. Otherwise it is missing. */
  readonly findable?: boolean;
  /** True for a bot or an incoming webhook. Otherwise it is missing. */
  readonly bot?: boolean;
  /** The owner of a bot, or the creator of an incoming webhook. */
  readonly owner?: UserId;
  /** True if the account is disabled or erased. Otherwise it is missing. */
  readonly disabled?: boolean;
  /** True for a guest, who sees only their own groups and the members of those. Otherwise it is missing. */
  readonly guest?: boolean;
  /** In a guest's own profile, when their access ends, in Unix milliseconds. Missing without an end date. */
  readonly guestUntil?: number;
  /** Only in the answer of `me`, and only for the moderators and admins of the server. */
  readonly role?: "member" | "moderator" | "admin";
  /** True in the answer of `me` if the account logs in through OpenID Connect, and has no password. */
  readonly oidc?: boolean;
  /** True in the answer of `me` if the server makes previews of links. See `linkPreview`. */
  readonly linkPreviews?: boolean;
  /** In the answer of `me`: the address of a service for meetings, if the server has one. A room is a path below it. */
  readonly meetingUrl?: string;
  /** Set after a login if the provider has only suggested `name`. Ask the person, and call `rename`. */
  readonly mayRename?: boolean;
}

export interface WorkingHours {
  /** 1 is Monday, and 7 is Sunday. */
  readonly days: readonly number[];
  /** Minutes after midnight. Unless `until` is after `from`, the hours end on the next day. */
  readonly from: number;
  readonly until: number;
  /** Minutes by which the user's clock is ahead of UTC. Set it again when it changes. */
  readonly utcOffset: number;
}

/** What people have set for themselves, on all their devices. */
export interface UserSettings {
  /** Whether others see what the user reads, and the user what they read. */
  readonly readReceipts: boolean;
  /** Do not disturb: no push notifications before this time. 0: off. `Number.MAX_SAFE_INTEGER`: until switched off. */
  readonly quietUntil: number;
  /** There are no push notifications outside these hours. To remove them, set some without days. */
  readonly workingHours?: WorkingHours;
  /** True if it is now outside them. Only the server sets this. */
  readonly isOffHours?: boolean;
  /** Settings of the app, such as a language: up to 100 JSON values of up to 1 KiB. */
  readonly app: { readonly [name: string]: unknown };
}

/** A device on which the user is logged in. */
export interface Device {
  readonly id: DeviceId;
  /** The `deviceName` of its login. */
  readonly name: string | undefined;
  /** When it last got new tokens. */
  readonly refreshedAt: number;
  readonly isCurrent: boolean;
}

export interface Devices {
  /** The most recently used first. */
  list(): Promise<readonly Device[]>;
  /**
   * Ends the login and the sessions of another device. Rejects with `forbidden` if the account's password is wrong. For
   * this device, use {@link AccountsApi.logout}.
   */
  logout(device: DeviceId, password: string): Promise<void>;
}

/** A list of up to 1,000 people, which all devices of the user share. Repeating a change is harmless. */
export interface PeopleList {
  /** Sorted by name. */
  list(): Promise<readonly Profile[]>;
  add(user: UserId): Promise<void>;
  remove(user: UserId): Promise<void>;
}

/** A signed-in account on this device. */
export interface Account {
  readonly device: DeviceId;
  readonly profile: Profile;
  /** Earlier devices of the user in this browser, whose logins the server has ended. */
  readonly before: readonly DeviceId[];
}

/** Accounts that Throng keeps itself, over HTTP. All methods reject with {@link ThrongError}. */
export interface AccountsApi {
  /** The account of this window, also after a reload. Another window of the same browser may have another one. */
  readonly current: Account | undefined;
  /** All accounts that are signed in on this browser, for a window that has to choose one. */
  readonly all: readonly Account[];
  /** Makes one of {@link all} the account of this window. */
  use(device: DeviceId): Account;
  signUp(name: string, password: string, displayName?: string): Promise<Account>;
  /** Rejects with `otp_required` if the account has a second factor. `otp` is its code, or a recovery code. */
  login(name: string, password: string, otp?: string): Promise<Account>;
  /**
   * Posts to a path that answers with a login, and keeps it: with an invitation, a reset link or OpenID Connect. If
   * `body` has `otp_setup`, the result has the recovery codes, which are not stored.
   */
  enter(path: string, body: object): Promise<Account & { readonly recoveryCodes?: readonly string[] }>;
  /** The token callback for `connect`; needs no `this`. Throws `SignedOut` if no account is signed in. */
  readonly token: (options?: { refused: boolean }) => Promise<string>;
  /** Gets a new access token. `token` does so when necessary. */
  refresh(): Promise<string>;
  /** Signs this window out, also if the server cannot be reached, and deletes the account's `browserStore`. */
  logout(): Promise<void>;
  /**
   * Changes the password and ends all logins, also this one. Returns a new one, which is now `current`: close the
   * client and connect again with it. Rejects with `forbidden` if `password` is wrong. The keys of the user's bots
   * and the user's incoming webhooks end too, unless `endPrograms` is false.
   */
  changePassword(password: string, newPassword: string, endPrograms?: boolean): Promise<Account>;
  me(): Promise<Profile>;
  /** Changes the display name. `name` is allowed once, if the profile has `mayRename`. */
  rename(displayName: string, name?: string): Promise<Profile>;
  /** The settings, after these changes. `null` removes a setting of the app, and those that are missing stay. */
  settings(changes?: Partial<UserSettings>): Promise<UserSettings>;
  /** The account with exactly this name. */
  find(name: string): Promise<Profile | undefined>;
  /** Profiles by id, from memory if loaded before. Unknown ids are left out. */
  profiles(ids: readonly UserId[]): Promise<readonly Profile[]>;
  /** Calls a path of the HTTP API, such as `/v1/me`, as the current account. Returns the JSON of the answer. */
  request<T = unknown>(method: string, path: string, body?: object): Promise<T>;
}
