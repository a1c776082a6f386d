/** A photo has a copy on the device only while its message is among the recent ones of its chat. */

import { type Attachment, type Channel, filesOf } from "@throng/client";
import { useEffect, useState } from "preact/hooks";
import { dropPhotos, type PhotoPlace, readPhoto, writePhoto } from "../base/photos.ts";
import { useChat } from "../ui/chat-context.ts";
import { useSession, useView } from "../ui/hooks.ts";

function isRecent({ events }: Channel, { seq, file }: PhotoPlace): boolean {
  const message = events.snapshot.events.findLast((event) => event.seq === seq);
  return !!message && !message.deleted && filesOf(message).some(({ id }) => id === file);
}

/** Returns the address of the copy if it is needed, and a function that makes one from the loaded picture. */
export function useCopy(file: Attachment, seq: number | undefined, isNeeded: boolean) {
  const { me, ended } = useSession();
  const { channel } = useChat();
  const [address, setAddress] = useState<string>();
  const place = { channel: channel.id, seq: seq ?? 0, file: file.id };
  useEffect(() => {
    if (!isNeeded || !seq) return undefined;
    const reading = readPhoto(me, place).then((copy) => copy && URL.createObjectURL(copy));
    void reading.then(setAddress);
    return () =>
      void reading.then((made) => {
        setAddress(undefined);
        if (made) URL.revokeObjectURL(made);
      });
  }, [isNeeded, seq]);
  const keep = (image: HTMLImageElement) =>
    writePhoto(me, place, image, () => !ended.aborted && isRecent(channel, place));
  return { address, keep };
}

/** Drops the copies of the open chat whose messages are gone. */
export function PhotoSweep() {
  const { me } = useSession();
  const { channel } = useChat();
  const { events, loading } = useView(channel.events);
  const withFiles = events.flatMap((event) => (!event.deleted && filesOf(event).length ? event.seq : [])).join();
  useEffect(() => {
    if (!loading) void dropPhotos(me, (place) => place.channel === channel.id && !isRecent(channel, place));
  }, [withFiles, loading]);
  return null;
}
