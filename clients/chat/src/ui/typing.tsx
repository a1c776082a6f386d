/** Who is typing, in a line that is always there, so that nothing moves. */

import type { ChannelId, UserId } from "@throng/client";
import type { ComponentChildren } from "preact";
import { t } from "../language/texts.ts";
import { isolated, list } from "../model/names.ts";
import { Face } from "./face.tsx";
import { useSession, useView } from "./hooks.ts";

/** Names of the people who are typing. Without a connection, nobody knows. */
function useNames(users: readonly UserId[]): readonly string[] {
  const { connection, people } = useSession();
  return useView(connection).type === "online" ? users.flatMap((user) => people.markedName(user) ?? []) : [];
}

export function Typing({ users }: { users: readonly UserId[] }) {
  const names = useNames(users);
  const [user] = users;
  const [name, ...others] = names;
  const isAlone = user && name && !others.length;
  return (
    <p class="typing">
      {isAlone && <b class="cut">{name}</b>}
      {isAlone && <Face user={user} name={name} />}
      <small>
        {names.length > 0 && (isAlone ? t("is-typing") : typingText(names))}
        {names.length > 0 && <i class="caret" />}
      </small>
    </p>
  );
}

/** For the row of an open chat in the list: who is typing, or else what the row shows otherwise. */
export function TypingPreview({ channel, children }: { channel: ChannelId; children: ComponentChildren }) {
  const { client } = useSession();
  const names = useNames(useView(client.channel(channel).events).typing);
  return <>{names.length ? typingText(names) : children}</>;
}

const typingText = (names: readonly string[]) =>
  t("names-are-typing", { names: list(names.map(isolated)), count: names.length });
