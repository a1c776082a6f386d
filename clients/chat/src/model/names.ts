/** Names in sentences. */

import type { UserId } from "@throng/client";

/** Returns the display name of a user, or undefined until it is loaded. */
export type NameOf = (user: UserId) => string | undefined;

/** "bob", "bob and carol", "bob, carol and dave", "bob, carol, dave and 4 others" */
export function list(names: readonly string[], most = 4): string {
  if (names.length > most) {
    const shown = names.slice(0, most - 1);
    return `${shown.join(", ")} and ${names.length - shown.length} others`;
  }
  const last = names.at(-1) ?? "";
  return names.length > 1 ? `${names.slice(0, -1).join(", ")} and ${last}` : last;
}

export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count.toLocaleString("en")} ${count === 1 ? one : many}`;
}
