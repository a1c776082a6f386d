/** Ids that are calculated instead of looked up (SPEC §2). Needs `crypto.subtle`: https, localhost or Node.js. */

import type { ChannelId, UserId } from "../api.js";
import { encodeText, fromHex, toHex } from "../wire/bytes.js";
import { checkId, checkIds, checkNumber, checkType } from "./arguments.js";

const hex = (value: number, name: string, digits: number): string =>
  checkNumber(value, name).toString(16).padStart(digits, "0");

/** `suffix` is in hexadecimal. */
async function hash(text: string, suffix = ""): Promise<Uint8Array> {
  const bytes = [...encodeText(text), ...fromHex(suffix, suffix.length / 2)];
  return new Uint8Array(await crypto.subtle.digest("SHA-256", Uint8Array.from(bytes))).slice(0, 16);
}

/** The id of the user with this issuer (`iss`) and subject (`sub`) in tokens (W-ID-1). */
export async function userId(issuer: string, subject: string): Promise<UserId> {
  const text = `throng-user\0${checkType(issuer, "issuer", "string")}\0${checkType(subject, "subject", "string")}`;
  return toHex(await hash(text));
}

/** The id of the direct channel between two users, or with one user twice, of the channel with oneself (W-ID-2). */
export async function directChannelId(one: UserId, other: UserId, tenant = 0): Promise<ChannelId> {
  const users = checkIds([one, other], "users").sort().join("");
  const id = await hash("throng-direct\0", users + (tenant ? hex(tenant, "tenant", 8) : ""));
  id[0]! |= 0x80;
  return toHex(id);
}

/**
 * Identifies an event among those of all channels. Sorted ids are in the order of time. 60 hexadecimal digits (W-ID-5).
 */
export type MessageId = string;

/** The id of an event, for links: `#${messageId(channel.id, event)}`. */
export const messageId = (channel: ChannelId, event: { seq: number; time: number }): MessageId =>
  hex(event?.time, "time", 12) + hex(event.seq, "seq", 16) + checkId(channel, "channel");

/** Where the event of an id is. Undefined if the text is not an id. */
export function parseMessageId(id: MessageId): { channel: ChannelId; seq: number; time: number } | undefined {
  const [, time, seq, channel] = /^([0-9a-f]{12})([0-9a-f]{16})([0-9a-f]{32})$/.exec(id) ?? [];
  return channel ? { channel, seq: parseInt(seq!, 16), time: parseInt(time!, 16) } : undefined;
}

/** The slot of a user or channel, and the shard that has it in a cluster of `shards` (W-ID-3). */
export function shardOf(id: UserId | ChannelId, shards: number): { slot: number; shard: number } {
  let sum = 0xcbf29ce484222325n;
  for (const byte of fromHex(id, 16)) sum = BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n);
  const slot = Number((sum ^ (sum >> 16n) ^ (sum >> 32n) ^ (sum >> 48n)) & 0xffffn);
  return { slot, shard: Math.floor((slot * shards) / 65_536) };
}
