/**
 * Which rows of the list of chats are drawn. Someone with hundreds of chats would otherwise wait for all of their
 * names.
 */

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useSession } from "../ui/hooks.ts";

/** The height of a row, as in the style sheet. */
export const ROW_REM = 3.125;
/** Rows beyond each end of the screen, at least. The drawn ones change in steps of this size. */
const SPARE = 10;

/** On a phone, a chat replaces the list, and "Back" should return to the same place. */
const places = new WeakMap<object, { readonly content: string; readonly top: number }>();

/** `content`: names what the list shows. Another one begins at the top. */
export function useRows(count: number, content: string) {
  const session = useSession();
  const box = useRef<HTMLUListElement>(null);
  const kept = places.get(session);
  const top = kept?.content === content ? kept.top : 0;
  const height = ROW_REM * parseFloat(getComputedStyle(document.documentElement).fontSize);
  const stepAt = (pixels: number) => Math.floor(pixels / height / SPARE);
  const [, redraw] = useState(0);
  const onScroll = () => {
    const top = box.current?.scrollTop ?? 0;
    places.set(session, { content, top });
    redraw(stepAt(top));
  };
  useLayoutEffect(() => {
    box.current?.scrollTo(0, top);
    onScroll();
  }, [content]);
  // The screen, since the window may grow without a redraw.
  const size = Math.ceil(Math.max(screen.height, innerHeight) / height) + 3 * SPARE;
  const start = Math.max(0, Math.min((stepAt(top) - 1) * SPARE, count - size));
  return { box, onScroll, start, end: Math.min(count, start + size) };
}
