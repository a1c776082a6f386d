/** The cursor in the heat map. The pointer or the arrow keys move it; dragging, or Shift with the arrows, selects. */

import { go } from "./address.js";
import { counted, exactClock, inMs, percent } from "./figures.js";
import { ARROWS, hideTip, showTip } from "./focus.js";
import { largeScale } from "./heat.js";
import { BUCKETS, clamp, latencyOf, sum } from "./histogram.js";
import { byId } from "./markup.js";
import { COLUMNS } from "./model.js";

const heat = byId("heat");

let model;
let scale;
/** Cells are `{ time, row }`. They keep their time when new columns arrive. */
let cursor = null;
/** The cell in which the unfinished selection began. */
let anchor = null;

export function drawSelection(current) {
  [model, scale] = [current, largeScale(current.data.objective)];
  drawFrame(anchor ? between(anchor, cursor) : model.selection);
}

function drawFrame(selection) {
  const frame = byId("brush");
  frame.hidden = !selection || selection.to <= model.timeOf(0);
  if (frame.hidden) return;
  const [left, right] = [model.placeOf(selection.from), model.placeOf(selection.to)];
  const [bottom, top] = [scale.heightAt(selection.low), scale.heightAt(selection.high)];
  const box = { left, width: right - left, bottom, height: top - bottom };
  for (const [name, share] of Object.entries(box)) frame.style[name] = percent(share);
}

function cellAt(column, row) {
  return { time: model.timeOf(clamp(column, 0, COLUMNS - 1)), row: clamp(row, 0, scale.rows - 1) };
}

function cellUnder({ clientX, clientY }) {
  const { left, bottom, width, height } = heat.getBoundingClientRect();
  const [across, up] = [(clientX - left) / width, (bottom - clientY) / height];
  return cellAt(Math.floor(across * COLUMNS), Math.floor(up * scale.rows));
}

const columnOf = (cell) => Math.min(COLUMNS - 1, Math.round(model.placeOf(cell.time) * COLUMNS));

function between(a, b) {
  return {
    from: Math.min(a.time, b.time),
    to: Math.max(a.time, b.time) + model.data.axis.column_ms,
    low: scale.edge(Math.min(a.row, b.row)),
    high: scale.edge(Math.max(a.row, b.row) + 1),
  };
}

function moveTo(cell) {
  cursor = cell;
  drawSelection(model);
  const column = columnOf(cell);
  const { low, high } = between(cell, cell);
  const messages = sum(model.columns(model.stage.key)[column].subarray(low, high));
  const [least, most] = [low ? inMs(latencyOf(low)) : 0, inMs(latencyOf(high))];
  const took = high < BUCKETS ? `${least} to ${most} ms` : `over ${least} ms`;
  const about = `${exactClock(cell.time)}, ${took}: ${counted(messages, "message")}`;
  // The same moment is marked in all plots.
  document.body.style.setProperty("--x", percent((column + 0.5) / COLUMNS));
  const box = heat.getBoundingClientRect();
  const y = box.bottom - (cell.row * box.height) / scale.rows;
  const left = box.left + ((column + 2) * box.width) / COLUMNS;
  showTip({ about, source: model.stage.metric }, { left, top: y, bottom: y });
}

/** Ends the selection. One that never left its cell clears the selection. */
function finish() {
  if (!anchor) return;
  const hasMoved = anchor.time !== cursor.time || anchor.row !== cursor.row;
  const selection = hasMoved ? between(anchor, cursor) : null;
  anchor = null;
  drawFrame(selection);
  go({ selection });
}

function leave() {
  anchor = null;
  drawSelection(model);
  document.body.style.removeProperty("--x");
  hideTip();
}

function onArrow(event) {
  if (!(event.key in ARROWS)) return;
  event.preventDefault();
  const [right, down] = ARROWS[event.key];
  cursor ??= cellAt(COLUMNS - 1, scale.rows / 2);
  anchor = event.shiftKey ? (anchor ?? cursor) : null;
  moveTo(cellAt(columnOf(cursor) + right, cursor.row - down));
}

export function listenToSelection() {
  heat.addEventListener("pointerdown", (event) => {
    anchor = cursor = cellUnder(event);
    heat.setPointerCapture(event.pointerId);
  });
  heat.addEventListener("pointermove", (event) => moveTo(cellUnder(event)));
  heat.addEventListener("pointerup", finish);
  for (const name of ["pointerleave", "pointercancel", "blur"]) heat.addEventListener(name, leave);
  heat.addEventListener("keydown", onArrow);
  heat.addEventListener("keyup", ({ key }) => key === "Shift" && finish());
  document.addEventListener("keydown", ({ key }) => key === "Escape" && model?.selection && go({ selection: null }));
}
