import {
  createStore
} from "../chunks/WHQYYNPI.js";
import {
  mistake
} from "../chunks/JNFHIPCI.js";

// src/node/index.ts
import { mkdir } from "node:fs/promises";
import { resolve } from "node:path";

// src/node/journal.ts
import { createHash } from "node:crypto";
import { open, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
var SLACK_BYTES = 1024 * 1024;
var PURGE_MS_MIN = 1e4;
var PURGE_MS_PER_BYTE = 0.06;
var LINE_RECORDS = 100;
var CHECKSUM_LENGTH = 16;
var checksum = (json) => createHash("sha256").update(json).digest("hex").slice(0, CHECKSUM_LENGTH);
function lineOf(changes) {
  const json = JSON.stringify(changes);
  return Buffer.from(`${checksum(json)} ${json}
`);
}
var Journal = class {
  #folder;
  #path;
  #texts = /* @__PURE__ */ new Map();
  /** Undefined after a failed write, which may have left part of a line. */
  #file;
  /** Bytes that may be appended before the file is replaced. */
  #room = 0;
  #purgeMs = PURGE_MS_MIN;
  /** Set while the file has old lines. */
  #purge;
  #last = Promise.resolve();
  constructor(folder) {
    this.#folder = folder;
    this.#path = join(folder, "journal");
  }
  async read() {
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
  write(changes) {
    return this.#inTurn(() => this.#append(changes));
  }
  close() {
    return this.#inTurn(async () => {
      if (this.#purge) await this.#replace().catch(() => {
      });
      await this.#closeFile();
    });
  }
  #inTurn(task) {
    return this.#last = this.#last.then(task, task);
  }
  async #append(changes) {
    this.#apply(changes);
    const purge = () => this.#inTurn(async () => this.#purge && this.#replace()).catch(() => {
    });
    this.#purge ??= setTimeout(purge, this.#purgeMs).unref();
    const line = lineOf(changes);
    this.#room -= line.length;
    if (!this.#file || this.#room < 0) return this.#replace();
    try {
      await this.#file.appendFile(line);
      await this.#file.datasync();
    } catch (error) {
      await this.#closeFile().catch(() => {
      });
      throw error;
    }
  }
  #apply(changes) {
    for (const [key, value] of changes) {
      if (typeof value === "string") this.#texts.set(key, value);
      else this.#texts.delete(key);
    }
  }
  async #replace() {
    clearTimeout(this.#purge);
    this.#purge = void 0;
    await this.#closeFile();
    const next = `${this.#path}.new`;
    await rm(next, { force: true });
    const file = await open(next, "ax", 384);
    try {
      const records = [...this.#texts];
      for (let at = 0; at < records.length; at += LINE_RECORDS) {
        await file.appendFile(lineOf(records.slice(at, at + LINE_RECORDS)));
      }
      await file.appendFile(lineOf([]));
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
  async #syncFolder() {
    if (process.platform === "win32") return;
    const folder = await open(this.#folder, "r");
    await folder.sync().finally(() => folder.close());
  }
  async #closeFile() {
    const file = this.#file;
    this.#file = void 0;
    await file?.close();
  }
};

// src/node/lock.ts
import { createHash as createHash2, randomBytes } from "node:crypto";
import { readdir, realpath, rm as rm2, symlink } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join as join2 } from "node:path";
var PREFIX = "lock-";
var inUse = (folder) => mistake(`another process uses the store ${folder}, or this one has not called its close()`);
var listen = (path) => new Promise((resolve2, reject) => {
  const server = createServer((socket) => socket.destroy()).unref();
  server.on("error", reject).listen({ path, exclusive: true }, () => resolve2(server));
});
var isAlive = (path) => new Promise((resolve2) => {
  const socket = connect(path, () => (socket.destroy(), resolve2(true)));
  socket.on("error", ({ code }) => resolve2(code !== "ECONNREFUSED" && code !== "ENOENT"));
});
async function lock(folder) {
  if (process.platform === "win32") return lockByPipe(folder);
  const own = PREFIX + randomBytes(8).toString("hex");
  const isLong = Buffer.byteLength(join2(folder, own)) > 103;
  const short = isLong ? join2(tmpdir(), own) : folder;
  if (isLong) await symlink(folder, short);
  let server;
  const unlock = async () => {
    server?.close();
    await rm2(join2(folder, own), { force: true });
  };
  try {
    server = await listen(join2(short, own));
    const names = (await readdir(folder)).filter((name) => name.startsWith(PREFIX));
    if (!names.includes(own)) throw inUse(folder);
    for (const name of names.filter((name2) => name2 !== own)) {
      if (await isAlive(join2(short, name))) throw inUse(folder);
      await rm2(join2(folder, name), { force: true });
    }
    return unlock;
  } catch (error) {
    await unlock();
    throw error;
  } finally {
    if (isLong) await rm2(short);
  }
}
async function lockByPipe(folder) {
  const name = createHash2("sha256").update(await realpath(folder)).digest("hex");
  const server = await listen(`\\\\.\\pipe\\throng-${name}`).catch(() => Promise.reject(inUse(folder)));
  return async () => void server.close();
}

// src/node/index.ts
async function fileStore(folder) {
  folder = resolve(folder);
  await mkdir(folder, { recursive: true, mode: 448 });
  const unlock = await lock(folder);
  const journal = new Journal(folder);
  const close = () => journal.close().finally(unlock);
  try {
    return await createStore({ read: () => journal.read(), write: (changes) => journal.write(changes), close });
  } catch (error) {
    await close();
    throw error;
  }
}
export {
  fileStore
};
