import {
  Reader,
  decodeText
} from "./ZEZED7CE.js";

// src/changes.ts
var EMPTY = new Uint8Array();
var isChange = (type) => type >= 3 /* Edit */ && type <= 5 /* Reaction */;
function numbersIn(attributes, id) {
  const value = new Reader(attributes.get(id) ?? EMPTY);
  const numbers = [];
  while (value.left) numbers.push(value.varint());
  return numbers;
}
var numberIn = (attributes, id) => numbersIn(attributes, id)[0];
var isThreadOnly = (attributes) => {
  const value = attributes.get(2 /* Thread */) ?? EMPTY;
  return value.length === 1 << (value[0] >> 6);
};
var switchOf = (isOn2) => isOn2 ? "" : "\0";
var isOn = (body) => body[0] === 1;
function apply(events, change) {
  const target = numberIn(change.attributes, 1 /* Target */);
  return events.map((event) => {
    if (event.type === 3 /* Edit */ && change.type !== 5 /* Reaction */ && event.seq < change.seq) {
      return numberIn(event.attributes, 1 /* Target */) === target ? { ...event, body: EMPTY, deleted: true } : event;
    }
    return event.seq === target && event.kind === "message" && !event.deleted && !(change.seq <= event.asOf) ? changed(event, change) : event;
  });
}
function changed(message, { type, own = true, body }) {
  if (type === 4 /* Delete */) {
    return { ...message, text: "", body, attributes: /* @__PURE__ */ new Map(), replyTo: void 0, reactions: [], deleted: true };
  }
  if (type === 5 /* Reaction */) {
    return { ...message, reactions: react(message.reactions, decodeText(body.subarray(1)), isOn(body), own) };
  }
  return type === 3 /* Edit */ ? { ...message, text: decodeText(body), body, edited: true } : message;
}
var plain = (emoji) => emoji.replace(/[\ufe0e\ufe0f]/g, "");
function react(reactions, emoji, isAdded, own) {
  const before = reactions.find((reaction) => plain(reaction.emoji) === plain(emoji)) ?? { emoji, count: 0, own: false };
  if (own && before.own === isAdded) return reactions;
  const after = { ...before, count: before.count + (isAdded ? 1 : -1), own: own ? isAdded : before.own };
  const all = before.count ? reactions : [...reactions, before];
  return all.map((reaction) => reaction === before ? after : reaction).filter(({ count }) => count > 0);
}

export {
  EMPTY,
  isChange,
  numbersIn,
  numberIn,
  isThreadOnly,
  switchOf,
  isOn,
  apply,
  plain
};
