/** Keys that work everywhere. The list of all keys is in `settings/key-list.tsx`. */

import type { ChannelId } from "@throng/client";
import { useEffect } from "preact/hooks";
import { go, hrefOf } from "../base/route.ts";
import { favouritesFirst, neighbour } from "../model/order.ts";
import type { Session } from "../session/session.ts";
import { isFieldWanted } from "../ui/chat-filter.tsx";

export function useShortcuts({ bookmarks, client }: Session, current: ChannelId | undefined): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { key } = event;
      if ((event.ctrlKey || event.metaKey) && !event.shiftKey && key.toLowerCase() === "k") {
        if (!document.querySelector(".list")) go(hrefOf.chats); // a narrow window shows one pane
        isFieldWanted.set(true);
      } else if (event.altKey && (key === "ArrowUp" || key === "ArrowDown")) {
        const listed = client.channels.snapshot.filter(({ isRequest }) => !isRequest);
        const chats = favouritesFirst(listed, bookmarks.snapshot.favourites);
        const next = neighbour(chats, current, key === "ArrowUp" ? -1 : 1, event.shiftKey);
        if (next) go(hrefOf.chat(next.id));
      } else if (key === "F6") {
        focusNextArea(event.shiftKey ? -1 : 1);
      } else {
        if ((event.ctrlKey || event.metaKey) && key.toLowerCase() === "v") focusField();
        return;
      }
      event.preventDefault();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, [client, current]);
}

/** The browser then pastes into the nearest field for messages. */
function focusField(): void {
  const focused = document.activeElement;
  if (focused?.closest("input, textarea, dialog")) return;
  (focused?.closest("main, aside") ?? document).querySelector<HTMLElement>(".composer textarea")?.focus();
}

function focusNextArea(step: 1 | -1): void {
  const areas = [...document.querySelectorAll<HTMLElement>("[data-area]")];
  const focused = areas.findIndex((area) => area.contains(document.activeElement));
  const start = focused < 0 && step < 0 ? 0 : focused;
  areas.at((start + step) % areas.length)?.focus();
}
