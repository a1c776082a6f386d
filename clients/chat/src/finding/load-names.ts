/** Loads the names of the people in chats that are not on the screen: the search needs them. */

import type { ChannelInfo, UserId } from "@throng/client";
import type { Session } from "../session/session.ts";

/** The rows on the screen go first. */
const PAUSE_MS = 300;

/** The people whose names are the name of a chat. */
const namesakes = ({ peer, firstMembers = [] }: ChannelInfo): readonly UserId[] => (peer ? [peer] : firstMembers);

export function loadNames({ client, ended, people }: Session): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const load = () => {
    timer = undefined;
    if (ended.aborted) return;
    const { profiles } = people.snapshot;
    for (const user of client.channels.snapshot.flatMap(namesakes)) if (!profiles.has(user)) people.profile(user);
  };
  const soon = () => void (timer ??= setTimeout(load, PAUSE_MS));
  ended.addEventListener("abort", client.channels.subscribe(soon));
  soon();
}

/** Whether a search could miss a chat because its name is not loaded yet. */
export function lacksNames({ client, people }: Session): boolean {
  const { profiles } = people.snapshot;
  const lacks = (info: ChannelInfo) =>
    (info.class !== "direct" && info.name === undefined) || namesakes(info).some((user) => !profiles.has(user));
  return client.channels.snapshot.some(lacks);
}
