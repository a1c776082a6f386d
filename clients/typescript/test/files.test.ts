/** Files: their descriptions without a server, and transfers against a real one. */

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer as createHttpServer, request as httpRequest } from "node:http";
import { type AddressInfo, createServer, connect as dial } from "node:net";
import { after, before, test } from "node:test";
import type { Channel, Client, SendOptions } from "../src/api.js";
import { type Attachment, filesOf } from "../src/client/attachments.js";
import { sendFiles, transfers } from "../src/files/index.js";
import { connect, userId } from "../src/index.js";
import { scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";
import { until } from "./support/until.js";

const MIB = 2 ** 20;

let server: Throng;
const clients: Client[] = [];
before(async () => void (skip || (server = await Throng.start())));
after(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await server?.stop();
});

/** A user's chat with bob. */
async function start(user: string) {
  const bearer = server.token(user, 1);
  const options = { url: server.url, token: async () => bearer };
  clients.push(connect(options));
  const chat = await clients.at(-1)!.open(await userId("throng", "bob"));
  chat.events.subscribe(() => {});
  return { chat, options };
}

async function share(chat: Channel, file: Attachment): Promise<number> {
  const [result] = await sendFiles(chat, "", [file]);
  assert.ok(result?.outcome === "stored", JSON.stringify(result));
  return result.seq;
}

/** A proxy that breaks the connection whenever another `limit` bytes have gone to the server. */
async function cutting(limit: number) {
  const seen = { bytes: 0, cuts: 0 };
  const proxy = createServer((near) => {
    const far = dial(Number(new URL(server.url).port), "127.0.0.1");
    for (const socket of [near, far]) socket.on("error", () => {});
    far.on("close", () => near.destroy()).pipe(near);
    near
      .on("close", () => far.end())
      .on("data", (data) => {
        far.write(data);
        seen.bytes += data.length;
        if (seen.bytes < (seen.cuts + 1) * limit) return;
        seen.cuts++;
        near.destroy();
      });
  });
  await once(proxy.listen(0, "127.0.0.1").unref(), "listening");
  return { seen, url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` };
}

/** A proxy that takes bodies of up to 1 MiB. It answers a larger one with 413, or closes the connection. */
async function limiting(isPolite: boolean) {
  const proxy = createHttpServer((request, response) => {
    const { method, headers } = request;
    if (Number(headers["content-length"]) > MIB) {
      return isPolite ? request.resume().on("end", () => response.writeHead(413).end()) : request.destroy();
    }
    const passed = httpRequest(new URL(request.url!, server.url), { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
    );
    return request.pipe(passed);
  });
  await once(proxy.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
}

const withFiles = (...bytes: number[]) => ({ attributes: new Map([[6, Uint8Array.from(bytes)]]) });
const ID = Array<number>(16).fill(0xab);

test("files are spread over messages that the server accepts, and a video stays with its poster", async () => {
  const sent: (SendOptions & { text: unknown; attributes: ReadonlyMap<number, Uint8Array> })[] = [];
  const send: Channel["send"] = async (text, options) => {
    sent.push({ text, attributes: new Map(), ...options });
    return { outcome: "stored", seq: sent.length, time: 0 };
  };
  const file = (name: string): Attachment => ({ id: randomBytes(16).toString("hex"), name, size: 5 });
  const video = { ...file("a.mp4"), type: "video/mp4", durationMs: 1500.4, poster: file("") };
  const many = (count: number, name: string) => Array.from({ length: count }, () => file(name));
  const files = [...many(9, "a"), video, ...many(12, `${"写真".repeat(200)}.pdf`)];
  await sendFiles({ send }, "caption", files, { thread: 3, replyTo: 4 });

  const read = sent.flatMap(filesOf);
  assert.deepEqual(
    read.map(({ id }) => id),
    files.map(({ id }) => id),
  );
  assert.equal(filesOf(sent[0]!).length, 9);
  assert.deepEqual([read[9]!.poster?.id, read[9]!.durationMs], [video.poster.id, 1500]);
  assert.match(read.at(-1)!.name!, /^写真.*….*\.pdf$/);
  assert.ok(sent.every(({ attributes, thread }) => attributes.get(6)!.length <= 1000 && thread === 3));
  assert.deepEqual(sent.map(({ text }) => text).filter(Boolean), ["caption"]);
  assert.equal(sent.at(-1)!.replyTo, 4);
});

test("a description cannot make filesOf throw, or return values of another form", () => {
  const name = [...Buffer.from("a\u202egpj.\nexe")];
  const description = [
    1,
    name.length,
    ...name,
    2,
    2,
    60,
    62,
    3,
    8,
    ...Array(8).fill(255),
    4,
    1,
    0,
    5,
    4,
    0x80,
    1,
    0,
    0,
    9,
    0,
  ];
  const [file] = filesOf(withFiles(...ID, description.length, ...description));
  assert.deepEqual(JSON.parse(JSON.stringify(file)), { id: "ab".repeat(16), name: "agpj.exe" });
  for (let round = 0; round < 2000; round++) {
    const bytes = [...randomBytes(round % 60)].map((byte) => (round % 2 ? byte % 10 : byte));
    assert.equal(filesOf(withFiles(...ID, bytes.length, ...bytes)).length, 1, `${bytes}`);
    assert.ok(filesOf(withFiles(...bytes)).length <= 10);
  }
});

scenario(
  "a file is uploaded, sent and loaded by the other person, and a discarded one cannot be sent",
  skip,
  async () => {
    const { chat, options } = await start("alice");
    const files = transfers(options);
    // More than the server takes at a time.
    const uploads = [..."abcdef"].map((text) => files.upload(chat.id, new Blob([text]), { name: `${text} + ü.txt` }));
    const [first, second] = await Promise.all(uploads);
    const seq = await share(chat, first!);
    await until(() => chat.events.snapshot.events.at(-1)?.seq === seq);
    assert.deepEqual(
      chat.events.snapshot.events.flatMap(filesOf).map(({ name, size }) => [name, size]),
      [["a + ü.txt", 1]],
    );

    const bearer = server.token("bob", 2);
    const theirs = transfers({ url: server.url, token: async () => bearer });
    const links = await theirs.links(chat.id, seq);
    assert.equal(await (await fetch(links.get(first!.id)!.url)).text(), "a");
    assert.equal(await theirs.links(chat.id, seq), links);
    assert.notEqual(await theirs.links(chat.id, seq, true), links);

    await files.discard(chat.id, second!);
    const [refused] = await sendFiles(chat, "", [second!]);
    assert.equal(refused?.outcome === "rejected" && refused.error.code, "no_target");
  },
);

scenario("a large upload continues where it was cut, and can be cancelled", skip, async () => {
  const { chat, options } = await start("carol");
  const { seen, url } = await cutting(5 * MIB);
  const files = transfers({ ...options, url });
  const content = randomBytes(18 * MIB);
  const progress: number[] = [];
  const file = await files.upload(chat.id, new Blob([content]), {
    name: "a.bin",
    onProgress: (sent) => progress.push(sent),
  });
  // No piece of 8 MiB gets through in one attempt, so the upload must have continued inside of them.
  assert.ok(seen.cuts >= 3);
  assert.equal(progress.at(-1), content.length);
  const links = await transfers(options).links(chat.id, await share(chat, file));
  assert.ok(content.equals(Buffer.from(await (await fetch(links.get(file.id)!.url)).arrayBuffer())));

  const end = new AbortController();
  const cancelled = files.upload(chat.id, new Blob([content]), { signal: end.signal, onProgress: () => end.abort() });
  await assert.rejects(cancelled, { name: "AbortError" });
});

scenario("an upload passes a proxy that limits bodies", skip, async () => {
  const { chat, options } = await start("cleo");
  for (const isPolite of [true, false]) {
    const content = randomBytes(3 * MIB);
    const file = await transfers({ ...options, url: await limiting(isPolite) }).upload(chat.id, new Blob([content]));
    const links = await transfers(options).links(chat.id, await share(chat, file));
    assert.ok(content.equals(Buffer.from(await (await fetch(links.get(file.id)!.url)).arrayBuffer())));
  }
});

scenario("an upload is resumed by another program, and begins again if the server has lost it", skip, async () => {
  const { chat, options } = await start("dave");
  const content = randomBytes(9 * MIB);
  let [resume, sent] = ["", 0];
  // The first program hangs after its first piece.
  const token = () => (sent ? new Promise<string>(() => {}) : options.token());
  const first = { onResumable: (value: string) => (resume = value), onProgress: (bytes: number) => (sent = bytes) };
  void transfers({ ...options, token }).upload(chat.id, new Blob([content]), first);
  await until(() => sent);

  const { seen, url } = await cutting(Infinity);
  const file = await transfers({ ...options, url }).upload(chat.id, new Blob([content]), { resume });
  assert.ok(seen.bytes < 2 * MIB, `${seen.bytes} bytes`);
  const files = transfers(options);
  const links = await files.links(chat.id, await share(chat, file));
  assert.ok(content.equals(Buffer.from(await (await fetch(links.get(file.id)!.url)).arrayBuffer())));
  assert.equal((await files.upload(chat.id, new Blob([content]), { resume: "lost" })).size, content.length);
});

scenario("an empty file is uploaded and sent", skip, async () => {
  const { chat, options } = await start("emil");
  const file = await transfers(options).upload(chat.id, new Blob([]), { name: "empty.txt" });
  assert.deepEqual([file.name, file.size], ["empty.txt", 0]);
  await share(chat, file);
});
