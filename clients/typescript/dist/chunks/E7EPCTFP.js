import {
  add,
  bytes,
  device,
  flag,
  id,
  layout,
  list,
  oneOf,
  struct,
  text,
  varint,
  varint32
} from "./OUJRLGCH.js";
import {
  checkId,
  checkNumber,
  checkType,
  demand
} from "./46XYUH5D.js";
import {
  decodeText,
  encodeText
} from "./ZEZED7CE.js";

// src/wire/signals.ts
function signalLayouts() {
  const signal = { channel: id, user: id, device, call: varint, kind: text, body: bytes(16384) };
  const call = { video: flag(1), request: varint, channel: id };
  return {
    SIGNAL: layout(34, { request: varint, ...signal }),
    CALL: layout(35, { ...call, action: oneOf(["start", "join", "leave"]), call: varint, party: varint32 }),
    SIGNALED: layout(76, signal),
    CALL_STATE: layout(99, { ...call, call: varint, participants: list(4, struct({ user: id, device, party: varint32 })) })
  };
}
var SIGNAL_ANSWERS = { SIGNAL: "FLAGGED", CALL: "CALL_STATE" };
var addSignals = () => add(signalLayouts(), SIGNAL_ANSWERS);

// src/signals.ts
var ALL_MEMBERS = "0".repeat(32);
var ALL_DEVICES = "0".repeat(16);
var BODY_MAX = 16384;
var BODY_TO_ALL_MAX = 1024;
var KIND_MAX = 256;
var known = /* @__PURE__ */ new WeakMap();
function signalsOf(client) {
  const signals = known.get(checkType(client, "client", "object")) ?? open(client);
  known.set(client, signals);
  return signals;
}
function open(client) {
  addSignals();
  const listeners = /* @__PURE__ */ new Set();
  client.onSignal = ({ channel, user, device: device2, call, kind, body }) => {
    const signal = { channel, user, device: device2, call, kind, body, text: decodeText(body) };
    for (const listener of listeners) queueMicrotask(() => listeners.has(listener) && listener(signal));
  };
  return {
    async send(channel, kind, content, options = {}) {
      const { user = ALL_MEMBERS, device: device2 = ALL_DEVICES, call = 0, ...rest } = checkType(options, "options", "object");
      for (const name in rest) demand(name, "an option", false, "user, device or call");
      const body = typeof content === "string" ? encodeText(content) : content;
      demand(body, "content", body instanceof Uint8Array, "a string or a Uint8Array");
      const isAllowed = body.length <= (user === ALL_MEMBERS ? BODY_TO_ALL_MAX : BODY_MAX);
      demand(body.length, "content", isAllowed, `at most ${BODY_MAX} bytes, or ${BODY_TO_ALL_MAX} for all members`);
      demand(kind, "kind", encodeText(checkType(kind, "kind", "string")).length <= KIND_MAX, `at most ${KIND_MAX} bytes long`);
      demand(device2, "device", /^[0-9a-f]{16}$/.test(device2), "16 hexadecimal digits");
      const to = { channel: checkId(channel, "channel"), user: checkId(user), device: device2, call: checkNumber(call, "call") };
      await client.call("ask", "SIGNAL", { ...to, kind, body: body.slice() });
    },
    listen(listener) {
      checkType(listener, "listener", "function");
      const own = (signal) => listener(signal);
      listeners.add(own);
      return () => void listeners.delete(own);
    }
  };
}

export {
  signalsOf
};
