import type { ChannelInfo } from "@throng/client";
import { Dialog } from "../ui/dialog.tsx";
import { Problem } from "../ui/field.tsx";
import { useSession } from "../ui/hooks.ts";
import { useAttempt } from "../ui/use-attempt.ts";
import { directoryOf } from "./server.ts";

export function DeleteGroup({ info, onClose }: { info: ChannelInfo; onClose: () => void }) {
  const session = useSession();
  const [problem, attempt] = useAttempt("delete");
  const remove = () => attempt(directoryOf(session.accounts).deleteGroup(info.id).then(onClose));
  return (
    <Dialog title="Delete this group for everyone?" onClose={onClose}>
      <div class="stack">
        <p>
          All messages and files of <b>{session.title(info)}</b> are deleted. No one can restore them.
        </p>
        <Problem>{problem}</Problem>
        <p class="acts">
          <button type="button" class="go" onClick={remove}>
            Delete
          </button>
          <button type="button" class="btn" onClick={onClose}>
            Keep
          </button>
        </p>
      </div>
    </Dialog>
  );
}
