/** The buttons in the header of a chat. */

import type { ChannelInfo } from "@throng/client";
import { isErased } from "../model/names.ts";
import { silence } from "../model/roles.ts";
import { listsOf } from "../session/lists.ts";
import { useSession, useView } from "../ui/hooks.ts";
import { callLoaderOf } from "./loader.tsx";
import { CallIcon } from "./parts.tsx";

/** Whether the user can call in a chat, as far as the app knows. */
export function useMayCall(info: ChannelInfo): boolean {
  const session = useSession();
  const { me, people, groups } = session;
  const blocked = useView(listsOf(session).blocks);
  useView(groups);
  if (info.isRequest || info.isAwaited) return false;
  if (info.class !== "direct") return !silence(groups.of(info), Date.now());
  return !!info.peer && info.peer !== me && !blocked?.includes(info.peer) && !isErased(people.profile(info.peer)?.name);
}

export function CallButtons({ info }: { info: ChannelInfo }) {
  const loader = callLoaderOf(useSession());
  if (!useMayCall(info)) return null;
  return (
    <>
      <button type="button" class="ico" aria-label="Voice call" onClick={() => void loader.start(info.id, false)}>
        <CallIcon name="phone" />
      </button>
      <button
        type="button"
        class="ico call-video"
        aria-label="Video call"
        onClick={() => void loader.start(info.id, true)}
      >
        <CallIcon name="camera" />
      </button>
    </>
  );
}
