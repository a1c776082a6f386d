import {
  backoff
} from "./TUE4H4YI.js";
import {
  isThreadOnly,
  numberIn
} from "./I76RLGTL.js";
import {
  decodeText
} from "./ZEZED7CE.js";
import {
  isOutcomeOpen
} from "./5LBKDCEX.js";

// src/rounds.ts
var Rounds = class {
  #isRunning = false;
  #isDue = false;
  /** Runs the task, which must not fail. A call during a round leads to another one. */
  async run(task) {
    this.#isDue = true;
    if (this.#isRunning) return;
    this.#isRunning = true;
    while (this.#isDue) {
      this.#isDue = false;
      await task();
    }
    this.#isRunning = false;
  }
};

// src/outbox.ts
var isOpen = ({ state, error }) => state !== "stored" && !error;
function shown(send) {
  const { key, time, body, attributes, error } = send;
  const state = isOpen(send) ? "sending" : send.state;
  const replyTo = numberIn(attributes, 3 /* ReplyTo */);
  const thread = numberIn(attributes, 2 /* Thread */);
  const threadOnly = isThreadOnly(attributes);
  return { key, state, time, body, attributes, error, text: decodeText(body), replyTo, thread, threadOnly };
}
var Outbox = class {
  sends = [];
  /** Whether another program has passed an id. Nothing is sent until {@link requeue} has returned the sends. */
  isPassed = false;
  #pausedUntil = 0;
  #refusals = 0;
  /** Number of messages that the user sees and the server may not have. */
  get unsent() {
    return this.sends.filter(({ hidden, state }) => !hidden && state !== "stored").length;
  }
  /** `device`: an earlier one of the user. */
  find(id, device) {
    return this.sends.find((send) => send.id === id && send.device === device);
  }
  /** Returns the PUBLISH frames that may be sent now, at most `slots`. */
  transmit(now, window, slots) {
    const frames = [];
    const first = this.sends.findIndex(isOpen);
    if (first < 0 || this.isPassed || now < this.#pausedUntil) return frames;
    let before;
    for (const send of this.sends.slice(first, first + window)) {
      const { state, id: clientMsgId, tried, type: kind, body, attributes } = send;
      if (state === "new" || state === "saving") break;
      if (state === "ready") {
        if (frames.length >= slots) break;
        const oldest = clientMsgId - this.sends[first].id;
        const after = before && clientMsgId - before.id;
        frames.push({ kind, try: tried, clientMsgId, oldest, after, attributes, body });
        send.state = "sent";
      }
      if (isOpen(send)) before = send;
    }
    return frames;
  }
  /** When to try {@link transmit} again. */
  get wakeAt() {
    return this.sends.some(({ state }) => state === "ready") ? this.#pausedUntil : Infinity;
  }
  /** Takes an ERROR that is not final. */
  refused(send, code, retryAfterMs) {
    if (send.state !== "sent") return;
    send.state = "ready";
    send.tried ||= isOutcomeOpen(code);
    const now = Date.now();
    if (now >= this.#pausedUntil) this.#pausedUntil = now + backoff(this.#refusals++, retryAfterMs);
  }
  /**
   * Returns the sends that need higher ids, in their order. That waits for all answers and writes: a send that got its
   * new id earlier, or a new message, would overtake one that is still to be refused.
   */
  requeue() {
    if (!this.isPassed || this.sends.some(({ state }) => state === "sent" || state === "saving")) return;
    this.isPassed = false;
    const moved = this.sends.filter((send) => isOpen(send) && !send.tried);
    this.sends = [...this.sends.filter((send) => !moved.includes(send)), ...moved];
    return moved;
  }
  finish(send, state) {
    send.state = state;
    this.#refusals = 0;
    this.tidy();
  }
  /** Makes everything without an answer ready for a new session. Returns all sends. */
  repeat() {
    this.#pausedUntil = 0;
    for (const send of this.sends) {
      if (send.state !== "sent") continue;
      send.state = "ready";
      send.tried = true;
    }
    return this.sends;
  }
  /** Forgets hidden sends whose slot in the window is free. */
  tidy() {
    const first = this.sends.findIndex(isOpen);
    this.sends = this.sends.filter((send, at) => !send.hidden || first >= 0 && at > first);
  }
};

export {
  isOpen,
  shown,
  Outbox,
  Rounds
};
