/** Which message a notification shows. The page and the service worker both decide by this rule. */

import type { UserId } from "@throng/client";

/** How many of the newest events of a chat are searched. */
export const CANDIDATES_MAX = 50;

/** An event that may have caused a notification. */
export interface Candidate {
  readonly seq: number;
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

/** The newest event that notifies the reader. */
export function causeOf<T extends Candidate>(candidates: readonly T[], reader: Reader): T | undefined {
  return candidates.findLast(({ seq, isMessage, sender, isSilent, isDeleted, isMention, thread, threadOnly }) => {
    if (!sender || sender === reader.user || reader.blocked.includes(sender) || isSilent || isDeleted) return false;
    const followed = reader.threads.find(({ first }) => first === thread);
    if (threadOnly) return followed ? seq > followed.read : isMention;
    return seq > reader.read && (isMention || (isMessage && (!reader.hearsOnlyMentions || !!followed)));
  });
}
