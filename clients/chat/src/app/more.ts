/**
 * Parts of the app that the first screen does not need. `ui/later.tsx` loads them, and `ui/more-api.ts` has their
 * types.
 */

import { provideRefusals } from "../model/errors.ts";
import { refusalText } from "../model/refusals.ts";
import styles from "./more.css" with { type: "text" };

export { AdminItem, Entrance, NewRecoveryCodes, ProviderButton, Report, SecondStep } from "../account/index.ts";
export { LanguageChoice } from "../account/language.tsx";
export { ForgotLink, MailErrand } from "../account/mail.tsx";
export { CallButtons, CallLayer, CallLine, CallPreview } from "../calls/index.ts";
export { Decide } from "../conversation/decide.tsx";
export { DeleteMessage } from "../conversation/delete-message.tsx";
export { Empty } from "../conversation/empty.tsx";
export { FarQuote } from "../conversation/far-quote.tsx";
export { formerOwner } from "../conversation/former-names.ts";
export { Forward } from "../conversation/forward.tsx";
export { GoToDate } from "../conversation/go-to-date.tsx";
export { GroupLink, groupChoices, seekGroups } from "../conversation/group-link.tsx";
export { LinkCard } from "../conversation/link-card.tsx";
export { NotAvailable } from "../conversation/not-available.tsx";
export { NotifyOffer } from "../conversation/notify-offer.tsx";
export { BlockNotice } from "../conversation/peer.tsx";
export { Pins } from "../conversation/pins.tsx";
export { Reactors } from "../conversation/reactors.tsx";
export { RefusedEdits } from "../conversation/refused-edits.tsx";
export { endKeys, KeyDialogs, KeyNotice, Unreadable, VerifyButton } from "../encryption/index.ts";
export { Attached, PhotoSweep, Recorder, UploadTray, uploadsOf } from "../files/index.ts";
export { Card, ColleaguesPage, DirectoryPage, Found, Invited, InvitedBy, keepFresh } from "../finding/index.ts";
export { Join } from "../finding/join.tsx";
export { ArchivedBar } from "../groups/archive.tsx";
export { Members } from "../groups/members.tsx";
export { NewChat } from "../groups/new-chat.tsx";
export { ChatMenu, pressOnChat } from "../list/chat-menu.tsx";
export { Welcome, WelcomeRow } from "../list/first-steps.tsx";
export { Mentions } from "../list/mentions.tsx";
export { RequestList } from "../list/request-list.tsx";
export { Saved } from "../list/saved.tsx";
export { watchBuilds } from "../session/builds.ts";

export { keepNames } from "../session/name-keeper.ts";
export { notifierOf } from "../session/notifier.ts";
export { FirstProfile } from "../settings/first-profile.tsx";
export { KeyList } from "../settings/key-list.tsx";
export { LogOut } from "../settings/log-out.tsx";
export { Settings } from "../settings/settings.tsx";
export { DraftNotice, NewReplies, RepliesNotice, Thread, Threads } from "../threads/index.ts";
export { Art } from "../ui/art.tsx";
export { NewVersion } from "./new-version.tsx";

provideRefusals(refusalText);

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);
