/** Tests with pages and nodes. The error of one that fails contains what these have printed. */

import { test } from "node:test";
import { PATIENCE_MS } from "./until.js";

/** Lines of output in an error. */
const LINES_MAX = 60;

/** What the pages and nodes of the running test have printed. */
let lines: string[] = [];

/** Notes a line for the case that the test fails. */
export function note(source: string, text: string): void {
  for (const line of text.trimEnd().split("\n")) lines.push(`${source}: ${line}`);
  lines = lines.slice(-LINES_MAX);
}

/** Something that prints: a page or a context of Playwright. */
interface Printer {
  on(event: "console", listener: (message: { type(): string; text(): string }) => void): unknown;
  on(event: "pageerror", listener: (error: Error) => void): unknown;
}

/** Notes the console and the uncaught errors of a page. */
export function noteConsole(name: string, page: Printer): void {
  page.on("console", (message) => note(`${name}, ${message.type()}`, message.text()));
  page.on("pageerror", (error) => note(`${name}, uncaught`, error.stack ?? String(error)));
}

/** A test. Each wait in it has a bound, so the time limit only ends what hangs in other ways. */
export function scenario(name: string, skip: string | false, run: () => Promise<void>): void {
  void test(name, { skip, timeout: 10 * PATIENCE_MS }, async () => {
    lines = [];
    try {
      await run();
    } catch (error) {
      if (error instanceof Error) error.stack += `\n\nOutput of pages and nodes:\n${lines.join("\n") || "none"}\n`;
      throw error;
    }
  });
}
