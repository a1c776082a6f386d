import type { Channel, ChannelEvent } from "./api.js";
/** An event with up to 25 others on each side, as they are now, for links and mentions. */
export declare function historyAround(channel: Channel, seq: number): Promise<readonly ChannelEvent[]>;
