/** Notifications through the browser's push service while the user is away on all devices (docs/use/push.md). */

import type { ConnectOptions } from "./api.js";
import { request } from "./base/http.js";
import type { PushKey } from "./openapi.js";

const SUBSCRIPTION = "/v1/devices/self/push";

/**
 * Sends the device's notifications to a service worker, as `push` events whose data is the JSON
 * `{ user, channel, seq }`. Call it at every start of the page: push services end subscriptions now and then.
 *
 * Takes `token` and `url` as `connect` does. Rejects with a ThrongError, `unavailable` if the server sends no
 * notifications, or with the browser's error: `NotAllowedError` without permission, `AbortError` without a push
 * service.
 */
export async function subscribe(
  worker: ServiceWorkerRegistration,
  { token, url }: Pick<ConnectOptions, "token" | "url">,
): Promise<void> {
  const { public_key: applicationServerKey } = await request<PushKey>(url, "GET", "/v1/push");
  const ask = () => worker.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  const subscription = await ask().catch(async (error) => {
    if (error.name !== "InvalidStateError") throw error;
    // The subscription is for an earlier key of the server.
    await (await worker.pushManager.getSubscription())?.unsubscribe();
    return ask();
  });
  await request(url, "PUT", SUBSCRIPTION, subscription.toJSON(), await token({ refused: false }));
}

/** Ends the notifications of this device. Logging out does the same. */
export async function unsubscribe({ token, url }: Pick<ConnectOptions, "token" | "url">): Promise<void> {
  await request(url, "DELETE", SUBSCRIPTION, undefined, await token({ refused: false }));
}
