/** A group that is archived for all of its members. Each of them also has an archive of their own, in the list. */

import type { Channel } from "@throng/client";
import { t } from "../language/texts.ts";
import { has } from "../model/roles.ts";
import type { Group } from "../session/groups.ts";
import { Confirm } from "../ui/confirm.tsx";
import { Problem } from "../ui/field.tsx";
import { Icon } from "../ui/icons.tsx";
import { useAttempt } from "../ui/use-attempt.ts";

export function ArchiveGroup({ channel, onClose }: { channel: Channel; onClose: () => void }) {
  return (
    <Confirm
      title={t("archive-for-everyone-question")}
      yes={t("archive-for-everyone")}
      action="configure"
      act={() => channel.configure({ archived: true })}
      onClose={onClose}
    >
      <p>{t("archive-for-everyone-text")}</p>
    </Confirm>
  );
}

/** Takes the place of the field to write in. */
export function ArchivedBar({ channel, group }: { channel: Channel; group: Group }) {
  const [problem, attempt] = useAttempt("configure");
  const mayRestore = has(group.role, "admin");
  return (
    <div class="archived">
      <Icon name="archive" />
      <div>
        <b>{t("group-is-archived")}</b>
        <p class="soft">{mayRestore ? t("archived-can-read") : t("archived-admin-restores")}</p>
        <Problem>{problem}</Problem>
      </div>
      {mayRestore && (
        <button type="button" class="btn" onClick={() => attempt(channel.configure({ archived: false }))}>
          {t("restore-group")}
        </button>
      )}
    </div>
  );
}
