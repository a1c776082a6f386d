/** Shows a notification for each push message, and opens its message on a click. */

import type { UserId } from "@throng/client";
import { isLoginShared } from "@throng/client/worker";
import { spelledOut } from "../base/gist.ts";
import { deleteNames, readNames } from "../base/names.ts";
import { deletePhotos } from "../base/photos.ts";
import { type Asked, type Opened, type Push, tagOf } from "../base/push-messages.ts";
import { describe, type Words } from "./describe.ts";

declare const self: ServiceWorkerGlobalScope;

/** Time in which a window answers. Browsers stop the scripts of some windows. */
const ANSWER_MS = 1_000;
/** How long a notification waits for its text. */
const TEXT_MS = 3_000;

/**
 * The push messages in progress, by tag. A late text must not replace a newer one, or bring back one that was closed.
 */
const due = new Map<string, Push>();

self.addEventListener("push", (event) => {
  if (event.data) event.waitUntil(notify(event.data.json() as Push));
});

self.addEventListener("notificationclose", ({ notification }) => closed(notification));

self.addEventListener("notificationclick", (event) => {
  closed(event.notification);
  event.notification.close();
  event.waitUntil(open(event.notification.data as Push));
});

function closed({ tag, data }: Notification): void {
  if (due.get(tag)?.seq === (data as Push).seq) due.delete(tag);
}

/** Shows "New message" if the text takes long, and replaces that when the text arrives. */
async function notify(push: Push): Promise<void> {
  const { user, channel, seq } = push;
  const tag = tagOf(push);
  due.set(tag, push);
  const [names, wasShared] = await Promise.all([readNames(user), isShared(user)]);
  const plain = { title: names.titles[channel] ?? "Throng", body: "New message", seq };
  const show = async (words: Words, renotify: boolean) => {
    const seen = await Promise.all((await windows()).map((window) => ask(window, { ...push, type: "asked" })));
    // The login may have ended in the meantime. Browsers demand a notification for every push message.
    const hasEnded = wasShared && !(await isShared(user));
    if (hasEnded) await Promise.all([deleteNames(user), deletePhotos(user)]);
    if (seen.includes("seen") || due.get(tag) !== push) return;
    const { title, body, seq } = hasEnded ? { ...plain, title: "Throng" } : words;
    // Without `renotify`, a notification that replaces an unread one of its chat appears without a sound or a banner.
    const options = { body, tag, renotify, icon: "icon.png", data: { user, channel, seq } };
    await self.registration.showNotification(title, options);
  };
  const withEmoji = async (words: Words) => ({ ...words, body: await spelledOut(words.body) });
  const fetched = wasShared ? describe(push, names).then(withEmoji, () => plain) : plain;
  const first = await Promise.race([fetched, new Promise<Words>((resolve) => setTimeout(resolve, TEXT_MS, plain))]);
  await show(first, true);
  if ((await fetched) !== first) await show(await fetched, false);
  if (due.get(tag) === push) due.delete(tag);
}

const isShared = (user: UserId) => isLoginShared(user).catch(() => false);

async function open({ user, channel, seq }: Push): Promise<void> {
  for (const window of await windows()) {
    if ((await ask(window, { type: "opened", user, channel, seq })) !== "mine") continue;
    await window.focus();
    return;
  }
  await self.clients.openWindow(`./?user=${user}#/chat/${channel}/${seq}`);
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
