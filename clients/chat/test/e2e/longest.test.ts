/** Every screen with the longest names and texts that the server accepts, on a laptop and on a phone, in three languages. */

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { Accounts } from "../../../typescript/src/index.ts";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { skip as noNode, Throng } from "../../../typescript/test/support/throng.ts";
import { isRightToLeft, language, t } from "../../src/language/texts.ts";
import { OVER_POLLS } from "../support/balancer.ts";
import { closeWindows, inspect, launchComplete, openWindow } from "../support/browser.ts";
import { plainTexts, setLanguage, untranslated, inLanguage as w } from "../support/language.ts";
import { cutTexts, mirrorFaults } from "../support/misfits.ts";
import { choose as chooseItem, click as clickButtons, message, PASSWORD } from "../support/people.ts";

const skip = noNode || (OVER_POLLS && "it has its own node");

/** Names without a space have no place to wrap. */
const OWN = "Maria-Magdalena Wiśniewska-Okonkwo y Fernández de la Santísima T";
const WORD = "Wolfeschlegelsteinhausenbergerdorffwelchevoralternwarengewissenh";
const ARABIC = "عبد الرحمن بن محمد بن خلدون الحضرمي الإشبيلي التونسي القاهري";
const JAPANESE = "寿限無寿限無五劫の擦り切れ海砂利水魚の水行末雲来末風来末食う寝る処に住む処藪ら柑子";
const GROUP =
  "Donaudampfschifffahrtselektrizitätenhauptbetriebswerkbauunterbeamtengesellschaft, Jahreshauptversammlung in Wien";
const TEXT = `The harbour office needs ${WORD}${WORD} and https://harbour.example/${"permits/".repeat(20)} by Friday. `;

const MEETINGS = "https://meet.example";

/** What people have written, as opposed to the app. */
const WRITTEN = `${OWN} ${GROUP} ${TEXT} Permits Mine For the poster`;

const click = (page: Page, ...names: readonly string[]) => clickButtons(page, ...names.map(w));
const choose = (page: Page, text: string, action: string) => chooseItem(page, text, w(action), w("More actions"));
const startsWith = (name: string) => new RegExp(`^${w(name)}`);
const field = (page: Page) => page.locator("main .composer textarea");

let browser: Browser;
let node: Throng;

before(async () => {
  if (skip) return;
  browser = await launchComplete("--use-fake-device-for-media-stream=fps=5", "--use-fake-ui-for-media-stream");
  node = await Throng.startWith('[accounts]\nsign_up = true\nurl = "https://chat.example"\n[channels]\nconsent = true');
  node.operate("user", "meeting-url", MEETINGS);
});
afterEach(() => browser && closeWindows(browser));
after(async () => {
  await browser?.close();
  await node?.stop();
});

async function person(short: string, display_name: string) {
  const accounts = new Accounts({ url: node.url });
  const name = short.padEnd(32, "w");
  const { profile } = await accounts.enter("/v1/accounts", { name, display_name, password: PASSWORD });
  const ask = <T>(method: string, path: string, body?: object) => accounts.request<T>(method, `/v1/${path}`, body);
  const create = async (body: object) => (await ask<{ id: string }>("POST", "channels", body)).id;
  const write = async (chat: string, text: string, more = {}) =>
    (await ask<{ seq: number }>("POST", `channels/${chat}/messages`, { text, ...more })).seq;
  await ask("PATCH", "me", { status: WORD });
  return { id: profile.id, name, ask, create, write };
}

async function logIn(name: string, options: object): Promise<Page> {
  const page = await openWindow(browser, node.url, { locale: language === "en" ? "en-GB" : language, ...options });
  await page.getByLabel(w("Username")).fill(name);
  await page.getByLabel(w("Password")).fill(PASSWORD);
  await click(page, "Log in");
  await page.locator(".self").waitFor();
  return page;
}

/** Maria's past. She is an admin, and the last of the four is a stranger. */
async function past(tag: string) {
  const maria = await person(`maria${tag}`, OWN);
  const wolf = await person(`wolf${tag}`, WORD);
  const abd = await person(`abd${tag}`, ARABIC);
  const jugemu = await person(`jugemu${tag}`, JAPANESE);
  node.operate("user", "role", maria.name, "admin");
  for (const other of [wolf, abd]) await other.ask("PUT", `me/contacts/${maria.id}`);
  const group = await maria.create({ class: "group", members: [wolf.id, abd.id] });
  await maria.ask("PATCH", `channels/${group}`, { name: GROUP, topic: TEXT });
  const open = await wolf.create({ class: "open" });
  await wolf.ask("PATCH", `channels/${open}`, { name: GROUP + tag, topic: TEXT, listed: true });
  const direct = await maria.create({ class: "direct", peer: wolf.id });
  await maria.write(direct, TEXT);
  const request = await jugemu.create({ class: "direct", peer: maria.id });
  await jugemu.write(request, JAPANESE.repeat(3));
  const first = await wolf.write(group, `Permits: ${TEXT}`, { mentions: [1] });
  await maria.ask("PUT", `channels/${group}/pins/${first}`);
  const reply = await abd.write(group, ARABIC.repeat(3), { reply_to: first });
  await maria.write(group, `Mine: ${TEXT}`, { reply_to: reply });
  for (const one of [maria, wolf, abd]) {
    await one.write(group, TEXT, { thread: first });
    await one.ask("PUT", `channels/${group}/messages/${first}/reactions/${encodeURIComponent("👍")}`);
  }
  for (const one of [maria, abd])
    await one.ask("POST", "reports", {
      user: wolf.id,
      reason: "abuse",
      comment: TEXT,
      channel: group,
      messages: [first],
    });
  const { code } = await wolf.ask<{ code: string }>("POST", `channels/${open}/invitations`, {});
  return { maria, wolf, group, open, code, direct, request, first };
}

const TOURS = ["en", "de", "ar"].flatMap((code) => [1440, 390].map((width) => ({ code, width })));

for (const { code: tourLanguage, width } of TOURS) {
  const isPhone = width < 720;
  // A phone has the least room, and Arabic has the most checks. `./x web` and the night take the other tours too.
  const skipped = process.env.THRONG_CI && !(isPhone && tourLanguage === "ar") ? "left to the night" : skip;
  scenario(
    `the longest names and texts fit into every screen at ${width} px, in ${tourLanguage}`,
    skipped,
    async () => {
      setLanguage(tourLanguage);
      const { maria, wolf, group, open, code, direct, request, first } = await past(tourLanguage + width);
      const page = await logIn(maria.name, { viewport: { width, height: 844 }, hasTouch: isPhone });
      const go = (hash: string) => page.evaluate((hash) => void (location.hash = hash), hash);
      const dialog = page.getByRole("dialog").last();
      const look = async (name: string, text: string, within = page.locator("body")) => {
        await within.getByText(w(text)).filter({ visible: true }).first().waitFor();
        await inspect(page, `longest-${language}-${width}-${name}`, { isTour: true });
        assert.deepEqual(await untranslated(page, WRITTEN), [], `${name} has English words`);
        assert.deepEqual(await page.evaluate(cutTexts, plainTexts()), [], `${name} cuts texts off`);
        if (isRightToLeft) assert.deepEqual(await page.evaluate(mirrorFaults), [], `${name} is not mirrored`);
      };
      const lookAndClose = async (name: string, text: string) => {
        await look(name, text, dialog);
        await dialog
          .getByRole("button", { name: w("Close") })
          .first()
          .click();
      };
      const replies = t("count-replies", { count: 3 });
      const list = page.locator(".list");

      await look("list", WORD, list);
      await click(page, `${w("Mentions")} 1`);
      await look("mentions", "Permits:", list);
      await click(page, `${w("Threads")} ${w("with new replies")}`);
      await look("threads", replies, list);
      await page.getByRole("searchbox").fill("@abd");
      await look("found-people", ARABIC, list);
      await page.getByRole("searchbox").fill("office");
      await look("found", "Messages", list);
      await click(page, "All");
      await page.getByRole("button", { name: startsWith("Requests") }).click();
      await look("requests", JAPANESE, list);
      await go(`#/chat/${request}`);
      await look("request", "Decline");

      await go(`#/chat/${group}`);
      await page.locator(".pinned").waitFor();
      await choose(page, "Mine:", "Save for later");
      await page.locator(`[data-seq="${first}"]`).press("r");
      const file = { name: `${WORD}${WORD.slice(8)}.pdf`, mimeType: "application/pdf", buffer: Buffer.from("%PDF-") };
      await page.locator("input[type=file]").setInputFiles([file, await photo(page)]);
      await field(page).pressSequentially("@w");
      await look("composer", `@${wolf.name}`);
      await field(page).fill("For the poster");
      await click(page, "Send");
      await page.locator(".uploads li").first().waitFor({ state: "detached" });
      await page.locator(".file-picture img:not(.blur)").waitFor();
      await look("chat", "For the poster");
      await page.getByRole("button", { name: startsWith("Photo") }).click();
      await lookAndClose("viewer", ".png");
      await choose(page, replies, "Who reacted");
      await lookAndClose("reactors", ARABIC);
      await choose(page, replies, "Forward");
      await lookAndClose("forward", GROUP);
      await choose(page, replies, "Report");
      await lookAndClose("report", "Send report");
      await page.getByRole("log").getByRole("button", { name: WORD, exact: true }).first().click();
      await lookAndClose("card", `@${wolf.name}`);
      await click(page, "Chat options");
      await look("menu", "Go to a date");
      await click(page, "Pinned messages");
      await look("pins", "Unpin");
      await click(page, "Close", ...(isPhone ? ["Chat options"] : []), "Members");
      await look("members", "Leave group");
      await click(page, "Change group");
      await lookAndClose("group-settings", "Topic");
      await click(page, "Invite with a link", "Create link");
      await lookAndClose("invite", "Copy link");
      await click(page, "Webhooks");
      await lookAndClose("webhooks", "Create webhook");
      await click(page, "Make group open");
      await lookAndClose("make-open", "Let newcomers read earlier messages");
      await click(page, "Delete group");
      await lookAndClose("delete-group", "Delete");
      await click(page, "Close");
      await go(`#/chat/${group}/thread/${first}`);
      await look("thread", "Also send to the chat");
      await go(`#/chat/${group}`);
      await maria.write(group, `#${GROUP} ${MEETINGS}/${WORD}`);
      await page.locator(".meeting").waitFor();
      await click(page, "Voice call");
      await lookAndClose("meeting", "Start a meeting");
      await maria.ask("PATCH", `channels/${group}`, { archived: true });
      await look("archived", "Restore group");

      await go(`#/chat/${direct}`);
      await message(page, "The harbour office").waitFor();
      await look("direct", `@${wolf.name}`);
      const other = await logIn(wolf.name, { viewport: { width: 800, height: 600 } });
      await other.locator(`a[href$="${direct}"]`).click();
      await click(other, "Video call");
      await look("ringing", "Decline");
      await page
        .getByRole("button", { name: startsWith("Answer") })
        .first()
        .click();
      await look("call", t("calls-leave"));
      await click(page, t("calls-leave"));
      await other.context().close();

      await go("#/new");
      await page.getByRole("combobox").fill(wolf.name);
      await page.getByRole("option", { name: WORD }).click();
      await page.getByRole("combobox").fill("jugemu");
      await look("new-chat", JAPANESE, page.getByRole("listbox"));
      await go("#/groups");
      await look("directory", GROUP, page.getByRole("main"));
      await go(`#/invite/${code}`);
      await look("invited", `@${wolf.name}`, page.getByRole("main"));
      await go(`#/join/${open}`);
      await look("join", "Join", page.getByRole("main").getByRole("button"));
      await go("#/");
      await click(page, "Saved");
      await look("saved", "Mine:", list);
      await click(page, "Account", "Keyboard shortcuts");
      await lookAndClose("shortcuts", "New line");
      await click(page, "Account", "Settings");
      for (const tab of ["General", "People", "Devices", "Encryption", "Password", "Second factor", "My data"]) {
        await dialog.getByRole("button", { name: w(tab), exact: true }).click();
        await look(`settings-${tab.replace(" ", "-")}`, tab, dialog);
      }
      await click(page, "Encryption", "Set up encryption", "Create my key", "I have saved it");
      await go("#/new");
      await page.getByRole("combobox").fill(wolf.name);
      await page.getByRole("option", { name: `@${wolf.name}` }).click();
      await page.getByLabel(w("Encrypt from end to end")).check();
      await page.locator("main form .go").click();
      await field(page).fill(TEXT);
      await click(page, "Send");
      await look("encrypted", "Discard the waiting messages");
      await click(page, "Chat options", "Who can read this");
      await lookAndClose("keys", WORD);
      await go("#/");
      await click(page, "Account", "Administration");
      await look("admin", t("reported-by-name", { name: maria.name }));
      // Two reports of one message are one case.
      await click(page, "Dismiss", "Close report");
      await page.getByText(w("No report is open.")).waitFor();
      await go("#/admin/people");
      await click(page, t("manage-name", { name: wolf.name }));
      await look("admin-person", "Reset password");
      await go("#/admin/features");
      await look("admin-features", MEETINGS);
      await go("#/admin/log");
      await look("admin-log", t("log-word-abuse"));
      await go("#/");
      await click(page, "Account", "Switch account");
      await look("accounts", OWN);
      await go(`#/invite/${code}`);
      await look("sign-in-invited", GROUP);
      await click(page, "Create another account");
      await look("sign-up", "Have an account?");
    },
  );
}

async function photo(page: Page) {
  const buffer = await page.screenshot({ clip: { x: 0, y: 0, width: 240, height: 320 } });
  return { name: `${WORD}.png`, mimeType: "image/png", buffer };
}
