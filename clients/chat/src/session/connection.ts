/** Runs `model/connection.ts` on the clock of the page. */

import type { Client } from "@throng/client";
import { Value } from "../base/value.ts";
import { type Phase, phase } from "../model/connection.ts";

export class Connection extends Value<Phase> {
  readonly #client: Client;
  #online = true;
  #since = Date.now();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(client: Client) {
    super({ type: "online" });
    this.#client = client;
    client.state.subscribe(() => this.#update());
    this.#update();
  }

  #update(): void {
    const state = this.#client.state.snapshot;
    const online = state.status === "online";
    const now = Date.now();
    if (online !== this.#online) this.#since = now;
    this.#online = online;
    const [next, changesAt] = phase(this.snapshot, state, { now, since: this.#since, network: navigator.onLine });
    clearTimeout(this.#timer);
    if (changesAt !== undefined) this.#timer = setTimeout(() => this.#update(), changesAt - now + 1);
    if (JSON.stringify(next) !== JSON.stringify(this.snapshot)) this.set(next);
  }
}
