/** Is there room? Memory if a zone fails, disks, and memory per session. */

import { UNKNOWN, count, figure, gauge, inBytes, inPercent, lasting, marked, noRows } from "./figures.js";
import { sum } from "./histogram.js";
import { html, put } from "./markup.js";

/** The marks on the gauges. */
const MEMORY_FULL = 0.7;
const DISK_FULL = 0.85;
const DAY_MS = 24 * 3_600_000;

export function drawRoom({ data: { room, nodes, bytes, figures } }) {
  put("room-answer", marked(room.is_short, room.answer));
  put("zones", room.zones.length ? room.zones.map(zoneRow) : noRows("This needs two zones that answer."));
  const stores = nodes.filter(({ disk, silent }) => disk || silent);
  put("disks", stores.length ? stores.map(diskRow) : noRows("No node with storage answers."));
  put("bytes", figures.sessions ? perSession(bytes, figures.sessions) : html`<p class="soft">No sessions.</p>`);
}

function zoneRow({ name, full, keeps_majority: keepsMajority }) {
  const memory = figure(inPercent(full), "%", "memory in use on the fullest node that is left", "throng_memory_bytes");
  return html`<tr><th>Without ${name}</th><td>${gauge(full, MEMORY_FULL)}</td>
    <td>${keepsMajority ? memory : marked(true, "no majority")}</td></tr>`;
}

function diskRow({ id, silent, disk }) {
  if (silent) return html`<tr><th>Node ${id}</th><td></td><td>${UNKNOWN}</td></tr>`;
  const [value, unit] = inBytes(disk.free_bytes);
  return html`<tr><th>Node ${id}</th><td>${gauge(1 - disk.free_bytes / (disk.size_bytes || 1), DISK_FULL)}</td>
    <td>${figure(value, `${unit} free`, growth(disk), "throng_disk_free_bytes")}</td></tr>`;
}

function growth({ free_bytes: free, bytes_per_day: perDay }) {
  if (perDay == null) return "its growth is known after an hour";
  return perDay ? `full in ${lasting((DAY_MS * free) / perDay)} at today’s rate` : "not growing";
}

function perSession(bytes, sessions) {
  const metric = "throng_conn_memory_bytes";
  const each = sum(Object.values(bytes));
  const parts = Object.entries(bytes).filter(([, size]) => size).sort(([, a], [, b]) => b - a);
  const part = ([name, size]) =>
    figure(`${name} ${count(size)}`, "", "bytes per session", `${metric}{component="${name}"}`);
  return html`<table>
    <tr><th>${figure(count(sessions), "sessions", "open now", "throng_gateway_sessions")}
      × ${figure(count(each), "bytes", "per session", metric)}
      = ${figure(...inBytes(each * sessions), "held by sessions", metric)}</th></tr>
    <tr><th class="parts">${parts.map(part)}</th></tr></table>`;
}
