/** Registers a new subscription when the browser has ended or replaced one while no page is open. */

import { subscribe } from "@throng/client/push";
import { sharedLogins, sharedToken } from "@throng/client/worker";

declare const self: ServiceWorkerGlobalScope;

self.addEventListener("pushsubscriptionchange", (event) => (event as ExtendableEvent).waitUntil(renew()));

/** An account shares its login while its notifications are on. After a failure, the next page subscribes. */
async function renew(): Promise<void> {
  const url = self.registration.scope;
  for (const user of await sharedLogins()) {
    await subscribe(self.registration, { url, token: () => sharedToken(user, url) }).catch(() => {});
  }
}
