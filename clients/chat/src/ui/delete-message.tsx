import type { ChannelEvent } from "@throng/client";
import { Dialog } from "./dialog.tsx";
import { summary } from "./message-parts.tsx";

interface DeleteMessageProps {
  readonly message: ChannelEvent;
  readonly onDelete: () => void;
  readonly onClose: () => void;
}

/** Asks before a message is deleted, because nobody can restore it. */
export function DeleteMessage({ message, onDelete, onClose }: DeleteMessageProps) {
  return (
    <Dialog title="Delete this message for everyone?" onClose={onClose}>
      <p class="soft cut">{summary(message)}</p>
      <p class="acts">
        <button type="button" class="go" onClick={onDelete}>
          Delete
        </button>
        <button type="button" class="btn" onClick={onClose}>
          Keep
        </button>
      </p>
    </Dialog>
  );
}
