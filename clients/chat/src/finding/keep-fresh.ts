/** Keeps the names on an idle screen up to date, and removes what the app has stored about groups that are gone. */

import { type Channel, type ChannelId, groupPhoto, wasDeleted } from "@throng/client";
import { dropPhotos } from "../base/photos.ts";
import { addressOf } from "../base/server.ts";
import { uploadsOf } from "../files/uploads.ts";
import { loadFeatures } from "../session/features.ts";
import { languageFollower } from "../session/language.ts";
import { FRESH_MS } from "../session/people.ts";
import type { Session } from "../session/session.ts";
import { loadNames } from "./load-names.ts";

/** How long a deleted group's messages that are still on their way are awaited, to be discarded after their refusal. */
const REFUSAL_MS = 60_000;
/** Pause after a failed request for the bookmarks. */
const RETRY_MS = 5_000;

export function keepFresh(session: Session): void {
  const { client, groups, people } = session;
  const end = new AbortController();
  // Components ask for old profiles when they are drawn.
  const redraw = () => document.hidden || people.set({ ...people.snapshot });
  const timer = setInterval(redraw, FRESH_MS);
  document.addEventListener("visibilitychange", redraw, { signal: end.signal });
  // Unlike a draft, a refused edit is only in memory.
  const hasEdits = () => session.refusedEdits.snapshot.length;
  addEventListener("beforeunload", (event) => hasEdits() && event.preventDefault(), { signal: end.signal });
  followOwnProfile(session);
  loadNames(session);
  watchBookmarks(session, end.signal);

  let isSweeping = false;
  const sweep = async () => {
    if (isSweeping) return;
    isSweeping = true;
    try {
      for (let id; (id = goneGroup(session));) await forget(session, id);
    } catch {
      // The next change of the list or of the connection tries again.
    }
    isSweeping = false;
  };
  client.channels.subscribe(sweep);
  groups.subscribe(sweep);
  client.state.subscribe(() => {
    if (client.state.snapshot.status !== "closed") return void sweep();
    clearInterval(timer);
    end.abort();
  });
  void sweep();
}

/** The login has the profile of its first day, which another device or an admin may change. `accounts.me` stores it. */
function followOwnProfile(session: Session): void {
  const { accounts, ended, me, people } = session;
  const names = () => {
    const { name, displayName } = people.snapshot.profiles.get(me) ?? {};
    return `${name} ${displayName}`;
  };
  let stored = names();
  const check = () => {
    if (stored !== names()) accounts.me().catch(() => {});
    stored = names();
  };
  ended.addEventListener("abort", people.subscribe(check));
  // The server does not report that an admin has changed its features either.
  const load = () => document.hidden || loadFeatures(session);
  document.addEventListener("visibilitychange", load, { signal: ended });
  loadFeatures(session);
}

/** The server reports no changes of them. Another device stores where a chat is unread before it marks the chat. */
function watchBookmarks(session: Session, signal: AbortSignal): void {
  const { bookmarks, client } = session;
  const onSettings = languageFollower(session);
  let marked = "";
  let timer: ReturnType<typeof setTimeout> | undefined;
  const again = () => {
    clearTimeout(timer);
    timer = setTimeout(load, RETRY_MS);
  };
  const load = () => document.hidden || signal.aborted || void bookmarks.load().then(onSettings).catch(again);
  const check = () => {
    const before = marked;
    marked = client.channels.snapshot.flatMap(({ id, isMarkedUnread }) => (isMarkedUnread ? id : [])).join();
    if (marked.length > before.length) load();
  };
  document.addEventListener("visibilitychange", load, { signal });
  addEventListener("focus", load, { signal });
  signal.addEventListener("abort", client.channels.subscribe(check));
  load();
}

function goneGroup({ client, groups }: Session): ChannelId | undefined {
  if (client.state.snapshot.status !== "online") return undefined;
  const listed = new Set(client.channels.snapshot.map(({ id }) => id));
  return [...groups.snapshot.keys()].find((id) => !listed.has(id));
}

/** What the user wrote stays unless the group was deleted: someone who was removed may be added again. */
async function forget(session: Session, id: ChannelId): Promise<void> {
  const { client, drafts, quotes, edits, groups, fileOutbox } = session;
  const channel = client.channel(id);
  if (await wasDeleted(channel)) {
    for (const kept of [drafts, quotes, edits]) {
      for (const place of kept.snapshot.keys()) if (place.startsWith(id)) kept.put(place, "");
    }
    for (const upload of fileOutbox?.snapshot ?? []) if (upload.channel === id) uploadsOf(session).remove(upload);
    discardUnsent(channel);
    const photo = groupPhoto(id, groups.snapshot.get(id)?.avatar ?? "");
    // The refusal replaces the picture in the browser's cache.
    if (photo) fetch(addressOf(photo), { cache: "reload" }).catch(() => {});
  }
  await dropPhotos(session.me, ({ channel }) => channel === id);
  groups.forget(id);
}

function discardUnsent(channel: Channel): void {
  const end = channel.events.subscribe(() => {
    for (const { key, error } of channel.events.snapshot.pending) if (error) channel.discard(key);
  });
  setTimeout(end, REFUSAL_MS);
}
