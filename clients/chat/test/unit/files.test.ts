/** The files of encrypted chats. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { encryptedTransfers } from "@throng/client/encryption";
import { Decrypted } from "../../src/files/encrypted.ts";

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
