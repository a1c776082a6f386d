/** The sounds of ringing. */

import { useEffect } from "preact/hooks";
import { maySound, play, type Tone } from "../../base/tones.ts";

const REPEAT_MS = 3_000;

export function useTone(name: Tone | undefined): void {
  useEffect(() => {
    if (!name || !maySound()) return undefined;
    const context = new AudioContext();
    const ring = () => play(context, name);
    context.resume().then(ring, () => {});
    const timer = setInterval(ring, REPEAT_MS);
    return () => {
      clearInterval(timer);
      void context.close();
    };
  }, [name]);
}
