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
import { varints } from "../../../typescript/src/wire/bytes.ts";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { userOf } from "../../../typescript/test/support/server.ts";
import { launch, openWindow } from "../support/browser.ts";
import { readAll, type Scene, stage } from "../support/scene.ts";

const temporary = process.env.THRONG_PICTURES ? undefined : mkdtempSync(join(tmpdir(), "throng-pictures-"));
const folder = process.env.THRONG_PICTURES ?? temporary ?? "";
const MINUTE = 60_000;
/** Where it is the afternoon now. The signs of these names are the other way round. */
const hours = ((28 - new Date().getUTCHours()) % 24) - 12;
const timezoneId = `Etc/GMT${hours > 0 ? "-" : "+"}${Math.abs(hours)}`;

const FILE_ID = "07".repeat(16);
/** Stands for a photo of the stage. */
const STAGE = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 360 180"><path fill="#27304f" d="M0 0h360v180H0z"/>
  <path fill="#fdf3d0" d="M105 26h150v84H105z"/><circle fill="#f0a63c" cx="216" cy="52" r="12"/>
  <path fill="#4f8f6b" d="M105 110l45-52 34 36 24-18 47 34z"/><path fill="#a33c50" d="M0 0h70q0 90-34 140H0zM360 0h-70q0 90 34 140h36z"/>
  <path fill="#8a6242" d="M0 132h360v48H0z"/><path stroke="#171c30" stroke-width="38" stroke-linecap="round" stroke-dasharray="0 50" d="M30 172h330"/></svg>`;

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

/** The evening before an event, with a name, a topic, reactions, a photo, a voice note and a mention. */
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
  const attach = (name: string, text: string, ago: number, attributes: Map<number, Uint8Array>) =>
    server.store(demo, { kind: 0, sender: member(name), body: Buffer.from(text), attributes, ts: Date.now() - ago });
  const photo = fileWith({ 2: Buffer.from("image/png"), 4: varints(360), 5: varints(180), 6: new Uint8Array(25) });
  attach("bob", "The projector works, I tried it. Who opens the door?", 12 * MINUTE, photo);
  const waveform = Uint8Array.from(
    { length: 48 },
    (_, at) => 30 + 220 * Math.abs(Math.sin(at / 3) * Math.cos(at * 1.3)),
  );
  attach("dave", "", 8 * MINUTE, fileWith({ 2: Buffer.from("audio/webm"), 7: varints(14_000), 8: waveform }));
  const call = "@alice can you let people in at half past five? My train gets in at six.";
  attach("carol", call, 4 * MINUTE, new Map([[4, Uint8Array.of(member("alice"))]]));
  say(server.direct("alice", "carol"), "carol", "The keys are in the blue box", 2 * MINUTE);
}

/** The attributes of a message with one file, from the fields of its description (SPEC W-FILE-1). */
function fileWith(fields: Record<number, Uint8Array>): Map<number, Uint8Array> {
  const description = Buffer.concat(
    Object.entries(fields).flatMap(([id, value]) => [varints(+id, value.length), value]),
  );
  return new Map([[6, Buffer.concat([Buffer.from(FILE_ID, "hex"), varints(description.length), description])]]);
}

async function open(options: BrowserContextOptions): Promise<Page> {
  const page = await openWindow(browser, scene.url, { reducedMotion: "reduce", timezoneId, ...options });
  const links = { expires: Date.now() + 5 * MINUTE, files: [{ id: FILE_ID, url: "/stage", thumbnail_url: "/stage" }] };
  await page.route("**/messages/*/files", (route) => route.fulfill({ json: links }));
  await page.route("**/stage", (route) => route.fulfill({ contentType: "image/svg+xml", body: STAGE }));
  await page.getByLabel("Name").fill("alice");
  await page.getByLabel("Password").fill("correct horse");
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("link", { name: "Demo night" }).click();
  const log = page.getByRole("log");
  await log.getByText("can you let people in").waitFor();
  if ((await log.getByText("quarter past").count()) === 0) {
    await page.getByRole("textbox", { name: "Write to Demo night" }).fill("Yes, I’ll be there at quarter past.");
    await page.keyboard.press("Enter");
    await log
      .getByRole("img", { name: /Stored|Delivered/ })
      .last()
      .waitFor();
  }
  await page.waitForFunction(() => document.querySelector<HTMLImageElement>("img[src$='/stage']")?.naturalWidth);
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
