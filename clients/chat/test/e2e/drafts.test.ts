/** What someone writes keeps its quote and its mentions, and a long quote keeps to its place. */

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { Accounts } from "../../../typescript/src/index.ts";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { skip, Throng } from "../../../typescript/test/support/throng.ts";
import { untilIs } from "../../../typescript/test/support/until.ts";
import { closeWindows, hasValue, inspect, launch, openWindow } from "../support/browser.ts";
import { choose, click, field, logIn, message, PASSWORD, press, row, say } from "../support/people.ts";

const LONG_NAME = "Maximiliane Freifrau von und zu Hohenlohe-Waldenburg-Schillings";
const LONG_TEXT = "We moved the release to Friday because the payment provider has not confirmed the keys. ".repeat(4);

interface Event {
  readonly text?: string;
  readonly reply_to?: number;
  readonly mentions?: readonly number[];
}

let browser: Browser;
let node: Throng;

before(async () => {
  browser = await launch();
  if (!skip) node = await Throng.start();
});
afterEach(() => closeWindows(browser));
after(async () => {
  await browser?.close();
  await node?.stop();
});

/** A group of three with one long message by its owner. The third member never writes. */
async function group(names: readonly [string, string, string]) {
  const [owner, ...others] = names.map(() => new Accounts({ url: node.url })) as [Accounts, Accounts, Accounts];
  await owner.signUp(names[0], PASSWORD, LONG_NAME);
  const members = await Promise.all(
    others.map(async (one, at) => (await one.signUp(names[at + 1]!, PASSWORD)).profile.id),
  );
  const { id } = await owner.request<{ id: string }>("POST", "/v1/channels", { class: "group", members: [members[0]] });
  const path = `/v1/channels/${id}`;
  await owner.request("PUT", `${path}/members/${members[1]}`);
  await owner.request("PATCH", path, { name: "Release" });
  const { seq } = await owner.request<{ seq: number }>("POST", `${path}/messages`, { text: LONG_TEXT });
  const stored = (text: string) =>
    untilIs(
      async () =>
        (await owner.request<{ events: Event[] }>("GET", `${path}/events`)).events.find((it) => it.text === text),
      Boolean,
    );
  return { owner, path, seq, stored };
}

async function open(name: string, options = {}): Promise<Page> {
  const page = await openWindow(browser, node.url, options);
  await logIn(page, name);
  await row(page, "Release").click();
  await message(page, "We moved").first().waitFor();
  return page;
}

scenario(
  "typed text outlasts a second tab and a refused edit, and a stranger's name is pointed out",
  skip,
  async () => {
    const { owner, path, stored } = await group(["ida", "jon", "kim"]);
    const page = await open("jon");
    const tab = await page.context().newPage();
    await tab.goto(page.url());
    await field(tab).fill("from the other tab");
    await hasValue(field(page), "from the other tab");
    await field(page).press("Enter");
    await stored("from the other tab");

    await field(page).fill("a draft");
    await choose(page, "from the other tab", "Edit");
    await page.getByLabel("Edit your message").fill("much better words");
    await hasValue(tab.getByLabel("Edit your message"), "much better words");
    await tab.close();
    const { events } = await owner.request<{ events: { seq: number; text?: string }[] }>("GET", `${path}/events`);
    await owner.request("DELETE", `${path}/messages/${events.find(({ text }) => text === "from the other tab")!.seq}`);
    await page.getByLabel("Edit your message").press("Enter");
    await hasValue(page.getByLabel("Edit not saved"), "much better words");
    await hasValue(field(page), "a draft");
    await inspect(page, "refused-edit");
    await click(page, "Edit again");
    await hasValue(page.getByLabel("Edit your message"), "much better words");
    await page.keyboard.press("Escape");

    const { users } = await owner.request<{ users: { id: string }[] }>("GET", "/v1/users?name=kim");
    await owner.request("DELETE", `${path}/members/${users[0]!.id}`);
    await page
      .getByRole("log")
      .getByText(/removed/)
      .waitFor();
    await field(page).fill("@kim, please deploy");
    await click(page, "Send");
    await page.getByText("@kim is not notified").waitFor();
  },
);

scenario(
  "a draft keeps its quote in another chat and across a reload, and the quote fits the window",
  skip,
  async () => {
    const { owner, path, seq, stored } = await group(["ann", "bob", "cem"]);
    await owner.request("POST", `${path}/messages`, { text: "Any objections?", reply_to: seq });
    const page = await open("bob");
    await page.locator(`[data-seq="${seq}"]`).hover();
    await page.locator(`[data-seq="${seq}"]`).getByRole("button", { name: "Reply", exact: true }).click();
    await field(page).fill("thanks @cem");
    await page.getByRole("link", { name: "New chat" }).click();
    await row(page, "Release").click();
    await page.reload();
    await page.locator(".with").getByText("We moved").waitFor();
    await hasValue(field(page), "thanks @cem");
    await field(page).fill("thanks @ce");
    await field(page).fill("thanks @cem");
    await page.getByRole("option", { name: "cem" }).waitFor();
    await click(page, "Send");
    const { reply_to, mentions } = (await stored("thanks @cem"))!;
    assert.deepEqual([reply_to, mentions], [seq, [1, 3]]);
    assert.equal(await page.locator(".with, .names").count(), 0);

    // An edit waits too, and a person who was renamed meanwhile can be mentioned.
    await choose(page, "thanks @cem", "Edit");
    const edit = page.getByLabel("Edit your message");
    await edit.fill("many thanks");
    await page.getByRole("link", { name: "New chat" }).click();
    await row(page, "Release").click();
    await hasValue(edit, "many thanks");
    await page.reload();
    await hasValue(edit, "many thanks");
    await page.locator(".with").getByText("thanks @cem").waitFor();
    node.operate("user", "rename", "cem", "kemal");
    await untilIs(
      () => edit.fill("thanks @kem").then(() => page.getByRole("option", { name: "kemal" }).count()),
      Boolean,
    );
    await click(page, "Don’t change the message");

    await page.locator(`[data-seq="${seq}"]`).press("r");
    for (const width of [1440, 390]) {
      await page.setViewportSize({ width, height: 850 });
      await inspect(page, `long-quotes-${width}`);
      for (const quote of await page.locator(".quote, .with").all()) {
        const box = (await quote.boundingBox())!;
        assert.ok(box.x >= 0 && box.x + box.width <= width && box.width > 150 && box.height < 50, JSON.stringify(box));
      }
    }
  },
);

scenario("a mention that is written after a start without a network reaches its person", skip, async () => {
  const { stored } = await group(["dan", "eva", "fay"]);
  const page = await open("eva", { serviceWorkers: "allow" });
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  const kept = async () =>
    (await (await caches.match((await caches.keys()).find((it) => it.includes("names")) ?? ""))?.text()) ?? "";
  await untilIs(
    () => page.evaluate(kept),
    (names) => names.includes("fay"),
  );
  await node.kill();
  await page.reload();
  await message(page, "We moved").waitFor();
  await field(page).fill("@fay please approve");
  await field(page).press("Enter");
  await message(page, "please approve").waitFor();
  await page.reload();
  await node.start();
  assert.deepEqual((await stored("@fay please approve"))!.mentions, [3]);
});

scenario("a name that a message cannot mention is never dropped without a word", skip, async () => {
  const { owner, path, stored } = await group(["una", "vic", "wes"]);
  const page = await openWindow(browser, node.url);
  await logIn(page, "vic");
  await row(page, "Release").waitFor();
  await page.context().setOffline(true);
  await row(page, "Release").click();
  await field(page).fill("@wes production is down");
  await field(page).press("Enter");
  await message(page, "production is down").waitFor();
  await page.context().setOffline(false);
  assert.deepEqual((await stored("@wes production is down"))!.mentions, [3]);

  await owner.request("PATCH", path, { mention_all: "admin" });
  await page.reload();
  await field(page).fill("@we");
  await page.getByRole("option", { name: /wes/ }).waitFor();
  await field(page).fill("@everyone help");
  await click(page, "Send");
  await page.getByText("You may not mention everyone").waitFor();

  await new Accounts({ url: node.url }).signUp("xena", PASSWORD);
  for (const [text, warning] of [
    ["@xena can help", "Only members of this chat can be mentioned"],
    ["@here hello", "@here notifies no one. You may not"],
    ["@channel look", "Write @everyone to notify"],
  ] as const) {
    await say(page, text);
    await page.getByText(warning).first().waitFor();
  }
  await stored("@channel look");
  await choose(page, "look", "Edit");
  await page.getByRole("textbox", { name: "Edit your message" }).fill("@everyone look");
  await page.keyboard.press("Enter");
  await page.getByText("An edit cannot notify everyone").first().waitFor();

  await field(page).fill("one more thing");
  await owner.request("PATCH", path, { post: "admin" });
  await hasValue(page.getByLabel("Your draft"), "one more thing");
  await owner.request("DELETE", `${path}/members/${(await owner.find("vic"))!.id}`);
  await page.reload();
  await page.getByRole("heading", { name: "This chat is not available" }).waitFor();
  await hasValue(page.getByLabel("Your draft"), "one more thing");
  await click(page, "Discard the draft");
  await page.getByLabel("Your draft").waitFor({ state: "detached" });
});

scenario(
  "a reply does not discard an edit, and the draft of a thread is found and keeps its choice",
  skip,
  async () => {
    const { seq, stored } = await group(["pam", "quin", "rob"]);
    const page = await open("quin");
    await say(page, "a first try");
    await stored("a first try");
    await choose(page, "a first try", "Edit");
    const edit = page.getByRole("textbox", { name: "Edit your message" });
    await edit.fill("a second try");
    await press(page.getByRole("log").getByRole("listitem").filter({ hasText: "We moved" }), "Reply");
    await page.getByText("Save or cancel your edit first.").first().waitFor();
    await hasValue(edit, "a second try");
    await edit.press("Enter");

    await page.evaluate((seq) => void (location.hash += `/thread/${seq}`), seq);
    const thread = page.getByRole("complementary", { name: "Thread" });
    await thread.getByRole("textbox").fill("half a thought");
    await thread.getByLabel("Also send to the chat").check();
    await click(page, "Close");
    await page.reload();
    await click(page, "Your draft in a thread");
    await hasValue(thread.getByRole("textbox"), "half a thought");
    assert.ok(await thread.getByLabel("Also send to the chat").isChecked());
  },
);

scenario("one gesture does one thing, and the keys of an input method do nothing", skip, async () => {
  const { stored } = await group(["abe", "bea", "cyd"]);
  const page = await open("bea");
  await say(page, "take 0");
  await stored("take 0");
  await field(page).fill("half a thought");
  // However slow the machine is, the two presses are one gesture.
  await page.clock.setFixedTime(Date.now());
  const edit = page.getByLabel("Edit your message");
  const { keyboard } = page;
  const gestures = [
    () => page.getByRole("button", { name: "Save", exact: true }).dblclick(),
    () => keyboard.press("Enter").then(() => keyboard.press("Enter")),
    async () => {
      await keyboard.down("Enter");
      await page.clock.setFixedTime(Date.now() + 5_000);
      await keyboard.down("Enter");
      await keyboard.up("Enter");
    },
  ];
  for (const [at, gesture] of gestures.entries()) {
    await page.locator("li.m[tabindex]", { hasText: `take ${at}` }).press("e");
    await edit.fill(`take ${at + 1}`);
    await gesture();
    await stored(`take ${at + 1}`);
    await hasValue(field(page), "half a thought");
  }

  // The key of E on a Russian keyboard.
  await page.locator("li.m", { hasText: "take 3" }).dispatchEvent("keydown", { key: "у", code: "KeyE" });
  await edit.fill("こんにちは＠ｃ");
  await page.getByRole("option", { name: "cyd" }).waitFor();
  await keyboard.press("Escape");
  await page.getByRole("listbox").waitFor({ state: "detached" });
  for (const key of ["Escape", "Enter"]) await edit.dispatchEvent("keydown", { key, isComposing: true });
  await hasValue(edit, "こんにちは＠ｃ");

  // The second half of a double click meets Send, because the first was on another button.
  await keyboard.press("Escape");
  await page.getByRole("button", { name: "Emoji" }).dispatchEvent("click", { detail: 1 });
  await page.getByRole("button", { name: "Send", exact: true }).evaluate((button) => {
    button.closest("form")?.querySelector("textarea")?.dispatchEvent(new Event("input"));
    button.dispatchEvent(new MouseEvent("click", { detail: 2, bubbles: true, cancelable: true }));
  });
  await hasValue(field(page), "half a thought");
  await field(page).fill("a whole thought");
  await keyboard.press("Enter");
  await stored("a whole thought");

  // Adding a file begins another gesture, however soon after an edit.
  await page.locator("li.m[tabindex]", { hasText: "a whole thought" }).press("e");
  await edit.fill("a better thought");
  await keyboard.press("Enter");
  await page
    .locator("input[type=file]")
    .setInputFiles({ name: "plan.txt", mimeType: "text/plain", buffer: Buffer.from("plan") });
  await page.getByRole("button", { name: "Remove plan.txt" }).waitFor();
  await field(page).press("Enter");
  await page.getByRole("button", { name: "Download plan.txt" }).waitFor();
});

scenario("a mention outlasts a change of the username, and other words after an @ stay text", skip, async () => {
  const { owner, path } = await group(["dee", "eli.miller", "flo"]);
  const mentions = [2]; // the second member
  for (const text of ["@media is wrong, @eli.miller", "ask @dee or @nobody", "@eli.miller please sign, says @flo"]) {
    await owner.request("POST", `${path}/messages`, { text, mentions: text.includes("eli") ? mentions : [] });
  }
  node.operate("user", "rename", "eli.miller", "eli.stone");
  const page = await open("flo");
  await page.locator("li.m", { hasText: "please sign" }).getByRole("button", { name: "@eli.miller" }).click();
  await page.getByRole("dialog").getByText("@eli.stone").waitFor();
  assert.equal(await page.locator(".say button", { hasText: /@media|@nobody/ }).count(), 0);
});
