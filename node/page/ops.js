/** The operations page: connects the address, the node's answers and the reader's input with the panels. */

import { RANGES, go, hashOf, viewOf } from "./address.js";
import { drawClients } from "./clients.js";
import { Feed } from "./feed.js";
import { keepingFocus, listenToFocus } from "./focus.js";
import { readHlog } from "./hlog.js";
import { drawIncidents } from "./incidents.js";
import { drawLatency } from "./latency.js";
import { byId } from "./markup.js";
import { Model } from "./model.js";
import { drawNodes } from "./nodes.js";
import { drawRoom } from "./room.js";
import { drawSamples } from "./samples.js";
import { drawSelection, listenToSelection } from "./selection.js";
import { stageOf } from "./stages.js";
import { drawHeadline, drawVerdict } from "./verdict.js";

const PANELS = [drawVerdict, drawIncidents, drawLatency, drawSelection, drawSamples, drawNodes, drawClients, drawRoom];

const feed = new Feed(draw);
/** The choices that are not part of the address. */
const choices = { file: null, code: null, showsAllIncidents: false };

function drawAge() {
  drawHeadline(feed.data, feed.ageMs, feed.failure);
}

function draw() {
  const { classList } = document.querySelector("main");
  classList.toggle("empty", !feed.data);
  classList.toggle("stale", Boolean(feed.failure));
  drawAge();
  if (!feed.data) return;
  const model = new Model(feed.data, viewOf(location.hash), choices);
  keepingFocus(() => PANELS.forEach((panel) => panel(model)));
}

function followAddress() {
  const { minutes } = viewOf(location.hash);
  byId("range").value = minutes;
  feed.follow(minutes);
  draw();
}

/** A link may be opened long after it was made. Widens the range until it contains the link's selection. */
function reachSelection() {
  const view = viewOf(location.hash);
  if (!view.selection) return;
  const reaches = (minutes) => minutes >= view.minutes && Date.now() - minutes * 60_000 <= view.selection.from;
  history.replaceState(null, "", hashOf({ ...view, minutes: RANGES.find(reaches) ?? RANGES.at(-1) }));
}

function onClick({ target }) {
  const { stage, code, more } = target.closest("[data-stage], [data-code], [data-more]")?.dataset ?? {};
  if (stage) go({ stage: stageOf(stage), selection: null });
  if (code) choices.code = choices.code === code ? null : code;
  if (more != null) choices.showsAllIncidents = !choices.showsAllIncidents;
  if (code || more != null) draw();
}

async function compareWith(file) {
  if (!file) return;
  const { name } = file;
  choices.file = await readHlog(file).then((at) => ({ name, at }), ({ message }) => ({ name, problem: message }));
  draw();
}

function listenToFiles() {
  const showTarget = (isShown) => document.body.classList.toggle("dropping", isShown);
  byId("file").addEventListener("change", ({ target }) => compareWith(target.files[0]));
  addEventListener("dragover", (event) => {
    event.preventDefault();
    showTarget(true);
  });
  addEventListener("dragleave", ({ relatedTarget }) => showTarget(Boolean(relatedTarget)));
  addEventListener("drop", (event) => {
    event.preventDefault();
    showTarget(false);
    void compareWith(event.dataTransfer.files[0]);
  });
}

listenToFocus();
listenToSelection();
listenToFiles();
document.addEventListener("click", onClick);
byId("range").addEventListener("change", ({ target }) => go({ minutes: Number(target.value) }));
addEventListener("hashchange", followAddress);
addEventListener("resize", draw);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);
setInterval(drawAge, 1000);
reachSelection();
followAddress();
