/** At which stage? The heat map, the percentile curves and the table of stages. */

import { clock, count, exactClock, lasting, marked, msFigure, nameOf, percent } from "./figures.js";
import { largeScale, painter, smallScale } from "./heat.js";
import { quantile, sum } from "./histogram.js";
import { byId, html, put } from "./markup.js";
import { COLUMNS } from "./model.js";
import { MESSAGE, STAGES, stageOf } from "./stages.js";

const QUANTILES = [0.5, 0.9, 0.99, 0.999];
const EVENTS_SHOWN = 8;
const ROWS = [MESSAGE, ...STAGES];
/** Minutes between two labels of the time axis, by range. */
const TICK_MINUTES = { 5: 1, 15: 3, 60: 10, 360: 60, 1440: 240 };

const quantilesOf = (histogram) => (q) => quantile(histogram, q);

export function drawLatency(model) {
  const { data, stage, aim } = model;
  const scale = largeScale(data.objective);
  put("stage-answer", answer(model));
  put("heat-title", stage.name);
  put("heat-source", stage.place ? `measured by the ${stage.place}` : "from arrival to ACK");
  put("heat-aim", aim);
  put("scale", scaleLabels(model, scale));
  put("heat-gap", beforeStart(model));
  put("times", timeLabels(model));
  put("events", events(data));
  put("curves", curves(model, scale));
  put("stages", [stageRow(model, MESSAGE), comparisons(model), STAGES.map((stage) => stageRow(model, stage))]);

  const columns = ROWS.map(({ key }) => model.columns(key));
  const paint = painter(data, columns[0]);
  paint(byId("heat"), columns[ROWS.indexOf(stage)], scale);
  const small = smallScale(data.objective);
  byId("stages").querySelectorAll("canvas").forEach((canvas, row) => paint(canvas, columns[row], small));
  const keys = "Arrow keys read a cell, Shift and arrow keys select.";
  byId("heat").setAttribute("aria-label", `${stage.name}, last ${lasting(data.axis.minutes * 60_000)}. ${keys}`);
}

function answer({ diagnosis, selection, data: { figures } }) {
  const names = diagnosis.stages.map((key, index) => (index ? stageOf(key).name.toLowerCase() : stageOf(key).name));
  if (names.length) return marked(true, new Intl.ListFormat("en-GB").format(names));
  return selection || figures.messages ? "No stage stands out" : "No recent messages";
}

/** The objective, and the powers of ten that do not overlap it. */
function scaleLabels({ data: { objective }, aim }, scale) {
  const height = (ms) => percent(scale.heightOf(ms));
  const label = (ms, text, kind) => html`<span class="${kind}" style="bottom:${height(ms)}">${text}</span>`;
  const isApart = (ms) => Math.abs(scale.heightOf(ms) - scale.heightOf(objective.ms)) > 0.08;
  const powers = [0.1, 1, 10, 100, 1e3, 1e4].filter(isApart);
  return [label(objective.ms, aim, "aim"), powers.map((ms) => label(ms, `${ms < 1 ? ms : count(ms)} ms`))];
}

/** Hatches the time before the oldest figures. */
function beforeStart(model) {
  const starts = model.data.nodes.map((node) => node.history_since_unix_ms ?? Infinity);
  const start = Math.min(model.data.unix_ms, ...starts);
  const width = Math.floor(model.placeOf(start) * COLUMNS) / COLUMNS;
  const text = width > 0.4 && `no figures before ${clock(start)}`;
  return width > 0 && html`<small class="gap before" style="width:${percent(width)}">${text}</small>`;
}

function timeLabels(model) {
  const step = TICK_MINUTES[model.data.axis.minutes] * 60_000;
  const labels = [];
  for (let time = Math.ceil(model.timeOf(0) / step) * step; time < model.timeOf(COLUMNS); time += step) {
    labels.push(html`<span style="left:${percent(model.placeOf(time))}">${clock(time)}</span>`);
  }
  const mark = ({ unix_ms }) => html`<i style="left:${percent(model.placeOf(unix_ms))}"></i>`;
  return [labels, model.data.events.map(mark)];
}

function events({ events, axis }) {
  if (!events.length) return html`<li class="soft">Nothing in the last ${lasting(axis.minutes * 60_000)}.</li>`;
  const row = ({ unix_ms, text }) => html`<li><time>${exactClock(unix_ms)}</time> ${text}</li>`;
  const more = events.length - EVENTS_SHOWN;
  return [events.slice(0, EVENTS_SHOWN).map(row), more > 0 && html`<li class="soft">and ${count(more)} earlier</li>`];
}

/** Percentile curves on the scale of the heat map. The columns of the table below are their ticks. */
function curves(model, scale) {
  const across = (q) => (q < 0.9 ? Math.log10(0.5 / (1 - q)) / Math.log10(5) : -Math.log10(1 - q));
  const y = (ms) => (100 - 100 * scale.heightOf(ms)).toFixed(1);
  const curve = (at, kind) => {
    const points = [];
    for (let nines = 0.25; nines < 3.5; nines += 0.05) {
      const q = 1 - 10 ** -nines;
      const ms = at(q);
      if (ms != null) points.push(`${(12.5 + 25 * across(q)).toFixed(1)},${y(ms)}`);
    }
    return html`<polyline class="${kind}" points="${points.join(" ")}"/>`;
  };
  return html`<svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
    <path class="aim" d="M0 ${y(model.data.objective.ms)}H100"/>
    ${curve(quantilesOf(model.yesterday(model.stage.key)), "was")}
    ${model.file?.at && curve(model.file.at, "file")}
    ${curve(quantilesOf(model.histogram(model.stage.key)), "")}</svg>`;
}

/** Highlights the p99 if it exceeds `markedAboveMs`. */
function cells(at, about, source, markedAboveMs = Infinity) {
  return QUANTILES.map((q) => {
    const ms = at(q);
    const value = msFigure(ms, `${nameOf(q)}, ${about}${ms == null ? ": too few messages" : ""}`, source);
    return html`<td class="${q !== 0.99 && "more"}">${marked(q === 0.99 && ms > markedAboveMs, value)}</td>`;
  });
}

function stageRow(model, stage) {
  const [isShown, isSlow] = [model.stage === stage, model.isSlow(stage)];
  // A short incident may not reach the p99 of the whole period.
  const limit = isSlow ? model.data.objective.ms / 5 : Infinity;
  return html`<tr data-stage="${stage.key}" class="${isShown && "on"}">
    <th><button tabindex="-1" aria-pressed="${String(isShown)}">${marked(isSlow, stage.name)}</button></th>
    <td><canvas></canvas></td>
    ${cells(quantilesOf(model.histogram(stage.key)), model.periodText, stage.metric, limit)}</tr>`;
}

/** The rows for yesterday and for the dropped file. Without a file, a hidden row keeps the others in their place. */
function comparisons(model) {
  const { file, stage } = model;
  const row = (kind, label, cells) => html`<tr class="compare" id="${kind}-row">
    <th colspan="2"><svg viewBox="0 0 24 2" aria-hidden="true"><path class="${kind}" d="M0 1H24"/></svg> ${label}</th>
    ${cells}</tr>`;
  const yesterday = model.yesterday(stage.key);
  const hasRun = model.data.nodes.some((node) => Object.keys(node.yesterday).length);
  const note = !sum(yesterday) && (hasRun ? ": no messages" : ": not known yet");
  const drop = html`<span class="drop">Drop a load generator’s .hlog, or <label for="file">choose one</label></span>`;
  const fileLabel = file?.problem ? marked(true, `${file.name} ${file.problem}`) : file?.name;
  return [
    row("was", html`Yesterday${note} ${drop}`, cells(quantilesOf(yesterday), "this hour yesterday", stage.metric)),
    file ? row("file", fileLabel, cells(file.at ?? (() => null), "whole message", file.name)) : html`<tr hidden></tr>`,
  ];
}
