import {
  HTTP_MS_MAX,
  QUOTE_MAX
} from "./P4MNVE7P.js";
import {
  failure,
  mistake,
  thrown
} from "./JNFHIPCI.js";

// src/http.ts
var proven = /* @__PURE__ */ new Set();
function httpAddressOf(path, url = globalThis.location?.origin) {
  const page = globalThis.location?.href;
  const server = url && URL.canParse(url, page) && new URL(url, page);
  if (!server || !/^(http|ws)s?:/.test(server.protocol)) {
    throw mistake(`the option url is ${url}; set it to the server's address, such as http://127.0.0.1:4400`);
  }
  return new URL(server.pathname.replace(/(\/v1\/ws)?\/?$/, "") + path, server.href.replace(/^ws/, "http"));
}
async function request(url, method, path, body, token) {
  const address = httpAddressOf(path, url);
  const base = httpAddressOf("/", url).href;
  const headers = {};
  if (body) headers["content-type"] = "application/json";
  if (token) headers["authorization"] = `Bearer ${token}`;
  const signal = AbortSignal.timeout(HTTP_MS_MAX);
  let answer, text, json;
  try {
    const content = body && { body: JSON.stringify(body) };
    answer = await fetch(address, { method, headers, signal, redirect: "manual", ...content });
    text = await answer.text();
  } catch (error) {
    throw await unanswered(address, proven.has(base), error, signal);
  }
  try {
    json = text ? JSON.parse(text) : void 0;
  } catch {
  }
  const { ok, status } = answer;
  const { code, rule, detail, title, retry_after_ms } = json ?? {};
  if (ok ? !json && text : !rule || status === 404 && !token && path !== "/v1/push") {
    const what = `${method} ${address} answered ${status} ${JSON.stringify(text.slice(0, QUOTE_MAX))}`;
    if (proven.has(base) || status >= 500 || status === 408 || status === 429) {
      throw thrown(failure(`http_${status}`, what));
    }
    throw mistake(`${what}, which is not Throng's HTTP API; set url to the server's address for clients`);
  }
  proven.add(base);
  if (ok) return json;
  const known = rule === "give up" || rule === "reauthenticate" ? rule : "retry";
  throw thrown(failure(code, detail ?? title, known, retry_after_ms ?? 0));
}
async function unanswered({ origin }, isProven, error, signal) {
  const cause = error.cause ?? error;
  let what = `${origin}: ${cause.message || cause.code}`;
  const page = globalThis.location?.origin;
  if (!isProven) {
    if (/CERT|SSL|SIGNATURE/.test(cause.code)) {
      return mistake(`${what}; check the scheme in url, or set NODE_EXTRA_CA_CERTS`);
    }
    if (page && page !== origin) {
      const probe = fetch(`${origin}/healthz`, { mode: "no-cors", credentials: "include", signal });
      const advice = `add "${page}" to limits.origins there`;
      if (await probe.catch(() => {
      })) return mistake(`${origin} does not allow this page (CORS); ${advice}`);
      what += `; if it is running, ${advice}`;
    }
  }
  return thrown(failure("offline", what));
}

export {
  httpAddressOf,
  request
};
