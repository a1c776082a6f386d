/** The table of emoji. It is large, so the page loads it on demand. */

import table from "emoji-table";
import { Emojis } from "../model/emoji.ts";

export const emojis = new Emojis(table);

/** The emoji of a code such as `tada`. */
export const emojiOf = (code: string): string | undefined => emojis.withCode(code)?.char;
