// src/wire/bytes.ts
var UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
var LOOSE_UTF8 = new TextDecoder("utf-8", { ignoreBOM: true });
var ENCODER = new TextEncoder();
var SAFE_MAX = 2 ** 53 - 1;
var encodeText = (text) => ENCODER.encode(text);
function toHex(bytes) {
  return bytes.reduce((text, byte) => text + (byte + 256).toString(16).slice(1), "");
}
function fromHex(text, bytes) {
  const pairs = text.match(/[0-9a-f]{2}/g) ?? [];
  if (pairs.length !== bytes || text.length !== 2 * bytes) throw new TypeError(`not an id: ${text}`);
  return Uint8Array.from(pairs, (pair) => parseInt(pair, 16));
}

// src/ids.ts
async function hash(...parts) {
  const bytes = parts.flatMap((part) => [...typeof part === "string" ? encodeText(part) : part]);
  return new Uint8Array(await crypto.subtle.digest("SHA-256", Uint8Array.from(bytes))).slice(0, 16);
}
async function userId(issuer, subject) {
  return toHex(await hash("throng-user\0", issuer, "\0", subject));
}
async function directChannelId(one, other, tenant = 0) {
  const users = [one, other].sort().map((user) => fromHex(user, 16));
  const suffix = tenant ? fromHex(tenant.toString(16).padStart(8, "0"), 4) : "";
  const id = await hash("throng-direct\0", ...users, suffix);
  id[0] |= 128;
  return toHex(id);
}
var messageId = (channel, { seq, time }) => time.toString(16).padStart(12, "0") + seq.toString(16).padStart(16, "0") + channel;
function parseMessageId(id) {
  const [, time, seq, channel] = /^([0-9a-f]{12})([0-9a-f]{16})([0-9a-f]{32})$/.exec(id) ?? [];
  return channel ? { channel, seq: parseInt(seq, 16), time: parseInt(time, 16) } : void 0;
}
function shardOf(id, shards) {
  let sum = 0xcbf29ce484222325n;
  for (const byte of fromHex(id, 16)) sum = BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n);
  const slot = Number((sum ^ sum >> 16n ^ sum >> 32n ^ sum >> 48n) & 0xffffn);
  return { slot, shard: Math.floor(slot * shards / 65536) };
}
export {
  directChannelId,
  messageId,
  parseMessageId,
  shardOf,
  userId
};
