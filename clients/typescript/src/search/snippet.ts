/** Checks a message against a query, and marks the matches. */

import type { SearchHit } from "./index.js";
import type { Phrase, Query } from "./query.js";
import { split, type Word } from "./words.js";

/** Characters of a snippet before its first match, and in all. */
const LEAD = 24;
const LENGTH = 160;

type Span = readonly [start: number, end: number];

/**
 * The surroundings of the first match; undefined unless each phrase is in one of the texts. Without a phrase, it is
 * the beginning of the message, or for `has:file` the last name of a file.
 */
export function snippetOf({ phrases, hasFile }: Query, texts: readonly string[]): SearchHit["snippet"] | undefined {
  if (!phrases.length) {
    const text = (hasFile && texts.filter(Boolean).at(-1)) || texts[0];
    return text === undefined ? undefined : cut(text, []);
  }
  const spans = texts.map((text) => {
    const { words } = split(text);
    return phrases.map((phrase) => matchesOf(phrase, words));
  });
  if (!phrases.every((_, at) => spans.some((ofText) => ofText[at]!.length))) return undefined;
  const first = spans.findIndex((ofText) => ofText.flat().length);
  return cut(texts[first]!, spans[first]!.flat());
}

function matchesOf({ words: wanted, isPrefix }: Phrase, words: readonly Word[]): Span[] {
  const isAt = (first: number) =>
    wanted.every((text, at) => {
      const word = words[first + at]?.text;
      return isPrefix && at === wanted.length - 1 ? word?.startsWith(text) : word === text;
    });
  return words.flatMap(({ start }, at) => (isAt(at) ? [[start, words[at + wanted.length - 1]!.end] as const] : []));
}

function cut(text: string, spans: Span[]): SearchHit["snippet"] {
  // A cut must not separate the halves of a surrogate pair.
  const whole = (at: number) => at + Number(/[\udc00-\udfff]/.test(text[at] ?? ""));
  const first = spans.sort(([a], [b]) => a - b)[0]?.[0] ?? 0;
  let at = whole(Math.max(first - LEAD, 0));
  if (at) at += text.slice(at, first).indexOf(" ") + 1;
  const end = Math.min(whole(at + LENGTH), text.length);
  const pieces: { text: string; marked: boolean }[] = [];
  const push = (text: string, marked: boolean) => {
    const last = pieces.at(-1);
    if (last?.marked === marked) last.text += text;
    else if (text) pieces.push({ text, marked });
  };
  push(at ? "…" : "", false);
  for (const span of spans) {
    const [start, stop] = span.map((edge) => Math.min(Math.max(edge, at), end));
    push(text.slice(at, start), false);
    push(text.slice(start, stop), true);
    at = stop!;
  }
  push(text.slice(at, end) + (end < text.length ? "…" : ""), false);
  return pieces;
}
