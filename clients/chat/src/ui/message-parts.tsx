/** What can be above and below the text of a message: the message that it answers, and reactions. */

import type { ChannelEvent } from "@throng/client";
import { gist } from "../gist.ts";
import { plural } from "../model/names.ts";
import { useChat } from "./chat-context.ts";
import { useSession } from "./hooks.ts";
import { Icon } from "./icons.tsx";

/** The message that another one answers. It may not be loaded yet. */
export function Quote({ seq }: { seq: number }) {
  const { find, show } = useChat();
  const { people } = useSession();
  const message = find(seq);
  const name = message && (message.own ? "you" : message.sender && people.nameOf(message.sender));
  return (
    <button type="button" class="quote" title="Show the message" onClick={() => show(seq)}>
      <Icon name="reply" />
      <span class="hush">Reply to </span>
      <b>{name}</b>
      <span class="cut">{message ? summary(message) : "An earlier message"}</span>
    </button>
  );
}

/** Leads from a message to its thread: above one that belongs to it, and below the one that it begins with. */
export function ThreadLink({ event: { seq, thread, replies } }: { event: ChannelEvent }) {
  const { find, openThread } = useChat();
  if (!thread && !replies) return null;
  const first = thread ? find(thread) : undefined;
  return (
    <button type="button" class="quote" onClick={() => openThread(thread ?? seq)}>
      <Icon name="thread" />
      <b>{thread ? "Thread" : plural(replies, "reply", "replies")}</b>
      {thread && <span class="cut">{first ? summary(first) : "An earlier message"}</span>}
    </button>
  );
}

/** A message on one line. */
export function summary(message: Pick<ChannelEvent, "deleted" | "text" | "attributes">): string {
  return message.deleted ? "Message deleted" : gist(message);
}

export function Reactions({ message }: { message: ChannelEvent }) {
  const { react } = useChat();
  if (!message.reactions.length) return null;
  return (
    <div class="re">
      {message.reactions.map(({ emoji, count, own }) => (
        <button
          key={emoji}
          type="button"
          aria-pressed={own}
          aria-label={`${emoji}, ${count}${own ? ", including you" : ""}`}
          onClick={() => react(message, emoji)}
        >
          {emoji} {count}
        </button>
      ))}
    </div>
  );
}
