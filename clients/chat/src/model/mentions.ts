/** Names after an @ in the text of a message. No one else gets a username that was changed, so the text cannot mislead. */

import type { UserId } from "@throng/client";
import { addressesIn } from "./addresses.ts";
import { folded } from "./names.ts";
import { blocks } from "./text.ts";

/** The name that stands for all members of a group. */
export const EVERYONE = "everyone";
/** The name that stands for those of them who are online, unless it is a member's. */
export const HERE = "here";

export const isCrowd = (name: string): boolean => name === EVERYONE || name === HERE;

/** Someone whom a message can mention. */
export interface Mentionable {
  /** What follows the @. */
  readonly name: string;
  readonly label: string;
  /** Undefined for {@link EVERYONE} and {@link HERE}. */
  readonly user: UserId | undefined;
}

/**
 * An @ inside of a word belongs to an address, and a full stop at the end to the sentence. A name is never cut short,
 * since its beginning may be another person's name. Scripts without spaces, such as Japanese, may touch it, and
 * their input methods type the @ and the letters at full width.
 */
const NAMES =
  /(?:(?<![\p{sc=Latin}\p{N}_@./-])|(?<=\.\.|@[\w.-]{3,32}\/))[@＠]((?:\.?[a-z0-9_-])+|[ａ-ｚ０-９＿－]+)(?![./]?[\p{sc=Latin}\p{M}0-9_-])/giu;

export interface At {
  readonly start: number;
  readonly end: number;
  /** In small letters, as people log in with it. */
  readonly name: string;
}

const asUsername = (typed: string) => typed.normalize("NFKC").toLowerCase();

export function namesIn(text: string): readonly At[] {
  return [...text.matchAll(NAMES)].map(({ 0: all, 1: name = "", index }) => ({
    start: index,
    end: index + all.length,
    name: asUsername(name),
  }));
}

/** Code that is in a list or has no end, quoted lines, code within a paragraph, and an @ after a backslash. */
const NOT_SAID =
  /^[ *+-]*```[^`\n]*\n[\s\S]*?(?:^ *```|$(?!\n))|^[ *+-]*>+ .*|(`+)(?!`)(?:.|\n(?!\n))*?[^`]\1(?!`)|\\@/gm;
/** Underscores around these make italics, and are no part of a name. */
const ITALICS = /(?<!\w)(__?)(?=[^\s_])(.*?[^\s_])\1(?!\w)/g;

/** The names that the sender addresses. Those in code, quotes and addresses notify no one. */
function addressed(text: string): ReadonlySet<string> {
  const names = blocks(text).flatMap((block) => {
    const said = block.type === "text" ? block.text.replace(NOT_SAID, " ").replace(ITALICS, "$2") : "";
    const links = [...addressesIn(said)];
    return namesIn(said).filter((at) => !links.some(({ start, end }) => start <= at.start && at.start < end));
  });
  return new Set(names.map(({ name }) => name));
}

/** People whom the server lets one message mention. */
const MENTIONS_MAX = 50;

/** Whom a message mentions, as the SDK wants it. `quoted`: the sender of the message that it answers. */
export function mentioned(
  text: string,
  people: readonly Mentionable[],
  quoted?: UserId,
): readonly UserId[] | "everyone" {
  const names = addressed(text);
  const found = people.filter(({ name }) => names.has(name));
  const author = people.find(({ user }) => quoted && user === quoted);
  if (author && !found.includes(author) && found.length < MENTIONS_MAX) found.push(author);
  return found.some(({ name }) => name === EVERYONE) ? EVERYONE : found.map(({ user }) => user ?? HERE);
}

/** The names in a text that it cannot mention. */
export const unreached = (text: string, people: readonly Mentionable[]): readonly string[] =>
  [...addressed(text)].filter((name) => !people.some((person) => person.name === name));

/** Whom an edit adds to a message. It cannot add everyone, or those who are online. */
export function newlyMentioned(old: string, text: string, people: readonly Mentionable[]): readonly UserId[] {
  const [before, after] = [old, text].map(addressed);
  return people.flatMap(({ name, user }) => (user && after!.has(name) && !before!.has(name) ? user : []));
}

/** The name that someone is typing at the end of a text: its @ and what follows. */
export function typedName(text: string): { readonly start: number; readonly query: string } | undefined {
  const query = /(?<![\p{sc=Latin}\p{N}_@./-])[@＠]([\p{L}\p{M}\p{N}\u200c._-]*)$/u.exec(text)?.[1];
  return query === undefined ? undefined : { start: text.length - query.length - 1, query: asUsername(query) };
}

/** People with a word that begins like the typed text. Enter takes the first, so a name that is complete leads. */
export function suggest(query: string, people: readonly Mentionable[], most: number): readonly Mentionable[] {
  const fits = ({ name, label }: Mentionable) =>
    `${name} ${label}`.split(/\s+/).some((word) => folded(word).startsWith(folded(query)));
  const isTyped = ({ name }: Mentionable) => Number(name === query);
  return people
    .filter(fits)
    .sort((one, other) => isTyped(other) - isTyped(one))
    .slice(0, most);
}
