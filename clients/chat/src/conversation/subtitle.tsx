/** The line under the title of a chat: who is in it, and whether they are here. */

import type { ChannelInfo, UserId } from "@throng/client";
import { useEffect } from "preact/hooks";
import { t } from "../language/texts.ts";
import { handleOf, isErased } from "../model/names.ts";
import { activity } from "../model/time.ts";
import { useOnline, useSession, useView } from "../ui/hooks.ts";

export function Subtitle({ info }: { info: ChannelInfo }) {
  const { groups, me, people } = useSession();
  if (info.class === "direct") {
    if (info.peer === me) return <>{t("only-can-read")}</>;
    return <>{info.peer && <Person user={info.peer} info={info} />}</>;
  }
  const members = people.members(info);
  const size = members && t("count-people", { count: members.length });
  const kind = members && info.head > 0 && info.class === "open" && t("open-group");
  const state = info.isRequest ? t("request") : info.isArchivedForAll && t("archived-for-everyone");
  return <>{[state, kind, size, groups.of(info)?.topic].filter(Boolean).join(" · ")}</>;
}

function Person({ user, info: { head, isRequest, isAwaited } }: { user: UserId; info: ChannelInfo }) {
  const { client, people } = useSession();
  const isOnline = useOnline();
  const { lastActiveAt = 0 } = useView(client.presence).get(user) ?? {};
  const profile = people.profile(user);
  // A message or a change of presence suggests that a disabled account was enabled again.
  useEffect(() => people.refresh(user, profile?.disabled ? 0 : undefined), [user, head, isOnline(user)]);
  if (isErased(profile?.name)) return null;
  const activityNow = isOnline(user) ? t("online") : lastActiveAt && activity(lastActiveAt, Date.now());
  const status = isAwaited ? t("has-not-accepted-yet") : activityNow;
  return (
    <>
      {[isRequest && t("request"), profile && handleOf(profile), status].filter(Boolean).join(" · ")}
      {profile?.status && " · "}
      {profile?.status && <bdi>{t("quoted-text", { text: profile.status })}</bdi>}
    </>
  );
}
