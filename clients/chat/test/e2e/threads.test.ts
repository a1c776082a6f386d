/** Threads, forwarding, who reacted, and mentions by edits. */

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import type { Browser, BrowserContextOptions, Locator } from "playwright-core";
import { filesOf } from "../../../typescript/src/client/attachments.ts";
import { Accounts, connect, type SendOptions } from "../../../typescript/src/index.ts";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { userOf } from "../../../typescript/test/support/server.ts";
import { until, untilIs } from "../../../typescript/test/support/until.ts";
import { closeWindows, inspect, launch, openWindow } from "../support/browser.ts";
import { choose, click, field, fresh, logIn, message, PASSWORD, press, row, say, signUp } from "../support/people.ts";
import { type Server, startServer } from "../support/server.ts";
import { StandIn } from "../support/stand-in.ts";

const NO_NODE = (process.env.THRONG_URL ?? process.env.THRONG_BIN) ? false : "there is no node";
const FILE = { name: "menu.txt", mimeType: "text/plain", buffer: Buffer.from("soup") };

let browser: Browser;
let server: Server;
/** What the running test has started. */
const ends: (() => unknown)[] = [];

before(async () => {
  server = await startServer();
  browser = await launch();
});

afterEach(async () => {
  await closeWindows(browser);
  for (const end of ends.splice(0).reverse()) await end();
});

after(async () => {
  await browser?.close();
  await server?.stop();
});

scenario("a thread shows who replied, and is read also if its replies were deleted", NO_NODE, async () => {
  const { page, chat, me, send } = await stage("rhea", "sven");
  const first = await send("it is out :tada:", { mentions: [me] });
  await row(page, "it is out 🎉").click();
  const reply = await send("no, it is not", { thread: first });
  await page.getByRole("button", { name: "1 reply 1 new" }).locator(".p", { hasText: "s" }).waitFor();
  await page.getByRole("link", { name: "New chat" }).click();
  for (const seq of [reply, first]) await chat.delete(seq);
  await page.reload();
  await click(page, "Threads with new replies");
  await page.locator("a.followed").click();
  await page.getByRole("button", { name: "Threads", exact: true }).waitFor();
});

scenario("replies stay in their thread, which has its own count, address and list", NO_NODE, async () => {
  const { page, chat, me, send } = await stage("pam", "quy");
  await row(page, "Picnic").click();
  await say(page, "who brings what?");
  await until(() => chat.info.snapshot.last?.text === "who brings what?");
  const first = chat.info.snapshot.head;
  await send("I have the bread", { thread: first });
  await send(`and you, @${fresh("pam")}?`, { thread: first, mentions: [me] });
  await page.getByRole("button", { name: "2 replies @ 2 new" }).waitFor();
  await page.getByRole("button", { name: "2 new replies in a thread" }).waitFor();
  await row(page, "2 new in threads").getByTitle("1 message for you").waitFor();
  await untilIs(
    () => page.title(),
    (title) => title.startsWith("(1) "),
  );
  assert.equal(await message(page, "I have the bread").count(), 0);
  await click(page, "Unread 1", "Threads with new replies");
  await row(page, "and you,").waitFor();
  await inspect(page, "threads-list");

  await row(page, "who brings what?").click();
  const thread = page.getByRole("complementary", { name: "Thread" });
  await thread.getByText("2 new replies").waitFor();
  await untilIs(
    () => page.title(),
    (title) => !title.startsWith("("),
  );
  await act(thread, "I have the bread", "Reply");
  await thread.locator("input[type=file]").setInputFiles(FILE);
  await thread.getByRole("button", { name: "Remove menu.txt" }).waitFor();
  await write(thread, "then I bring soup");
  await thread.getByRole("group").getByText("menu.txt").waitFor();
  await thread.getByLabel("Also send to the chat").check();
  await write(thread, "we meet at noon");
  await message(page, "we meet at noon").waitFor();
  const stored = await untilIs(
    () => chat.thread(first),
    (replies) => replies.length === 4,
  );
  const facts = stored.slice(2).map((reply) => [reply.threadOnly, reply.replyTo, filesOf(reply).length]);
  assert.deepEqual(facts, [
    [true, first + 1, 1],
    [false, undefined, 0],
  ]);
  assert.equal(await thread.getByLabel("Also send to the chat").isChecked(), false);
  await inspect(page, "thread");

  await page.reload();
  await thread.getByText("4 replies").waitFor();
  await click(page, "Unfollow", "Threads");
  await page.getByText("You follow the threads that you begin").waitFor();
  await click(page, "Close", "Mentions");
  await row(page, "and you,").click();
  await thread.locator(`[data-seq="${first + 2}"]:focus`).waitFor();

  await thread.getByRole("textbox").fill("and cheese");
  await click(page, "Close", "All");
  await send("one more thing", { thread: first, mentions: [me] });
  await row(page, "new in threads").click({ button: "right" });
  await click(page, "Mark threads as read");
  await row(page, "new in threads").waitFor({ state: "detached" });
  await page.getByRole("link", { name: "New chat" }).click();
  await row(page, "Draft: and cheese").waitFor();
});

scenario(
  "on a phone, a long thread opens at its first unread reply, pages, and closes with Back",
  NO_NODE,
  async () => {
    const { page, chat, me, send } = await stage("rae", "sol", { viewport: { width: 390, height: 800 } });
    const first = await send("the plan", { mentions: [me] });
    await Promise.all(Array.from({ length: 300 }, (_, at) => send(`answer ${at + 1}.`, { thread: first })));
    await page.getByRole("link", { name: "300 new in threads" }).click();
    await page.getByRole("button", { name: "300 replies 300 new" }).click();
    const replies = page.getByRole("group", { name: "Replies" });
    await replies.getByText("300 new replies").waitFor();
    const seen = await replies.evaluate((box) => {
      const isAbove = (row: Element) => row.getBoundingClientRect().top < box.getBoundingClientRect().bottom;
      return [...box.querySelectorAll("[data-seq]")].filter(isAbove).length - 1;
    });
    await page.getByRole("button", { name: `${300 - seen} new replies`, exact: true }).waitFor();
    await inspect(page, "thread-phone");
    await act(replies, "answer 2.", "More actions");
    await click(page, "Forward");
    await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await page.goBack();
    await field(page).waitFor();

    // A link leads past unread replies, which stay unread.
    await page.evaluate((hash) => void (location.hash = hash), `#/chat/${chat.id}/${first + 150}`);
    await replies.locator(`[data-seq="${first + 150}"]:focus`).waitFor();
    await page.getByRole("button", { name: `${300 - seen} new replies`, exact: true }).waitFor();
    for (const [top, text] of [
      [0, "the plan"],
      [1e6, "answer 300."],
    ] as const) {
      const scroll = (box: HTMLElement, top: number) => {
        box.scrollTop = top;
        return box.textContent ?? "";
      };
      await untilIs(
        () => replies.evaluate(scroll, top),
        (all) => all.includes(text),
      );
      assert.ok((await replies.locator("[data-seq]").count()) <= 80);
    }
    await replies.evaluate((box) => (box.scrollTop = 1e6));
    await untilIs(
      () => page.title(),
      (title) => !title.startsWith("("),
    );
    await click(page, "Close");
    await page.locator(`[data-seq="${first}"]:focus`).waitFor();
  },
);

scenario("a chat that ends with thousands of replies opens at its messages in a few requests", false, async () => {
  const standIn = new StandIn();
  ends.push(() => standIn.close());
  for (const name of ["alice", "bob"]) standIn.register(name, PASSWORD);
  const chat = standIn.direct("alice", "bob");
  for (let at = 1; at <= 200; at += 1) standIn.say(chat, "bob", `message ${at}.`);
  for (let at = 1; at <= 5_000; at += 1) standIn.reply(chat, "bob", 202, `answer ${at}.`);
  chat.read.set(userOf("alice"), 202);
  const page = await openWindow(browser, await standIn.listen());
  await click(page, "Log in");
  await logIn(page, "alice");
  await row(page, "message 200.").waitFor();
  const sent = standIn.session.frames.length;
  await row(page, "bob").click();
  await click(page, "5,000 replies");
  await page.getByRole("group", { name: "Replies" }).getByText("answer 5000.").waitFor();
  const requests = standIn.session.frames.slice(sent).filter((frame) => "request" in frame && "channel" in frame);
  assert.ok(requests.length <= 20, requests.map(({ name }) => name).join());
  const scrollUp = (box: HTMLElement) => {
    box.scrollTop = 0;
    return box.textContent ?? "";
  };
  await untilIs(
    () => page.getByRole("log").evaluate(scrollUp),
    (text) => text.includes("message 1."),
  );
  assert.equal(await message(page, "answer").count(), 0);
});

scenario("a message is forwarded with its file, shows who reacted, and mentions by an edit", NO_NODE, async () => {
  const { page, chat, client, me, send } = await stage("tia", "udo");
  const direct = await client.open(me);
  const other = await client.create([me]);
  await other.configure({ name: "Kitchen" });
  await direct.send("hello");
  const old = await send("who has the key?");
  await row(page, "Picnic").click();
  await page.locator("input[type=file]").setInputFiles(FILE);
  await page.getByRole("button", { name: "Remove menu.txt" }).waitFor();
  await say(page, "for Friday");
  await until(() => chat.info.snapshot.last?.text === "for Friday");
  await chat.react(old + 1, "👍");
  await page.getByRole("button", { name: "👍, 1" }).waitFor();
  await choose(page, "for Friday", "Who reacted");
  await page
    .getByRole("dialog")
    .getByRole("listitem")
    .filter({ hasText: fresh("udo") })
    .getByText("👍")
    .waitFor();
  await inspect(page, "reactors");
  await click(page, "Close");

  await choose(page, "for Friday", "Forward");
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("checkbox", { name: fresh("udo") }).check();
  await dialog.getByRole("searchbox").fill("kitch");
  await page.keyboard.press("Enter");
  await inspect(page, "forward");
  await click(page, "Send to 2 chats", "Done");
  const isThere = ({
    info: {
      snapshot: { last },
    },
  }: typeof chat) => last?.text === "for Friday" && filesOf(last)[0]?.name === FILE.name;
  await until(() => isThere(direct) && isThere(other));

  await choose(page, "for Friday", "Edit");
  await page.getByLabel("Edit your message").fill(`for Friday, @${fresh("udo")} `);
  await click(page, "Save");
  await until(() => chat.info.snapshot.mentions === 1);
  await row(page, "Kitchen").click();
  await page.getByRole("log").getByRole("listitem").filter({ hasText: "Forwarded" }).getByText(FILE.name).waitFor();
  await chat.edit(old, `who has the key, @${fresh("tia")}?`, { mentions: [me] });
  await row(page, "Picnic").getByTitle("1 message for you").waitFor();
  await click(page, "Mentions 1");
  await row(page, "who has the key, @").click();
  await page.locator(`[data-seq="${old}"]:focus`).waitFor();
  await page.getByRole("button", { name: "Mentions", exact: true }).waitFor();
});

/** A person in a window, and another one with the SDK, who has made a group for both. */
async function stage(reader: string, writer: string, options?: BrowserContextOptions) {
  const page = await openWindow(browser, server.url, options);
  const accounts = new Accounts({ url: server.url });
  await Promise.all([signUp(page, fresh(reader)), accounts.signUp(fresh(writer), PASSWORD)]);
  const client = connect({ url: server.url, token: accounts.token });
  ends.push(() => client.close());
  const me = (await accounts.find(fresh(reader)))?.id ?? "";
  const chat = await client.create([me]);
  await chat.configure({ name: "Picnic" });
  chat.events.subscribe(() => {}); // sends leave the outbox when their events arrive
  const send = async (text: string, options?: SendOptions) => {
    const result = await chat.send(text, options);
    assert.ok(result.outcome === "stored");
    return result.seq;
  };
  return { page, client, chat, me, send };
}

async function act(place: Locator, text: string, button: string): Promise<void> {
  await press(place.getByRole("listitem").filter({ hasText: text }).first(), button);
}

async function write(thread: Locator, text: string): Promise<void> {
  await thread.getByRole("textbox").fill(text);
  await thread.getByRole("textbox").press("Enter");
}
