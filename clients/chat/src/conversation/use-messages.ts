/** Answers, changes and finds the messages of an open chat. */

import type { Channel, ChannelEvent, TimelineWindow } from "@throng/client";
import type { RefObject } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import { type Action, sentence } from "../model/errors.ts";
import { type Mentionable, newlyMentioned } from "../model/mentions.ts";
import { has, silence } from "../model/roles.ts";
import type { Edit } from "../session/drafts.ts";
import type { Group } from "../session/groups.ts";
import type { Chat } from "../ui/chat-context.ts";
import type { ComposerHandle } from "./composer.tsx";
import { placeMenus } from "./message-tools.tsx";

interface Messages {
  readonly chat: Chat;
  /** The message whose menu is open, and the chat or thread in which it is. */
  readonly aimed: { readonly message?: ChannelEvent; readonly chat: Chat };
  /** The message to delete, if the reader agrees. */
  readonly doomed: ChannelEvent | undefined;
  /** Replaces the text of a message. Resolves to whether that has succeeded. */
  readonly change: (edit: Edit) => Promise<boolean>;
  /** Deletes the message, or keeps it. */
  readonly decide: (isAgreed: boolean) => void;
  /** Why the last change was refused. */
  readonly problem: string;
}

export function useMessages(
  channel: Channel,
  group: Group | undefined,
  composer: RefObject<ComposerHandle | null>,
  part: TimelineWindow,
  people: readonly Mentionable[],
  moves: Pick<Chat, "show" | "showQuoted" | "openThread">,
): Messages {
  const [aimed, setAimed] = useState<Messages["aimed"]>();
  const [doomed, setDoomed] = useState<ChannelEvent>();
  const [problem, setProblem] = useState("");
  const rights = useRef(group);
  rights.current = group;

  const attempt = (change: Promise<void>, action: Action = "change") => {
    setProblem("");
    const refuse = (error: unknown) => {
      setProblem(sentence(error, action));
      return false;
    };
    return change.then(() => true, refuse);
  };
  const find = (seq: number) => {
    const { events } = channel.events.snapshot;
    return events.findLast((event) => event.seq === seq) ?? part.snapshot.events.find((event) => event.seq === seq);
  };
  // The same object until the chat changes, because every message uses it.
  const makeChat = (): Chat => ({
    channel,
    find,
    ...moves,
    reply: (message) => composer.current?.reply(message),
    edit: (message) => composer.current?.edit(message),
    react: ({ seq, reactions }, emoji) => {
      const isOwn = (find(seq)?.reactions ?? reactions).some((reaction) => reaction.emoji === emoji && reaction.own);
      void attempt(channel.react(seq, emoji, !isOwn));
    },
    remove: setDoomed,
    mayRemove: ({ own }) => own || has(rights.current?.role ?? "member", "admin"),
    pin: ({ seq }, isPinned) => void attempt(channel.pin(seq, isPinned), "pin"),
    mayPin: () => !rights.current || (!rights.current.archived && has(rights.current.role, rights.current.rename)),
    mayReply: () => !silence(rights.current, Date.now()),
    mayReact: () => rights.current?.role !== "reader" && !rights.current?.archived,
    aim: (message, anchor, from = chat) => {
      setAimed({ message, chat: from });
      placeMenus(anchor);
    },
  });
  const chat: Chat = useMemo(makeChat, [channel]);
  const decide = (isAgreed: boolean) => {
    setDoomed(undefined);
    if (isAgreed && doomed) void attempt(channel.delete(doomed.seq));
  };
  const change = ({ seq, old, text }: Edit) =>
    attempt(channel.edit(seq, text, { mentions: newlyMentioned(old, text, people) }), "edit");
  return { chat, aimed: aimed ?? { chat }, doomed, change, decide, problem };
}
