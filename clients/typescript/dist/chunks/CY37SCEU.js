import {
  RULES,
  labelOf
} from "./MUYURDKF.js";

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

// src/limits.ts
var HANGING_MS = 5e3;
var CONNECT_MS_MAX = 3e4;
var BACKOFF_MS = 500;
var BACKOFF_MS_MAX = 6e4;
var UPGRADE_MS = 1e4;
var UPGRADE_MS_MAX = 3e5;
var PROBE_AFTER_MS = 2e3;
var SUSPECT_MS = 2400;
var PROBE_MS = 5e3;
var UPLINK_BYTES_PER_MS = 4;
var UPLINK_MS_MAX = 16e3;
var ANSWER_MS = 6e4;
var STABLE_MS = 5e3;
var REFUSALS_MAX = 3;
var LEAVE_MS = 5e3;
var FRAME_MAX_BEFORE_WELCOME = 4096;
var GATEWAY_MS = 400;
var TRANSPORT_MS = 1e3;
var UDP_MS = 300;
var WELCOME_MS = 2e3;
var DISCOVERY_MS = 1e3;
var LISTED_MAX = 8;
var TRIED_MAX = 3;
var LOGIN_GRACE_MS = 864e5;
var FAILED_MAX = 4 * LISTED_MAX;
var TICKETS_MAX = 64;
var TICKET_BYTES_MAX = 256;
var TTL_S_MAX = 86400;
var RENEW_MS = 1e3;
var RENEW_MS_MAX = 6e4;
var CALLS_MAX = 3;
var FRAMES_MAX = 16;
var BATCH_BYTES = 20480;
var POLL_MS_MAX = 35e3;
var RETRY_AFTER_S_MAX = 3600;
var HTTP_MS_MAX = 2e4;
var QUOTE_MAX = 100;
var PREVIEWS_MAX = 100;
var SYNC_MS = 1e3;
var SLOTS_FOR_SENDS = 16;
var RETRY_MS = 100;
var REQUEST_MS_MAX = 3e4;
var WINDOW_MAX = 16;
var SENDS_MAX = 1e3;
var OUTCOMES_MAX = 100;
var RENUMBERED_MAX = 8;
var SAVE_AGAIN_MS = 1e3;
var FIRST_CHANNELS = 50;
var HISTORY_BYTES = 32e3;
var EVENT_BYTES = 48;
var FIRST_SCREEN_MS = 1e4;
var DOWNLOAD_MS = 3e3;
var PAGE = 50;
var GAP_MAX = 200;
var HISTORY_PAGE = 100;
var BEFORE_ANCHOR = 35;
var WINDOW_EVENTS = 1e3;
var HELD_MAX = 256;
var EVENTS_MAX = 5e3;
var MARK_NEXT_MS = 1e3;
var MARK_REPEAT_MS = 5e3;
var ARRIVAL_MS = 500;
var ARRIVALS_MS = 100;
var WATCHED_MAX = 200;
var TYPING_MS = 3e3;
var TYPING_MS_MAX = 12e3;
var FRESH_MS = 3e4;
var IDS_MAX = 100;
var PROFILES_MAX = 1e4;
var SAVED_EVENTS = 50;
var SAVE_MS = 500;
var TAB_ANSWER_MS = 5e3;
var UNUSED_MS = 1e3;

export {
  failure,
  refusal,
  thrown,
  closed,
  disowned,
  MISCONFIGURED,
  mistake,
  HANGING_MS,
  CONNECT_MS_MAX,
  BACKOFF_MS,
  BACKOFF_MS_MAX,
  UPGRADE_MS,
  UPGRADE_MS_MAX,
  PROBE_AFTER_MS,
  SUSPECT_MS,
  PROBE_MS,
  UPLINK_BYTES_PER_MS,
  UPLINK_MS_MAX,
  ANSWER_MS,
  STABLE_MS,
  REFUSALS_MAX,
  LEAVE_MS,
  FRAME_MAX_BEFORE_WELCOME,
  GATEWAY_MS,
  TRANSPORT_MS,
  UDP_MS,
  WELCOME_MS,
  DISCOVERY_MS,
  LISTED_MAX,
  TRIED_MAX,
  LOGIN_GRACE_MS,
  FAILED_MAX,
  TICKETS_MAX,
  TICKET_BYTES_MAX,
  TTL_S_MAX,
  RENEW_MS,
  RENEW_MS_MAX,
  CALLS_MAX,
  FRAMES_MAX,
  BATCH_BYTES,
  POLL_MS_MAX,
  RETRY_AFTER_S_MAX,
  HTTP_MS_MAX,
  QUOTE_MAX,
  PREVIEWS_MAX,
  SYNC_MS,
  SLOTS_FOR_SENDS,
  RETRY_MS,
  REQUEST_MS_MAX,
  WINDOW_MAX,
  SENDS_MAX,
  OUTCOMES_MAX,
  RENUMBERED_MAX,
  SAVE_AGAIN_MS,
  FIRST_CHANNELS,
  HISTORY_BYTES,
  EVENT_BYTES,
  FIRST_SCREEN_MS,
  DOWNLOAD_MS,
  PAGE,
  GAP_MAX,
  HISTORY_PAGE,
  BEFORE_ANCHOR,
  WINDOW_EVENTS,
  HELD_MAX,
  EVENTS_MAX,
  MARK_NEXT_MS,
  MARK_REPEAT_MS,
  ARRIVAL_MS,
  ARRIVALS_MS,
  WATCHED_MAX,
  TYPING_MS,
  TYPING_MS_MAX,
  FRESH_MS,
  IDS_MAX,
  PROFILES_MAX,
  SAVED_EVENTS,
  SAVE_MS,
  TAB_ANSWER_MS,
  UNUSED_MS
};
