/** Groups that anyone with their link can join. */

import type { ChannelId, ChannelInfo, Profile } from "@throng/client";
import { useEffect, useState } from "preact/hooks";
import { copy } from "../base/clipboard.ts";
import { go, hrefOf } from "../base/route.ts";
import { maySignUp, SERVER } from "../base/server.ts";
import { directoryOf } from "../finding/server.ts";
import { rich } from "../language/rich.ts";
import { t } from "../language/texts.ts";
import { Switch } from "../settings/settings.tsx";
import { Confirm } from "../ui/confirm.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Problem } from "../ui/field.tsx";
import { useSession } from "../ui/hooks.ts";
import { useNewGroup } from "./use-new-group.ts";

const LISTED = {
  label: t("list-in-the-directory"),
  hint: t("everyone-server-can-find"),
};

interface NewOpenGroupProps {
  /** What the user has entered for a private group. */
  readonly members: readonly Profile[];
  readonly name: string;
  readonly onClose: () => void;
}

export function NewOpenGroup({ members, name, onClose }: NewOpenGroupProps) {
  const create = useNewGroup("open");
  const [problem, setProblem] = useState("");
  const [isBusy, setBusy] = useState(false);
  const [isListed, setListed] = useState(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (isBusy) return;
    const title = String(new FormData(event.currentTarget as HTMLFormElement).get("name")).trim();
    setBusy(true);
    const outcome = await create(
      members.map(({ id }) => id),
      title,
      isListed,
    );
    if ("id" in outcome) return go(hrefOf.chat(outcome.id));
    setProblem(outcome.problem);
    setBusy(false);
  };
  return (
    <Dialog title={t("new-open-group")} onClose={onClose}>
      <form class="stack" onSubmit={submit}>
        <p>{t("anyone-server-who-link")}</p>
        <div class="fields">
          <Field label={t("name")} name="name" value={name} />
        </div>
        <Switch {...LISTED} isOn={isListed} isPossible onChange={async () => setListed(!isListed)} />
        <Problem>{problem}</Problem>
        <button class="go" aria-busy={isBusy}>
          {t("create")}
        </button>
      </form>
    </Dialog>
  );
}

/** Makes a private group open. Its members wrote among themselves, so that stays hidden unless the owner chooses. */
export function MakeOpen({ info, onClose }: { info: ChannelInfo; onClose: () => void }) {
  const server = directoryOf(useSession().accounts);
  const [showsHistory, setShowsHistory] = useState(false);
  // The directory has only groups with a name.
  const [isListed, setListed] = useState(!!info.name);
  return (
    <Confirm
      title={t("make-group-open-question")}
      yes={t("make-group-open")}
      action="configure"
      act={() => server.makeOpen(info.id, { isListed, showsHistory })}
      onClose={onClose}
    >
      <p>{rich("make-group-open-text")}</p>
      <Switch
        label={t("newcomers-read-earlier")}
        hint={showsHistory ? t("newcomers-read-all") : t("newcomers-read-from-now")}
        isOn={showsHistory}
        isPossible
        onChange={async () => setShowsHistory(!showsHistory)}
      />
      <Switch {...LISTED} isOn={isListed} isPossible={!!info.name} onChange={async () => setListed(!isListed)} />
    </Confirm>
  );
}

export function Listed({ id }: { id: ChannelId }) {
  const server = directoryOf(useSession().accounts);
  const [isOn, setOn] = useState<boolean>();
  useEffect(() => void server.isListed(id).then(setOn, () => {}), [id]);
  const toggle = () => server.setListed(id, !isOn).then(() => setOn(!isOn));
  return <Switch {...LISTED} isOn={isOn ?? false} isPossible={isOn !== undefined} onChange={toggle} />;
}

export function Invitation({ id }: { id: ChannelId }) {
  const [isCopied, setCopied] = useState(false);
  const copyLink = () => {
    copy(`${SERVER}${hrefOf.join(id)}`);
    setCopied(true);
  };
  return (
    <p class="topic">
      {maySignUp() ? t("anyone-link-can-join") : t("people-who-account-here")}{" "}
      <button type="button" class="txt" aria-live="polite" onClick={copyLink}>
        {isCopied ? t("copied") : t("copy-link")}
      </button>
    </p>
  );
}
