/** Chromium, with the checks that every page has to pass. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { type Browser, type BrowserContextOptions, chromium, type Locator, type Page } from "playwright-core";
import {
  CHROMIUM,
  CHROMIUM_ARGS,
  HEADLESS_SHELL,
  serializeNotifications,
} from "../../../typescript/test/support/chromium.ts";
import { noteConsole } from "../../../typescript/test/support/scenario.ts";
import { PATIENCE_MS, untilIs } from "../../../typescript/test/support/until.ts";
import { misfits } from "./misfits.ts";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
/** Where to put screenshots, if anywhere. */
const SHOTS = process.env.THRONG_SHOTS;

const IS_CI = !!process.env.THRONG_CI;

/** CI leaves the contrast of the dark theme to `./x web` and the night. */
const THEMES = IS_CI ? (["light"] as const) : (["light", "dark"] as const);

const FAILED = /Failed to load resource|WebSocket connection|Failed to establish a connection to https:\S+\/v1\/wt/;

let windows = 0;

/** Starts the headless shell, which is enough for most tests. */
export function launch(...more: string[]): Promise<Browser> {
  return chromium.launch({ executablePath: HEADLESS_SHELL, args: [...CHROMIUM_ARGS, ...more] });
}

/** Starts the complete browser, for tests of notifications, of calls and of installing the app. */
export function launchComplete(...more: string[]): Promise<Browser> {
  return chromium.launch({ executablePath: CHROMIUM, args: [...CHROMIUM_ARGS, ...more] });
}

/** A new window. Errors on its console fail the test, among them refusals by the content security policy. */
export async function openWindow(browser: Browser, url: string, options: BrowserContextOptions = {}): Promise<Page> {
  // A service worker costs each window a download of the whole app.
  const serviceWorkers = options.permissions?.includes("notifications") ? "allow" : "block";
  const viewport = { width: 1440, height: 900 };
  const context = await browser.newContext({ viewport, locale: "en-GB", serviceWorkers, ...options });
  context.setDefaultTimeout(PATIENCE_MS);
  if (options.permissions?.includes("notifications")) await context.addInitScript(serializeNotifications);
  const page = await context.newPage();
  noteConsole(`window ${(windows += 1)}`, page);
  page.on("pageerror", (error) => assert.fail(error));
  page.on("console", (message) => {
    // Browsers report every failed request. The app shows those itself.
    if (message.type() === "error" && !FAILED.test(message.text())) {
      assert.fail(message.text());
    }
  });
  await page.goto(url);
  return page;
}

/** Closes the windows of a test, which would slow the next ones down. */
export async function closeWindows(browser: Browser): Promise<void> {
  await Promise.all(browser.contexts().map((context) => context.close()));
}

/** Waits until a text field contains this. */
export async function hasValue(field: Locator, expected: string): Promise<void> {
  await untilIs(
    () => field.inputValue(),
    (value) => value === expected,
  );
}

/**
 * Looks at a page in each theme: everything fits and is accessible. Takes a screenshot of each if they are wanted.
 * axe-core takes about a second for a page, so CI runs it only on the tour of all screens.
 */
export async function inspect(page: Page, name: string, { isTour = false } = {}): Promise<void> {
  for (const colorScheme of THEMES) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    if (SHOTS) await page.screenshot({ path: `${SHOTS}/${name}-${colorScheme}.png` });
    if (IS_CI && !isTour) continue;
    assert.deepEqual(await violations(page, colorScheme === "dark"), [], `${name}, ${colorScheme}`);
  }
  await page.emulateMedia({ colorScheme: "light" });
  assert.deepEqual(await page.evaluate(misfits), [], name);
}

/** The themes differ only in colours, so the second one needs only the rules about colours. */
async function violations(page: Page, isColourOnly: boolean): Promise<string[]> {
  // Through the debugger, because the page's policy allows no foreign script.
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(AXE);
  return page.evaluate(async (isColourOnly) => {
    const { axe } = globalThis as unknown as { axe: { run(options: object): Promise<{ violations: AxeViolation[] }> } };
    const rules = isColourOnly && { runOnly: ["color-contrast", "link-in-text-block"] };
    const { violations } = await axe.run({ resultTypes: ["violations"], ...rules });
    return violations.map(({ id, help, nodes }) => `${id}: ${help}: ${nodes.map(({ html }) => html).join(" ")}`);
  }, isColourOnly);
}

interface AxeViolation {
  readonly id: string;
  readonly help: string;
  readonly nodes: readonly { readonly html: string }[];
}
