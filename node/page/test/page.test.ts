/** The page of a real cluster of three nodes under load. The scenarios share one window; the last ones kill nodes. */

import assert from "node:assert/strict";
import type { ChildProcess } from "node:child_process";
import { after, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { inspect, launch, openWindow } from "../../../clients/chat/test/support/browser.ts";
import { Cluster, THRONG } from "../../../clients/chat/test/support/cluster.ts";
import { scenario } from "../../../clients/typescript/test/support/scenario.ts";
import { untilIs } from "../../../clients/typescript/test/support/until.ts";
import { LOADGEN, measure, send, type Measured } from "./traffic.ts";

const SKIP = THRONG && LOADGEN ? false : "THRONG_BIN or THRONG_LOADGEN_BIN is not set";
const ANSWERS = "#verdict, #stage-answer, #node-answer, #who-answer, #room-answer";

let browser: Browser;
let cluster: Cluster;
let generator: ChildProcess;
let measured: Measured;
let page: Page;
let origin: string;

before(async () => {
  if (SKIP) return;
  process.env.THRONG_PROBES = "false"; // the scenarios count sessions
  // The load generator needs a cluster without limits.
  [cluster, browser] = await Promise.all([Cluster.start(undefined, process.env), launch()]);
  generator = send(cluster, ["--pairs", "6", "--rate", "20", "--duration", "600s"]);
  measured = await measure(cluster);
  origin = `http://${cluster.nodes[0]?.ops}`;
  page = await openWindow(browser, `${origin}/#last=5`);
});

after(async () => {
  generator?.kill("SIGKILL");
  await browser?.close();
  await cluster?.stop();
});

/** Waits until the text of an element matches. */
async function shows(selector: string, expected: RegExp, window = page): Promise<void> {
  const read = async () => (await window.locator(selector).allInnerTexts()).join(" ").replace(/\s+/g, " ");
  await untilIs(read, (text) => expected.test(text));
}

/** The numbers in the cells of a row. A dash is NaN. */
async function numbers(row: string): Promise<number[]> {
  const texts = await page.locator(`${row} td data`).allInnerTexts();
  return texts.map((text) => Number.parseFloat(text.replaceAll(",", "")));
}

async function drop(name: string, content: string): Promise<void> {
  await page.evaluate(([name, content]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, [name, content] as const);
}

scenario("the page answers all five questions with figures of the cluster", SKIP, async () => {
  await shows("#figures", /Sessions 12\b/);
  await shows("#closes", /\b20\b/);
  // The nodes share the disk of the machine, which may be nearly full.
  await shows("#verdict", /^(OK|Slow) \w|^Degraded The disk of node \d is \d+ % full/);
  await shows("#cluster", /3 nodes/);
  assert.equal((await page.locator(ANSWERS).allInnerTexts()).filter(Boolean).length, 5);
  for (const stage of ["message", "link", "local_sync"]) {
    await untilIs(() => numbers(`tr[data-stage=${stage}]`), ([p50 = 0, p90 = 0]) => p50 > 0 && p90 >= p50);
  }
  const isPainted = (canvas: HTMLCanvasElement) =>
    canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean);
  assert.ok(await page.locator("#heat").evaluate(isPainted));
  await shows("#was-row", /Yesterday: not known yet/);
  await shows("#nodes", /Node 1.*Node 2.*Node 3/);
  await untilIs(() => page.locator("#shards [role=img]").count(), (shards) => shards === 64);
  await shows("#zones", /Without node 1 .*Without node 3/);
  await shows("#disks", /Node 3 [\d.]+ \wB free/);
  await shows("#bytes", /12 sessions × [\d,]+ bytes/);
  await inspect(page, "ops");
});

scenario("the page loads everything from its node", SKIP, async () => {
  const loaded = await page.evaluate(() =>
    performance.getEntriesByType("resource").map((entry) => entry.toJSON() as { name: string; responseStatus: number }),
  );
  assert.ok(loaded.length > 3);
  assert.deepEqual(loaded.filter(({ name }) => !name.startsWith(origin)), []);
  // A request for data may time out on a busy machine.
  assert.deepEqual(loaded.filter(({ name, responseStatus }) => !name.includes("/overview") && responseStatus !== 200), []);
});

scenario("a dropped log shows the percentiles of the load generator's report", SKIP, async () => {
  await drop("run.hlog", measured.hlog);
  await shows("#file-row", /run\.hlog/);
  const shown = await numbers("#file-row");
  ["p50_ms", "p90_ms", "p99_ms"].forEach((name, index) => {
    const [seen = NaN, reported = NaN] = [shown[index], measured.ack[name]];
    const rounding = reported < 9.95 ? 0.05 : 0.5;
    assert.ok(Math.abs(seen - reported) <= rounding + reported / 500, `${name}: ${seen} instead of ${reported}`);
  });
  assert.equal(shown[3], NaN, "400 messages have no p99.9");

  await drop("notes.txt", "no histograms");
  await shows("#file-row", /notes\.txt is not an HdrHistogram log/);
  await drop("cut.hlog", measured.hlog.replace(/(HISTF.{40}).*/, "$1"));
  await shows("#file-row", /cut\.hlog has a damaged histogram/);
  await drop("run.hlog", measured.hlog);
});

scenario("new data keeps selection, focus and scroll position, and a link shows the selection", SKIP, async () => {
  await page.getByRole("button", { name: "Quorum", exact: true }).click();
  await shows("#heat-title", /Quorum/);
  await page.locator("#heat").focus();
  await page.keyboard.press("Shift+ArrowLeft");
  await shows("#slowest", /Selected messages \d\d:\d\d:\d\d to/);
  assert.match(page.url(), /#last=5&stage=quorum&from=20\d\d-.*Z&to=20\d\d-.*Z&took=[\d.]+-[\d.]+$/);

  await page.locator("#disks data").last().focus();
  const state = () =>
    page.evaluate(() => ({
      hash: location.hash,
      title: document.querySelector("#slowest h3")?.textContent,
      isFocused: document.activeElement?.matches("#disks tr:last-child data"),
      isScrolled: scrollY > 100,
    }));
  const before = await state();
  assert.ok(before.isFocused && before.isScrolled);
  const time = async () => (await page.locator("#age").innerText()).slice(0, 8);
  const old = await time();
  await untilIs(time, (now) => now !== old);
  assert.deepEqual(await state(), before);

  await page.reload();
  await shows("#slowest h3", new RegExp(before.title ?? ""));
  await page.keyboard.press("Escape");
  await page.locator("#brush").waitFor({ state: "hidden" });
  await page.getByRole("button", { name: "Whole message" }).click();
});

scenario("foreign text stays text, and other objectives, gateways and drains are shown on a phone", SKIP, async () => {
  const text = `<img src=x>"'&`;
  const ask = async () => (await fetch(`${origin}/overview?minutes=15`)).json();
  const answers = (node: { silent: unknown }) => !node.silent;
  const data = await untilIs(ask, ({ nodes }) => nodes.length === 3 && nodes.every(answers));
  const drain = { since_unix_ms: data.unix_ms, moved: 30, of: 90, rate: 2 };
  data.objective = { ms: 250, share: 0.9995 };
  data.nodes.push({ ...data.nodes[0], id: 4711, zone: text, disk: null, sync_ms: null });
  data.nodes[1].drain = drain;
  data.nodes[0].yesterday = data.figures.latencies;
  data.diagnosis.headline = text;
  data.events = [{ unix_ms: data.unix_ms, text }];
  data.closes = [{ code: text, number: 1, count: 1, yesterday: 0 }];
  data.closed = [{ unix_ms: data.unix_ms, code: text, user: text, node: 4711, detail: text }];

  const phone = await openWindow(browser, "about:blank", { viewport: { width: 375, height: 700 } });
  await phone.route("**/overview?*", (route) => route.fulfill({ json: data }));
  await phone.goto(origin);
  for (const part of ["#verdict", "#events", "#nodes", "#closes", "#closed"]) {
    await shows(part, new RegExp(text), phone);
  }
  assert.equal(await phone.locator("img").count(), 0);
  assert.equal(await phone.locator("#closes button").getAttribute("data-code"), text);
  await shows("#figures", /Within 250 ms.*objective 99\.95 %/, phone);
  await shows("#nodes", /Node 4711 .*gateway/, phone);
  await shows("#now", /Draining node 2 .*30 s left 30 of 90 moved/, phone);
  await shows("#was-row", /^ ?Yesterday \d/, phone);
  assert.doesNotMatch(await phone.locator("main").innerText(), /NaN|undefined|null/);
  assert.ok(await phone.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "no sideways scrolling");
  await inspect(phone, "ops-phone");
  await phone.context().close();
});

scenario("an incident is listed, and its time shows its cause and labels probes", SKIP, async () => {
  const data = await (await fetch(`${origin}/overview?minutes=15`)).json();
  const incident = (minutesAgo: number, headline: string) => ({
    ...{ began_unix_ms: data.unix_ms - minutesAgo * 60_000, ended_unix_ms: data.unix_ms - minutesAgo * 60_000 + 3000 },
    ...{ level: "slow", headline, reason: "It did not run.", stages: ["decode"], node: 2, cause: "paused" },
    ...{ is_ongoing: false, judged_unix_ms: data.unix_ms, messages: 1000, late: 250, refused: 0, slowest_ms: 3000 },
  });
  data.incidents = [1, 2, 3, 4].map((minutes) => ({ ...incident(minutes, "Apply on node 3"), node: 3 }));
  data.incidents.push(incident(10, "Node 2 was paused"));
  const ms = [3000, ...Array(9).fill(0)];
  data.probes = [{ unix_ms: data.incidents[4].ended_unix_ms, gateway: 2, leader: 3, weight: 1, ms }];

  const window = await openWindow(browser, "about:blank");
  await window.route("**/overview?*", (route) => route.fulfill({ json: data }));
  await window.goto(origin);
  await window.getByRole("button", { name: "Show 1 more" }).click();
  await shows("#incidents", /Slow: Node 2 was paused 2 paused 25\.0 % [\d :-]+ 3 s/, window);
  await window.getByRole("link", { name: "Node 2 was paused" }).click();
  await shows("#slowest", /Slow: Node 2 was paused It did not run\..* probe node 2/, window);
  await shows("#stage-answer, #node-answer", /^Read and decode Node 2$/, window);
  await window.locator("#verdict").hover();
  await window.locator("#tip").waitFor({ state: "hidden" });
  await inspect(window, "ops-incident");
  await window.context().close();
});

scenario("the page is readable with two of three nodes dead", SKIP, async () => {
  for (const { pid } of cluster.nodes.slice(1)) process.kill(pid, "SIGKILL");
  await page.reload();
  await shows("#verdict", /^Down/);
  await shows("#node-answer", /Nodes 2 and 3/);
  await shows("#who-answer", /Everyone who sends/);
  await shows("#nodes", /Node 2 silent.*Node 3 silent/);
  await shows("#figures", /1 of 3 nodes/);
  assert.equal((await page.locator(ANSWERS).allInnerTexts()).filter(Boolean).length, 5);
  assert.ok(((await numbers("tr[data-stage=message]"))[0] ?? 0) > 0, "the history is still there");
  const runbook = await page.locator("#now a").first().evaluate((link: HTMLAnchorElement) => link.href);
  assert.equal((await fetch(runbook)).status, 200);
  await inspect(page, "ops-down");
});

scenario("the page reports the age of its figures when its own node is dead", SKIP, async () => {
  process.kill(cluster.nodes[0]?.pid ?? NaN, "SIGKILL");
  await shows("#verdict", /^Unknown Node 1 no longer updates this page/);
  await shows("#reason", /cannot be reached\. Everything below is \d+ s old; the headline was “Down/);
  await shows("#nodes", /Node 1/);
});
