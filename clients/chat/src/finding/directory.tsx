/** The open groups that their admins have listed. */

import type { ChannelId } from "@throng/client";
import type { GroupCard } from "@throng/client/directory";
import { useEffect, useState } from "preact/hooks";
import { hrefOf } from "../base/route.ts";
import { t } from "../language/texts.ts";
import { distinctTitles } from "../model/names.ts";
import { GroupFace } from "../ui/face.tsx";
import { Problem } from "../ui/field.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { useAttempt } from "../ui/use-attempt.ts";
import { directoryOf } from "./server.ts";

let chosen: GroupCard | undefined;

export const chooseGroup = (group: GroupCard): void => void (chosen = group);

/** What the directory has told about a group, if the user has just chosen it there or in a message. */
export const chosenGroup = (id: ChannelId) => (chosen?.id === id ? chosen : undefined);

const sizeOf = ({ archived, members }: GroupCard) =>
  (archived ? `${t("archived-for-everyone")} · ` : "") + t("count-people", { count: members });

export function DirectoryPage() {
  const { accounts } = useSession();
  const [groups, setGroups] = useState<readonly GroupCard[]>();
  const [problem, attempt] = useAttempt("find");
  useEffect(() => attempt(directoryOf(accounts).groups().then(setGroups)), []);
  return (
    <main>
      <header class="bar">
        <a class="ico back" href={hrefOf.chats} aria-label={t("all-chats")}>
          <Icon name="back" />
        </a>
        <div>
          <h1>{t("open-groups")}</h1>
        </div>
      </header>
      <div class="calm top">
        <div>
          <p class="soft">{groups?.length === 0 ? t("no-group-listed-yet") : t("largest-groups-anyone-can")}</p>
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
        const { id, name, topic, avatar } = group;
        const isMember = channels.some((info) => info.id === id);
        return (
          <li key={id}>
            <a class="row" href={isMember ? hrefOf.chat(id) : hrefOf.join(id)} onClick={() => chooseGroup(group)}>
              <GroupFace id={id} name={name} avatar={avatar} />
              <b class="cut">{titles.get(id)}</b>
              <small class="soft">{isMember && t("joined")}</small>
              <span class="last cut">{[sizeOf(group), topic].filter(Boolean).join(" · ")}</span>
            </a>
          </li>
        );
      })}
    </>
  );
}

/** A group with its whole name. */
export function GroupSummary({ group }: { group: GroupCard }) {
  const { id, name, topic, avatar } = group;
  return (
    <div class="card">
      <GroupFace id={id} name={name} avatar={avatar} />
      <div>
        <b>{name || t("group-without-name")}</b>
        <p class="soft">{sizeOf(group)}</p>
        {topic && <p class="soft">{topic}</p>}
      </div>
    </div>
  );
}
