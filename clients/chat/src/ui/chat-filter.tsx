/** The field above the list of chats, which finds them by any part of a name. */

import type { ChannelInfo } from "@throng/client";
import { folded } from "../model/names.ts";
import { go, hrefOf } from "../route.ts";
import type { Session } from "../session.ts";
import { Icon } from "./icons.tsx";

/** The chats whose name, or whose other person's username, contains every word of the query. */
export function findChats(session: Session, channels: readonly ChannelInfo[], query: string): readonly ChannelInfo[] {
  const words = query.split(/\s+/).map(folded);
  return channels.filter((info) => {
    const username = info.peer && session.people.profile(info.peer)?.name;
    const name = folded(session.title(info) + (username ? `@${username}` : ""));
    return words.every((word) => name.includes(word));
  });
}

interface ChatFilterProps {
  readonly query: string;
  /** The chat that Enter opens. */
  readonly first: ChannelInfo | undefined;
  readonly onChange: (query: string) => void;
}

export function ChatFilter({ query, first, onChange }: ChatFilterProps) {
  const onKeyDown = (event: KeyboardEvent) => {
    if (!query || event.isComposing) return;
    if (event.key === "Enter" && first) go(hrefOf.chat(first.id));
    else if (event.key !== "Escape") return;
    event.preventDefault();
    onChange("");
  };
  return (
    <label class="find">
      <Icon name="search" />
      <input
        type="search"
        aria-label="Find a chat"
        placeholder="Find a chat"
        maxLength={100}
        value={query}
        onInput={({ currentTarget }) => onChange(currentTarget.value)}
        onKeyDown={onKeyDown}
      />
    </label>
  );
}
