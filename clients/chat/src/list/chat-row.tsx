/** A row of the list of chats: its name, the last line, and what is unread. */

import { type ChannelEvent, type ChannelInfo, isDeletion, previewAt } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import { useEffect, useState } from "preact/hooks";
import { gist } from "../base/gist.ts";
import { hrefOf } from "../base/route.ts";
import { t } from "../language/texts.ts";
import { isMuted, isUnread } from "../model/attention.ts";
import { isCall } from "../model/changes.ts";
import { shortened } from "../model/names.ts";
import { oneLine } from "../model/text.ts";
import { brief } from "../model/time.ts";
import { happening } from "../model/transcript.ts";
import { openChatMenu } from "../ui/aim.ts";
import { Line } from "../ui/emoji.tsx";
import { ChatFace } from "../ui/face.tsx";
import { GuestTag } from "../ui/guest-tag.tsx";
import { useSession, useToday, useView } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { useMore, withMore } from "../ui/later.tsx";
import { Distinct } from "../ui/name.tsx";
import { TypingPreview } from "../ui/typing.tsx";

/** Messages that are not stored after this time count as not sent. */
const LASTING_MS = 2_000;
/** Rows that are scrolled past in this time load nothing. */
const PASSING_MS = 300;

interface ChatRowProps {
  readonly info: ChannelInfo;
  readonly isCurrent: boolean;
  /** Whether F6 goes to this row. */
  readonly isEntry: boolean;
}

export function ChatRow({ info: listed, isCurrent, isEntry }: ChatRowProps) {
  const info = useLastEvent(listed);
  const session = useSession();
  const now = useToday();
  const title = session.title(info);
  const { last } = info;
  const isQuiet = isMuted(info, now);
  const isFavourite = session.bookmarks.snapshot.favourites.includes(info.id);
  const isNew = isUnread(info) && !info.isRequest;
  const hasReplies = info.unreadReplies > 0 && !info.isRequest;
  return (
    <li class="spot">
      <a
        class={`row ${isNew && !isQuiet ? "new" : ""}`}
        href={hrefOf.chat(info.id)}
        aria-current={isCurrent ? "page" : undefined}
        data-area={isEntry || undefined}
        onKeyDown={(event) => void withMore(({ pressOnChat }) => pressOnChat(session, info, event))}
        onContextMenu={(event) => {
          event.preventDefault();
          openChatMenu(info.id, event.currentTarget);
        }}
      >
        <ChatFace info={info} name={title} />
        <b class="cut">
          {isFavourite && <Icon name="star" label={t("favourite")} />}
          {isEncrypted(info.id) && <Icon name="lock" label={t("encrypted")} />}
          {info.isArchivedForAll && <Icon name="archive" label={t("archived-for-everyone")} />}
          <Distinct name={title || "…"} isGroup={!info.peer} />
          <GuestTag user={info.peer} />
          {isQuiet && <Icon name="mute" label={t("muted")} />}
        </b>
        {last ? <time dateTime={new Date(last.time).toISOString()}>{brief(last.time, now)}</time> : <time />}
        <span class="last cut">
          {isCurrent ? (
            <TypingPreview channel={info.id}>
              <Preview info={info} isCurrent />
            </TypingPreview>
          ) : (
            <Preview info={info} isCurrent={false} />
          )}
        </span>
        {(isNew || hasReplies) && <Badge info={info} isQuiet={isQuiet} />}
      </a>
      {/* For the pointer. The keyboard has the context menu and the button in the chat. */}
      <button
        type="button"
        class="ico"
        tabIndex={-1}
        aria-label={t("options-for-title", { title })}
        onClick={({ currentTarget }) => openChatMenu(info.id, currentTarget)}
      >
        <Icon name="more" />
      </button>
    </li>
  );
}

/** The SDK loads the last events only of the newest chats. */
function useLastEvent(info: ChannelInfo): ChannelInfo {
  const { client } = useSession();
  const [last, setLast] = useState<{ head: number; event: ChannelEvent | undefined }>();
  const isMissing = !info.last;
  useEffect(() => {
    if (!isMissing) return undefined;
    const { id, head } = info;
    const load = () =>
      previewAt(client, id, head).then(
        (event) => setLast({ head, event }),
        () => {},
      );
    const timer = setTimeout(load, PASSING_MS);
    return () => clearTimeout(timer);
  }, [isMissing, info.head]);
  return !info.last && last?.head === info.head ? { ...info, last: last.event } : info;
}

/** The last line of a chat: a draft, the newest message, or what happened. */
function Preview({ info, isCurrent }: { info: ChannelInfo; isCurrent: boolean }) {
  const { drafts, me, people, trays } = useSession();
  const more = useMore();
  const isLongUnsent = useLasting(info.unsent > 0);
  const tray = useView(trays)[info.id];
  if (tray && !isCurrent) return <b>{tray}</b>;
  // The key of a draft in a thread begins with the id of its chat.
  const draft = drafts.of(info.id) || [...drafts.snapshot].find(([place]) => place.startsWith(info.id))?.[1];
  if (draft && !isCurrent) {
    return (
      <>
        <b>{t("draft")}</b> {oneLine(draft)}
      </>
    );
  }
  const { last, unsent } = info;
  if (isLongUnsent && !isCurrent) return <b>{t("count-messages-not-sent", { count: unsent })}</b>;
  if (!last) return <>&nbsp;</>;
  if (isDeletion(last)) return <>{t("this-group-was-deleted")}</>;
  if (last.deleted) return <>{t("message-deleted")}</>;
  if (last.kind === "message") {
    const sender = last.own ? t("you") : info.class === "direct" ? "" : last.sender && people.nameOf(last.sender);
    return (
      <>
        {last.threadOnly && <Icon name="thread" label={t("in-a-thread")} />}
        {last.threadOnly && " "}
        {sender && <bdi>{shortened(sender)}</bdi>}
        {sender && !last.own && <GuestTag user={last.sender} />}
        {sender && ": "}
        {more && isCall(last) ? (
          <more.CallPreview key={last.seq} info={info} message={last} />
        ) : (
          <Line text={gist(last)} />
        )}
      </>
    );
  }
  if (info.class === "direct" && last.kind !== "other") return <>{t("no-messages-yet")}</>;
  // A ban ends with the same event as a removal, and the list has only that event.
  if (last.kind === "left" && last.user && last.user !== (last.own ? me : (last.sender ?? last.user))) {
    return <>{t("name-no-longer-member", { name: people.markedName(last.user) ?? t("someone") })}</>;
  }
  return <>{happening([last], { me, nameOf: people.markedName })}</>;
}

/** Whether something has been true for a while. Most messages are stored before that. */
function useLasting(isTrue: boolean): boolean {
  const [isLasting, setLasting] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLasting(isTrue), isTrue ? LASTING_MS : 0);
    return () => clearTimeout(timer);
  }, [isTrue]);
  return isTrue && isLasting;
}

/** A message to you alone and a mention are highlighted; otherwise the number is enough. */
function Badge({ info, isQuiet }: { info: ChannelInfo; isQuiet: boolean }) {
  const { unread, unreadReplies } = info;
  const mentions = info.mentions + info.replyMentions;
  const short = (count: number) => (count > 999 ? "999+" : count);
  if (!unread && !unreadReplies && !mentions) {
    return (
      <span class="n">
        <i class="dot" />
        <span class="hush">{t("marked-as-unread")}</span>
      </span>
    );
  }
  return (
    <span class={`n ${isQuiet ? "quiet" : ""}`}>
      {unreadReplies > 0 && (
        <span title={t("count-new-replies", { count: unreadReplies })}>
          <Icon name="thread" /> {short(unreadReplies)}
          <span class="hush"> {t("new-in-threads")} </span>
        </span>
      )}
      {unread > 0 && (info.class === "direct" && !isQuiet ? <i>{short(unread)}</i> : short(unread))}
      {unread > 0 && <span class="hush"> {t("new")}</span>}
      {mentions > 0 && (info.class !== "direct" || !unread) && (
        <i title={t("count-messages-for-you", { count: mentions })}>@</i>
      )}
    </span>
  );
}
