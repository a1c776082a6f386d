/** What people may do in a group. The server decides again; this only hides what it would refuse. */

import type { ChannelSettings, OwnRole, Role } from "@throng/client";
import { t } from "../language/texts.ts";

/** Each role has the rights of those before it. */
const ORDER: readonly Role[] = ["reader", "member", "admin", "owner"];

export const ROLE_NAMES: Readonly<Record<Role, string>> = {
  reader: t("can-only-read"),
  member: "",
  admin: t("admin"),
  owner: t("owner"),
};

export const has = (role: Role, least: Role) => ORDER.indexOf(role) >= ORDER.indexOf(least);

/** Whether someone may change, mute or remove a member. */
export const mayModerate = (own: Role, other: Role) => has(own, "admin") && !has(other, own);

/** The roles that someone may give to others. */
export const rolesToGive = (own: Role): readonly Role[] =>
  own === "owner" ? ["owner", "admin", "member", "reader"] : own === "admin" ? ["member", "reader"] : [];

/** Why the user cannot write in a group, or nothing. */
export function silence(group: (ChannelSettings & OwnRole) | undefined, now: number): string {
  if (!group) return "";
  if (group.archived) return t("group-is-archived");
  if (group.mutedUntil > now) return t("admin-muted-here");
  if (group.role === "reader") return t("can-only-read-here");
  if (has(group.role, group.post)) return "";
  return group.post === "owner" ? t("only-owners-can-write") : t("only-admins-can-write");
}
