/** The list of keys, for people. */

import { Dialog } from "../ui/dialog.tsx";

const KEYS: readonly (readonly [string, string])[] = [
  ["Ctrl K", "Find chats, people and messages"],
  ["Alt ↑ ↓", "Previous or next chat"],
  ["Alt Shift ↑ ↓", "The same among chats with unread messages"],
  ["F6", "Next area: chats, messages, field"],
  ["↑ ↓", "Previous or next message"],
  ["R E T +", "Reply to the message, edit it, open its thread, or react"],
  ["P", "Show the profile of its sender"],
  ["Del", "Delete the message"],
  ["↑", "In the empty field: edit your last message"],
  ["Enter", "Send"],
  ["Shift Enter", "New line"],
  ["Esc", "Close, or jump to the latest message"],
];

export function KeyList({ onClose }: { onClose: () => void }) {
  return (
    <Dialog title="Keyboard shortcuts" onClose={onClose}>
      <dl class="keys">
        {KEYS.map(([keys, action]) => (
          <div key={keys}>
            <dt>
              {keys.split(" ").map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </dt>
            <dd>{action}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
