/**
 * Texts by key in one file. Each line is one write: a checksum, a space, and its changes as JSON.
 *
 * Every line is synced before the next one begins, so a crash can damage only the last line, whose write was never
 * confirmed. A new file with the present texts replaces the old one at the start and the end, when it has grown too
 * much, and some time after a write, because earlier lines may have deleted messages and tokens.
 */

import { createHash } from "node:crypto";
import { type FileHandle, open, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import type { StoreChange } from "../stores/custom-store.js";

/**
 * The file may grow to twice its size after the last replacement, plus this. Replacing then at most triples the writes.
 */
const SLACK_BYTES = 1024 * 1024;
/** Old lines stay for 10 s, or for a minute per megabyte of the file: replacing them writes at most 17 KB a second. */
const PURGE_MS_MIN = 10_000;
const PURGE_MS_PER_BYTE = 0.06;
/** Records in a line of a new file. */
const LINE_RECORDS = 100;
const CHECKSUM_LENGTH = 16;

const checksum = (json: string): string => createHash("sha256").update(json).digest("hex").slice(0, CHECKSUM_LENGTH);

function lineOf(changes: readonly StoreChange[]): Buffer {
  const json = JSON.stringify(changes);
  return Buffer.from(`${checksum(json)} ${json}\n`);
}

export class Journal {
  readonly #folder: string;
  readonly #path: string;
  readonly #texts = new Map<string, string>();
  /** Undefined after a failed write, which may have left part of a line. */
  #file: FileHandle | undefined;
  /** Bytes that may be appended before the file is replaced. */
  #room = 0;
  #purgeMs = PURGE_MS_MIN;
  /** Set while the file has old lines. */
  #purge: ReturnType<typeof setTimeout> | undefined;
  #last: Promise<void> = Promise.resolve();

  constructor(folder: string) {
    this.#folder = folder;
    this.#path = join(folder, "journal");
  }

  async read(): Promise<Map<string, string>> {
    const bytes = await readFile(this.#path).catch((error) => {
      if (error.code !== "ENOENT") throw error;
      return Buffer.alloc(0);
    });
    for (let at = 0, end; (end = bytes.indexOf("\n", at)) >= 0; at = end + 1) {
      const json = bytes.toString("utf8", at + CHECKSUM_LENGTH + 1, end);
      if (bytes.toString("utf8", at, at + CHECKSUM_LENGTH) === checksum(json)) this.#apply(JSON.parse(json));
      else if (end + 1 < bytes.length) {
        throw new Error(`${this.#path} is damaged at byte ${at}; delete the folder to start again as a new device`);
      }
    }
    await this.#replace();
    return this.#texts;
  }

  write(changes: readonly StoreChange[]): Promise<void> {
    return this.#inTurn(() => this.#append(changes));
  }

  close(): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#purge) await this.#replace().catch(() => {}); // the writes are durable without this
      await this.#closeFile();
    });
  }

  #inTurn(task: () => Promise<void>): Promise<void> {
    return (this.#last = this.#last.then(task, task));
  }

  async #append(changes: readonly StoreChange[]): Promise<void> {
    this.#apply(changes);
    // If replacing fails, the next write or start does it.
    const purge = () => this.#inTurn(async () => this.#purge && this.#replace()).catch(() => {});
    this.#purge ??= setTimeout(purge, this.#purgeMs).unref();
    const line = lineOf(changes);
    this.#room -= line.length;
    if (!this.#file || this.#room < 0) return this.#replace();
    try {
      await this.#file.appendFile(line);
      await this.#file.datasync();
    } catch (error) {
      await this.#closeFile().catch(() => {});
      throw error;
    }
  }

  #apply(changes: readonly StoreChange[]): void {
    for (const [key, value] of changes) {
      if (typeof value === "string") this.#texts.set(key, value);
      else this.#texts.delete(key); // null in JSON
    }
  }

  async #replace(): Promise<void> {
    clearTimeout(this.#purge);
    this.#purge = undefined;
    await this.#closeFile();
    const next = `${this.#path}.new`;
    await rm(next, { force: true });
    const file = await open(next, "ax", 0o600);
    try {
      const records = [...this.#texts];
      for (let at = 0; at < records.length; at += LINE_RECORDS) {
        await file.appendFile(lineOf(records.slice(at, at + LINE_RECORDS)));
      }
      await file.appendFile(lineOf([])); // damage to the line before it cannot pass as a crash
      await file.sync();
      await rename(next, this.#path);
      await this.#syncFolder();
      const { size } = await file.stat();
      this.#room = size + SLACK_BYTES;
      this.#purgeMs = Math.max(size * PURGE_MS_PER_BYTE, PURGE_MS_MIN);
      this.#file = file;
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  async #syncFolder(): Promise<void> {
    if (process.platform === "win32") return; // folders cannot be opened there
    const folder = await open(this.#folder, "r");
    await folder.sync().finally(() => folder.close());
  }

  async #closeFile(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    await file?.close();
  }
}
