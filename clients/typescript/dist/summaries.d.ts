/** Summaries of large channels: DIGEST and AUDIENCE. */
import type { Summaries } from "./api.js";
/**
 * For `connect({ summaries: summaries() })`. In a large channel, one event of the kind `change` then takes the place of many reactions,
 * so `seq` skips numbers. Above 100 members, timelines have an `audience`.
 */
export declare function summaries(): Summaries;
