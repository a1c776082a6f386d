// Kills the node after each request that it makes to S3 while a file is uploaded, sent, deleted and collected.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import http from "node:http";
import { Node, User, eventually, hashOf, listen } from "./rig.mjs";

const TUS = { "tus-resumable": "1.0.0" };

/** The first request and the whole file both need a multipart upload. */
const [FIRST_BYTES, BYTES] = [5_300_000, randomBytes(5_400_000)];

/** Tries the steps `first`, `first + stride` and so on, until a round has fewer. */
export async function killAtEachStep(s3, { first, stride }) {
  const [begun, ended, kept] = [new Set(), new Set(), []];
  let [steps, fatal, kills, restarted] = [0, 0, 0, undefined];
  const step = () => {
    if (++steps !== fatal) return;
    kills += 1;
    restarted = node.kill().then(() => node.run());
  };
  const port = await proxy(s3, ({ method, url }, status) => {
    if (/\/(OWNER|HEARTBEAT)$/.test(url)) return; // a node uses them at any time
    begun.add(/(\w+)\/begun/.exec(url)?.[1]);
    if (["POST", "DELETE"].includes(method) && status < 300) ended.add(new URL(url, s3.url).searchParams.get("uploadId"));
    step();
  });
  const media = `store = "http://127.0.0.1:${port}/chat/kills"\npublic_endpoint = "http://127.0.0.1:${s3.port}"`;
  const node = await Node.start("kills", "node", media, "--shards", "1");
  const user = await User.start(node);
  const ask = (...request) => eventually(() => user.ask(...request));
  const hasOnlyKept = async () => {
    const folders = (await s3.keys("kills")).map((key) => key.split("/")[3]);
    assert.deepEqual([...new Set(folders)].sort(), kept.map(({ id }) => id).sort());
  };

  const file = await upload(user);
  kept.push({ id: file.id, message: await user.send(file) });
  for (let next = first; steps >= fatal; next += stride) {
    [steps, fatal] = [0, next];
    const [body, key] = [{ files: [await upload(user)] }, { "idempotency-key": `round ${next}` }];
    step();
    const message = `${user.chat}/messages/${(await ask("POST", `${user.chat}/messages`, body, key)).seq}`;
    step();
    await restarted;
    assert.equal(await eventually(() => user.hashOf(message)), await hashOf([BYTES]));
    await ask("DELETE", message);
    step();
    // An upload whose creation was not answered would expire after a day.
    for (const id of begun) if (id) await ask("DELETE", `${user.chat}/files/${id}`);
    begun.clear();
    await eventually(hasOnlyKept);
    await restarted;
  }
  assert.equal(await eventually(() => user.hashOf(kept[0].message)), await hashOf([BYTES]));
  // S3 may keep a part that was in flight when it confirmed the end of its upload (AbortMultipartUpload in the S3 reference).
  assert.deepEqual((await s3.openUploads("kills")).filter(({ id }) => !ended.has(id)), []);
  await node.kill();
  return `${kills} kills in ${steps} steps`;
}

/** Uploads in two requests, and goes on after a failure as a client would. */
async function upload(user) {
  const location = await eventually(async () => {
    const created = await user.request("POST", `${user.chat}/uploads`, undefined, { ...TUS, "upload-length": BYTES.length });
    return created.headers.get("location").replace("../..", "/v1");
  });
  return eventually(async () => {
    const offset = Number((await user.request("HEAD", location, undefined, TUS)).headers.get("upload-offset"));
    for (const [from, to] of [[offset, FIRST_BYTES], [Math.max(offset, FIRST_BYTES), BYTES.length]]) {
      const headers = { ...TUS, "upload-offset": from, "content-type": "application/offset+octet-stream" };
      if (from < to) await user.ask("PATCH", location, BYTES.subarray(from, to), headers);
    }
    return user.ask("POST", `${location}/file`);
  });
}

/** Calls `onAnswer` before the node gets the answer of S3. Returns the port. */
function proxy(s3, onAnswer) {
  const server = http.createServer((request, response) => {
    const { url: path, method, headers } = request;
    const onward = http.request({ host: "127.0.0.1", port: s3.port, path, method, headers }, (answer) => {
      onAnswer(request, answer.statusCode);
      answer.pipe(response.writeHead(answer.statusCode, answer.headers));
    });
    request.pipe(onward).on("error", () => response.destroy());
    request.on("error", () => onward.destroy());
  });
  return listen(server);
}
