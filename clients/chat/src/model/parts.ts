/** The text of a message as a tree, of which the screen makes elements. No part of it is ever read as HTML. */

import { addressesIn } from "./addresses.ts";
import { HASHES } from "./hashes.ts";
import type { Link, linkAt } from "./links.ts";
import { namesIn } from "./mentions.ts";
import { type Block, beginning, blocks } from "./text.ts";

export type Part =
  | string
  | Link
  /** A name after an @, for instance of a member. */
  | { readonly type: "name"; readonly text: string; readonly name: string }
  /** Words after a #, which may begin with the name of a group. */
  | { readonly type: "hash"; readonly text: string }
  | Extract<Block, { type: "fence" }>
  | Branch;

type TablePart = "table" | "thead" | "tbody" | "tr" | "th" | "td";

export interface Branch {
  readonly type: "p" | "strong" | "em" | "s" | "code" | "blockquote" | "ul" | "ol" | "li" | TablePart;
  readonly parts: Part[];
  /** The number that the sender gave to an item of a list. */
  readonly value?: number;
  /** The `+` or `-` before the items of a list. It is shown as typed, since it may be a sign, or belong to a diff. */
  readonly marker?: string;
  /** The alignment of a cell. */
  readonly align?: string;
}

/** How many more parts other than strings a message may have. */
export interface Budget {
  left: number;
}

/** Reads Markdown. Returns nothing for a text without formatting, or with more than the budget allows. */
export type Format = (text: string, budget: Budget) => readonly Part[] | undefined;

/** What loads on demand. Until it is there, marks and addresses are shown as they were typed. */
export interface Readers {
  readonly format?: Format | undefined;
  readonly linkAt?: typeof linkAt | undefined;
}

/** Parts of a message as it first appears. A page has 150 messages or more. */
export const PARTS_MAX = 100;
/** Parts of a long message that the reader has unfolded. */
export const UNFOLDED_PARTS_MAX = 2_000;

/** No language stacks more accents than this on a letter. */
const STACKED_MARKS = /(\p{M}{8})\p{M}+/gu;

/** These reverse any letters, so that "gpj.exe" after an address reads "exe.jpg". No language needs them. */
const OVERRIDES = /[\u202d\u202e]/g;

/** Whether a text is worth loading the library for. */
export function mayHaveMarkup(text: string): boolean {
  return /[*_`]|~~|\]\(|-:? ?\||\| ?:?-|^ *(?:[-+>]|\d+[.)]|>+)\s/m.test(text);
}

/** What exceeds the limits is shown as it was typed. */
export function partsOf(text: string, isUnfolded: boolean, { format, linkAt }: Readers = {}): readonly Part[] {
  const budget = { left: isUnfolded ? UNFOLDED_PARTS_MAX : PARTS_MAX };
  const all = isUnfolded ? blocks(text) : beginning(blocks(text));
  const parts: Part[] = [];
  for (const [at, block] of all.entries()) {
    if (budget.left <= 0)
      return [
        ...parts,
        {
          type: "p",
          parts: [
            all
              .slice(at)
              .map(({ text }) => text)
              .join("\n"),
          ],
        },
      ];
    budget.left -= 1;
    if (block.type === "fence") {
      parts.push(block);
      continue;
    }
    const words = block.text.replace(OVERRIDES, "").replace(STACKED_MARKS, "$1");
    const formatted = mayHaveMarkup(words) ? format?.(words, budget) : undefined;
    parts.push(...(formatted ?? [{ type: "p", parts: pieces(words, budget, linkAt) } as const]));
  }
  return parts;
}

/** Finds the links and names in a text without formatting. */
export function pieces(text: string, budget: Budget, linkAt: Readers["linkAt"]): Part[] {
  const parts: Part[] = [];
  let last = 0;
  for (const { start, end } of addressesIn(text)) {
    if (budget.left <= 0) break;
    const found = text.slice(start, end);
    const [link = found, length = found.length] = linkAt?.(found) ?? [];
    budget.left -= 1; // also for an address that is refused, because checking it takes time
    parts.push(...names(text.slice(last, start), budget), link, found.slice(length));
    last = end;
  }
  return [...parts, ...names(text.slice(last), budget)].filter(Boolean);
}

function names(text: string, budget: Budget): readonly Part[] {
  const parts: Part[] = [];
  let last = 0;
  for (const { start, end, name } of namesIn(text)) {
    if (budget.left <= 0) break;
    budget.left -= 1;
    parts.push(...hashes(text.slice(last, start), budget), { type: "name", text: text.slice(start, end), name });
    last = end;
  }
  return [...parts, ...hashes(text.slice(last), budget)];
}

function hashes(text: string, budget: Budget): readonly Part[] {
  // Every second piece begins with a #.
  const split = text.split(HASHES, 2 * Math.max(budget.left, 0));
  budget.left -= split.length >> 1;
  const parts = split.map((piece, at): Part => (at % 2 ? { type: "hash", text: piece } : piece));
  return [...parts, text.slice(split.join("").length)];
}
