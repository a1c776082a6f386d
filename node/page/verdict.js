/** Is it bad? The server's diagnosis, the figures behind it, alerts and drains. */

import { count, counted, exactClock, figure, gauge, inPercent, lasting, marked, msFigure } from "./figures.js";
import { merge, tail } from "./histogram.js";
import { html, put } from "./markup.js";
import { MESSAGE } from "./stages.js";

export const WORDS = { ok: "OK", unknown: "Unknown", slow: "Slow", degraded: "Degraded", down: "Down" };
const BUDGET_MS = 30 * 24 * 3_600_000;

/** Draws the headline and the age of the data. `failure` says why the last request failed, if it did. */
export function drawHeadline(data, ageMs, failure) {
  if (!data && !failure) return put("reason", "Waiting for the first answer of the node.");
  const { level, headline, reason } = failure ? withoutAnswer(data, ageMs, failure) : data.diagnosis;
  const word = WORDS[level];
  document.title = `${word}: ${headline}`;
  const isDown = level === "down";
  put("verdict", html`<b class="${level}">${isDown ? document.title : word}</b> ${!isDown && headline}`);
  put("reason", reason);
  if (!data) return;
  put("cluster", `cluster ${data.cluster.slice(-8)}, ${counted(data.nodes.length, "node")}`);
  const age = marked(failure, `${lasting(ageMs)} ago`.replaceAll(" ", "\u00a0"));
  put("age", html`${exactClock(data.unix_ms)} UTC from node ${data.served_by}, ${age}`);
}

function withoutAnswer(data, ageMs, failure) {
  const advice = "Every other node serves this page too.";
  if (!data) return { level: "unknown", headline: "The node sends no figures", reason: `${failure} ${advice}` };
  const { level, headline } = data.diagnosis;
  return {
    level: "unknown",
    headline: `Node ${data.served_by} no longer updates this page`,
    reason: `${failure} Everything below is ${lasting(ageMs)} old; the headline was “${WORDS[level]}: ${headline}”.
      ${advice}`,
  };
}

export function drawVerdict(model) {
  const item = ([term, value, note]) => html`<div><dt>${term}</dt><dd>${value} <small>${note}</small></dd></div>`;
  put("figures", [within(model), budget(model), ...traffic(model)].map(item));
  const { diagnosis, nodes } = model.data;
  const drains = nodes.filter((node) => node.drain && !node.silent);
  const rows = [...diagnosis.alerts.map(alertRow), ...drains.map(drainRows)];
  put("now", rows.length ? rows : html`<li class="soft">No alerts. Nothing is draining.</li>`);
}

function within({ data: { figures, objective, diagnosis }, aim, recent }) {
  const sent = figures.messages + figures.refused;
  const share = sent ? (figures.messages - figures.late) / sent : null;
  const value = figure(inPercent(share, 1), "%", `acknowledged within ${aim}, ${recent}`, MESSAGE.metric);
  const isBad = sent > 0 && share < objective.share && ["slow", "degraded", "down"].includes(diagnosis.level);
  return [`Within ${aim}`, marked(isBad, value), `objective ${+(100 * objective.share).toFixed(4)} %`];
}

function budget({ data: { figures, unix_ms: now } }) {
  const { budget_left: left, burn } = figures;
  const periodMs = now - figures.budget_since_unix_ms;
  const about = `of the messages that may be late or refused in the last ${lasting(periodMs)}`;
  // The budget grows with the traffic of its period, so the forecast uses that period too.
  const gone = left > 0 && burn > 1 && html`<b>gone in ${lasting((left * Math.min(periodMs, BUDGET_MS)) / burn)}</b>`;
  const value = figure(inPercent(left), "% left", about, "figures.budget_left");
  return [`Error budget, ${lasting(periodMs)}`, marked(left <= 0, value), gone];
}

function traffic({ data: { figures, nodes, diagnosis }, live, silent, recent }) {
  const { messages, refused, seconds, sessions } = figures;
  const partly = silent.length > 0 && `${live.length} of ${nodes.length} nodes`;
  const slowest = tail(merge([figures.latencies.message]));
  const rate = messages / (seconds || 1);
  const perSecond = rate > 0 && rate < 10 ? rate.toFixed(2) : count(rate);
  const share = refused ? refused / (messages + refused) : 0;
  const refusals = figure(inPercent(share, 1), "%", `refused and not stored later, ${recent}`, "figures.refused");
  return [
    [
      messages > 0 && messages < 100 ? "Slowest message" : "Message, p99",
      msFigure(slowest, `from the arrival of a message until its ACK is written, ${recent}`, MESSAGE.metric),
    ],
    ["Sent", figure(perSecond, "/s", `messages acknowledged, ${recent}`, MESSAGE.metric), partly],
    ["Refused", marked(refused > 0 && diagnosis.level === "down", refusals)],
    ["Sessions", figure(count(sessions), "", "open now", "throng_gateway_sessions"), partly],
  ];
}

function alertRow({ name, title, place }) {
  return html`<li><b>${title}</b> <span>${place}</span> <a href="runbook#${name}">Runbook</a></li>`;
}

function drainRows({ id, drain: { moved, of, rate } }) {
  const speed = figure(count(rate), "/s", "sessions that leave the node", "nodes.drain.rate");
  const left = rate > 0 && moved < of && `${lasting((1000 * (of - moved)) / rate)} left`;
  const done = figure(count(moved), `of ${count(of)} moved`, "sessions that have left the node", "nodes.drain.moved");
  return html`<li><b>Draining node ${id}</b> ${speed} <span>${left}</span></li>
    <li>${gauge(of ? moved / of : 1)} ${done}</li>`;
}
