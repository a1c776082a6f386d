/** The open groups that their admins have listed. */

import type { ChannelId } from "@throng/client";
import type { GroupCard } from "@throng/client/directory";
import { useEffect, useState } from "preact/hooks";
import { hrefOf } from "../base/route.ts";
import { distinctTitles, plural } from "../model/names.ts";
import { GroupFace } from "../ui/face.tsx";
import { Problem } from "../ui/field.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { useAttempt } from "../ui/use-attempt.ts";
import { directoryOf } from "./server.ts";

let chosen: GroupCard | undefined;

/** What the directory has told about a group, if the user has just chosen it there. */
export const chosenGroup = (id: ChannelId) => (chosen?.id === id ? chosen : undefined);

export function DirectoryPage() {
  const { accounts } = useSession();
  const [groups, setGroups] = useState<readonly GroupCard[]>();
  const [problem, attempt] = useAttempt("find");
  useEffect(() => attempt(directoryOf(accounts).groups().then(setGroups)), []);
  return (
    <main>
      <header class="bar">
        <a class="ico back" href={hrefOf.chats} aria-label="All chats">
          <Icon name="back" />
        </a>
        <div>
          <h1>Open groups</h1>
        </div>
      </header>
      <div class="calm top">
        <div>
          <p class="soft">
            {groups?.length === 0
              ? "No group is listed yet. The admins of an open group can list it in its settings."
              : "The largest groups that anyone can join. Search for others by name, above your chats."}
          </p>
          <ul class="directory">
            <GroupRows groups={groups ?? []} />
          </ul>
          <Problem>{problem}</Problem>
        </div>
      </div>
    </main>
  );
}

export function GroupRows({ groups }: { groups: readonly GroupCard[] }) {
  const channels = useView(useSession().client.channels);
  const titles = distinctTitles(groups.map((group) => [group.id, group]));
  return (
    <>
      {groups.map((group) => {
        const { id, name, topic, avatar, members } = group;
        const isMember = channels.some((info) => info.id === id);
        return (
          <li key={id}>
            <a class="row" href={isMember ? hrefOf.chat(id) : hrefOf.join(id)} onClick={() => (chosen = group)}>
              <GroupFace id={id} name={name} avatar={avatar} />
              <b class="cut">{titles.get(id)}</b>
              <small class="soft">{isMember && "Joined"}</small>
              <span class="last cut">{[plural(members, "person", "people"), topic].filter(Boolean).join(" · ")}</span>
            </a>
          </li>
        );
      })}
    </>
  );
}

/** A group with its whole name. */
export function GroupSummary({ group: { id, name, topic, avatar, members } }: { group: GroupCard }) {
  return (
    <div class="card">
      <GroupFace id={id} name={name} avatar={avatar} />
      <div>
        <b>{name || "A group without a name"}</b>
        <p class="soft">{plural(members, "person", "people")}</p>
        {topic && <p class="soft">{topic}</p>}
      </div>
    </div>
  );
}
