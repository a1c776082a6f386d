/** Where the rows of a scroller are on the screen. */

/** The rows of events. Unsent messages have no number. */
export function rowsOf(box: HTMLElement): HTMLElement[] {
  return [...box.querySelectorAll<HTMLElement>('[data-seq]:not([data-seq=""])')];
}

export const seqOf = (row: HTMLElement | undefined): number => Number(row?.dataset.seq ?? 0);

/** The row of an event. If it has none, the next row or the last one. */
export function rowOf(box: HTMLElement, seq: number): HTMLElement | undefined {
  const rows = rowsOf(box);
  return rows.find((row) => seqOf(row) >= seq) ?? rows.at(-1);
}

/** The distance from the top of the box, in pixels. */
export function topOf(row: Element, box: Element): number {
  return row.getBoundingClientRect().top - box.getBoundingClientRect().top;
}

/** The last row that begins above a height in the box, or the first row. */
export function rowAt(box: HTMLElement, height: number): HTMLElement | undefined {
  const rows = rowsOf(box);
  let [low, high] = [0, rows.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    const row = rows[middle];
    if (row && topOf(row, box) < height) low = middle;
    else high = middle - 1;
  }
  return rows[low];
}
