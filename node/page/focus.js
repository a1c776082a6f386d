/** Reading figures with the pointer or the keyboard. */

import { clamp } from "./histogram.js";
import { byId, html, put } from "./markup.js";

/** Each of these is one tab stop. Arrow keys move between its figures. */
const GROUPS = "dl, table, ul, .shards, .shares";
export const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

const itemsOf = (group) => [...(group?.querySelectorAll("data, button") ?? [])];

/** Runs `draw`, and then restores the tab stops. If the focused figure was replaced, focuses its successor. */
export function keepingFocus(draw) {
  const focused = document.activeElement;
  const group = focused?.closest(GROUPS);
  const index = itemsOf(group).indexOf(focused);
  draw();
  for (const group of document.querySelectorAll(GROUPS)) itemsOf(group)[0]?.setAttribute("tabindex", 0);
  if (index >= 0 && !focused.isConnected) itemsOf(group)[index]?.focus({ preventScroll: true });
}

/** Shows a meaning and its source next to a rectangle. */
export function showTip({ about, source }, { left, top, bottom }) {
  const tip = byId("tip");
  tip.hidden = false;
  put("tip", html`${about}<code>${source}</code>`);
  const fitsBelow = bottom + tip.offsetHeight + 14 < innerHeight;
  tip.style.left = `${clamp(left, 8, innerWidth - tip.offsetWidth - 8)}px`;
  tip.style.top = `${fitsBelow ? bottom + 6 : top - tip.offsetHeight - 6}px`;
}

export function hideTip() {
  byId("tip").hidden = true;
}

export function listenToFocus() {
  document.addEventListener("pointerover", explain);
  document.addEventListener("focusin", explain);
  document.addEventListener("keydown", onKey);
}

function explain({ target }) {
  const item = target.closest("[data-about]");
  if (item) showTip(item.dataset, item.getBoundingClientRect());
  else if (target.id !== "heat") hideTip();
}

function onKey(event) {
  const { key, target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || target.matches("select")) return;
  if (key === "Escape") hideTip();
  else if (/^[1-5]$/.test(key)) document.querySelectorAll("section")[key - 1].focus();
  else if (key.toLowerCase() === "c" && target.dataset.source) copy(target.dataset.source);
  else if (key in ARROWS && target.matches("data, button")) {
    event.preventDefault();
    neighbour(target, ARROWS[key])?.focus();
  }
}

/** Browsers offer the clipboard only on HTTPS and on localhost. */
async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
    byId("tip").append("Copied");
  } catch {
    prompt("Copy the name:", text);
  }
}

/** The nearest figure of the same group in a direction. */
function neighbour(from, [dx, dy]) {
  const here = from.getBoundingClientRect();
  const distance = (item) => {
    const { left, top, width } = item.getBoundingClientRect();
    const [x, y] = [left - here.left, top - here.top];
    const along = dx * x + dy * y;
    return width && along > 2 ? along + 4 * Math.abs(dx ? y : x) : Infinity;
  };
  const ahead = itemsOf(from.closest(GROUPS)).filter((item) => distance(item) < Infinity);
  return ahead.sort((a, b) => distance(a) - distance(b))[0];
}
