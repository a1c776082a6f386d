/**
 * The pictures in the README, of the app as it is now. `npm run pictures` writes them there; CI writes them into a
 * temporary folder, so that the command keeps working.
 */

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before } from "node:test";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { userOf } from "../../../typescript/test/support/server.ts";
import { launch, openWindow } from "../support/browser.ts";
import { readAll, stage, type Scene } from "../support/scene.ts";

const temporary = process.env.THRONG_PICTURES ? undefined : mkdtempSync(join(tmpdir(), "throng-pictures-"));
const folder = process.env.THRONG_PICTURES ?? temporary ?? "";
const MINUTE = 60_000;
/** Where it is the afternoon now. The signs of these names are the other way round. */
const hours = ((28 - new Date().getUTCHours()) % 24) - 12;
const timezoneId = `Etc/GMT${hours > 0 ? "-" : "+"}${Math.abs(hours)}`;

let browser: Browser;
let scene: Scene;

before(async () => {
  browser = await launch();
  scene = await stage();
  evening(scene);
});

after(async () => {
  await browser?.close();
  scene?.server.close();
  if (temporary) rmSync(temporary, { recursive: true });
});

scenario("the README shows the app in light, in dark and on a phone", false, async () => {
  const wide = await open({ viewport: { width: 1280, height: 800 } });
  await wide.getByRole("img", { name: "Read by" }).first().waitFor();
  await take(wide, "chat-light", "light");
  await take(wide, "chat-dark", "dark");
  const phone = await open({ viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true });
  await take(phone, "chat-phone", "light");
});

/** The evening before an event, with a name, a topic, reactions and a mention. */
function evening({ server, demo, say }: Scene): void {
  const groups = [...server.channels.values()].filter((channel) => channel.class === "group");
  for (const [at, name] of ["Choir", "Office", "Demo night"].entries()) {
    if (groups[at]) groups[at].settings = new Map([[1, Buffer.from(name)]]);
  }
  const member = (name: string) => demo.members.indexOf(userOf(name)) + 1;
  const plan = demo.events.findLast(({ body }) => Buffer.from(body).toString().startsWith("Good idea"))?.seq ?? 0;
  for (const name of ["bob", "alice"]) {
    const target = new Map([[1, Uint8Array.of(plan)]]);
    server.store(demo, { kind: 5, sender: member(name), body: Buffer.from("\x01👍"), attributes: target });
  }
  for (const channel of server.channels.values()) readAll(channel);
  say(demo, "bob", "The projector works, I tried it. Who opens the door?", 12 * MINUTE);
  const call = Buffer.from("@alice can you let people in at half past five? My train gets in at six.");
  const attributes = new Map([[4, Uint8Array.of(member("alice"))]]);
  server.store(demo, { kind: 0, sender: member("carol"), body: call, attributes, ts: Date.now() - 4 * MINUTE });
  say(server.direct("alice", "carol"), "carol", "The keys are in the blue box", 2 * MINUTE);
}

async function open(options: BrowserContextOptions): Promise<Page> {
  const page = await openWindow(browser, scene.url, { reducedMotion: "reduce", timezoneId, ...options });
  await page.getByLabel("Name").fill("alice");
  await page.getByLabel("Password").fill("correct horse");
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("link", { name: "Demo night" }).click();
  const log = page.getByRole("log");
  await log.getByText("can you let people in").waitFor();
  if ((await log.getByText("quarter past").count()) === 0) {
    await page.getByRole("textbox", { name: "Write to Demo night" }).fill("Yes, I’ll be there at quarter past.");
    await page.keyboard.press("Enter");
    await log.getByRole("img", { name: /Stored|Delivered/ }).last().waitFor();
  }
  await page.mouse.move(200, 780); // shows nothing there
  const { demo, server } = scene;
  const newest = { read: demo.events.length, received: demo.events.length };
  const marks = ["bob", "carol"].map((name) => ({ member: demo.members.indexOf(userOf(name)) + 1, ...newest }));
  server.session.send("SEEN_BY", { channel: demo.id, marks });
  server.online.add(userOf("carol"));
  server.reportPresence(userOf("carol"));
  return page;
}

async function take(page: Page, name: string, colorScheme: "light" | "dark"): Promise<void> {
  await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
  const path = join(folder, `${name}.png`);
  await page.screenshot({ path });
  assert.ok(statSync(path).size > 10_000, `${name} shows something`);
}
