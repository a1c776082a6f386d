import assert from "node:assert/strict";
import { test } from "node:test";

/** A click on a notification cannot be made in a browser under test, so this plays the browser. */
test("a click on a notification shows the message in a window of its account, or in a new one", async () => {
  const listeners = new Map<string, (event: object) => void>();
  const log: string[] = [];
  let windows: object[] = [];
  const globals = {
    addEventListener: (type: string, listener: (event: object) => void) => listeners.set(type, listener),
    clients: { matchAll: async () => windows, openWindow: async (url: string) => log.push(url) },
  };
  Object.assign(globalThis, { self: globals });
  await import("../../src/worker/notifications.ts");
  const click = async () => {
    let done: Promise<void> | undefined;
    const notification = { close: () => log.push("closed"), data: { user: "a", channel: "c", seq: 7 } };
    listeners.get("notificationclick")?.({ notification, waitUntil: (work: Promise<void>) => (done = work) });
    await done;
    return log.splice(0);
  };
  const windowOf = (user: string) => ({
    postMessage: (message: { user: string }, [port]: MessagePort[]) => {
      port?.postMessage(message.user === user ? "mine" : false);
      port?.close(); // Node.js does not exit while a port is open.
    },
    focus: async () => log.push(`focus ${user}`),
  });
  windows = [windowOf("b"), windowOf("a")];
  assert.deepEqual(await click(), ["closed", "focus a"]);
  windows = [windowOf("b")];
  assert.deepEqual(await click(), ["closed", "./?user=a#/chat/c/7"]);
});
