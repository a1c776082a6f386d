/** Names of groups after a #: as links in messages, and as suggestions while someone writes. */

import type { ChannelId } from "@throng/client";
import { useEffect, useMemo } from "preact/hooks";
import { hrefOf } from "../base/route.ts";
import { chooseGroup } from "../finding/directory.tsx";
import { type KnownGroup, knownGroupsOf } from "../finding/known-groups.ts";
import { t } from "../language/texts.ts";
import { groupAt, suggestGroups } from "../model/group-names.ts";
import type { Session } from "../session/session.ts";
import { useChat } from "../ui/chat-context.ts";
import { GroupFace } from "../ui/face.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import type { Choice } from "../ui/more-api.ts";

/** `text` begins with the #, and may go on after the name. A name that the reader cannot know stays text. */
export function GroupLink({ text }: { text: string }) {
  const session = useSession();
  const chat = useChat().channel.id;
  const known = knownGroupsOf(session);
  const indexes = useView(known);
  const isOnline = useView(session.connection).type === "online";
  const { group, end } = useMemo(() => groupAt(text, indexes), [text, indexes]) ?? {};
  // After a space, the name may go on: "#Design reviews" is not the reader's own "#Design".
  const isSought = isOnline && text.length > 1 && (!group || text[end!] === " ");
  useEffect(() => (isSought ? known.seek(chat, text.slice(1)) : undefined), [isSought, text]);
  if (!group) return <>{text}</>;
  const { id, card } = group;
  const link = card ? { href: hrefOf.join(id), onClick: () => chooseGroup(card) } : { href: hrefOf.chat(id) };
  return (
    <>
      <a dir="auto" {...link}>
        {text.slice(0, end)}
      </a>
      {text.slice(end)}
    </>
  );
}

/** Asks the directory about what someone has typed, and calls `onFound` with each answer until the result is called. */
export function seekGroups(session: Session, chat: ChannelId, typed: string, onFound: () => void): () => void {
  const known = knownGroupsOf(session);
  const ends = [known.subscribe(onFound), known.seek(chat, typed)];
  return () => ends.forEach((end) => void end());
}

export function groupChoices(session: Session, typed: string, most: number): readonly Choice[] {
  return suggestGroups(typed, knownGroupsOf(session).snapshot)
    .slice(0, most)
    .map((group) => ({
      text: `#${group.name.replace(/^#/, "")} `,
      row: (
        <>
          <GroupFace id={group.id} name={group.name} avatar={group.avatar} />
          <span class="group-choice">
            <b class="cut">{group.name}</b>
            <small class="soft">{kindOf(group)}</small>
          </span>
        </>
      ),
    }));
}

function kindOf({ archived, isOpen }: KnownGroup): string {
  if (archived) return t("archived-for-everyone");
  return isOpen ? t("open-group") : t("private-group");
}
