/** What single messages waited for. The stages of one message add up, which percentiles of single stages do not. */

import { counted, exactClock, inMs, inPercent, msFigure, nameOf } from "./figures.js";
import { bucketOf, quantile, sum } from "./histogram.js";
import { html, put } from "./markup.js";
import { MESSAGE, STAGES } from "./stages.js";
import { WORDS } from "./verdict.js";

const SLOWEST = 6;
const SLOWEST_PROBES = 2;
/** A sample stands for a percentile if it is at most this many buckets away, which is a factor of 1.4. */
const NEAR = 4;

const weightOf = (samples) => sum(samples.map(({ weight }) => weight));
const meanOf = (samples, value) => sum(samples.map((sample) => sample.weight * value(sample))) / weightOf(samples);
const greatest = (items, value) => items.reduce((best, item) => (value(item) > value(best) ? item : best));

/** Returns the node that leads the shards of most of these samples, and its share of them. */
export function mainLeader(samples) {
  const shares = [...new Set(samples.map(({ leader }) => leader))].map((id) => ({ id, share: ledBy(samples, id) }));
  return greatest(shares, ({ share }) => share);
}

function ledBy(samples, id) {
  return meanOf(samples, ({ leader }) => Number(leader === id));
}

export function drawSamples(model) {
  const answered = model.samples.filter(({ refusal }) => !refusal);
  const none = html`<p class="soft">No message was sampled in this time. Samples are kept for an hour.</p>`;
  put("shares", answered.length ? [0.5, 0.99, 0.999].map((q) => shareRow(model, answered, q)) : none);

  const { selected, selection } = model;
  const slowest = (samples, most) => samples.toSorted((a, b) => MESSAGE.of(b) - MESSAGE.of(a)).slice(0, most);
  const probes = slowest(model.selectedProbes, SLOWEST_PROBES).map(probeRow);
  const rows = [...slowest(selected, SLOWEST - probes.length).map(sampleRow), ...probes];
  const title = html`<h3>${selection ? "Selected" : "Slowest"} messages <small>${model.periodText}</small></h3>`;
  const summary = selection && html`${recorded(model.incident)}<p>${inCommon(model, selected)}</p>`;
  put("slowest", (selection || rows.length > 0) && html`${title}${summary}<table class="list">${rows}</table>`);
}

/** A bar with the stages of the messages near a percentile. */
function shareRow(model, samples, q) {
  const ms = quantile(model.histogram(MESSAGE.key), q);
  if (ms == null) return html`<div><span>${nameOf(q)}</span><small>too few messages</small></div>`;
  const near = samples.filter((sample) => Math.abs(bucketOf(MESSAGE.of(sample)) - bucketOf(ms)) <= NEAR);
  const parts = near.length > 0 && STAGES.map((stage, index) => part(model, near, stage, index));
  const bar = parts ? html`<div class="bar">${parts}</div>` : html`<small>no sample near this percentile</small>`;
  const value = msFigure(ms, `${nameOf(q)}, ${model.periodText}`, MESSAGE.metric);
  return html`<div><span>${nameOf(q)}</span>${bar}${value}</div>`;
}

function part(model, samples, stage, index) {
  const [ms, whole] = [meanOf(samples, stage.of), meanOf(samples, MESSAGE.of)];
  const share = ms / whole;
  const kind = model.isSlow(stage) && ms > model.data.objective.ms / 10 ? "late" : index % 2 === 1 && "odd";
  const about = `${stage.name}: ${inMs(ms)} of ${inMs(whole)} ms`;
  const label = share > 0.12 && stage.name;
  return share > 0.004 && html`<button tabindex="-1" data-stage="${stage.key}" class="${kind}" aria-label="${about}"
    style="flex:${share.toFixed(4)}" data-about="${about}" data-source="samples">${label}</button>`;
}

function sampleRow(sample) {
  const { unix_ms, gateway, leader, refusal } = sample;
  const stage = greatest(STAGES, (stage) => stage.of(sample));
  const node = stage.key === "link" ? `${gateway} → ${leader}` : stage.place === "router" ? leader : gateway;
  const spent = html`${stage.name} ${msFigure(stage.of(sample), "the longest stage of this message", "samples")}`;
  return html`<tr><th>${exactClock(unix_ms)}</th><td>${msFigure(MESSAGE.of(sample), "whole message", "samples")}</td>
    <th>${refusal ? `refused: ${refusal}` : spent}</th><td>node ${node}</td></tr>`;
}

function probeRow(probe) {
  const time = msFigure(MESSAGE.of(probe), "a probe of another node; it counts as no message", "probes");
  return html`<tr class="soft"><th>${exactClock(probe.unix_ms)}</th><td>${time}</td>
    <th>${probe.refusal ? "lost probe" : "probe"}</th><td>node ${probe.gateway}</td></tr>`;
}

function recorded(incident) {
  if (!incident) return html`<p class="soft">No incident is recorded for this time.</p>`;
  return html`<p><mark>${WORDS[incident.level]}: ${incident.headline}</mark> ${incident.reason}</p>`;
}

/** Describes what distinguishes the selected messages from the others. */
function inCommon({ data, diagnosis }, samples) {
  if (!samples.length) return "None of them was sampled.";
  const { id, share } = mainLeader(samples);
  const usual = inPercent(ledBy(data.samples, id));
  const where = `${inPercent(share)} % are in shards that node ${id} leads (of all messages: ${usual} %).`;
  const stage = greatest(STAGES, (stage) => meanOf(samples, stage.of));
  const spent = meanOf(samples, stage.of) / (meanOf(samples, MESSAGE.of) || 1);
  // After a failover, samples name the successor of the node that was at fault.
  const isOpen = data.nodes.length > 1 && diagnosis.node == null;
  return `About ${counted(weightOf(samples), "message")}. ${isOpen ? where : ""}
    ${stage.name} takes ${inPercent(spent)} % of their time.`;
}
