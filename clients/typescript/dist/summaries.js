import {
  withTallies
} from "./chunks/P54CBVOB.js";
import {
  eventOf
} from "./chunks/LST3DZGA.js";
import {
  addSummaries
} from "./chunks/OUJRLGCH.js";

// src/summaries.ts
var NO_SENDER = 0;
function summaries() {
  addSummaries();
  return take;
}
function take(engine, frame) {
  if (frame.name === "DIGEST") takeDigest(engine, frame);
  if (frame.name !== "AUDIENCE") return;
  const { channel, members, online, reads } = frame;
  const chan = engine.channel(channel);
  chan.audience = { members, online, reads };
  engine.touch(chan);
}
function takeDigest(engine, { channel, after, last: seq, tallies }) {
  const chan = engine.channel(channel);
  const { line } = chan;
  line.raise(seq);
  if (after <= line.cursor && line.cursor < seq && line.messages !== void 0) {
    const empty = { sender: NO_SENDER, origin: void 0, attributes: /* @__PURE__ */ new Map(), body: new Uint8Array() };
    const event = { ...eventOf({ ...empty, seq, kind: 5 /* Reaction */, ts: chan.moved }), tallies };
    chan.names.set(NO_SENDER, void 0);
    line.events = withTallies(line.events, event);
    line.cursor = seq - 1;
    engine.add(chan, [event]);
  }
  if (line.cursor < line.head) void engine.load(chan);
}
export {
  summaries
};
