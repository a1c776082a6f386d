/** The text of a message, with its formatting, links and names. */

import type { ComponentChild } from "preact";
import { useContext, useMemo, useState } from "preact/hooks";
import { copy } from "../base/clipboard.ts";
import { SERVER } from "../base/server.ts";
import { hasCodes, withEmoji } from "../model/emoji-codes.ts";
import { EVERYONE } from "../model/mentions.ts";
import { plural } from "../model/names.ts";
import { type Branch, mayHaveMarkup, type Part, partsOf } from "../model/parts.ts";
import { hiddenLines, isEmojiOnly } from "../model/text.ts";
import { LiveLinks } from "../ui/chat-context.ts";
import { useEmojis } from "../ui/emoji.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { Name } from "../ui/name.tsx";
import { onDemand } from "../ui/on-demand.ts";

const useMarkdown = onDemand(() => import("../model/markdown.ts"));
const useHighlight = onDemand(() => import("../model/highlight.ts"));

export function Text({ text, edited = false }: { text: string; edited?: boolean | undefined }) {
  const [open, setOpen] = useState(false);
  // Every event in the chat draws all messages again, and a long text takes a while.
  const [hidden, isMarked, isCoded] = useMemo(
    () => [hiddenLines(text), mayHaveMarkup(text), hasCodes(text)] as const,
    [text],
  );
  const format = useMarkdown(isMarked)?.format;
  const emojiOf = useEmojis(isCoded)?.emojiOf;
  const hasLinks = useContext(LiveLinks);
  const body = useMemo(() => {
    const words = (typed: string) => (emojiOf ? withEmoji(typed, emojiOf) : typed);
    const whole = words(text);
    return isEmojiOnly(whole) ? (
      <p class="emoji">{whole.trim()}</p>
    ) : (
      draw(partsOf(text, open, format), hasLinks, words)
    );
  }, [text, open, format, emojiOf, hasLinks]);
  const note = edited && <small class="soft edited">edited</small>;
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
        {open ? "Show less" : hidden === "some" ? "Show more" : `Show ${plural(hidden, "more line", "more lines")}`}
      </button>
    </>
  );
}

/** `words` replaces the codes of emoji. */
function draw(parts: readonly Part[], hasLinks: boolean, words: (typed: string) => string): ComponentChild[] {
  const inner = (branch: Branch) => draw(branch.parts, hasLinks, branch.type === "code" ? String : words);
  return parts.map((part) => {
    if (typeof part === "string") return words(part);
    switch (part.type) {
      case "name":
        return <At name={part.name} text={part.text} />;
      case "fence":
        return <Code {...part} />;
      case "link":
        if (!hasLinks) return part.text;
        if (part.href.startsWith(`${SERVER}#/`)) return <a href={part.href.slice(SERVER.length)}>{part.text}</a>;
        return (
          <a href={part.href} target="_blank" rel="noopener noreferrer">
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
      default:
        return <part.type>{inner(part)}</part.type>;
    }
  });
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
    <div class="code">
      <small class="soft cut">{language || "Code"}</small>
      {!isCut && (
        <button type="button" class="sm soft" aria-live="polite" onClick={onClick} onBlur={() => setCopied(false)}>
          {isCopied ? "Copied" : "Copy"}
        </button>
      )}
      <pre tabIndex={0}>{spans?.map(({ text, kind }) => (kind ? <span class={kind}>{text}</span> : text)) ?? text}</pre>
    </div>
  );
}

/** A name after an @. Yours is highlighted, and names that no one has are text. */
function At({ name, text }: { name: string; text: string }) {
  const { me, people } = useSession();
  useView(people);
  const user = people.named(name)?.id;
  if (user === me || name === EVERYONE) return <mark class="at">{text}</mark>;
  return user ? (
    <b>
      <Name user={user}>{text}</Name>
    </b>
  ) : (
    text
  );
}
