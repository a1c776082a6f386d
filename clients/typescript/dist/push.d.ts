/** Notifications through the browser's push service while the user is away on all devices (docs/use/push.md). */
import type { ConnectOptions } from "./api.js";
/**
 * Sends the device's notifications to a service worker, as `push` events whose data is the JSON
 * `{ user, channel, seq }`. Call it at every start of the page: push services end subscriptions now and then.
 *
 * Takes `token` and `url` as `connect` does. Rejects with a ThrongError, `unavailable` if the server sends no
 * notifications, or with the browser's error: `NotAllowedError` without permission, `AbortError` without a push service.
 */
export declare function subscribe(worker: ServiceWorkerRegistration, { token, url }: Pick<ConnectOptions, "token" | "url">): Promise<void>;
/** Ends the notifications of this device. Logging out does the same. */
export declare function unsubscribe({ token, url }: Pick<ConnectOptions, "token" | "url">): Promise<void>;
