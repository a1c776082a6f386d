/** The files of encrypted chats, and pictures that move. */

import assert from "node:assert/strict";
import { File as NodeFile } from "node:buffer";
import { test } from "node:test";
import { encryptedTransfers } from "@throng/client/encryption";
import { mayMove, withoutMetadata } from "../../src/files/animation.ts";
import { Decrypted, withEncryption } from "../../src/files/encrypted.ts";
import { prepare } from "../../src/files/prepare.ts";

test("two files to which the server gives one id keep their own content", async () => {
  const decrypted = new Decrypted();
  for (const text of ["from the server", "from a friend"]) {
    let url = "";
    const upload = async (_: string, content: Blob) => {
      url = URL.createObjectURL(content);
      return { id: "ab".repeat(16) };
    };
    const file = await encryptedTransfers({ upload } as never).upload("e2".repeat(16), new Blob([text]));
    const link = await decrypted.link(file, async () => ({ url, thumbnailUrl: url }), false);
    assert.equal(await (await fetch(link.url)).text(), text);
  }
});

const fileOf = (text: string, type = "", name = "a") =>
  new NodeFile([Buffer.from(text, "latin1")], name, { type }) as unknown as File;
const png = (...kinds: string[]) => `\x89PNG\r\n\x1a\n${kinds.map((kind) => `\0\0\0\x01${kind}?crc!`).join("")}`;
const webp = (flags: string, ...kinds: string[]) =>
  `RIFF${String.fromCharCode(14 + 10 * kinds.length)}\0\0\0WEBPVP8X\x01\0\0\0${flags}\0${kinds.map((kind) => `${kind}\x01\0\0\0?\0`).join("")}`;

test("an animation is recognised, and loses its metadata but no frame", async () => {
  const moving = [png("IHDR", "acTL", "IDAT"), webp("\x02", "ANIM", "ANMF"), "GIF89a", "\0\0\0\x10ftypavis\0\0\0\0"];
  const still = [png("IHDR", "IDAT"), webp("\0", "VP8L"), "\0\0\0\x10ftypavif\0\0\0\0 avis", "\xff\xd8\xff", ""];
  for (const text of [...moving, ...still]) assert.equal(await mayMove(fileOf(text)), moving.includes(text), text);
  const cleaned = async (text: string) =>
    Buffer.from(await (await withoutMetadata(fileOf(text))).arrayBuffer()).toString("latin1");
  assert.equal(await cleaned(png("IHDR", "eXIf", "acTL", "fdAT", "iTXt")), png("IHDR", "acTL", "fdAT"));
  assert.equal(await cleaned(webp("\x0e", "ANIM", "ANMF", "EXIF", "XMP ")), webp("\x02", "ANIM", "ANMF"));
});

test("a large animation is not drawn on a canvas", async () => {
  let decoded = 0;
  Object.assign(globalThis, { createImageBitmap: () => Promise.reject(++decoded) });
  for (const kind of ["acTL", "IDAT"]) {
    await prepare(fileOf(png("IHDR", kind).padEnd(2_000_000), "image/png"), new AbortController().signal);
    assert.equal(decoded, kind === "acTL" ? 0 : 1);
  }
});

test("an encrypted picture that the browser cannot decode is sent only as a file", async () => {
  const { upload } = withEncryption({ upload: async () => ({ id: "ab".repeat(16) }) } as never);
  const picture = fileOf("no picture", "", "IMG_0042.HEIC");
  await assert.rejects(upload("e2".repeat(16), picture), { code: "unsupported" });
  assert.equal((await upload("e2".repeat(16), picture, { asFile: true })).size, picture.size);
});
