/** One message: time, name, face, text, and for one's own its state. */

import { type ChannelEvent, filesOf, type PendingMessage, type UserId } from "@throng/client";
import type { ComponentChildren } from "preact";
import { rich } from "../language/rich.ts";
import { t } from "../language/texts.ts";
import { isCall } from "../model/changes.ts";
import { authorOf, isForwarded } from "../model/forwarded.ts";
import { shownText } from "../model/server-notices.ts";
import { clock, full } from "../model/time.ts";
import { placeOf } from "../session/bookmarks.ts";
import { useChat } from "../ui/chat-context.ts";
import { Face } from "../ui/face.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { later, useMore } from "../ui/later.tsx";
import { Name } from "../ui/name.tsx";
import { Attachments } from "./attachments.tsx";
import { Quote, Reactions, RepliesLink, ThreadLink } from "./message-parts.tsx";
import { type MessageState, State } from "./message-state.tsx";
import { MessageTools } from "./message-tools.tsx";
import { PinMark } from "./pinned.tsx";
import { Seen } from "./seen.tsx";
import { Sender } from "./sender.tsx";
import { Text } from "./text.tsx";

const Unreadable = later("Unreadable");

export interface MessageProps {
  readonly message: Pick<ChannelEvent | PendingMessage, "text" | "time" | "replyTo" | "thread" | "attributes">;
  /** The same message if it is in the chat, where it can be changed and answered. */
  readonly event?: ChannelEvent;
  readonly sender: UserId | undefined;
  readonly name: string;
  /** The first message of a group shows time, name and face. */
  readonly first: boolean;
  /** Only one's own messages have a state. */
  readonly state?: MessageState | undefined;
  /** What has not happened yet, and what to do about it. */
  readonly children?: ComponentChildren;
  /** Those who have read up to here. */
  readonly seen?: readonly UserId[] | undefined;
}

export function Message(props: MessageProps) {
  const { message, event, sender, name, first, state, children, seen } = props;
  const isInThread = useChat().thread !== undefined;
  const { text, time, replyTo } = message;
  const { people } = useSession();
  return (
    <li class={`m ${first ? "first" : ""} ${state ? "me" : ""}`} data-seq={event?.seq ?? ""} tabIndex={event && -1}>
      <time dateTime={new Date(time).toISOString()} title={full(time)}>
        {clock(time)}
      </time>
      <Sender user={sender} name={name} isShown={first} />
      {first && sender && <Face user={sender} name={state ? people.nameOf(sender) : name} size="big" />}
      <div>
        <div class={filesOf(message).length ? "say with-files" : "say"}>
          {!first && <span class="hush">{name}: </span>}
          {isForwarded(message) && <Forwarded author={authorOf(message)} />}
          {replyTo && <Quote seq={replyTo} from={event?.seq} />}
          {message.thread && !isInThread && <ThreadLink first={message.thread} seq={event?.seq} />}
          {event?.deleted ? (
            <p class="gone">{event.isDeletionPending ? t("deleting-this-message") : t("this-message-was-deleted")}</p>
          ) : event?.unreadable ? (
            <Unreadable reason={event.unreadable} text={event.unverifiedText} />
          ) : event && isCall(event) ? (
            <Call event={event} />
          ) : (
            <Text text={shownText({ sender, text })} event={event} />
          )}
          <Attachments message={message} seq={event?.seq} />
        </div>
        {state && !event?.deleted && <State state={state} />}
        {event?.text.includes("://") && <Card event={event} />}
        {event && <Reactions message={event} />}
        {event && event.replies > 0 && !isInThread && <RepliesLink message={event} />}
        {children}
      </div>
      {event && <PinMark seq={event.seq} />}
      {event && <SavedMark seq={event.seq} />}
      {seen && <Seen users={seen} />}
      {event && !event.deleted && <MessageTools message={event} />}
    </li>
  );
}

function SavedMark({ seq }: { seq: number }) {
  const place = placeOf(useChat().channel.id, seq);
  return useView(useSession().bookmarks).saved.includes(place) ? (
    <Icon name="star" label={t("saved-for-later")} />
  ) : null;
}

function Forwarded({ author }: { author: UserId | undefined }) {
  const { people } = useSession();
  useView(people);
  const name = author && people.nameOf(author);
  return (
    <small class="forwarded">
      {name ? rich("forwarded-name-not-verified", { name: <Name user={author}>{name}</Name> }) : t("forwarded")}
    </small>
  );
}

function Card(props: { event: ChannelEvent }) {
  const more = useMore();
  return more ? <more.LinkCard {...props} /> : null;
}

function Call(props: { event: ChannelEvent }) {
  const more = useMore();
  return more ? <more.CallLine {...props} /> : <Text text={props.event.text} />;
}
