/** Ringing and the screen of a call, with their styles and the SDK's WebRTC code. They load with the first call. */

import styles from "./screen.css" with { type: "text" };

export { CallScreen } from "./layer.tsx";
export { Phone } from "./phone.ts";

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);
