/** Finds people and groups by parts of their names. */

import { split } from "./words.js";

/** The words of a name without anything between them, so that `obrien` finds O'Brien. */
const folded = (name: string): string =>
  split(name)
    .words.map(({ kind, text }) => (kind === "gap" ? "" : text))
    .join("");

/**
 * Returns a test of whether a name contains each part of a query, in any order and by the server's rules for
 * spellings. A query without any word must be in the name as it was typed.
 */
export function matchesName(query: string): (name: string) => boolean {
  const parts = query.split(/\s+/).map(folded).filter(Boolean);
  return (name) => {
    if (!parts.length) return name.includes(query.trim());
    const text = folded(name);
    return parts.every((part) => text.includes(part));
  };
}
