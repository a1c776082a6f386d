/** Chats that strangers have begun: one row in the list of chats, and the list behind it. */

import type { ChannelId, ChannelInfo } from "@throng/client";
import { useEffect, useRef } from "preact/hooks";
import { list } from "../model/names.ts";
import { ChatRow } from "./chat-row.tsx";
import { useNarrow, useSession } from "./hooks.ts";
import { Icon } from "./icons.tsx";

/** Requests that the row names. */
const NAMED = 3;

export function RequestsRow({ requests, onOpen }: { requests: readonly ChannelInfo[]; onOpen: () => void }) {
  const session = useSession();
  return (
    <li>
      <button type="button" class="row" onClick={onOpen}>
        <i class="requests-face">
          <Icon name="inbox" />
        </i>
        <b class="cut">Requests</b>
        <span class="n quiet">{requests.length}</span>
        <span class="last cut">{list(requests.slice(0, NAMED).map((info) => session.title(info) || "…"))}</span>
      </button>
    </li>
  );
}

interface RequestListProps {
  readonly requests: readonly ChannelInfo[];
  readonly current: ChannelId | undefined;
  readonly onBack: () => void;
}

export function RequestList({ requests, current, onBack }: RequestListProps) {
  const Title = useNarrow() ? "h1" : "h2";
  const back = useRef<HTMLButtonElement>(null);
  // The button that opened this list is gone, and the focus with it.
  useEffect(() => {
    if (document.activeElement === document.body) back.current?.focus();
  }, []);
  const entry = requests.find(({ id }) => id === current) ?? requests[0];
  return (
    <>
      <header>
        <button ref={back} type="button" class="ico back" aria-label="Back to all chats" onClick={onBack}>
          <Icon name="back" />
        </button>
        <Title>Requests</Title>
      </header>
      <ul class="rows">
        {requests.map((info) => (
          <ChatRow key={info.id} info={info} isCurrent={info.id === current} isEntry={info === entry} />
        ))}
        <li class="note">People you have not talked to wait here, and so do their groups. Requests make no sound.</li>
      </ul>
    </>
  );
}
