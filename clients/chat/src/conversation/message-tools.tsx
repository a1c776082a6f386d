/** The buttons of a message, the menus that they open, and the keys that do the same. */

import type { ChannelEvent } from "@throng/client";
import { isEncrypted, keysOf } from "@throng/client/encryption";
import { useEffect, useRef, useState } from "preact/hooks";
import { copy } from "../base/clipboard.ts";
import { hrefOf } from "../base/route.ts";
import { SERVER } from "../base/server.ts";
import { t } from "../language/texts.ts";
import { isEditable } from "../model/changes.ts";
import { list } from "../model/names.ts";
import { readBy } from "../model/seen.ts";
import { placeOf } from "../session/bookmarks.ts";
import { type Chat, useChat } from "../ui/chat-context.ts";
import { EmojiMenu } from "../ui/emoji.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { later } from "../ui/later.tsx";
import { card } from "../ui/name.tsx";
import { placeMenu } from "../ui/place-menu.ts";
import { markUnreadFrom, setBookmark } from "./bookmark.ts";

const Forward = later("Forward");
const Reactors = later("Reactors");
const Report = later("Report");

const REACT_MENU = "react";
const MORE_MENU = "message-menu";

/** Shown while the pointer or the focus is in the message. */
export function MessageTools({ message }: { message: ChannelEvent }) {
  const { aim, reply, mayReact, mayReply } = useChat();
  useView(useSession().groups); // the user's role may change
  const onAim = ({ currentTarget }: { currentTarget: Element }) => aim(message, currentTarget);
  return (
    <span class="do">
      {mayReact() && (
        <button
          type="button"
          class="ico"
          aria-label={t("react")}
          title={t("react-text")}
          popovertarget={REACT_MENU}
          onClick={onAim}
        >
          <Icon name="smile" />
        </button>
      )}
      {mayReply() && (
        <button type="button" class="ico" aria-label={t("reply")} title={t("reply-r")} onClick={() => reply(message)}>
          <Icon name="reply" />
        </button>
      )}
      <button type="button" class="ico" aria-label={t("more-actions")} popovertarget={MORE_MENU} onClick={onAim}>
        <Icon name="more" />
      </button>
    </span>
  );
}

/** One menu of each kind for all messages. */
export function MessageMenus({ message, chat }: { message?: ChannelEvent | undefined; chat: Chat }) {
  const [forwarded, setForwarded] = useState<ChannelEvent>();
  const [reacted, setReacted] = useState<ChannelEvent>();
  const [reported, setReported] = useState<ChannelEvent>();
  const menu = useRef<HTMLDivElement>(null);
  const [pins, setPins] = useState<readonly ChannelEvent[]>([]);
  const session = useSession();
  const place = placeOf(chat.channel.id, message?.seq ?? 0);
  const isSaved = useView(session.bookmarks).saved.includes(place);
  const isPinned = pins.some(({ seq }) => seq === message?.seq);
  // Messages do not say whether they are pinned.
  const onBeforeToggle = ({ newState }: ToggleEvent) => {
    if (newState === "open" && chat.mayPin()) chat.channel.pins().then(setPins, () => {});
  };
  const item = (label: string, action: (message: ChannelEvent) => void) => (
    <button
      type="button"
      onClick={() => {
        menu.current?.hidePopover();
        if (message) action(message);
      }}
    >
      {label}
    </button>
  );
  return (
    <>
      <EmojiMenu id={REACT_MENU} onPick={(emoji) => message && chat.react(message, emoji)} />
      <div id={MORE_MENU} class="menu" popover="auto" ref={menu} onBeforeToggle={onBeforeToggle}>
        {message?.own && !message.threadOnly && <ReadBy key={message.seq} message={message} />}
        {!chat.thread &&
          chat.mayReply() &&
          item(t("reply-in-a-thread"), ({ seq, thread }) => chat.openThread(thread ?? seq))}
        {!message?.unreadable && item(t("forward"), setForwarded)}
        {item(isSaved ? t("remove-from-saved") : t("save-for-later"), () =>
          setBookmark(session, "saved", place, !isSaved),
        )}
        {!chat.thread &&
          !message?.own &&
          item(t("unread-from-here"), ({ seq }) => markUnreadFrom(session, chat.channel, seq))}
        {!!message?.reactions.length && item(t("who-reacted"), setReacted)}
        {chat.mayPin() && item(isPinned ? t("unpin") : t("pin"), (chosen) => chat.pin(chosen, !isPinned))}
        {!message?.unreadable && item(t("copy-text"), ({ text }) => copy(text))}
        {item(t("copy-link"), ({ seq }) => copy(`${SERVER}${hrefOf.message(chat.channel.id, seq)}`))}
        {message?.own
          ? isEditable(message) && chat.mayReply() && item(t("edit"), chat.edit)
          : item(t("report"), setReported)}
        {message && chat.mayRemove(message) && item(t("delete"), chat.remove)}
      </div>
      {forwarded && <Forward message={forwarded} onClose={() => setForwarded(undefined)} />}
      {reported?.sender && (
        <Report
          user={reported.sender}
          of={{ channel: chat.channel.id, messages: [reported.seq] }}
          onClose={() => setReported(undefined)}
        />
      )}
      {reacted && <Reactors message={reacted} onClose={() => setReacted(undefined)} />}
    </>
  );
}

/** Who has read a message. Servers tell in direct chats and groups of up to 100 people. */
function ReadBy({ message: { seq } }: { message: ChannelEvent }) {
  const { client, people } = useSession();
  const { id, events } = useChat().channel;
  const { readers } = events.snapshot;
  const marked = readBy(readers, seq);
  // A member who had no key has moved past the message without reading it.
  const [addressees, setAddressees] = useState<readonly string[]>();
  useEffect(() => {
    if (isEncrypted(id))
      keysOf(client)
        .addressees(id, seq, marked)
        .then(setAddressees, () => {});
  }, [marked.join()]);
  const users = isEncrypted(id) ? addressees : marked;
  if (!readers.size || !users) return null;
  const names = users.map((user) => people.markedName(user) ?? "…");
  // Someone may have read it under an earlier key.
  const nobody = marked.length ? t("nobody-known-read") : t("nobody-read-yet");
  return <p class="note">{names.length ? t("read-by-names", { names: list(names, 100) }) : nobody}</p>;
}

/** Puts the menus next to an element. */
export function placeMenus(anchor: Element): void {
  for (const id of [REACT_MENU, MORE_MENU]) placeMenu(id, anchor);
}

/** Keys on a focused message. Returns whether the key did something. */
export function pressOn(message: ChannelEvent, key: string, row: Element, chat: Chat): boolean {
  if (key === "r" && chat.mayReply()) chat.reply(message);
  else if (key === "t") chat.openThread(message.thread ?? message.seq);
  else if (key === "e" && isEditable(message) && chat.mayReply()) chat.edit(message);
  else if (key === "p") card.set(message.sender);
  else if (key === "Delete" && chat.mayRemove(message)) chat.remove(message);
  else if (key === "+" && chat.mayReact()) {
    chat.aim(message, row.querySelector(".do") ?? row);
    document.getElementById(REACT_MENU)?.showPopover();
  } else return false;
  return true;
}
