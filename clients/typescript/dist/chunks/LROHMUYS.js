import {
  ruleOf
} from "./5LBKDCEX.js";

// src/transport.ts
var lost = (reason, code = 1 /* GOING_AWAY */) => ({
  code,
  rule: ruleOf(code),
  retryAfterMs: 0,
  reason
});

export {
  lost
};
