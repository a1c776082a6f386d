/**
 * The keys and names that a user has trusted go to the archive too (SPEC W-KEY-20). Otherwise, a new device would
 * accept any key as the first.
 */

import { fromHex, toHex } from "../wire/bytes.js";
import type { Device, Trust } from "./device.js";
import { EMPTY, type Entry, NOBODY } from "./history.js";

/** The kinds of these records. */
const PINNED_KEY = 1;
export const PINNED_NAME = 2;
const OWN_KEY = 3;
const OFFERED_KEY = 4;

/** The row from which a key, or the hash of a name, is archived. Those that were seen first precede accepted ones. */
export const pin = (kind: number, user: string, value: string, ts = 0): [row: string, entry: Entry] => [
  `a/${NOBODY}/${Math.sign(ts)}/${user}/${kind}/${value}`,
  { ...EMPTY, kind, body: fromHex(value, 32), sender: user, target: 0, seq: 0, ts },
];

/** A key that the user has not accepted follows the trusted one. */
export const pinsOf = (user: string, { key, offered, accepted }: Trust) => [
  pin(PINNED_KEY, user, key, accepted),
  ...(offered ? [pin(OFFERED_KEY, user, offered, accepted)] : []),
];

/** Tells later devices when the user key was made. They need not wait for the keys of earlier messages. */
export const birthOf = ({ user, certificate, own }: Device) => pin(OWN_KEY, user, certificate.userKey, own!.since);

/** Marks all keys and names as not archived. */
export async function pinAgain({ trusted, vault }: Device): Promise<void> {
  const keys = [...trusted].flatMap(([user, trust]) => pinsOf(user, trust));
  const names = (await vault.scan<string[]>("n/")).flatMap(([row, users]) =>
    users.map((user, at) => pin(PINNED_NAME, user, row.slice(2), at)),
  );
  await vault.write(new Map([...keys, ...names]));
}

/**
 * Takes a record of the archive. It replaces only the keys in `adopted`, which come from the same reading. In any other
 * conflict the user must decide, because a stolen device may have written the record.
 */
export async function adopt(
  device: Device,
  { kind, sender: user, body, ts: accepted }: Entry,
  adopted: WeakSet<Trust>,
): Promise<void> {
  const key = toHex(body);
  if (kind === OWN_KEY && device.own && key === device.certificate.userKey) device.own.since = accepted;
  if (body.length !== 32 || user === device.user) return;
  if (kind === PINNED_NAME) await device.noteName(key, user, accepted > 0);
  const known = device.trusted.get(user);
  if (kind !== PINNED_KEY && !(kind === OFFERED_KEY && known)) return;
  const since = known?.accepted ?? 0;
  const isOwn = known && !adopted.has(known);
  const replaces = !known || (kind === PINNED_KEY && !isOwn && accepted > since);
  if (!replaces && (accepted < since || (kind === PINNED_KEY && key === known.key))) return;
  const trust = replaces ? { key, accepted } : { ...known, offered: known.offered ?? key };
  if (!isOwn) adopted.add(trust);
  await device.setTrust(user, trust);
}
