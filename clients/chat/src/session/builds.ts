/** Installs the service worker, and notices when the server has another build of the app than this page. */

import { SERVER } from "../base/server.ts";
import { Value } from "../base/value.ts";
import { assetsIn } from "../model/assets.ts";
import type { Session } from "./session.ts";

/** A page that becomes visible checks at most this often. */
const CHECK_MS = 5 * 60_000;

export const isOutdated = new Value(false);

/** Resolves to undefined without https. Rejects without a network, unless the worker is installed. */
export const registerWorker = async (): Promise<ServiceWorkerRegistration | undefined> =>
  navigator.serviceWorker?.register("service-worker.js");

/**
 * A new build ends all sessions, so every connection is a reason to check. An installed app may stay open for weeks.
 */
export function watchBuilds({ client: { state }, ended }: Session): void {
  let checkedAt = 0;
  const checkIfOnline = () => {
    if (state.snapshot.status !== "online") return;
    checkedAt = Date.now();
    check().catch(() => {}); // again at the next connection
  };
  ended.addEventListener("abort", state.subscribe(checkIfOnline));
  document.addEventListener("visibilitychange", () => Date.now() - checkedAt > CHECK_MS && checkIfOnline(), {
    signal: ended,
  });
  checkIfOnline();
}

async function check(): Promise<void> {
  const registered = registerWorker().catch(() => undefined);
  const offered = assetsIn(await (await fetch(SERVER, { cache: "no-cache" })).text());
  // The names of these two depend on the content of all other files.
  const own = [...document.querySelectorAll("script[type=module], link[rel=stylesheet]")];
  const isSame = own.every(({ outerHTML }) => assetsIn(outerHTML).every((path) => offered.includes(path)));
  if (!offered.some((path) => path.startsWith("assets/main-"))) return; // the page of a proxy
  isOutdated.set(!isSame);
  if (!isSame) await (await registered)?.update();
}
