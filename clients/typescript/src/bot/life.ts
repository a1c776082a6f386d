/** Follows the client's state from the start of a bot to its end. */

import type { Client } from "../api.js";
import { failure, mistake, thrown } from "../base/errors.js";
import type { ClientView } from "../client/client.js";
import type { Engine } from "../engine/engine.js";
import type { BotOptions } from "./api.js";
import { OUTAGE_MS } from "./limits.js";

export class Life {
  readonly connected: Promise<void>;
  readonly ended: Promise<void>;
  readonly isStopped = () => this.#isStopped;
  readonly fail = (error: unknown) => this.#end(error);
  /** Calls `onError`, whose own errors end the bot. */
  readonly report: NonNullable<BotOptions["onError"]>;
  #isStopped = false;
  #outage: ReturnType<typeof setTimeout> | undefined;
  #reason = "";
  #end: (error?: unknown) => void = () => {};

  constructor(client: Client, onError: Life["report"], signal: AbortSignal | undefined) {
    this.report = (error, message) => {
      try {
        onError(error, message);
      } catch (error) {
        this.fail(error);
      }
    };
    const engine = (client as ClientView).backend as Engine;
    let connect = () => {};
    this.connected = new Promise((resolve) => (connect = resolve));
    const check = () => {
      const state = client.state.snapshot;
      if (signal?.aborted || engine.isClosed) return this.#end();
      switch (state.status) {
        case "online":
          this.#endOutage();
          return connect();
        case "signed-out":
        case "closed":
          return this.fail(engine.ending);
        case "offline":
          // A server that has worked with this store before is more likely to be down than wrong.
          return state.isMisconfigured && !client.user
            ? this.fail(mistake(state.reason))
            : this.#noteOutage(state.reason);
      }
    };
    const unsubscribe = client.state.subscribe(check);
    signal?.addEventListener("abort", check);
    this.ended = new Promise((resolve, reject) => {
      this.#end = (error) => {
        this.#isStopped = true;
        this.#endOutage();
        unsubscribe();
        signal?.removeEventListener("abort", check);
        if (error) reject(error);
        else resolve();
      };
    });
    check();
  }

  /** Reports an outage once, if it lasts. */
  #noteOutage(reason: string): void {
    this.#reason = reason;
    const report = () => this.report(thrown(failure("offline", `${this.#reason}; trying again`)), undefined);
    this.#outage ??= setTimeout(report, OUTAGE_MS);
  }

  #endOutage(): void {
    clearTimeout(this.#outage);
    this.#outage = undefined;
  }
}
