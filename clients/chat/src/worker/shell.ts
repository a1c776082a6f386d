/**
 * Keeps the files of one build, so that the app starts without a network. Nothing else is stored or answered here.
 *
 * Every start asks the server for the page. The stored one stands in if that takes too long, or if the files of a newer
 * page cannot all be loaded. A worker becomes active only with all files of its build.
 */

import { assetsIn } from "../model/assets.ts";

declare const self: ServiceWorkerGlobalScope;
/** Set by `build.mjs`. */
declare const BUILD: { readonly id: string; readonly assets: readonly string[] };

/** How long a start waits for the server. */
const PAGE_MS = 3_000;
/** Earlier builds that are kept, because pages that are still open load their parts on demand. */
const EARLIER_MAX = 2;

const { scope } = self.registration;
const PREFIX = `throng-app ${scope} `;
const CACHE = PREFIX + BUILD.id;

const isOwn = (assets: readonly string[]) => assets.length > 0 && assets.every((path) => BUILD.assets.includes(path));

/**
 * Fails during an upgrade if a server with another build answers. The browser then keeps the old worker and tries
 * again.
 */
export async function install(): Promise<void> {
  const page = await fetch(scope, { cache: "no-cache" });
  if (!isOwn(assetsIn(await page.clone().text()))) throw new Error("the server has another build");
  await Promise.all(BUILD.assets.map(keep));
  await (await caches.open(CACHE)).put(scope, page);
}

async function keep(path: string): Promise<void> {
  const answer = (await caches.match(path, { ignoreVary: true })) ?? (await fetch(path));
  // Some proxies answer every unknown path with a page.
  if (!answer.ok || answer.headers.get("content-type")?.includes("html")) throw new Error(`${path} is missing`);
  await (await caches.open(CACHE)).put(path, answer);
}

export async function deleteOldBuilds(): Promise<void> {
  const earlier = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  await Promise.all(earlier.slice(0, -EARLIER_MAX).map((name) => caches.delete(name)));
}

export function serve(event: FetchEvent): void {
  const { request } = event;
  if (request.method !== "GET") return;
  const address = request.url.replace(/[?#].*/, "");
  if (request.mode === "navigate" && address === scope) event.respondWith(page(event));
  else if (address.startsWith(`${scope}assets/`)) event.respondWith(asset(request));
}

async function asset(request: Request): Promise<Response> {
  return (await caches.match(request, { ignoreVary: true }).catch(() => {})) ?? fetch(request);
}

async function page(event: FetchEvent): Promise<Response> {
  const stored = await caches.match(scope, { cacheName: CACHE, ignoreVary: true }).catch(() => {});
  if (!stored) {
    event.waitUntil(install().catch(() => {})); // the browser or the user has emptied the cache
    return fetch(event.request);
  }
  const fresh = completePage(event.request).catch(() => stored);
  event.waitUntil(fresh);
  return Promise.race([fresh, new Promise<Response>((resolve) => setTimeout(resolve, PAGE_MS, stored))]);
}

/** The server's page, once the files that it starts with are here. */
async function completePage(request: Request): Promise<Response> {
  const answer = await fetch(request);
  if (answer.status >= 500) throw new Error("the server is down");
  if (!answer.ok) return answer; // a proxy may ask for its own login
  const assets = assetsIn(await answer.clone().text());
  // The page and its policy change with the server's settings.
  if (isOwn(assets)) await (await caches.open(CACHE)).put(scope, answer.clone()).catch(() => {});
  else await Promise.all(assets.map(keep));
  return answer;
}
