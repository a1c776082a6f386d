/** How tests start Chromium. */

/** The complete browser. */
export const CHROMIUM = process.env.CHROMIUM_BIN ?? "/usr/bin/chromium";

/** Chromium without the browser around its pages. It takes less CPU time, but has no notifications and installs no apps. */
export const HEADLESS_SHELL = process.env.CHROMIUM_BIN ?? "/usr/bin/chromium-headless-shell";

const DISABLED = [
  // Each window would load two pages for its address bar and start a spare process: half of its CPU time.
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  "SpareRendererForSitePerProcess",
  // This list replaces Playwright's, so it repeats the entries that matter for local pages.
  "AimEnabled",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
];

/** The pages use no WebGL, so they need no emulated GPU. */
export const CHROMIUM_ARGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-software-rasterizer",
  `--disable-features=${DISABLED.join()}`,
];

/**
 * Runs in a page or a service worker. In Chromium, `getNotifications` deletes a notification that is stored but not yet
 * displayed, so a test that polls the list can lose one. A lock keeps the two calls apart.
 */
export function serializeNotifications(): void {
  type Methods = Record<string, (...args: unknown[]) => unknown>;
  const methods = globalThis.ServiceWorkerRegistration?.prototype as unknown as Methods;
  for (const name of methods ? ["showNotification", "getNotifications"] : []) {
    const original = methods[name]!;
    methods[name] = function (...args: unknown[]) {
      return navigator.locks.request("notifications", () => original.apply(this, args));
    };
  }
}
