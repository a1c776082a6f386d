import { Dialog } from "./dialog.tsx";
import { useSession } from "./hooks.ts";

/** Asks before logging out deletes what was not sent. */
export function LogOut({ onClose }: { onClose: () => void }) {
  const session = useSession();
  return (
    <Dialog title="Log out and delete unsent messages?" onClose={onClose}>
      <p>You have drafts or messages that were not sent. They are only on this device, and logging out deletes them.</p>
      <p class="acts">
        <button type="button" class="go" onClick={() => void session.leave("logout")}>
          Delete and log out
        </button>
        <button type="button" class="btn" onClick={onClose}>
          Stay
        </button>
      </p>
    </Dialog>
  );
}
