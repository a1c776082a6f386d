/** The service worker of docs/use/push.md in Chromium. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { chromium } from "playwright-core";
import { CHROMIUM, CHROMIUM_ARGS, serializeNotifications } from "./support/chromium.js";
import { scenario } from "./support/scenario.js";
import { skip } from "./support/throng.js";
import { until, untilIs } from "./support/until.js";

/** The example in the guide that begins with these words. */
function example(start: string): string {
  const texts = [...readFileSync("../../docs/use/push.md", "utf8").matchAll(/```js\n(.*?)```/gs)].map(
    ([, text]) => text!,
  );
  return texts.find((text) => text.startsWith(start))!;
}

scenario("a repeated notification replaces the first one on the device", skip, async () => {
  const worker = `(${serializeNotifications})();\n${example('self.addEventListener("push"')}`;
  const web = createServer(({ url }, answer) => {
    answer.setHeader("content-type", url === "/push-worker.js" ? "text/javascript" : "text/html");
    answer.end(url === "/push-worker.js" ? worker : "<!doctype html><title>Throng</title>");
  });
  await new Promise<void>((resolve) => web.listen(0, "127.0.0.1", resolve));
  const origin = `http://127.0.0.1:${(web.address() as AddressInfo).port}`;
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: CHROMIUM_ARGS });
  try {
    const context = await browser.newContext({ permissions: ["notifications"] });
    await context.addInitScript(serializeNotifications);
    const page = await context.newPage();
    await page.goto(origin);
    const devtools = await context.newCDPSession(page);
    const registrations: string[] = [];
    devtools.on("ServiceWorker.workerRegistrationUpdated", (event) =>
      registrations.push(...event.registrations.map(({ registrationId }) => registrationId)),
    );
    await devtools.send("ServiceWorker.enable");
    await page.evaluate(async () => {
      await navigator.serviceWorker.register("/push-worker.js");
      await navigator.serviceWorker.ready;
    });
    await until(() => registrations.length > 0);
    const deliver = (channel: string, seq: number) =>
      devtools.send("ServiceWorker.deliverPushMessage", {
        origin,
        registrationId: registrations.at(-1)!,
        data: JSON.stringify({ user: "u", channel, seq }),
      });
    const shown = () =>
      page.evaluate(async () => {
        const registration = await navigator.serviceWorker.ready;
        return (await registration.getNotifications()).map(({ data }) => data.channel).sort();
      });
    // A push service may deliver a notification twice, and a newer message of the same channel leads to another one.
    for (const [channel, seq] of [
      ["a", 1],
      ["a", 1],
      ["a", 2],
      ["b", 1],
    ] as const)
      await deliver(channel, seq);
    assert.deepEqual(await untilIs(shown, (channels) => channels.includes("b")), ["a", "b"]);
  } finally {
    await browser.close();
    web.close();
  }
});
