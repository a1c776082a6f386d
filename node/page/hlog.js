/** Reads HdrHistogram interval logs, as `throng-loadgen --hlog` and the nodes write them. */

import { isEnough, sum } from "./histogram.js";

/** The whole file is read into memory. A day of one-second intervals with three tags has about 200 MB. */
const FILE_BYTES_MAX = 256 * 2 ** 20;
const COMPRESSED_COOKIE = 0x1c849314;
const HEADER_BYTES = 40;

/** Tags that measure a whole message, best first: the load generator's, a node's, and none. */
const TAGS = [/^ack$/, /^message\./, /^$/];

/**
 * Adds up the intervals that correspond to `throng_message_seconds`. Returns `at(q)`, the milliseconds at a quantile
 * with the precision of the file. Throws an error whose message continues a sentence that starts with the file's name.
 */
export async function readHlog(file) {
  if (file.size > FILE_BYTES_MAX) throw new Error(`is larger than ${FILE_BYTES_MAX / 2 ** 20} MiB`);
  const text = await file.text();
  const intervals = [...text.matchAll(/^(?:Tag=([^,\n]*),)?(?:[\d.]+,){3}(\S+)/gm)];
  if (!intervals.length) throw new Error("is not an HdrHistogram log");
  const tagged = TAGS.map((wanted) => intervals.filter(([, tag = ""]) => wanted.test(tag))).find((all) => all.length);
  if (!tagged) throw new Error("has no histograms with the tag ack");
  const counts = new Map();
  try {
    for (const [, , base64] of tagged) addCounts(counts, await inflate(base64));
  } catch {
    throw new Error("has a damaged histogram");
  }
  const perMs = Number(/MaxValueDivisor: ([\d.]+)/.exec(text)?.[1] ?? 1e6);
  return quantiles([...counts].map(([value, count]) => [value / perMs, count]));
}

function quantiles(counts) {
  counts.sort(([a], [b]) => a - b);
  const total = sum(counts.map(([, count]) => count));
  return (q) => {
    let left = Math.ceil(q * total);
    return isEnough(total, q) ? counts.find(([, count]) => (left -= count) <= 0)[0] : null;
  };
}

/** A cookie and the length, four bytes each, precede the zlib stream. */
async function inflate(base64) {
  const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt());
  if (new DataView(bytes.buffer).getUint32(0) !== COMPRESSED_COOKIE) throw new Error("unknown encoding");
  const stream = new Blob([bytes.subarray(8)]).stream().pipeThrough(new DecompressionStream("deflate"));
  return new DataView(await new Response(stream).arrayBuffer());
}

/** The V2 encoding has the counts as zigzag LEB128. A negative count skips that many empty slots. */
function addCounts(counts, view) {
  const half = 2 ** (Math.ceil(Math.log2(2 * 10 ** view.getInt32(12))) - 1);
  const unit = Math.floor(Math.log2(Number(view.getBigInt64(16))));
  for (let at = HEADER_BYTES, slot = 0; at < view.byteLength; ) {
    let number = 0;
    for (let scale = 1, byte = 128; byte > 127; scale *= 128) {
      byte = view.getUint8(at++);
      number += (byte & 127) * scale;
    }
    if (number % 2) {
      slot += (number + 1) / 2;
      continue;
    }
    const power = Math.max(0, Math.floor(slot / half) - 1);
    const step = slot < half ? slot : (slot % half) + half;
    const highest = (step + 1) * 2 ** (power + unit) - 1;
    counts.set(highest, (counts.get(highest) ?? 0) + number / 2);
    slot++;
  }
}
