/** Search, the directory, invitations and people's cards, with their styles. The first screen needs none of them. */

import styles from "./finding.css" with { type: "text" };

export { Card } from "./card.tsx";
export { ColleaguesPage } from "./colleagues.tsx";
export { DirectoryPage } from "./directory.tsx";
export { Found } from "./found.tsx";
export { Invited, InvitedBy } from "./invited.tsx";
export { keepFresh } from "./keep-fresh.ts";

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);
