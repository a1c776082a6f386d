/** The message of a call, with what has become of it. */

import { type CallRecord, type ChannelEvent, callOf } from "@throng/client";
import type { Calls } from "@throng/client/calls";
import { useEffect, useState } from "preact/hooks";
import { useChat } from "../ui/chat-context.ts";
import { useSession, useView } from "../ui/hooks.ts";
import { pure } from "../ui/pure.tsx";
import { useMayCall } from "./buttons.tsx";
import { callLoaderOf } from "./loader.tsx";
import { CallIcon, elapsed } from "./parts.tsx";

/**
 * The server records the end of a call whose participants have vanished only with the next one. These are the limits
 * until then.
 */
const RINGING_MS = 60_000;
const ONGOING_MS = 12 * 3_600_000;

export function CallLine({ event }: { event: ChannelEvent }) {
  const { channel } = useChat();
  const { events } = useView(channel.events);
  const mayCall = useMayCall(useView(channel.info));
  const [isRecent, isToday] = [useBefore(event.time + RINGING_MS), useBefore(event.time + ONGOING_MS)];
  const record = callOf(event, events);
  if (!record) return null;
  const isLive = record.status === "ongoing" ? isToday : record.status === "unanswered" && isRecent;
  // The events after an old message may not be loaded.
  const isKnown = (events[0]?.seq ?? Infinity) <= event.seq;
  const status = record.status === "unanswered" && !isLive && isKnown ? "missed" : record.status;
  const look = status === "missed" && !event.own ? "missed" : isLive ? "live" : "";
  return (
    <Line
      text={words({ ...record, status }, event.own, isLive)}
      look={look}
      isVideo={record.isVideo}
      mayCall={mayCall}
    />
  );
}

/** Every event of the chat reaches all of its calls, and changes at most one. */
const Line = pure(
  ({ text, look, isVideo, mayCall }: { text: string; look: string; isVideo: boolean; mayCall: boolean }) => {
    const { channel } = useChat();
    const loader = callLoaderOf(useSession());
    return (
      <p class={`call-line ${look}`}>
        <CallIcon name={isVideo ? "camera" : "phone"} /> <b>{text}</b>{" "}
        {mayCall && (
          <button type="button" class="txt" onClick={() => void loader.start(channel.id, isVideo)}>
            {look === "live" ? <JoinLabel /> : look === "missed" ? "Call back" : "Call again"}
          </button>
        )}
      </p>
    );
  },
);

/** The user is in no call as long as the code of calls is not loaded. */
function JoinLabel() {
  const loaded = useView(callLoaderOf(useSession()));
  return loaded ? <JoinOrReturn calls={loaded.phone.calls} /> : <>Join</>;
}

function JoinOrReturn({ calls }: { calls: Calls }) {
  const { channel } = useChat();
  return <>{useView(calls).call?.channel === channel.id ? "Return" : "Join"}</>;
}

function words({ isVideo, status, participants, seconds }: CallRecord, isOwn: boolean, isLive: boolean): string {
  const call = isVideo ? "Video call" : "Voice call";
  if (isLive) return participants > 1 ? `${call}, ${participants} people` : `${call}, ringing`;
  if (status === "missed") return isOwn ? `${call}, no answer` : `Missed ${call.toLowerCase()}`;
  return status === "declined" ? `${call}, declined` : status === "ended" ? `${call}, ${elapsed(seconds)}` : call;
}

/** Whether a time is still to come. */
function useBefore(time: number): boolean {
  const [, redraw] = useState({});
  const isBefore = Date.now() < time;
  useEffect(() => {
    const timer = isBefore ? setTimeout(() => redraw({}), Math.min(time - Date.now() + 100, ONGOING_MS)) : undefined;
    return () => clearTimeout(timer);
  }, [time, isBefore]);
  return isBefore;
}
