import type { Channel, Member, Presence, UserId } from "@throng/client";
import { useEffect, useState } from "preact/hooks";

/** Members whose state is asked for when the list opens (the limit of one request). */
const ONLINE_MAX = 1_000;

/** Who is online, as of when the list opened. */
export function useOnlineMembers(channel: Channel, members: readonly Member[]): ReadonlySet<UserId> {
  const [online, setOnline] = useState<ReadonlySet<UserId>>(new Set());
  useEffect(() => {
    const take = (states: ReadonlyMap<UserId, Presence>) =>
      setOnline(new Set([...states].flatMap(([user, { isOnline }]) => (isOnline ? user : []))));
    const users = members.slice(0, ONLINE_MAX).map(({ user }) => user);
    if (users.length) channel.online(users).then(take, () => {}); // the list is complete without it
  }, [channel, members]);
  return online;
}
