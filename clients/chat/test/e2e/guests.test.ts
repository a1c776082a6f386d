/** A contractor comes in by the link of one group, and an admin changes their access. */

import assert from "node:assert/strict";
import { after, before } from "node:test";
import type { Browser } from "playwright-core";
import { Accounts } from "../../../typescript/src/index.ts";
import { scenario } from "../../../typescript/test/support/scenario.ts";
import { skip, Throng } from "../../../typescript/test/support/throng.ts";
import { inspect, launch, openWindow } from "../support/browser.ts";
import { click, logIn, PASSWORD, row, say } from "../support/people.ts";

const PHONE = { viewport: { width: 390, height: 844 } };

let browser: Browser;
let node: Throng;

before(async () => {
  browser = await launch();
  if (!skip) node = await Throng.startWith('[accounts]\nurl = "https://chat.example"\nsign_up = false');
});
after(async () => {
  await browser?.close();
  await node?.stop();
});

async function colleague(name: string): Promise<Accounts> {
  const accounts = new Accounts({ url: node.url });
  const invitation = node.operate("user", "invite").split("/").at(-1);
  await accounts.enter("/v1/accounts", { name, password: PASSWORD, invitation });
  return accounts;
}

scenario("a guest is marked, sees one group, and can become a colleague", skip, async () => {
  const alice = await colleague("alice");
  await colleague("alfred");
  node.operate("user", "role", "alice", "admin");
  const { id } = await alice.request<{ id: string }>("POST", "/v1/channels", { class: "group" });
  await alice.request("PATCH", `/v1/channels/${id}`, { name: "Design", add: "member", rename: "member" });
  const admin = await openWindow(browser, node.url, { timezoneId: "Europe/Berlin" });
  await logIn(admin, "alice");
  await row(admin, "Design").click();
  await click(admin, "Members", "Invite with a link");
  await admin.getByLabel("Last day").fill("2099-03-31");
  await inspect(admin, "link-for-guests");
  await click(admin, "Create link");
  await admin.getByText("They are guests in this group").waitFor();

  const gus = await openWindow(browser, await admin.getByRole("textbox", { name: /^Link/ }).inputValue(), PHONE);
  await gus.getByText("Your access ends on").waitFor();
  await gus.getByLabel("Username").fill("gus");
  await gus.getByLabel("Password").fill(PASSWORD);
  const name = await gus.getByLabel("Username").inputValue();
  assert.match(name, /^gus\.\w{4}$/);
  await gus.getByLabel("Full name").fill("gus");
  await click(gus, "Create account");
  await gus.getByRole("button", { name: "Add a photo" }).waitFor();
  await gus.reload();
  await say(gus, "the first draft");
  await admin.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await admin.getByRole("log").locator(".who", { hasText: "gus" }).getByText("Guest").waitFor();
  await admin.getByText(`Guest · @${name}`).waitFor();
  await admin.getByRole("log").getByText("gus (Guest)").waitFor();
  await row(admin, "Design").locator(".last").getByText("Guest").waitFor();
  await inspect(admin, "guest-in-a-group");
  const profile = () => JSON.parse(node.operate("user", "show", name)).profile;
  assert.equal(profile().guest_until, Date.parse("2099-03-31T23:59:59.999+02:00"));

  await click(gus, "Chat options", "Members");
  await gus.getByRole("button", { name: "Change group" }).waitFor();
  assert.equal(await gus.getByRole("button", { name: /Add people|Invite with a link/ }).count(), 0);
  await gus.goto(`${node.url}/#/new`);
  await gus.getByLabel("Who do you want to write to?").fill("al");
  await gus.getByRole("option", { name: /@alice/ }).click();
  assert.equal(await gus.getByRole("link", { name: /Browse open groups|Everyone here/ }).count(), 0);
  await inspect(gus, "new-chat-of-a-guest");
  await click(gus, "Write to alice");
  await gus.getByRole("heading", { name: "alice" }).waitFor();

  await click(admin, "Account", "Administration", "Manage gus", "Guest or colleague");
  assert.equal(await admin.getByLabel("Last day").inputValue(), "2099-03-31");
  await inspect(admin, "access-of-a-guest");
  await admin.getByRole("dialog").getByRole("combobox").selectOption("Colleague");
  await admin.getByLabel("Your password").fill(PASSWORD);
  await click(admin, "Save");
  await gus.getByRole("heading", { name: "Log in" }).waitFor();
  assert.equal(profile().guest, undefined);
});
