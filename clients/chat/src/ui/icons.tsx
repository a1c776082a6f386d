/** Icons on a grid of 20 by 20, drawn with lines of the text's colour. */

const PATHS = {
  write: "M10 3.5H5.5a2 2 0 0 0-2 2v9a2 2 0 0 0 2 2h9a2 2 0 0 0 2-2V10M8 12l.5-2.5 7-7 2 2-7 7z",
  search: "M9 3.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11M13 13l3.5 3.5",
  smile: "M10 3.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M7.5 11.5a3 3 0 0 0 5 0M8 8v.01M12 8v.01",
  clock: "M10 3.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M10 6.5V10l2.5 1.5",
  tick: "m5 10.5 3.5 3.5L15 6.5",
  ticks: "m2 10.5 3.5 3.5L12 6.5M10 13.5l.5.5 7-7.5",
  x: "m5.5 5.5 9 9M14.5 5.5l-9 9",
  bang: "M10 3.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M10 6.8v3.7M10 13v.01",
  ask: "M10 3.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M8.2 8.3a1.8 1.8 0 1 1 2.6 1.6c-.6.3-.8.6-.8 1.2M10 13.3v.01",
  reply: "M8 4.5 3.5 9 8 13.5M4 9h7a5.5 5.5 0 0 1 5.5 5.5v1",
  ring: "M10 3.5a6.5 6.5 0 1 1-6.5 6.5",
  half: "M10 3.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M10 3.5v13M12.2 4.2v11.6M14.4 5.4v9.2",
  people:
    "M7.5 4.2a2.8 2.8 0 1 0 0 5.6 2.8 2.8 0 0 0 0-5.6M2.5 16c0-3 2-4.5 5-4.5s5 1.5 5 4.5M13 4.5a2.7 2.7 0 0 1 0 5M14.5 11.8c2 .5 3 2 3 4.2",
  down: "M10 4v11.5M5 11l5 5 5-5",
  back: "M12 4.5 6.5 10l5.5 5.5",
  more: "M5 10h.01M10 10h.01M15 10h.01",
  thread: "M4 4.5h12v8H9l-3.5 3v-3H4zM7 7.5h6M7 9.8h3.5",
  clip: "M15.7 9.7l-5.4 5.4A3.6 3.6 0 0 1 5.2 10l5.7-5.7a2.4 2.4 0 0 1 3.4 3.4l-5.6 5.6A1.2 1.2 0 0 1 7 11.6l5-5",
  mic: "M10 3a2.3 2.3 0 0 0-2.3 2.3v4a2.3 2.3 0 0 0 4.6 0v-4A2.3 2.3 0 0 0 10 3M5 9.5a5 5 0 0 0 10 0M10 14.5V17",
  pin: "M7 3.5h6M8 3.5V8l-2.5 3.5v1h9v-1L12 8V3.5M10 12.5V17",
  inbox: "M3.5 11 5.5 4.5h9l2 6.5v4.5h-13zM3.5 11h3.7l1 2h3.6l1-2h3.7",
  archive: "M3 4.5h14V8H3zM4.5 8v7.5h11V8M8.5 11h3",
  block: "M10 3.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M5.5 5.5l9 9",
  star: "m10 3 2.1 4.6 5 .6-3.7 3.4 1 4.9-4.4-2.5-4.4 2.5 1-4.9L2.9 8.2l5-.6z",
  lock: "M4.5 9h11v7.5h-11zM7 9V6.5a3 3 0 0 1 6 0V9",
  mute: "M6 6.5V11l-1.5 2.5h9M8 4.3A4 4 0 0 1 14 8v2.5M8.5 16h3M3.5 3.5l13 13",
} as const;

export type IconName = keyof typeof PATHS;

/** `label`: what it means, if no text next to it says so. */
export function Icon({ name, label }: { name: IconName; label?: string }) {
  const meaning = label ? ({ role: "img", "aria-label": label } as const) : ({ "aria-hidden": "true" } as const);
  return (
    <svg viewBox="0 0 20 20" class={`i-${name}`} {...meaning}>
      <path d={PATHS[name]} />
    </svg>
  );
}

export function Logo() {
  return (
    <svg viewBox="0 0 24 24" class="logo" aria-hidden="true">
      <circle cx="6.5" cy="6.5" r="5" />
      <path d="M13 11.5V6.5a5 5 0 0 1 10 0v5z" />
      <rect x="1.5" y="13" width="10" height="10" rx="2.4" />
      <path class="you" d="M13 13h5a5 5 0 1 1-5 5z" />
    </svg>
  );
}
