/** Shows a notification for each push message, and opens its chat on a click. */

import { readNames } from "../names.ts";
import { type Asked, type Opened, type Push } from "../push-messages.ts";

declare const self: ServiceWorkerGlobalScope;

/** Time in which a window answers. Browsers stop the scripts of some windows. */
const ANSWER_MS = 1_000;

self.addEventListener("push", (event) => {
  if (event.data) event.waitUntil(notify(event.data.json() as Push));
});

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(open(event.notification.data as Push));
});

async function notify({ user, channel }: Push): Promise<void> {
  const seen = await Promise.all((await windows()).map((window) => ask(window, { type: "asked", user, channel })));
  if (seen.includes("seen")) return;
  const { titles } = await readNames(user);
  const options = { tag: channel, icon: "icon.png", data: { user, channel } };
  await self.registration.showNotification(titles[channel] ?? "Throng", { body: "New message", ...options });
}

async function open({ user, channel }: Push): Promise<void> {
  for (const window of await windows()) {
    if ((await ask(window, { type: "opened", user, channel })) !== "mine") continue;
    await window.focus();
    return;
  }
  await self.clients.openWindow(`./?user=${user}#/chat/${channel}`);
}

const windows = () => self.clients.matchAll({ type: "window", includeUncontrolled: true });

/** Returns the answer of a window, or undefined if there is none. */
function ask(window: Client, message: Asked | Opened): Promise<unknown> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data);
    setTimeout(resolve, ANSWER_MS);
    window.postMessage(message, [port2]);
  });
}
