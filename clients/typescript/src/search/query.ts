/** The query language of the server, for searches on this device. */

import { failure, thrown } from "../base/errors.js";
import { encodeText } from "../wire/bytes.js";
import { split } from "./words.js";

const QUERY_BYTES_MAX = 512;
const QUERY_WORDS_MAX = 64;
/** A shorter phrase is not taken as a beginning. */
const PREFIX_BYTES_MIN = 3;

/** What stands between spaces, unless they are in quotes. The keyboards of phones replace straight quotes. */
const ITEM = /(?:[^"“”„\p{White_Space}]|["“”„][^"“”„]*["“”„]?)+/gu;
const OPERATOR = /^(from|in|before|after|has):["“”„]*(.*?)["“”„]*$/is;

/** Words that follow one another: a text in quotes, or one without spaces. */
export interface Phrase {
  readonly words: readonly string[];
  /** Whether its last word also matches the words that begin with it. */
  readonly isPrefix: boolean;
}

export interface Query {
  /** A message must have all of them. If there is none, the operators alone select messages. */
  readonly phrases: readonly Phrase[];
  /** The values of `from:` and `in:`, as they were typed. */
  readonly from: string | undefined;
  readonly chat: string | undefined;
  readonly hasFile: boolean;
  /** The first Unix millisecond that `after:` allows, and the first that `before:` excludes. */
  readonly since: number;
  readonly until: number;
}

const refused = (reason: string) => thrown(failure("limit", reason, "give up"));

/**
 * Reads a query as the server does, and throws the same errors. `utcOffset` is the time zone of dates, in minutes east
 * of UTC; by default the local one.
 */
export function parseQuery(text: string, utcOffset = -new Date().getTimezoneOffset()): Query {
  const tooLong = refused(`A query has at most ${QUERY_BYTES_MAX} bytes and ${QUERY_WORDS_MAX} words.`);
  if (encodeText(text).length > QUERY_BYTES_MAX) throw tooLong;
  const values: Record<string, string | undefined> = {};
  const texts = [];
  for (const item of text.match(ITEM) ?? []) {
    const [, name, value] = OPERATOR.exec(item) ?? [];
    if (name) values[name.toLowerCase()] = value || undefined;
    else texts.push(split(item));
  }
  const phrases = texts
    .filter(({ words }) => words.length)
    .map(({ words, isOpen }, at, all) => ({
      words: words.map(({ text }) => text),
      isPrefix:
        at === all.length - 1 &&
        isOpen &&
        encodeText(words.map(({ text }) => text).join("")).length >= PREFIX_BYTES_MIN,
    }));
  const { from, in: chat, has, after, before } = values;
  if (has && has !== "file") throw refused("After has: only file is allowed.");
  if (phrases.flatMap(({ words }) => words).length > QUERY_WORDS_MAX) throw tooLong;
  if (!phrases.length && !Object.values(values).some(Boolean)) throw refused("Add a word or a filter to search for.");
  const midnight = (date: string, daysLater: number) =>
    Math.max(0, dayOf(date) + daysLater * 86_400_000 - utcOffset * 60_000);
  const since = after ? midnight(after, 1) : 0;
  return { phrases, from, chat, hasFile: !!has, since, until: before ? midnight(before, 0) : Infinity };
}

/** The beginning of a day in UTC, in Unix milliseconds. */
function dayOf(text: string): number {
  const [year = NaN, month = NaN, day = NaN] = /^(\d{4})-(\d\d?)-(\d\d?)$/.exec(text)?.slice(1).map(Number) ?? [];
  const date = new Date(0);
  date.setUTCFullYear(year, month - 1, day);
  if (date.getUTCMonth() !== month - 1 || date.getUTCDate() !== day) throw refused("Write dates like 2026-01-31.");
  return date.getTime();
}

/** Returns the query with another value for `from:` or `in:`, such as the id that a name stands for. */
export const withOperator = (text: string, name: "from" | "in", value: string): string =>
  text.replace(ITEM, (item) => (OPERATOR.exec(item)?.[1]?.toLowerCase() === name ? `${name}:${value}` : item));
