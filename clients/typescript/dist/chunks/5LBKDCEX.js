// src/wire/codes.ts
var RULES = ["retry", "retry", "reauthenticate", "give up"];
var LABELS = [
  "body_too_large",
  "unsupported",
  "not_found",
  "conflict",
  "unknown_outcome",
  "too_many_inflight",
  "limit",
  "stale_epoch",
  "forbidden",
  "no_target",
  "unchanged",
  "stale_keys"
];
var labelOf = (code) => LABELS[code - 60 /* BODY_TOO_LARGE */] ?? `code_${code}`;
var isOutcomeOpen = (code) => ![41 /* BUSY */, 42 /* RATE_LIMITED */, 43 /* OUT_OF_ORDER */, 65 /* TOO_MANY_INFLIGHT */].includes(code);
var GIVE_UP = [
  0 /* NORMAL */,
  2 /* PROTOCOL */,
  3 /* BAD_UTF8 */,
  4 /* FRAME_TOO_LARGE */,
  5 /* VERSION */,
  11 /* REPLACED */,
  23 /* ALREADY_AUTHENTICATED */
];
function ruleOf(code) {
  if ([20 /* AUTH_REQUIRED */, 21 /* TOKEN_INVALID */, 22 /* TOKEN_EXPIRED */].includes(code)) return 2 /* Reauthenticate */;
  const isFinal = GIVE_UP.includes(code) || LABELS[code - 60 /* BODY_TOO_LARGE */] && code !== 65 /* TOO_MANY_INFLIGHT */;
  return isFinal ? 3 /* GiveUp */ : 1 /* Resume */;
}
function codeOfWebSocket(code) {
  if (code >= 4e3 /* Private */) return code - 4e3 /* Private */;
  return [1002 /* Protocol */, 1007 /* BadData */, 1009 /* TooLarge */].includes(code) ? 2 /* PROTOCOL */ : 1 /* GOING_AWAY */;
}

export {
  RULES,
  labelOf,
  isOutcomeOpen,
  ruleOf,
  codeOfWebSocket
};
