/** The answers to one message, next to the chat. They are in the chat, too, so that no one misses them. */

import type { ChannelEvent } from "@throng/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { mentioned, type Mentionable } from "../model/mentions.ts";
import { plural } from "../model/names.ts";
import { continues } from "../model/transcript.ts";
import { ChatContext, useChat, type Chat } from "./chat-context.ts";
import { Composer, type ComposerHandle } from "./composer.tsx";
import { Problem } from "./field.tsx";
import { useSession } from "./hooks.ts";
import { onMessageKey } from "./message-keys.ts";
import { Message } from "./message.tsx";
import { Panel } from "./panel.tsx";
import { Scroller, type Goal } from "./scroller.tsx";
import { useThread } from "./use-thread.ts";

/** Rows on the page. */
const ROWS = 70;

interface ThreadProps {
  /** The message that the thread begins with. */
  readonly seq: number;
  readonly people: readonly Mentionable[];
  /** Why the user cannot write here; empty if that is not so. */
  readonly silence: string;
  readonly onEdit: (message: ChannelEvent, text: string) => void;
  readonly onClose: () => void;
}

export function Thread({ seq, people, silence, onEdit, onClose }: ThreadProps) {
  const outer = useChat();
  const { channel } = outer;
  const { messages, replies, older, problem } = useThread(channel, seq);
  const composer = useRef<ComposerHandle>(null);
  const [goal, setGoal] = useState<Goal>({ seq: Infinity });
  useEffect(() => composer.current?.focus(), [!messages]);

  const own = (wanted: number) => messages?.find((event) => event.seq === wanted);
  const chat: Chat = {
    ...outer,
    find: (wanted) => own(wanted) ?? outer.find(wanted),
    show: (wanted) => (own(wanted) ? setGoal({ seq: wanted, isFocused: true }) : outer.show(wanted)),
    reply: (message) => composer.current?.reply(message),
    edit: (message) => composer.current?.edit(message),
  };
  const rows = (messages ?? []).map((event, at, all) => {
    const before = all[at - 1];
    return { seq: event.seq, event, first: before?.seq === seq || !continues(before, event) };
  });
  return (
    <ChatContext.Provider value={chat}>
      <Panel label="Thread" title={messages ? plural(replies, "reply", "replies") : "Thread"} onClose={onClose}>
        <div class="thread">
          <Scroller
            role="group"
            label="Replies"
            rows={rows}
            draw={(drawn) => drawn.map(({ event, first }) => <Answer key={event.key} event={event} first={first} />)}
            budget={ROWS}
            goal={goal}
            onSight={({ wantsOlder }) => wantsOlder && older()}
            onKeyDown={(event) => onMessageKey(event, chat)}
          />
        </div>
        <Problem>{problem}</Problem>
        <Composer
          handle={composer}
          channel={`${channel.id}/${seq}`}
          title="this thread"
          people={people}
          silence={silence}
          onSend={(text, replyTo) => {
            void channel.send(text, { thread: seq, replyTo: replyTo?.seq, mentions: mentioned(text, people) });
            setGoal({ seq: Infinity });
          }}
          onEdit={onEdit}
          onEditLast={() => {}}
          onTyping={(isTyping) => channel.typing(isTyping)}
        >
          {null}
        </Composer>
      </Panel>
    </ChatContext.Provider>
  );
}

function Answer({ event, first }: { event: ChannelEvent; first: boolean }) {
  const { me, people } = useSession();
  const isOwn = event.own || event.sender === me;
  return (
    <Message
      message={event}
      event={event}
      sender={isOwn ? me : event.sender}
      name={isOwn ? "you" : ((event.sender && people.nameOf(event.sender)) ?? "")}
      first={first}
      state={isOwn ? "stored" : undefined}
      isInThread
    />
  );
}
