// src/wire/bytes.ts
var UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
var LOOSE_UTF8 = new TextDecoder("utf-8", { ignoreBOM: true });
var ENCODER = new TextEncoder();
var SAFE_MAX = 2 ** 53 - 1;
var WireError = class extends Error {
  constructor(code) {
    super("the server sent a broken frame");
    this.code = code;
  }
};
function check(condition, code = 2 /* PROTOCOL */) {
  if (!condition) throw new WireError(code);
}
var encodeText = (text) => ENCODER.encode(text);
var decodeText = (bytes) => LOOSE_UTF8.decode(bytes);
var fromBase64 = (text) => atob(text.replace(/-/g, "+").replace(/_/g, "/"));
function toHex(bytes) {
  return bytes.reduce((text, byte) => text + (byte + 256).toString(16).slice(1), "");
}
function fromHex(text, bytes) {
  const pairs = text.match(/[0-9a-f]{2}/g) ?? [];
  if (pairs.length !== bytes || text.length !== 2 * bytes) throw new TypeError(`not an id: ${text}`);
  return Uint8Array.from(pairs, (pair) => parseInt(pair, 16));
}
var Reader = class {
  constructor(bytes) {
    this.bytes = bytes;
  }
  bytes;
  at = 0;
  get left() {
    return this.bytes.length - this.at;
  }
  take(length) {
    check(length <= this.left);
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }
  /** A number of up to 6 bytes, big-endian. */
  uint(size) {
    return this.take(size).reduce((value, byte) => value * 256 + byte, 0);
  }
  /** A varint of up to 62 bits (W-VAR-1, W-VAR-2). */
  wideVarint() {
    const size = 1 << (this.bytes[this.at] >> 6);
    const value = BigInt.asUintN(8 * size - 2, BigInt(`0x${toHex(this.take(size))}`));
    check(size === 1 || value >> BigInt(4 * size - 2));
    return value > SAFE_MAX ? value : Number(value);
  }
  varint(max = SAFE_MAX, code) {
    const value = this.wideVarint();
    check(value <= max, code);
    return value;
  }
  /** A count or length of at most `max`. */
  count(max) {
    return this.varint(max, 66 /* LIMIT */);
  }
  text(max) {
    const bytes = this.take(this.count(max));
    try {
      return UTF8.decode(bytes);
    } catch {
      throw new WireError(3 /* BAD_UTF8 */);
    }
  }
};
var Writer = class {
  /** The flags of the frame or event that is being written. */
  flags = 0;
  #bytes = [];
  put(bytes) {
    for (const byte of bytes) this.#bytes.push(byte);
  }
  /** The lowest `size` bytes of a number, big-endian. */
  uint(size, value) {
    while (size--) this.#bytes.push(Number(BigInt(value) >> BigInt(8 * size) & 255n));
  }
  varint(value) {
    const log = value < 2 ** 6 ? 0 : value < 2 ** 14 ? 1 : value < 2 ** 30 ? 2 : 3;
    const size = 1 << log;
    this.uint(size, BigInt(value) + (BigInt(log) << BigInt(8 * size - 2)));
  }
  done() {
    return Uint8Array.from(this.#bytes);
  }
};
function varints(...numbers) {
  const writer = new Writer();
  for (const number of numbers) writer.varint(number);
  return writer.done();
}
var randomHex = (bytes) => toHex(crypto.getRandomValues(new Uint8Array(bytes)));

export {
  WireError,
  check,
  encodeText,
  decodeText,
  fromBase64,
  toHex,
  fromHex,
  Reader,
  Writer,
  varints,
  randomHex
};
