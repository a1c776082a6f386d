/** Finding old messages again: pins, links and dates. The stand-in has none of them. */

import { after, afterEach, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { closeWindows, inspect, launch, openWindow } from "../support/browser.ts";
import { choose, field, fresh, message, row, say, sayLines, signUp, startChat } from "../support/people.ts";
import { type Server, startServer } from "../support/server.ts";

const NO_NODE = (process.env.THRONG_URL ?? process.env.THRONG_BIN) ? false : "there is no node";

let browser: Browser;
let server: Server;

before(async () => {
  server = await startServer();
  browser = await launch();
});

afterEach(() => closeWindows(browser));

after(async () => {
  await browser?.close();
  await server?.stop();
});

scenario("messages are pinned, and found by a link and by their date", NO_NODE, async () => {
  const [ned, ona] = ["ned", "ona"].map(fresh) as [string, string];
  const one = await openWindow(browser, server.url, { permissions: ["clipboard-read", "clipboard-write"] });
  const two = await openWindow(browser, server.url);
  await signUp(one, ned);
  await signUp(two, ona);
  await startChat(one, [ona]);
  await say(one, "the address is 5 Harbour Street");
  await row(two, ned).click();
  await one.getByRole("img", { name: /Stored|Delivered/ }).waitFor();
  await choose(one, "the address is", "Pin");
  await choose(one, "the address is", "Unpin");
  await message(one, "unpinned a message").waitFor();
  await choose(one, "the address is", "Pin");
  await choose(one, "the address is", "Copy link");
  const link = await one.evaluate(() => navigator.clipboard.readText());
  await two.getByRole("log").getByRole("img", { name: "Pinned" }).waitFor();
  await inspect(two, "pinned");
  await sayLines(one, 40);

  await two.getByRole("button", { name: "1 pinned the address is" }).click();
  const pins = two.getByRole("complementary", { name: "Pinned messages" });
  await pins.getByText("the address is").waitFor();
  await inspect(two, "pins");
  await pins.getByRole("button", { name: "the address is" }).click();
  await focused(two, "the address is").waitFor();
  await pins.getByRole("button", { name: "Unpin" }).click();
  await pins.getByText("Pin a message from its menu").waitFor();
  await pins.getByRole("button", { name: "Close" }).click();

  await say(one, link);
  await field(two).press("Escape");
  await two.getByRole("log").getByRole("link", { name: link }).click();
  await focused(two, "the address is").waitFor();
  await field(two).press("Escape");
  await message(two, "line 40").waitFor();
  await two.getByRole("button", { name: "Chat options" }).click();
  await two.getByRole("button", { name: "Go to a date" }).click();
  await inspect(two, "date");
  await two.getByRole("button", { name: "Go", exact: true }).click();
  await two.locator("[data-seq]:focus").waitFor();
});

function focused(page: Page, text: string) {
  return page.locator("[data-seq]:focus").getByText(text);
}
