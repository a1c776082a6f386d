import {
  labelOf,
  publicRule
} from "./ZVY6QONL.js";

// src/errors.ts
var failure = (code, message, rule = "retry", retryAfterMs = 0) => ({
  name: "ThrongError",
  code,
  message: `${code}: ${message}`,
  rule,
  retryAfterMs
});
var refusal = (frame) => failure(labelOf(frame.code), frame.detail || "the server refused this", publicRule(frame.rule), frame.retryAfterMs);
var thrown = (from) => Object.assign(new Error(from.message), from);
var closed = (reason = "the client was closed") => thrown(failure("closed", reason, "give up"));
var MISCONFIGURED = "misconfigured";
var mistake = (message) => thrown(failure(MISCONFIGURED, message, "give up"));

export {
  failure,
  refusal,
  thrown,
  closed,
  MISCONFIGURED,
  mistake
};
