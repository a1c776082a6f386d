/** An answer of `/overview` (node/ops/src/overview.rs), seen through the view that the reader has chosen. */

import { exactClock, lasting } from "./figures.js";
import { BUCKETS, bucketOf, clamp, merge } from "./histogram.js";

export const COLUMNS = 120;
const RECENT_MS = 5 * 60_000;
/** The figures of an incident reach the charts up to this much later. */
const FIGURES_LAG_MS = 2_500;
const LEVELS = ["unknown", "slow", "degraded", "down"];
const NO_DIAGNOSIS = { stages: [], node: null, cause: null };

/** Orders the incidents of one time as `throng top --at` does: an outage first, then the longest wait, then the level. */
function worstFirst(a, b) {
  const byOutage = (b.level === "down") - (a.level === "down");
  return byOutage || b.slowest_ms - a.slowest_ms || LEVELS.indexOf(b.level) - LEVELS.indexOf(a.level);
}

function incidentOf({ incidents }, { from, to }) {
  const overlaps = (incident) => incident.began_unix_ms < to && incident.ended_unix_ms + FIGURES_LAG_MS >= from;
  const isExact = (incident) => incident.began_unix_ms - from < 1000 && incident.began_unix_ms >= from &&
    to - incident.ended_unix_ms <= 1000 && to > incident.ended_unix_ms;
  // The link of an incident selects its time to the second, and means that one among several.
  return incidents.find(isExact) ?? incidents.filter(overlaps).sort(worstFirst)[0];
}

export class Model {
  /** `file` is the dropped log: `{ name, at }` or `{ name, problem }`. `code` is the chosen close code. */
  constructor(data, view, { file, code, showsAllIncidents }) {
    Object.assign(this, { data, file, code, showsAllIncidents, stage: view.stage, selection: view.selection });
    this.live = data.nodes.filter((node) => !node.silent);
    this.silent = data.nodes.filter((node) => node.silent);
    this.aim = `${data.objective.ms.toLocaleString("en")} ms`;
    this.recent = `last ${lasting(1000 * data.figures.seconds)}`;
    /** The period that latency figures cover: the selection, or else the last 5 minutes. */
    this.period = this.selection ?? { from: data.unix_ms - RECENT_MS, to: Infinity };
    /** The recorded incident of the selected time, if there is one. */
    this.incident = this.selection && incidentOf(data, this.selection);
    /** The diagnosis of the period. */
    this.diagnosis = this.selection ? (this.incident ?? NO_DIAGNOSIS) : data.diagnosis;
  }

  get periodText() {
    if (!this.selection) return this.recent;
    const { from, to } = this.selection;
    return `${exactClock(from)} to ${exactClock(to)}${to <= this.timeOf(0) ? ", before this range" : ""}`;
  }

  /** The start of a column. */
  timeOf(column) {
    return this.data.axis.start_unix_ms + column * this.data.axis.column_ms;
  }

  /** The place of a time on the axis, from 0 to 1. */
  placeOf(unixMs) {
    return clamp((unixMs - this.timeOf(0)) / (COLUMNS * this.data.axis.column_ms), 0, 1);
  }

  /** One histogram for each column of a series. */
  columns(key, nodes = this.data.nodes) {
    const lists = Array.from({ length: COLUMNS }, () => []);
    for (const node of nodes) for (const [column, buckets] of node.series[key] ?? []) lists[column].push(buckets);
    return lists.map(merge);
  }

  /** The histogram of the columns that overlap the period. */
  during(key, nodes) {
    const { from, to } = this.period;
    const overlaps = ([column]) => this.timeOf(column + 1) > from && this.timeOf(column) < to;
    return merge(nodes.flatMap((node) => (node.series[key] ?? []).filter(overlaps).map(([, buckets]) => buckets)));
  }

  /** The histogram of the whole cluster in the period. */
  histogram(key) {
    return this.selection ? this.during(key, this.data.nodes) : merge([this.data.figures.latencies[key]]);
  }

  yesterday(key) {
    return merge(this.data.nodes.map((node) => node.yesterday[key]));
  }

  /** The sampled messages of the period, of any latency. */
  get samples() {
    return this.#during(this.data.samples);
  }

  /** The sampled messages of the period whose latency is selected. */
  get selected() {
    return this.#select(this.data.samples);
  }

  /** The same for late probes. */
  get selectedProbes() {
    return this.#select(this.data.probes);
  }

  #during(samples) {
    return samples.filter(({ unix_ms }) => unix_ms >= this.period.from && unix_ms < this.period.to);
  }

  #select(samples) {
    const { low, high } = this.selection ?? { low: 0, high: BUCKETS };
    const isInside = (bucket) => bucket >= low && bucket < high;
    return this.#during(samples).filter((sample) => isInside(bucketOf(this.stage.of(sample))));
  }

  isSlow(stage) {
    return this.diagnosis.stages.includes(stage.key);
  }
}
