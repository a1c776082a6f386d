// src/errors.ts
var failure = (code, message, rule = "retry", retryAfterMs = 0) => ({
  name: "ThrongError",
  code,
  message: `${code}: ${message}`,
  rule,
  retryAfterMs
});
var thrown = (from) => Object.assign(new Error(from.message), from);
var MISCONFIGURED = "misconfigured";
var mistake = (message) => thrown(failure(MISCONFIGURED, message, "give up"));

// src/http.ts
var ANSWER_MS_MAX = 2e4;
var QUOTE_MAX = 100;
var proven = /* @__PURE__ */ new Set();
function addressOf(path, url = globalThis.location?.origin) {
  const page = globalThis.location?.href;
  const server = url && URL.canParse(url, page) && new URL(url, page);
  if (!server || !/^(http|ws)s?:/.test(server.protocol)) {
    throw mistake(`the option url is ${url}; set it to the server's address, such as http://127.0.0.1:4400`);
  }
  return new URL(server.pathname.replace(/(\/v1\/ws)?\/?$/, "") + path, server);
}
var httpAddressOf = (path, url) => new URL(addressOf(path, url).href.replace(/^ws/, "http"));
async function request(url, method, path, body, token) {
  const address = httpAddressOf(path, url);
  const headers = {};
  if (body) headers["content-type"] = "application/json";
  if (token) headers["authorization"] = `Bearer ${token}`;
  const signal = AbortSignal.timeout(ANSWER_MS_MAX);
  let answer, text, json;
  try {
    const content = body && { body: JSON.stringify(body) };
    answer = await fetch(address, { method, headers, signal, ...content });
    text = await answer.text();
  } catch (error) {
    throw await unanswered(address, error, signal);
  }
  try {
    json = text ? JSON.parse(text) : void 0;
  } catch {
  }
  const { ok, status } = answer;
  const { code, rule, detail, title, retry_after_ms } = json ?? {};
  if (ok ? !json && text : !rule || status === 404 && !token && path !== "/v1/push") {
    const what = `${method} ${address} answered ${status} ${JSON.stringify(text.slice(0, QUOTE_MAX))}`;
    if (proven.has(address.origin) || status >= 500 || status === 408 || status === 429) {
      throw thrown(failure(`http_${status}`, what));
    }
    throw mistake(`${what}, which is not Throng's HTTP API; set the option url to the server's address for clients`);
  }
  proven.add(address.origin);
  if (ok) return json;
  const known = rule === "give up" || rule === "reauthenticate" ? rule : "retry";
  throw thrown(failure(code, detail ?? title, known, retry_after_ms ?? 0));
}
async function unanswered({ origin }, error, signal) {
  const cause = error.cause ?? error;
  let what = `${origin}: ${cause.message || cause.code}`;
  const page = globalThis.location?.origin;
  if (!proven.has(origin)) {
    if (/CERT|SSL|SIGNATURE/.test(cause.code)) {
      return mistake(`${what}; check the scheme in url, or name the certificate's issuer in NODE_EXTRA_CA_CERTS`);
    }
    if (page && page !== origin) {
      const probe = fetch(`${origin}/healthz`, { mode: "no-cors", credentials: "include", signal });
      const advice = `add "${page}" to limits.origins in its configuration`;
      if (await probe.catch(() => {
      })) return mistake(`${origin} does not allow this page (CORS); ${advice}`);
      what += `; if it is running, ${advice}`;
    }
  }
  return thrown(failure("offline", what));
}

// src/push.ts
var SUBSCRIPTION = "/v1/devices/self/push";
async function subscribe(worker, { token, url }) {
  const { public_key: applicationServerKey } = await request(url, "GET", "/v1/push");
  const ask = () => worker.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  const subscription = await ask().catch(async (error) => {
    if (error.name !== "InvalidStateError") throw error;
    await (await worker.pushManager.getSubscription())?.unsubscribe();
    return ask();
  });
  await request(url, "PUT", SUBSCRIPTION, subscription.toJSON(), await token({ refused: false }));
}
async function unsubscribe({ token, url }) {
  await request(url, "DELETE", SUBSCRIPTION, void 0, await token({ refused: false }));
}
export {
  subscribe,
  unsubscribe
};
