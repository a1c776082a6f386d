import type { ChannelEvent } from "@throng/client";
import { useSession } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { summary } from "./message-parts.tsx";

/** The message that the text in the field answers or replaces. */
export interface About {
  readonly type: "reply" | "edit";
  readonly message: ChannelEvent;
}

export function Topic({ about: { type, message }, onClose }: { about: About; onClose: () => void }) {
  const { people } = useSession();
  const name = message.own ? "you" : message.sender && people.nameOf(message.sender);
  const isReply = type === "reply";
  return (
    <div class="with">
      <Icon name={isReply ? "reply" : "write"} />
      <b>{isReply ? name : "Edit"}</b>
      <span class="cut soft">{summary(message)}</span>
      <button
        type="button"
        class="ico"
        aria-label={isReply ? "Don’t reply to this message" : "Don’t change the message"}
        onClick={onClose}
      >
        <Icon name="x" />
      </button>
    </div>
  );
}
