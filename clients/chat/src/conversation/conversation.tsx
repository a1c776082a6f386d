/** One chat: its header, its messages and the field to write in. */

import { type ChannelEvent, type ChannelId, isDeletion, noticeOf } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import { useMemo, useRef } from "preact/hooks";
import { closeThread } from "../base/route.ts";
import { t } from "../language/texts.ts";
import { isEditable } from "../model/changes.ts";
import { mentioned } from "../model/mentions.ts";
import { absence } from "../model/names.ts";
import { silence } from "../model/roles.ts";
import { type Row, transcript } from "../model/transcript.ts";
import { ChatContext, LiveLinks } from "../ui/chat-context.ts";
import { Problem } from "../ui/field.tsx";
import { useEscape, useNarrow, useSession, useView } from "../ui/hooks.ts";
import { later, useMore } from "../ui/later.tsx";
import { Typing } from "../ui/typing.tsx";
import { useUnreadFrom } from "./bookmark.ts";
import { Composer, type ComposerHandle } from "./composer.tsx";
import { Header } from "./header.tsx";
import { History } from "./history.tsx";
import { Jump } from "./jump.tsx";
import { onMessageKey } from "./message-keys.ts";
import { MessageMenus } from "./message-tools.tsx";
import { Pinned, usePins } from "./pinned.tsx";
import { useReading } from "./reading.ts";
import { Scroller } from "./scroller.tsx";
import { Unsent } from "./unsent.tsx";
import { useArrival } from "./use-arrival.ts";
import { useMessages } from "./use-messages.ts";
import { usePanel } from "./use-panel.ts";
import { usePlace } from "./use-place.ts";

const Decide = later("Decide");
const DeleteMessage = later("DeleteMessage");
const Empty = later("Empty");
const GoToDate = later("GoToDate");
const Members = later("Members");
const NotAvailable = later("NotAvailable");
const Pins = later("Pins");
const Thread = later("Thread");

/** Rows on the page. With those of a thread and the list of chats, they stay below 5,000 elements. */
const ROWS = 140;

interface ConversationProps {
  readonly id: ChannelId;
  /** The first message of the thread that is open. */
  readonly thread: number | undefined;
  /** A message to scroll to, in that thread or else in the chat. */
  readonly seq: number | undefined;
}

/** A reply is in the window only for its changes of readers. */
const withoutReply = (event: ChannelEvent): ChannelEvent => (event.threadOnly ? { ...event, kind: "change" } : event);

export function Conversation({ id, thread, seq }: ConversationProps) {
  const session = useSession();
  const { client, me, people, groups } = session;
  const channel = client.channel(id);
  const info = useView(channel.info);
  const timeline = useView(channel.events);
  const names = useView(people);
  const more = useMore();

  const composer = useRef<ComposerHandle>(null);
  const unreadFrom = useUnreadFrom(channel);
  const position = usePlace(channel, !!seq && !thread, unreadFrom);
  const { part, loaded, isAtEnd, go } = position;
  const { fresh, firstUnread, hasSkipped, markSeen } = useReading(channel, position, unreadFrom);
  const rows = useMemo(
    () =>
      transcript(loaded.events.map(withoutReply), info.class, info.isRequest ? undefined : fresh, {
        me,
        nameOf: people.markedName,
      }),
    [loaded.events, info.class, info.isRequest, fresh, names],
  );
  const title = session.title(info);
  useView(groups);
  const notice = timeline.events.findLast(noticeOf)?.seq;
  const group = info.class === "direct" ? undefined : groups.of(info, notice);
  const pins = usePins(channel, notice, position.isOpen && !!position.goal);
  const peer = info.peer ? people.profile(info.peer) : undefined;
  const silent = absence(peer) ?? silence(group, Date.now());
  const mentionable = session.mentionable(info);

  const { panel, setPanel, closePanel, origin, onSight, moves } = usePanel(channel, thread, position);
  const { chat, aimed, doomed, change, decide, problem } = useMessages(
    channel,
    group,
    composer,
    part,
    mentionable,
    moves,
  );
  const isCovered = useNarrow() && !!thread && !panel;
  const menus = <MessageMenus {...aimed} />;
  const toEnd = () => void go({ seq: Infinity, isChosen: true });
  useEscape(toEnd);

  const isListed = useView(client.channels).some((listed) => listed.id === id);
  const isOnline = useView(client.state).status === "online";
  useArrival(chat, thread ? undefined : seq, isListed);
  const isDeleted = timeline.events.some(isDeletion);
  if (isDeleted || (isOnline && (timeline.loading || timeline.error) && !isListed))
    return <NotAvailable channel={channel} isDeleted={isDeleted} />;

  // A reply that has failed shows here too, since its thread may be closed.
  const pending = timeline.pending.filter(({ threadOnly, error }) => !threadOnly || error);
  const hasMessages = timeline.pending.length > 0 || timeline.events.some(({ kind }) => kind === "message");
  const hasWritten = timeline.events.some(({ own, kind }) => own && kind === "message");
  const isEmpty = !hasMessages && !timeline.hasOlder;
  const throughOf = (drawn: typeof rows) => {
    const next = rows[rows.indexOf(drawn.at(-1) as Row) + 1];
    return next ? next.seq - 1 : loaded.hasNewer ? loaded.last : Infinity;
  };
  return (
    <ChatContext.Provider value={chat}>
      <main class={info.isRequest ? "request" : ""}>
        <Header
          info={info}
          title={title}
          isPanelOpen={panel === "members"}
          onPanel={() => setPanel(panel === "members" ? undefined : "members")}
          pins={pins}
          onPins={() => setPanel("pins")}
          extras={[
            { label: t("pinned-messages"), run: () => setPanel("pins") },
            { label: t("go-to-a-date"), run: () => setPanel("date") },
          ]}
        />
        <Scroller
          role="log"
          label={t("messages")}
          rows={rows}
          draw={(drawn) => (
            <LiveLinks.Provider value={!info.isRequest}>
              <Pinned.Provider value={pins}>
                <History timeline={timeline} rows={isEmpty ? [] : drawn} through={throughOf(drawn)} />
              </Pinned.Provider>
            </LiveLinks.Provider>
          )}
          budget={ROWS}
          goal={position.goal}
          hasNewer={loaded.hasNewer}
          firstUnread={firstUnread}
          firstFresh={fresh?.from}
          onSight={(sight) => {
            position.onSight(sight);
            markSeen(sight);
            onSight(sight);
          }}
          onKeyDown={(event) => onMessageKey(event, chat)}
        >
          {isEmpty && !timeline.loading && !timeline.error && <Empty info={info} title={title} />}
          {isEncrypted(id) && isOnline && timeline.loading && !timeline.events.length && (
            <li class="note late">{t("loading-encrypted-chat-messages")}</li>
          )}
          <Unsent timeline={{ ...timeline, events: loaded.events, pending }} composer={composer} />
        </Scroller>
        {info.isRequest ? (
          <Decide channel={channel} info={info} timeline={timeline} />
        ) : (
          <Composer
            handle={composer}
            channel={id}
            title={title}
            people={mentionable}
            silence={silent}
            bar={more && group?.archived && <more.ArchivedBar channel={channel} group={group} />}
            onSend={(text, replyTo) => {
              const outcome = channel.send(text, {
                replyTo: replyTo?.seq,
                mentions: mentioned(text, mentionable, replyTo?.sender),
                mentionNames: session.unknownNames(id, text),
              });
              toEnd();
              return outcome;
            }}
            onSendFiles={toEnd}
            onEdit={change}
            onEditLast={() => {
              const last = timeline.events.findLast(
                (one) => one.kind === "message" && isEditable(one) && !one.deleted && !one.threadOnly,
              );
              if (last) chat.edit(last);
            }}
            onTyping={(isTyping) => channel.typing(isTyping)}
          >
            {origin && !isAtEnd ? (
              <Jump onClick={() => chat.show(origin)}>{t("back-to-the-reply")}</Jump>
            ) : (
              (!isAtEnd || (hasSkipped && info.unread > 0)) && (
                <Jump isAtEnd={isAtEnd} onClick={toEnd}>
                  {info.unread > 0 && t("count-new-messages", { count: info.unread })}
                </Jump>
              )
            )}
            {more && info.unreadReplies > 0 && <more.RepliesNotice open={thread} />}
            {more && <more.DraftNotice open={thread} />}
            <Typing users={timeline.typing} />
            {more && hasWritten && info.peer !== me && <more.NotifyOffer />}
            {more && info.peer && <more.BlockNotice user={info.peer} />}
            {more && isEncrypted(id) && <more.KeyNotice info={info} />}
            <Problem>{problem || position.problem}</Problem>
          </Composer>
        )}
        {!isCovered && menus}
        {more && <more.PhotoSweep />}
      </main>
      {doomed && <DeleteMessage message={doomed} onDelete={() => decide(true)} onClose={() => decide(false)} />}
      {panel === "members" && <Members channel={channel} info={info} group={group} onClose={closePanel} />}
      {panel === "pins" && <Pins channel={channel} notice={notice} shown={pins} onClose={closePanel} />}
      {panel === "date" && <GoToDate info={info} onClose={closePanel} />}
      {thread && (!panel || panel === "date") && (
        <Thread
          key={thread}
          first={thread}
          seq={seq}
          people={mentionable}
          silence={silent}
          problem={isCovered ? problem : ""}
          onEdit={change}
          onClose={closeThread}
        >
          {isCovered && menus}
        </Thread>
      )}
    </ChatContext.Provider>
  );
}
