/** The client in Chromium against a real server: reloads, and tabs that share a session. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer, type IncomingMessage, type Server } from "node:http";
import { type AddressInfo, connect as connectSocket, type Socket } from "node:net";
import { after, afterEach, before } from "node:test";
import { build } from "esbuild";
import { type Browser, type BrowserContext, chromium, type Page } from "playwright-core";
import type { Channel, Client } from "../src/api.js";
import { userId } from "../src/base/ids.js";
import type { Event } from "../src/engine/timeline.js";
import { Accounts, connect } from "../src/index.js";
import { CHROMIUM, CHROMIUM_ARGS } from "./support/chromium.js";
import { noteConsole, scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";
import { PATIENCE_MS, until, untilIs } from "./support/until.js";

const SCRIPT = `
  import { browserStore, connect, deleteBrowserStore } from "./src/index.ts";
  globalThis.startProduct = (subject) => {
    const owner = { device: "21", subject };
    const token = async () => (await fetch(\`/token?\${subject}&21\`)).text();
    globalThis.client = connect({ url: "URL", token, store: browserStore(owner) });
    globalThis.logOut = () => deleteBrowserStore(owner);
  };
  globalThis.start = async (user, device, peer, before = []) => {
    const token = async () => (await fetch(\`/token?\${user}&\${device}\`)).text();
    const store = browserStore({ device: \`\${device}\`, before });
    // The tests count WebSockets and their bytes, so a poll must not win on a busy machine.
    globalThis.client = connect({ url: "URL", token, store, transports: ["websocket"] });
    if (!peer) return;
    globalThis.channel = await client.open(peer);
    channel.events.subscribe(() => {});
  };
`;

/** What {@link SCRIPT} defines. */
interface Script {
  start(...words: unknown[]): Promise<void>;
  startProduct(subject: string): void;
  logOut(): Promise<void>;
  client: Client;
}

/** What a page shows of its channel. */
interface Shown {
  texts: string[];
  pending: string[];
  status: string;
}

let throng: Throng;
let web: Server;
let origin: string;
let browser: Browser;
let context: BrowserContext;
const clients: Client[] = [];

before(async () => {
  if (skip) return;
  const scripts: Record<string, string> = {};
  web = createServer(async ({ url }, answer) => {
    const [, user, device] = /^\/token\?(\w+)&(\d+)$/.exec(url!) ?? [];
    if (user) return answer.end(throng.token(user, Number(device)));
    if (url!.startsWith("/v1/")) return answer.end(JSON.stringify(await account(url!)));
    answer.setHeader("content-type", "text/html");
    answer.end(`<!doctype html><title>Throng</title><ul></ul><form><input name="text"></form>
      <script type="module">${scripts[url!]}</script>`);
  });
  web.on("upgrade", forward);
  await new Promise<void>((resolve) => web.listen(0, "127.0.0.1", resolve));
  origin = `http://127.0.0.1:${(web.address() as AddressInfo).port}`;
  throng = await Throng.start(origin);
  const firstApp = readFileSync("build/first-app.ts", "utf8");
  const pages = {
    "/": SCRIPT.replaceAll("URL", throng.url),
    "/first-app": firstApp.replace('"http://127.0.0.1:4400"', "undefined"), // behind the proxy of this server
    "/other-origin": firstApp.replace("http://127.0.0.1:4400", throng.url),
  };
  for (const [path, contents] of Object.entries(pages)) {
    const stdin = { contents, resolveDir: process.cwd(), loader: "ts" } as const;
    const { outputFiles } = await build({ stdin, bundle: true, format: "esm", target: "es2022", write: false });
    scripts[path] = outputFiles[0]!.text;
  }
  browser = await chromium.launch({ executablePath: CHROMIUM, args: CHROMIUM_ARGS });
});
after(async () => {
  await browser?.close();
  web?.close();
  await throng?.stop();
});
afterEach(async () => {
  await context?.close();
  await Promise.all(clients.splice(0).map((client) => client.close()));
});

/** Answers for accounts, with tokens of the real server. */
async function account(url: string): Promise<object> {
  const profile = async (name: string) => ({ id: await userId("throng", name), name, display_name: name });
  const [, name] = /^\/v1\/users\?name=(\w+)$/.exec(url) ?? [];
  if (name) return { users: [await profile(name)] };
  const tokens = { access_token: throng.token("erin", 7), expires_in: 3600, refresh_token: "" };
  return { ...tokens, device: "7".padStart(16, "0"), profile: await profile("erin") };
}

/** Passes a WebSocket on to the server, like a reverse proxy. */
function forward({ url, rawHeaders }: IncomingMessage, client: Socket): void {
  const { hostname, port } = new URL(throng.url);
  const server = connectSocket(Number(port), hostname);
  const lines = rawHeaders.flatMap((name, at) => (at % 2 ? [] : [`${name}: ${rawHeaders[at + 1]}`]));
  server.write(`GET ${url} HTTP/1.1\r\n${lines.join("\r\n")}\r\n\r\n`);
  server.pipe(client).pipe(server);
  for (const socket of [server, client]) socket.on("error", () => socket.destroy());
}

/** Someone to talk to, in Node.js. */
async function friend(name: string, device: number, peer: string): Promise<Channel> {
  const token = throng.token(name, device);
  const client = connect({ url: throng.url, token: async () => token });
  clients.push(client);
  const channel = await client.open(await userId("throng", peer));
  channel.events.subscribe(() => {});
  return channel;
}

async function openContext(): Promise<BrowserContext> {
  const context = await browser.newContext();
  context.setDefaultTimeout(PATIENCE_MS);
  return context;
}

/** Opens a page that is signed in. Returns it with the WebSockets that it opens. */
async function open(user: string, device: number, peer: string): Promise<Page & { sockets: number; received: number }> {
  const page = Object.assign(await context.newPage(), { sockets: 0, received: 0 });
  noteConsole(user, page);
  page.on("websocket", (socket) => {
    page.sockets++;
    socket.on("framereceived", ({ payload }) => void (page.received += payload.length));
  });
  await page.goto(origin);
  await begin(page, user, device, peer);
  return page;
}

async function begin(page: Page, user: string, device: number, peer: string, before: string[] = []): Promise<void> {
  const words = [user, device, await userId("throng", peer), before];
  await page.evaluate((words) => (globalThis as unknown as Script).start(...words), words);
}

const shown = (page: Page): Promise<Shown> =>
  page.evaluate(() => {
    const { client, channel } = globalThis as unknown as { client: Client; channel: Channel };
    const { events, pending } = channel.events.snapshot;
    const texts = events.filter(({ kind }) => kind === "message").map(({ text }) => text);
    return { texts, pending: pending.map(({ text }) => text), status: client.state.snapshot.status };
  });

const shows = (page: Page, condition: (shown: Shown) => boolean): Promise<Shown> =>
  untilIs(() => shown(page), condition);

/** The records of a device in IndexedDB, by key. Those of channels are given as the number of their last event. */
const saved = (page: Page, device: number): Promise<Record<string, unknown>> =>
  page.evaluate(async (name) => {
    const settled = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
      });
    const database = await settled(indexedDB.open(name));
    const table = database.transaction("records").objectStore("records");
    const [keys, values] = await Promise.all([settled(table.getAllKeys()), settled(table.getAll())]);
    database.close();
    return Object.fromEntries(keys.map((key, at) => [key, values[at].line?.cursor]));
  }, `throng-${device}`);

/** Waits until so many unsent messages are on disk: the page shows them earlier. */
const keeps = (page: Page, device: number, count: number): Promise<unknown> =>
  untilIs(
    () => saved(page, device),
    (records) => Object.keys(records).filter((key) => key.startsWith("s/")).length === count,
  );

const say = (page: Page, text: string): Promise<void> =>
  page.evaluate((text) => void (globalThis as unknown as { channel: Channel }).channel.send(text), text);

const textsOf = (channel: Channel): string[] =>
  channel.events.snapshot.events.filter(({ kind }) => kind === "message").map(({ text }) => text);

scenario("messages written offline survive a reload and are stored once", skip, async () => {
  context = await openContext();
  const bob = await friend("bob", 2, "alice");
  const alice = await open("alice", 1, "bob");
  await say(alice, "before");
  await until(() => textsOf(bob).length === 1);
  await shows(alice, ({ texts }) => texts.length === 1);

  await throng.kill();
  await shows(alice, ({ status }) => status === "offline");
  for (const text of ["one", "two", "three"]) await say(alice, text);
  await keeps(alice, 1, 3);
  await alice.reload();
  await throng.start();
  await begin(alice, "alice", 1, "bob");
  const { texts } = await shows(alice, ({ pending, texts }) => !pending.length && texts.length >= 4);
  assert.deepEqual(texts, ["before", "one", "two", "three"]);
  clients[0]!.reconnect();
  await until(() => textsOf(bob).length >= 4);
  assert.deepEqual(textsOf(bob), texts);
});

scenario("a new login sends what an ended one has left", skip, async () => {
  context = await openContext();
  const bob = await friend("bob", 11, "grace");
  const grace = await open("grace", 12, "bob");
  await say(grace, "before");
  // The server stores the message before the page knows that.
  await shows(grace, ({ texts, pending }) => texts.length === 1 && !pending.length);
  await keeps(grace, 12, 0);
  await throng.kill();
  await shows(grace, ({ status }) => status === "offline");
  for (const text of ["one", "two"]) await say(grace, text);
  await keeps(grace, 12, 2);
  await grace.reload();
  await throng.start();
  for (const _ of ["the first start", "a second one"]) {
    await grace.reload();
    await begin(grace, "grace", 13, "bob", ["12"]);
    const { texts } = await shows(grace, ({ pending, texts }) => !pending.length && texts.length >= 3);
    assert.deepEqual(texts, ["before", "one", "two"]);
  }
  const names = () => grace.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name).join());
  await untilIs(names, (names) => names === "throng-13"); // the other one is deleted in the background
  clients[0]!.reconnect();
  await until(() => textsOf(bob).length >= 3);
  assert.deepEqual(textsOf(bob), ["before", "one", "two"]);
});

scenario("a new login shows a message once whose answer the ended one has missed", skip, async () => {
  context = await openContext();
  await friend("bob", 16, "ivan");
  const ivan = await open("ivan", 17, "bob");
  await say(ivan, "did this arrive?");
  await shows(ivan, ({ texts, pending }) => texts.length === 1 && !pending.length);
  await keeps(ivan, 17, 0);
  await ivan.evaluate(() => {
    const { channel } = globalThis as unknown as { channel: Channel };
    const { body, origin, time } = channel.events.snapshot.events.at(-1) as Event;
    const send = { key: "p1", channel: channel.id, id: origin!.clientMsgId, time, body, attributes: new Map() };
    const opening = indexedDB.open("throng-17");
    return new Promise((resolve) => {
      opening.onsuccess = () => {
        const change = opening.result.transaction("records", "readwrite");
        change.objectStore("records").put({ ...send, type: 0, state: "saving", tried: false, hidden: false }, "s/p1");
        change.oncomplete = () => resolve(opening.result.close());
      };
    });
  });
  await ivan.reload();
  await begin(ivan, "ivan", 18, "bob", ["17"]);
  await shows(ivan, ({ texts, pending }) => texts.join() === "did this arrive?" && !pending.length);
  await keeps(ivan, 18, 0);
});

scenario("a new format keeps unsent messages and loads the channels again", skip, async () => {
  context = await openContext();
  const bob = await friend("bob", 14, "heidi");
  await bob.send("hello");
  const page = await context.newPage();
  await page.goto(origin);
  await page.evaluate((channel) => {
    const opening = indexedDB.open("throng-15", 1);
    opening.onupgradeneeded = () => {
      const table = opening.result.createObjectStore("records");
      table.put({ cursor: 1000, epoch: 1, isSynced: true }, "inbox");
      table.put({ facts: { class: 0, moved: 1 }, line: { events: ["?"], cursor: 2, head: 2 } }, `c/${channel}`);
      const body = new TextEncoder().encode("from before");
      table.put(
        { key: "p1", channel, id: 1, time: 1, body, attributes: new Map(), state: "new", tried: false },
        "s/p1",
      );
    };
    return new Promise((resolve) => (opening.onsuccess = () => resolve(opening.result.close())));
  }, bob.id);
  await begin(page, "heidi", 15, "bob");
  const { texts } = await shows(page, ({ texts }) => texts.length === 2);
  assert.deepEqual(texts, ["hello", "from before"]);
});

scenario("a reload transfers only what is new", skip, async () => {
  context = await openContext();
  const bob = await friend("bob", 5, "carol");
  for (let at = 0; at < 50; at++) void bob.send(`${at}: ${"x".repeat(1000)}`);
  const carol = await open("carol", 6, "bob");
  await shows(carol, ({ texts }) => texts.length >= 48);
  const { seq } = (await bob.send("last")) as { seq: number };
  await untilIs(
    () => saved(carol, 6),
    (records) => records[`c/${bob.id}`] === seq,
  ); // written after half a second
  const first = carol.received;
  assert.ok(first > 48_000);
  await carol.reload();
  carol.received = 0;
  await begin(carol, "carol", 6, "bob");
  await bob.send("new");
  await shows(carol, ({ texts }) => texts.at(-1) === "new" && texts.length >= 48);
  assert.ok(carol.received < 1000, `${carol.received} bytes, after ${first} bytes without a cache`);
});

scenario("tabs share one session, and another tab continues it", skip, async () => {
  context = await openContext();
  const bob = await friend("bob", 3, "dave");
  const first = await open("dave", 4, "bob");
  const second = await open("dave", 4, "bob");
  await say(second, "from the second tab");
  await say(first, "from the first tab");
  for (const page of [first, second]) await shows(page, ({ texts, pending }) => texts.length === 2 && !pending.length);
  assert.deepEqual([first.sockets, second.sockets], [1, 0]);

  // A tab that shows only the channel list.
  const third = await context.newPage();
  await third.goto(origin);
  await third.evaluate(() => (globalThis as unknown as Script).start("dave", 4));
  await third.waitForFunction("client.channels.snapshot[0]?.last");

  await first.close();
  await say(second, "alone");
  await shows(second, ({ texts, pending }) => texts.length === 3 && !pending.length);
  assert.equal(second.sockets, 1);
  await bob.send("still here?");
  await shows(second, ({ texts }) => texts.at(-1) === "still here?");
  await third.waitForFunction("client.channels.snapshot[0].last.text === 'still here?'");
  assert.equal(textsOf(bob).length, 4);
});

scenario("a visible tab takes over from one that hangs, which follows when it is back", skip, async () => {
  context = await openContext();
  const bob = await friend("bob", 9, "frank");
  const first = await open("frank", 10, "bob");
  const second = await open("frank", 10, "bob");
  const devtools = await context.newCDPSession(first);
  await devtools.send("Debugger.enable");
  const paused = new Promise((resolve) => devtools.once("Debugger.paused", resolve));
  // A page that stops within a transaction would lock the store for all tabs, and the engine may begin one at any time.
  const hanging = first.evaluate(async () => {
    const { transaction } = IDBDatabase.prototype;
    let isWriting = true;
    IDBDatabase.prototype.transaction = function (...args) {
      isWriting = true;
      return transaction.apply(this, args);
    };
    while (isWriting) {
      isWriting = false;
      for (const { name } of await indexedDB.databases()) {
        const opening = indexedDB.open(name!);
        await new Promise((resolve) => (opening.onsuccess = resolve));
        const stores = [...opening.result.objectStoreNames];
        const last = transaction.call(opening.result, stores, "readwrite"); // begins after all others
        last.objectStore(stores[0]!).count();
        await new Promise((resolve) => (last.oncomplete = resolve));
        opening.result.close();
      }
    }
    // biome-ignore lint/suspicious/noDebugger: The test pauses the page here.
    debugger;
  });
  await paused;
  await second.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await say(second, "is anyone there?");
  await shows(second, ({ texts, pending }) => texts.length === 1 && !pending.length);
  assert.equal(second.sockets, 1);

  await devtools.send("Debugger.disable");
  await hanging;
  await say(first, "I was asleep");
  for (const page of [first, second]) await shows(page, ({ texts, pending }) => texts.length === 2 && !pending.length);
  assert.deepEqual([first.sockets, second.sockets, textsOf(bob).length], [1, 1, 2]);
});

scenario("the first app of the README", skip, async () => {
  context = await openContext();
  const bob = await friend("bob", 8, "erin");
  const page = await context.newPage();
  page.on("dialog", (dialog) => void dialog.accept("erin"));
  await page.goto(`${origin}/first-app`);
  await page.waitForFunction("document.querySelector('form').onsubmit");
  await page.locator("input").fill("see you at six");
  await page.locator("input").press("Enter");
  await until(() => textsOf(bob).includes("see you at six"));
  await bob.send("bring the maps");
  await page.getByText("bring the maps").waitFor();
  await page.reload();
  await page.getByText("see you at six").waitFor();
});

scenario("the first app of the README works from a listed origin, and tells others what to change", skip, async () => {
  const [ida, bob] = [new Accounts({ url: throng.url }), new Accounts({ url: throng.url })];
  const { profile } = await ida.signUp("ida", "correct horse");
  await bob.signUp("bob", "correct horse");
  clients.push(connect({ url: throng.url, token: bob.token }));
  await (await clients.at(-1)!.open(profile.id)).send("bring the maps");
  context = await openContext();
  const page = await context.newPage();
  page.on("dialog", (dialog) => void dialog.accept(dialog.message() === "Name" ? "ida" : "correct horse"));
  await page.goto(`${origin}/other-origin`);
  await page.getByText("bring the maps").waitFor();
  assert.equal(await page.locator("li").count(), 1);
  await page.route(`${throng.url}/**`, (route) => route.abort());
  await page.reload();
  await page.getByText("bring the maps").waitFor();
  await page.unrouteAll();

  const unlisted = origin.replace("127.0.0.1", "localhost");
  const failed = page.waitForEvent("pageerror");
  await page.goto(`${unlisted}/other-origin`);
  assert.match((await failed).message, new RegExp(`misconfigured: .*CORS.*add "${unlisted}" to limits.origins`));
  // The browser hides why a WebSocket was refused.
  const printed = page.waitForEvent("console", (message) => /^Throng: .*limits.origins/.test(message.text()));
  await page.goto(unlisted);
  await page.evaluate(() => (globalThis as unknown as Script).start("ida", 9));
  await printed;
  await page.waitForFunction("client.state.snapshot.isMisconfigured");
});

scenario("each user of a product has a store of their own in a browser, until they log out", skip, async () => {
  context = await openContext();
  const page = await context.newPage();
  await page.goto(origin);
  const stores = await page.evaluate(async () => {
    const script = globalThis as unknown as Script;
    for (const subject of ["bea", "cal"]) {
      script.startProduct(subject);
      await script.client.create([]); // with the other one's store, the client would close
    }
    await script.logOut();
    return (await indexedDB.databases()).map(({ name }) => name);
  });
  assert.deepEqual(stores, ["throng-21-bea"]);
});
