import { isEncrypted } from "@throng/client/encryption";
import { Dialog } from "../ui/dialog.tsx";
import { useSession } from "../ui/hooks.ts";

/** Asks before logging out deletes what was not sent, or the keys. */
export function LogOut({ onClose }: { onClose: () => void }) {
  const session = useSession();
  const { hasUnsent } = session;
  const hasKeys = session.client.channels.snapshot.some(({ id }) => isEncrypted(id));
  return (
    <Dialog
      title={hasUnsent ? "Log out and delete unsent messages?" : "Log out and delete your keys?"}
      onClose={onClose}
    >
      {hasUnsent && (
        <p>
          You have drafts or messages that were not sent. They are only on this device, and logging out deletes them.
        </p>
      )}
      {hasKeys && (
        <p>
          You will need your recovery key to read your encrypted chats again. If you have lost it, replace it in the
          settings first.
        </p>
      )}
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
