/** Everything that belongs to one signed-in account in this window. */

import { browserStore, connect, type ChannelInfo, type Client, type UserId } from "@throng/client/chat";
import type { Account, Accounts } from "@throng/client/accounts";
import { Connection } from "./connection.ts";
import { Drafts } from "./drafts.ts";
import { Groups } from "./groups.ts";
import { EVERYONE, type Mentionable } from "./model/mentions.ts";
import { list } from "./model/names.ts";
import { has } from "./model/roles.ts";
import { People } from "./people.ts";
import { SERVER } from "./server.ts";
import { read, write } from "./storage.ts";
import { occupy } from "./windows.ts";

/** Prefix of a key in the storage. It outlasts a logout, so that the next login does not reveal the user. */
const INVISIBLE = "throng.invisible.";

/** Why the window shows the sign-in page again. After `refused` the server no longer accepts the account's login. */
export type Leaving = "switch" | "logout" | "refused";

export class Session {
  readonly client: Client;
  readonly connection: Connection;
  readonly people: People;
  readonly groups: Groups;
  readonly drafts: Drafts;
  /** Ends notifications; set by `notifier.ts`, which loads later. */
  onLeaving: ((reason: Leaving) => Promise<void>) | undefined;
  readonly me: UserId;
  readonly #end = new AbortController();

  constructor(
    readonly accounts: Accounts,
    account: Account,
    private readonly onLeave: (reason: Leaving) => void,
  ) {
    this.me = account.profile.id;
    const invisible = !!read(INVISIBLE + this.me);
    const store = browserStore(account);
    this.client = connect({ url: SERVER, token: accounts.token, store, app: "throng-chat/0.1", invisible });
    this.connection = new Connection(this.client);
    this.people = new People(this.client, accounts, account.profile);
    this.groups = new Groups(this.client, this.me);
    this.drafts = new Drafts(this.me);
    this.client.state.subscribe(() => {
      if (this.client.state.snapshot.status === "signed-out") void this.leave("refused");
    });
    const onStorage = ({ key }: StorageEvent) => {
      // Access tokens work for some minutes after another tab has logged out.
      if (accounts.current?.device !== account.device) void this.leave("refused");
      else this.drafts.changed(key);
    };
    occupy(account.device, this.#end.signal);
    addEventListener("storage", onStorage, { signal: this.#end.signal });
  }

  /** Whether logging out would delete something that the user wrote: a draft, or a message that is not in its chat. */
  get hasUnsent(): boolean {
    return this.drafts.snapshot.size > 0 || this.client.channels.snapshot.some(({ unsent }) => unsent > 0);
  }

  setInvisible(isInvisible: boolean): void {
    write(INVISIBLE + this.me, isInvisible ? "on" : undefined);
    this.client.setInvisible(isInvisible);
  }

  async leave(reason: Leaving): Promise<void> {
    this.#end.abort();
    await this.onLeaving?.(reason);
    await this.client.close();
    if (reason === "logout") {
      this.drafts.clear();
      this.groups.clear();
      await this.accounts.logout();
    }
    this.onLeave(reason);
  }

  /** Whom a message in a group can mention. */
  mentionable(info: ChannelInfo): readonly Mentionable[] {
    if (info.class === "direct") return [];
    const found = (this.people.members(info) ?? []).flatMap(({ user }) => {
      const profile = user === this.me ? undefined : this.people.profile(user);
      return profile ? { name: profile.name, label: profile.displayName || profile.name, user } : [];
    });
    const group = this.groups.of(info);
    const all = { name: EVERYONE, label: "Everyone here", user: undefined };
    return group && has(group.role, group.mentionAll) ? [...found, all] : found;
  }

  /** The name of a chat: of the other person, of the group, or of its members. Empty until it is loaded. */
  title(info: ChannelInfo): string {
    if (info.class === "direct") {
      if (info.peer === this.me) return "Notes to self";
      return (info.peer && this.people.nameOf(info.peer)) ?? "";
    }
    const name = this.groups.of(info)?.name;
    if (name) return name;
    const members = this.people.members(info);
    if (!members) return "";
    const others = members.filter(({ user }) => user !== this.me).map(({ user }) => this.people.nameOf(user) ?? "…");
    return others.length ? list(others) : "Only you";
  }
}
