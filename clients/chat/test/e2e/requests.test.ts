/** Chats that strangers begin. The stand-in has no requests. */

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { closeWindows, inspect, launch, openWindow } from "../support/browser.ts";
import { click, field, fresh, message, row, say, signUp, startChat } from "../support/people.ts";
import { type Server, startServer } from "../support/server.ts";

const NO_NODE = process.env.THRONG_BIN && !process.env.THRONG_URL ? false : "the test must start the node";

let browser: Browser;
let server: Server;

before(async () => {
  server = await startServer("[channels]\nconsent = true\n");
  browser = await launch();
});

afterEach(() => closeWindows(browser));

after(async () => {
  await browser?.close();
  await server?.stop();
});

async function person(name: string): Promise<Page> {
  const page = await openWindow(browser, server.url);
  await signUp(page, name);
  return page;
}

const requests = (page: Page, count: number) => page.getByRole("button", { name: new RegExp(`^Requests ${count}`) });

scenario("a stranger's chats wait under Requests until they are accepted, declined or blocked", NO_NODE, async () => {
  const [ada, kim, raf] = ["ada", "kim", "raf"].map(fresh) as [string, string, string];
  const [one, two, three] = [await person(ada), await person(kim), await person(raf)];
  await startChat(three, [ada, kim]);
  await say(three, "Night market on Friday");
  await startChat(two, [ada]);
  await say(two, "Our menu is at https://bakery.example/menu");
  await two.getByText("Has not accepted yet").waitFor();

  await requests(one, 2).waitFor();
  assert.equal(await one.title(), "Throng", "requests are not counted");
  await inspect(one, "requests-row");
  await requests(one, 2).click();
  await one.getByRole("link", { name: /Our menu/ }).click();
  await one.getByText(`Let ${kim} write to you?`).waitFor();
  await message(one, "Our menu").waitFor();
  const link = one.getByRole("log").getByRole("link");
  assert.deepEqual([await link.count(), await field(one).count()], [0, 0]);
  await inspect(one, "request");
  await one.setViewportSize({ width: 390, height: 844 });
  await inspect(one, "request-phone");
  await one.setViewportSize({ width: 1440, height: 900 });

  await click(one, "Accept");
  await link.waitFor();
  await row(one, "Our menu").waitFor();
  await two.getByText(`@${ada} · Online`).waitFor();

  await requests(one, 1).click();
  await one.getByRole("link", { name: /Night market/ }).click();
  await click(one, `Block ${raf}`);
  await three.getByRole("log").getByText(`${ada} left`).waitFor();
  await row(one, "Our menu").waitFor();
  assert.equal(await one.getByRole("button", { name: /^Requests/ }).count(), 0);

  await requests(two, 1).click();
  await two.getByRole("navigation", { name: "Requests" }).getByRole("link").click();
  await click(two, "Decline");
  await three.getByRole("log").getByText(`${kim} left`).waitFor();
});
