/** Makes the leaves of a group the devices of the channel's members. */

import type { KeyPackage } from "ts-mls";
import type { ThrongError } from "../api.js";
import { failure, thrown } from "../base/errors.js";
import type { Fields } from "../wire/frames.js";
import type { Chat, Pending, Progress } from "./chat.js";
import { type Device, held, isDirect } from "./device.js";
import { distinct, leavesOf, type Plan, ratchetsOf, read, restOf } from "./group.js";
import { type Certificate, certificateOf, isCertified, isSameDevice, keyIdOf } from "./identity.js";
import {
  ATTEMPTS_MAX,
  DEVICES_MAX,
  KEY_LIFE_MS,
  LEAVES_MAX,
  PIECE_BYTES,
  RESET_MS,
  RETURN_MS,
  SENDS_PER_KEY_EPOCH,
  WAIT_MS,
  WAITS_MAX,
} from "./limits.js";
import { joined } from "./suite.js";

type State = Fields<"KEY_STATE">;

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Whether this device should replace its keys before it sends. */
export const isWorn = ({ sends, keyed }: Progress): boolean =>
  sends >= SENDS_PER_KEY_EPOCH || Date.now() >= keyed + KEY_LIFE_MS;

/**
 * Commits until the group is up to date. Unless `isSending`, a device that the others are going to add does nothing.
 */
export async function prepare(chat: Chat, isSending: boolean): Promise<void> {
  const { device, id: channel } = chat;
  for (let [attempt, waits, plans] = [1, 0, 0]; attempt <= ATTEMPTS_MAX; attempt++) {
    const isBeaten = await push(chat);
    const state = await device.ask("KEYS", { channel, key: 0 });
    await chat.catchUp();
    await chat.advance(state.keyEpoch);
    const [own, progress] = [state.members.find(({ user }) => user === device.user), chat.progress!];
    if (!own) throw thrown(failure("not_found", "the user is not a member", "give up"));
    if (isBeaten) await sleep(Math.random() * WAIT_MS * attempt);
    if (isBeaten || progress.keyEpoch !== state.keyEpoch) continue;
    if (!chat.group && progress.absence !== "lost") {
      if (isSending && own.changed && state.keyEpoch && waits++ < WAITS_MAX) {
        await sleep(WAIT_MS);
        continue;
      }
      const mayReturn = progress.absence === "removed" && !own.changed && Date.now() >= progress.returned + RETURN_MS;
      if (!isSending && !mayReturn) return;
      if (!isSending) progress.returned = Date.now();
    }
    if (!chat.group && progress.absence === "lost" && !isSending) {
      if (Date.now() < progress.returned + RESET_MS)
        throw thrown(failure("busy", "this device has just made new keys"));
      progress.returned = Date.now();
    }
    // Both users of a direct channel should learn of a refused device, whoever has committed.
    const isChecked = !plans++ && isDirect(channel) && progress.isDue;
    const plan = await planOf(chat, state, !!(!chat.group || isChecked || (state.stale && progress.hasLostMember)));
    if (chat.group && !state.stale && !plan.added.length && !plan.removed.length && !(isSending && isWorn(progress))) {
      return review(chat, state);
    }
    // A member may have made a group that takes no one else.
    progress.pending = await build(chat, state.changes, plan).catch((error) =>
      chat.group ? void chat.leave("lost") : Promise.reject(error),
    );
    await chat.save(true);
  }
  throw thrown(failure("busy", "other devices keep changing the keys"));
}

function review({ id, group, progress }: Chat, { members }: State): void {
  const leaves = leavesOf(group);
  const absent = isDirect(id) && members.find(({ user }) => leaves.every((leaf) => leaf.user !== user));
  if (absent) throw held("no_device", absent.user);
  Object.assign(progress!, { isReviewed: true, isDue: false, hasLostMember: false });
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
async function planOf({ device, group, id }: Chat, { members }: State, isDoubted: boolean): Promise<Plan> {
  for (const { user } of isDirect(id) ? members : []) if (user !== device.user) await device.pinPeer(id, user);
  const leaves = leavesOf(group);
  const plans = await Promise.all(
    members.map(({ user, changed }) => {
      const [own, trust] = [leaves.filter((leaf) => leaf.user === user), device.trustIn(user)];
      const isSettled = !isDoubted && !changed && own.every(({ userKey }) => userKey === trust?.key && !trust.offered);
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
  const list = await device.ask("CLAIM", { user, known: [...leaves, own].slice(0, DEVICES_MAX).map(keyIdOf) }, channel);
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
  const ids = [...added.map(({ leafNode }) => leafNode), ...(group ? [] : [own!])].map((leaf) =>
    keyIdOf(certificateOf(leaf)),
  );
  const state = [restOf(next), ratchetsOf(next)] as const;
  return {
    id: Math.floor(Math.random() * 2 ** 53),
    changes,
    added: ids,
    commit: group ? commit : new Uint8Array(),
    welcome,
    next: state,
  };
}
