/** Everything about calls, with its styles. None of it is part of the first screen. */

import styles from "./calls.css" with { type: "text" };

export { CallButtons } from "./buttons.tsx";
export { CallLayer } from "./layer.tsx";
export { CallLine } from "./line.tsx";

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);
