import {
  vaultName
} from "../chunks/7LEP5ETB.js";
import {
  isEncrypted
} from "../chunks/NYGN4DTP.js";
import {
  checkId,
  checkIds,
  checkNumber,
  checkType
} from "../chunks/46XYUH5D.js";
import {
  failure,
  mistake,
  thrown
} from "../chunks/JNFHIPCI.js";
import {
  randomHex
} from "../chunks/ZEZED7CE.js";

// src/encryption/files.ts
var SEGMENT = 2 ** 20;
var TAG = 16;
async function convert(way, bytes, from, type = "") {
  const key = await crypto.subtle.importKey("raw", bytes.slice(), "AES-GCM", false, [way]);
  const [step, parts] = [way === "encrypt" ? SEGMENT : SEGMENT + TAG, []];
  do {
    const [iv, end] = [new Uint8Array(12), step * (parts.length + 1)];
    new DataView(iv.buffer).setUint32(7, parts.length);
    iv[11] = +(end >= from.size);
    parts.push(new Blob([await crypto.subtle[way]({ name: "AES-GCM", iv }, key, await from.slice(end - step, end).arrayBuffer())]));
  } while (step * parts.length < from.size);
  return new Blob(parts, { type });
}
function encryptedTransfers(plain) {
  if (!plain?.upload) throw mistake("encryptedTransfers() takes the result of transfers()");
  return {
    discard: (...args) => plain.discard(...args),
    links: (...args) => plain.links(...args),
    async upload(channel, content, options = {}) {
      if (!isEncrypted(channel) || !content?.size) return plain.upload(channel, content, options);
      const { signal, onProgress, name = content.name } = options;
      const key = crypto.getRandomValues(new Uint8Array(32));
      const blob = await convert("encrypt", key, content);
      const progress = (bytes) => onProgress?.(bytes * content.size / blob.size);
      const { id } = await plain.upload(channel, blob, { asFile: true, signal, onProgress: progress, isEncrypted: true });
      return { id, name, type: content.type || void 0, size: content.size, key };
    }
  };
}
async function decryptFile({ key, type = "", size = 0 }, url, signal) {
  if (!key || typeof url !== "string") throw mistake("decryptFile() takes a file of filesOf() that has a key, and the `url` of its link");
  const lost = (error) => Promise.reject(signal?.aborted ? error : thrown(failure("offline", `${error}`)));
  const answer = await fetch(url, { signal }).catch(lost);
  if (!answer.ok) throw thrown(failure("not_found", `the server answered ${answer.status}`));
  const damaged = thrown(failure("damaged", "this is not the file that was sent", "give up"));
  if (Number(answer.headers.get("content-length")) > size + TAG * Math.ceil(size / SEGMENT)) {
    void answer.body?.cancel();
    throw damaged;
  }
  const isSafe = /^(image\/(jpeg|png|gif|webp)|(audio|video)\/\w+)$/.test(type);
  return convert("decrypt", key, await answer.blob().catch(lost), isSafe ? type : "application/octet-stream").catch(() => Promise.reject(damaged));
}

// src/encryption/keys.ts
function keysOf(client) {
  const { backend, keys } = checkType(client, "client", "object");
  if (!keys) throw mistake("keysOf() takes the result of connect()");
  const call = async (name, ...args) => {
    const answer = await backend.call("keys", [name, ...args]).catch((error) => {
      throw /is not a function/.test(error.message) ? mistake("pass `encryption` to connect(), in every tab") : error;
    });
    return answer;
  };
  const text = (value, name) => checkType(value, name, "string");
  return {
    get snapshot() {
      return keys.snapshot;
    },
    subscribe: keys.subscribe,
    load: () => call("load"),
    async setUp(name, { replaces = false } = {}) {
      const key = randomHex(16).toUpperCase().replace(/(.{4})(?!$)/g, "$1-");
      return call("setUp", key, text(name, "deviceName"), replaces).then(() => key);
    },
    recover: async (key, name, { replaces = false } = {}) => call("recover", text(key, "recoveryKey"), text(name, "deviceName"), replaces),
    open: async (user) => client.channel(await call("open", checkId(user))),
    async create(members) {
      await call("load");
      const id = `0${randomHex(11).slice(1)}e2e2e2e2e2`;
      return client.channel(await client.call("create", id, checkIds(members, "members"), "group"));
    },
    safety: async (user) => call("safety", checkId(user)),
    trust: async (user, code, { isCompared = false } = {}) => call("trust", checkId(user), text(code, "code"), isCompared),
    search: async (words, { channel, sender } = {}) => call("search", text(words, "words"), channel && checkId(channel, "channel"), sender && checkId(sender)),
    readers: async (channel) => call("readers", checkId(channel, "channel")),
    unsent: () => call("unsent"),
    reactors: async (channel, seq) => call("reactors", checkId(channel, "channel"), checkNumber(seq, "seq")),
    archive: () => call("archive")
  };
}
function deleteKeys(user) {
  globalThis.indexedDB?.deleteDatabase(vaultName(checkId(user)));
}
export {
  decryptFile,
  deleteKeys,
  encryptedTransfers,
  keysOf
};
