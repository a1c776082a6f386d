/** The threads that the reader follows, once for each session. */

import type { ChannelId } from "@throng/client";
import { type FollowedThread, type FollowedThreads, followedThreads } from "@throng/client/threads";
import type { Session } from "../session/session.ts";
import { useSession, useView } from "../ui/hooks.ts";

const known = new WeakMap<Session, FollowedThreads>();

export function threadsOf(session: Session): FollowedThreads {
  const threads = known.get(session) ?? followedThreads(session.client, session.accounts);
  known.set(session, threads);
  return threads;
}

/** Undefined if the reader does not follow the thread, or the list is not loaded yet. */
export const rowOf = ({ snapshot }: FollowedThreads, channel: ChannelId, first: number): FollowedThread | undefined =>
  snapshot?.find((row) => row.channel === channel && row.first === first);

export function useFollowed(): FollowedThreads {
  const threads = threadsOf(useSession());
  useView(threads);
  return threads;
}
