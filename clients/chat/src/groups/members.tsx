/** Next to a group: its name, what it is about, and who is in it. */

import type { Channel, Member, Profile } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import { useState } from "preact/hooks";
import { go, hrefOf } from "../base/route.ts";
import { DeleteGroup } from "../finding/delete-group.tsx";
import { Invite } from "../finding/invite.tsx";
import { Webhooks } from "../finding/webhooks.tsx";
import { rich } from "../language/rich.ts";
import { t } from "../language/texts.ts";
import { sentence } from "../model/errors.ts";
import { has } from "../model/roles.ts";
import { Confirm } from "../ui/confirm.tsx";
import { Problem } from "../ui/field.tsx";
import { useNarrow, useSession, useView } from "../ui/hooks.ts";
import type { MembersProps } from "../ui/more-api.ts";
import { Panel } from "../ui/panel.tsx";
import { useBack } from "../ui/use-back.ts";
import { ArchiveGroup } from "./archive.tsx";
import { Bans } from "./bans.tsx";
import { GroupSettings } from "./group-settings.tsx";
import { MemberRow } from "./member-row.tsx";
import { Invitation, MakeOpen } from "./open-group.tsx";
import { PeopleField } from "./people-field.tsx";
import { useOnlineMembers } from "./use-online-members.ts";

const NOBODY: readonly Member[] = [];

export function Members({ channel, info, group, onClose }: MembersProps) {
  const { people, isGuest } = useSession();
  useView(people);
  useBack(onClose, useNarrow());
  const own = group?.role ?? "member";
  const mayAdd = !isGuest && group && has(own, group.add);
  const mayOpen = !isGuest && own === "owner" && info.class === "group" && !isEncrypted(info.id);
  const [problem, setProblem] = useState("");
  const act = (action: Promise<void>) => {
    setProblem("");
    action.catch((error) => setProblem(sentence(error, "moderate")));
  };
  const members = people.members(info) ?? NOBODY;
  const online = useOnlineMembers(channel, members);
  const [open, setOpen] = useState<
    "add" | "invite" | "change" | "webhooks" | "open" | "archive" | "leave" | "delete"
  >();
  const close = () => setOpen(undefined);
  const button = (label: string, opens: typeof open) => (
    <button type="button" class={opens === "delete" ? "btn danger" : "btn"} onClick={() => setOpen(opens)}>
      {label}
    </button>
  );
  return (
    <Panel label={t("members")} title={heading(members.length, online.size)} onClose={onClose}>
      {group?.topic && <p class="topic">{group.topic}</p>}
      {info.class === "open" && !isGuest && <Invitation id={info.id} />}
      <ul>
        {members.map((member) => (
          <MemberRow
            key={member.user}
            channel={channel}
            member={member}
            own={own}
            isHere={online.has(member.user)}
            onAct={act}
          />
        ))}
      </ul>
      <Problem>{problem}</Problem>
      {group && has(own, "admin") && <Bans channel={channel} group={group} />}
      {open === "add" ? (
        <AddPeople channel={channel} members={members} onDone={close} />
      ) : (
        <p class="acts">
          {mayAdd && button(t("add-people"), "add")}
          {mayAdd && button(t("invite-with-a-link"), "invite")}
          {group && has(own, group.rename) && button(t("change-group"), "change")}
          {!isGuest && has(own, "admin") && !isEncrypted(info.id) && button(t("webhooks"), "webhooks")}
          {mayOpen && button(t("make-group-open"), "open")}
          {has(own, "admin") && !group?.archived && button(t("archive-for-everyone"), "archive")}
          {button(t("leave-group"), "leave")}
          {own === "owner" && button(t("delete-group"), "delete")}
        </p>
      )}
      {open === "invite" && <Invite info={info} isAdmin={has(own, "admin")} onClose={close} />}
      {open === "change" && group && <GroupSettings channel={channel} group={group} onClose={close} />}
      {open === "webhooks" && <Webhooks id={info.id} onClose={close} />}
      {open === "open" && <MakeOpen info={info} onClose={close} />}
      {open === "archive" && <ArchiveGroup channel={channel} onClose={close} />}
      {open === "leave" && <Leave channel={channel} members={members} onClose={close} />}
      {open === "delete" && <DeleteGroup info={info} onClose={close} />}
    </Panel>
  );
}

const heading = (members: number, online: number) =>
  online ? t("count-people-online-online", { count: members, online }) : t("count-people", { count: members });

interface AddPeopleProps {
  readonly channel: Channel;
  readonly members: readonly Member[];
  readonly onDone: () => void;
}

function AddPeople({ channel, members, onDone }: AddPeopleProps) {
  const [chosen, setChosen] = useState<readonly Profile[]>([]);
  const [problem, setProblem] = useState("");
  const [isBusy, setBusy] = useState(false);
  const { unsent } = useView(channel.info);
  const add = async (event: Event) => {
    event.preventDefault();
    if (isBusy) return;
    setBusy(true);
    setProblem("");
    try {
      for (const { id } of chosen) await channel.add(id);
      onDone();
    } catch (error) {
      setProblem(sentence(error, "add"));
    }
    setBusy(false);
  };
  return (
    <form class="people" onSubmit={add}>
      <PeopleField
        label={t("who-do-want-add")}
        chosen={chosen}
        without={members.map(({ user }) => user)}
        onChange={setChosen}
        onCancel={() => isBusy || onDone()}
      />
      {isBusy && unsent > 0 && <p role="status">{t("waiting-until-earlier-messages")}</p>}
      <Problem>{problem}</Problem>
      <p class="acts">
        {chosen.length > 0 && (
          <button class="go" aria-busy={isBusy}>
            {t("add")}
          </button>
        )}
        <button type="button" class="btn" disabled={isBusy} onClick={onDone}>
          {t("cancel")}
        </button>
      </p>
    </form>
  );
}

function Leave({ channel, members, onClose }: { channel: Channel; members: readonly Member[]; onClose: () => void }) {
  const { me } = useSession();
  const info = useView(channel.info);
  const isOpen = info.class === "open";
  const owners = members.filter(({ role }) => role === "owner");
  const isOnlyOwner = owners.length === 1 && owners[0]?.user === me;
  const leave = async () => {
    await channel.leave();
    // The user may have opened another chat during the wait for unsent messages.
    if (location.hash.includes(channel.id)) go(hrefOf.chats);
  };
  return (
    <Confirm title={t("leave-this-group")} yes={t("leave")} no={t("stay")} action="leave" act={leave} onClose={onClose}>
      <p>{isOpen ? t("cant-read-any-more") : t("cant-read-any-more-only")}</p>
      {info.unsent > 0 && <p>{rich("count-unsent-messages-here", { count: info.unsent })}</p>}
      {isOnlyOwner && (
        <p>
          <b>{t("only-owner")}</b>{" "}
          {members.length > 1 ? t("role-passes-another-member") : t("messages-stay-server-remove")}
        </p>
      )}
    </Confirm>
  );
}
