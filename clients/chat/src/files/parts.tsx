/** Small parts that messages, the tray and the viewer share. */

import { extensionOf } from "./words.ts";

const PATHS = {
  save: "M10 3.5v9M6.2 9l3.8 3.8L13.8 9M4 16.5h12",
  play: "M7.5 5.2v9.6l7.5-4.8z",
  pause: "M7.2 5.5v9M12.8 5.5v9",
  bin: "M4 6h12M8 6V3.8h4V6M5.5 6l.7 10.3h7.6L14.5 6M8.6 9v4.5M11.4 9v4.5",
  next: "M8 4.5l5.5 5.5L8 15.5",
  file: "M11 3.5H5.5v13h9V7zM11 3.5V7h3.5",
} as const;

/** Like `Icon`, for those that the first screen does not need. */
export function FileIcon({ name }: { name: keyof typeof PATHS }) {
  return (
    <svg viewBox="0 0 20 20" class={`i-${name}`} aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}

/** The extension of a file, in a colour that follows from it. */
export function Badge({ name }: { name: string | undefined }) {
  const extension = extensionOf(name);
  const hue = [...extension].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 360, 250);
  return (
    <span class="file-badge" style={{ "--h": `${hue}` }} aria-hidden="true">
      {extension || <FileIcon name="file" />}
    </span>
  );
}
