/** Sentences about settings and roles, as in "alice named this group “Book club”". */

import type { Notice, Role } from "@throng/client";

const ROLES: Readonly<Record<Role, string>> = {
  reader: "a reader",
  member: "a member",
  admin: "an admin",
  owner: "an owner",
};

/** `actor` and `name` are the names of who changed something, and of the member whom a change is about. */
export function noticeText(notice: Notice, actor: string, name: string): string {
  if (notice.kind === "pin") return `${actor} ${notice.isPinned ? "pinned" : "unpinned"} a message`;
  if (notice.kind === "role") {
    if (notice.bannedUntil) return `${actor} banned ${name}`;
    if ((actor === "You" ? "you" : actor) === name) return `${actor} became ${ROLES[notice.role]}`;
    return notice.mutedUntil ? `${actor} muted ${name}` : `${actor} made ${name} ${ROLES[notice.role]}`;
  }
  const { name: title, topic, avatar, post, slowMode, hideHistory } = notice.changes;
  if (title) return `${actor} named this group “${title}”`;
  if (title === "") return `${actor} removed the name of this group`;
  if (topic) return `${actor} changed the topic to “${topic}”`;
  if (avatar !== undefined) return `${actor} ${avatar ? "changed" : "removed"} the photo of this group`;
  if (post) return `${actor} allowed ${post === "member" ? "everyone" : `only ${post}s`} to write`;
  if (slowMode !== undefined) return `${actor} ${slowMode ? "set" : "removed"} a limit on how often members can write`;
  if (hideHistory) return `${actor} hid earlier messages from new members`;
  if (hideHistory === false) return `${actor} let new members read earlier messages`;
  return `${actor} changed the settings of this group`;
}
