/** The page of docs/use/backend.md in Chromium, for a seller and two customers. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import { build } from "esbuild";
import { chromium, type Page } from "playwright-core";
import type { ThrongError } from "../src/api.js";
import { userId } from "../src/base/ids.js";
import { connect } from "../src/index.js";
import { CHROMIUM, CHROMIUM_ARGS } from "./support/chromium.js";
import { noteConsole, scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";
import { PATIENCE_MS, untilIs } from "./support/until.js";

const PHOTO = `<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40"><circle r="40"/></svg>`;

async function scriptOfGuide(url: string): Promise<string> {
  const [, source] = /```ts order-page\n(.*?)```/s.exec(readFileSync("../../docs/use/backend.md", "utf8"))!;
  const stdin = { contents: source!.replace("http://127.0.0.1:4400", url), loader: "ts", resolveDir: "." } as const;
  const alias = {
    "@throng/client": resolve("src/index.ts"),
    "@throng/client/directory": resolve("src/directory/index.ts"),
  };
  return (await build({ stdin, alias, bundle: true, format: "esm", write: false })).outputFiles[0]!.text;
}

/** Waits until a page has these lines. An arrow stands for a photo that has loaded. */
async function shows(page: Page, ...lines: string[]): Promise<void> {
  const read = () =>
    [...document.querySelector("ul")!.childNodes].map(
      (line) => ((line.firstChild as HTMLImageElement | null)?.naturalWidth ? "→ " : "") + line.textContent,
    );
  await untilIs(
    () => page.evaluate(read),
    (shown) => shown.join() === lines.join(),
  );
}

async function write(page: Page, text: string): Promise<void> {
  await page.getByRole("textbox").fill(text);
  await page.getByRole("textbox").press("Enter");
}

scenario("customers see the seller's name and photo, and neither see nor reach each other", skip, async () => {
  let script = "";
  const shop = createServer(async ({ url, headers }, answer) => {
    const { pathname, searchParams } = new URL(url!, origin);
    const user = headers.cookie?.replace("user=", "");
    if (pathname === "/token") return answer.end(await tokenOf(user!, searchParams.get("device")!));
    answer.setHeader("content-type", pathname === "/photo.svg" ? "image/svg+xml" : "text/html");
    const page = `<!doctype html><ul></ul><form><input name="text"></form><script type="module">${script}</script>`;
    answer.end(pathname === "/photo.svg" ? PHOTO : page);
  });
  await new Promise<void>((resolve) => shop.listen(0, "127.0.0.1", resolve));
  const origin = `http://127.0.0.1:${(shop.address() as AddressInfo).port}`;
  const throng = await Throng.start(origin);
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: CHROMIUM_ARGS });
  const service = throng.serviceToken();

  async function call(token: string, method: string, path: string, body?: object, user?: string) {
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const answer = await fetch(`${throng.url}/v1${path}`, {
      method,
      headers: user ? { ...headers, "throng-user": `sub:${user}` } : headers,
      body: body ? JSON.stringify(body) : null,
    });
    return { status: answer.status, ...(await answer.json().catch(() => ({}))) };
  }

  const tokenOf = async (subject: string, device: string): Promise<string> =>
    (await call(service, "POST", "/service/tokens", { subject, device })).access_token;

  async function visit(user: string, order: string): Promise<Page> {
    const context = await browser.newContext();
    context.setDefaultTimeout(PATIENCE_MS);
    await context.addCookies([{ name: "user", value: user, url: origin }]);
    const page = await context.newPage();
    noteConsole(user, page);
    await page.goto(`${origin}/#${order}`);
    return page;
  }

  const eve = connect({ url: throng.url, token: () => tokenOf("eve", "00000000000000ee") });
  try {
    script = await scriptOfGuide(throng.url);
    await call(service, "PUT", "/service/users/sub:seller", { display_name: "Sam", photo: `${origin}/photo.svg` });
    const orders: Record<string, string> = {};
    for (const [user, name] of Object.entries({ bea: "Bea", eve: "Eve" })) {
      await call(service, "PUT", `/service/users/sub:${user}`, { display_name: name });
      const { id } = await call(service, "POST", "/channels", { class: "group", members: [`sub:${user}`] }, "seller");
      await call(service, "POST", `/channels/${id}/messages`, { text: "Thank you.", system: true }, "seller");
      orders[user] = id;
      const [customer, seller] = [await visit(user, id), await visit("seller", id)];
      await shows(customer, "The shop: Thank you.");
      await write(customer, "Where is it?");
      await shows(seller, "The shop: Thank you.", `${name}: Where is it?`);
      await write(seller, "On its way.");
      await shows(customer, "The shop: Thank you.", `${name}: Where is it?`, "→ Sam: On its way.");
    }

    await shows(await visit("eve", orders.bea!), "This is not your order.");
    const bea = await userId("throng", "bea");
    const isForbidden = (error: unknown) => (error as ThrongError).code === "forbidden";
    await assert.rejects(eve.open(bea), isForbidden);
    await assert.rejects(eve.channel(orders.eve!).add(bea), isForbidden);
    assert.equal((await eve.channel(orders.bea!).send("Hello")).outcome, "rejected");
    const token = await tokenOf("eve", "00000000000000ee");
    for (const path of [`/users?ids=${bea}`, "/users?q=Bea", `/channels/${orders.bea}/members?profiles=true`]) {
      assert.ok([403, 404].includes((await call(token, "GET", path)).status), path);
    }
  } finally {
    await eve.close();
    await browser.close();
    shop.close();
    await throng.stop();
  }
});
