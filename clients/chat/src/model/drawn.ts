/** Which rows of a long list are on the page. */

import type { ChannelEvent } from "@throng/client";

export interface Drawable {
  /** Rises from row to row. A separator has the number of the event below it. */
  readonly seq: number;
  readonly event?: Pick<ChannelEvent, "text" | "reactions">;
}

/** Rows on each side of the screen, however heavy they are. */
const MARGIN_MIN = 12;

/** A short message weighs 1, which stands for about 17 elements. */
function weightOf(row: Drawable | undefined): number {
  return 1 + (row?.event ? row.event.text.length / 500 + row.event.reactions.length / 8 : 0);
}

/** The bounds for `slice`: the rows from `first` to `last`, and their neighbours until all together weigh `budget`. */
export function drawnOf(rows: readonly Drawable[], first: number, last: number, budget: number): [number, number] {
  let start = rows.findLastIndex(({ seq }) => seq < first) + 1;
  let end = Math.max(rows.findLastIndex(({ seq }) => seq <= last) + 1, start);
  let left = rows.slice(start, end).reduce((rest, row) => rest - weightOf(row), budget);
  for (let step = 0; (left > 0 || step < MARGIN_MIN) && end - start < rows.length; step += 1) {
    if (start > 0) left -= weightOf(rows[--start]);
    if (end < rows.length) left -= weightOf(rows[end++]);
  }
  return [start, end];
}
