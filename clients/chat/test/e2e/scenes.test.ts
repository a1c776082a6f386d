/** States that a real server does not get into on demand. Always runs against the stand-in. */

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { userOf } from "../../../typescript/test/support/server.ts";
import { until, untilIs } from "../../../typescript/test/support/until.ts";
import { closeWindows, hasValue, inspect, launch, openWindow } from "../support/browser.ts";
import { click, press } from "../support/people.ts";
import { readAll, type Scene, stage } from "../support/scene.ts";

let browser: Browser;
let scene: Scene;

before(async () => {
  browser = await launch();
  scene = await stage();
});

afterEach(() => closeWindows(browser));

after(async () => {
  await browser?.close();
  scene?.server.close();
});

scenario("a chat opens at its first new message, and the list shows what is unread", false, async () => {
  const page = await logIn();
  await open(page, "carol, bob and dave");
  await log(page).getByText("🎉").waitFor();
  await open(page, "dave");
  await log(page).getByText("See you at the station").waitFor();
  scene.say(
    scene.demo,
    "bob",
    "If anyone asks how the browser stays connected, this is the long answer: https://www.rfc-editor.org/rfc/rfc6455",
  );
  scene.say(scene.demo, "carol", "can you let people in at half past five? I have a key, but my train gets in at six.");
  scene.say(scene.server.direct("alice", "carol"), "carol", "The keys are in the blue box");
  await row(page, "carol").getByText("1 new").waitFor();
  await page.getByRole("button", { name: "Unread 2" }).waitFor();
  await open(page, "carol, bob and dave");
  await log(page).getByText("2 new messages").waitFor();
  await field(page).fill("Yes, I’ll be there at quarter past.");
  await field(page).press("Enter");
  await page.getByRole("button", { name: "Unread 1" }).waitFor();
  await inspect(page, "conversation");
});

scenario("reading goes on where it ended, and counts down what is left", false, async () => {
  const page = await logIn();
  await row(page, "dave").waitFor();
  const dave = scene.server.direct("alice", "dave");
  for (let number = 1; number <= 60; number += 1) scene.say(dave, "dave", `news ${number}`);
  await row(page, "dave").getByText("60 new").waitFor();
  await open(page, "dave");
  const line = log(page).getByText("60 new messages");
  await line.waitFor();
  await untilIs(
    async () => (await line.boundingBox())?.y ?? 0,
    (top) => top > 60 && top < 450,
  );
  const rest = page.getByRole("button", { name: "new messages" });
  await untilIs(
    async () => Number.parseInt((await rest.textContent()) ?? "", 10),
    (left) => left > 10 && left < 60,
  );
  await inspect(page, "catching-up");
  await rest.click();
  await log(page).getByText("news 60").waitFor();
  await rest.waitFor({ state: "detached" });
  await row(page, "dave").getByText("new", { exact: true }).waitFor({ state: "detached" });
  assert.equal(await line.count(), 1);
});

scenario("without a connection, messages wait on the device and are sent later", false, async () => {
  const page = await logIn();
  await open(page, "carol, bob and dave");
  await log(page).getByText("🎉").waitFor();
  await loseNetwork(page);
  await field(page).fill("bring the cable anyway, please");
  await field(page).press("Enter");
  await page.getByRole("button", { name: "Try now" }).first().waitFor();
  await log(page).getByText("Saved on this device").waitFor();
  await inspect(page, "offline");
  const back = page.getByText("Back online").first().waitFor(); // it is there for three seconds
  await tryNow(page);
  await back;
  await log(page).getByText("Saved on this device").waitFor({ state: "detached" });
  await log(page).getByText("bring the cable anyway, please").waitFor();
});

scenario("a rejected message keeps its text, says why, and can be changed", false, async () => {
  const page = await logIn();
  await open(page, "carol, bob and dave");
  scene.server.intercept = (frame, session) => {
    if (frame.name !== "PUBLISH") return false;
    scene.server.refuseSend(session, frame, frame.body.length > 8 ? 68 : 60, 3);
    return true;
  };
  for (const text of ["Does anyone still need a name badge?", "Too long"]) {
    await field(page).fill(text);
    await field(page).press("Enter");
  }
  await log(page).getByText("This message is too long.").first().waitFor();
  await inspect(page, "failed");
  scene.server.intercept = () => false;
  await log(page).getByRole("button", { name: "Send again" }).click();
  await log(page).getByRole("button", { name: "Edit" }).click();
  await hasValue(field(page), "Too long");
  await log(page).getByText("Only you can see these").waitFor({ state: "detached" });
  const isStored = ({ body }: { body: Uint8Array }) => Buffer.from(body).toString().endsWith("name badge?");
  await until(() => scene.demo.events.some(isStored));
});

scenario("messages can be answered, changed, deleted and reacted to", false, async () => {
  const page = await logIn();
  await open(page, "carol, bob and dave");
  const cable = message(page, "There’s only one projector");
  await press(cable, "React");
  await page.keyboard.type("rocket");
  await page.keyboard.press("Enter");
  await cable.getByRole("button", { name: "🚀, 1, including you" }).waitFor();

  await press(message(page, "Just right"), "Reply");
  await page.keyboard.type("And the last slide?");
  await inspect(page, "reply");
  await page.keyboard.press("Enter");
  const reply = message(page, "And the last slide?");
  await reply.getByRole("button", { name: "Reply to you" }).waitFor();
  await reply.getByRole("img", { name: /Stored|Delivered/ }).waitFor(); // only then can it be edited

  await page.keyboard.press("ArrowUp");
  await hasValue(page.getByRole("textbox", { name: "Edit your message" }), "And the last slide?");
  await page.keyboard.press("Escape");
  await hasValue(field(page), "");
  await page.keyboard.press("ArrowUp");
  await page.getByRole("textbox", { name: "Edit your message" }).fill("And the first slide?");
  await page.keyboard.press("Enter");
  await message(page, "And the first slide?").getByText("edited", { exact: true }).waitFor();

  // The same with the keyboard: from the field to the messages, and up.
  await page.keyboard.press("Shift+F6");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("+");
  await page.keyboard.type("thumbs");
  await inspect(page, "reaction-picker");
  await page.keyboard.press("Enter");
  await log(page).getByRole("button", { name: "👍, 1, including you" }).waitFor();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Delete");
  await page.getByRole("dialog").getByRole("button", { name: "Delete" }).click();
  await log(page).getByText("This message was deleted").waitFor();

  await press(message(page, "Could the live demo"), "More actions");
  await inspect(page, "message-menu");
  await page.keyboard.press("Escape");
  await inspect(page, "changed-messages");
});

scenario("people are seen typing and online", false, async () => {
  const page = await logIn();
  await open(page, "dave");
  scene.server.online.add(userOf("dave"));
  scene.server.reportPresence(userOf("dave"));
  await page.getByText("@dave · Online").waitFor();
  scene.server.type(scene.server.direct("alice", "dave"), "dave");
  const typing = page.locator(".composer").getByText("is typing");
  await typing.waitFor();
  await row(page, "dave").getByText("dave is typing").waitFor();
  await inspect(page, "typing");
  scene.say(scene.server.direct("alice", "dave"), "dave", "On my way");
  await typing.waitFor({ state: "detached" });
  scene.server.online.clear();
  scene.server.reportPresence(userOf("dave"));
  await page.getByText("@dave · Active").waitFor();
});

scenario("if the server ends a login, the next one sends what was written", false, async () => {
  const page = await logIn();
  await open(page, "dave");
  await loseNetwork(page);
  await page.getByRole("button", { name: "Try now" }).first().waitFor();
  await field(page).fill("I found the second key");
  await field(page).press("Enter");
  await log(page).getByText("Saved on this device").waitFor();
  scene.server.endLogins();
  await tryNow(page);
  await page.getByText("You were logged out.").waitFor();
  await enter(page);
  await row(page, "dave").getByText("You: I found the second key").waitFor();
  const { events } = scene.server.direct("alice", "dave");
  assert.equal(events.filter(({ body }) => Buffer.from(body).toString() === "I found the second key").length, 1);
});

scenario("if the server ends a login, its chats leave the browser", false, async () => {
  const page = await logIn();
  await open(page, "dave");
  scene.say(scene.server.direct("alice", "dave"), "dave", "The key is under the mat");
  await untilIs(
    () => stored(page),
    (text) => text.includes("under the mat"),
  );
  await loseNetwork(page);
  await page.getByRole("button", { name: "Try now" }).first().waitFor();
  scene.server.endLogins();
  await tryNow(page);
  await page.getByText("You were logged out.").waitFor();
  assert.doesNotMatch(await stored(page), /under the mat|dave/);
});

scenario("logging out warns before it deletes unsent messages", false, async () => {
  const page = await logIn();
  await open(page, "carol, bob and dave");
  scene.server.intercept = (frame, session) => {
    if (frame.name !== "PUBLISH") return false;
    scene.server.refuseSend(session, frame, 60, 3);
    return true;
  };
  await field(page).fill("Who has the key?");
  await field(page).press("Enter");
  await log(page).getByText("Only you can see these").waitFor();
  scene.server.intercept = () => false;
  await open(page, "dave");
  await row(page, "carol, bob and dave").getByText("1 message not sent").waitFor();
  await logOut(page);
  await page.getByRole("dialog").getByText("not sent").waitFor();
  await inspect(page, "log-out");
  await page.getByRole("button", { name: "Stay" }).click();
  await open(page, "carol, bob and dave");
  await log(page).getByRole("button", { name: "Discard" }).click();
  await log(page).getByText("Only you can see these").waitFor({ state: "detached" });
  await page.goto(`${scene.url}/#/`);
  await page.getByRole("log").waitFor({ state: "detached" });
  await logOut(page);
  await page.getByRole("heading", { name: "Log in" }).waitFor();
});

scenario("old messages load while the reader keeps the place", false, async () => {
  const lunch = scene.server.direct("alice", "carol");
  for (let number = 1; number <= 400; number += 1) {
    scene.say(
      lunch,
      number % 3 ? "carol" : "alice",
      `message ${number}${"\nand another line".repeat(number % 4)}`,
      (500 - number) * 60_000,
    );
  }
  readAll(lunch);
  const page = await logIn();
  await open(page, "carol");
  await log(page).getByText("message 400", { exact: true }).waitFor();
  // Scroll to the top again and again; what was at the top must not move when more appears above it.
  const oldest = log(page).getByText(/^message 1\s/);
  while (!(await oldest.count())) {
    const moved = await log(page).evaluate(async (box) => {
      box.scrollTop = Math.min(box.scrollTop, 300);
      const rows = [...box.querySelectorAll("[data-seq]")];
      const top = (row?: Element) => row?.getBoundingClientRect().top ?? 0;
      const row = rows.find((candidate) => top(candidate) > 200);
      const before = top(row);
      await new Promise((resolve) => setTimeout(resolve, 150));
      return Math.abs(top(row) - before);
    });
    assert.ok(moved <= 1, `the text moved by ${moved} px`);
  }
  await oldest.waitFor();
  scene.say(lunch, "carol", "one more");
  await page.getByRole("button", { name: "1 new message" }).waitFor();
  await inspect(page, "history");
  await page.getByRole("button", { name: "Account" }).click();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Log out" }).waitFor({ state: "hidden" });
  await page.getByRole("button", { name: "1 new message" }).waitFor();
  await page.keyboard.press("Escape");
  await log(page).getByText("one more").waitFor();
  await page.getByRole("button", { name: "1 new message" }).waitFor({ state: "detached" });
});

scenario("a link to a chat that the user cannot read says so", false, async () => {
  const page = await logIn();
  await page.goto(`${scene.url}/#/chat/${"12".repeat(16)}`);
  await page.getByRole("heading", { name: "This chat is not available" }).waitFor();
  await inspect(page, "not-available");
});

scenario("times have room for AM and PM, and dark mode is remembered", false, async () => {
  const page = await logIn({ locale: "en-US" });
  await open(page, "carol, bob and dave");
  const fits = await log(page)
    .locator("time")
    .evaluateAll((times) =>
      times.every((time) => /[AP]M$/.test(time.textContent ?? "") && time.scrollWidth <= time.clientWidth),
    );
  assert.ok(fits, "no time is wider than its column");
  await page.getByRole("button", { name: "Switch between light and dark" }).click();
  await page.reload();
  await log(page).getByText("🎉").waitFor();
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme), "dark");
  await inspect(page, "twelve-hours");
});

scenario("a narrow window shows one pane at a time", false, async () => {
  const page = await logIn({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  await inspect(page, "narrow-list");
  await page.getByRole("link", { name: "carol, bob and dave" }).click();
  await log(page).getByText("🎉").waitFor();
  await inspect(page, "narrow-conversation");
  await page.getByRole("link", { name: "All chats" }).click();
  await page.getByRole("heading", { name: "throng" }).waitFor();
  await page.getByRole("link", { name: "New chat" }).click();
  await page.getByRole("combobox").fill("da");
  await page.getByRole("option", { name: "dave" }).click();
  await inspect(page, "narrow-new-chat");
});

scenario("everything can be reached with the keyboard", false, async () => {
  const page = await logIn();
  await page.keyboard.press("Control+k");
  await page.keyboard.type("bo");
  await row(page, "Thursday or Friday?").waitFor();
  await page.keyboard.press("ArrowDown");
  await page.locator(".row:focus").waitFor();
  await page.keyboard.press("Control+k");
  await page.keyboard.type("@bob");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "bob", exact: true }).waitFor();
  await page.keyboard.type("typed at once");
  await hasValue(field(page), "typed at once");
  // Safari's way to say that Enter accepts a word of an input method.
  await field(page).dispatchEvent("keydown", { key: "Enter", keyCode: 229 });
  await hasValue(field(page), "typed at once");
  await page.getByRole("button", { name: "Emoji" }).press("Enter");
  await page.keyboard.type("tad");
  await inspect(page, "emoji");
  await page.keyboard.press("Enter");
  await hasValue(field(page), "typed at once🎉");
  await page.keyboard.press("Alt+ArrowDown");
  await page.getByRole("heading", { name: "bob", exact: true }).waitFor({ state: "detached" });
  await page.keyboard.press("F6");
  await page.locator("[aria-current=page]:focus").waitFor();
  await page.keyboard.press("F6");
  await page.locator("[role=log]:focus").waitFor();
  await page.getByRole("button", { name: "Account" }).press("Enter");
  await inspect(page, "menu");
  await page.getByRole("button", { name: "Keyboard shortcuts" }).press("Enter");
  await page.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
  await inspect(page, "shortcuts");
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
});

scenario("invisible mode reaches all tabs, and applies from the first frame of later sessions", false, async () => {
  const { server } = scene;
  const flags = () => server.session.frames.flatMap((frame) => ("invisible" in frame ? frame.invisible : []));
  const leader = await logIn();
  await row(leader, "dave").waitFor();
  const page = await leader.context().newPage();
  await page.goto(`${scene.url}/?user=${userOf("alice")}`);
  const toggle = async () => {
    await click(page, "Account", "Settings");
    await page.getByRole("switch", { name: "Appear offline" }).click();
  };
  await toggle();
  await until(() => flags().at(-1));
  for (const tab of [leader, page]) await tab.locator(".self").getByText("Invisible").waitFor();
  for (const endSession of [() => leader.close(), () => page.reload()]) {
    const before = server.session;
    await endSession();
    await until(() => server.session !== before && server.session.watched.length);
    assert.deepEqual(new Set(flags()), new Set([true]));
  }
  await toggle();
  await until(() => flags().at(-1) === false);
});

// An unhandled rejection in the page fails the file.
scenario("a login may end while older messages are loading", false, async () => {
  const { server } = scene;
  const bob = server.direct("alice", "bob");
  for (let number = 1; number <= 200; number += 1) scene.say(bob, "bob", `note ${number}`);
  readAll(bob);
  const page = await logIn();
  await open(page, "bob");
  await log(page).getByText("note 200").waitFor();
  let isAsked = false;
  server.intercept = (frame) => frame.name === "HISTORY" && frame.channel === bob.id && (isAsked = true);
  await untilIs(
    () => log(page).evaluate((box) => void (box.scrollTop = 0)),
    () => isAsked,
  );
  server.endLogins();
  await page.getByRole("heading", { name: "Log in" }).waitFor();
  server.intercept = () => false;
});

async function logIn(options?: BrowserContextOptions): Promise<Page> {
  const page = await openWindow(browser, scene.url, options);
  await enter(page);
  return page;
}

/** The app shows "Offline" after 2 s if the browser reports that it has no network, and otherwise after 10 s. */
async function loseNetwork(page: Page): Promise<void> {
  await page.evaluate(() => void Object.defineProperty(navigator, "onLine", { value: false }));
  scene.server.isUp = false;
  scene.server.disconnect();
}

/** Brings the server back. The app may reconnect by itself first, which removes the button. */
async function tryNow(page: Page): Promise<void> {
  const button = await page.getByRole("button", { name: "Try now" }).first().elementHandle();
  scene.server.isUp = true;
  await button?.evaluate((element: HTMLElement) => element.click());
}

async function enter(page: Page): Promise<void> {
  await page.getByLabel("Name").fill("alice");
  await page.getByLabel("Password").fill("correct horse");
  await page.getByRole("button", { name: "Log in" }).click();
  await page.locator(".self").getByText("alice").waitFor();
}

/** Everything that the page has in IndexedDB and `localStorage`. */
function stored(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const settled = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)));
    const found: unknown[] = [{ ...localStorage }];
    for (const { name } of await indexedDB.databases()) {
      const database = await settled(indexedDB.open(name!));
      found.push(await settled(database.transaction("records").objectStore("records").getAll()));
      database.close();
    }
    return JSON.stringify(found, (_, value) => (typeof value === "bigint" ? 0 : value));
  });
}

async function logOut(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Account" }).click();
  await page.getByRole("button", { name: "Log out" }).click();
}

async function open(page: Page, name: string): Promise<void> {
  await row(page, name).click();
  await page.getByRole("heading", { name, exact: true }).waitFor();
}

function row(page: Page, name: string) {
  return page
    .getByRole("navigation", { name: "Chats" })
    .getByRole("link")
    .filter({ has: page.getByText(name, { exact: true }).and(page.locator(":not(bdi)")) });
}

function message(page: Page, text: string) {
  return log(page).getByRole("listitem").filter({ hasText: text }).last();
}

function log(page: Page) {
  return page.getByRole("log");
}

function field(page: Page) {
  return page.getByRole("textbox", { name: /^Write/ });
}
