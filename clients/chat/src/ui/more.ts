/** Parts of the app that the first screen does not need. They are in a file of their own, see `later.tsx`. */

import styles from "./more.css" with { type: "text" };

export { AdminItem, Entrance, ProviderButton, Report } from "../account/index.ts";
export { watchBuilds } from "../builds.ts";
export { CallButtons, CallLayer, CallLine } from "../calls/index.ts";
export { KeyDialogs, KeyNotice, Unreadable, VerifyButton, endKeys } from "../encryption/index.ts";
export { Attached, Recorder, UploadTray, uploadsOf } from "../files/index.ts";
export { Card, DirectoryPage, Found, Invited, InvitedBy, keepFresh } from "../finding/index.ts";
export { keepNames } from "../name-keeper.ts";
export { notifierOf } from "../notifier.ts";
export { NewReplies, RepliesNotice, Thread, Threads } from "../threads/index.ts";
export { Art } from "./art.tsx";
export { ChatMenu, pressOnChat } from "./chat-menu.tsx";
export { Decide } from "./decide.tsx";
export { DeleteMessage } from "./delete-message.tsx";
export { Empty } from "./empty.tsx";
export { FarQuote } from "./far-quote.tsx";
export { Welcome, WelcomeRow } from "./first-steps.tsx";
export { Forward } from "./forward.tsx";
export { GoToDate } from "./go-to-date.tsx";
export { Join } from "./join.tsx";
export { KeyList } from "./key-list.tsx";
export { LogOut } from "./log-out.tsx";
export { Members } from "./members.tsx";
export { Mentions } from "./mentions.tsx";
export { NewChat } from "./new-chat.tsx";
export { NewVersion } from "./new-version.tsx";
export { NotAvailable } from "./not-available.tsx";
export { BlockNotice } from "./peer.tsx";
export { Pins } from "./pins.tsx";
export { Reactors } from "./reactors.tsx";
export { RequestList } from "./request-list.tsx";
export { Settings } from "./settings.tsx";

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);
