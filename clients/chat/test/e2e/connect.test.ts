/** The app on three real nodes: in a network that blocks WebSockets, and when the node that served it dies. */

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import { Accounts, connect, devices } from "@throng/client";
import type { Browser, Page } from "playwright-core";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { until, untilIs } from "../../../typescript/test/support/until.ts";
import { Balancer } from "../support/balancer.ts";
import { closeWindows, launch, openWindow } from "../support/browser.ts";
import { Cluster, THRONG } from "../support/cluster.ts";
import { field, fresh, message, PASSWORD, row, say, signUp, startChat } from "../support/people.ts";

const NO_PROGRAM = THRONG ? false : "THRONG_BIN is not set";

let browser: Browser;
let cluster: Cluster;
const balancers: Balancer[] = [];

before(async () => {
  if (THRONG) [cluster, browser] = await Promise.all([Cluster.start(), launch()]);
});

afterEach(() => browser && closeWindows(browser));

after(async () => {
  await browser?.close();
  for (const balancer of balancers) balancer.close();
  await cluster?.stop();
});

scenario("the app works over polls on any gateway, and returns to its WebSocket", NO_PROGRAM, async () => {
  const [ann, ben] = [fresh("ann"), fresh("ben")];
  const [one, refusing] = await behindProxy(ann, "refuse");
  const [other, hanging] = await behindProxy(ben, "hang");
  await startChat(one, [ben]);
  await say(one, "line 1");
  await row(other, ann).getByText("1 new").waitFor();
  await row(other, ann).click();
  await one.getByRole("img", { name: /^Read/ }).waitFor();
  await one.getByText(`@${ben} · Online`).waitFor();
  await field(other).pressSequentially("line");
  await one.locator(".composer").getByText("is typing").waitFor();
  await say(other, "line 2");
  await message(one, "line 2").waitFor();
  assert.deepEqual([refusing.polled.size, hanging.polled.size], [3, 3]);

  // A second tab uses the poll of the first one.
  const [tab] = await Promise.all([one.waitForEvent("popup"), one.evaluate(() => void open(location.href))]);
  await say(tab, "line 3");
  await message(other, "line 3").waitFor();
  await until(() => refusing.polls.size === 1);
  await tab.close();

  // Messages travel in both directions during the return.
  refusing.upgrades = "pass";
  for (let number = 4; number < 10; number += 2) {
    if (number === 6) await one.evaluate(() => dispatchEvent(new Event("online")));
    await say(one, `line ${number}`);
    await message(other, `line ${number}`).waitFor();
    await say(other, `line ${number + 1}`);
    await message(one, `line ${number + 1}`).waitFor();
  }
  await until(() => refusing.sockets.size === 1 && !refusing.polls.size);
  const expected = Array.from({ length: 9 }, (_, at) => `line ${at + 1}`);
  for (const page of [one, other]) {
    assert.deepEqual(await page.getByRole("log").locator(".say p").allTextContents(), expected);
  }

  // Another device ends the login of the one that still polls.
  const accounts = new Accounts({ url: hanging.url });
  await accounts.login(ben, PASSWORD);
  const polling = (await devices(accounts).list()).find(({ isCurrent }) => !isCurrent);
  await devices(accounts).logout(polling?.id ?? "", PASSWORD);
  await other.getByText("You were logged out.").waitFor();
  await until(() => !hanging.polls.size);
});

scenario("the app uses WebTransport within its content security policy", NO_PROGRAM, async () => {
  const page = await openWindow(browser, `http://localhost:${cluster.nodes[0]?.port}`);
  await signUp(page, fresh("eve"));
  const metrics = () =>
    Promise.all(cluster.nodes.map(async ({ ops }) => (await fetch(`http://${ops}/metrics`)).text()));
  await untilIs(async () => /transport="webtransport"} 1/.test((await metrics()).join()), Boolean);
});

scenario("a client with one URL, and the app, outlive the gateway at that URL", NO_PROGRAM, async () => {
  const ports: number[] = [];
  class Noted extends WebSocket {
    constructor(url: string, protocol: string) {
      super(url, protocol);
      this.addEventListener("message", () => ports.push(Number(new URL(url).port)));
    }
  }
  const start = (accounts: Accounts, url: string) => connect({ url, token: accounts.token, webSocket: Noted });
  // Discovery chooses at random. Find an account whose session is at the gateway that it was given.
  for (let number = 0; number < 40; number += 1) {
    const { port, pid } = cluster.nodes[number % 3] ?? assert.fail();
    const url = `http://127.0.0.1:${port}`;
    const accounts = new Accounts({ url });
    const { profile } = await accounts.signUp(fresh(`cem${number}`), PASSWORD);
    const client = start(accounts, url);
    try {
      const notes = await client.open(profile.id);
      if (ports.at(-1) !== port) continue;
      const page = await openWindow(browser, url);
      await signUp(page, fresh("dan"));
      await startChat(page, [profile.name]);
      process.kill(pid, "SIGKILL");
      assert.equal((await notes.send("still here")).outcome, "stored");
      assert.notEqual(ports.at(-1), port);
      await accounts.refresh();
      await say(page, "so am I");
      await until(() => client.channels.snapshot.some(({ last }) => last?.text === "so am I"));
      return;
    } finally {
      await client.close();
    }
  }
  assert.fail("discovery never chose the given gateway");
});

/** Signs up behind a proxy that sends each request to another node. */
async function behindProxy(name: string, upgrades: Balancer["upgrades"]): Promise<[Page, Balancer]> {
  const balancer = await Balancer.open(
    cluster.nodes.map(({ port }) => port),
    { isSpread: true },
  );
  balancers.push(balancer);
  balancer.upgrades = upgrades;
  const page = await openWindow(browser, balancer.url);
  await signUp(page, name);
  return [page, balancer];
}
