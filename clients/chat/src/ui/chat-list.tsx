/** The list of chats, and one's own name below it. */

import type { ChannelId, ChannelInfo } from "@throng/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { isUnread } from "../model/attention.ts";
import { steady } from "../model/order.ts";
import { hrefOf } from "../route.ts";
import { ChatRow } from "./chat-row.tsx";
import { useNarrow, useSession, useView } from "./hooks.ts";
import { Icon, Logo } from "./icons.tsx";
import { later } from "./later.tsx";
import { RequestList, RequestsRow } from "./requests.tsx";
import { Self } from "./self.tsx";

const Mentions = later("Mentions");

/** What the list shows. Chats in the archive are only there. */
const SECTIONS = ["All", "Unread", "Mentions", "Archive"] as const;
type Section = (typeof SECTIONS)[number];

export function ChatList({ current }: { current: ChannelId | undefined }) {
  const { client, people, groups, drafts } = useSession();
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
  const [chosen, choose] = useState<Section>("All");
  useView(people);
  useView(groups);
  useView(drafts);
  const isNarrow = useNarrow();
  const active = channels.filter(({ isArchived }) => !isArchived);
  const unread = active.filter(isUnread);
  const mentions = channels.reduce((sum, channel) => sum + channel.mentions, 0);
  const archived = channels.filter(({ isArchived }) => isArchived);
  const counts = { All: 0, Unread: unread.length, Mentions: mentions, Archive: 0 };
  const section = chosen === "Archive" && !archived.length ? "All" : chosen;
  const shown = {
    All: active,
    Unread: active.filter((channel) => isUnread(channel) || channel.id === current),
    Mentions: [],
    Archive: archived,
  }[section];
  // In a narrow window the list is all there is, and therefore the page's main part.
  const Pane = isNarrow ? "main" : "nav";
  if (showsRequests && requests.length) {
    return (
      <Pane class="list requests" aria-label="Requests">
        <RequestList requests={requests} current={current} onBack={() => showRequests(false)} />
        <Self />
      </Pane>
    );
  }
  return (
    <Pane class="list" aria-label="Chats">
      <header>
        <Logo />
        {isNarrow ? <h1 class="word">throng</h1> : <span class="word">throng</span>}
        <a class="ico" href={hrefOf.new} aria-label="New chat" title="New chat (Ctrl K)">
          <Icon name="write" />
        </a>
      </header>
      <div class="tabs">
        {channels.length > 0 &&
          SECTIONS.filter((name) => name !== "Archive" || archived.length).map((name) => (
            <button key={name} type="button" aria-pressed={name === section} onClick={() => choose(name)}>
              {name} {counts[name] || ""}
            </button>
          ))}
      </div>
      <ul class="rows" onPointerLeave={release} onFocusOut={release}>
        {section === "All" && requests.length > 0 && <RequestsRow requests={requests} onOpen={() => showRequests(true)} />}
        {shown.map((info, index) => (
          <ChatRow
            key={info.id}
            info={info}
            isCurrent={info.id === current}
            isEntry={info.id === current || (index === 0 && !shown.some(({ id }) => id === current))}
          />
        ))}
        {section === "Unread" && !shown.length && <li class="note">You have read everything.</li>}
        {section === "Mentions" && <Mentions unread={mentions} />}
      </ul>
      <Self />
    </Pane>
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
