/**
 * Programs in Python, Kotlin and Swift chat with the app. `./x bindings --check` builds them, names them in
 * `THRONG_PROGRAMS_BY_LANGUAGE`, and runs this in a network namespace of its own.
 */

import assert from "node:assert/strict";
import { type ChildProcess, execFile, execFileSync, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, readlinkSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { after, before } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import type { Browser, Page } from "playwright-core";
import { note, scenario } from "../../../typescript/test/support/scenario.ts";
import { THRONG_BIN, Throng } from "../../../typescript/test/support/throng.ts";
import { PATIENCE_MS, until, untilIs } from "../../../typescript/test/support/until.ts";
import { closeWindows, launch, openWindow } from "../support/browser.ts";
import { click, field, message, say, signUp } from "../support/people.ts";

type Command = [string, ...string[]];
const PROGRAMS: Record<string, { phone: Command; first: Command }> = JSON.parse(
  process.env.THRONG_PROGRAMS_BY_LANGUAGE ?? "{}",
);
const PHOTO = resolve("../../docs/images/chat-phone.png");

const run = promisify(execFile);
const folder = mkdtempSync(join(tmpdir(), "throng-bindings-"));
let browser: Browser;
let server: Throng;
/** Holds the network of the phones, from which 127.0.0.1 leads through a cable to the node. */
let network: ChildProcess;

const here = (script: string) => execFileSync("sh", ["-ec", script]);
const there = (script: string) => execFileSync("nsenter", [`--net=/proc/${network.pid}/ns/net`, "sh", "-ec", script]);

let address = 1;

/** Gives the phones a new address. Packets to the old one are lost. */
function changeAddress(): void {
  address += 1;
  there(`ip address flush dev phone; ip address add 10.0.0.${address}/24 dev phone; ip route add default via 10.0.0.1`);
}

before(async () => {
  network = spawn("unshare", ["--net", "cat"]);
  await until(() => readlinkSync(`/proc/${network.pid}/ns/net`) !== readlinkSync("/proc/self/ns/net"));
  here(`ip link set lo up; ip link add node type veth peer phone netns ${network.pid}; ip link set node up`);
  here("ip address add 10.0.0.1/24 dev node; echo 1 >/proc/sys/net/ipv4/conf/node/route_localnet");
  there("ip link set phone up; echo 1 >/proc/sys/net/ipv4/conf/phone/route_localnet");
  changeAddress();
  server = await Throng.startWith("");
  browser = await launch();
});

after(async () => {
  await browser?.close();
  await server?.stop();
  network.kill();
  rmSync(folder, { recursive: true });
});

/** A program of clients/bindings/tests. */
class Phone {
  #process!: ChildProcess;
  /** The newest line that begins with each word. */
  #screens = new Map<string, string>();

  constructor(
    readonly command: Command,
    readonly name: string,
  ) {}

  start(): void {
    const words = [server.url, join(folder, this.name), this.name, join(server.data, "keys/dev-cert.pem")];
    const screens = new Map<string, string>();
    this.#screens = screens;
    this.#process = spawn("nsenter", [`--net=/proc/${network.pid}/ns/net`, ...this.command, ...words]);
    this.#process.stderr!.on("data", (data) => note(this.name, String(data)));
    createInterface(this.#process.stdout!).on("line", (line) => {
      const [word = "", ...rest] = line.split(" ");
      screens.set(word, rest.join(" "));
      note(this.name, line.slice(-200));
    });
  }

  async kill(): Promise<void> {
    this.#process.kill("SIGKILL");
    await until(() => this.#process.signalCode ?? this.#process.exitCode !== null);
  }

  async do(line: string): Promise<string> {
    this.#screens.delete("done");
    this.#process.stdin!.write(`${line}\n`);
    await until(() => this.#screens.has("done"));
    return this.#screens.get("done")!;
  }

  screen(name: string): string {
    return this.#screens.get(name) ?? "";
  }

  async shows(screen: string, expected: string | RegExp): Promise<void> {
    const fits = (shown = "") => (typeof expected === "string" ? shown === expected : expected.test(shown));
    await untilIs(async () => this.#screens.get(screen), fits);
  }
}

/** One chat of a phone and the app, with the texts that both must show. */
class Talk {
  readonly texts: string[] = [];

  constructor(
    readonly phone: Phone,
    readonly page: Page,
    readonly id: string,
  ) {}

  async open(): Promise<void> {
    await this.phone.do(`show ${this.id}`);
    await this.page.evaluate((id) => void (location.hash = `#/chat/${id}`), this.id);
  }

  async fromPhone(count = 1): Promise<void> {
    for (let left = count; left > 0; left -= 1) await this.phone.do(`send ${this.#next()}`);
  }

  async fromApp(): Promise<void> {
    await say(this.page, this.#next());
  }

  /** Waits until the server has the app's newest message. */
  async stored(): Promise<void> {
    await this.page
      .getByRole("navigation", { name: "Chats" })
      .getByText(`You: ${this.texts.at(-1)}`)
      .first()
      .waitFor();
  }

  async photoFromPhone(): Promise<void> {
    this.texts.push("photo");
    await this.phone.do(`photo ${PHOTO}`);
  }

  /** Both show each text once and in order, and the phone has nothing left to send. */
  async agree(): Promise<void> {
    await this.phone.shows("timeline", this.texts.join("|"));
    const shown = () => message(this.page, /^(text \d+|photo)$/).allInnerTexts();
    await untilIs(shown, (texts) => texts.length > 0 && `|${this.texts.join("|")}`.endsWith(`|${texts.join("|")}`));
  }

  #next(): string {
    this.texts.push(`text ${this.texts.length}`);
    return this.texts.at(-1)!;
  }
}

async function exchangePhotos(talk: Talk, isEncrypted: boolean): Promise<void> {
  const { phone, page } = talk;
  await talk.photoFromPhone();
  await talk.agree();
  if (isEncrypted) {
    const saved = page.waitForEvent("download");
    await page.getByRole("button", { name: /^Download chat-phone.png/ }).click();
    assert.ok(readFileSync(await (await saved).path()).equals(readFileSync(PHOTO)));
  } else {
    const widths = () => page.evaluate(() => [...document.images].map((image) => image.naturalWidth));
    await untilIs(widths, (all) => all.some((width) => width > 100));
  }
  await page.locator("input[type=file]").setInputFiles(PHOTO);
  await page.getByLabel("Send as a file").check();
  await field(page).fill("photo");
  await click(page, "Send");
  talk.texts.push("photo");
  await talk.agree();
  await phone.do(`download ${join(folder, "copy.png")}`);
  assert.ok(readFileSync(join(folder, "copy.png")).equals(readFileSync(PHOTO)));
}

/** Messages are written without a network, and the phone is then killed again and again while it sends them. */
async function survivesKills(talk: Talk): Promise<void> {
  const { phone } = talk;
  there("ip route delete default");
  await talk.fromPhone(2);
  await talk.photoFromPhone();
  await talk.fromPhone(2);
  await phone.kill();
  phone.start();
  await phone.do(`show ${talk.id}`);
  await phone.shows("timeline", new RegExp(`\\(photo\\).*\\(${talk.texts.at(-1)}\\)$`));
  await phone.kill();
  changeAddress();
  phone.start();
  await talk.open();
  await talk.agree();
  for (let round = 0; round < 4; round += 1) {
    await phone.do("background");
    await talk.fromPhone(10);
    await phone.do("foreground");
    await until(() => phone.screen("timeline").includes(`|${talk.texts.at(-10)}|`));
    // The node stores one more message, and its answer is lost.
    here(`ip route add blackhole 10.0.0.${address}`);
    await sleep(200);
    await phone.kill();
    changeAddress();
    phone.start();
    await talk.open();
    await talk.agree();
  }
}

async function survivesNetworks(talk: Talk): Promise<void> {
  const { phone } = talk;
  for (const isTold of [true, false]) {
    await talk.fromPhone(3);
    changeAddress();
    if (isTold) await phone.do("network");
    await talk.fromPhone(3);
    await talk.agree();
    await talk.fromApp();
    await talk.agree();
  }
  // The next network drops UDP, and the one after it does not.
  for (const [change, transport] of [
    ["add", "ws"],
    ["delete", "quic"],
  ] as const) {
    changeAddress();
    there(`ip rule ${change} ipproto udp blackhole`);
    await phone.do("network");
    await phone.shows("status", transport);
    await talk.fromPhone();
    await talk.agree();
  }
  await phone.do("background");
  await phone.shows("status", "paused");
  await talk.fromApp();
  await talk.stored();
  await talk.fromPhone();
  await phone.shows("timeline", new RegExp(`${talk.texts.at(-3)}\\|\\(${talk.texts.at(-1)}\\)$`));
  await phone.do("foreground");
  await talk.agree();
}

for (const [language, programs] of Object.entries(PROGRAMS)) {
  scenario(
    `${language} and the app have each message once and in order, in plain and encrypted chats`,
    false,
    async () => {
      const page = await openWindow(browser, server.url);
      await signUp(page, `web-${language}`);
      await click(page, "Account", "Settings", "Encryption", "Set up encryption", "Create my key", "I have saved it");
      const phone = new Phone(programs.phone, language);
      phone.start();
      try {
        await phone.shows("status", "quic");
        assert.match(await phone.do("show general"), /^invalid: "general" is not an id/);
        await phone.do("keys");
        for (const kind of ["plain", "encrypted"]) {
          const talk = new Talk(phone, page, await phone.do(`${kind} web-${language}`));
          await talk.open();
          await talk.fromPhone();
          await talk.agree();
          await talk.fromApp();
          await talk.agree();
          await phone.shows("chats", new RegExp(`^web-${language}:1:text 1`));
          await phone.do("read");
          await phone.shows("chats", new RegExp(`^web-${language}:0:text 1`));
          await exchangePhotos(talk, kind === "encrypted");
          await survivesKills(talk);
          await survivesNetworks(talk);
        }
      } finally {
        await phone.kill();
        await closeWindows(browser);
      }
    },
  );

  scenario(`the first program in ${language} runs as the guide has it`, false, async () => {
    const [program, ...words] = programs.first;
    const cwd = mkdtempSync(join(folder, "first-"));
    for (const times of [1, 2]) {
      const { stdout } = await run(program, [...words, server.url, `first-${language}`], { cwd, timeout: PATIENCE_MS });
      assert.equal(stdout, `first-${language}: Hello\n`.repeat(times));
    }
  });
}

scenario("the rest of the SDK works in Python", false, async () => {
  const token = [THRONG_BIN, "token", "--data-dir", server.data, "--user"];
  const env = { ...process.env, THRONG_URL: server.url, THRONG_TOKEN: JSON.stringify(token) };
  await run("python3", ["../bindings/tests/test_sdk.py"], { env, timeout: 8 * PATIENCE_MS });
});
