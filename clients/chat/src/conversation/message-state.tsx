/** What became of one's own message: an icon next to it, or the reason why it was not sent and what to do. */

import type { ThrongError } from "@throng/client";
import { mayHelpAgain, sentence } from "../model/errors.ts";
import { Icon, type IconName } from "../ui/icons.tsx";

export interface Actions {
  readonly again: () => void;
  readonly edit: () => void;
  readonly discard: () => void;
}

const STATES = {
  stored: { icon: "tick", label: "Stored", isShown: false },
  delivered: { icon: "ticks", label: "Delivered", isShown: false },
  sending: { icon: "ring", label: "Sending", isShown: true },
  waiting: { icon: "clock", label: "Waiting", isShown: true },
  rejected: undefined,
  unknown: undefined,
} as const satisfies Record<string, { icon: IconName; label: string; isShown: boolean } | undefined>;

export type MessageState = keyof typeof STATES;

export function State({ state }: { state: MessageState }) {
  const shown = STATES[state];
  if (!shown) return null;
  return (
    <span class={`state ${state}`} role="img" aria-label={shown.label}>
      <Icon name={shown.icon} />
      {shown.isShown && shown.label}
    </span>
  );
}

interface WhyProps {
  readonly error: ThrongError | undefined;
  readonly unknown: boolean;
  readonly actions: Actions;
}

/** Why a message is not in the chat, and what to do about it. */
export function Why({ error, unknown, actions }: WhyProps) {
  return (
    <div class={`why ${unknown ? "" : "no"}`}>
      <Icon name={unknown ? "ask" : "bang"} />
      <div>
        <b>{unknown ? "May have been sent." : "Not sent."}</b> {sentence(error, "send")}
        <div class="acts">
          {(unknown || mayHelpAgain(error)) && (
            <button type="button" class="btn sm" onClick={actions.again}>
              Send again
            </button>
          )}
          <button type="button" class="btn sm" onClick={actions.edit}>
            Edit
          </button>
          <button type="button" class="btn sm" onClick={actions.discard}>
            Discard
          </button>
        </div>
      </div>
    </div>
  );
}
