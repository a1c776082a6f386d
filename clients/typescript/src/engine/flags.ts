/** What the user has chosen for a channel in the list of chats (SPEC §11, FLAG). */

import type { ChannelFlags } from "../api.js";
import { checkChoice, checkTime, checkType } from "../base/arguments.js";
import { bitsOf, Flag, RowState } from "../wire/values.js";
import type { Mark } from "./marks.js";

/** The values of {@link Flag.Notify}, by their numbers. */
const NOTIFY = ["all", "mentions", "none", "every"] as const;
/** In the order of {@link Flag}. */
const FLAGS = ["notify", "mutedUntil", "isArchived", "isMarkedUnread"];

/** The choices and the other bits in a row of the inbox. */
export const flagsOf = ({ state, mutedUntil }: Mark) => ({
  notify: NOTIFY[bitsOf(state, RowState.Notify)]!,
  mutedUntil,
  isArchived: !!(state & RowState.Archived),
  isMarkedUnread: !!(state & RowState.Unread),
  isLarge: !!(state & RowState.Large),
  isRequest: !!(state & RowState.Request),
  isAwaited: !!(state & RowState.Awaited),
});

/** The fields of one FLAG for each change. */
export const flagChanges = (changes: Partial<ChannelFlags>): { flag: Flag; value: number }[] =>
  Object.entries(checkType(changes, "flags", "object")).map(([name, value]) => {
    const flag: Flag = FLAGS.indexOf(checkChoice(name, "flag", FLAGS)) + Flag.Notify;
    if (flag === Flag.Notify) {
      return { flag, value: NOTIFY.indexOf(checkChoice(value as ChannelFlags["notify"], name, NOTIFY)) };
    }
    return {
      flag,
      value: flag === Flag.MutedUntil ? checkTime(value as number, name) : +checkType(value, name, "boolean"),
    };
  });
