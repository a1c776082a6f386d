/** The card below a message with a link: a meeting to join, or the preview of a page. */

import type { ChannelEvent, LinkPreview } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import { useContext, useEffect, useMemo, useRef, useState } from "preact/hooks";
import { CallIcon } from "../calls/parts.tsx";
import { t } from "../language/texts.ts";
import { meetingIn, pagesIn } from "../model/cards.ts";
import { featuresOf } from "../session/features.ts";
import { previewsOf } from "../session/previews.ts";
import { LiveLinks, useChat } from "../ui/chat-context.ts";
import { useSession, useView } from "../ui/hooks.ts";

const OUTSIDE = { target: "_blank", rel: "noopener noreferrer" } as const;

export function LinkCard({ event }: { event: ChannelEvent }) {
  const { linkPreviews, meetingUrl } = useView(featuresOf(useSession()));
  const { id } = useChat().channel;
  const isWanted = useContext(LiveLinks) && !!(linkPreviews || meetingUrl);
  const pages = useMemo(() => (isWanted ? pagesIn(event.text) : []), [isWanted, event.text]);
  const meeting = meetingIn(pages, meetingUrl);
  if (meeting)
    return (
      <div class="card-place">
        <Meeting room={meeting} />
      </div>
    );
  return linkPreviews && pages.length && !isEncrypted(id) ? <Preview event={event} pages={pages} /> : null;
}

function Meeting({ room }: { room: URL }) {
  return (
    <div class="link-card meeting">
      <CallIcon name="camera" />
      <span>
        <b class="cut">{t("meeting")}</b>
        <small class="soft cut">{room.host}</small>
      </span>
      <a class="btn" href={room.href} {...OUTSIDE}>
        {t("calls-join")}
      </a>
    </div>
  );
}

/** Takes no room until there is something to show. The scroller then keeps the reader's place. */
function Preview({ event, pages }: { event: ChannelEvent; pages: readonly URL[] }) {
  const session = useSession();
  const previews = previewsOf(session);
  const { id } = useChat().channel;
  const place = useRef<HTMLDivElement>(null);
  const [, redraw] = useState({});
  const isOnline = useView(session.connection).type === "online";
  const isKnown = previews.has(id, event);
  // The server answers for the text that it has.
  const isDue = isOnline && !isKnown && !event.isEditPending;
  useEffect(() => {
    const row = isDue && place.current?.closest("li");
    if (!row) return undefined;
    let cancel: (() => void) | undefined;
    const observer = new IntersectionObserver((changes) => {
      cancel?.();
      if (changes.at(-1)?.isIntersecting) cancel = previews.want(id, event, () => redraw({}));
    });
    observer.observe(row);
    return () => {
      observer.disconnect();
      cancel?.();
    };
  }, [isDue, event.text]);
  // After an edit that keeps the link, the old card stays until the new one is there.
  const shown = useRef<LinkPreview | undefined>(undefined);
  if (isKnown) shown.current = previews.of(id, event);
  const preview = shown.current;
  const href = preview && URL.canParse(preview.url) && new URL(preview.url).href;
  const page = pages.find((one) => one.href === href);
  return (
    <div ref={place} class="card-place">
      {preview && page && <Page page={page} preview={preview} />}
    </div>
  );
}

/** A page can claim any name for its site, so the card shows the host. */
function Page({ page, preview: { title, description, image } }: { page: URL; preview: LinkPreview }) {
  return (
    <a class="link-card" href={page.href} {...OUTSIDE}>
      <span>
        <small class="soft cut">{page.host}</small>
        <b class="cut">{title}</b>
        {description && <span class="soft cut">{description}</span>}
      </span>
      {image?.startsWith("data:image/") && <img src={image} alt="" />}
    </a>
  );
}
