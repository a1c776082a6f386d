// A large upload by tus-js-client, through a load balancer that alternates between two processes and cuts connections.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import fs from "node:fs";
import net from "node:net";
import { Readable } from "node:stream";
import { Node, User, eventually, folder, hashOf, listen, tus } from "./rig.mjs";

const GROWTH_MB_MAX = 50;

/** `checkEmpty` must pass once the file is deleted. */
export async function uploadWithCuts(name, media, { mebibytes, cuts }, checkEmpty = () => {}) {
  const path = `${folder}/large`;
  fs.writeFileSync(path, "");
  for (let done = 0; done < mebibytes; done += 1) fs.appendFileSync(path, randomBytes(1 << 20));
  const first = await Node.start(name, "node", media, "--shards", "2");
  const nodes = [first, await Node.start(name, "api", media, "--role", "api", "--join", first.ready.peer)];
  const user = await User.start(first);
  const balancer = await balance(nodes, Math.floor((mebibytes << 20) / (cuts + 1)), cuts);

  // A process may still hold the memory of its start, so growth counts from its smallest size.
  const least = nodes.map((node) => node.megabytes());
  let growth = 0;
  const measure = () => {
    for (const [at, now] of nodes.map((node) => node.megabytes()).entries()) {
      least[at] = Math.min(least[at], now);
      growth = Math.max(growth, now - least[at]);
    }
  };
  const timer = setInterval(measure, 50).unref();
  const upload = await new Promise((resolve, onError) => {
    const running = new tus.Upload(fs.createReadStream(path), {
      endpoint: `${balancer.url}${user.chat}/uploads`,
      headers: user.headers,
      retryDelays: Array(50).fill(300),
      onSuccess: () => resolve(new URL(running.url).pathname),
      onError,
    });
    running.start();
  });
  const message = await user.send(await user.ask("POST", `${upload}/file`));
  assert.equal(await user.hashOf(message), await hashOf(fs.createReadStream(path)));
  clearInterval(timer);
  await user.ask("DELETE", message);
  await uploadStream(first, user);
  await eventually(checkEmpty);
  await Promise.all(nodes.map((node) => node.kill()));
  assert.equal(balancer.cuts, cuts);
  assert(growth <= GROWTH_MB_MAX, `a process grew by ${growth} MB`);
  return `${mebibytes} MiB, ${cuts} cuts, a process grew by ${growth.toFixed(0)} MB`;
}

/** Uploads a stream whose size is not known, and deletes it again. */
async function uploadStream(node, user) {
  const chunks = [randomBytes(700_000), randomBytes(1_500_000)];
  const upload = await new Promise((resolve, onError) => {
    const running = new tus.Upload(Readable.from(chunks, { objectMode: false }), {
      endpoint: `${node.url}${user.chat}/uploads`,
      headers: user.headers,
      uploadLengthDeferred: true,
      chunkSize: 1_000_000,
      onSuccess: () => resolve(new URL(running.url).pathname),
      onError,
    });
    running.start();
  });
  const message = await user.send(await user.ask("POST", `${upload}/file`));
  assert.equal(await user.hashOf(message), await hashOf(chunks));
  await user.ask("DELETE", message);
}

async function balance(nodes, bytesPerCut, cutsMax) {
  const balancer = { cuts: 0 };
  let [turn, bytes] = [0, 0];
  const server = net.createServer((client) => {
    const { hostname, port } = new URL(nodes[turn++ % nodes.length].url);
    const node = net.connect(Number(port), hostname);
    client.pipe(node).pipe(client);
    client.on("error", () => {}).on("close", () => node.end());
    node.on("error", () => {}).on("close", () => client.destroy());
    client.on("data", (chunk) => {
      bytes += chunk.length;
      if (balancer.cuts === cutsMax || bytes < (balancer.cuts + 1) * bytesPerCut) return;
      balancer.cuts += 1;
      client.destroy();
    });
  });
  return Object.assign(balancer, { url: `http://127.0.0.1:${await listen(server)}` });
}
