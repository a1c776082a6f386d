// Photos, copies, signed URLs and backups with S3, and a node whose S3 server is down.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import fs from "node:fs";
import http from "node:http";
import net from "node:net";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { Node, User, env, eventually, folder, hashOf, listen, throng, throngMeanwhile } from "./rig.mjs";

const PHOTO = Buffer.from("R0lGODlhAQABAIAAAP8AAAAAACwAAAAAAQABAAACAkQBADs=", "base64");

export async function downloads(s3) {
  const node = await Node.start("downloads", "node", `store = "${s3.url}/downloads"`, "--shards", "2");
  const user = await User.start(node);
  const upload = (query, bytes) => user.ask("POST", `${user.chat}/files?${query}`, bytes);
  const page = await user.send({ ...(await upload("name=ä b.html", Buffer.from("<script>alert(1)</script>"))), type: "text/html" });
  const { url } = await user.link(page);
  assert(url.startsWith(`${s3.url}/`) && url.includes("X-Amz-Expires=300"), url);
  const part = await fetch(url, { headers: { range: "bytes=1-6" } });
  assert.deepEqual(
    [part.status, await part.text(), part.headers.get("content-type"), part.headers.get("content-disposition")],
    [206, "script", "application/octet-stream", `attachment; filename="_ b.html"; filename*=UTF-8''%C3%A4%20b.html`],
  );
  for (const forged of [url.replace("application%2Foctet-stream", "text%2Fhtml"), url.replace("/original", "/seal"), url.split("?")[0]]) {
    assert.equal((await fetch(forged)).status, 403, forged);
  }
  const policy = (await fetch(node.url)).headers.get("content-security-policy");
  assert(policy.includes(`img-src 'self' blob: ${s3.url}/`) && policy.includes(`media-src 'self' blob: ${s3.url}/`), policy);

  const photo = await user.send(await upload("", PHOTO));
  const original = { channel: user.chat.split("/").pop(), seq: Number(photo.split("/").pop()) };
  const [file] = (await user.ask("POST", `${user.chat}/files/copies`, original)).files;
  const copy = await user.send(file);
  for (const message of [page, photo]) await user.ask("DELETE", message);
  const expected = ["begun", "original", "thumbnail"].map((name) => `downloads/0/${original.channel}/${file.id}/${name}`);
  await eventually(async () => assert.deepEqual(await s3.keys("downloads"), expected));
  assert.equal((await fetch(url)).status, 404);
  assert.equal((await fetch((await user.link(copy)).thumbnail_url)).status, 200);
  await node.kill();
}

export async function backup(s3) {
  const node = await Node.start("old", "node", `store = "${s3.url}/old"`, "--shards", "2");
  const [user, bytes] = [await User.start(node), randomBytes(6_000_000)];
  const message = await user.send(await user.ask("POST", `${user.chat}/files`, bytes));
  const profile = await user.ask("PUT", "/v1/me/photo", PHOTO);
  const back = () => throng("backup", `${s3.url}/monday`, "--without-token-key", "--ops", node.ready.ops, "--data-dir", node.dir);
  const made = back();
  assert.match(made.stdout, /^2 files included$/m, made.stderr);
  assert.match(back().stderr, /is not empty/);
  const rows = async (name) => (await s3.keys(name)).filter((key) => key.endsWith(".rows")).map((key) => key.split("/")[1]);
  assert.deepEqual(await rows("monday"), ["node-shard-00000.rows", "node-shard-00001.rows"], made.stderr);
  const headers = { authorization: `Bearer ${fs.readFileSync(`${node.dir}/keys/ops.token`, "utf8").trim()}` };
  for (const location of [`${s3.url}/monday`, `${s3.url}/unused`, folder]) {
    const body = JSON.stringify({ share: { location, shards: [0], contents: { shards: 2, is_current: true, has_files: true } } });
    const answer = await fetch(`http://${node.ready.ops}/backup`, { method: "POST", headers, body });
    assert.ok((await answer.json()).failed, `the node has written to ${location}`);
  }

  // The node lacks the credentials of the command, which therefore copies the shards itself.
  const secret = env.AWS_SECRET_ACCESS_KEY;
  env.AWS_SECRET_ACCESS_KEY = "another secret";
  const other = await Node.start("other", "node", "", "--shards", "2").finally(() => (env.AWS_SECRET_ACCESS_KEY = secret));
  const helped = throng("backup", `${s3.url}/tuesday`, "--without-token-key", "--ops", other.ready.ops, "--data-dir", other.dir);
  await other.kill();
  assert.match(helped.stderr, /this command copies 2 shards/);
  assert.deepEqual(await rows("tuesday"), ["shard-00000.rows", "shard-00001.rows"]);
  assert.match(throng("backup", "check", `${s3.url}/tuesday`).stdout, /intact/);
  await node.kill();

  const restore = () => {
    const places = ["--data-dir", "new/node", "--accounts-file", "new/accounts.sqlite", "--files", `${s3.url}/new`];
    fs.rmSync(`${folder}/new`, { recursive: true, force: true });
    fs.mkdirSync(`${folder}/new`);
    return throng("restore", `${s3.url}/monday`, ...places);
  };
  const restored = restore();
  assert.match(restored.stdout, /^2 files restored/m, restored.stderr);
  const again = await User.start(await Node.start("new", "node", `store = "${s3.url}/new"`), "/v1/login");
  assert.equal(await again.hashOf(message), await hashOf([bytes]));
  await again.ask("HEAD", profile.photo);
  await again.node.kill();
  for (const prefix of ["old", "monday", "new"]) assert.deepEqual(await s3.openUploads(prefix), []);

  assert.match(restore().stderr, /new belongs to cluster/);
  await s3.ask("PUT", `/${(await s3.keys("monday")).find((key) => key.endsWith(".blobs"))}`, "damaged");
  assert.match(restore().stderr, /is damaged/);
}

export async function series(s3) {
  const node = await Node.start("series", "node", "", "--shards", "2");
  const user = await User.start(node);
  const sent = new Map();
  const secret = ["--secret", `${folder}/backup-secret`];
  fs.writeFileSync(secret[1], "correct horse battery staple");
  for (const [kind, age] of [["full", "1d"], ["incremental", "1d"], ["full", "1s"], ["incremental", "1d"]]) {
    const bytes = randomBytes(1_000);
    sent.set(await user.send(await user.ask("POST", `${user.chat}/files`, bytes)), bytes);
    if (sent.size > 2) await sleep(1_100);
    const flags = ["--keep", "1s", "--full-every", age, ...secret, "--ops", node.ready.ops, "--data-dir", node.dir];
    const made = throng("backup", `${s3.url}/series`, ...flags);
    assert.match(made.stdout, new RegExp(`^2 shards.*-${kind}\\n`), made.stdout + made.stderr);
    assert.doesNotMatch(made.stderr, /this command copies/);
  }
  await node.kill();
  assert.equal(new Set((await s3.keys("series")).map((key) => key.split("/")[1])).size, 3, "two backups and their ledger");
  assert.match(throng("backup", "list", `${s3.url}/series`).stdout, /-full\n +\d+ bytes.*\n.*-incremental\n +\d+ bytes/);
  assert.match(throng("backup", "check", `${s3.url}/series`, ...secret).stdout, /4 files are intact/);
  fs.mkdirSync(`${folder}/newest`);
  const restored = throng("restore", `${s3.url}/series`, ...secret, "--data-dir", "newest/node", "--accounts-file", "newest/accounts.sqlite");
  assert.match(restored.stdout, /^4 files restored/m, restored.stderr);
  const again = await User.start(await Node.start("newest", "node", ""), "/v1/login");
  for (const [message, bytes] of sent) assert.equal(await again.hashOf(message), await hashOf([bytes]));
  await again.node.kill();
}

/** The node writes its shards and its ledger to S3. A restore then reads them slowly, and over connections that break. */
export async function encrypted(s3) {
  const node = await Node.start("sealed", "node", "", "--shards", "1");
  const user = await User.start(node);
  const bytes = randomBytes(1_000_000);
  const message = await user.send(await user.ask("POST", `${user.chat}/files`, bytes));
  await user.ask("POST", `${user.chat}/messages`, { text: "a known text" });
  const bob = { name: "bob", password: "correct horse battery staple" };
  await user.ask("POST", "/v1/accounts", bob);
  const secret = ["--secret", `${folder}/sealed-secret`];
  fs.writeFileSync(secret[1], "correct horse battery staple");
  const ops = ["--ops", node.ready.ops, "--data-dir", node.dir];
  const back = async () => {
    const made = throng("backup", `${s3.url}/sealed`, "--keep=1s", "--full-every=1s", ...secret, ...ops);
    assert.equal(made.status, 0, made.stderr);
    await sleep(1_100);
    return made.stdout;
  };
  const find = async (pattern) => (await s3.keys("sealed")).find((key) => pattern.test(key));
  await back();
  const rows = await find(/\/node-shard-00000.rows$/);
  assert.doesNotMatch(await s3.ask("GET", `/${rows}`), /a known text/);
  assert.match(throng("user", "erase", "bob", "--yes", ...ops).stdout, /is erased/);

  const entry = await find(/\/ledger-.*-erased-/);
  const forged = `/${entry.replace("-erased-", "-left-")}`;
  const places = ["--data-dir", "unsealed/node", "--accounts-file", "unsealed/accounts.sqlite"];
  const restore = (url) => throngMeanwhile("restore", `${url}/sealed/${rows.split("/")[1]}`, ...secret, ...places);
  fs.mkdirSync(`${folder}/unsealed`);
  await s3.ask("PUT", forged, "x".repeat(64));
  assert.match((await restore(s3.url)).stderr, /changed or forged/);
  await s3.ask("DELETE", forged);

  let resume;
  const paused = new Promise((resolve) => (resume = resolve));
  const restoring = restore(await unreliable(s3, paused));
  await eventually(async () => assert(await find(/\/readers\//)));
  await back();
  assert.match(await back(), /another command is reading/);
  resume();
  const restored = await restoring;
  assert.match(restored.stdout, /^repeating 1 erasures[^]*^1 files restored/m, restored.stderr);
  assert.match(await back(), /^deleted /m);
  assert.equal(await find(new RegExp(rows.split("/")[1])), undefined);
  await node.kill();

  const again = await User.start(await Node.start("unsealed", "node", ""), "/v1/login");
  assert.equal(await again.hashOf(message), await hashOf([bytes]));
  assert.equal((await again.request("POST", "/v1/login", bob)).status, 401);
  await again.node.kill();
}

/** A proxy that sends packs only after `paused`, and breaks off after 50 kB. Without an ETag, the S3 library does not resume. */
async function unreliable(s3, paused) {
  const server = http.createServer((request, response) => {
    const { method, url: path, headers } = request;
    const onward = http.request({ host: "127.0.0.1", port: s3.port, method, path, headers });
    onward.on("response", async (answer) => {
      if (method !== "GET" || !path.endsWith(".blobs")) return answer.pipe(response.writeHead(answer.statusCode, answer.headers));
      const [body] = await Promise.all([buffer(answer), paused]);
      const { etag, ...fields } = answer.headers;
      response.writeHead(answer.statusCode, { ...fields, connection: "close" }).end(body.subarray(0, 50_000));
    });
    request.pipe(onward).on("error", () => response.destroy());
  });
  return `http://127.0.0.1:${await listen(server)}/chat`;
}

export async function requests(s3) {
  let sent = "";
  const server = net.createServer((client) => {
    client.on("data", (bytes) => (sent += bytes.toString("latin1")));
    client.on("error", () => {}).pipe(net.connect(s3.port, "127.0.0.1")).on("error", () => {}).pipe(client);
  });
  const node = await Node.start("few", "node", `store = "http://127.0.0.1:${await listen(server)}/chat/few"`, "--shards", "1");
  const user = await User.start(node);
  const methodsFor = async (bytes) => {
    sent = "";
    await user.send(await user.ask("POST", `${user.chat}/files`, bytes));
    return sent.match(/[A-Z]+(?= \S+ HTTP\/1.1\r\n)/g);
  };
  // The first upload also takes the store, and its owner is read every five seconds.
  await eventually(async () => assert.deepEqual(await methodsFor(Buffer.alloc(1_000)), ["PUT", "PUT", "HEAD"]));
  await eventually(async () => assert.deepEqual(await methodsFor(PHOTO), ["PUT", "PUT", "PUT", "HEAD"]));
  await node.kill();
}

export async function outage(s3) {
  let isDown = true;
  const server = net.createServer((client) => {
    if (isDown) return client.destroy();
    const onward = net.connect(s3.port, "127.0.0.1");
    client.on("error", () => {}).pipe(onward).on("error", () => {}).pipe(client);
  });
  const node = await Node.start("outage", "node", `store = "http://127.0.0.1:${await listen(server)}/chat/outage"`, "--shards", "2");
  const user = await User.start(node);
  const upload = ["POST", `${user.chat}/files`, Buffer.from("x")];
  // More than the unsent files that a user may have, so refused uploads must not count.
  for (let round = 0; round < 26; round += 1) {
    for (const refused of await Promise.all([1, 2, 3, 4].map(() => user.request(...upload)))) {
      assert.deepEqual([refused.status, (await refused.json()).rule], [503, "retry"]);
    }
  }
  await user.ask("POST", `${user.chat}/messages`, { text: "still here" });
  assert.match(await (await fetch(`http://${node.ready.ops}/metrics`)).text(), /^throng_files_total\{outcome="failed"\} [1-9]/m);
  isDown = false;
  assert.equal(await user.hashOf(await user.send(await user.ask(...upload))), await hashOf(["x"]));
  await node.kill();
}

/** A proxy before S3 that answers by itself whenever `refusal` returns a status, and sets `fields` in other answers. */
async function proxy(s3, refusal, fields = {}) {
  const server = http.createServer((request, response) => {
    const status = refusal(request);
    if (status) return request.resume().on("end", () => response.writeHead(status).end());
    const { method, url: path, headers } = request;
    const onward = http.request({ host: "127.0.0.1", port: s3.port, method, path, headers });
    onward.on("response", (answer) => answer.pipe(response.writeHead(answer.statusCode, { ...answer.headers, ...fields })));
    request.pipe(onward).on("error", () => response.destroy());
  });
  return `http://127.0.0.1:${await listen(server)}/chat`;
}

export async function bodyLimit(s3) {
  let limit = 1 << 20;
  const url = await proxy(s3, ({ headers }) => headers["content-length"] > limit && 413);
  const node = await Node.start("limit", "node", `store = "${url}/limit"`, "--shards", "1");
  const user = await User.start(node);
  const metrics = async () => (await fetch(`http://${node.ready.ops}/metrics`)).text();
  const awaitHealth = (value) => eventually(async () => assert((await metrics()).includes(`healthy{component="files"} ${value}`)));
  assert.equal((await user.request("POST", `${user.chat}/files`, randomBytes(2 << 20))).status, 503);
  await awaitHealth(0);
  limit = Infinity;
  await awaitHealth(1);
  await eventually(() => s3.checkEmpty("limit"));
  await node.kill();
}

/**
 * R2 refuses a second write to a name within a second, and Google's store lacks the deletion of several objects. AWS may answer a
 * conditional write with a conflict, and expects it again.
 */
export async function strictStore(s3) {
  const written = new Map();
  const conflicts = new Set();
  const url = await proxy(s3, ({ method, url, headers }) => {
    if (/\?delete/.test(url)) return 501;
    if (method !== "PUT") return false;
    if (headers["if-none-match"] && conflicts.size < conflicts.add(url).size) return 409;
    if (Date.now() - (written.get(url) ?? 0) < 1_000) return 429;
    written.set(url, Date.now());
  });
  const node = await Node.start("strict", "node", `store = "${url}/strict"`, "--shards", "1");
  const user = await User.start(node);
  const bytes = randomBytes(6 << 20);
  const message = await user.send(await user.ask("POST", `${user.chat}/files`, bytes));
  assert.equal(await user.hashOf(message), await hashOf([bytes]));
  await user.ask("DELETE", message);
  await eventually(() => s3.checkEmpty("strict"));
  await node.kill();
}

export async function sharedHost(s3) {
  const settings = `store = "${s3.url}/shared"\n[accounts]\nsign_up = true\nurl = "http://127.0.0.1:1"`;
  const node = await Node.start("shared", "node", settings, "--shards", "1");
  const user = await User.start(node);
  const { url } = await user.link(await user.send(await user.ask("POST", `${user.chat}/files`, Buffer.from("<html>"))));
  assert.match(url, /^\/v1\/blobs\//);
  const answer = await user.request("GET", url);
  assert.match(answer.headers.get("content-security-policy"), /^sandbox;/);
  assert.equal(await answer.text(), "<html>");
  await node.kill();
}

export async function skew(s3) {
  const url = await proxy(s3, () => false, { "last-modified": new Date(Date.now() + 600_000).toUTCString() });
  const node = await Node.start("skew", "node", `store = "${url}/skew"`, "--shards", "1");
  const user = await User.start(node);
  await user.ask("POST", `${user.chat}/files`, Buffer.from("x"));
  await eventually(async () => assert.match(await (await fetch(`http://${node.ready.ops}/status`)).text(), /that of S3 differ/));
  await node.kill();
}
