/** The frames of signals and calls (SPEC §20, §21). */

import { bytes, device, flag, id, layout, list, oneOf, struct, text, varint, varint32 } from "./fields.js";

const signal = { channel: id, user: id, device, call: varint, kind: text, body: bytes(16_384) };
const call = { video: flag(1), request: varint, channel: id };

export const SIGNAL_LAYOUTS = {
  SIGNAL: layout(0x22, { request: varint, ...signal }),
  CALL: layout(0x23, { ...call, action: oneOf(["start", "join", "leave"]), call: varint, party: varint32 }),
  SIGNALED: layout(0x4c, signal),
  CALL_STATE: layout(0x63, {
    ...call,
    call: varint,
    participants: list(4, struct({ user: id, device, party: varint32 })),
  }),
};
