/**
 * The view is kept in the address, so that a pasted link shows the same picture:
 * `#last=60&stage=quorum&from=2026-12-20T02:51:00Z&to=2026-12-20T03:02:30Z&took=48.7-390`.
 *
 * A view has `minutes`, `stage` and `selection`. A selection has `from` and `to` in Unix milliseconds, and the buckets
 * `low` and `high`. `to` and `high` are exclusive.
 */

import { BUCKETS, clamp, latencyOf, positionOf } from "./histogram.js";
import { MESSAGE, stageOf } from "./stages.js";

/** The ranges that `/overview` accepts, minutes. */
export const RANGES = [5, 15, 60, 360, 1440];
const DEFAULT_RANGE = 15;

/** Ignores every part that is not valid. */
export function viewOf(hash) {
  const fields = new URLSearchParams(hash.slice(1));
  const minutes = RANGES.find((range) => range === Number(fields.get("last"))) ?? DEFAULT_RANGE;
  const [from, to] = ["from", "to"].map((name) => Date.parse(fields.get(name)));
  const edge = (ms) => clamp(Math.round(positionOf(Number(ms))), 0, BUCKETS);
  const [low, high] = fields.get("took")?.split("-").map(edge) ?? [0, BUCKETS];
  const selection = from < to && low < high ? { from, to, low, high } : null;
  return { minutes, stage: stageOf(fields.get("stage")), selection };
}

export function hashOf({ minutes, stage, selection }) {
  const time = (unixMs) => new Date(unixMs).toISOString().replace(".000", "");
  const ms = (bucket) => Number(latencyOf(bucket).toPrecision(3));
  const fields = [`last=${minutes}`];
  if (stage !== MESSAGE) fields.push(`stage=${stage.key}`);
  if (selection) {
    const { from, to, low, high } = selection;
    fields.push(`from=${time(from)}`, `to=${time(to)}`, `took=${ms(low)}-${ms(high)}`);
  }
  return `#${fields.join("&")}`;
}

/** Changes part of the view. The page redraws when the address changes. */
export function go(change) {
  location.hash = hashOf({ ...viewOf(location.hash), ...change });
}
