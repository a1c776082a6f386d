/** What people use every day: mentions, quiet chats, the archive, and who has read a message. */

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { untilIs } from "../../../typescript/test/support/until.ts";
import { closeWindows, hasValue, inspect, launch, openWindow } from "../support/browser.ts";
import {
  click,
  field,
  fresh,
  logIn,
  message,
  PASSWORD,
  row,
  say,
  sayLines,
  signUp,
  startChat,
} from "../support/people.ts";
import { type Server, startServer } from "../support/server.ts";

/** The stand-in knows neither roles nor who has read a message. */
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

scenario("names are completed, highlighted, counted, and lead to their messages", NO_NODE, async () => {
  const [ann, ben, cem] = ["ann", "ben", "cem"].map(fresh) as [string, string, string];
  const [one, two] = (await people(ann, ben, cem)) as [Page, Page, Page];
  await startChat(one, [ben, cem]);
  await say(one, "good morning");
  await row(two, ann).waitFor();

  await field(one).pressSequentially("@be");
  await one.getByRole("option", { name: ben }).waitFor();
  await inspect(one, "mention-menu");
  await one.keyboard.press("Enter");
  await hasValue(field(one), `@${ben} `);
  await one.keyboard.type("can you bring the key?");
  await one.keyboard.press("Enter");
  await one.getByRole("log").getByText(`@${ben}`).waitFor();
  await row(two, ann).getByTitle("1 message for you").waitFor();
  await sayLines(one, 60);

  await two.getByRole("button", { name: "Mentions 1" }).click();
  await inspect(two, "mentions");
  await two.getByRole("link", { name: "can you bring the key?" }).click();
  await two.locator("[data-seq]:focus").getByText("can you bring the key?").waitFor();
  await two
    .getByRole("log")
    .locator("mark.at", { hasText: `@${ben}` })
    .waitFor();
  await inspect(two, "mentioned");

  // The list of mentions is open while the next one arrives.
  await two.getByRole("link", { name: "New chat" }).click();
  await say(one, `@${ben} and the cable`);
  await two.getByRole("link", { name: "and the cable" }).click();

  // An answer counts as a mention.
  await two.locator("[data-seq]:focus").getByText("and the cable").waitFor();
  await two.keyboard.press("r");
  await say(two, "both are packed");
  await one.getByRole("button", { name: "Mentions" }).click();
  await one.locator(".rows li:not(.spot)").getByText("both are packed").waitFor();
});

scenario("chats are muted, archived and marked as unread on all devices", NO_NODE, async () => {
  const [dan, eva, fay] = ["dan", "eva", "fay"].map(fresh) as [string, string, string];
  const [one, two, three] = (await people(dan, eva, fay)) as [Page, Page, Page];
  for (const page of [two, three]) {
    await startChat(page, [dan]);
    await say(page, "hello");
  }
  await row(one, fay).waitFor();
  const from = (name: string) => row(one, name);
  // With the keyboard on the row, with the context menu, and with the button in the chat.
  await from(eva).focus();
  await one.keyboard.press("m");
  await from(eva).getByRole("img", { name: "Muted" }).waitFor();
  await untilIs(
    () => one.title(),
    (title) => title.startsWith("(1)"),
  );
  await from(fay).click({ button: "right" });
  await inspect(one, "chat-menu");
  await one.getByRole("button", { name: "Mark as read" }).click();
  await from(fay).getByText("new", { exact: true }).waitFor({ state: "detached" });
  await from(fay).click();
  await message(one, "hello").waitFor();
  await one.getByRole("button", { name: "Chat options" }).click();
  await one.getByRole("button", { name: "Mark as unread" }).click();
  await from(fay).getByText("marked as unread").waitFor();
  await one.getByRole("button", { name: "Unread 2" }).waitFor();
  await inspect(one, "flags");

  await from(eva).focus();
  await one.keyboard.press("a");
  await from(eva).waitFor({ state: "detached" });
  await one.reload();
  await one.getByRole("button", { name: "Archive" }).click();
  await from(eva).getByRole("img", { name: "Muted" }).waitFor();
  await inspect(one, "archive");
  await from(eva).click({ button: "right" });
  await one.getByRole("button", { name: "Move out of the archive" }).click();
  await one.getByRole("button", { name: "Archive" }).waitFor({ state: "detached" });
  await from(eva).waitFor();

  // The title counts a chat in the archive, so its tab does too.
  await click(one, "All");
  await from(fay).focus();
  await one.keyboard.press("a");
  await from(fay).waitFor({ state: "detached" });
  await say(three, "still there?");
  await one.getByRole("button", { name: "Archive 1" }).waitFor();
});

scenario("senders see who has read their messages", NO_NODE, async () => {
  const [gus, hal, ida] = ["gus", "hal", "ida"].map(fresh) as [string, string, string];
  const [one, two, three] = (await people(gus, hal, ida)) as [Page, Page, Page];
  await startChat(one, [hal, ida], "Commuters");
  await say(one, "the train is late");
  await row(two, "Commuters").click();
  await one.getByRole("img", { name: `Read by ${hal}` }).waitFor();
  await row(three, gus).click();
  const readers = () => one.getByRole("img", { name: "Read by" }).getAttribute("aria-label");
  await untilIs(readers, (text) => text?.includes(hal) && text.includes(ida));
  await inspect(one, "read-by");
  await message(one, "the train is late").hover();
  const text = (await message(one, "the train is late").boundingBox())!;
  for (const near of [one.getByRole("img", { name: "Read by" }), one.getByRole("button", { name: "React" })]) {
    const gap = (await near.boundingBox())!.x - text.x - text.width;
    assert.ok(gap > 0 && gap < 200, `${gap} px from a short message`);
  }
  await one.getByRole("button", { name: "More actions" }).click();
  await one.locator("#message-menu").getByText("Read by").waitFor();
  await inspect(one, "read-by-menu");
});

scenario("owners ban people and let them back in", NO_NODE, async () => {
  const [jon, kim] = ["jon", "kim"].map(fresh) as [string, string];
  const [one, two] = (await people(jon, kim, fresh("lou"))) as [Page, Page, Page];
  await startChat(one, [kim, fresh("lou")]);
  await say(one, "welcome");
  await row(two, jon).click();
  const members = one.getByRole("button", { name: "Members" });
  await members.click();
  // The list asks once who is online, when it opens.
  const areHere = one.getByRole("heading", { name: "3 people, 3 online" });
  const look = async () => {
    const isShown = await areHere.waitFor({ timeout: 5_000 }).then(
      () => true,
      () => false,
    );
    if (!isShown) for (let click = 0; click < 2; click += 1) await members.click();
    return isShown;
  };
  await untilIs(look, Boolean);
  await one.getByRole("button", { name: `Change ${kim}` }).click();
  await one.getByRole("button", { name: "Ban", exact: true }).click();
  await one.getByRole("dialog", { name: `Ban ${kim}?` }).waitFor();
  await inspect(one, "ban");
  await one.getByRole("dialog").getByRole("button", { name: "Ban" }).click();
  await one.getByRole("button", { name: `Unban ${kim}` }).waitFor();
  await inspect(one, "banned");
  await one.getByRole("button", { name: "Add people" }).click();
  await one.keyboard.type(kim);
  await one.keyboard.press("Enter");
  await one.getByRole("button", { name: `Remove ${kim}` }).waitFor();
  await one.keyboard.press("Enter");
  await one.getByText("is banned").waitFor();
  await one.getByRole("button", { name: "Cancel" }).click();
  await one.getByRole("button", { name: `Unban ${kim}` }).click();
  await one.getByRole("region", { name: "Banned" }).waitFor({ state: "detached" });
});

scenario("a browser with one account opens every window with it", false, async () => {
  const [page] = (await people(fresh("max"))) as [Page];
  const second = await page.context().newPage();
  await second.goto(server.url);
  await second.locator(".self").getByText(fresh("max")).waitFor();
});

scenario("people keep contacts, and block and unblock each other", NO_NODE, async () => {
  const [nia, oli] = ["nia", "oli"].map(fresh) as [string, string];
  const [one, two] = (await people(nia, oli)) as [Page, Page];
  await startChat(one, [oli]);
  await say(one, "hello");
  await click(one, "Chat options", "Add to contacts", "Chat options");
  await one.getByRole("button", { name: "Remove from contacts" }).waitFor();
  await click(one, "Block");
  const notice = one.getByText(`You blocked ${oli}`);
  await notice.waitFor();
  await inspect(one, "blocked");
  await row(two, nia).click();
  await say(two, "are you there?");
  await message(two, "You can’t write here.").waitFor();
  await click(one, "Unblock");
  await notice.waitFor({ state: "detached" });
  await click(two, "Send again");
  await message(one, "are you there?").waitFor();
  await click(one, "Chat options", "Block");
  await notice.waitFor();

  await one.getByRole("link", { name: "New chat" }).click();
  await one.reload();
  await one.getByRole("option").first().filter({ hasText: oli }).getByText("Contact").waitFor();
  await inspect(one, "new-chat-contacts");
  await click(one, "Account", "Settings", "People");
  await one.getByRole("button", { name: `Unblock ${oli}` }).waitFor();
  await inspect(one, "settings-people");
  await click(one, `Unblock ${oli}`);
  await one.getByText("You haven’t blocked anyone.").waitFor();
  await click(one, `Remove ${oli}`);
  await one.getByText("Add a contact from the menu").waitFor();
});

scenario("a group hides earlier messages from new members", NO_NODE, async () => {
  const [quin, rae, sam] = ["quin", "rae", "sam"].map(fresh) as [string, string, string];
  const [one, , , late] = (await people(quin, rae, sam, fresh("tom"))) as [Page, Page, Page, Page];
  await startChat(one, [rae, sam]);
  await say(one, "the party is a surprise");
  await click(one, "Members", "Change group");
  await one.getByLabel("What new members can read").selectOption("Only messages after they join");
  await click(one, "Save");
  await message(one, "hid earlier messages from new members").waitFor();
  await click(one, "Add people");
  await one.keyboard.type(fresh("tom"));
  await one.keyboard.press("Enter");
  await one.getByRole("button", { name: `Remove ${fresh("tom")}` }).waitFor();
  await one.keyboard.press("Enter");
  await row(late, quin).click();
  await say(one, "welcome");
  await message(late, "welcome").waitFor();
  assert.equal(await late.getByText("surprise").count(), 0);
});

scenario("people try the HTTP interface on its page", NO_NODE, async () => {
  const page = await openWindow(browser, `${server.url}/v1/docs`);
  const operation = page.locator("details", { hasText: "POST /v1/accounts " }).first();
  await operation.locator("summary").click();
  await operation.getByLabel("Body").fill(JSON.stringify({ name: fresh("uma"), password: PASSWORD }));
  await operation.getByRole("button", { name: "Send" }).click();
  await page.getByText(`You are logged in as ${fresh("uma")}.`).waitFor();
  await inspect(page, "http-interface");
});

scenario("people change their password and log out another device", NO_NODE, async () => {
  const [laptop] = (await people(fresh("pat"))) as [Page];
  await click(laptop, "Account", "Settings", "Password");
  await laptop.getByLabel("Current password").fill("not the password");
  await laptop.getByLabel("New password").fill("a better password");
  await click(laptop, "Change password");
  await laptop.getByText("That is not your current password.").waitFor();
  await inspect(laptop, "settings-password");
  const tab = await laptop.context().newPage();
  await tab.goto(server.url);
  await tab.locator(".self").getByText(fresh("pat")).waitFor();
  const deviceOf = (page: Page) => page.evaluate(() => sessionStorage.getItem("throng"));
  const old = await deviceOf(laptop);
  await laptop.getByLabel("Current password").fill(PASSWORD);
  await click(laptop, "Change password");
  await laptop.getByText("Your password was changed.").waitFor();
  // Both tabs go on with the new login.
  const device = await deviceOf(laptop);
  assert.notEqual(device, old);
  await untilIs(
    () => deviceOf(tab),
    (found) => found === device,
  );
  await tab.locator(".self").getByText(fresh("pat")).waitFor();
  await tab.close();

  const userAgent = "Mozilla/5.0 (Linux; Android 10; K) Chrome/130.0.0.0 Mobile Safari/537.36";
  const phone = await openWindow(browser, server.url, { userAgent });
  await logIn(phone, fresh("pat"), "a better password");
  await click(laptop, "Devices");
  await laptop.getByText("This device").waitFor();
  await click(laptop, "Log out Chrome on Android");
  await laptop.getByLabel("Your password").fill(PASSWORD);
  await click(laptop, "Confirm");
  await laptop.getByText("That is not your password.").waitFor();
  await inspect(laptop, "settings-devices");
  await laptop.getByLabel("Your password").fill("a better password");
  await click(laptop, "Confirm");
  await laptop.getByText("Chrome on Android").first().waitFor({ state: "detached" });
  await phone.getByText("You were logged out.").waitFor();
});

scenario("people join an open group by its link, and the owner decides what they may do", NO_NODE, async () => {
  const owner = await openWindow(browser, server.url, { permissions: ["clipboard-read", "clipboard-write"] });
  await signUp(owner, fresh("ray"));
  await owner.getByRole("link", { name: "New chat" }).first().click();
  await click(owner, "Create an open group");
  await owner.getByLabel("Name").fill("Town square");
  await inspect(owner, "new-open-group");
  await click(owner, "Create", "Members", "Copy link");
  await inspect(owner, "open-group");
  const link = await untilIs(() => owner.evaluate(() => navigator.clipboard.readText()), Boolean);

  const guest = await openWindow(browser, `${server.url}/#/join/${"12".repeat(16)}`);
  await signUp(guest, fresh("sue"));
  await click(guest, "Join");
  const refusal = guest.getByText("the link is wrong");
  await refusal.waitFor();
  await inspect(guest, "join");
  await guest.goto(link);
  await refusal.waitFor({ state: "detached" });
  await click(guest, "Join");
  await guest.getByRole("heading", { name: "Town square" }).waitFor();
  await say(guest, "hello all");
  await message(owner, "hello all").waitFor();

  await click(guest, "Members");
  const offers = [
    guest.getByRole("button", { name: "Add people" }),
    guest.getByRole("option", { name: "All members" }),
  ];
  await guest.locator(".panel :focus").waitFor();
  await field(guest).pressSequentially("@");
  for (const offer of offers) await offer.waitFor();
  await click(owner, "Change group");
  await owner.getByLabel("Who can add people").selectOption("Admins and owners");
  await owner.getByLabel("Who can mention everyone").selectOption("Admins and owners");
  await owner.getByLabel("Who can change name").selectOption("Everyone");
  await click(owner, "Save");
  await guest.getByRole("button", { name: "Change group" }).waitFor();
  for (const offer of offers) await offer.waitFor({ state: "detached" });
});

/** A window for each of these people. */
async function people(...names: readonly string[]): Promise<Page[]> {
  const pages = [];
  for (const name of names) {
    const page = await openWindow(browser, server.url);
    await signUp(page, name);
    pages.push(page);
  }
  return pages;
}
