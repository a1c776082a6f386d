import {
  isAnswer
} from "./OUJRLGCH.js";
import {
  REQUEST_MS_MAX
} from "./P4MNVE7P.js";
import {
  failure,
  refusal,
  thrown
} from "./JNFHIPCI.js";

// src/requests.ts
var backoff = (tries, retryAfterMs) => retryAfterMs + Math.random() * Math.min(50 * 2 ** tries, 5e3);
var Requests = class {
  #pending = /* @__PURE__ */ new Map();
  #last = 0;
  /** Number of requests that were sent and not answered. */
  get open() {
    return [...this.#pending.values()].filter(({ at }) => at === Infinity).length;
  }
  /** Returns the answer, or RESET. Rejects with a ThrongError after a final refusal and, with `expires`, in time. */
  add(name, fields, expires) {
    const answer = new Promise((resolve, reject) => {
      const deadline = expires === true ? Date.now() + REQUEST_MS_MAX : Infinity;
      this.#pending.set(++this.#last, { name, fields, resolve, reject, deadline, expires, at: 0, tries: 0 });
    });
    return answer;
  }
  /** Fails the requests that took too long. Returns when to call this again. */
  expire(now, reason) {
    let next = Infinity;
    for (const [request, { deadline, reject }] of this.#pending) {
      if (deadline > now) next = Math.min(next, deadline);
      else {
        this.#pending.delete(request);
        reject(thrown(failure("timeout", reason || "the server does not answer")));
      }
    }
    return next;
  }
  /** Sends up to `slots` requests that are due; the last `reserve` only for those that someone waits for. Returns when to call this again. */
  transmit(now, connection, reserve, slots) {
    let next = Infinity;
    for (const [request, entry] of this.#pending) {
      if (entry.at <= now && slots > (entry.expires.watchers === 0 ? reserve : 0)) {
        slots--;
        entry.at = Infinity;
        connection.send(entry.name, { ...entry.fields, request });
      }
      next = Math.min(next, entry.at);
    }
    return next;
  }
  /** Takes an answer. Returns false if no request waits for it (W-ORD-7). */
  take(frame) {
    const entry = this.#pending.get(frame.request);
    if (!entry || !isAnswer(frame, entry.name)) return false;
    if (frame.name === "ERROR" && frame.rule !== 3 /* GiveUp */) {
      entry.at = Date.now() + backoff(entry.tries++, frame.retryAfterMs);
      return true;
    }
    this.#pending.delete(frame.request);
    if (frame.name === "ERROR") entry.reject(thrown(refusal(frame)));
    else entry.resolve(frame);
    return true;
  }
  /** Makes all requests due again, on a new session. */
  repeat() {
    for (const entry of this.#pending.values()) entry.at = 0;
  }
  /** Fails the requests of the app, or all. */
  fail(error, isAll) {
    for (const [request, { deadline, reject }] of this.#pending) {
      if ((isAll || deadline < Infinity) && this.#pending.delete(request)) reject(error);
    }
  }
};

export {
  backoff,
  Requests
};
