/** The name of a group, what it is about, and who may do what. */

import type { Channel, ChannelSettings, Role } from "@throng/client";
import { useState } from "preact/hooks";
import { Photo } from "../finding/photo.tsx";
import { directoryOf } from "../finding/server.ts";
import { t } from "../language/texts.ts";
import { sentence } from "../model/errors.ts";
import { has } from "../model/roles.ts";
import type { Group } from "../session/groups.ts";
import { Dialog } from "../ui/dialog.tsx";
import { GroupFace } from "../ui/face.tsx";
import { Field, Problem } from "../ui/field.tsx";
import { useSession } from "../ui/hooks.ts";
import { Listed } from "./open-group.tsx";

const RIGHTS = [
  ["post", t("who-can-write")],
  ["add", t("who-can-add-people")],
  ["mentionAll", t("who-can-mention-everyone")],
  ["rename", t("who-can-change-name")],
] as const;
const ROLES: readonly [Role, string][] = [
  ["member", t("everyone")],
  ["admin", t("admins-and-owners")],
];
const PAUSES: readonly [number, string][] = [
  [0, t("no-limit")],
  [10, t("one-message-10-seconds")],
  [60, t("one-message-a-minute")],
  [3_600, t("one-message-an-hour")],
];

/** What new members can read. Only an owner can show them what was written while a group was private. */
function historiesOf({ historyFrom, role }: Group): readonly (readonly [string, string])[] {
  return [
    ...(!historyFrom || role === "owner" ? [["all", t("all-messages")] as const] : []),
    ...(historyFrom ? [["opened", t("messages-since-opening")] as const] : []),
    ["hidden", t("only-messages-after-join")],
  ];
}

interface GroupSettingsProps {
  readonly channel: Channel;
  readonly group: Group;
  readonly onClose: () => void;
}

export function GroupSettings({ channel, group, onClose }: GroupSettingsProps) {
  const session = useSession();
  const [problem, setProblem] = useState("");
  const isAdmin = has(group.role, "admin");
  const history = group.hideHistory ? "hidden" : group.historyFrom ? "opened" : "all";
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget as HTMLFormElement);
    const text = (name: string) => String(data.get(name) ?? "").trim();
    const rights = Object.fromEntries(RIGHTS.map(([name]) => [name, text(name)]));
    const shown = text("history") === "all" && group.historyFrom ? { historyFrom: 0 } : {};
    const past = { hideHistory: text("history") === "hidden", ...shown };
    const rules = isAdmin ? { ...rights, slowMode: Number(text("slowMode")), ...past } : {};
    const wanted: Partial<ChannelSettings> = { name: text("name"), topic: text("topic"), ...rules };
    const changes = Object.entries(wanted).filter(([key, value]) => value !== group[key as keyof ChannelSettings]);
    try {
      if (changes.length) await channel.configure(Object.fromEntries(changes));
      onClose();
    } catch (error) {
      setProblem(sentence(error, "configure"));
    }
  };
  return (
    <Dialog title={t("change-this-group")} onClose={onClose}>
      <Photo hasPhoto={!!group.avatar} save={(photo) => directoryOf(session.accounts).setGroupPhoto(channel.id, photo)}>
        <GroupFace id={channel.id} name={group.name || session.title(channel.info.snapshot)} avatar={group.avatar} />
      </Photo>
      {isAdmin && channel.info.snapshot.class === "open" && <Listed id={channel.id} />}
      <form class="fields" onSubmit={submit}>
        <Field label={t("name")} name="name" value={group.name} isOptional />
        <Field label={t("topic")} name="topic" value={group.topic} isOptional hint={t("what-people-talk-about")} />
        {isAdmin && (
          <>
            {RIGHTS.map(([name, label]) => (
              <Choice key={name} label={label} name={name} value={group[name]} options={ROLES} />
            ))}
            <Choice label={t("how-often-member-can")} name="slowMode" value={group.slowMode} options={PAUSES} />
            <Choice label={t("what-new-members-can")} name="history" value={history} options={historiesOf(group)} />
          </>
        )}
        <Problem>{problem}</Problem>
        <button class="go">{t("save")}</button>
      </form>
    </Dialog>
  );
}

interface ChoiceProps<T> {
  readonly label: string;
  readonly name: string;
  readonly value: T;
  readonly options: readonly (readonly [T, string])[];
}

/** A value that another app has set stays in the list. */
function Choice<T extends string | number>({ label, name, value, options }: ChoiceProps<T>) {
  const isKnown = options.some(([option]) => option === value);
  return (
    <label>
      {label}
      <select name={name}>
        {!isKnown && <option value={value}>{t("as-it-is-now")}</option>}
        {options.map(([option, text]) => (
          <option key={option} value={option} selected={option === value}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}
