/**
 * Opens the page, saves a picture of its first three questions, and prints its headline and its reason as JSON.
 * `./x chaos slow` uses this.
 *
 * usage: npm run photograph -- URL FILE.png
 */

import type { APIResponse } from "playwright-core";
import { launch, openWindow } from "../../../clients/chat/test/support/browser.ts";

const [url = "", path = ""] = process.argv.slice(2);
// Text without coloured edges makes a much smaller file.
const browser = await launch("--disable-lcd-text");
try {
  const page = await openWindow(browser, "about:blank", { viewport: { width: 1280, height: 1000 } });
  // The node's first answer is repeated, so that the text and the picture show the same moment.
  let first: Promise<APIResponse> | undefined;
  await page.route("**/overview?*", async (route) => route.fulfill({ response: await (first ??= route.fetch()) }));
  await page.goto(url);
  await page.locator("#verdict b").waitFor();
  const height = await page.locator("#who").evaluate((section: HTMLElement) => section.offsetTop);
  await page.screenshot({ path, fullPage: true, clip: { x: 0, y: 0, width: 1280, height } });
  await page.unrouteAll({ behavior: "ignoreErrors" });
  const [headline, reason] = await page.locator("#verdict, #reason").allInnerTexts();
  console.log(JSON.stringify({ headline, reason }));
} finally {
  await browser.close();
}
