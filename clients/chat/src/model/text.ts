/** Splits the text of a message into what the screen shows differently: links, names and blocks of code. */

import { namesIn } from "./mentions.ts";

export type Piece =
  | { readonly type: "text"; readonly text: string }
  /** A name after an @, for instance of a member. */
  | { readonly type: "name"; readonly text: string; readonly name: string }
  | { readonly type: "link"; readonly text: string; readonly href: string };

export type Block =
  | { readonly type: "text"; readonly pieces: readonly Piece[] }
  | { readonly type: "code"; readonly text: string };

const URLS = /\b(?:https?:\/\/|www\.)[^\s<>"`]+/gi;
const FENCE = "```";
const PUNCTUATION = ".,:;!?'’”*_]}";

/**
 * Text between lines of three backticks is code; the rest may hold links.
 *
 * Messages can have 64 KB of any text, so this takes time in proportion to the length. A regular expression that looks
 * for the end of a block from every possible start does not.
 */
export function blocks(text: string): readonly Block[] {
  const found: Block[] = [];
  const lines = text.split("\n");
  let start = 0;
  let fence: number | undefined;
  for (const [at, line] of lines.entries()) {
    if (fence === undefined) {
      if (line.startsWith(FENCE) && !line.includes("`", FENCE.length)) fence = at;
      continue;
    }
    const end = line.trimEnd();
    if (!end.endsWith(FENCE)) continue;
    const code = lines.slice(fence + 1, at);
    // The closing fence may follow the last line of code directly.
    if (end !== FENCE) code.push(end.slice(0, -FENCE.length));
    addText(found, lines.slice(start, fence));
    found.push({ type: "code", text: code.join("\n") });
    start = at + 1;
    fence = undefined;
  }
  addText(found, lines.slice(start));
  return found;
}

function addText(found: Block[], lines: readonly string[]): void {
  const text = lines.join("\n").replace(/^\n+/, "").trimEnd();
  if (text) found.push({ type: "text", pieces: links(text) });
}

/** Finds `http://`, `https://` and `www.` addresses. Only these schemes become links, so no text can run a script. */
export function links(text: string): readonly Piece[] {
  const pieces: Piece[] = [];
  let end = 0;
  for (const match of text.matchAll(URLS)) {
    const address = withoutPunctuation(match[0]);
    const href = /^www\./i.test(address) ? `https://${address}` : address;
    if (!URL.canParse(href)) continue;
    pieces.push(...names(text.slice(end, match.index)), { type: "link", text: address, href });
    end = match.index + address.length;
  }
  pieces.push(...names(text.slice(end)));
  return pieces;
}

function names(text: string): readonly Piece[] {
  const pieces: Piece[] = [];
  let last = 0;
  for (const { start, end, name } of namesIn(text)) {
    if (start > last) pieces.push({ type: "text", text: text.slice(last, start) });
    pieces.push({ type: "name", text: text.slice(start, end), name });
    last = end;
  }
  if (last < text.length) pieces.push({ type: "text", text: text.slice(last) });
  return pieces;
}

/** A sentence may end with an address: "See https://throng.dev/a_(b)." ends before the full stop, after the bracket. */
function withoutPunctuation(address: string): string {
  let unopened = count(address, ")") - count(address, "(");
  let end = address.length;
  for (; end > 0; end -= 1) {
    const last = address.charAt(end - 1);
    if (last === ")" && unopened > 0) unopened -= 1;
    else if (!PUNCTUATION.includes(last)) break;
  }
  return address.slice(0, end);
}

function count(text: string, char: string): number {
  return text.split(char).length - 1;
}

const EMOJI = /^(?:\p{RGI_Emoji}|\s)+$/v;

/** Whether a message consists of one to three emoji, which are shown larger. */
export function isEmojiOnly(text: string): boolean {
  return text.length <= 48 && EMOJI.test(text) && graphemes(text.replace(/\s/g, "")) <= 3;
}

const SEGMENTER = new Intl.Segmenter();

function graphemes(text: string): number {
  return [...SEGMENTER.segment(text)].length;
}

/** The first character as people see it, for faces: an emoji of several code points stays whole. */
export function initial(name: string): string {
  const [first] = SEGMENTER.segment(name);
  return first?.segment ?? "";
}

/** A message on one line, for the list of chats. */
export function oneLine(text: string): string {
  return text.slice(0, 200).replace(/```/g, "").replace(/\s+/g, " ").trim();
}

const LONG_LINES = 16;
const LONG_CHARS = 1_600;

/** How much of a long message is hidden until the reader asks for it. */
export function hiddenLines(text: string): number | "some" | 0 {
  const lines = text.split("\n").length;
  if (lines > LONG_LINES) return lines - 4;
  return text.length > LONG_CHARS ? "some" : 0;
}
