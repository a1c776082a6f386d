/** Everything that belongs to one signed-in account in this window. */

import {
  type Account,
  type Accounts,
  browserStore,
  type ChannelId,
  type ChannelInfo,
  type Client,
  connect,
  type UserId,
} from "@throng/client";
import { deleteKeys, encryption, unsentTexts } from "@throng/client/encryption";
import type { FileOutbox } from "@throng/client/files";
import { deleteNames, NO_NAMES, readNames } from "../base/names.ts";
import { deletePhotos } from "../base/photos.ts";
import { SERVER } from "../base/server.ts";
import { read, write } from "../base/storage.ts";
import { Value } from "../base/value.ts";
import { joined, t } from "../language/texts.ts";
import { EVERYONE, HERE, isCrowd, type Mentionable, unreached } from "../model/mentions.ts";
import { list } from "../model/names.ts";
import { has } from "../model/roles.ts";
import { Bookmarks } from "./bookmarks.ts";
import { Connection } from "./connection.ts";
import { Drafts, type Edit, Edits } from "./drafts.ts";
import { Groups } from "./groups.ts";
import { forgetLinks } from "./links.ts";
import { People } from "./people.ts";

/** Prefix of a key in the storage. It outlasts a logout, so that the next login does not reveal the user. */
const INVISIBLE = "throng.invisible.";

/** Names in one message that are looked up, with a request for each. */
const LOOKUPS_MAX = 10;

/** People in the name of a group that has none. */
const NAMED_MAX = 4;

/**
 * Why a session ends. After `refused` the server no longer accepts the account's login, and after `password` it has
 * replaced it.
 */
export type Leaving = "switch" | "logout" | "erasure" | "refused" | "password";

export class Session {
  readonly client: Client;
  readonly connection: Connection;
  readonly people: People;
  /** It cannot change, because a change ends the login. */
  readonly isGuest: boolean;
  readonly groups: Groups;
  readonly bookmarks: Bookmarks;
  /** Counts the times that the recovery key was entered. What was loaded before may be readable now. */
  readonly unlocks = new Value(0);
  readonly drafts: Drafts;
  readonly quotes: Drafts;
  readonly edits: Edits;
  /** The edits that the server has refused, until the user takes them up again or discards them. */
  readonly refusedEdits = new Value<readonly (Edit & { place: string })[]>([]);
  /** The text in the field above the chats, the only chat to search, and whether both stay when the page changes. */
  readonly search = new Value<{ query: string; channel?: string | undefined; isKept?: boolean }>({ query: "" });
  /** Ends notifications; set by `notifier.ts`, which loads later. */
  onLeaving: ((reason: Leaving) => Promise<void>) | undefined;
  /** Ends a call while the client is still open; set by `calls/screen/phone.ts`, which loads with the first call. */
  hangUp: (() => Promise<void>) | undefined;
  readonly me: UserId;
  /** Whether this login began with a new password, and the settings have not confirmed that yet. */
  hasNewPassword = false;
  /** Set by `files/uploads.ts`, which loads later. */
  fileOutbox: FileOutbox | undefined;
  /** What the list says about the chats that have files in a tray. */
  readonly trays = new Value<Readonly<Record<ChannelId, string>>>({});
  /** The names from the last visit, once {@link restored} has resolved. */
  stored = NO_NAMES;
  readonly restored: Promise<void>;
  readonly #end = new AbortController();
  readonly ended = this.#end.signal;
  #isEndingLogin = false;

  constructor(
    readonly accounts: Accounts,
    readonly account: Account,
    /** `next`: the login that has replaced this one, in this or another tab. */
    private readonly onLeave: (reason: Leaving, next: Account | undefined) => void,
    /** Deletes the keys of a session whose login has ended. */
    private readonly endKeys: (session: Session) => Promise<void>,
  ) {
    this.me = account.profile.id;
    const invisible = !!read(INVISIBLE + this.me);
    const store = browserStore(account);
    this.client = connect({
      url: SERVER,
      token: accounts.token,
      store,
      app: "throng-chat/0.1",
      invisible,
      summaries: true,
      lists: true,
      encryption,
      findUser: async (name) => (await accounts.find(name))?.id,
    });
    this.connection = new Connection(this.client);
    this.isGuest = !!account.profile.guest;
    this.people = new People(this.client, accounts, account.profile);
    this.groups = new Groups(this.client, this.me);
    this.bookmarks = new Bookmarks(accounts, this.me);
    this.drafts = new Drafts(this.me);
    this.quotes = new Drafts(this.me, "quotes");
    this.edits = new Edits(this.me);
    this.restored = readNames(this.me).then((names) => {
      this.stored = { ...NO_NAMES, ...names };
      this.people.remember(
        names.people.filter(({ id }) => !this.people.snapshot.profiles.has(id)),
        0,
      );
    });
    this.client.state.subscribe(() => this.#leaveIfRefused());
    const onStorage = ({ key }: StorageEvent) => {
      // Another tab may have logged out while the server could not be reached.
      if (accounts.current?.device !== account.device) void this.leave("refused");
      else for (const kept of [this.drafts, this.quotes, this.edits]) kept.changed(key);
    };
    addEventListener("storage", onStorage, { signal: this.#end.signal });
  }

  /** Whether logging out would delete something that the user wrote: a draft, an edit, or an unsent message. */
  get hasUnsent(): boolean {
    if (this.fileOutbox?.snapshot.length || this.edits.snapshot.size) return true;
    return this.drafts.snapshot.size > 0 || this.client.channels.snapshot.some(({ unsent }) => unsent > 0);
  }

  setInvisible(isInvisible: boolean): void {
    write(INVISIBLE + this.me, isInvisible ? "on" : undefined);
    this.client.setInvisible(isInvisible);
  }

  changePassword(password: string, newPassword: string, endPrograms: boolean): Promise<void> {
    return this.#endLogin(this.accounts.changePassword(password, newPassword, endPrograms), "password");
  }

  erase(proof: object): Promise<void> {
    return this.#endLogin(this.accounts.request("POST", "/v1/me/erase", proof), "erasure");
  }

  /** The server closes the session before it answers such a request. */
  async #endLogin(request: Promise<unknown>, reason: Leaving): Promise<void> {
    this.#isEndingLogin = true;
    try {
      await request;
      await this.leave(reason);
    } finally {
      this.#isEndingLogin = false;
      this.#leaveIfRefused();
    }
  }

  #leaveIfRefused(): void {
    if (!this.#isEndingLogin && this.client.state.snapshot.status === "signed-out") void this.leave("refused");
  }

  /** Ends the session. If the login has ended, only what the user wrote and did not send stays in the browser. */
  async leave(reason: Leaving): Promise<void> {
    if (this.#end.signal.aborted) return;
    this.#end.abort();
    const next = this.accounts.all.find(({ before }) => before.includes(this.account.device));
    if (this.hangUp) await this.hangUp();
    // The logins of one user in a browser share their keys.
    const hasOther = this.accounts.all.some(
      ({ profile, device }) => profile.id === this.me && device !== this.account.device,
    );
    const isOver = reason !== "switch" && !next && !(reason === "refused" && hasOther);
    if (isOver) await this.#deleteKeys();
    await Promise.all([this.onLeaving?.(next ? "switch" : reason), this.client.close()]);
    if (reason !== "switch") forgetLinks(this);
    if (isOver) {
      this.groups.clear();
      this.bookmarks.clear();
      this.edits.clear(); // they contain the texts of sent messages
      await Promise.all([deleteNames(this.me), deletePhotos(this.me)]);
    }
    if (reason === "logout" || reason === "erasure") {
      this.drafts.clear();
      this.quotes.clear();
      await this.fileOutbox?.clear();
      await this.accounts.logout();
    }
    this.onLeave(reason, next);
  }

  /** Unsent texts become drafts first. Only the archiving needs code that may fail to load. */
  async #deleteKeys(): Promise<void> {
    await this.endKeys(this);
    for (const { channel, text } of await unsentTexts(this.me).catch(() => []))
      this.drafts.put(channel, `${this.drafts.of(channel)}\n${text}`.trim());
    deleteKeys(this.me);
  }

  /** Whom a message in a group can mention. Until its members are loaded, they are those of the last visit. */
  mentionable(info: ChannelInfo): readonly Mentionable[] {
    if (info.class === "direct") return [];
    const users = this.people.members(info)?.map(({ user }) => user) ?? this.stored.members[info.id] ?? [];
    const found = users.flatMap((user) => {
      const profile = user === this.me ? undefined : this.people.loadedOnce(user);
      return profile ? { name: profile.name, label: profile.displayName || profile.name, user } : [];
    });
    const group = this.groups.of(info);
    if (!group || !has(group.role, group.mentionAll)) return found;
    const all = { name: EVERYONE, label: t("session-all-members"), user: undefined };
    const online = { name: HERE, label: t("session-members-online"), user: undefined };
    return found.some(({ name }) => name === HERE) ? [...found, all] : [...found, all, online];
  }

  /** The names in a text that may be of members whom this device does not know yet. The SDK looks them up later. */
  unknownNames(id: ChannelId, text: string): readonly string[] {
    const info = this.client.channel(id).info.snapshot;
    const isKnown = this.people.members(info)?.every(({ user }) => this.people.profile(user));
    if (info.class === "direct" || (isKnown && this.client.state.snapshot.status === "online")) return [];
    const isOther = (name: string) => !isCrowd(name) && name !== this.account.profile.name;
    return unreached(text, this.mentionable(info)).filter(isOther).slice(0, LOOKUPS_MAX);
  }

  /** The name of a chat: of the other person, of the group, or of its members. Empty until it is loaded. */
  title(info: ChannelInfo): string {
    if (info.class === "direct") {
      if (info.peer === this.me) return t("notes-to-self");
      return (info.peer && this.people.nameOf(info.peer)) ?? "";
    }
    if (info.name) return this.groups.title(info.id) ?? info.name;
    // A chat can be open before it is in the list.
    const members = info.firstMembers;
    if (!members) return this.groups.snapshot.get(info.id)?.name ?? "";
    const others = members.filter((user) => user !== this.me).map((user) => this.people.nameOf(user) ?? "…");
    if (others.length > NAMED_MAX) return joined([...others.slice(0, NAMED_MAX - 1), t("others")]);
    return others.length ? list(others) : t("only-you");
  }
}
