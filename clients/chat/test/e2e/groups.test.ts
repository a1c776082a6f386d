/** A company's first month: links to groups, @here, opening and archiving, previews and meetings. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { after, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { Accounts } from "../../../typescript/src/index.ts";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { skip, Throng } from "../../../typescript/test/support/throng.ts";
import { untilIs } from "../../../typescript/test/support/until.ts";
import { hasValue, inspect, launch, openWindow } from "../support/browser.ts";
import { choose, click, field, logIn, message, PASSWORD, row, say } from "../support/people.ts";

const PHONE = { viewport: { width: 390, height: 844 } };

/** Pages with previews. Their titles have their paths. */
const site = createServer(({ url }, answer) => {
  if (url === "/picture") return void answer.setHeader("content-type", "image/png").end(readFileSync("src/icon.png"));
  answer.setHeader("content-type", "text/html").end(`<title>Ferries &lt;b&gt;${url}</title>
    <meta property="og:description" content="Every 20 minutes from the old quay, until 01:00.">
    <meta property="og:image" content="${siteUrl}/picture">`);
});

let siteUrl: string;
let browser: Browser;
let node: Throng;
let people: Record<"alice" | "bob" | "carol" | "dave" | "erin", Awaited<ReturnType<typeof person>>>;
/** Alice is an admin at a laptop, and Bob has a phone. The others are offline. */
let alice: Page;
let bob: Page;

async function person(name: string) {
  const accounts = new Accounts({ url: node.url });
  const { profile } = await accounts.signUp(name, PASSWORD);
  const ask = <T>(method: string, path: string, body?: object) => accounts.request<T>(method, `/v1/${path}`, body);
  const create = async (kind: string, settings: object, members: readonly { id: string }[] = []) => {
    const { id } = await ask<{ id: string }>("POST", "channels", { class: kind, members: members.map(({ id }) => id) });
    await ask("PATCH", `channels/${id}`, settings);
    return id;
  };
  return { id: profile.id, ask, create };
}

before(async () => {
  if (skip) return;
  await once(site.listen(0, "127.0.0.1"), "listening");
  siteUrl = `http://127.0.0.1:${(site.address() as AddressInfo).port}`;
  const urls = JSON.stringify(["late", "early", "old", "picture"].map((path) => `${siteUrl}/${path}`));
  const settings = `[channels]\nconsent = false\n[integrations]\nprivate_urls = ${urls}`;
  [browser, node] = await Promise.all([launch(), Throng.startWith(settings)]);
  people = {
    alice: await person("alice"),
    bob: await person("bob"),
    carol: await person("carol"),
    dave: await person("dave"),
    erin: await person("erin"),
  };
  node.operate("user", "role", "alice", "admin");
  [alice, bob] = await Promise.all([openWindow(browser, node.url), openWindow(browser, node.url, PHONE)]);
  await Promise.all([logIn(alice, "alice"), logIn(bob, "bob")]);
});
after(async () => {
  site.close();
  await browser?.close();
  await node?.stop();
});

const go = (page: Page, hash: string) => page.evaluate((hash) => void (location.hash = hash), hash);
const confirm = (page: Page, name: string) =>
  page.getByRole("dialog").getByRole("button", { name, exact: true }).click();

scenario("a group is linked, called with @here, opened, archived and restored", skip, async () => {
  const crew = await people.alice.create("group", { name: "Crew" }, [people.bob, people.carol]);
  const plans = await people.alice.create("group", { name: "Secret plans" });
  await people.alice.ask("POST", `channels/${plans}/messages`, { text: "written in private" });
  await people.carol.create("open", { name: "Book club", listed: true });
  await untilIs(
    () => people.bob.ask<{ groups: object[] }>("GET", "directory?q=book"),
    ({ groups }) => groups.length,
  );

  await row(alice, "Crew").click();
  await field(alice).pressSequentially("#boo");
  await alice.getByRole("option", { name: "Book club Open group" }).waitFor();
  await inspect(alice, "suggested-groups");
  await field(alice).press("Enter");
  await field(alice).pressSequentially("and #sec");
  await alice.getByRole("option", { name: "Secret plans Private group" }).click();
  await field(alice).pressSequentially("@he");
  await alice.getByRole("option", { name: "Members who are online" }).click();
  await hasValue(field(alice), "#Book club and #Secret plans @here ");
  await field(alice).press("Enter");
  type Events = { events: { kind: string; here?: boolean; mentions?: number[] }[] };
  const sent = await untilIs(
    async () => (await people.carol.ask<Events>("GET", `channels/${crew}/events`)).events.at(-1),
    (last) => last?.kind === "message",
  );
  assert.deepEqual([sent?.here, sent?.mentions], [true, [2]], "only Bob is online");

  await bob.getByTitle("1 message for you").click();
  const links = bob.getByRole("log").getByRole("link");
  await bob.locator("mark.at", { hasText: "@here" }).waitFor();
  await links.getByText("#Book club").waitFor();
  assert.deepEqual(await links.allTextContents(), ["#Book club"]);
  await links.click();
  await bob.locator(".card", { hasText: "Book club" }).waitFor();
  await click(bob, "Join");
  await bob.getByRole("heading", { name: "Book club" }).waitFor();

  await alice.getByRole("log").getByRole("link", { name: "#Secret plans" }).click();
  await message(alice, "written in private").waitFor();
  await click(alice, "Members", "Make group open");
  assert.equal(await alice.getByLabel("Let newcomers read earlier messages").isChecked(), false);
  await inspect(alice, "make-group-open");
  await confirm(alice, "Make group open");
  await message(alice, "You made this group open, without its earlier messages").waitFor();
  await alice.locator(".bar").getByText("Open group").waitFor();
  await say(alice, "written in the open");
  await go(bob, `#/join/${plans}`);
  await click(bob, "Join");
  await message(bob, "written in the open").waitFor();
  assert.equal(await message(bob, "written in private").count(), 0);

  await click(alice, "Archive for everyone");
  await confirm(alice, "Archive for everyone");
  await message(bob, "alice archived this group for everyone").waitFor();
  await bob.getByText("An admin of the group can restore it").waitFor();
  await bob.getByRole("log").getByRole("listitem").filter({ hasText: "written in the open" }).hover();
  await bob.getByRole("button", { name: "More actions" }).waitFor();
  assert.equal(await bob.getByRole("button", { name: /^(React|Reply|Voice call|Send|Restore group)$/ }).count(), 0);
  await inspect(bob, "archived-on-a-phone");
  await alice.locator(`.rows [href$="${plans}"]`).waitFor({ state: "detached" });
  await click(alice, "Archive");
  await row(alice, "Secret plans").getByRole("img", { name: "Archived for everyone" }).waitFor();
  await inspect(alice, "archived");
  await click(alice, "Restore group");
  await say(bob, "back again");
  await message(alice, "You restored this group").waitFor();
});

scenario("an admin turns on previews and meetings, and readers contact only their server", skip, async () => {
  const { alice: owner, ...others } = people;
  const hall = await owner.create("group", { name: "Hall" }, Object.values(others));
  const write = (text: string) => owner.ask<{ seq: number }>("POST", `channels/${hall}/messages`, { text });
  await write(`far above: ${siteUrl}/old`);
  for (let count = 0; count < 4; count += 1) await write("one of many lines in between\n".repeat(14));
  const late = await write(`Already online: ${siteUrl}/late`);
  await others.bob.ask("PUT", `channels/${hall}/read`, { seq: late.seq });
  const requests: string[] = [];
  bob.on("request", (request) => requests.push(request.url()));
  const previewed = () => requests.flatMap((url) => /messages\/(\d+)\/preview/.exec(url)?.[1] ?? []).map(Number);

  await go(alice, "#/admin/features");
  await click(alice, "Turn previews on");
  await alice.getByLabel("Your password").fill(PASSWORD);
  await confirm(alice, "Turn previews on");
  await click(alice, "Set the address");
  await alice.getByLabel("Address for meetings").fill("https://meet.example");
  await alice.getByLabel("Your password").fill(PASSWORD);
  await click(alice, "Save");
  await alice.getByRole("button", { name: "Remove the address" }).waitFor();
  await inspect(alice, "links-and-meetings");

  await go(bob, `#/chat/${hall}`);
  await bob.reload();
  await bob.locator("a.link-card", { hasText: "Ferries <b>/late" }).locator("img").waitFor();
  const below = () => bob.getByRole("log").evaluate((box) => box.scrollHeight - box.scrollTop - box.clientHeight);
  await untilIs(below, (pixels) => pixels < 2);
  await go(alice, `#/chat/${hall}`);
  await choose(alice, "Already online", "Edit");
  await alice.getByRole("textbox", { name: "Edit your message" }).fill(`Already online: ${siteUrl}/early`);
  await click(alice, "Save");
  for (const page of [alice, bob]) await page.locator("a.link-card", { hasText: "Ferries <b>/early" }).waitFor();

  await click(alice, "Video call");
  await alice.locator("button:focus", { hasText: "Start a meeting" }).waitFor();
  await inspect(alice, "call-or-meeting");
  await alice.keyboard.press("Enter");
  const join = bob.getByRole("log").getByRole("link", { name: "Join", exact: true });
  assert.match((await join.getAttribute("href"))!, /^https:\/\/meet\.example\/[\da-f]{32}$/);
  await inspect(bob, "cards-on-a-phone");
  await inspect(alice, "cards");
  assert.deepEqual(previewed(), [late.seq, late.seq], "neither the meeting nor the message far above");
  assert.deepEqual(
    requests.filter((url) => !url.startsWith(node.url)),
    [],
  );
});
