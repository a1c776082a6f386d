import {
  FILES,
  FILES_MAX,
  ID_BYTES,
  WAVEFORM_MAX
} from "./FMFJFLPX.js";
import {
  Reader,
  decodeText,
  toHex
} from "./ZEZED7CE.js";

// src/attachments.ts
var NONE = [];
var known = /* @__PURE__ */ new WeakMap();
function filesOf(message) {
  const value = message.attributes.get(FILES);
  if (!value) return NONE;
  if (!known.has(value)) known.set(value, read(new Reader(value)));
  return known.get(value);
}
function read(reader) {
  const files = [];
  attempt(() => {
    for (let count = 0; reader.left && count < FILES_MAX; count++) {
      const id = toHex(reader.take(ID_BYTES));
      const fields = fieldsIn(new Reader(reader.take(reader.varint())));
      const [file, last] = [describe(id, fields), files.at(-1)];
      const isPoster = fields.has(9 /* IsPoster */) && last?.type?.startsWith("video/") && !last.poster;
      files.push(isPoster ? { ...files.pop(), poster: file } : file);
    }
  });
  return files;
}
function fieldsIn(reader) {
  const fields = /* @__PURE__ */ new Map();
  attempt(() => {
    while (reader.left) fields.set(reader.varint(), reader.take(reader.varint()));
  });
  return fields;
}
function describe(id, fields) {
  const text = (field) => decodeText(fields.get(field) ?? new Uint8Array());
  const number = (field, max) => fields.has(field) && attempt(() => new Reader(fields.get(field)).varint(max)) || void 0;
  return {
    id,
    name: text(1 /* Name */).replace(/[\p{Cc}\p{Bidi_C}\u2028\u2029]/gu, "").replace(/\s+/g, " ").trim() || void 0,
    type: /^[\w.+-]+\/[\w.+-]+/.exec(text(2 /* Type */))?.[0].toLowerCase(),
    size: number(3 /* Size */, 2 ** 50),
    width: number(4 /* Width */, 65535),
    height: number(5 /* Height */, 65535),
    placeholder: fields.get(6 /* Placeholder */),
    durationMs: number(7 /* Duration */, 2 ** 32),
    waveform: fields.get(8 /* Waveform */)?.subarray(0, WAVEFORM_MAX),
    ...fields.has(10 /* Key */) && { key: fields.get(10 /* Key */) }
  };
}
function attempt(parse) {
  try {
    return parse();
  } catch {
    return void 0;
  }
}

export {
  filesOf
};
