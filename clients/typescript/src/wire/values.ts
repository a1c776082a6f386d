/** The names of numbers in frames. Codes and rules are in codes.ts. */

/** The kind of an event (W-EV-1). */
export const enum Kind {
  Message = 0,
  Joined = 1,
  Left = 2,
  Edit = 3,
  Delete = 4,
  Reaction = 5,
  Settings = 6,
  Role = 7,
  Pin = 8,
  /** A call has changed or ended (W-CALL-2). */
  Call = 9,
  /** Completes a `joined` (W-CON-4). */
  Accepted = 10,
  /** The channel was deleted. */
  Closed = 11,
  /** A key epoch begins, or a member has other devices (SPEC §22). */
  Commit = 12,
  Devices = 13,
  /** A device asks for the keys of messages, or grants them (W-KEY-17). */
  Relay = 14,
  /** Not on the wire: stands for the kind of an event that cannot be read. */
  Unreadable = -1,
}

/** W-KEY-1. */
export const isEncrypted = (channel: string): boolean => channel.endsWith("e2e2e2e2e2");

/** The body of `joined` and `left`: the user's id, then the member number. */
export const USER_BYTES = 16;
export const MEMBERSHIP_BYTES = 20;

/** Attributes whose value is the number of an event, or several numbers. */
export const enum Attribute {
  Target = 1,
  Thread,
  ReplyTo,
  Mentions,
}
/** The attribute of a message that notifies no one. */
export const SILENT_ATTRIBUTE = 7;
/** The attribute of a message that began a call. */
export const CALL_ATTRIBUTE = 8;
/** The attribute of a notice that a backend has sent. */
export const SYSTEM_ATTRIBUTE = 9;
/** The attribute of a message whose mentions are the members who were online. */
export const HERE_ATTRIBUTE = 10;
/** Follows the number in {@link Attribute.Thread} if the reply is also in the chat. */
export const ALSO_IN_CHAT = 1;
/** The member number that mentions all members. */
export const EVERYONE = 0;

/** Flags that several frames have. */
export const enum Bits {
  /** The lowest two flags select the variant of a frame. */
  Variant = 0x03,
  /** The kind of an event. All three bits together mean that it follows in a byte (W-EV-1). */
  Kind = 0x07,
  HasAttributes = 0x08,
  /** A flag of all frames (W-FRAME-7). */
  Extension = 0x80,
}

/** What an ERROR is about. */
export const enum Scope {
  Session,
  Request,
  Send,
}
/** What a RESET is about. */
export const enum About {
  Channel,
  Inbox,
  Subscription,
}
/** How recent the answer to a FETCH must be. */
export const enum Freshness {
  Stale,
  AtLeast,
  Linearizable,
}
/** Who MEMBERS lists. `All` includes former members. */
export const enum MemberList {
  Present,
  Banned,
  All,
}
/** What MODERATE does. */
export const enum Measure {
  Role,
  Mute,
  Ban,
}
/** What a role event reports about a member. */
export const enum Restriction {
  None,
  Muted,
  Banned,
}
/** Which events LIST returns. */
export const enum Selection {
  Pinned,
  Thread,
  Since,
}
/** What FLAG sets. */
export const enum Flag {
  Notify = 1,
  MutedUntil,
  Archived,
  Unread,
  Accepted,
}

/** The bits of `state` in a row of the inbox. */
export const enum RowState {
  Left = 0x01,
  Archived = 0x02,
  Unread = 0x04,
  /** Two bits, with the value of {@link Flag.Notify}. */
  Notify = 0x18,
  Large = 0x20,
  /** The user has not accepted the channel (W-CON-2). */
  Request = 0x40,
  /** The other user has not accepted it (W-CON-5). */
  Awaited = 0x80,
}

/** Roles by their numbers. */
export const ROLES = ["member", "owner", "admin", "reader"] as const;

/** The number in the bits of `mask`. */
export const bitsOf = (value: number, mask: number): number => (value & mask) / (mask & -mask);

/** The ids of the settings that a list of channels shows (SPEC §12). */
export const enum Setting {
  Name = 1,
  Avatar = 3,
  Archived = 12,
}
