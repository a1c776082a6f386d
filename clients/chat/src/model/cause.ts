/** Which message a notification shows. The page and the service worker both decide by this rule. */

import type { UserId } from "@throng/client";

/** How many of the newest events of a chat are searched. */
export const CANDIDATES_MAX = 50;

/** For this long, the messages that follow a mention do not take its place. */
const MENTION_MS = 10 * 60_000;

/** An event that may have caused a notification. */
export interface Candidate {
  readonly seq: number;
  /** Unix milliseconds. */
  readonly time: number;
  /** False for other events. Of those, only an edit can notify, by adding a mention. */
  readonly isMessage: boolean;
  readonly sender: UserId | undefined;
  readonly isSilent: boolean;
  readonly isDeleted: boolean;
  /** Whether it mentions the reader or everyone. */
  readonly isMention: boolean;
  /** The first message of its thread, and whether it is only there. */
  readonly thread: number | undefined;
  readonly threadOnly: boolean;
}

export interface Reader {
  readonly user: UserId;
  readonly blocked: readonly UserId[];
  /** The last event of the chat that the reader has read. */
  readonly read: number;
  readonly hearsOnlyMentions: boolean;
  /** The threads of the chat that the reader follows, with their read marks. */
  readonly threads: readonly { readonly first: number; readonly read: number }[];
}

/** The event that a notification shows: a recent mention, or else the newest one that notifies the reader. */
export function causeOf<T extends Candidate>(candidates: readonly T[], reader: Reader): T | undefined {
  const all = notifying(candidates, reader);
  const newest = all.at(-1);
  return newest && (all.findLast(({ isMention, time }) => isMention && time > newest.time - MENTION_MS) ?? newest);
}

export function notifying<T extends Candidate>(candidates: readonly T[], reader: Reader): readonly T[] {
  return candidates.filter(({ seq, isMessage, sender, isSilent, isDeleted, isMention, thread, threadOnly }) => {
    if (!sender || sender === reader.user || reader.blocked.includes(sender) || isSilent || isDeleted) return false;
    const followed = reader.threads.find(({ first }) => first === thread);
    if (threadOnly) return followed ? seq > followed.read : isMention;
    return seq > reader.read && (isMention || (isMessage && (!reader.hearsOnlyMentions || !!followed)));
  });
}
