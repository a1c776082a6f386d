/** On which node? A line for each node, and the shards that it leads. */

import {
  UNKNOWN, count, exactClock, figure, inMs, inPercent, marked, msFigure, nodeNames, percent,
} from "./figures.js";
import { clamp, tail } from "./histogram.js";
import { html, put } from "./markup.js";
import { COLUMNS } from "./model.js";
import { MESSAGE } from "./stages.js";

/** A follower lags if it is this many entries behind. */
const LAG_ENTRIES = 500;

export function drawNodes(model) {
  const { data, stage, aim } = model;
  const key = stage === MESSAGE ? "node" : stage.key;
  const lines = data.nodes.map((node) => model.columns(key, [node]).map(tail));
  const top = Math.max(1.25 * data.objective.ms, ...lines.flat());
  put("node-answer", answer(model));
  put("node-metric", `${stage === MESSAGE ? "time on the node" : stage.name}, p99, 0 to ${inMs(top)} ms`);
  put("nodes", data.nodes.map((node, index) => nodeRow(model, node, key, plot(lines[index], top, data.objective.ms))));
  put("shard-aim", aim);
  put("shards", shardRows(model));
}

function answer({ data: { nodes }, diagnosis, selection, silent }) {
  const ids = new Set([diagnosis.node, ...(selection ? [] : silent).map(({ id }) => id)]);
  const named = [...ids].filter((id) => id != null).sort((a, b) => a - b);
  if (named.length) return marked(true, nodeNames(named));
  return nodes.length > 1 ? "No node stands out" : "There is only one";
}

function nodeRow(model, node, key, line) {
  const { id, silent } = node;
  const isNamed = model.diagnosis.node === id;
  const gap = silent &&
    html`<span class="gap" style="width:${percent(1 - model.placeOf(silent.since_unix_ms))}"></span>`;
  const values = nodeFigures(model, node, key, isNamed);
  return html`<tr><th>${marked(isNamed || silent, `Node ${id}`)} <small>${note(node)}</small></th>
    <td>${line}${gap}</td>${values.map((value) => html`<td>${silent ? UNKNOWN : value}</td>`)}</tr>`;
}

/** Nodes only ask each other while a page is open, so a silent node may have run long after its last answer. */
function note({ silent, drain, zone, disk }) {
  const since = silent && exactClock(silent.since_unix_ms);
  if (silent) return figure("silent", "", `${silent.why}. There are no figures after ${since}`, "nodes.silent");
  if (drain) return "draining";
  return [zone && `zone ${zone}`, !disk && "gateway"].filter(Boolean).join(", ");
}

/** Only the figures that support the diagnosis are highlighted. */
function nodeFigures(model, node, key, isNamed) {
  const { stage, selection, periodText, recent } = model;
  const cause = isNamed && !selection && model.diagnosis.level === "slow" && model.diagnosis.cause;
  const p99 = stage === MESSAGE && !selection ? node.own_ms : tail(model.during(key, [node]));
  const own = msFigure(p99, `p99, ${periodText}`, stage === MESSAGE ? "nodes.own_ms" : stage.metric);
  const sync = msFigure(node.sync_ms, `one sync of the log, p99, ${recent}`, "throng_log_sync_seconds");
  const delay = msFigure(node.loop_ms, `how late its loops run, p99, ${recent}`, "throng_loop_delay_seconds");
  const cpu = `time that its threads waited for a processor in the last 30 s, summed over the threads. The machine is
    ${inPercent(node.cpu)} % busy, ${inPercent(node.cpu_others)} % with other processes`;
  return [
    marked(isNamed && p99 > model.data.objective.ms, own),
    marked(cause === "disk", sync),
    marked(["cpu", "paused"].includes(cause) && node.loop_ms > model.data.objective.ms / 5, delay),
    marked(cause === "cpu", figure(count(100 * node.cpu_wait), "%", cpu, "throng_cpu_wait_seconds_total")),
  ];
}

/** A line on a linear scale that all nodes share. It is filled above the objective, and has gaps without messages. */
function plot(line, top, aimMs) {
  const y = (ms) => (100 - (100 * ms) / top).toFixed(1);
  const path = (points) => points.map(([x, ms]) => `${x},${y(ms)}`).join(" ");
  const runs = [[]];
  line.forEach((ms, column) => (ms == null ? runs.push([]) : runs.at(-1).push([column + 0.3, ms], [column + 0.7, ms])));
  const shapes = runs.filter((run) => run.length).map((run) => {
    const above = [[run[0][0], aimMs], ...run.map(([x, ms]) => [x, Math.max(ms, aimMs)]), [run.at(-1)[0], aimMs]];
    return html`<polygon points="${path(above)}"/><polyline points="${path(run)}"/>`;
  });
  return html`<svg viewBox="0 0 ${COLUMNS} 100" preserveAspectRatio="none" aria-hidden="true">
    ${shapes}<path class="aim" d="M0 ${y(aimMs)}H${COLUMNS}"/></svg>`;
}

/** A row for each leader, with a square for each shard that it leads. */
function shardRows({ data: { shards, nodes, objective } }) {
  const ledBy = (id) => shards.filter(({ leader }) => leader === id);
  const row = (name, squares, sessions) =>
    html`<div><span>${name}</span><div>${squares}</div><span>${sessions}</span></div>`;
  const rows = nodes.map((node) => {
    const squares = ledBy(node.id).map((shard) => square(shard, node, objective));
    const sessions = node.silent ? UNKNOWN : figure(count(node.sessions), "", "open now", "throng_gateway_sessions");
    return row(`Node ${node.id}`, squares.length ? squares : html`<small>none</small>`, sessions);
  });
  return [rows, ledBy(0).length > 0 && row(marked(true, "No leader"), ledBy(0).map((shard) => square(shard)))];
}

function square({ id, lag }, leader, objective) {
  const sync = leader && !leader.silent ? leader.sync_ms : null;
  const kind = !leader ? "none" : sync == null ? "unknown" : sync > objective.ms && "late";
  const shade = sync == null ? 0 : clamp(1 + Math.log10(sync / objective.ms) / 1.7, 0, 1);
  const about = leader
    ? `Shard ${id}: sync ${inMs(sync)} ms at p99, slowest follower ${count(lag)} entries behind`
    : `Shard ${id} has no leader`;
  return html`<data tabindex="-1" role="img" class="${kind} ${lag > LAG_ENTRIES && "lag"}" aria-label="${about}"
    style="--shade:${percent(shade)}" data-about="${about}" data-source="throng_shard_lag_entries"></data>`;
}
