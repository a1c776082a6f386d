/**
 * Names of users and members of groups, loaded when a component first asks for them. Components ask while they render
 * and are drawn again when the answer is there.
 */

import type { Accounts, ChannelId, ChannelInfo, Client, Member, Profile, ThrongError, UserId } from "@throng/client";
import { Value } from "./value.ts";

/** Profiles in one request (the server's limit). */
const BATCH = 100;
/** Pause after a failed request for profiles, unless the server asks for a longer one. */
const RETRY_MS = 5_000;
/** Groups whose members are loaded at the same time. */
const MEMBERS_AT_ONCE = 4;

interface Known {
  readonly profiles: ReadonlyMap<UserId, Profile>;
  readonly members: ReadonlyMap<ChannelId, readonly Member[]>;
}

export class People extends Value<Known> {
  readonly #client: Client;
  readonly #accounts: Accounts;
  readonly #wantedUsers = new Set<UserId>();
  /** The head at which the members of a channel were last asked for. */
  readonly #headOf = new Map<ChannelId, number>();
  readonly #wantedChannels: ChannelId[] = [];
  #loading = 0;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(client: Client, accounts: Accounts, me: Profile) {
    super({ profiles: new Map([[me.id, me]]), members: new Map() });
    this.#client = client;
    this.#accounts = accounts;
    client.state.subscribe(() => {
      if (client.state.snapshot.status === "online") this.#loadProfiles();
    });
  }

  profile(user: UserId): Profile | undefined {
    const known = this.snapshot.profiles.get(user);
    if (!known && !this.#wantedUsers.has(user)) {
      if (!this.#wantedUsers.size) queueMicrotask(() => this.#loadProfiles());
      this.#wantedUsers.add(user);
    }
    return known;
  }

  readonly nameOf = (user: UserId): string | undefined => {
    const profile = this.profile(user);
    return profile && (profile.displayName || profile.name);
  };

  /** The account with this name for logging in, if it is known. */
  named(name: string): Profile | undefined {
    return [...this.snapshot.profiles.values()].find((profile) => profile.name === name);
  }

  remember(profiles: readonly Profile[]): void {
    const map = new Map(this.snapshot.profiles);
    for (const profile of profiles) {
      map.set(profile.id, profile);
      this.#wantedUsers.delete(profile.id);
    }
    this.set({ ...this.snapshot, profiles: map });
  }

  /** The members of a channel. Any new event may have changed them, but the SDK answers from memory if none did. */
  members({ id, head }: ChannelInfo): readonly Member[] | undefined {
    if (this.#headOf.get(id) !== head) {
      this.#headOf.set(id, head);
      if (!this.#wantedChannels.includes(id)) this.#wantedChannels.push(id);
      queueMicrotask(() => this.#loadMembers());
    }
    return this.snapshot.members.get(id);
  }

  async #loadProfiles(): Promise<void> {
    clearTimeout(this.#retryTimer);
    const ids = [...this.#wantedUsers].slice(0, BATCH);
    if (!ids.length) return;
    try {
      const profiles = await this.#accounts.profiles(ids);
      for (const id of ids) this.#wantedUsers.delete(id);
      const found = new Set(profiles.map((profile) => profile.id));
      // An account of another issuer, or a deleted one: show the start of its id.
      const unknown = ids.filter((id) => !found.has(id)).map((id) => ({ id, name: id.slice(0, 8), displayName: "" }));
      this.remember([...profiles, ...unknown]);
      if (this.#wantedUsers.size) void this.#loadProfiles();
    } catch (error) {
      // Without a connection, its return starts the next request.
      if (this.#client.state.snapshot.status !== "online") return;
      const { retryAfterMs = 0 } = error as Partial<ThrongError>;
      clearTimeout(this.#retryTimer);
      this.#retryTimer = setTimeout(() => this.#loadProfiles(), Math.max(retryAfterMs, RETRY_MS));
    }
  }

  async #loadMembers(): Promise<void> {
    if (this.#loading >= MEMBERS_AT_ONCE) return;
    const id = this.#wantedChannels.shift();
    if (!id) return;
    this.#loading += 1;
    try {
      const list = await this.#client.channel(id).members();
      if (list !== this.snapshot.members.get(id)) {
        this.set({ ...this.snapshot, members: new Map(this.snapshot.members).set(id, list) });
      }
    } catch {
      this.#headOf.delete(id);
    } finally {
      this.#loading -= 1;
    }
    void this.#loadMembers();
  }
}
