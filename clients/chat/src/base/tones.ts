/** The sounds of the app. A browser stays silent until the user has clicked somewhere on the page. */

/** Hertz, start and length in seconds. */
const TONES = {
  incoming: [
    [660, 0, 0.25],
    [880, 0.3, 0.25],
    [660, 0.6, 0.25],
    [880, 0.9, 0.45],
  ],
  outgoing: [[425, 0, 1]],
  message: [
    [784, 0, 0.12],
    [1047, 0.1, 0.25],
  ],
} as const;

export type Tone = keyof typeof TONES;

export const maySound = (): boolean => navigator.userActivation?.hasBeenActive !== false;

export function play(context: AudioContext, name: Tone): void {
  for (const [frequency, start, length] of context.state === "running" ? TONES[name] : []) {
    const tone = new OscillatorNode(context, { frequency });
    const volume = new GainNode(context);
    const at = context.currentTime + start;
    volume.gain
      .setValueAtTime(0, at)
      .linearRampToValueAtTime(0.15, at + 0.02)
      .linearRampToValueAtTime(0, at + length);
    tone.connect(volume).connect(context.destination);
    tone.start(at);
    tone.stop(at + length);
  }
}
