/**
 * One's own messages that are not in the chat yet. Those on their way look like all others; what only this device has
 * lies below a dashed line, with the reason.
 */

import { type Channel, filesOf, type PendingMessage, type Timeline } from "@throng/client";
import type { ComponentChildren, RefObject } from "preact";
import { openThread } from "../base/route.ts";
import { continues } from "../model/transcript.ts";
import { useChat } from "../ui/chat-context.ts";
import { useSession, useView } from "../ui/hooks.ts";
import type { ComposerHandle } from "./composer.tsx";
import { Message } from "./message.tsx";
import type { Actions } from "./message-state.tsx";

interface UnsentProps {
  readonly channel: Channel;
  readonly timeline: Timeline;
  readonly composer: RefObject<ComposerHandle | null>;
}

export function Unsent({ channel, timeline: { events, pending }, composer }: UnsentProps) {
  const { thread } = useChat();
  const isOffline = useView(useSession().connection).type === "offline";
  const isFailed = ({ state }: PendingMessage) => state === "rejected" || state === "unknown";
  const isWaiting = ({ state }: PendingMessage) => state === "sending" && isOffline;
  const onTheirWay = pending.filter((message) => !isFailed(message) && !isWaiting(message));
  const waiting = pending.filter(isWaiting);
  const failed = pending.filter(isFailed);
  return (
    <>
      <Group messages={onTheirWay} before={events.at(-1)} />
      {waiting.length > 0 && (
        <Tray title="Saved on this device, sent when you’re back online">
          <Group messages={waiting} isWaiting />
        </Tray>
      )}
      {failed.length > 0 && (
        <Tray title="Only you can see these">
          <Group messages={failed} actions={(message) => actionsOn(message, channel, composer, thread)} />
        </Tray>
      )}
    </>
  );
}

interface GroupProps {
  readonly messages: readonly PendingMessage[];
  readonly before?: Parameters<typeof continues>[0];
  readonly isWaiting?: boolean;
  readonly actions?: (message: PendingMessage) => Actions;
}

function Group({ messages, before, isWaiting, actions }: GroupProps) {
  const { me } = useSession();
  let last = before;
  return (
    <>
      {messages.map((message) => {
        const first = !continues(last, { own: true, time: message.time });
        last = { own: true, time: message.time };
        return (
          <Message
            key={message.key}
            message={message}
            sender={me}
            name="you"
            first={first || actions !== undefined}
            state={isWaiting ? "waiting" : message.state}
            error={message.error}
            actions={actions?.(message)}
          />
        );
      })}
    </>
  );
}

function Tray({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <li class="tray">
      <p class="sep">
        <span>{title}</span>
      </p>
      <ol>{children}</ol>
    </li>
  );
}

function actionsOn(
  message: PendingMessage,
  channel: Channel,
  composer: RefObject<ComposerHandle | null>,
  shownThread: number | undefined,
): Actions {
  return {
    again: () => {
      if (message.state === "rejected") {
        void channel.retry(message.key);
      } else {
        channel.discard(message.key);
        void channel.send(message.text, { attributes: message.attributes });
      }
      composer.current?.focus();
    },
    edit: () => {
      // The field of the chat would send a reply to everyone. Its thread shows it with the same actions.
      if (message.threadOnly && message.thread !== shownThread) return openThread(channel.id, message.thread!);
      channel.discard(message.key);
      composer.current?.insert(message.text, filesOf(message));
    },
    discard: () => {
      channel.discard(message.key);
      composer.current?.focus();
    },
  };
}
