/** The sounds of ringing. A browser stays silent until the user has clicked somewhere on the page. */

import { useEffect } from "preact/hooks";

/** Hertz, start and length in seconds. */
const TONES = {
  incoming: [
    [660, 0, 0.25],
    [880, 0.3, 0.25],
    [660, 0.6, 0.25],
    [880, 0.9, 0.45],
  ],
  outgoing: [[425, 0, 1]],
} as const;

const REPEAT_MS = 3_000;

export function useTone(name: keyof typeof TONES | undefined): void {
  useEffect(() => {
    if (!name || navigator.userActivation?.hasBeenActive === false) return undefined;
    const context = new AudioContext();
    const play = () => {
      for (const [frequency, start, length] of context.state === "running" ? TONES[name] : []) {
        const [tone, volume, at] = [
          new OscillatorNode(context, { frequency }),
          new GainNode(context),
          context.currentTime + start,
        ];
        volume.gain
          .setValueAtTime(0, at)
          .linearRampToValueAtTime(0.15, at + 0.02)
          .linearRampToValueAtTime(0, at + length);
        tone.connect(volume).connect(context.destination);
        tone.start(at);
        tone.stop(at + length);
      }
    };
    context.resume().then(play, () => {});
    const timer = setInterval(play, REPEAT_MS);
    return () => {
      clearInterval(timer);
      void context.close();
    };
  }, [name]);
}
