import {
  numbered
} from "./OUJRLGCH.js";
import {
  checkNumber,
  checkType,
  demand
} from "./46XYUH5D.js";
import {
  FILES,
  FILES_MAX,
  ID_BYTES,
  WAVEFORM_MAX
} from "./FMFJFLPX.js";
import {
  Writer,
  encodeText,
  fromHex,
  varints
} from "./ZEZED7CE.js";

// src/files/send.ts
var ROOM = 992;
var NAME_BYTES = 160;
var NAME_END = 12;
async function sendFiles(channel, caption, files, options = {}) {
  demand(files, "files", Array.isArray(files) && files.length, "an array with at least one file");
  const { thread, alsoInChat, mentions = [], attributes = /* @__PURE__ */ new Map() } = checkType(options, "options", "object");
  const room = [...attributes.values()].reduce((left, { length }) => left - length - 6, ROOM - 4 * mentions.length);
  const messages = [];
  for (const file of files) {
    const entries = file.poster ? [entryOf(file), entryOf(file.poster, true)] : [entryOf(file)];
    const joined = [...messages.at(-1) ?? [], ...entries];
    if (joined.length <= FILES_MAX && join(joined).length <= room) messages.splice(-1, 1, joined);
    else messages.push(entries);
  }
  const sends = messages.map(
    (entries, at) => at < messages.length - 1 ? channel.send("", { thread, alsoInChat, attributes: /* @__PURE__ */ new Map([[FILES, join(entries)]]) }) : channel.send(caption, { ...options, attributes: new Map(attributes).set(FILES, join(entries)) })
  );
  return Promise.all(sends);
}
var join = (entries) => Uint8Array.from(entries.flatMap((entry) => [...entry]));
function entryOf(file, isPoster = false) {
  const number = (name) => file[name] ? varints(checkNumber(Math.round(file[name]), name)) : void 0;
  const fields = [
    [1 /* Name */, file.name && !isPoster ? encodeText(shorten(file.name)) : void 0],
    [2 /* Type */, file.type ? encodeText(file.type) : void 0],
    [3 /* Size */, number("size")],
    [4 /* Width */, number("width")],
    [5 /* Height */, number("height")],
    [6 /* Placeholder */, file.placeholder],
    [7 /* Duration */, number("durationMs")],
    [8 /* Waveform */, file.waveform?.subarray(0, WAVEFORM_MAX)],
    [9 /* IsPoster */, isPoster ? new Uint8Array() : void 0],
    [10 /* Key */, file.key]
  ];
  const writer = new Writer();
  writer.put(fromHex(file.id, ID_BYTES));
  numbered.write(writer, new Map(fields.filter((field) => !!field[1])));
  return writer.done();
}
function shorten(name) {
  if (encodeText(name).length <= NAME_BYTES) return name;
  const characters = [...name];
  const end = `\u2026${characters.splice(-NAME_END).join("")}`;
  const start = characters.slice(0, NAME_BYTES);
  while (encodeText(start.join("") + end).length > NAME_BYTES) start.pop();
  return start.join("") + end;
}

export {
  sendFiles,
  shorten
};
