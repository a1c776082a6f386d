/** Copies of the photos that an account has seen in this browser, for when there is no network. */

import type { ChannelId, UserId } from "@throng/client";
import { attempt } from "./names.ts";

/** Copies for one account. The oldest ones make room. */
const KEPT_MAX = 200;
/** The longer side of a copy, in pixels. */
const SIDE_MAX = 960;

export interface PhotoPlace {
  readonly channel: ChannelId;
  readonly seq: number;
  readonly file: string;
}

type Picture = CanvasImageSource & { readonly naturalWidth: number; readonly naturalHeight: number };

const nameOf = (user: UserId) => `/throng-photos/${user}`;
const pathOf = (user: UserId, { channel, seq, file }: PhotoPlace) => `${nameOf(user)}/${channel}/${seq}/${file}`;

export const readPhoto = (user: UserId, place: PhotoPlace): Promise<Blob | undefined> =>
  attempt(async () => (await caches.match(pathOf(user, place), { cacheName: nameOf(user) }))?.blob());

/**
 * Does nothing for a picture from another origin, such as that of S3, which a page may show but not read. `isWanted` is
 * asked again at the end, because the message or the login may end while the copy is made.
 */
export const writePhoto = (user: UserId, place: PhotoPlace, image: Picture, isWanted: () => boolean) =>
  attempt(async () => {
    if (!isWanted() || (await readPhoto(user, place))) return;
    const scale = Math.min(1, SIDE_MAX / Math.max(image.naturalWidth, image.naturalHeight));
    const canvas = new OffscreenCanvas(Math.ceil(image.naturalWidth * scale), Math.ceil(image.naturalHeight * scale));
    canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
    const copy = await canvas.convertToBlob({ type: "image/webp" });
    if (!isWanted()) return;
    const cache = await caches.open(nameOf(user));
    await cache.put(pathOf(user, place), new Response(copy));
    for (const oldest of (await cache.keys()).slice(0, -KEPT_MAX)) await cache.delete(oldest);
  });

export const dropPhotos = (user: UserId, isGone: (place: PhotoPlace) => boolean) =>
  attempt(async () => {
    if (!(await caches.has(nameOf(user)))) return;
    const cache = await caches.open(nameOf(user));
    for (const request of await cache.keys()) {
      const [channel = "", seq, file = ""] = request.url.split("/").slice(-3);
      if (isGone({ channel, seq: Number(seq), file })) await cache.delete(request);
    }
  });

export const deletePhotos = (user: UserId): Promise<unknown> => attempt(async () => caches.delete(nameOf(user)));
