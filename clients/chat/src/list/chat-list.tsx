/** The list of chats, and one's own name below it. */

import type { ChannelId, ChannelInfo } from "@throng/client";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { hrefOf } from "../base/route.ts";
import { t } from "../language/texts.ts";
import { calls, isUnread } from "../model/attention.ts";
import { favouritesFirst, steady } from "../model/order.ts";
import { ChatFilter, findChats, isFieldWanted, onListKey } from "../ui/chat-filter.tsx";
import { useNarrow, useSession, useView } from "../ui/hooks.ts";
import { Icon, Logo } from "../ui/icons.tsx";
import { later } from "../ui/later.tsx";
import { Self } from "../ui/self.tsx";
import { useBack } from "../ui/use-back.ts";
import { ChatRow } from "./chat-row.tsx";
import { RequestsRow } from "./requests.tsx";
import { ROW_REM, useRows } from "./use-rows.ts";
import { EmptyList } from "./welcome.tsx";

const Found = later("Found");
const Mentions = later("Mentions");
const RequestList = later("RequestList");
const Saved = later("Saved");
const Threads = later("Threads");

/** What the list shows. Chats in the archive are only there. */
const LABELS = {
  all: t("all"),
  unread: t("unread"),
  mentions: t("mentions"),
  threads: t("threads"),
  saved: t("saved"),
  archive: t("archive"),
};
type Section = keyof typeof LABELS;
const SECTIONS = Object.keys(LABELS) as Section[];
/** On a phone, a chat replaces the list, and "Back" should return to the same section. */
const lastSections = new WeakMap<object, Section>();

const isInArchive = (info: ChannelInfo) => info.isArchived || !!info.isArchivedForAll;
const hasNews = (info: ChannelInfo) => isUnread(info) || info.unreadReplies > 0;

export function ChatList({ current }: { current: ChannelId | undefined }) {
  const { client, people, drafts } = useSession();
  const [listed, release] = useSteady(useView(client.channels));
  const channels = listed.filter(({ isRequest }) => !isRequest);
  const requests = listed.filter(({ isRequest }) => isRequest);
  const isCurrentRequest = requests.some(({ id }) => id === current);
  const [showsRequests, showRequests] = useState(isCurrentRequest);
  useEffect(() => {
    if (current) showRequests(isCurrentRequest);
  }, [current, isCurrentRequest]);
  useEffect(() => {
    if (!requests.length) showRequests(false);
  }, [requests.length]);
  useEffect(() => isFieldWanted.subscribe(() => showRequests(false)), []);
  useView(people);
  useView(drafts);
  const isNarrow = useNarrow();
  // In a narrow window the list is all there is, and therefore the page's main part.
  const Pane = isNarrow ? "main" : "nav";
  if (showsRequests && requests.length) {
    return (
      <Pane class="list requests" aria-label={t("requests")}>
        <RequestList requests={requests} current={current} onBack={() => showRequests(false)} />
        <Self />
      </Pane>
    );
  }
  return (
    <Pane class="list" aria-label={t("chats")} onKeyDown={onListKey}>
      <header>
        <Logo />
        {isNarrow ? <h1 class="word">throng</h1> : <span class="word">throng</span>}
        <a class="ico" href={hrefOf.new} aria-label={t("new-chat")} title={t("new-chat")}>
          <Icon name="write" />
        </a>
      </header>
      <Sections channels={channels} current={current} onRelease={release}>
        {requests.length > 0 && <RequestsRow requests={requests} onOpen={() => showRequests(true)} />}
        {isNarrow && <EmptyList />}
      </Sections>
      <Self />
    </Pane>
  );
}

interface SectionsProps {
  readonly channels: readonly ChannelInfo[];
  readonly current: ChannelId | undefined;
  /** The pointer or the focus has left the rows. */
  readonly onRelease: () => void;
  /** Rows above those of "All". */
  readonly children: ComponentChildren;
}

function Sections({ channels, current, onRelease, children }: SectionsProps) {
  const session = useSession();
  const [chosen, choose] = useState<Section>(lastSections.get(session) ?? "all");
  const { query, channel } = useView(session.search);
  const { favourites, saved } = useView(session.bookmarks);
  const active = favouritesFirst(channels, favourites).filter((info) => !isInArchive(info));
  const mentions = channels.reduce((sum, channel) => sum + channel.mentions + channel.replyMentions, 0);
  // Only the list of threads knows how many of them have news.
  const hasReplies = channels.some(({ unreadReplies }) => unreadReplies > 0);
  const archived = channels.filter(isInArchive);
  // The title of the page counts these too.
  const calling = archived.filter((channel) => calls(channel, Date.now())).length;
  const counts = {
    all: 0,
    unread: active.filter(hasNews).length,
    mentions,
    threads: hasReplies && <i class="dot" role="img" aria-label={t("with-new-replies")} />,
    saved: 0,
    archive: calling,
  };
  const tabs = SECTIONS.filter((name) => (name !== "archive" || archived.length) && (name !== "saved" || saved.length));
  const section = query.trim() || channel ? "found" : tabs.includes(chosen) ? chosen : "all";
  useBack(() => session.search.set({ query: "" }), useNarrow() && section === "found");
  const shown = {
    all: () => active,
    unread: () => active.filter((channel) => hasNews(channel) || channel.id === current),
    mentions: () => [],
    threads: () => [],
    saved: () => [],
    archive: () => archived,
    found: () => findChats(session, channel ? [] : channels, query),
  }[section]();
  const { box, onScroll, start, end } = useRows(shown.length, section + query);
  const show = (name: Section) => {
    choose(name);
    lastSections.set(session, name);
    session.search.set({ query: "" });
  };
  return (
    <>
      <div>
        <ChatFilter />
        <div class="tabs">
          {channels.length + saved.length > 0 &&
            tabs.map((name) => (
              <button key={name} type="button" aria-pressed={name === section} onClick={() => show(name)}>
                {LABELS[name]} {counts[name] || ""}
              </button>
            ))}
        </div>
      </div>
      <ul ref={box} class="rows" onScroll={onScroll} onPointerLeave={onRelease} onFocusOut={onRelease}>
        {section === "all" && children}
        <Rows chats={shown.slice(start, end)} before={start} after={shown.length - end} current={current} />
        {section === "unread" && !shown.length && (
          <li class="note">
            {archived.some(hasNews) ? t("read-everything-outside-archive") : t("you-have-read-everything")}
          </li>
        )}
        {section === "found" && <Found query={query} hasChats={shown.length > 0} />}
        {section === "mentions" && <Mentions unread={mentions} />}
        {section === "threads" && <Threads />}
        {section === "saved" && <Saved />}
      </ul>
    </>
  );
}

interface RowsProps {
  readonly chats: readonly ChannelInfo[];
  /** How many rows above and below these are not drawn. */
  readonly before: number;
  readonly after: number;
  readonly current: ChannelId | undefined;
}

function Rows({ chats, before, after, current }: RowsProps) {
  const entry = chats.find(({ id }) => id === current) ?? chats[0];
  const gap = (rows: number) => rows > 0 && <li aria-hidden="true" style={{ blockSize: `${rows * ROW_REM}rem` }} />;
  return (
    <>
      {gap(before)}
      {chats.map((info) => (
        <ChatRow key={info.id} info={info} isCurrent={info.id === current} isEntry={info === entry} />
      ))}
      {gap(after)}
    </>
  );
}

/** Keeps the order while the pointer or the focus is in the list, so that no one hits the wrong row. */
function useSteady(channels: readonly ChannelInfo[]): [channels: readonly ChannelInfo[], release: () => void] {
  const [, redraw] = useState({});
  const shown = useRef<readonly ChannelInfo[]>([]);
  const isHeld = document.querySelector(".rows:hover, .rows:focus-within") !== null;
  shown.current = isHeld ? steady(shown.current, channels) : channels;
  return [shown.current, () => redraw({})];
}
