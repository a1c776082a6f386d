// src/errors.ts
var failure = (code, message, rule = "retry", retryAfterMs = 0) => ({
  name: "ThrongError",
  code,
  message: `${code}: ${message}`,
  rule,
  retryAfterMs
});
var thrown = (from) => Object.assign(new Error(from.message), from);

// src/http.ts
var ANSWER_MS_MAX = 2e4;
function addressOf(path, url = globalThis.location?.origin) {
  const server = new URL(url, globalThis.location?.href);
  return new URL(server.pathname.replace(/(\/v1\/ws)?\/?$/, "") + path, server);
}
async function request(url, method, path, body, token) {
  const headers = {};
  if (body) headers["content-type"] = "application/json";
  if (token) headers["authorization"] = `Bearer ${token}`;
  let answer;
  let json;
  try {
    const signal = AbortSignal.timeout(ANSWER_MS_MAX);
    const content = body && { body: JSON.stringify(body) };
    answer = await fetch(addressOf(path, url), { method, headers, signal, ...content });
    json = await answer.text().then((text) => text ? JSON.parse(text) : void 0);
  } catch (error) {
    throw thrown(failure("offline", `${method} ${path}: ${error}`));
  }
  if (answer.ok) return json;
  const { code, rule, detail, title, retry_after_ms } = json ?? {};
  const known = rule === "give up" || rule === "reauthenticate" ? rule : "retry";
  throw thrown(failure(code ?? `http_${answer.status}`, detail ?? title ?? answer.statusText, known, retry_after_ms ?? 0));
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
