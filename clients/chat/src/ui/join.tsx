import type { ChannelId } from "@throng/client";
import { useEffect } from "preact/hooks";
import { hrefOf, replace } from "../route.ts";
import { Problem } from "./field.tsx";
import { useSession, useView } from "./hooks.ts";
import { useAttempt } from "./use-attempt.ts";

/** The page behind an invitation. It cannot name the group, because only members learn anything about it. */
export function Join({ id }: { id: ChannelId }) {
  const { client } = useSession();
  const [problem, attempt] = useAttempt("join");
  const isMember = useView(client.channels).some((listed) => listed.id === id);
  useEffect(() => {
    if (isMember) replace(hrefOf.chat(id));
  }, [isMember]);
  return (
    <main class="solo">
      <div class="calm">
        <div>
          <h1>Join this group?</h1>
          <p class="soft">It is open to anyone with this link. Its members will see your name.</p>
          <Problem>{problem}</Problem>
          <p class="acts">
            <button type="button" class="go" onClick={() => attempt(client.join(id))}>
              Join
            </button>
            <a class="btn" href={hrefOf.chats}>
              All chats
            </a>
          </p>
        </div>
      </div>
    </main>
  );
}
