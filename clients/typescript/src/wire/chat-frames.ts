/** The frames that only chats use: read marks, flags, settings, roles, typing and presence (SPEC §11, §12, §17). */

import {
  bits, byte, flag, id, layout, list, oneOf, struct, time, varint, varint16, varint32, when, type Field, type Layout,
} from "./fields.js";
import { change, channelClass, flagged, numbered, pageEvent, role, type PageEvent } from "./frames.js";

/** An event of LISTED: its number, then as in a PAGE. */
const listed: Field<PageEvent & { seq: number }> = {
  read: (r) => ({ seq: r.varint(), ...flagged(pageEvent).read(r, 0) }),
  write(w, v) {
    w.varint(v.seq);
    flagged(pageEvent).write(w, v);
  },
};

const status = oneOf(["unknown", "online", "offline"], "unknown");

export const CHAT_LAYOUTS = {
  READ: layout(0x05, 1, { received: flag(1), channel: id, seq: varint, messages: varint }),
  TYPING: layout(0x06, 1, { stopped: flag(1), channel: id }),
  PRESENCE: layout(0x18, 1, { invisible: flag(1), request: varint, users: list(200, id) }),
  DESCRIBE: layout(0x19, 0, { request: varint, channel: id }),
  CONFIGURE: layout(0x1a, 0, { request: varint, channel: id, settings: numbered }),
  /** `measure`: 0 gives a role, 1 mutes, 2 bans. */
  MODERATE: layout(0x1b, 3, {
    measure: bits(3, 2), request: varint, channel: id, user: id, role: when(0b001, role), until: when(0b110, time),
  }),
  SETTINGS: layout(0x59, 0, {
    request: varint, channel: id, class: channelClass, head: varint, member: varint32, role, until: time,
    settings: numbered,
  }),
  FLAG: layout(0x1c, 0, { request: varint, channel: id, flag: byte, value: varint }),
  ONLINE: layout(0x24, 0, { request: varint, channel: id, users: list(1000, id) }),
  ONLINE_LIST: layout(0x64, 0, { request: varint, states: list(1000, struct({ status, lastActiveAt: time })) }),
  TYPING_UPDATE: layout(0x48, 0, { channel: id, members: list(16, varint32) }),
  FLAGGED: layout(0x5c, 0, { request: varint }),
  MENTIONS: layout(0x1d, 0, { request: varint, before: varint, limit: varint16 }),
  MENTIONS_PAGE: layout(0x5d, 1, {
    more: flag(1), request: varint, mentions: list(200, struct({ number: varint, channel: id, seq: varint })),
  }),
  SEEN_BY: layout(0x5e, 0, { channel: id, marks: list(100, struct({ member: varint32, read: varint, received: varint })) }),
  /** `selection`: 0 lists pinned messages, 1 a thread, 2 all events since a time. */
  LIST: layout(0x20, 3, {
    selection: bits(3, 2), request: varint, channel: id, limit: varint16, before: when(0b011, varint),
    first: when(0b010, varint), since: when(0b100, time),
  }),
  LISTED: layout(0x60, 1, {
    more: flag(1), request: varint, channel: id, head: varint, events: list(50, listed), changes: list(50, change),
  }),
  PRESENCE_UPDATE: layout(0x58, 1, {
    change: flag(1), request: when(0b01, varint),
    users: list(200, struct({
      user: id, status, lastActiveAt: time,
    })),
  }),
} as const satisfies Record<string, Layout<any>>;
