/** Two people with three devices on three real nodes, while things go wrong. */

import assert from "node:assert/strict";
import { after, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { untilIs } from "../../../typescript/test/support/until.ts";
import type { Balancer } from "../support/balancer.ts";
import { launch, openWindow } from "../support/browser.ts";
import { Cluster, THRONG } from "../support/cluster.ts";

const NAMES = ["alice", "bob"];

let browser: Browser;
let cluster: Cluster;

before(async () => {
  if (!THRONG) return;
  [cluster, browser] = await Promise.all([Cluster.start(), launch()]);
});

after(async () => {
  await browser?.close();
  await cluster?.stop();
});

scenario("three devices show the same chat after failures", THRONG ? false : "THRONG_BIN is not set", async () => {
  assert.equal(cluster.nodes.length, 3);
  const [laptop, laptopBalancer] = await device("alice", 0);
  const [phone, phoneBalancer] = await device("alice", 1);
  const [bob] = await device("bob", 2);

  // The phone is offline while 50 messages arrive, and bob's node dies in the middle.
  await bob.goto(`${new URL(bob.url()).origin}/#/new`);
  await bob.getByRole("combobox").fill("alice");
  await bob.getByRole("combobox").press("Enter");
  await bob.getByRole("button", { name: "Remove alice" }).waitFor();
  await bob.getByRole("combobox").press("Enter");
  await bob.getByRole("textbox", { name: "Write to alice" }).waitFor();
  await write(bob, "message 1");
  for (const page of [laptop, phone]) await badge(page, "1 new");
  phoneBalancer.shut();
  for (let number = 2; number <= 51; number += 1) {
    if (number === 25) process.kill(cluster.nodes[2]?.pid ?? 0, "SIGKILL");
    await write(bob, `message ${number}`);
  }
  await badge(laptop, "51 new");
  await reconnect(phone, phoneBalancer);
  await badge(phone, "51 new");

  // The laptop writes without a connection, and its page is loaded again before the messages are sent.
  await row(laptop).click();
  await log(laptop).getByText("51 new messages").waitFor();
  await laptop.getByRole("button", { name: "new messages" }).click();
  for (const page of [laptop, phone]) await badge(page, "");
  laptopBalancer.shut();
  for (let number = 1; number <= 3; number += 1) await write(laptop, `answer ${number}`);
  await untilIs(
    () => unsentOnDisk(laptop),
    (count) => count === 3,
  );
  await laptop.reload();
  await log(laptop).getByText("answer 3").waitFor();
  await reconnect(laptop, laptopBalancer);

  await badge(phone, "");
  await row(phone).click();
  const expected = [
    ...Array.from({ length: 51 }, (_, at) => `message ${at + 1}`),
    ...Array.from({ length: 3 }, (_, at) => `answer ${at + 1}`),
  ].join();
  for (const page of [laptop, phone, bob]) {
    await untilIs(
      () => texts(page),
      (texts) => texts === expected,
    );
    await log(page)
      .getByText(/^(Waiting|Sending)$/)
      .first()
      .waitFor({ state: "detached" });
    await badge(page, "");
  }
});

async function device(name: string, node: number): Promise<[Page, Balancer]> {
  const page = await openWindow(browser, "about:blank");
  return [page, await cluster.logIn(page, name, node, NAMES)];
}

/** The network is back. Without this event, the app tries again within a minute. */
async function reconnect(page: Page, balancer: Balancer): Promise<void> {
  balancer.isOpen = true;
  await page.evaluate(() => dispatchEvent(new Event("online")));
}

async function write(page: Page, text: string): Promise<void> {
  await page.keyboard.insertText(text);
  await page.keyboard.press("Enter");
}

/** Waits until the list of chats shows this number of new messages. */
async function badge(page: Page, expected: string): Promise<void> {
  const read = async () => (await row(page).locator(".n").allTextContents()).join();
  await untilIs(read, (shown) => shown === expected);
}

/** All messages that the page shows. Scrolling to the top loads older ones. */
function texts(page: Page): Promise<string> {
  return log(page).evaluate((box) => {
    box.scrollTop = 0;
    return [...box.querySelectorAll(".say p")].map(({ textContent }) => textContent).join();
  });
}

function unsentOnDisk(page: Page): Promise<number> {
  return page.evaluate(async () => {
    const { name = "" } = (await indexedDB.databases()).find(({ name }) => !name?.includes("uploads")) ?? {};
    const opening = indexedDB.open(name);
    await new Promise((resolve) => opening.addEventListener("success", resolve));
    const keys = opening.result.transaction("records").objectStore("records").getAllKeys();
    await new Promise((resolve) => keys.addEventListener("success", resolve));
    opening.result.close();
    return keys.result.filter((key) => String(key).startsWith("s/")).length;
  });
}

/** The only chat. */
function row(page: Page) {
  return page.locator("a.row");
}

function log(page: Page) {
  return page.getByRole("log");
}
