/** For whom? The clients that waited longest, and the connections that were closed. */

import { UNKNOWN, count, counted, exactClock, figure, inBytes, marked, msFigure, noRows } from "./figures.js";
import { quantile, sum } from "./histogram.js";
import { html, put } from "./markup.js";
import { mainLeader } from "./samples.js";
import { MESSAGE } from "./stages.js";

const CLOSED_SHOWN = 5;
const SERVICES = [
  ["http", "HTTP"],
  ["login", "Logins"],
  ["search", "Search"],
  ["sql", "Database"],
  ["object_store", "Store of files"],
  ["push", "Push"],
];

export function drawClients(model) {
  const { clients, closes, closed } = model.data;
  const { code } = model;
  put("who-answer", answer(model));
  put("clients", clients.length ? clients.map((client) => clientRow(model, client)) : noRows("None was sampled.", 5));
  put("services-period", model.periodText);
  put("services", SERVICES.map((service) => serviceRow(model, service)));
  put("closes", closes.length ? closes.map((close) => closeRow(close, code)) : noRows("None in the last hour.", 3));
  const last = closed.filter((close) => (code ? close.code === code : close.code !== "normal")).slice(0, CLOSED_SHOWN);
  put("closed-title", code ? `Last closed: ${code}` : "Last closed, other than normal");
  put("closed", last.length ? last.map(closedRow) : noRows("None."));
}

function answer({ data: { diagnosis, figures, shards, samples, objective, unix_ms: now, nodes }, aim }) {
  if (diagnosis.level === "down") {
    const isAll = shards.every(({ leader }) => !leader);
    return marked(true, isAll ? "Everyone who sends" : "Senders in shards without a leader");
  }
  if (!figures.waited) return `No sender waited longer than ${aim}`;
  const isSlow = diagnosis.level === "slow";
  const isLate = (sample) => sample.unix_ms > now - 1000 * figures.seconds && MESSAGE.of(sample) > objective.ms;
  const late = samples.filter(isLate);
  const leader = isSlow && nodes.length > 1 && late.length > 0 && mainLeader(late);
  const where = leader.share > 0.9 && `, nearly all for shards that node ${leader.id} leads`;
  const users = figure(counted(figures.waited, "user"), "", "counted among the sampled messages", "figures.waited");
  return html`At least ${marked(isSlow, users)} waited longer than ${aim}${where}`;
}

function clientRow({ data }, { user, node, ours_ms: ours, unread_ms: unread, queued_bytes: queued }) {
  const isLate = data.diagnosis.level === "slow" && ours > data.objective.ms;
  const waited = msFigure(ours || null, "its longest sampled wait for an ACK", "clients.ours_ms");
  const behind = msFigure(unread || null, "how long its network or device left data unread", "clients.unread_ms");
  return html`<tr><th>${user}</th><td>${node}</td><td>${marked(isLate, waited)}</td><td>${behind}</td>
    <td class="more">${figure(...inBytes(queued), "waiting for the client to read", "clients.queued_bytes")}</td></tr>`;
}

function serviceRow(model, [key, name]) {
  const histogram = model.histogram(key);
  const metric = `throng_${key}_seconds`;
  const time = (q) => msFigure(quantile(histogram, q), `${100 * q} % of these requests were faster`, metric);
  return html`<tr><th>${name}</th><td>${figure(count(sum(histogram)), "", "requests of all nodes", metric)}</td>
    <td>${time(0.5)}</td><td>${time(0.99)}</td></tr>`;
}

function closeRow({ code, number, count: closes, yesterday }, chosen) {
  const metric = `throng_closes_total{code="${code}"}`;
  const isUnusual = code !== "going_away" && yesterday != null && closes > 3 * yesterday + 100;
  const before = yesterday == null
    ? figure(UNKNOWN, "", "not known: no node has run for a day", metric)
    : figure(count(yesterday), "", "the same hour yesterday", metric);
  return html`<tr class="${code === chosen && "on"}">
    <th><button tabindex="-1" data-code="${code}" aria-pressed="${String(code === chosen)}">${code}</button>
      <small>${number != null && `(${number})`}</small></th>
    <td>${marked(isUnusual, figure(count(closes), "", "closed in the last hour", metric))}</td><td>${before}</td></tr>`;
}

function closedRow({ unix_ms, user, node, code, detail }) {
  return html`<tr><th>${exactClock(unix_ms)}</th><th>${user || "no user"}</th>
    <td class="note">${code}${detail && `: ${detail}`}</td><td>node ${node}</td></tr>`;
}
