/** Everything about files that the first screen does not need, with its styles. */

import styles from "./files.css" with { type: "text" };

export { Attached } from "./attached.tsx";
export { PhotoSweep } from "./copies.ts";
export { Recorder } from "./recorder.tsx";
export { UploadTray } from "./tray.tsx";
export { uploadsOf } from "./uploads.ts";

// Unlike a linked sheet, this one applies before the first of these components is drawn.
const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);
