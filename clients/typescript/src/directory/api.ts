/** The types of `@throng/client/directory`. */

import type { ChannelId, Profile, UserId } from "../api.js";

/** What people can learn about a group before they join it. Its admins have chosen the texts. */
export interface GroupCard {
  readonly id: ChannelId;
  /** Empty if the group has no name. */
  readonly name: string;
  readonly topic: string;
  /** For `groupPhoto`. */
  readonly avatar: string;
  /** The number of members. */
  readonly members: number;
  /** True if the group is archived, so that people can only read it. Otherwise it is missing. */
  readonly archived?: boolean;
}

export interface Invitation {
  readonly group: GroupCard;
  /** Undefined if that user has no account at Throng. */
  readonly inviter: Profile | undefined;
  readonly expires: number;
  /** Whether people can also sign up with the code, because an admin of the server has made it. */
  readonly admits: boolean;
  /** The kind of account that they get. Missing unless the code admits. */
  readonly admitsAs?: Newcomers["admitsAs"];
  /** When such a guest loses access, in Unix milliseconds. Missing without an end date. */
  readonly guestUntil?: number;
  /** What the server appends to such a guest's name, unless it ends with it. */
  readonly nameSuffix?: string;
}

/** Whom a code admits to the server, if an admin of the server makes it. */
export interface Newcomers {
  /** A guest sees only their own groups and the members of those. Default: `"guest"`. */
  readonly admitsAs?: "guest" | "colleague";
  /** When these guests lose access, in Unix milliseconds. The code ends then at the latest. */
  readonly guestUntil?: number;
}

/** A member of a group through which programs post what they would post to Slack or Mattermost. */
export interface Webhook {
  readonly id: UserId;
  readonly name: string;
  readonly creator: UserId;
  readonly created: number;
}

/** All methods reject with a `ThrongError`. */
export interface Directory {
  /**
   * Up to 20 people whose name or display name contains the text, the best match first. Case and accents do not matter,
   * and a single Latin letter finds no one. The server allows about ten searches a second, so wait for a pause in
   * typing.
   */
  people(text: string): Promise<readonly Profile[]>;
  /**
   * The names and photos of a channel's present and former members. This is how the users of a backend see each other. Their `name`
   * is empty, and their `photo` is a whole URL.
   */
  profiles(channel: ChannelId): Promise<ReadonlyMap<string, Profile>>;
  /**
   * Up to 200 people of a team's server, by username. `cursor`: the `next` of the page before. The list is empty if
   * anyone can sign up.
   */
  colleagues(cursor?: string): Promise<{ readonly people: readonly Profile[]; readonly next: string | undefined }>;
  /** Sets what the user tells others, with up to 64 characters. An empty text removes it. */
  setStatus(status: string): Promise<Profile>;
  /** Up to 20 listed groups whose name contains the text; without a text, the largest. Join them with `client.join`. */
  groups(text?: string): Promise<readonly GroupCard[]>;
  /** With false, others find the user only by the exact name. `accounts.me()` has the present value. */
  setFindable(isFindable: boolean): Promise<Profile>;
  isListed(channel: ChannelId): Promise<boolean>;
  /** Shows an open group in {@link groups} while it has a name, or hides it. For admins and owners. */
  setListed(channel: ChannelId, isListed: boolean): Promise<void>;
  /**
   * Makes a private group open, for good. For owners, and not for encrypted groups. Those who join later can read the
   * earlier messages only with `showsHistory`.
   */
  makeOpen(
    channel: ChannelId,
    options?: { readonly isListed?: boolean; readonly showsHistory?: boolean },
  ): Promise<void>;
  /** Sets the user's photo: a square JPEG, PNG, GIF or WebP of about 256 pixels, up to 256 KiB. `null` removes it. */
  setPhoto(photo: Blob | null): Promise<Profile>;
  /** The same for a group, for those who may rename it. It changes the setting `avatar`. */
  setGroupPhoto(channel: ChannelId, photo: Blob | null): Promise<void>;
  /**
   * Makes a code with which anyone can join, for 1 to 365 days (default: 7). For those who may add people. Without the
   * user's `password`, the code ends with this login.
   */
  invite(
    channel: ChannelId,
    days?: number,
    password?: string,
    newcomers?: Newcomers,
  ): Promise<{ readonly code: string; readonly expires: number; readonly admits: boolean }>;
  /**
   * What a code leads to. Needs no login. Rejects with `not_found` if the code is wrong, has expired or was revoked.
   */
  invitation(code: string): Promise<Invitation>;
  /** Joins the group of a code, which then appears in `client.channels`. Banned users get `not_found`, too. */
  accept(code: string): Promise<ChannelId>;
  /** Ends all codes of a group. For admins and owners. */
  revoke(channel: ChannelId): Promise<void>;
  /** The incoming webhooks of a group. This and the next two are for admins and owners. */
  webhooks(channel: ChannelId): Promise<readonly Webhook[]>;
  /** Anyone with the URL can post. It cannot be read again. An account with a password needs `password`. */
  addWebhook(channel: ChannelId, name: string, password?: string): Promise<Webhook & { readonly url: string }>;
  removeWebhook(channel: ChannelId, webhook: UserId): Promise<void>;
  /** Deletes a group with its history, for everyone. For owners. Rejects with `forbidden` under a legal hold. */
  deleteGroup(channel: ChannelId): Promise<void>;
}
