/** Requests `/overview` again and again, and keeps the last answer. */

/** The pause between an answer and the next request. Columns of the longer ranges take minutes to fill. */
const pauseMs = (minutes) => (minutes <= 60 ? 2_000 : 10_000);
/** The node waits a second for the others. A busy one needs a few more. */
const TIMEOUT_S = 8;

export class Feed {
  /** The last answer. */
  data = null;
  /** A sentence about the last request if it failed. */
  failure = null;
  #answeredAt = 0;
  #minutes;
  #timer;
  #request;
  #onChange;

  constructor(onChange) {
    this.#onChange = onChange;
  }

  /** Only uses the browser's clock, which may differ from the node's. */
  get ageMs() {
    return Date.now() - this.#answeredAt;
  }

  /** Requests this range from now on. */
  follow(minutes) {
    if (minutes === this.#minutes) return;
    this.#minutes = minutes;
    clearTimeout(this.#timer);
    this.#request?.abort();
    void this.#refresh();
  }

  async #refresh() {
    const { signal } = (this.#request = new AbortController());
    const outcome = await ask(this.#minutes, signal);
    if (signal.aborted) return;
    this.failure = outcome.failure ?? null;
    if (outcome.data) [this.data, this.#answeredAt] = [outcome.data, Date.now()];
    this.#timer = setTimeout(() => this.#refresh(), pauseMs(this.#minutes));
    this.#onChange();
  }
}

async function ask(minutes, cancelled) {
  const signal = AbortSignal.any([cancelled, AbortSignal.timeout(TIMEOUT_S * 1000)]);
  try {
    const response = await fetch(`overview?minutes=${minutes}`, { signal, cache: "no-store" });
    if (response.ok) return { data: await response.json() };
    return { failure: `${location.host} answers with status ${response.status}.` };
  } catch (error) {
    const problems = { TimeoutError: `does not answer within ${TIMEOUT_S} s`, SyntaxError: "sends no JSON" };
    return { failure: `${location.host} ${problems[error.name] ?? "cannot be reached"}.` };
  }
}
