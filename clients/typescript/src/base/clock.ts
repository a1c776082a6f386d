/** The clock for deadlines and durations. */

let last = 0;
let setBack = 0;

/**
 * Milliseconds that never go back, even if someone corrects the device's clock. Unlike `performance.now()`, they
 * include the time in which the device has slept.
 */
export function steadyNow(): number {
  const now = Date.now();
  setBack += Math.max(last - now, 0);
  last = now;
  return now + setBack;
}
