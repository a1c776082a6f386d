import {
  call
} from "./chunks/ZKDJVTCM.js";
import {
  checkId,
  checkNumber,
  checkType
} from "./chunks/46XYUH5D.js";

// src/search.ts
var hitOf = ({ channel, snippet, event: { seq, ts, sender_id, text = "", thread, also_in_chat } }) => ({ channel, seq, time: ts, sender: sender_id, text, thread: also_in_chat ? void 0 : thread, snippet });
async function search({ token, url }, query, { channel, cursor, limit } = {}) {
  const wanted = new URLSearchParams({ q: checkType(query, "query", "string"), utc_offset: `${-(/* @__PURE__ */ new Date()).getTimezoneOffset()}` });
  if (channel !== void 0) wanted.set("channel", checkId(channel, "channel"));
  if (cursor !== void 0) wanted.set("cursor", checkType(cursor, "cursor", "string"));
  if (limit !== void 0) wanted.set("limit", `${checkNumber(limit, "limit")}`);
  const server = { token: checkType(token, "token", "function"), url };
  const { hits, next, complete } = await call(server, "GET", `/v1/search?${wanted}`);
  return { hits: hits.map(hitOf), next, isComplete: complete };
}
export {
  search
};
