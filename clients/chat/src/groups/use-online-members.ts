import type { Channel, Member, UserId } from "@throng/client";
import { useEffect, useState } from "preact/hooks";

/** Members in one request for their state (the server's limit). */
const ONLINE_MAX = 1_000;

/** Who is online, as of when the list opened. */
export function useOnlineMembers(channel: Channel, members: readonly Member[]): ReadonlySet<UserId> {
  const [online, setOnline] = useState<ReadonlySet<UserId>>(new Set());
  useEffect(() => {
    const load = async () => {
      const found = new Set<UserId>();
      for (let at = 0; at < members.length && isWanted; at += ONLINE_MAX) {
        const states = await channel.online(members.slice(at, at + ONLINE_MAX).map(({ user }) => user));
        for (const [user, { isOnline }] of states) if (isOnline) found.add(user);
        if (isWanted) setOnline(new Set(found));
      }
    };
    let isWanted = true;
    load().catch(() => {}); // the list is complete without it
    return () => {
      isWanted = false;
    };
  }, [channel, members]);
  return online;
}
