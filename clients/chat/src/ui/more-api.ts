/**
 * What the first screen may use of the parts that load after it. `app/more.ts` implements this, so the first screen
 * does not import the folders of those parts.
 */

import type {
  Account,
  Accounts,
  Attachment,
  Channel,
  ChannelEvent,
  ChannelId,
  ChannelInfo,
  SendOptions,
  Timeline,
  Unreadable,
  UserId,
} from "@throng/client";
import type { ComponentChildren } from "preact";
import type { Route } from "../base/route.ts";
import type { Challenge } from "../model/challenge.ts";
import type { Mentionable } from "../model/mentions.ts";
import type { Edit } from "../session/drafts.ts";
import type { Group } from "../session/groups.ts";
import type { Session } from "../session/session.ts";

type Part<Props = object> = (props: Props) => ComponentChildren;
type Dialog<Props = object> = Part<Props & { readonly onClose: () => void }>;

export interface More {
  // session/
  readonly keepNames: (session: Session) => void;
  readonly notifierOf: (session: Session) => void;
  readonly watchBuilds: (session: Session) => void;

  // ui/
  readonly Art: Part;
  readonly LanguageChoice: Part;

  // account/
  readonly AdminItem: Part<{ openings: number }>;
  readonly Entrance: Part<EntranceProps>;
  readonly ForgotLink: Part<object>;
  readonly MailErrand: Part<EntranceProps>;
  readonly ProviderButton: Part<{ invitation?: string; renews?: string }>;
  readonly Report: Part<ReportProps>;
  readonly SecondStep: Part<SecondStepProps>;

  // encryption/
  readonly KeyDialogs: Part;
  readonly NewRecoveryCodes: Part;
  readonly KeyNotice: Part<{ info: ChannelInfo }>;
  readonly Unreadable: Part<{ reason: Unreadable; text: string | undefined }>;
  readonly VerifyButton: Part<{ info: ChannelInfo }>;
  readonly endKeys: (session: Session) => Promise<void>;

  // files/
  readonly Attached: Part<AttachedProps>;
  readonly PhotoSweep: Part;
  readonly Recorder: Part<RecorderProps>;
  readonly UploadTray: Part<TrayProps>;
  readonly uploadsOf: (session: Session) => {
    add(place: string, files: readonly (File | Attachment)[]): void;
    send(place: string, text: string, options: SendOptions): boolean;
  };

  // calls/
  readonly CallButtons: Part<{ info: ChannelInfo }>;
  readonly CallLayer: Part;
  readonly CallPreview: Part<{ info: ChannelInfo; message: ChannelEvent }>;
  readonly CallLine: Part<{ event: ChannelEvent }>;

  // finding/
  readonly Card: Part;
  readonly ColleaguesPage: Part;
  readonly DirectoryPage: Part;
  readonly Found: Part<{ query: string; hasChats: boolean }>;
  readonly Invited: Part<{ code: string }>;
  readonly InvitedBy: Part<{ accounts: Accounts }>;
  readonly Join: Part<{ id: ChannelId }>;
  readonly keepFresh: (session: Session) => void;

  // conversation/
  readonly NotifyOffer: Part;
  readonly BlockNotice: Part<{ user: UserId }>;
  readonly Decide: Part<{ channel: Channel; info: ChannelInfo; timeline: Timeline }>;
  readonly DeleteMessage: Part<DeleteMessageProps>;
  readonly Empty: Part<{ info: ChannelInfo; title: string }>;
  readonly FarQuote: Part<{ seq: number }>;
  readonly Forward: Dialog<{ message: ChannelEvent }>;
  readonly GoToDate: Dialog<{ info: ChannelInfo }>;
  readonly GroupLink: Part<{ text: string }>;
  readonly LinkCard: Part<{ event: ChannelEvent }>;
  readonly NotAvailable: Part<{ channel: Channel; isDeleted: boolean }>;
  readonly Pins: Part<PinsProps>;
  readonly Reactors: Dialog<{ message: ChannelEvent }>;
  readonly RefusedEdits: Part<RefusedEditsProps>;
  readonly groupChoices: (session: Session, typed: string, most: number) => readonly Choice[];
  readonly seekGroups: (session: Session, chat: ChannelId, typed: string, onFound: () => void) => () => void;
  readonly formerOwner: (
    session: Session,
    channel: ChannelId,
    event: ChannelEvent,
    name: string,
  ) => Promise<UserId | undefined>;

  // threads/
  readonly NewReplies: Part<{ first: number }>;
  readonly DraftNotice: Part<{ open: number | undefined }>;
  readonly RepliesNotice: Part<{ open: number | undefined }>;
  readonly Thread: Part<ThreadProps>;
  readonly Threads: Part;

  // settings/
  readonly FirstProfile: Part<FirstProfileProps>;
  readonly KeyList: Dialog;
  readonly LogOut: Dialog;
  readonly Settings: Dialog;

  // groups/
  readonly ArchivedBar: Part<{ channel: Channel; group: Group }>;
  readonly Members: Part<MembersProps>;
  readonly NewChat: Part;

  // list/
  readonly ChatMenu: Part;
  readonly Mentions: Part<{ unread: number }>;
  readonly RequestList: Part<RequestListProps>;
  readonly Saved: Part;
  readonly Welcome: Part;
  readonly WelcomeRow: Part;
  readonly pressOnChat: (session: Session, info: ChannelInfo, event: KeyboardEvent) => void;

  // app/
  readonly NewVersion: Part;
}

/** A row of the suggestions above the field. */
export interface Choice {
  /** What replaces the typed text. */
  readonly text: string;
  readonly row: ComponentChildren;
}

export interface EntranceProps {
  readonly accounts: Accounts;
  readonly place: Extract<Route, { page: "entrance" }>;
  readonly onEnter: (account: Account) => void;
}

export interface FirstProfileProps {
  readonly accounts: Accounts;
  readonly account: Account;
  readonly onDone: () => Promise<void>;
}

export interface RefusedEditsProps {
  /** A chat, or a thread in it. */
  readonly place: string;
  /** Returns whether the edit has begun. Undefined if the user cannot write here. */
  readonly onEdit: ((edit: Edit) => boolean) | undefined;
}

export interface ReportProps {
  readonly user: UserId;
  readonly of?: { readonly channel: ChannelId; readonly messages: readonly number[] } | undefined;
  readonly onClose: () => void;
}

export interface AttachedProps {
  readonly file: Attachment;
  /** All photos and videos of the message. */
  readonly pictures: readonly Attachment[];
  readonly seq: number | undefined;
}

export interface RecorderProps {
  readonly place: string;
  readonly options: SendOptions;
  readonly onEnd: (isSent: boolean) => void;
}

export interface TrayProps {
  readonly place: string;
  readonly onDrop: (files: readonly File[]) => void;
  readonly restore: (text: string) => void;
  readonly focus: () => void;
}

export interface DeleteMessageProps {
  readonly message: ChannelEvent;
  readonly onDelete: () => void;
  readonly onClose: () => void;
}

export interface PinsProps {
  readonly channel: Channel;
  /** Number of the last event about settings and pins. The list is loaded again when it changes. */
  readonly notice: number | undefined;
  /** The pins that the chat shows. They are replaced when one is edited or deleted. */
  readonly shown: readonly ChannelEvent[];
  readonly onClose: () => void;
}

export interface ThreadProps {
  /** The message that the thread begins with. */
  readonly first: number;
  /** A reply to scroll to. */
  readonly seq: number | undefined;
  readonly people: readonly Mentionable[];
  /** Why the user cannot write here; empty if that is not so. */
  readonly silence: string;
  /** Why a change was refused, while the chat is hidden. */
  readonly problem: string;
  readonly onEdit: (edit: Edit) => Promise<boolean>;
  readonly onClose: () => void;
  /** The menus of messages, while the chat is hidden. */
  readonly children: ComponentChildren;
}

export interface MembersProps {
  readonly channel: Channel;
  readonly info: ChannelInfo;
  readonly group: Group | undefined;
  readonly onClose: () => void;
}

export interface RequestListProps {
  readonly requests: readonly ChannelInfo[];
  readonly current: ChannelId | undefined;
  readonly onBack: () => void;
}

export interface SecondStepProps {
  readonly accounts: Accounts;
  readonly challenge: Challenge;
  readonly onEnter: (account: Account) => void;
  readonly onBack: () => void;
}
