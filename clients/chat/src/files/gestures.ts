/** Zooming and swiping in the viewer. */

import type { RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

/** A finger that moves less far, in pixels, does not swipe. */
const SWIPE = 60;

type Point = readonly [x: number, y: number];

/** Shows the photo on a stage at its own size, until `id` changes. Fingers can also zoom the whole page. */
export function useZoom(stage: RefObject<HTMLElement | null>, id: string) {
  /** `at`: the point of the photo that goes to the middle, from 0 to 1. */
  const [zoom, setZoom] = useState<{ readonly id: string; readonly at: Point }>();
  const at = zoom?.id === id ? zoom.at : undefined;
  useLayoutEffect(() => {
    const box = stage.current;
    if (!at || !box) return setZoom(undefined);
    box.scrollTo(at[0] * box.scrollWidth - box.clientWidth / 2, at[1] * box.scrollHeight - box.clientHeight / 2);
    box.focus(); // for the arrow keys
  }, [at]);
  return { isZoomed: !!at, toggleZoom: (to: Point = [0.5, 0]) => setZoom(at ? undefined : { id, at: to }) };
}

/** Returns the handlers of an element. `onSwipe` gets 1 for a swipe to the left, and -1 for one to the right. */
export function useSwipe(onSwipe: (step: number) => void) {
  const start = useRef<Touch | undefined>(undefined);
  return {
    onTouchStart({ touches, target }: TouchEvent) {
      // A finger moves a zoomed page, and the slider of a video.
      const isFree =
        touches.length === 1 && (visualViewport?.scale ?? 1) < 1.01 && !(target instanceof HTMLVideoElement);
      start.current = isFree ? touches[0] : undefined;
    },
    onTouchEnd({ changedTouches }: TouchEvent) {
      const [from, to] = [start.current, changedTouches[0]];
      if (!from || !to) return;
      const across = from.clientX - to.clientX;
      if (Math.abs(across) > Math.max(SWIPE, Math.abs(from.clientY - to.clientY))) onSwipe(Math.sign(across));
    },
  };
}
