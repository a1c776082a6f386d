import type { Channel, ChannelId, UserId } from "@throng/client";
import { useRef } from "preact/hooks";
import { directoryOf } from "../finding/server.ts";
import { sentence } from "../model/errors.ts";
import { useSession } from "./hooks.ts";

type Outcome = { readonly id: ChannelId } | { readonly problem: string };
type Create = (members: readonly UserId[], name: string, isListed?: boolean) => Promise<Outcome>;

/** Creates a group and names it. If the name is refused, the next attempt does not create a second group. */
export function useNewGroup(kind: "group" | "open"): Create {
  const { accounts, client, me } = useSession();
  const created = useRef(new Map<string, Channel>());
  return async (members, name, isListed) => {
    let channel = created.current.get(members.join());
    try {
      channel ??= await client.create(members.filter((id) => id !== me), { class: kind });
      created.current.set(members.join(), channel);
      if (name) await channel.configure({ name });
      if (isListed) await directoryOf(accounts).setListed(channel.id, true);
      return { id: channel.id };
    } catch (error) {
      return { problem: sentence(error, channel ? "configure" : "create") };
    }
  };
}
