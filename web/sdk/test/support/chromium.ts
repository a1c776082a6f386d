/** How tests start Chromium. */

const DISABLED = [
  // Each window would load two pages for its address bar and start a spare process: half of its CPU time.
  "WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "SpareRendererForSitePerProcess",
  // This list replaces Playwright's, so it repeats the entries that matter for local pages.
  "AimEnabled", "AvoidUnnecessaryBeforeUnloadCheckSync", "DestroyProfileOnBrowserClose", "HttpsUpgrades", "LensOverlay",
  "MediaRouter", "NetworkTimeServiceQuerying", "OptimizationHints", "PaintHolding", "PreconnectToSearch",
];

/** The pages use no WebGL, so they need no emulated GPU. */
export const CHROMIUM_ARGS = [
  "--no-sandbox", "--disable-gpu", "--disable-software-rasterizer", `--disable-features=${DISABLED.join()}`,
];
