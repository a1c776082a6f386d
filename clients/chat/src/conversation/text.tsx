/** The text of a message, with its formatting, links and names. */

import type { ChannelEvent } from "@throng/client";
import type { ComponentChild } from "preact";
import { useContext, useMemo, useState } from "preact/hooks";
import { copy } from "../base/clipboard.ts";
import { SERVER } from "../base/server.ts";
import { t } from "../language/texts.ts";
import { addressesIn } from "../model/addresses.ts";
import { hasCodes, withEmoji } from "../model/emoji-codes.ts";
import { type Branch, mayHaveMarkup, type Part, partsOf } from "../model/parts.ts";
import { hiddenLines, isEmojiOnly } from "../model/text.ts";
import { LiveLinks } from "../ui/chat-context.ts";
import { useEmojis } from "../ui/emoji.tsx";
import { useMore } from "../ui/later.tsx";
import { onDemand } from "../ui/on-demand.ts";
import { At } from "./at.tsx";

const useMarkdown = onDemand(() => import("../model/markdown.ts"));
const useLinks = onDemand(() => import("../model/links.ts"));
const useHighlight = onDemand(() => import("../model/highlight.ts"));

export function Text({ text, event }: { text: string; event?: ChannelEvent | undefined }) {
  const [open, setOpen] = useState(false);
  // Every event in the chat draws all messages again, and a long text takes a while.
  const [hidden, isMarked, isCoded, hasAddress] = useMemo(
    () => [hiddenLines(text), mayHaveMarkup(text), hasCodes(text), addressesIn(text).length > 0] as const,
    [text],
  );
  const format = useMarkdown(isMarked)?.format;
  const linkAt = useLinks(hasAddress)?.linkAt;
  const emojiOf = useEmojis(isCoded)?.emojiOf;
  const hasLinks = useContext(LiveLinks);
  const body = useMemo(() => {
    const words = (typed: string) => (emojiOf ? withEmoji(typed, emojiOf) : typed);
    const whole = words(text);
    return isEmojiOnly(whole) ? (
      <p class="emoji">{whole.trim()}</p>
    ) : (
      draw(partsOf(text, open, { format, linkAt }), { hasLinks, words, event })
    );
  }, [text, open, format, linkAt, emojiOf, hasLinks, event?.seq]);
  const note = event?.edited && <small class="soft edited">{t("edited")}</small>;
  if (!hidden)
    return (
      <>
        {body}
        {note}
      </>
    );
  return (
    <>
      <div class={open ? "" : "long"}>
        {body}
        {note}
      </div>
      <button type="button" class="txt sm" aria-expanded={open} onClick={() => setOpen(!open)}>
        {open ? t("show-less") : hidden === "some" ? t("show-more") : t("show-count-more-lines", { count: hidden })}
      </button>
    </>
  );
}

interface Drawing {
  readonly hasLinks: boolean;
  /** Replaces the codes of emoji. */
  readonly words: (typed: string) => string;
  readonly event: ChannelEvent | undefined;
}

function draw(parts: readonly Part[], drawing: Drawing): ComponentChild[] {
  const { hasLinks, words, event } = drawing;
  const inner = (branch: Branch) =>
    draw(branch.parts, branch.type === "code" ? { ...drawing, words: String } : drawing);
  return parts.map((part) => {
    if (typeof part === "string") return words(part);
    switch (part.type) {
      case "name":
        return <At name={part.name} text={part.text} event={event} />;
      case "hash":
        return hasLinks ? <Hash text={words(part.text)} /> : words(part.text);
      case "fence":
        return <Code {...part} />;
      case "link":
        if (!hasLinks) return part.text;
        if (part.href.startsWith(`${SERVER}#/`))
          return (
            <a dir="ltr" href={part.href.slice(SERVER.length)}>
              {part.text}
            </a>
          );
        return (
          <a dir="ltr" href={part.href} target="_blank" rel="noopener noreferrer">
            {part.text}
          </a>
        );
      case "li":
        return <li value={part.value}>{inner(part)}</li>;
      case "table":
        return (
          <div class="table" dir="auto" tabIndex={0}>
            <table>{inner(part)}</table>
          </div>
        );
      case "th":
      case "td":
        return <part.type class={part.align}>{inner(part)}</part.type>;
      case "ul":
      case "ol":
      case "blockquote":
        return (
          <part.type dir="auto" data-marker={part.marker}>
            {inner(part)}
          </part.type>
        );
      case "code":
        return <code dir="auto">{inner(part)}</code>;
      default:
        return <part.type>{inner(part)}</part.type>;
    }
  });
}

function Hash({ text }: { text: string }) {
  const more = useMore();
  return more ? <more.GroupLink text={text} /> : text;
}

/** Folded code has no button to copy it, because the hidden lines could be harmful commands. */
function Code({ text, language, isCut }: { text: string; language: string; isCut?: boolean }) {
  const [isCopied, setCopied] = useState(false);
  const highlight = useHighlight(!!language)?.highlight;
  const spans = useMemo(() => highlight?.(text, language), [highlight, text, language]);
  const onClick = () => {
    copy(text);
    setCopied(true);
  };
  return (
    <div class="code" dir="ltr">
      <small class="soft cut">{language || t("conversation-code")}</small>
      {!isCut && (
        <button type="button" class="sm soft" aria-live="polite" onClick={onClick} onBlur={() => setCopied(false)}>
          {isCopied ? t("copied") : t("copy")}
        </button>
      )}
      <pre tabIndex={0}>{spans?.map(({ text, kind }) => (kind ? <span class={kind}>{text}</span> : text)) ?? text}</pre>
    </div>
  );
}
