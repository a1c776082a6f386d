import {
  RULES,
  labelOf
} from "./5LBKDCEX.js";

// src/errors.ts
var failure = (code, message, rule = "retry", retryAfterMs = 0) => ({
  name: "ThrongError",
  code,
  message: `${code}: ${message}`,
  rule,
  retryAfterMs
});
var refusal = (frame) => failure(labelOf(frame.code), frame.detail || "the server refused this", RULES[frame.rule], frame.retryAfterMs);
var thrown = (from) => Object.assign(new Error(from.message), from);
var closed = (reason = "the client was closed") => thrown(failure("closed", reason, "give up"));
var disowned = () => failure("unknown_outcome", "the login ended before the server answered", "give up");
var MISCONFIGURED = "misconfigured";
var mistake = (message) => thrown(failure(MISCONFIGURED, message, "give up"));

export {
  failure,
  refusal,
  thrown,
  closed,
  disowned,
  MISCONFIGURED,
  mistake
};
