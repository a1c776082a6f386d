/** What the user has chosen for a channel in the list of chats (SPEC §11, FLAG). */

import type { ChannelFlags } from "./chat-api.js";
import type { Mark } from "./marks.js";

const NOTIFY = ["all", "mentions", "none", "every"] as const;
/** The numbers of FLAG. */
const NUMBERS = { notify: 1, mutedUntil: 2, isArchived: 3, isMarkedUnread: 4 };

/** The choices in a row of the inbox. */
export const flagsOf = ({ state, mutedUntil }: Pick<Mark, "state" | "mutedUntil">): ChannelFlags => ({
  notify: NOTIFY[(state >> 3) & 3]!,
  mutedUntil,
  isArchived: !!(state & 2),
  isMarkedUnread: !!(state & 4),
});

/** The FLAG that accepts or declines a request (W-CON-4). */
export const ACCEPTED_FLAG = 5;

/** Whose consent is missing, by a row of the inbox (W-CON-2, W-CON-5). */
export const consentOf = ({ state }: Pick<Mark, "state">) => ({ isRequest: !!(state & 64), isAwaited: !!(state & 128) });

/** The fields of one FLAG for each change. */
export const flagChanges = (changes: Partial<ChannelFlags>): { flag: number; value: number }[] =>
  Object.entries(changes).map(([name, value]) => ({
    flag: NUMBERS[name as keyof ChannelFlags],
    value: typeof value === "string" ? NOTIFY.indexOf(value) : +value,
  }));
