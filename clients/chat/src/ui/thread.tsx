/** The answers to one message, next to the chat. They are in the chat, too, so that no one misses them. */

import type { Channel, ChannelEvent } from "@throng/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { sentence } from "../model/errors.ts";
import { mentioned, type Mentionable } from "../model/mentions.ts";
import { plural } from "../model/names.ts";
import { continues } from "../model/transcript.ts";
import { Composer, type ComposerHandle } from "./composer.tsx";
import { Problem } from "./field.tsx";
import { useSession, useView } from "./hooks.ts";
import { Message } from "./message.tsx";
import { Panel } from "./panel.tsx";

interface ThreadProps {
  readonly channel: Channel;
  /** The message that the thread begins with. */
  readonly seq: number;
  readonly people: readonly Mentionable[];
  /** Why the user cannot write here; empty if that is not so. */
  readonly silence: string;
  readonly onClose: () => void;
}

export function Thread({ channel, seq, people, silence, onClose }: ThreadProps) {
  const { me, people: known } = useSession();
  const { events } = useView(channel.events);
  const [loaded, setLoaded] = useState<readonly ChannelEvent[]>([]);
  const [problem, setProblem] = useState("");
  const composer = useRef<ComposerHandle>(null);
  const end = useRef<HTMLLIElement>(null);
  useEffect(() => {
    const load = async () => {
      const [first] = await channel.history({ after: seq - 1 });
      const replies = await channel.thread(seq);
      setLoaded([...(first ? [first] : []), ...replies]);
      composer.current?.focus();
    };
    load().catch((error) => setProblem(sentence(error, "find")));
  }, [channel, seq]);

  // What is in the chat is newer than what was loaded.
  const shown = new Map([...loaded, ...events].map((event) => [event.seq, event]));
  const messages = [...shown.values()].filter((event) => event.seq === seq || event.thread === seq);
  messages.sort((one, other) => one.seq - other.seq);
  useEffect(() => end.current?.scrollIntoView({ block: "nearest" }), [messages.length]);
  return (
    <Panel label="Thread" title={plural(Math.max(messages.length - 1, 0), "reply", "replies")} onClose={onClose}>
      <ol class="thread">
        {messages.map((event, at) => (
          <Message
            key={event.key}
            message={{ ...event, replyTo: undefined }}
            event={event}
            sender={event.own ? me : event.sender}
            name={event.own ? "you" : ((event.sender && known.nameOf(event.sender)) ?? "")}
            first={at < 2 || !continues(messages[at - 1], event)}
            state={event.own ? "stored" : undefined}
            isInThread
          />
        ))}
        <li ref={end} />
      </ol>
      <Problem>{problem}</Problem>
      <Composer
        handle={composer}
        channel={`${channel.id}/${seq}`}
        title="this thread"
        people={people}
        silence={silence}
        onSend={(text) => void channel.send(text, { thread: seq, mentions: mentioned(text, people) })}
        onEdit={() => {}}
        onEditLast={() => {}}
        onTyping={(isTyping) => channel.typing(isTyping)}
      >
        {null}
      </Composer>
    </Panel>
  );
}
