/** Settings and roles in the form of the wire (SPEC §12). */

import { Attribute, Kind, numberIn } from "./changes.js";
import type { ChannelEvent, ChannelSettings, Notice, Role } from "./chat-api.js";
import type { Event } from "./timeline.js";
import { Reader, Writer, decodeText, encodeText, toHex } from "./wire/bytes.js";
import { numbered, type Attributes } from "./wire/frames.js";

/** By their numbers. */
const ROLES: readonly Role[] = ["member", "owner", "admin", "reader"];

/** By their ids, from 1 on. The first three are texts, and the type of a default is that of its setting. */
const DEFAULTS: ChannelSettings = {
  name: "", topic: "", avatar: "", post: "member", add: "member", mentionAll: "member", rename: "admin", slowMode: 0,
  hideHistory: false,
};
const KEYS = Object.keys(DEFAULTS) as (keyof ChannelSettings)[];

/** Reads the settings that a list has. An empty value is the default. */
function read(values: Attributes): Partial<ChannelSettings> {
  const found: any = {};
  KEYS.forEach((key, at) => {
    const value = values.get(at + 1);
    if (!value) return;
    const read =
      at < 3 ? decodeText(value) : at < 7 ? ROLES[value[0]!] : value[0] && (at > 7 || new Reader(value).varint());
    found[key] = read || DEFAULTS[key];
  });
  return found;
}

export const settingsOf = (values: Attributes): ChannelSettings => ({ ...DEFAULTS, ...read(values) });

export function writeSettings(changes: Partial<ChannelSettings>): Attributes {
  const values = new Map<number, Uint8Array>();
  KEYS.forEach((key, at) => {
    const value = changes[key];
    if (value === undefined) return;
    const writer = new Writer();
    if (at < 3) writer.put(encodeText(value as string));
    else writer.varint(at < 7 ? ROLES.indexOf(value as Role) : +value);
    values.set(at + 1, writer.done());
  });
  return values;
}

export function noticeOf(event: ChannelEvent): Notice | undefined {
  try {
    return readNotice(event as Event);
  } catch {
    return undefined; // W-KIND-2
  }
}

function readNotice({ type, body, attributes }: Event): Notice | undefined {
  if (type === 6) {
    const writer = new Writer();
    writer.varint(body.length);
    writer.put(body);
    return { kind: "settings", changes: read(numbered.read(new Reader(writer.done()), 0)) };
  }
  if (type === Kind.Pin) {
    return { kind: "pin", seq: numberIn(attributes, Attribute.Target)!, isPinned: body[0] === 1 };
  }
  if (type !== 7) return undefined;
  const reader = new Reader(body);
  const user = toHex(reader.take(16));
  reader.take(4);
  const [role = "reader", restriction, until] = [ROLES[reader.uint(1)], reader.uint(1), reader.uint(6)];
  return { kind: "role", user, role, mutedUntil: restriction === 1 ? until : 0, bannedUntil: restriction === 2 ? until : 0 };
}
