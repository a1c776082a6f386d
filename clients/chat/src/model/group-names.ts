/**
 * Names of groups after a # in the text of a message. The text has no id: each reader looks the name up among the groups
 * that they may know, so it tells an outsider nothing about a private one.
 */

import { UNSPACED } from "./addresses.ts";

export interface Named {
  readonly name: string;
}

/** Groups by {@link keyOf} their names. */
export type GroupIndex<T> = ReadonlyMap<string, T>;

/** `#book-club` finds "Book club", as people write it who come from Slack. */
const keyOf = (name: string): string =>
  name
    .normalize("NFKC")
    .toLowerCase()
    .replace(/^#/, "")
    .replace(/[ _-]+/g, " ");

/** Numbers of tickets, and colours. Words such as `feed` and `b2b` are more likely names. */
const NO_NAME = /^(?:\p{N}+|([a-f])\1{2,}|(?=.*\d)(?:[\da-f]{6}|[\da-f]{8}))$/iu;

/** A letter or digit of a script that has spaces between its words. */
const LETTER = String.raw`(?:(?!${UNSPACED}|ー)[\p{L}\p{N}]\p{M}*)`;
/** A name is never cut short, since `#dev` may be another group than `#dev-ops`. */
const GOES_ON = new RegExp(String.raw`^(?:[._-]?${LETTER}|[\p{M}ー])`, "u");
const WORD = new RegExp(String.raw`${LETTER}+(?:[._-]${LETTER}+)*|\p{L}\p{M}*\p{L}?`, "gu");

/** Of groups with the same name, the first counts. */
export function indexOf<T extends Named>(groups: readonly T[]): GroupIndex<T> {
  const index = new Map<string, T>();
  for (const group of groups) {
    const key = keyOf(group.name);
    if (key && !NO_NAME.test(key) && !index.has(key)) index.set(key, group);
  }
  return index;
}

/** The group with the longest name that follows the # at the start of a text, and where that name ends. */
export function groupAt<T>(text: string, indexes: readonly GroupIndex<T>[]): { group: T; end: number } | undefined {
  for (let end = text.length; end > 1; end -= 1) {
    if (GOES_ON.test(text.slice(end))) continue;
    const key = keyOf(text.slice(1, end));
    const group = indexes.find((index) => index.has(key))?.get(key);
    if (group) return { group, end };
  }
  return undefined;
}

/** What to ask the directory about the text after a #: its first word, and then two if that finds too many. */
export function queriesFor(text: string): readonly string[] {
  const [first, second] = text.match(WORD) ?? [];
  if (!first || NO_NAME.test(first)) return [];
  return second ? [first, `${first} ${second}`] : [first];
}

/** The groups with a word that begins like the typed text. Enter takes the first, so a name that is complete leads. */
export function suggestGroups<T>(typed: string, indexes: readonly GroupIndex<T>[]): readonly T[] {
  const query = keyOf(typed);
  const isUnspaced = new RegExp(UNSPACED, "u").test(query);
  const found = new Map<string, T>();
  for (const [key, group] of indexes.flatMap((index) => [...index])) {
    if (!found.has(key) && ` ${key}`.includes(isUnspaced ? query : ` ${query}`)) found.set(key, group);
  }
  const rank = (key: string) => Number(key === query) + Number(key.startsWith(query));
  return [...found].sort(([one], [other]) => rank(other) - rank(one)).map(([, group]) => group);
}
