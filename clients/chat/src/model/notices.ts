/** Sentences about settings and roles, as in "alice named this group “Book club”". */

import type { Notice, Role } from "@throng/client";
import { t } from "../language/texts.ts";

/** Many languages need another verb for "You". No one else is called that, because of `distinctNames`. */
export const actingOf = (actor: string) => ({ actor, by: actor === t("you") ? "you" : "other" });

const roleText = (role: Role) =>
  ({
    reader: t("event-a-reader"),
    member: t("event-a-member"),
    admin: t("event-an-admin"),
    owner: t("event-an-owner"),
  })[role];

/** `actor` and `name` are the names of who changed something, and of the member whom a change is about. */
export function noticeText(notice: Notice, actor: string, name: string): string {
  const acting = actingOf(actor);
  if (notice.kind === "pin")
    return notice.isPinned ? t("event-pinned-a-message", acting) : t("event-unpinned-a-message", acting);
  if (notice.kind === "role") return memberText(notice, actor, name);
  const { name: title, topic, avatar, post, slowMode, hideHistory, archived, open, historyFrom } = notice.changes;
  if (archived !== undefined) return archived ? t("event-archived-group", acting) : t("event-restored-group", acting);
  if (open) return historyFrom ? t("event-opened-group", acting) : t("event-opened-group-history", acting);
  if (title) return t("event-named-this-group-title", { ...acting, title });
  if (title === "") return t("event-removed-name-group", acting);
  if (topic) return t("event-changed-topic-topic", { ...acting, topic });
  if (avatar !== undefined)
    return avatar ? t("event-changed-photo-group", acting) : t("event-removed-photo-group", acting);
  if (post === "owner") return t("event-allowed-only-owners-write", acting);
  if (post)
    return post === "admin"
      ? t("event-allowed-only-admins-write", acting)
      : t("event-allowed-everyone-to-write", acting);
  if (slowMode !== undefined)
    return slowMode ? t("event-set-limit-how-often", acting) : t("event-removed-limit-how-often", acting);
  if (hideHistory) return t("event-hid-earlier-messages-new", acting);
  if (hideHistory === false || historyFrom === 0) return t("event-let-new-members-read", acting);
  return t("event-changed-settings-group", acting);
}

function memberText(notice: Extract<Notice, { kind: "role" }>, actor: string, name: string): string {
  const acting = actingOf(actor);
  const role = roleText(notice.role);
  const isAboutReader = name === t("you-object");
  if (notice.bannedUntil)
    return isAboutReader ? t("event-actor-banned-you", { actor }) : t("event-banned-name", { ...acting, name });
  if (acting.by === "you" ? isAboutReader : actor === name) return t("event-became-role", { ...acting, role });
  if (notice.mutedUntil)
    return isAboutReader ? t("event-actor-muted-you", { actor }) : t("event-muted-name", { ...acting, name });
  return isAboutReader
    ? t("event-actor-made-you-role", { actor, role })
    : t("event-made-name-role", { ...acting, name, role });
}
