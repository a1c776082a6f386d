/** Numbers and times as text, and the small elements that show them. */

import { clamp } from "./histogram.js";
import { html } from "./markup.js";

export const UNKNOWN = "–";

export const count = (n) => Math.round(n).toLocaleString("en");
export const counted = (n, noun) => `${count(n)} ${noun}${Math.round(n) === 1 ? "" : "s"}`;
export const nameOf = (q) => `p${+(100 * q).toFixed(2)}`;
export const percent = (share) => `${(100 * share).toFixed(2)}%`;

export function inMs(ms) {
  if (ms == null) return UNKNOWN;
  return ms < 9.95 ? ms.toFixed(ms < 0.095 ? 2 : 1) : count(ms);
}

/** Has two decimals close to 0 and 100 %, where they matter. 99.996 % is never shown as 100 %. */
export function inPercent(share, digits = 0) {
  if (share == null) return UNKNOWN;
  if (share === 0 || share >= 1) return count(100 * share);
  if (share > 0.99) return (Math.floor(1e4 * share) / 100).toFixed(2);
  return (100 * share).toFixed(share < 0.01 ? 2 : digits);
}

/** Returns the value and the unit. */
export function inBytes(bytes) {
  const power = clamp(Math.floor(Math.log10(bytes) / 3), 0, 4);
  const value = bytes / 1000 ** power;
  return [power && value < 10 ? value.toFixed(1) : count(value), ["bytes", "kB", "MB", "GB", "TB"][power]];
}

/** Hours and minutes in UTC. */
export const clock = (unixMs) => new Date(unixMs).toISOString().slice(11, 16);
export const exactClock = (unixMs) => new Date(unixMs).toISOString().slice(11, 19);

export function lasting(ms) {
  const minutes = Math.max(0, ms) / 60_000;
  if (minutes < 1.5) return `${Math.round(minutes * 60)} s`;
  if (minutes < 100) return `${Math.round(minutes)} min`;
  return minutes < 2880 ? `${Math.round(minutes / 60)} h` : `${count(minutes / 1440)} days`;
}

/** `Node 2`, `Nodes 2 and 3`. */
export function nodeNames(ids) {
  return `Node${ids.length > 1 ? "s" : ""} ${new Intl.ListFormat("en-GB").format(ids.map(String))}`;
}

/** A value with its unit. Its meaning and its source, a metric or a field of `/overview`, show on hover and focus. */
export function figure(value, unit, about, source) {
  const suffix = unit && value !== UNKNOWN && html`<i>\u202f${unit}</i>`;
  return html`<data tabindex="-1" data-about="${about}" data-source="${source}">${value}${suffix}</data>`;
}

export const msFigure = (ms, about, source) => figure(inMs(ms), "ms", about, source);

/** Highlights the content if it is part of the diagnosis. */
export const marked = (isMarked, content) => (isMarked ? html`<mark>${content}</mark>` : content);

/** A bar that is highlighted above its limit, if it has one. */
export function gauge(share, limit) {
  const line = limit && html`<i style="left:${percent(limit)}"></i>`;
  const bar = html`<span style="width:${percent(clamp(share, 0, 1))}"></span>`;
  return html`<span class="gauge ${share > limit && "late"}">${bar}${line}</span>`;
}

/** A table row that stands for an empty list. */
export const noRows = (text, columns = 1) => html`<tr><td colspan="${columns}" class="note">${text}</td></tr>`;
