/** The changes of who can read a channel. They come from the tree, and not from the server. */

import type { ReaderChange } from "../api.js";
import type { Chat } from "./chat.js";
import { leavesOf } from "./group.js";
import { type Certificate, isSameDevice } from "./identity.js";
import { READER_CHANGES_MAX } from "./limits.js";

export type Line = readonly [seq: number, change: ReaderChange];

/** Records changes. They belong to the event after the cursor. */
export function noteChanges(chat: Chat, changes: readonly ReaderChange[]): void {
  if (!changes.length) return;
  const distinct = new Map(changes.map((change) => [JSON.stringify(change), change]));
  const lines = [...distinct.values()].map((change): Line => [chat.progress!.cursor + 1, change]);
  chat.lines = [...chat.lines, ...lines].slice(-READER_CHANGES_MAX);
  chat.changes.set(`t/${chat.id}`, chat.lines);
}

/** Compares the tree after a commit with the last one that this device has seen. */
export async function noteTree(chat: Chat, author: Certificate | undefined): Promise<void> {
  const { device, id } = chat;
  const before = (await chat.staged<Certificate[]>(`e/${id}`)) ?? [];
  const leaves = leavesOf(chat.group);
  device.sight([...before, ...leaves]);
  const added = leaves.filter((leaf) => !before.some((other) => isSameDevice(leaf, other)));
  const removed = before.filter((leaf) => !leaves.some((other) => isSameDevice(leaf, other)));
  if (!added.length && !removed.length) return;
  const by = author && (await device.isTrusted(author).catch(() => false)) ? author.user : undefined;
  const gains = added.flatMap(({ user, userKey, name }): ReaderChange | [] => {
    const other = before.find((leaf) => leaf.user === user);
    if (userKey !== (other?.userKey ?? device.trustIn(user)?.key ?? userKey)) return { user, by, access: "new key" };
    if (other) return { user, by, access: "device added", device: name };
    return user === device.user ? [] : { user, by, access: "added" };
  });
  const losses = removed.map(
    ({ user, name }): ReaderChange =>
      leaves.some((leaf) => leaf.user === user)
        ? { user, by, access: "device removed", device: name }
        : { user, by, access: "removed" },
  );
  noteChanges(chat, [...gains, ...losses]);
  chat.changes.set(`e/${id}`, leaves);
  if (author && isSameDevice(author, device.certificate)) return;
  for (const { user } of [...added, ...removed]) chat.doubt(user);
}
