/** The list of incidents. A click on one selects its time, so that the other panels show its evidence. */

import { RANGES, hashOf } from "./address.js";
import { UNKNOWN, count, exactClock, figure, inPercent, lasting, noRows } from "./figures.js";
import { BUCKETS } from "./histogram.js";
import { html, put } from "./markup.js";
import { MESSAGE } from "./stages.js";
import { WORDS } from "./verdict.js";

const SHOWN = 4;
const CAUSES = { disk: "disk", cpu: "processor", paused: "paused", silent: "no answer" };

const day = (unixMs) => new Date(unixMs).toISOString().slice(0, 10);

export function drawIncidents(model) {
  const { data: { incidents }, showsAllIncidents: showsAll, incident: selected } = model;
  const shown = incidents.filter((incident, place) => showsAll || place < SHOWN || incident === selected);
  const rows = shown.map((incident) => row(model, incident));
  put("incidents", rows.length ? rows : noRows("None in the last month.", 6));
  const toggle = showsAll ? "Show fewer" : `Show ${count(incidents.length - shown.length)} more`;
  put("incidents-more", (showsAll || shown.length < incidents.length) && html`<button data-more>${toggle}</button>`);
}

function row({ data, incident: selected }, incident) {
  const { began_unix_ms: began, ended_unix_ms: ended, level, headline, reason, node, cause } = incident;
  const time = (unixMs, sameDayAs) => `${day(unixMs) === day(sameDayAs) ? "" : day(unixMs)} ${exactClock(unixMs)}`;
  const length = ended - began >= 500 && html`<small>${lasting(ended - began)}</small>`;
  return html`<tr class="${incident === selected && "on"}">
    <th><a href="${linkTo(data, incident)}" data-about="${reason}" data-source="incidents">
      ${WORDS[level]}: ${headline}</a></th>
    <td>${node ?? UNKNOWN}</td><td class="more">${CAUSES[cause] ?? cause ?? UNKNOWN}</td>
    <td class="more">${missed(incident)}</td><td>${time(began, data.unix_ms)}</td>
    <td>${incident.is_ongoing ? html`<mark>ongoing</mark>` : time(ended, began)} ${length}</td></tr>`;
}

function missed({ level, messages, late, refused, judged_unix_ms: judged }) {
  const bad = late + refused;
  const all = messages + refused;
  const about = `${count(bad)} of ${count(all)} messages in the 5 minutes before ${exactClock(judged)}`;
  const isEffect = bad > 0 && ["slow", "down"].includes(level);
  return isEffect ? figure(inPercent(bad / all, 1), "%", about, "incidents") : UNKNOWN;
}

/** The shortest range that contains the incident, with its time selected. */
function linkTo({ unix_ms: now }, { began_unix_ms: began, ended_unix_ms: ended }) {
  const minutes = RANGES.find((range) => now - range * 60_000 <= began) ?? RANGES.at(-1);
  const from = began - (began % 1000);
  const to = ended - (ended % 1000) + 1000;
  return hashOf({ minutes, stage: MESSAGE, selection: { from, to, low: 0, high: BUCKETS } });
}
