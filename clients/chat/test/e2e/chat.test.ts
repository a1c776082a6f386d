/** Two people sign up and chat, on any server. */

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { Balancer } from "../support/balancer.ts";
import { closeWindows, hasValue, inspect, launch, openWindow } from "../support/browser.ts";
import { field, fresh, message, PASSWORD, press, row, say, signUp, startChat } from "../support/people.ts";
import { type Server, startServer } from "../support/server.ts";

/** The stand-in has no roles. */
const NO_NODE = (process.env.THRONG_URL ?? process.env.THRONG_BIN) ? false : "there is no node";
const [alice, bob, carol] = ["alice", "bob", "carol"].map(fresh) as [string, string, string];

let browser: Browser;
let server: Server;
let url: string;

before(async () => {
  server = await startServer();
  url = server.url;
  browser = await launch();
});

afterEach(() => closeWindows(browser));

after(async () => {
  await browser?.close();
  await server?.stop();
});

scenario("two people sign up, chat, and find everything again after a reload", false, async () => {
  const one = await openWindow(browser, url);
  const other = await openWindow(browser, url);
  await inspect(one, "sign-up");
  await signUp(one, alice);
  await signUp(other, bob);
  await one.getByRole("heading", { name: "No chats yet" }).waitFor();
  await inspect(one, "welcome");

  await startChat(one, [bob]);
  await inspect(one, "empty-chat");
  await say(one, "see you at six");
  await row(other, alice).getByText("1 new").waitFor();
  await row(other, alice).click();
  await message(other, "see you at six").waitFor();
  await say(other, "I'll bring the maps: https://throng.dev/maps.");
  await message(one, "I'll bring the maps").waitFor();
  assert.equal(await one.getByRole("log").getByRole("link").getAttribute("target"), "_blank");
  await one.getByRole("img", { name: /Stored|Delivered/ }).waitFor();

  await field(one).fill("half a thought");
  await one.reload();
  await message(one, "see you at six").waitFor();
  await message(one, "I'll bring the maps").waitFor();
  await hasValue(field(one), "half a thought");
  await inspect(one, "chat");
});

const NO_PROGRAM = process.env.THRONG_BIN && !process.env.THRONG_URL ? false : "there is no program to start";

scenario("a server without open sign-up opens on the login", NO_PROGRAM, async () => {
  const closed = await startServer("[accounts]\nsign_up = false\n");
  try {
    const page = await openWindow(browser, `${closed.url}/#/sign-up`);
    await page.getByRole("heading", { name: "Log in" }).waitFor();
    await page.getByText("Ask the people who run this server").waitFor();
    assert.equal(await page.getByRole("button", { name: /Create/ }).count(), 0);
  } finally {
    await closeWindows(browser);
    await closed.stop();
  }
});

scenario("both see replies, reactions, changes, and who is typing and online", false, async () => {
  const [ken, lea] = [fresh("ken"), fresh("lea")];
  const one = await openWindow(browser, url);
  const other = await openWindow(browser, url);
  await signUp(one, ken);
  await signUp(other, lea);
  await startChat(one, [lea]);
  await say(one, "see you at sevn");
  await row(other, ken).click();
  await one.getByText(`@${lea} · Online`).waitFor();
  await field(other).pressSequentially("When");
  await one.locator(".composer").getByText("is typing").waitFor();
  await field(other).fill("");

  await one.getByRole("img", { name: /Stored|Delivered/ }).waitFor();
  await field(one).press("ArrowUp");
  await one.getByRole("textbox", { name: "Edit your message" }).fill("see you at seven");
  await one.keyboard.press("Enter");
  await press(other.getByRole("log").getByRole("listitem").filter({ hasText: "see you at seven" }).last(), "React");
  await other.keyboard.type("thumbs");
  await other.keyboard.press("Enter");
  await one.getByRole("button", { name: "👍, 1" }).click();
  await other.getByRole("button", { name: "👍, 2, including you" }).waitFor();
  await other.getByRole("button", { name: "Reply", exact: true }).click();
  await other.keyboard.type("until then");
  await other.keyboard.press("Enter");
  await one.getByRole("button", { name: "Reply to you see you at seven" }).waitFor();
  await one.reload();
  await one.getByRole("button", { name: "👍, 2, including you" }).waitFor();
  await message(one, "edited").waitFor();
});

scenario("what someone reads on one device is read on the others", false, async () => {
  const [ivan, judy] = [fresh("ivan"), fresh("judy")];
  const laptop = await openWindow(browser, url);
  const other = await openWindow(browser, url);
  await signUp(laptop, ivan);
  await signUp(other, judy);
  const phone = await openWindow(browser, url);
  await phone.getByLabel("Name").fill(ivan);
  await phone.getByLabel("Password").fill(PASSWORD);
  await phone.getByRole("button", { name: "Log in" }).click();
  await startChat(other, [ivan]);
  for (const text of ["one", "two"]) await say(other, text);
  for (const page of [laptop, phone]) await row(page, judy).getByText("2 new").waitFor();
  await row(phone, judy).click();
  await message(phone, "two").waitFor();
  await row(laptop, judy).getByText("new", { exact: true }).waitFor({ state: "detached" });
});

scenario("the owner of a group names it, appoints an admin and decides who can write", NO_NODE, async () => {
  const names = ["nina", "otto", "pia"].map(fresh) as [string, string, string];
  const pages: Page[] = [];
  for (const name of names) {
    const page = await openWindow(browser, url);
    await signUp(page, name);
    pages.push(page);
  }
  const [owner, admin, member] = pages as [Page, Page, Page];
  await startChat(owner, names.slice(1));
  await say(owner, "welcome");
  await owner.getByRole("button", { name: "Members" }).click();
  await owner.getByRole("button", { name: "Change group" }).click();
  await owner.getByRole("textbox", { name: "Name" }).fill("Book club");
  await owner.getByRole("textbox", { name: "Topic" }).fill("One book a month");
  await owner.getByLabel("Who can write").selectOption("Admins and owners");
  await inspect(owner, "group-settings");
  await owner.getByRole("button", { name: "Save" }).click();
  await owner.getByRole("heading", { name: "Book club" }).waitFor();
  await owner.getByText("You named this group “Book club”").first().waitFor();
  for (const page of [admin, member]) {
    await row(page, "Book club").click();
    await page.getByText("Only admins can write here.").waitFor();
  }

  await owner.getByRole("button", { name: `Change ${names[1]}` }).click();
  await inspect(owner, "member-menu");
  await owner.getByRole("button", { name: "Make admin" }).click();
  await message(admin, "made you an admin").waitFor();
  await say(admin, "chapter one until Friday");
  await message(member, "chapter one").waitFor();
  await admin.getByRole("button", { name: "Members" }).click();
  await admin.getByRole("button", { name: `Change ${names[2]}` }).click();
  await admin.getByRole("button", { name: "Ban" }).click();
  await admin.getByRole("dialog").getByRole("button", { name: "Ban" }).click();
  await message(owner, `banned ${names[2]}`).waitFor();
  await row(owner, `${names[2]} is no longer a member`).waitFor();
});

scenario("a group has the names of its members, and everyone reads along", false, async () => {
  const pages: Page[] = [];
  for (const name of [carol, fresh("dave"), fresh("erin")]) {
    const page = await openWindow(browser, url);
    await signUp(page, name);
    pages.push(page);
  }
  const [first, second, third] = pages as [Page, Page, Page];
  await startChat(first, [fresh("dave"), fresh("erin")]);
  await first.getByRole("heading", { name: `${fresh("dave")} and ${fresh("erin")}` }).waitFor();
  await say(first, "hello everyone");
  for (const page of [second, third]) {
    await row(page, carol).click();
    await message(page, "hello everyone").waitFor();
  }
  await say(third, "two lines\nof text");
  await message(second, "two lines").waitFor();
  await inspect(second, "group");

  await signUp(await openWindow(browser, url), fresh("heidi"));
  await first.getByRole("button", { name: "Members" }).click();
  await first.getByRole("button", { name: "Add people" }).click();
  await first.keyboard.type(fresh("heidi"));
  await first.keyboard.press("Enter");
  await first.getByRole("button", { name: `Remove ${fresh("heidi")}` }).waitFor();
  await inspect(first, "members");
  await first.keyboard.press("Enter");
  await first.getByRole("heading", { name: "4 people" }).waitFor();
  await message(second, `added ${fresh("heidi")}`).waitFor();

  await third.getByRole("button", { name: "Members" }).click();
  await third.getByRole("button", { name: "Leave group" }).click();
  await third.getByRole("button", { name: "Leave", exact: true }).click();
  await third.getByRole("heading", { name: "No chats yet" }).waitFor();
  await message(second, `${fresh("erin")} left`).waitFor();
});

scenario("wrong names and passwords are explained, and one browser can be two people", false, async () => {
  const page = await openWindow(browser, url);
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByText("Enter your username.").waitFor();
  await page.getByRole("button", { name: "Create an account" }).click();
  await page.getByLabel("Name").fill("x");
  await page.getByRole("button", { name: "Create account" }).click();
  await page.getByText("Names have 3 to 32 characters.").waitFor();
  await inspect(page, "sign-up-mistake");

  await signUp(page, fresh("frank"));
  const second = await page.context().newPage();
  await second.goto(url);
  await second.getByRole("button", { name: "Account" }).click();
  await second.getByRole("button", { name: "Switch account" }).click();
  await second.getByRole("heading", { name: "Who are you in this window?" }).waitFor();
  await inspect(second, "choose-account");
  await second.getByRole("button", { name: "Create another account" }).click();
  await signUp(second, fresh("grace"));
  await page.reload();
  await page.locator(".self").getByText(fresh("frank")).waitFor();

  const third = await page.context().newPage();
  await third.goto(url);
  await third.getByRole("button", { name: fresh("frank") }).click();
  await third.locator(".self").getByText(fresh("frank")).waitFor();
  await page.getByRole("button", { name: "Account" }).click();
  await page.getByRole("button", { name: "Log out" }).click();
  await third.getByText("You were logged out.").waitFor();
  await second.locator(".self").getByText(fresh("grace")).waitFor();
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByLabel("Name").fill(fresh("frank"));
  await page.getByLabel("Password").fill("not the password");
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByText("That name and password don’t match.").waitFor();
  await inspect(page, "log-in-refused");
  await page.getByLabel("Password").fill(PASSWORD);
  await page.getByRole("button", { name: "Log in" }).click();
  await page.locator(".self").getByText(fresh("frank")).waitFor();
});

scenario("the app works behind a proxy that serves it below a path", false, async () => {
  const proxy = await Balancer.open([Number(new URL(url).port)], { prefix: "/chat" });
  try {
    const [writer, reader] = ["writer", "reader"].map(fresh) as [string, string];
    const [one, other] = [await openWindow(browser, `${proxy.url}/`), await openWindow(browser, `${proxy.url}/`)];
    await signUp(one, writer);
    await signUp(other, reader);
    await startChat(one, [reader]);
    await say(one, "from below");
    await row(other, writer).click();
    await message(other, "from below").waitFor();
    assert.deepEqual(proxy.strays, []);
  } finally {
    proxy.close();
  }
});
