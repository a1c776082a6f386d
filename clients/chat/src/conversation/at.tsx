import type { ChannelEvent, UserId } from "@throng/client";
import { useEffect, useState } from "preact/hooks";
import { isCrowd } from "../model/mentions.ts";
import { useChat } from "../ui/chat-context.ts";
import { useSession, useView } from "../ui/hooks.ts";
import { withMore } from "../ui/later.tsx";
import { Name } from "../ui/name.tsx";

/** Most names that are unknown when a chat opens arrive with its members within this time. */
const MEMBERS_MS = 500;

/** A name after an @. Yours is highlighted, also a former one, and names that no one has are text. */
export function At({ name, text, event }: { name: string; text: string; event: ChannelEvent | undefined }) {
  const session = useSession();
  const { channel } = useChat();
  const [former, setFormer] = useState<{ name: string; user: UserId | undefined }>();
  useView(session.people);
  const isOnline = useView(session.connection).type === "online";
  const user = session.people.named(name)?.id ?? (former?.name === name ? former.user : undefined);
  const isSought = isOnline && !user && !isCrowd(name) && !!event?.attributes.size;
  useEffect(() => {
    if (!isSought) return;
    const seek = () =>
      withMore(async ({ formerOwner }) =>
        setFormer({ name, user: await formerOwner(session, channel.id, event, name) }),
      );
    const timer = setTimeout(() => seek().catch(() => {}), MEMBERS_MS);
    return () => clearTimeout(timer);
  }, [isSought, name]);
  if (user === session.me || (!user && isCrowd(name))) {
    return (
      <mark class="at" dir="ltr">
        {text}
      </mark>
    );
  }
  return user ? (
    <b dir="ltr">
      <Name user={user}>{text}</Name>
    </b>
  ) : (
    text
  );
}
