import type { Channel, ChannelId, UserId } from "@throng/client";
import { useRef } from "preact/hooks";
import { keysIn } from "../encryption/state.ts";
import { directoryOf } from "../finding/server.ts";
import { sentence } from "../model/errors.ts";
import { useSession } from "../ui/hooks.ts";

type Outcome = { readonly id: ChannelId } | { readonly problem: string };
type Create = (members: readonly UserId[], name: string, isListed?: boolean) => Promise<Outcome>;

/** Creates a group and names it. If the name is refused, the next attempt does not create a second group. */
export function useNewGroup(kind: "group" | "open" | "encrypted"): Create {
  const session = useSession();
  const { accounts, client, me } = session;
  const created = useRef(new Map<string, Channel>());
  return async (members, name, isListed) => {
    let channel = created.current.get(kind + members.join());
    const others = members.filter((id) => id !== me);
    try {
      channel ??= await (kind === "encrypted"
        ? keysIn(session).create(others)
        : client.create(others, { class: kind }));
      created.current.set(kind + members.join(), channel);
      if (name) await channel.configure({ name });
      if (isListed) await directoryOf(accounts).setListed(channel.id, true);
      return { id: channel.id };
    } catch (error) {
      return { problem: sentence(error, channel ? "configure" : "create") };
    }
  };
}
