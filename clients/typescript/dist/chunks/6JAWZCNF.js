import {
  failure,
  thrown
} from "./JNFHIPCI.js";

// src/files/exchange.ts
var STALLED_MS = 6e4;
var SILENT_MS = 3e5;
async function exchange(request, signal) {
  signal?.throwIfAborted();
  const end = new AbortController();
  const abort = () => end.abort();
  let timer;
  const wait = (ms) => {
    clearTimeout(timer);
    timer = setTimeout(abort, ms);
  };
  signal?.addEventListener("abort", abort);
  wait(SILENT_MS);
  let answer;
  try {
    const hasProgress = request.body && typeof XMLHttpRequest === "function";
    answer = await (hasProgress ? withProgress(request, end.signal, wait) : plain(request, end.signal));
  } catch {
    signal?.throwIfAborted();
    throw thrown(failure("offline", `${request.address.origin} did not answer`));
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
  }
  if (answer.status >= 200 && answer.status < 300) return answer;
  throw Object.assign(refusalIn(answer), { status: answer.status });
}
async function plain({ method, address, headers, body }, signal) {
  const answer = await fetch(address, { method, headers, body, signal, redirect: "manual" });
  return { status: answer.status, text: await answer.text(), header: (name) => answer.headers.get(name) };
}
function withProgress(request, signal, wait) {
  return new Promise((resolve, reject) => {
    const xhr = new XMLHttpRequest();
    xhr.open(request.method, request.address);
    for (const [name, value] of Object.entries(request.headers ?? {})) xhr.setRequestHeader(name, value);
    xhr.upload.onprogress = ({ loaded, total }) => {
      wait(loaded < total ? STALLED_MS : SILENT_MS);
      request.onProgress?.(loaded);
    };
    xhr.onload = () => resolve({ status: xhr.status, text: xhr.responseText, header: (name) => xhr.getResponseHeader(name) });
    xhr.onerror = xhr.onabort = reject;
    signal.addEventListener("abort", () => xhr.abort());
    wait(STALLED_MS);
    xhr.send(request.body);
  });
}
function refusalIn({ status, text }) {
  let problem = {};
  try {
    problem = JSON.parse(text) ?? {};
  } catch {
  }
  const isPassing = status >= 500 || status === 408 || status === 429;
  const { code = `http_${status}`, detail = `the server answered ${status}`, retry_after_ms } = problem;
  const rule = problem.rule ?? (status === 401 ? "reauthenticate" : isPassing ? "retry" : "give up");
  return thrown(failure(status === 413 ? "body_too_large" : code, detail ?? "", rule, retry_after_ms ?? 0));
}

export {
  exchange
};
