import type { Channel, ChannelEvent } from "./api.js";
import { checkNumber } from "./arguments.js";
import { AROUND } from "./limits.js";

/** An event with up to 25 others on each side, as they are now, for links and mentions. */
export async function historyAround(channel: Channel, seq: number): Promise<readonly ChannelEvent[]> {
  const found: ChannelEvent[] = [];
  const last = checkNumber(seq, "seq") + AROUND;
  // Long messages end a page early (W-FETCH-1).
  for (let after = Math.max(seq - AROUND - 1, 0); after < last; ) {
    const page = await channel.history({ after });
    found.push(...page);
    after = page.at(-1)?.seq ?? last;
  }
  return found.filter((event) => event.seq <= last);
}
