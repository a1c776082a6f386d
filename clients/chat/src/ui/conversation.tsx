/** One chat: its header, its messages and the field to write in. */

import { noticeOf, type ChannelId } from "@throng/client";
import { useMemo, useRef, useState } from "preact/hooks";
import { mentioned } from "../model/mentions.ts";
import { plural } from "../model/names.ts";
import { silence } from "../model/roles.ts";
import { transcript, type Row } from "../model/transcript.ts";
import { ChatContext, LiveLinks } from "./chat-context.ts";
import { Composer, type ComposerHandle } from "./composer.tsx";
import { DeleteMessage } from "./delete-message.tsx";
import { Empty } from "./empty.tsx";
import { Problem } from "./field.tsx";
import { Header } from "./header.tsx";
import { History } from "./history.tsx";
import { useEscape, useNarrow, useSession, useView } from "./hooks.ts";
import { Icon } from "./icons.tsx";
import { later, useMore } from "./later.tsx";
import { onMessageKey } from "./message-keys.ts";
import { MessageMenus } from "./message-tools.tsx";
import { NotAvailable } from "./not-available.tsx";
import { useReading } from "./reading.ts";
import { Scroller } from "./scroller.tsx";
import { Typing } from "./typing.tsx";
import { Unsent } from "./unsent.tsx";
import { useArrival } from "./use-arrival.ts";
import { useMessages } from "./use-messages.ts";
import { usePlace } from "./use-place.ts";

const Decide = later("Decide");
const GoToDate = later("GoToDate");
const Members = later("Members");
const Pins = later("Pins");
const Thread = later("Thread");

/** Rows on the page. With those of a thread and the list of chats, they stay below 5,000 elements. */
const ROWS = 140;

interface ConversationProps {
  readonly id: ChannelId;
  /** A message to scroll to. */
  readonly seq: number | undefined;
}

export function Conversation({ id, seq }: ConversationProps) {
  const session = useSession();
  const { client, me, people, groups } = session;
  const channel = client.channel(id);
  const info = useView(channel.info);
  const timeline = useView(channel.events);
  const names = useView(people);
  const more = useMore();

  const composer = useRef<ComposerHandle>(null);
  const position = usePlace(channel, !!seq);
  const { part, loaded, isAtEnd, go } = position;
  const { fresh, firstUnread, hasSkipped, markSeen } = useReading(channel, position);
  const rows = useMemo(
    () => transcript(loaded.events, info.class, info.isRequest ? undefined : fresh, { me, nameOf: people.nameOf }),
    [loaded.events, info.class, info.isRequest, fresh, names],
  );
  const title = session.title(info);
  useView(groups);
  const notice = timeline.events.findLast(noticeOf)?.seq;
  const group = info.class === "direct" ? undefined : groups.of(info, notice);
  const silent = silence(group, Date.now());
  const mentionable = session.mentionable(info);

  /** What is next to the chat: a list, or the thread that begins with a message. */
  const [panel, setPanel] = useState<"members" | "pins" | "date" | number>();
  const closePanel = () => setPanel(undefined);

  const isNarrow = useRef(false);
  isNarrow.current = useNarrow();
  const show = (target: number) => {
    if (isNarrow.current) closePanel(); // it covers the chat
    void go({ seq: target, isFocused: true, isChosen: true });
  };
  const actions = { show, openThread: setPanel };
  const { chat, aimed, doomed, change, decide, problem } = useMessages(channel, group, composer, part, actions);
  const toEnd = () => void go({ seq: Infinity, isChosen: true });
  useEscape(toEnd);

  const isListed = useView(client.channels).some((listed) => listed.id === id);
  const isOnline = useView(client.state).status === "online";
  useArrival(chat, seq, isListed);
  if (isOnline && timeline.loading && !isListed) return <NotAvailable />;

  const hasMessages = timeline.pending.length > 0 || timeline.events.some(({ kind }) => kind === "message");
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
          extras={[
            { label: "Pinned messages", run: () => setPanel("pins") },
            { label: "Go to a date", run: () => setPanel("date") },
          ]}
        />
        <Scroller
          role="log"
          label="Messages"
          rows={rows}
          draw={(drawn) => (
            <LiveLinks.Provider value={!info.isRequest}>
              <History timeline={timeline} rows={isEmpty ? [] : drawn} through={throughOf(drawn)} />
            </LiveLinks.Provider>
          )}
          budget={ROWS}
          goal={position.goal}
          hasNewer={loaded.hasNewer}
          firstUnread={firstUnread}
          onSight={(sight) => {
            position.onSight(sight);
            markSeen(sight);
          }}
          onKeyDown={(event) => onMessageKey(event, chat)}
        >
          {isEmpty && !timeline.loading && <Empty info={info} title={title} />}
          <Unsent channel={channel} timeline={timeline} composer={composer} />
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
            onSend={(text, replyTo) => {
              void channel.send(text, { replyTo: replyTo?.seq, mentions: mentioned(text, mentionable) });
              toEnd();
            }}
            onSendFiles={toEnd}
            onEdit={change}
            onEditLast={() => {
              const last = timeline.events.findLast(({ kind, own, deleted }) => kind === "message" && own && !deleted);
              if (last) chat.edit(last);
            }}
            onTyping={(isTyping) => channel.typing(isTyping)}
          >
            {(!isAtEnd || (hasSkipped && info.unread > 0)) && (
              <button type="button" class="btn jump" onClick={toEnd}>
                <Icon name={isAtEnd ? "tick" : "down"} />
                {isAtEnd ? "Mark all as read" : info.unread ? plural(info.unread, "new message") : "Jump to latest"}
              </button>
            )}
            <Typing users={timeline.typing} />
            {more && info.peer && <more.BlockNotice user={info.peer} />}
            <Problem>{problem || position.problem}</Problem>
          </Composer>
        )}
        <MessageMenus message={aimed} />
      </main>
      {doomed && <DeleteMessage message={doomed} onDelete={() => decide(true)} onClose={() => decide(false)} />}
      {panel === "members" && <Members channel={channel} info={info} group={group} onClose={closePanel} />}
      {panel === "pins" && <Pins channel={channel} notice={notice} onClose={closePanel} />}
      {panel === "date" && <GoToDate info={info} onClose={closePanel} />}
      {typeof panel === "number" && (
        <Thread key={panel} seq={panel} people={mentionable} silence={silent} onEdit={change} onClose={closePanel} />
      )}
    </ChatContext.Provider>
  );
}
