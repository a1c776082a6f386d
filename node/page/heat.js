/** Heat maps: time from left to right, latency from bottom to top. */

import { BUCKETS, bucketOf, clamp, positionOf, shareAbove, sum } from "./histogram.js";
import { COLUMNS } from "./model.js";

/** A column is highlighted if it uses the error budget this many times too fast, like the headline's "Slow". */
const BURN = 6;
const SHADES = 8;

/** Rows of `perRow` buckets, from bucket `floor` up. The lowest and the highest row also take what lies beyond them. */
class Scale {
  constructor(floor, rows, perRow) {
    Object.assign(this, { floor, rows, perRow });
  }

  /** The first bucket of a row. */
  edge(row) {
    return row <= 0 ? 0 : row >= this.rows ? BUCKETS : clamp(this.floor + row * this.perRow, 0, BUCKETS);
  }

  /** The height of a position among the buckets, from 0 to 1. */
  heightAt(position) {
    return clamp((position - this.floor) / (this.rows * this.perRow), 0, 1);
  }

  heightOf(ms) {
    return this.heightAt(positionOf(ms));
  }
}

/** From about 0.1 ms to 10 s. The objective lies on the edge of a row. */
export const largeScale = (objective) => new Scale(24 + (bucketOf(objective.ms) % 4), 34, 4);

/** The objective is in the middle. */
export const smallScale = (objective) => new Scale(bucketOf(objective.ms) - 48, 12, 8);

/** Returns a function that paints columns on a canvas. All of its maps use the same shade for the same count. */
export function painter({ objective }, messageColumns) {
  const totals = messageColumns.map(sum).filter(Boolean);
  const usual = sum(totals) / (totals.length || 1);
  // A log scale keeps a few slow messages visible among many fast ones.
  const [few, many] = [usual > 400 ? usual / 2000 : 0.2, Math.max(2, usual / 3)];
  const shadeOf = (count) => Math.round((SHADES - 1) * clamp(Math.log(count / few) / Math.log(many / few), 0, 1));
  const [inTime, late] = [shades(""), shades("-late")];
  const aim = bucketOf(objective.ms);

  return (canvas, columns, scale) => {
    canvas.width = Math.round(canvas.clientWidth * devicePixelRatio);
    canvas.height = Math.round(canvas.clientHeight * devicePixelRatio);
    const x = (column) => Math.round((column * canvas.width) / COLUMNS);
    const y = (row) => Math.round(canvas.height * (1 - row / scale.rows));
    const context = canvas.getContext("2d");
    columns.forEach((histogram, column) => {
      const isMissed = shareAbove(histogram, objective.ms) >= BURN * (1 - objective.share);
      for (let row = 0; row < scale.rows; row++) {
        const count = sum(histogram.subarray(scale.edge(row), scale.edge(row + 1)));
        if (!count) continue;
        context.fillStyle = (isMissed && scale.edge(row) >= aim ? late : inTime)[shadeOf(count)];
        context.fillRect(x(column), y(row + 1), x(column + 1) - x(column), y(row) - y(row + 1));
      }
    });
  };
}

/** The shades between two colours of the style sheet. A canvas cannot resolve `light-dark()`, so an element does it. */
function shades(kind) {
  const probe = document.body.appendChild(document.createElement("span"));
  const colours = Array.from({ length: SHADES }, (_, shade) => {
    probe.style.color = `color-mix(in oklab, var(--many${kind}) ${(100 * shade) / (SHADES - 1)}%, var(--few${kind}))`;
    return getComputedStyle(probe).color;
  });
  probe.remove();
  return colours;
}
