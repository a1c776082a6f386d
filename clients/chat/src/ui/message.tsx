/** One message: time, name, face, text, and for one's own its state. */

import type { ChannelEvent, PendingMessage, ThrongError, UserId } from "@throng/client";
import { useContext, useMemo, useState } from "preact/hooks";
import { EVERYONE } from "../model/mentions.ts";
import { plural } from "../model/names.ts";
import { blocks, hiddenLines, isEmojiOnly, type Block, type Piece } from "../model/text.ts";
import { clock, full } from "../model/time.ts";
import { Attachments } from "./attachments.tsx";
import { LiveLinks } from "./chat-context.ts";
import { Face } from "./face.tsx";
import { useSession } from "./hooks.ts";
import { Quote, Reactions, ThreadLink } from "./message-parts.tsx";
import { State, Why, type Actions, type MessageState } from "./message-state.tsx";
import { MessageTools } from "./message-tools.tsx";
import { Seen } from "./seen.tsx";

export interface MessageProps {
  readonly message: Pick<ChannelEvent | PendingMessage, "text" | "time" | "replyTo" | "attributes">;
  /** The same message if it is in the chat, where it can be changed and answered. */
  readonly event?: ChannelEvent;
  readonly sender: UserId | undefined;
  readonly name: string;
  /** The first message of a group shows time, name and face. */
  readonly first: boolean;
  /** Only one's own messages have a state. */
  readonly state?: MessageState | undefined;
  readonly error?: ThrongError | undefined;
  readonly actions?: Actions | undefined;
  /** Whether its thread is on the screen already. */
  readonly isInThread?: boolean;
  /** Those who have read up to here. */
  readonly seen?: readonly UserId[] | undefined;
}

export function Message(props: MessageProps) {
  const { message, event, sender, name, first, state, error, actions, seen, isInThread } = props;
  const { text, time, replyTo } = message;
  return (
    <li class={`m ${first ? "first" : ""} ${state ? "me" : ""}`} data-seq={event?.seq ?? ""} tabIndex={event && -1}>
      <time dateTime={new Date(time).toISOString()} title={full(time)}>
        {clock(time)}
      </time>
      {first && <b>{name}</b>}
      {first && sender && <Face user={sender} name={name} />}
      <div>
        <div class="say">
          {!first && <span class="hush">{name}: </span>}
          {replyTo && <Quote seq={replyTo} />}
          {event?.thread && !isInThread && <ThreadLink event={event} />}
          {event?.deleted ? <p class="gone">This message was deleted</p> : <Text text={text} edited={event?.edited} />}
          <Attachments message={message} seq={event?.seq} />
        </div>
        {state && !event?.deleted && <State state={state} />}
        {event && <Reactions message={event} />}
        {event && event.replies > 0 && !isInThread && <ThreadLink event={event} />}
        {actions && <Why error={error} unknown={state === "unknown"} actions={actions} />}
      </div>
      {seen && <Seen users={seen} />}
      {event && !event.deleted && <MessageTools message={event} />}
    </li>
  );
}

function Text({ text, edited = false }: { text: string; edited?: boolean | undefined }) {
  const [open, setOpen] = useState(false);
  // Every event in the chat draws all messages again, and a long text takes a while.
  const hidden = useMemo(() => hiddenLines(text), [text]);
  const hasLinks = useContext(LiveLinks);
  const body = useMemo(() => {
    const parts = blocks(text).map((block) => <TextBlock block={block} isEmoji={isEmojiOnly(text)} hasLinks={hasLinks} />);
    return edited ? [...parts, <small class="soft edited">edited</small>] : parts;
  }, [text, edited, hasLinks]);
  if (!hidden) return <>{body}</>;
  return (
    <>
      <div class={open ? "" : "long"}>{body}</div>
      <button type="button" class="txt sm" aria-expanded={open} onClick={() => setOpen(!open)}>
        {open ? "Show less" : hidden === "some" ? "Show more" : `Show ${plural(hidden, "more line", "more lines")}`}
      </button>
    </>
  );
}

function TextBlock({ block, isEmoji, hasLinks }: { block: Block; isEmoji: boolean; hasLinks: boolean }) {
  if (block.type === "code") return <pre tabIndex={0}>{block.text}</pre>;
  return <p class={isEmoji ? "emoji" : ""}>{block.pieces.map((part) => piece(part, hasLinks))}</p>;
}

function piece(part: Piece, hasLinks: boolean) {
  if (part.type === "text") return part.text;
  if (part.type === "name") return <At name={part.name} text={part.text} />;
  if (!hasLinks) return part.text;
  return (
    <a href={part.href} target="_blank" rel="noopener noreferrer">
      {part.text}
    </a>
  );
}

/** A name after an @. Yours is highlighted, and names that no one has are text. */
function At({ name, text }: { name: string; text: string }) {
  const { me, people } = useSession();
  const user = people.named(name)?.id;
  if (user === me || name === EVERYONE) return <mark class="at">{text}</mark>;
  return user ? <b>{text}</b> : <>{text}</>;
}
