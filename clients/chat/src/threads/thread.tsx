/** The replies to one message, next to the chat, or over it in a narrow window. */

import type { Timeline } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { gist } from "../base/gist.ts";
import { Composer, type ComposerHandle } from "../conversation/composer.tsx";
import { History } from "../conversation/history.tsx";
import { Jump } from "../conversation/jump.tsx";
import { onMessageKey } from "../conversation/message-keys.ts";
import { Scroller } from "../conversation/scroller.tsx";
import { Unsent } from "../conversation/unsent.tsx";
import { KeyNotice } from "../encryption/notices.tsx";
import { t } from "../language/texts.ts";
import { isEditable } from "../model/changes.ts";
import { HERE, mentioned } from "../model/mentions.ts";
import { day } from "../model/time.ts";
import { isNews, type Row, transcript } from "../model/transcript.ts";
import { announce } from "../ui/announcer.tsx";
import { type Chat, ChatContext, LiveLinks, useChat } from "../ui/chat-context.ts";
import { complain } from "../ui/complaint.tsx";
import { Problem } from "../ui/field.tsx";
import { useNarrow, useSession, useView } from "../ui/hooks.ts";
import type { ThreadProps } from "../ui/more-api.ts";
import { Panel } from "../ui/panel.tsx";
import { threadsOf } from "./followed.ts";
import { useThread } from "./use-thread.ts";

/** Rows on the page. */
const ROWS = 70;

type Place = ReturnType<typeof useThread>;

export function Thread({ first, seq, people: inChat, silence, problem, onEdit, onClose, children }: ThreadProps) {
  const session = useSession();
  const { channel } = useChat();
  const info = useView(channel.info);
  const place = useThread(channel, first, seq);
  const {
    loaded: { root, replies, anchor },
    row,
    isAtEnd,
    toEnd,
  } = place;
  const composer = useRef<ComposerHandle>(null);
  const chat = useThreadChat(first, place, composer);
  // It belongs to the draft, like its quote.
  const choice = `${channel.id}/${first}/also`;
  const alsoInChat = useView(session.quotes).has(choice);
  const setAlsoInChat = (isOn: boolean) => session.quotes.put(choice, isOn ? "on" : "");
  // Those who are online have no reason to look into a thread.
  const people = alsoInChat ? inChat : inChat.filter(({ name, user }) => user || name !== HERE);
  const isNarrow = useNarrow();
  useFocus(first, composer, !seq);

  const onSent = () => {
    setAlsoInChat(false);
    toEnd();
  };
  const unfollow = () => {
    composer.current?.focus();
    const done = () => announce(t("no-longer-follow-thread"));
    threadsOf(session)
      .unfollow(channel.id, first)
      .then(done, (error) => complain(error, "flag"));
  };
  const tools = row && (
    <button type="button" class="btn sm" title={t("until-reply-mentioned-again")} onClick={unfollow}>
      {t("unfollow")}
    </button>
  );
  const isGone = anchor && !replies.length && (!root || root.deleted);
  const refusal = info.isRequest ? t("accept-request-reply") : isGone ? t("threads-first-message-gone") : silence;
  const title = session.title(info);
  const subtitle = isNarrow && info.unread ? t("count-new-messages-title", { count: info.unread, title }) : title;
  return (
    <ChatContext.Provider value={chat}>
      <Panel label={t("thread")} title={t("thread")} subtitle={subtitle} tools={tools} onClose={onClose}>
        <LiveLinks.Provider value={!info.isRequest}>
          <Replies place={place} composer={composer} />
        </LiveLinks.Provider>
        <Composer
          handle={composer}
          channel={`${channel.id}/${first}`}
          title={t("this-thread")}
          people={people}
          silence={refusal}
          alsoInChat={alsoInChat}
          onSend={(text, replyTo) => {
            const mentions = mentioned(text, people, replyTo?.sender);
            const mentionNames = session.unknownNames(channel.id, text);
            const outcome = channel.send(text, {
              thread: first,
              alsoInChat,
              replyTo: replyTo?.seq,
              mentions,
              mentionNames,
            });
            onSent();
            return outcome;
          }}
          onSendFiles={onSent}
          onEdit={onEdit}
          onEditLast={() => {
            const last = replies.findLast((one) => isEditable(one) && !one.deleted);
            if (last) chat.edit(last);
          }}
          // The others would wait for a message that does not appear in the chat.
          onTyping={(isTyping) => channel.typing(isTyping && alsoInChat)}
        >
          {anchor && (!isAtEnd || place.hasSkipped) && (
            <Jump isAtEnd={isAtEnd} onClick={toEnd}>
              {!!row?.unread && t("count-new-replies", { count: row.unread })}
            </Jump>
          )}
          {isNarrow && isEncrypted(channel.id) && <KeyNotice info={channel.info.snapshot} />}
          <Problem>{problem || place.problem}</Problem>
          {!refusal && (
            <label class="also">
              <input type="checkbox" checked={alsoInChat} onChange={() => setAlsoInChat(!alsoInChat)} />
              {t("also-send-chat")}
            </label>
          )}
        </Composer>
        {children}
      </Panel>
    </ChatContext.Provider>
  );
}

type ComposerRef = { current: ComposerHandle | null };

/** The chat's actions, but answers and edits are written here, and quotes stay here if they can. */
function useThreadChat(first: number, { part, go }: Place, composer: ComposerRef): Chat {
  const outer = useChat();
  return useMemo(() => {
    const own = (seq: number) =>
      seq === first ? part.snapshot.root : part.snapshot.replies.find((one) => one.seq === seq);
    const chat: Chat = {
      ...outer,
      thread: first,
      find: (seq) => own(seq) ?? outer.find(seq),
      show: (seq) => (own(seq) ? go({ seq, isFocused: true }) : outer.show(seq)),
      showQuoted: (seq) => chat.show(seq),
      reply: (message) => composer.current?.reply(message),
      edit: (message) => composer.current?.edit(message),
      aim: (message, anchor) => outer.aim(message, anchor, chat),
    };
    return chat;
  }, [outer]);
}

/** The focus goes to the field, and afterwards back to the chat. A touch screen's keyboard would cover the replies. */
function useFocus(first: number, composer: ComposerRef, isWriting: boolean): void {
  useEffect(() => {
    if (isWriting && !matchMedia("(pointer: coarse)").matches) composer.current?.focus();
    return () =>
      void requestAnimationFrame(() => {
        const log = document.querySelector<HTMLElement>("[role=log]");
        const row = log?.querySelector<HTMLElement>(`[data-seq="${first}"]`);
        if (document.activeElement === document.body) (row ?? log)?.focus({ preventScroll: true });
      });
  }, []);
}

function Replies({ place, composer }: { place: Place; composer: ComposerRef }) {
  const { connection, me, people } = useSession();
  const isOffline = useView(connection).type === "offline";
  const chat = useChat();
  const timeline = useView(chat.channel.events);
  const {
    loaded: { root, replies, hasOlder, hasNewer, anchor },
    fresh,
  } = place;
  const rows = useMemo((): readonly Row[] => {
    const below = transcript(replies, "group", fresh, { me, nameOf: people.nameOf });
    if (!root || hasOlder) return below;
    const isSameDay = (row: Row) => row.type === "day" && day(row.time) === day(root.time);
    const top: Row = { type: "message", key: root.key, seq: root.seq, event: root, first: true };
    return [top, ...below.filter((row) => !isSameDay(row))];
  }, [root, replies, hasOlder, fresh]);
  useAnnouncement(timeline, chat.thread);

  // The chat's read marks pass over replies, so they do not tell who has seen one.
  const pending = timeline.pending.filter(({ thread }) => thread === chat.thread);
  const own: Timeline = { ...timeline, events: replies, pending, readers: new Map() };
  const draw = (drawn: readonly Row[]) => {
    const top = drawn.filter(({ seq }) => seq === chat.thread);
    return (
      <>
        <History timeline={own} rows={top} through={0} />
        {top.length > 0 && replies.length > 0 && (
          <li class="sep">
            <span>{t("count-replies", { count: Math.max(root?.replies ?? 0, replies.length) })}</span>
          </li>
        )}
        <History timeline={own} rows={drawn.slice(top.length)} through={0} />
      </>
    );
  };
  return (
    <div class="thread">
      <Scroller
        role="group"
        label={t("replies")}
        rows={rows}
        draw={draw}
        budget={ROWS}
        goal={place.goal}
        hasNewer={hasNewer}
        firstUnread={place.firstUnread}
        onSight={place.onSight}
        onKeyDown={(event) => onMessageKey(event, chat)}
      >
        {!anchor && isOffline && <li class="note">{t("replies-cant-loaded-while")}</li>}
        {!anchor && !isOffline && !place.problem && <li class="note late">{t("loading-the-replies")}</li>}
        <Unsent timeline={own} composer={composer} />
      </Scroller>
    </div>
  );
}

/** Reads new replies to screen readers. The chat does so for those that it shows too. */
function useAnnouncement({ events }: Timeline, first: number | undefined): void {
  const { people } = useSession();
  const last = events.at(-1);
  const spoken = useRef(last?.seq);
  useEffect(() => {
    if (
      last &&
      spoken.current &&
      last.seq > spoken.current &&
      last.threadOnly &&
      last.thread === first &&
      isNews(last)
    ) {
      announce(`${(last.sender && people.nameOf(last.sender)) ?? t("new-reply")}: ${last.text || gist(last)}`);
    }
    spoken.current = last?.seq;
  }, [last?.seq]);
}
