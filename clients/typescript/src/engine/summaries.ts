/** Summaries of large channels: DIGEST and AUDIENCE. */

import type { Fields, Frame } from "../wire/frames.js";
import { Kind } from "../wire/values.js";
import type { Engine } from "./engine.js";
import { withTallies } from "./tallies.js";
import { standIn } from "./timeline.js";

/** Applies a DIGEST or an AUDIENCE, and ignores other frames. */
export function takeSummary(engine: Engine, frame: Frame): void {
  if (frame.name === "DIGEST") takeDigest(engine, frame);
  if (frame.name !== "AUDIENCE") return;
  const { channel, members, online, reads } = frame;
  const chan = engine.channel(channel);
  chan.audience = { members, online, reads };
  engine.touch(chan);
}

/** W-DIG-3. */
function takeDigest(engine: Engine, { channel, after, last: seq, tallies }: Fields<"DIGEST">): void {
  const chan = engine.channel(channel);
  const { line } = chan;
  line.raise(seq);
  if (after <= line.cursor && line.cursor < seq && line.messages !== undefined) {
    const event = { ...standIn(seq, chan.moved), type: Kind.Reaction, tallies };
    line.events = withTallies(line.events, event);
    line.cursor = seq - 1;
    engine.add(chan, [event]);
  }
  if (line.cursor < line.head) void engine.load(chan);
}
