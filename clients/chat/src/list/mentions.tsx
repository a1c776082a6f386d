/** The messages that mention the reader, newest first. Each leads to its place in the chat or in its thread. */

import { type ChannelEvent, type Mention, messageAt } from "@throng/client";
import { useEffect, useState } from "preact/hooks";
import { hrefOf } from "../base/route.ts";
import { summary } from "../conversation/message-parts.tsx";
import { sentence } from "../model/errors.ts";
import { brief } from "../model/time.ts";
import { ChatFace } from "../ui/face.tsx";
import { Problem } from "../ui/field.tsx";
import { useSession, useToday, useView } from "../ui/hooks.ts";

/** Mentions in one answer. */
const PAGE = 50;
/** The server's list may be a few seconds behind the count (SPEC W-MEN-1). */
const LOAD_AFTER_MS = [0, 1_500, 5_000, 15_000];

/** `unread`: how many of them are new. The list is loaded again when that changes. */
export function Mentions({ unread }: { unread: number }) {
  const { client } = useSession();
  const [list, setList] = useState<readonly Mention[]>();
  const [problem, setProblem] = useState("");
  useEffect(() => {
    let isCurrent = true;
    const show = (found: readonly Mention[]) => {
      if (!isCurrent) return;
      // Earlier pages stay unless there is a new mention.
      setList((shown) => (shown && shown.length > PAGE && shown[0]?.number === found[0]?.number ? shown : found));
      setProblem("");
    };
    const load = () => client.mentions().then(show, (error) => setProblem(sentence(error, "find")));
    const timers = LOAD_AFTER_MS.map((ms) => setTimeout(load, ms));
    return () => {
      isCurrent = false;
      timers.forEach(clearTimeout);
    };
  }, [client, unread]);
  const last = list?.at(-1);
  const more = () => {
    const add = (found: readonly Mention[]) => setList([...(list ?? []), ...found]);
    client.mentions(last?.number).then(add, (error) => setProblem(sentence(error, "find")));
  };
  return (
    <>
      {list?.map((mention) => (
        <MentionRow key={mention.number} mention={mention} />
      ))}
      {list && list.length >= PAGE && list.length % PAGE === 0 && (
        <li class="note">
          <button type="button" class="txt" onClick={more}>
            Show earlier ones
          </button>
        </li>
      )}
      {list && !list.length && (
        <li class="note">When someone writes @ and your name in a group, or answers you there, you find it here.</li>
      )}
      {problem && (
        <li class="note">
          <Problem>{problem}</Problem>
        </li>
      )}
    </>
  );
}

function MentionRow({ mention: { channel: id, seq } }: { mention: Mention }) {
  const session = useSession();
  const channel = session.client.channel(id);
  const info = useView(channel.info);
  const now = useToday();
  const [event, setEvent] = useState<ChannelEvent>();
  useEffect(() => {
    messageAt(session.client, id, seq).then(setEvent, () => {});
  }, [channel, seq]);
  const name = event && (event.own ? "You" : event.sender && session.people.nameOf(event.sender));
  const title = session.title(info);
  return (
    <li>
      <a
        class="row"
        href={event?.threadOnly ? hrefOf.thread(id, event.thread!, event.seq) : hrefOf.message(id, event?.seq ?? seq)}
      >
        <ChatFace info={info} name={title} />
        <b class="cut">{title || "…"}</b>
        {event ? <time dateTime={new Date(event.time).toISOString()}>{brief(event.time, now)}</time> : <time />}
        <span class="last cut">{event ? `${name ? `${name}: ` : ""}${summary(event)}` : "…"}</span>
      </a>
    </li>
  );
}
