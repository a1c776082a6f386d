/** The buttons in the header of a chat. */

import type { ChannelInfo } from "@throng/client";
import { useEffect, useState } from "preact/hooks";
import { t } from "../language/texts.ts";
import { newMeeting } from "../model/cards.ts";
import { isErased } from "../model/names.ts";
import { silence } from "../model/roles.ts";
import { featuresOf } from "../session/features.ts";
import { listsOf } from "../session/lists.ts";
import { useChat } from "../ui/chat-context.ts";
import { Dialog } from "../ui/dialog.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { callLoaderOf } from "./loader.tsx";
import { CallIcon } from "./parts.tsx";

/** People in a call. Its media flows between their devices. */
const CALLERS_MAX = 4;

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
  const session = useSession();
  const [asked, ask] = useState<{ video: boolean }>();
  useView(session.people);
  const mayCall = useMayCall(info);
  const start = (video: boolean) => {
    ask(undefined);
    void callLoaderOf(session).start(info.id, video);
  };
  const size = info.class === "direct" ? 2 : mayCall ? session.people.members(info)?.length : undefined;
  const { meetingUrl } = useView(featuresOf(session));
  const isPair = info.class === "direct" || (!meetingUrl && !!size && size <= 2);
  const call = (video: boolean) => (isPair ? start(video) : ask({ video }));
  // A click may come before the kind and the size of the chat are known.
  useEffect(() => void (asked && isPair && start(asked.video)), [isPair]);
  if (!mayCall) return null;
  return (
    <>
      <button type="button" class="ico" aria-label={t("voice-call")} onClick={() => call(false)}>
        <CallIcon name="phone" />
      </button>
      <button type="button" class="ico call-video" aria-label={t("video-call")} onClick={() => call(true)}>
        <CallIcon name="camera" />
      </button>
      {asked && (
        <GroupCall
          size={size}
          meetingUrl={meetingUrl}
          onCall={() => start(asked.video)}
          onClose={() => ask(undefined)}
        />
      )}
    </>
  );
}

interface GroupCallProps {
  /** The number of members, once it is known. */
  readonly size: number | undefined;
  readonly meetingUrl: string | undefined;
  readonly onCall: () => void;
  readonly onClose: () => void;
}

/** Asks before a whole group rings. A meeting comes first where a call has no room for all. */
function GroupCall({ size, meetingUrl, onCall, onClose }: GroupCallProps) {
  const { channel, show } = useChat();
  // The buttons must not change places under the pointer.
  const [isMeetingFirst] = useState(!!meetingUrl && (!size || size > CALLERS_MAX));
  const meet = async (address: string) => {
    onClose();
    // The chat shows a message that is not stored, with the reason.
    const sent = await channel.send(`${t("meeting-message")}\n${newMeeting(address)}`);
    if (sent.outcome === "stored") show(sent.seq);
  };
  const offer = (text: string, label: string, isFirst: boolean, onClick: () => void) => (
    <div key={label}>
      <p>{text}</p>
      <p class="acts">
        <button type="button" class={isFirst ? "go" : "btn"} autofocus={isFirst} onClick={onClick}>
          {label}
        </button>
      </p>
    </div>
  );
  const callText = size ? t("calls-count-people-joins", { count: size - 1 }) : t("calls-all-members-joins");
  const call = offer(callText, t("call-everyone"), !isMeetingFirst, onCall);
  const meeting =
    meetingUrl &&
    offer(t("meeting-text", { host: new URL(meetingUrl).host }), t("meeting-start"), isMeetingFirst, () =>
      meet(meetingUrl),
    );
  return (
    <Dialog title={meeting ? t("meeting-or-call") : t("call-the-whole-group")} onClose={onClose}>
      <div class="ways">{isMeetingFirst ? [meeting, call] : [call, meeting]}</div>
    </Dialog>
  );
}
