/** The public types for threads. */

import type { ChannelEvent, ChannelId, ThrongError, View } from "../api.js";

export interface ThreadSnapshot {
  /** The message that the thread begins with. Undefined if there is none that the user can read. */
  readonly root: ChannelEvent | undefined;
  /** Replies in a row, at most 500. */
  readonly replies: readonly ChannelEvent[];
  /** No reply between this event and the last one of `replies` is missing. */
  readonly from: number;
  readonly hasOlder: boolean;
  readonly hasNewer: boolean;
  /**
   * What `moveTo` was called with; `Infinity` for the end. A new object for each move, and undefined before the first.
   */
  readonly anchor: { readonly seq: number } | undefined;
}

/** A part of a thread. Stays up to date while something subscribes to it. Its promises reject with a ThrongError. */
export interface ThreadWindow extends View<ThreadSnapshot> {
  /** Loads the replies around the first one from `seq` on. Without `seq`, the newest ones. The last call wins. */
  moveTo(seq?: number): Promise<void>;
  /** Loads a page of earlier replies. Calls during a call wait for the same page. */
  older(): Promise<void>;
  /** Loads a page of later replies. Once the window has reached the end, it grows with the thread. */
  newer(): Promise<void>;
  /** Names a reply on the screen, or the end. A full window drops the replies that are farthest from it. */
  hold(seq?: number): void;
}

/** A thread that the user has begun, has replied to, or was mentioned in. */
export interface FollowedThread {
  readonly channel: ChannelId;
  /** The number of the message that it begins with. */
  readonly first: number;
  /** The number of its newest reply. */
  readonly head: number;
  readonly replies: number;
  /** The number of the last event that the user has read in it. */
  readonly read: number;
  /** How many replies of other people came after that. */
  readonly unread: number;
  /** How many of them mention the user. */
  readonly mentions: number;
}

/**
 * Up to 200 threads, the most recently active first. Undefined until they are loaded. While something subscribes, they
 * are loaded again when the unread replies of a channel change, at most once a second.
 */
export interface FollowedThreads extends View<readonly FollowedThread[] | undefined> {
  /** Why the last load has failed. Subscribers are called when it changes. */
  readonly error: ThrongError | undefined;
  /** Loads the list now. Rejects with a ThrongError. */
  refresh(): Promise<void>;
  /** Marks the replies through `seq` as read on all devices. It is repeated while something subscribes. */
  markRead(channel: ChannelId, first: number, seq: number): void;
  /** Stops following, until the user replies or is mentioned again. Rejects with a ThrongError. */
  unfollow(channel: ChannelId, first: number): Promise<void>;
}
