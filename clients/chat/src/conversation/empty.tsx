/** A chat without messages. */

import type { ChannelInfo } from "@throng/client";
import { Face } from "../ui/face.tsx";
import { useSession } from "../ui/hooks.ts";

/** Faces next to each other; more would not fit on a phone. */
const FACES = 6;

export function Empty({ info, title }: { info: ChannelInfo; title: string }) {
  const { me, people } = useSession();
  const isDirect = info.class === "direct";
  const crew = isDirect ? [info.peer] : (people.members(info) ?? []).map(({ user }) => user);
  return (
    <li class="calm low">
      <div>
        <p class="crew">
          {crew.slice(0, FACES).map((user) => user && <Face key={user} user={user} name={people.nameOf(user)} />)}
        </p>
        <h2>Nothing here yet</h2>
        <p>{hint(info, title, info.peer === me)}</p>
      </div>
    </li>
  );
}

function hint(info: ChannelInfo, title: string, isSelf: boolean): string {
  if (isSelf) return "Keep notes, links and lists here. Only you can read them.";
  if (!title || info.isRequest) return "";
  if (info.class === "direct") return `Only you and ${title} can read this chat. Say hello.`;
  if (info.class === "open") return "To invite people, copy the link from the list of members.";
  return info.name ? `The members of ${title} can read what you write here.` : `${title} can read what you write here.`;
}
