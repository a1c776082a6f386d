/** The push subscription of an account in this browser, and whether the server can use it. */

import { subscribe, unsubscribe } from "@throng/client/push";
import { sharedLogins, sharedToken } from "@throng/client/worker";
import { SERVER } from "../base/server.ts";
import { read, write } from "../base/storage.ts";
import type { Session } from "./session.ts";

/** `refused`: the push service has refused the latest notification. `ended`: the browser has only a dead endpoint. */
export type Delivery = "on" | "refused" | "ended";

interface State {
  readonly subscribed: boolean;
  readonly refused: boolean;
}

export class Subscription {
  readonly #session: Session;
  readonly #server: Parameters<typeof unsubscribe>[0];
  /** Names the endpoint that the server has got last. */
  readonly #key: string;

  constructor(session: Session) {
    this.#session = session;
    this.#server = { url: SERVER, token: session.accounts.token };
    this.#key = `throng.push.${session.me}`;
  }

  /** Whether the browser still has the subscription, and the server knows of no problem with it. */
  async isIntact(): Promise<boolean> {
    if (!(await ofBrowser())) return false;
    const state = await this.#ofServer();
    return !state || (state.subscribed && !state.refused);
  }

  /** Rejects if the browser or the server has no push messages, or there is no connection. */
  async register(): Promise<Delivery> {
    const worker = await navigator.serviceWorker.ready;
    const sent = read(this.#key);
    const kept = await ofBrowser();
    // The server drops an endpoint that its push service has ended. The browser may not notice that.
    if (sent && kept?.endpoint === sent && (await this.#ofServer())?.subscribed === false) {
      if (!(await this.#replace(worker, kept).catch(() => false))) return "ended";
    }
    await subscribe(worker, this.#server);
    write(this.#key, (await ofBrowser())?.endpoint);
    return (await this.#ofServer())?.refused ? "refused" : "on";
  }

  async end(): Promise<void> {
    this.forget();
    await unsubscribe(this.#server);
  }

  /** The server drops the subscription for another reason than its endpoint. */
  forget(): void {
    write(this.#key, undefined);
  }

  /** Returns false if the browser gives the same endpoint again. */
  async #replace(worker: ServiceWorkerRegistration, dead: PushSubscription): Promise<boolean> {
    const { applicationServerKey } = dead.options;
    await dead.unsubscribe();
    const fresh = await worker.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
    if (fresh.endpoint === dead.endpoint) return false;
    // All accounts of a browser have one subscription.
    for (const user of await sharedLogins()) {
      const token = () => sharedToken(user, SERVER);
      if (user !== this.#session.me) await subscribe(worker, { url: SERVER, token }).catch(() => {});
    }
    return true;
  }

  /** Undefined without a connection, and while a node of version 0.1 leads. */
  #ofServer(): Promise<State | undefined> {
    return this.#session.accounts.request<State>("GET", "/v1/devices/self/push").catch(() => undefined);
  }
}

async function ofBrowser(): Promise<PushSubscription | null> {
  const worker = await navigator.serviceWorker.ready;
  return worker.pushManager.getSubscription().catch(() => null);
}
