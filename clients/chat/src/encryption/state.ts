/** The keys of a session, and the dialog about them that is open. */

import type { ChannelId, ChannelInfo, UserId } from "@throng/client";
import { type Keys, keysOf } from "@throng/client/encryption";
import { useEffect, useState } from "preact/hooks";
import { Value } from "../base/value.ts";
import type { Session } from "../session/session.ts";
import { useSession, useView } from "../ui/hooks.ts";

/** How long a logout waits for the archive. */
const ARCHIVE_MS = 5_000;

export type Shown =
  | { readonly dialog: "set up" | "recover" | "replace" }
  | { readonly dialog: "verify"; readonly user: UserId }
  | { readonly dialog: "members"; readonly channel: ChannelId };

export const shown = new Value<Shown | undefined>(undefined);

/** The key in `localStorage` of a note that the user has not confirmed the recovery key. A phone may close the tab before that. */
export const unsavedKey = ({ me }: Session) => `throng.unsaved-key.${me}`;

const known = new WeakMap<Session, Keys>();

export function keysIn(session: Session): Keys {
  if (!known.has(session)) known.set(session, keysOf(session.client));
  return known.get(session)!;
}

export const useKeyState = () => useView(keysIn(useSession()));

/** Whose devices have the keys of a chat, or who can ask for them later. It follows the handled events. */
export function useReaders(
  channel: ChannelId,
  which: "readers" | "awaited" = "readers",
): readonly UserId[] | undefined {
  const session = useSession();
  const { events, readerChanges: later } = useView(session.client.channel(channel).events);
  const [readers, setReaders] = useState<readonly UserId[]>();
  useEffect(
    () =>
      void keysIn(session)
        [which](channel)
        .then(setReaders, () => {}),
    [channel, later?.length, events.length > 0, events.findLast(({ readerChanges }) => readerChanges)?.seq],
  );
  return readers;
}

/** Opens the dialog that says who can read a chat, or the one that this device needs first. */
export function showKeysOf(session: Session, { id, peer }: ChannelInfo): void {
  const { standing } = keysIn(session).snapshot ?? {};
  if (standing === "new" || standing === "locked") shown.set({ dialog: standing === "new" ? "set up" : "recover" });
  if (standing === "ready")
    shown.set(peer && peer !== session.me ? { dialog: "verify", user: peer } : { dialog: "members", channel: id });
}

/** Archives the newest messages before a login ends. */
export async function endKeys(session: Session): Promise<void> {
  const keys = keysIn(session);
  shown.set(undefined);
  if (keys.snapshot)
    await Promise.race([keys.archive().catch(() => {}), new Promise((resolve) => setTimeout(resolve, ARCHIVE_MS))]);
}
