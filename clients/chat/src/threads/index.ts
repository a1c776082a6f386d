/** Everything about threads that the first screen does not need, with its styles. */

import styles from "./threads.css" with { type: "text" };

export { Threads } from "./list.tsx";
export { DraftNotice, NewReplies, RepliesNotice } from "./news.tsx";
export { Thread } from "./thread.tsx";

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);
