/**
 * Keeps other processes out of a folder. Node.js has no file locks, and process ids repeat, in containers even at every
 * start. The lock is therefore a socket in the folder, which accepts connections exactly as long as its process lives.
 *
 * Each process creates its own socket first, and then checks the others. Two that start together may both be refused,
 * but are never both admitted.
 */

import { createHash, randomBytes } from "node:crypto";
import { readdir, realpath, rm, symlink } from "node:fs/promises";
import { connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mistake } from "../base/errors.js";

const PREFIX = "lock-";

const inUse = (folder: string) =>
  mistake(`another process uses the store ${folder}, or this one has not called its close()`);

const listen = (path: string): Promise<Server> =>
  new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy()).unref();
    server.on("error", reject).listen({ path, exclusive: true }, () => resolve(server));
  });

const isAlive = (path: string): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(path, () => {
      socket.destroy();
      resolve(true);
    });
    socket.on("error", ({ code }: NodeJS.ErrnoException) => resolve(code !== "ECONNREFUSED" && code !== "ENOENT"));
  });

/** Returns a function that ends the lock. */
export async function lock(folder: string): Promise<() => Promise<void>> {
  if (process.platform === "win32") return lockByPipe(folder);
  const own = PREFIX + randomBytes(8).toString("hex");
  // The address of a socket has at most 103 bytes, so a long path needs a link.
  const isLong = Buffer.byteLength(join(folder, own)) > 103;
  const short = isLong ? join(tmpdir(), own) : folder;
  if (isLong) await symlink(folder, short);
  let server: Server | undefined;
  const unlock = async () => {
    server?.close();
    await rm(join(folder, own), { force: true });
  };
  try {
    server = await listen(join(short, own));
    const names = (await readdir(folder)).filter((name) => name.startsWith(PREFIX));
    // Another process has taken this socket for a dead one, in the moment before it accepted connections.
    if (!names.includes(own)) throw inUse(folder);
    for (const name of names.filter((name) => name !== own)) {
      if (await isAlive(join(short, name))) throw inUse(folder);
      await rm(join(folder, name), { force: true });
    }
    return unlock;
  } catch (error) {
    await unlock();
    throw error;
  } finally {
    if (isLong) await rm(short);
  }
}

/** On Windows, the name of a pipe is taken as long as its process lives. */
async function lockByPipe(folder: string): Promise<() => Promise<void>> {
  const name = createHash("sha256")
    .update(await realpath(folder))
    .digest("hex");
  const server = await listen(`\\\\.\\pipe\\throng-${name}`).catch(() => Promise.reject(inUse(folder)));
  return async () => void server.close();
}
