/** One chat: its header, its messages and the field to write in. */

import { noticeOf, type ChannelId } from "@throng/client";
import { useCallback, useRef, useState } from "preact/hooks";
import { mentioned } from "../model/mentions.ts";
import { plural } from "../model/names.ts";
import { silence } from "../model/roles.ts";
import { ChatContext, LiveLinks } from "./chat-context.ts";
import { Composer, type ComposerHandle } from "./composer.tsx";
import { DeleteMessage } from "./delete-message.tsx";
import { Empty } from "./empty.tsx";
import { Problem } from "./field.tsx";
import { Header } from "./header.tsx";
import { History } from "./history.tsx";
import { useEscape, useSession, useView } from "./hooks.ts";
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

const Decide = later("Decide");
const GoToDate = later("GoToDate");
const Members = later("Members");
const Pins = later("Pins");
const Thread = later("Thread");

/** Rows on the page at first, and how many more appear when the reader scrolls up. */
const ROWS = 150;

interface ConversationProps {
  readonly id: ChannelId;
  /** A message to scroll to. */
  readonly seq: number | undefined;
}

export function Conversation({ id, seq }: ConversationProps) {
  const session = useSession();
  const { client, people, groups } = session;
  const channel = client.channel(id);
  const info = useView(channel.info);
  const timeline = useView(channel.events);
  useView(people);
  const more = useMore();

  const scroller = useRef<Scroller>(null);
  const composer = useRef<ComposerHandle>(null);
  const [isAtEnd, setAtEnd] = useState(true);
  const [rowsMax, setRowsMax] = useState(ROWS);
  const { fresh, markSeen } = useReading(channel, scroller, isAtEnd);
  const title = session.title(info);
  useView(groups);
  const notice = timeline.events.findLast(noticeOf)?.seq;
  const group = info.class === "direct" ? undefined : groups.of(info, notice);
  const silent = silence(group, Date.now());
  const mentionable = session.mentionable(info);

  /** What is next to the chat: a list, or the thread that begins with a message. */
  const [panel, setPanel] = useState<"members" | "pins" | "date" | number>();
  const closePanel = () => setPanel(undefined);

  const onEnd = useCallback((isEnd: boolean) => {
    setAtEnd(isEnd);
    if (isEnd) setRowsMax(ROWS);
  }, []);
  const onTop = () => {
    if (rowsMax < timeline.events.length) setRowsMax(rowsMax + ROWS);
    else if (timeline.hasOlder && !timeline.loading) channel.older().catch(() => {}); // again at the next scroll
  };
  const showAll = () => setRowsMax(Infinity);
  const actions = { showAll, openThread: setPanel };
  const { chat, aimed, doomed, change, decide, problem } = useMessages(channel, group, composer, scroller, actions);
  const toEnd = () => scroller.current?.toEnd();
  useEscape(toEnd);

  const isListed = useView(client.channels).some((listed) => listed.id === id);
  const isOnline = useView(client.state).status === "online";
  useArrival(chat, seq, isListed);
  if (isOnline && timeline.loading && !isListed) return <NotAvailable />;

  const hasMessages = timeline.pending.length > 0 || timeline.events.some(({ kind }) => kind === "message");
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
          handle={scroller}
          onEnd={onEnd}
          onTop={onTop}
          onScroll={markSeen}
          onKeyDown={(event) => onMessageKey(event, chat)}
        >
          {hasMessages || timeline.hasOlder ? (
            <LiveLinks.Provider value={!info.isRequest}>
              <History timeline={timeline} info={info} fresh={info.isRequest ? undefined : fresh} rowsMax={rowsMax} />
            </LiveLinks.Provider>
          ) : (
            !timeline.loading && <Empty info={info} title={title} />
          )}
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
            {!isAtEnd && (
              <button type="button" class="btn jump" onClick={toEnd}>
                <Icon name="down" />
                {info.unread ? plural(info.unread, "new message") : "Jump to latest"}
              </button>
            )}
            <Typing users={timeline.typing} />
            {more && info.peer && <more.BlockNotice user={info.peer} />}
            <Problem>{problem}</Problem>
          </Composer>
        )}
        <MessageMenus message={aimed} />
      </main>
      {doomed && <DeleteMessage message={doomed} onDelete={() => decide(true)} onClose={() => decide(false)} />}
      {panel === "members" && <Members channel={channel} info={info} group={group} onClose={closePanel} />}
      {panel === "pins" && <Pins channel={channel} notice={notice} onClose={closePanel} />}
      {panel === "date" && <GoToDate info={info} onClose={closePanel} />}
      {typeof panel === "number" && (
        <Thread key={panel} channel={channel} seq={panel} people={mentionable} silence={silent} onClose={closePanel} />
      )}
    </ChatContext.Provider>
  );
}
