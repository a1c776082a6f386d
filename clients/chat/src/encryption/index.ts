/** Everything that people see of encryption, with its styles. MLS itself loads with the first encrypted chat. */

import styles from "./encryption.css" with { type: "text" };

export { KeyDialogs, VerifyButton } from "./dialogs.tsx";
export { KeyNotice, Unreadable } from "./notices.tsx";
export { endKeys } from "./state.ts";

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);
