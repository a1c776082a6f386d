/**
 * A device asks for the keys of the messages that it has missed, and other readers grant them (SPEC W-KEY-17,
 * W-KEY-18).
 *
 *     missed event ─► vault ─► request ─► a reader: is it an addressee? ─► grant ─► signature ─► record
 */

import { sha256 } from "@noble/hashes/sha2.js";
import { isThreadOnly, numberIn } from "../engine/changes.js";
import { eventOf, type Wired } from "../engine/timeline.js";
import { encodeText, fromHex, Reader, toHex } from "../wire/bytes.js";
import { Attribute, Kind } from "../wire/values.js";
import { isWithinShare, signedArchiveKey } from "./archive.js";
import type { Chat, Progress } from "./chat.js";
import { hasPassed } from "./device.js";
import { decrypt, isFor, KEY_BYTES, NONCE, NONE, unseal } from "./envelope.js";
import { leavesOf } from "./group.js";
import { contentOf, type Entry, placeOf } from "./history.js";
import { isSameDevice, keyIdOf, sign, verified } from "./identity.js";
import {
  FAILURES_PERIOD_MS,
  GRANT_COST,
  GRANTS_ENOUGH,
  GRANTS_MAX,
  MEMBER_REQUESTS_MAX,
  POSTERS_MAX,
  REQUESTED_MAX,
  REQUESTS_MAX,
  RETRIES_MS,
  WRONG_KEYS_MAX,
} from "./limits.js";
import { bigEndian, joined, parsed, randomBytes, readVector, vector } from "./suite.js";

const REQUEST = 1;
const GRANT = 2;
const INFO = encodeText("throng grant");

/** The part of a channel's state that is about missed messages. */
export interface Relays {
  /** Whether there may be missed events after `requested`. */
  hasMissed?: boolean;
  requested: number;
  /** The event with which the user has first joined, if the device has seen it. */
  joined: number;
  /** The time of the last request, or 0 if no answer is awaited, and the retries since the last key. */
  asked: number;
  retries: number;
  /** Whether a request was answered before this device was a leaf. It asks again once it is. */
  wasEarly?: boolean;
  /** Whether the user is known not to be a member at the cursor. */
  isAway?: boolean;
  /** The events with which the user has last left, and returned after that. */
  absence?: readonly [left: number, returned: number];
  /** The requests of other devices, oldest first. */
  readonly open: OpenRequest[];
  /** They wait until the changed key of this user is accepted. */
  heldFor?: string | undefined;
  /** The members whose messages did not decrypt within the group, each with the last hour of that and the count in it. */
  failures?: (readonly [member: number, hour: number, count: number])[];
}

interface OpenRequest {
  readonly seq: number;
  readonly member: number;
  /** Whether this device had keys for it before it was in the group. */
  readonly isAnswerable: boolean;
  grants: (readonly [member: number, digest: string])[];
}

type Missed = Omit<Entry, "sender"> & { readonly member: number };

const labelOf = ({ id }: Chat) => joined(encodeText("throng request\0"), fromHex(id, 16));

const grantSeedOf = ({ device }: Chat) => sha256(joined(INFO, device.own!.seed));

const readable = async ({ device, id }: Chat, target: number, seq: number) =>
  (await device.history.of(id, target)).find((entry) => entry.seq === seq && entry.messageKey?.length === KEY_BYTES);

const requestIn = (chat: Chat, body: Uint8Array) =>
  parsed(async () => {
    const { content, signer } = await verified(chat.device.suite, labelOf(chat), body.subarray(1));
    const { signature } = chat.device.suite;
    const from = new Reader(content);
    const publicKey = from.take(32).slice();
    const archiveKey = from.take(32).slice();
    const isSigned = await signature.verify(fromHex(signer.userKey, 32), signedArchiveKey(archiveKey), from.take(64));
    if (!isSigned) return undefined;
    const events = [];
    for (const list = new Reader(readVector(from)); list.left && events.length < REQUESTED_MAX;)
      events.push({ target: list.uint(8), seq: list.uint(8) });
    return { signer, publicKey, archiveKey, events };
  });

/** The numbers and keys of those requested messages that were sent to the requester. */
async function keysFor(chat: Chat, { signer, events }: NonNullable<Awaited<ReturnType<typeof requestIn>>>) {
  const entries = await Promise.all(events.map(({ target, seq }) => readable(chat, target, seq)));
  return joined(
    ...entries.flatMap((entry) => (entry && isFor(entry, signer) ? [bigEndian(8, entry.seq), entry.messageKey!] : [])),
  );
}

/** Whether a new device must add itself, because it may be the only one that can answer a request. */
export const isAsked = ({ absence, relays }: Progress): boolean =>
  absence === "new" && relays.open.some(({ isAnswerable, grants }) => isAnswerable && !grants.length);

/** The oldest request, once this device can tell whether a leaf has made it. */
const nextRequest = ({ group, progress }: Chat): OpenRequest | undefined => group && progress?.relays.open[0];

/** A reader may have lacked the keys, or the budget for them. */
const isRetryDue = ({ group }: Chat, { asked, retries, wasEarly }: Relays) =>
  asked > 0 && ((wasEarly && !!group) || hasPassed(asked, RETRIES_MS[retries] ?? Infinity));

export function hasRelays(chat: Chat): boolean {
  const relays = chat.progress?.relays;
  const isHeld = relays?.heldFor && chat.device.trusted.get(relays.heldFor)?.offered;
  return !!relays && (relays.hasMissed || isRetryDue(chat, relays) || (!isHeld && !!nextRequest(chat)));
}

const hourOf = (ts: number) => Math.floor(ts / FAILURES_PERIOD_MS);

export const failuresOf = ({ failures }: Relays, sender: number, ts: number): number =>
  failures?.find(([member, hour]) => member === sender && hour === hourOf(ts))?.[2] ?? 0;

/** Keeps this device from asking for what was sent while its user was not a member. */
export function noteMembership({ device, progress }: Chat, event: Wired): void {
  const { relays } = progress!;
  if (eventOf(event).user !== device.user) return;
  if (event.kind === Kind.Joined && !relays.isAway) relays.requested = relays.joined = event.seq;
  if (event.kind === Kind.Left) relays.absence = [event.seq, event.seq];
  else if (relays.isAway && relays.absence) relays.absence = [relays.absence[0], event.seq];
  relays.isAway = event.kind === Kind.Left;
}

/**
 * Keeps an event that could not be decrypted. Within the group, that is junk or comes from a device that was restored
 * from a backup, and causes one request an hour.
 */
export async function miss(chat: Chat, { seq, ts, sender: member, kind, attributes, body }: Wired): Promise<void> {
  const { relays } = chat.progress!;
  const target = numberIn(attributes, Attribute.Target) ?? seq;
  if (relays.isAway || ((await readable(chat, target, seq))?.ts ?? 0) >= ts) return;
  chat.changes.set(`w/${placeOf(chat.id, seq)}`, { target, seq, ts, member, kind, attributes, body } satisfies Missed);
  const others = relays.failures?.filter(([other]) => other !== member).slice(1 - POSTERS_MAX) ?? [];
  if (chat.group) relays.failures = [...others, [member, hourOf(ts), failuresOf(relays, member, ts) + 1]];
  if (!chat.group || hasPassed(relays.asked, RETRIES_MS[0]!)) Object.assign(relays, { hasMissed: true, retries: 0 });
}

/** Whether a message was sent while the user was not a member, or did not have the present key. */
export function isUnaddressed({ progress, device }: Chat, seq: number, ts: number): boolean {
  const { joined = 0, absence: [left, returned] = [0, 0] } = progress?.relays ?? {};
  return seq < joined || (left < seq && seq < returned) || ts < (device.own?.since ?? 0);
}

/** Whether a message in a range still waits for its key, or for the key of its edit. */
export async function isWaiting(chat: Chat, after: number, through: number): Promise<boolean> {
  const { id, device } = chat;
  if (through <= after) return false;
  // A placeholder is shown before its row is saved.
  const staged = [...chat.changes].filter(([row]) => row.startsWith("w/")) as [string, Missed | undefined][];
  const saved = await device.vault.scan<Missed>(`w/${id}/`, `w/${placeOf(id, after)}`, REQUESTED_MAX);
  for (const missed of new Map([...saved, ...staged]).values()) {
    if (!missed || missed.target <= after || missed.target > through) continue;
    const { kind, target, ts, attributes } = missed;
    if (kind === Kind.Reaction || isThreadOnly(attributes) || isUnaddressed(chat, target, ts)) continue;
    const content = contentOf(await device.history.of(id, target));
    if (!content || (content.failure && content.failure !== "untrusted")) return true;
  }
  return false;
}

/** Takes a key request or a key grant. */
export async function takeRelay(chat: Chat, { seq, sender: member, body }: Wired): Promise<void> {
  if (body[0] === GRANT) return takeGrant(chat, member, new Reader(body.subarray(1)));
  const { open } = chat.progress!.relays;
  const found = body[0] === REQUEST && (await requestIn(chat, body));
  if (!found || isSameDevice(found.signer, chat.device.certificate)) return;
  const { signer } = found;
  const hasKeys = (await keysFor(chat, found)).length > 0;
  if (chat.group && !hasKeys) return; // all devices ask for the key of junk
  const isAnswerable = !chat.group && hasKeys;
  const same = open.flatMap((other, at) => (other.member === member ? at : []));
  if (same.length >= MEMBER_REQUESTS_MAX || open.length >= REQUESTS_MAX) open.splice(same[0] ?? 0, 1);
  open.push({ seq, member, isAnswerable, grants: [] });
  chat.doubt(signer.user);
  chat.progress!.isDue = true;
}

async function takeGrant(chat: Chat, member: number, from: Reader): Promise<void> {
  const { device } = chat;
  const { relays } = chat.progress!;
  const keys: { seq: number; key: Uint8Array }[] = [];
  await parsed(async () => {
    const head = { seq: from.uint(8), keyId: from.uint(4), digest: toHex(from.take(8)) };
    const request = relays.open.find(({ seq }) => seq === head.seq);
    const others = request?.grants.filter(([other]) => other !== member) ?? [];
    if (request) request.grants = [...others.slice(1 - GRANTS_MAX), [member, head.digest]];
    const forDevice = readVector(from);
    const forArchive = readVector(from);
    const isOwn = head.keyId === keyIdOf(device.certificate);
    relays.wasEarly ||= isOwn && !forDevice.length && !chat.group;
    const [seed, sealed] =
      isOwn && forDevice.length ? [grantSeedOf(chat), forDevice] : [device.recovered?.seed, forArchive];
    if (!seed) return;
    const { hpke } = device.suite;
    const { privateKey } = await hpke.deriveKeyPair(seed);
    const key = await hpke.open(privateKey, sealed.slice(0, 32), sealed.slice(32), INFO);
    const list = new Reader(await hpke.decryptAead(key, NONCE, NONE, readVector(from)));
    while (list.left) keys.push({ seq: list.uint(8), key: list.take(KEY_BYTES) });
  });
  await takeKeys(chat, keys);
}

/** An event is judged only once, so that a grant causes no more requests than the events themselves could. */
async function takeKeys(chat: Chat, keys: readonly { seq: number; key: Uint8Array }[]): Promise<void> {
  const { device, id, changes } = chat;
  let wrong = 0;
  for (const { seq, key } of keys) {
    const row = `w/${placeOf(id, seq)}`;
    const missed = wrong < WRONG_KEYS_MAX && (await chat.staged<Missed>(row));
    if (!missed) continue;
    const { member, ...event } = missed;
    const fits = await parsed(() => decrypt(device.suite, event, key));
    const opened = fits && (await unseal(device.suite, id, event, key));
    const poster = fits && (await chat.poster(member, opened?.sender.user));
    if (!poster) {
      wrong++;
      continue;
    }
    if (opened?.sender.user === poster) {
      await device.history.add(changes, id, { ...event, ...(await chat.judge(opened.sender, opened.plaintext)) });
      device.history.gained++;
      chat.progress!.relays.retries = 0;
    }
    changes.set(row, undefined);
  }
}

/** Sends the requests and grants that are due. Unless `isChecked`, the group may have leaves that must get no key. */
export async function relay(chat: Chat, isChecked: boolean): Promise<void> {
  const { relays } = chat.progress!;
  if (isRetryDue(chat, relays))
    Object.assign(relays, {
      asked: 0,
      wasEarly: false,
      retries: relays.retries + 1,
      requested: relays.joined,
      hasMissed: true,
    });
  for (let count = 0; relays.hasMissed && count < MEMBER_REQUESTS_MAX; count++) await request(chat, relays);
  if (!isChecked) return;
  for (let next; (next = nextRequest(chat)); relays.open.shift()) await grant(chat, next);
}

async function request(chat: Chat, relays: Relays): Promise<void> {
  const { suite, vault, own, ask } = chat.device;
  await chat.save();
  const rows = await vault.scan<Missed>(`w/${chat.id}/`, `w/${placeOf(chat.id, relays.requested)}`, REQUESTED_MAX);
  relays.hasMissed = rows.length > 0;
  if (!rows.length) return;
  await chat.poster(1); // the server names no one after this user has left
  const events = bigEndian(8, ...rows.flatMap(([, { target, seq }]) => [target, seq]));
  const publicKey = await suite.hpke.exportPublicKey((await suite.hpke.deriveKeyPair(grantSeedOf(chat))).publicKey);
  const content = joined(publicKey, own!.archive.publicKey, own!.archive.signature, vector(events));
  await ask("RELAY", { channel: chat.id, data: joined([REQUEST], await sign(suite, own!, labelOf(chat), content)) });
  relays.requested = rows.at(-1)![1].seq;
  relays.asked = Date.now();
}

async function grant(chat: Chat, open: OpenRequest): Promise<void> {
  const { suite, granted, ask } = chat.device;
  const page = await chat.fetch(open.seq - 1, 1);
  const found = page.name === "PAGE" && page.events[0] && (await requestIn(chat, page.events[0].body));
  const trust = found && chat.device.trustIn(found.signer.user);
  if (!found || !trust || trust.offered || trust.key !== found.signer.userKey) return;
  const keys = await keysFor(chat, found);
  const digest = sha256(keys).subarray(0, 8);
  const granters = open.grants.filter(([, other]) => other === toHex(digest));
  if (!keys.length || granters.length >= GRANTS_ENOUGH) return;
  for (const [member] of granters) if ((await chat.poster(member)) === chat.device.user) return;
  if ((await chat.poster(open.member, found.signer.user)) !== found.signer.user) return;
  if (!isWithinShare(granted, found.signer.user, Date.now(), GRANT_COST + keys.length)) return;
  const key = randomBytes(KEY_BYTES);
  const sealFor = async (publicKey: Uint8Array) => {
    const { enc, ct } = await suite.hpke.seal(await suite.hpke.importPublicKey(publicKey), key, INFO);
    return vector(joined(enc, ct));
  };
  // A device that is not a leaf may have been stolen. The user's next device opens the grant with the recovery key.
  const isLeaf = leavesOf(chat.group).some((leaf) => isSameDevice(leaf, found.signer));
  const sealed = await parsed(async () =>
    joined(isLeaf ? await sealFor(found.publicKey) : vector(), await sealFor(found.archiveKey)),
  );
  const head = joined([GRANT], bigEndian(8, open.seq), bigEndian(4, keyIdOf(found.signer)), digest);
  const ciphertext = await suite.hpke.encryptAead(key, NONCE, NONE, keys);
  if (sealed) await ask("RELAY", { channel: chat.id, data: joined(head, sealed, vector(ciphertext)) });
}
