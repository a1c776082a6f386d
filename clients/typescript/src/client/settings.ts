/** Settings and roles in the form of the wire (SPEC §12). */

import type { ChannelEvent, ChannelSettings, Notice, Role } from "../api.js";
import { checkChoice, checkFields, checkNumber, checkType } from "../base/arguments.js";
import { isOn, numberIn } from "../engine/changes.js";
import type { Event } from "../engine/timeline.js";
import { decodeText, encodeText, Reader, toHex, varints } from "../wire/bytes.js";
import { type Attributes, numbered } from "../wire/frames.js";
import { Attribute, Kind, MEMBERSHIP_BYTES, Restriction, ROLES, Setting, USER_BYTES } from "../wire/values.js";

/** The form of a setting's value. `read` gets at least one byte, and `write` throws if the value has another form. */
interface Form<T> {
  read(value: Uint8Array): T | undefined;
  write(value: T, name: string): Uint8Array;
}

const text: Form<string> = { read: decodeText, write: (v, name) => encodeText(checkType(v, name, "string")) };
const role: Form<Role> = {
  read: ([number]) => ROLES[number!],
  write: (v, name) => varints(ROLES.indexOf(checkChoice(v, name, ROLES))),
};
const seconds: Form<number> = {
  read: (value) => new Reader(value).varint(),
  write: (v, name) => varints(checkNumber(v, name)),
};
/** An empty value means 0. */
const seq: Form<number> = { ...seconds, write: (v, name) => (checkNumber(v, name) ? varints(v) : new Uint8Array()) };
const onOrOff: Form<boolean> = {
  read: ([byte]) => !!byte,
  write: (v, name) => varints(+checkType(v, name, "boolean")),
};

type Entry<T> = [id: number, form: Form<T>, fallback: T];

const SETTINGS: { [K in keyof ChannelSettings]-?: Entry<Required<ChannelSettings>[K]> } = {
  name: [Setting.Name, text, ""],
  topic: [2, text, ""],
  avatar: [Setting.Avatar, text, ""],
  post: [4, role, "member"],
  add: [5, role, "member"],
  mentionAll: [6, role, "member"],
  rename: [7, role, "admin"],
  slowMode: [8, seconds, 0],
  hideHistory: [9, onOrOff, false],
  archived: [Setting.Archived, onOrOff, false],
  open: [13, onOrOff, false],
  historyFrom: [14, seq, 0],
};
const ENTRIES = Object.entries(SETTINGS) as [keyof ChannelSettings, Entry<unknown>][];

/** Reads the settings that a list has. With `isAll`, also the others that are not optional. An empty or unknown value is the default. */
function read(values: Attributes, isAll?: boolean): Partial<ChannelSettings> {
  const found: Record<string, unknown> = {};
  for (const [key, [id, form, fallback]] of ENTRIES) {
    const value = values.get(id);
    if (value || (isAll && id < Setting.Archived))
      found[key] = (value?.length ? form.read(value) : undefined) ?? fallback;
  }
  return found;
}

export const settingsOf = (values: Attributes) => read(values, true) as ChannelSettings;

export function writeSettings(changes: Partial<ChannelSettings>): Attributes {
  const values = new Map<number, Uint8Array>();
  checkFields(changes, "changes", [...Object.keys(SETTINGS), "role", "mutedUntil"]); // also what `settings` returns
  for (const [key, [id, form]] of ENTRIES) {
    if (changes[key] !== undefined) values.set(id, form.write(changes[key], key));
  }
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
  if (type === Kind.Settings) {
    const list = new Reader(Uint8Array.from([...varints(body.length), ...body]));
    return { kind: "settings", changes: read(numbered.read(list, 0)) };
  }
  if (type === Kind.Pin) {
    return { kind: "pin", seq: numberIn(attributes, Attribute.Target)!, isPinned: isOn(body) };
  }
  if (type !== Kind.Role) return undefined;
  const reader = new Reader(body);
  const user = toHex(reader.take(MEMBERSHIP_BYTES).subarray(0, USER_BYTES));
  const [role = "reader", restriction, until] = [ROLES[reader.uint(1)], reader.uint(1), reader.uint(6)];
  const mutedUntil = restriction === Restriction.Muted ? until : 0;
  return { kind: "role", user, role, mutedUntil, bannedUntil: restriction === Restriction.Banned ? until : 0 };
}
