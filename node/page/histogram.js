/** Histograms in the buckets of `/overview`. Each bucket is 9 % wider than the one before. */

export const BUCKETS = 162;
const LOWEST_MS = 0.01;

export const clamp = (value, least, most) => Math.max(least, Math.min(most, value));
export const sum = (numbers) => numbers.reduce((sum, n) => sum + n, 0);

/** The place of a latency among the buckets, with a fraction. */
export const positionOf = (ms) => 8 * Math.log2(ms / LOWEST_MS);
export const bucketOf = (ms) => clamp(Math.floor(positionOf(ms)), 0, BUCKETS - 1);
export const latencyOf = (position) => LOWEST_MS * 2 ** (position / 8);

/** Adds up lists of `[bucket, count]`. Absent lists are empty. */
export function merge(lists) {
  const histogram = new Float64Array(BUCKETS);
  for (const list of lists) for (const [bucket, count] of list ?? []) histogram[bucket] += count;
  return histogram;
}

/** Whether at least one of `count` messages lies beyond quantile `q`. The margin absorbs the rounding of `1 - q`. */
export const isEnough = (count, q) => count * (1 - q) > 0.999;

/** Milliseconds at quantile `q`, or null if there are too few messages for it. */
export function quantile(histogram, q) {
  const count = sum(histogram);
  if (!isEnough(count, q)) return null;
  let left = count * q;
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    if (histogram[bucket] >= left) return latencyOf(bucket + left / histogram[bucket]);
    left -= histogram[bucket];
  }
  return latencyOf(BUCKETS);
}

/** The p99, or the slowest message if there are fewer than 100. Null without messages. */
export function tail(histogram) {
  const slowest = histogram.findLastIndex((count) => count > 0);
  return quantile(histogram, 0.99) ?? (slowest < 0 ? null : latencyOf(slowest + 0.5));
}

/** Share of the messages that took longer than `ms`. */
export function shareAbove(histogram, ms) {
  const edge = clamp(positionOf(ms), 0, BUCKETS - 1);
  const bucket = Math.floor(edge);
  const above = histogram[bucket] * (1 - (edge % 1)) + sum(histogram.subarray(bucket + 1));
  return above / (sum(histogram) || 1);
}
