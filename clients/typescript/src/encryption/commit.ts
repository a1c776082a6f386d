/** Makes the leaves of a group the devices of the channel's members. */

import type { KeyPackage } from "ts-mls";
import type { ThrongError } from "../api.js";
import { failure, thrown } from "../base/errors.js";
import { Reader } from "../wire/bytes.js";
import type { Fields } from "../wire/frames.js";
import type { Chat, Pending, Progress } from "./chat.js";
import { type Device, hasPassed, held, untrue } from "./device.js";
import { isDirect } from "./facts.js";
import { distinct, leavesOf, type Plan, ratchetsOf, read, restOf } from "./group.js";
import { type Certificate, certificateOf, isCertified, isSameDevice, keyIdOf } from "./identity.js";
import {
  ATTEMPTS_MAX,
  DEVICES_MAX,
  KEY_LIFE_MS,
  LEAF_BYTES_MAX,
  LEAVES_MAX,
  PIECE_BYTES,
  PIECES_MAX,
  RESET_MS,
  RETURN_MS,
  SENDS_PER_KEY_EPOCH,
  WAIT_MS,
  WAITS_MAX,
} from "./limits.js";
import { noteChanges } from "./readers.js";
import { isAsked } from "./relay.js";
import { joined, randomBytes } from "./suite.js";

type State = Fields<"KEY_STATE">;

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Whether this device should replace its keys before it sends. */
export const isWorn = ({ sends, keyed }: Progress): boolean =>
  sends >= SENDS_PER_KEY_EPOCH || hasPassed(keyed, KEY_LIFE_MS);

/**
 * Commits until the group is up to date. Unless `isSending`, a device that the others are going to add does nothing.
 */
export async function prepare(chat: Chat, isSending: boolean): Promise<void> {
  const { device, id: channel } = chat;
  for (let [attempt, waits, plans] = [1, 0, 0]; attempt <= ATTEMPTS_MAX; attempt++) {
    const isBeaten = await push(chat);
    const reached = chat.progress!.keyEpoch;
    const state = await device.ask("KEYS", { channel, key: 0 });
    await chat.catchUp();
    await chat.advance(state.keyEpoch);
    const [own, progress] = [state.members.find(({ user }) => user === device.user), chat.progress!];
    if (!own) throw thrown(failure("not_found", "the user is not a member", "give up"));
    if (state.keyEpoch < reached && attempt > WAITS_MAX) {
      // An earlier answer has led this device to a key epoch that the channel does not have.
      chat.leave("lost");
      Object.assign(progress, { keyEpoch: state.keyEpoch, pending: undefined });
    }
    if (isBeaten) await sleep(Math.random() * WAIT_MS * attempt);
    if (isBeaten || progress.keyEpoch !== state.keyEpoch) continue;
    if (!chat.group && progress.absence !== "lost") {
      const mustJoin = isSending || isAsked(progress);
      if (mustJoin && own.changed && state.keyEpoch && waits++ < WAITS_MAX) {
        await sleep(WAIT_MS);
        continue;
      }
      const mayReturn = progress.absence === "removed" && !own.changed && hasPassed(progress.returned, RETURN_MS);
      if (!mustJoin && !mayReturn) return;
      if (!mustJoin) progress.returned = Date.now();
    }
    if (!chat.group && progress.absence === "lost" && !isSending) {
      if (!hasPassed(progress.returned, RESET_MS)) throw thrown(failure("busy", "this device has just made new keys"));
      progress.returned = Date.now();
    }
    // Both users of a direct channel should learn of a refused device, whoever has committed.
    const isChecked = !plans++ && isDirect(channel) && progress.isDue;
    const isDoubted = !chat.group || isChecked || (state.stale && progress.hasLostMember);
    const plan = await planOf(chat, state, !!isDoubted, isSending);
    const isNeeded = !chat.group || state.stale || (isSending && isWorn(progress)) || plan.removed.length > 0;
    if (!isNeeded && !plan.added.length) return review(chat, state, isSending);
    // A member may have made a group that takes no one else.
    const pending = await build(chat, state.changes, plan).catch((error) =>
      chat.group ? void chat.leave("lost") : Promise.reject(error),
    );
    if (!isNeeded && pending && !pending.added.length) return review(chat, state, isSending); // all were refused
    progress.pending = pending;
    await chat.save(true);
  }
  throw thrown(failure("busy", "other devices keep changing the keys"));
}

/** Decides about the members who have no leaf (SPEC W-KEY-19). Only a sender has asked for their devices. */
function review(chat: Chat, { members }: State, isSending: boolean): void {
  const progress = Object.assign(chat.progress!, { isDue: false, hasLostMember: false, doubted: [] });
  const leaves = leavesOf(chat.group);
  const absent = members.map(({ user }) => user).filter((user) => leaves.every((leaf) => leaf.user !== user));
  if (absent.length && !isSending) return;
  if (absent.length && isDirect(chat.id)) throw held("no_device", ...absent);
  const keyOf = (user: string) => chat.device.trustIn(user)?.key;
  progress.waived = progress.waived.filter((user) => absent.includes(user) && !keyOf(user));
  const keyless = absent.filter((user) => !keyOf(user) && !progress.waived.includes(user));
  if (keyless.length) throw held("no_key", ...keyless);
  const awaited = absent.filter(keyOf);
  const untold = awaited.filter((user) => progress.awaited.every((other) => other.user !== user));
  noteChanges(
    chat,
    untold.map((user) => ({ user, access: "awaited" })),
  );
  progress.awaited = awaited.map((user) => ({ user, userKey: keyOf(user)! }));
  progress.isReviewed = true;
}

/** Sends the pending commit, if any. Returns true if another one came first. */
async function push(chat: Chat): Promise<boolean> {
  const { pending, keyEpoch } = chat.progress!;
  if (!pending) return false;
  const { id, changes, added, commit, welcome } = pending;
  const all = joined(commit, welcome);
  const pieces = Math.ceil(all.length / PIECE_BYTES) || 1;
  try {
    for (let piece = 0; piece < pieces; piece++) {
      const data = all.subarray(piece * PIECE_BYTES, (piece + 1) * PIECE_BYTES);
      await chat.device.ask("COMMIT", {
        channel: chat.id,
        keyEpoch,
        changes,
        piece,
        id,
        pieces,
        commitBytes: commit.length,
        added,
        data,
      });
    }
    return false;
  } catch (error) {
    const { code, rule } = error as ThrongError;
    if (code === "stale_keys") return true;
    if (rule === "give up") {
      await chat.catchUp(); // an earlier attempt may have been stored
      chat.progress!.pending = undefined;
    }
    throw error;
  }
}

/** `isDoubted`: it also compares the devices of members who have not changed. */
async function planOf(chat: Chat, { members }: State, isDoubted: boolean, isSending: boolean): Promise<Plan> {
  const { device, group, id } = chat;
  const peer = await device.peerOf(id);
  const users = members.map(({ user }) => user);
  if (peer && (!users.includes(peer) || users.some((user) => user !== peer && user !== device.user)))
    throw untrue("the server names other users than those of this direct chat");
  const leaves = leavesOf(group);
  const plans = await Promise.all(
    members.map(({ user, changed }) => {
      const [own, trust] = [leaves.filter((leaf) => leaf.user === user), device.trustIn(user)];
      const isOpen = isDoubted || changed || chat.doubts(user) || (isSending && !own.length);
      const isSettled = !isOpen && own.every(({ userKey }) => userKey === trust?.key && !trust.offered);
      return isSettled ? { removed: [], added: [] } : compare(device, id, user, own);
    }),
  );
  const former = leaves.filter((leaf) => members.every(({ user }) => user !== leaf.user));
  const removed = [...former.map(({ index }) => index), ...plans.flatMap(({ removed }) => removed)];
  return {
    removed,
    added: plans
      .flatMap(({ added }) => added)
      .slice(0, Math.max(LEAVES_MAX + removed.length - (leaves.length || 1), 0)),
  };
}

/** The differences between a user's leaves and the devices that the server lists. */
async function compare(
  device: Device,
  channel: string,
  user: string,
  leaves: ReturnType<typeof leavesOf>,
): Promise<Plan> {
  const own = device.certificate;
  const known = [...leaves, own].slice(0, DEVICES_MAX).map(keyIdOf);
  const isKnown = ({ package: bytes }: { package: Uint8Array }) => {
    const leaf = read(bytes, "mls_key_package")?.keyPackage.leafNode;
    return leaf && known.includes(keyIdOf(certificateOf(leaf)));
  };
  // A claim is a write, so it is made only if there is a device to add.
  let list = await device.ask("DEVICES", { user }, channel);
  if (!device.trusted.get(user)?.offered && !list.devices.every(isKnown))
    list = await device.ask("CLAIM", { user, known }, channel);
  device.sight(leaves);
  const trust = await device.noteKey(user, list.userKey);
  if (trust?.offered) throw user === device.user ? held("locked") : held("key_changed", user);
  const [listed, added] = [[] as Certificate[], [] as KeyPackage[]];
  for (const { package: bytes } of list.devices) {
    const { keyPackage } = read(bytes, "mls_key_package") ?? {};
    const found =
      keyPackage && (await isCertified(device.suite, keyPackage.leafNode)) && certificateOf(keyPackage.leafNode);
    if (!found || found.user !== user || found.userKey !== trust?.key) device.refused.add(user);
    else {
      if (![own, ...listed, ...leaves].some((other) => isSameDevice(other, found))) added.push(keyPackage);
      listed.push(found);
    }
  }
  const isListed = (leaf: Certificate) => listed.some((other) => isSameDevice(other, leaf));
  if (user === device.user && !isListed(own)) throw held("locked");
  return { added, removed: leaves.filter((leaf) => !isListed(leaf)).map(({ index }) => index) };
}

/** Makes a commit, or a new group if this device has none. The present group stays as it is. */
async function build(
  { device, group, id, progress }: Chat,
  changes: number,
  { removed, added }: Plan,
): Promise<Pending> {
  const { mls, own } = device;
  const fresh = async () => mls.found(id, progress!.keyEpoch, await mls.newPackage(own!, own!.seed));
  const base = group ?? (await fresh());
  const isDistinct = distinct(base, { removed, added }).length === added.length;
  const { next, commit, welcome } = await (isDistinct ? mls.commit(base, { removed, added }) : Promise.reject()).catch(
    async () => {
      // A key package that is bad, or has the keys of another leaf, must not block the group.
      const [alone, listed] = [await fresh(), added];
      const areValid = await Promise.all(
        added.map((one) =>
          mls.commit(alone, { removed: [], added: [one] }).then(
            () => true,
            () => false,
          ),
        ),
      );
      added = distinct(base, { removed, added: added.filter((_, at) => areValid[at]) });
      for (const one of listed) if (!added.includes(one)) device.refused.add(certificateOf(one.leafNode).user);
      return mls.commit(base, { removed, added });
    },
  );
  const bytesMax = Math.min(PIECE_BYTES + leavesOf(next).length * LEAF_BYTES_MAX, PIECES_MAX * PIECE_BYTES);
  if (group && commit.length + welcome.length > bytesMax) throw new Error("a member has inflated the group");
  const ids = [...added.map(({ leafNode }) => leafNode), ...(group ? [] : [own!])].map((leaf) =>
    keyIdOf(certificateOf(leaf)),
  );
  const state = [restOf(next), ratchetsOf(next)] as const;
  return {
    id: new Reader(randomBytes(6)).uint(6),
    changes,
    added: ids,
    commit: group ? commit : new Uint8Array(),
    welcome,
    next: state,
  };
}
