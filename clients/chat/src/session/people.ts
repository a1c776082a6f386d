/**
 * Names of users and members of groups, loaded when a component first asks for them. Components ask while they render
 * and are drawn again when the answer is there.
 */

import type { Accounts, ChannelId, ChannelInfo, Client, Member, Profile, ThrongError, UserId } from "@throng/client";
import { Value } from "../base/value.ts";
import { t } from "../language/texts.ts";
import { distinctNames } from "../model/names.ts";

/** Profiles in one request (the server's limit). */
const BATCH = 100;
/** Pause after a failed request for profiles, unless the server asks for a longer one. */
const RETRY_MS = 5_000;
/**
 * The server reports no new names, so a profile that is drawn is loaded once in each period of this length. All
 * profiles have the same periods, so that one request serves a screen.
 */
export const FRESH_MS = 30_000;
/** The profile of the sender of a message that appears is loaded again at this age. */
const SENDER_STALE_MS = 20_000;
/** Groups whose members are loaded at the same time. */
const MEMBERS_AT_ONCE = 4;

const SHOWN = ["name", "displayName", "photo", "status", "disabled", "guest"] as const;

interface Known {
  readonly profiles: ReadonlyMap<UserId, Profile>;
  readonly members: ReadonlyMap<ChannelId, readonly Member[]>;
}

interface Users {
  readonly users: readonly (Omit<Profile, "displayName"> & { readonly display_name: string })[];
}

export class People extends Value<Known> {
  readonly #client: Client;
  readonly #accounts: Accounts;
  readonly #wantedUsers = new Set<UserId>();
  /** Those of them for which a request is on its way. */
  readonly #askedUsers = new Set<UserId>();
  /** When each profile was last loaded or asked for. */
  readonly #checkedAt = new Map<UserId, number>();
  readonly #staleUsers = new Set<UserId>();
  #isRefreshing = false;
  readonly #startedAt = Date.now();
  /** Made from the profiles when they are first needed. */
  #index: { names: ReadonlyMap<UserId, string>; byName: ReadonlyMap<string, Profile> } | undefined;
  /** The head at which the members of a channel were last asked for. */
  readonly #headOf = new Map<ChannelId, number>();
  readonly #wantedChannels: ChannelId[] = [];
  #loading = 0;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(client: Client, accounts: Accounts, me: Profile) {
    super({ profiles: new Map([[me.id, me]]), members: new Map() });
    this.#client = client;
    this.#accounts = accounts;
    this.#checkedAt.set(me.id, Date.now());
    client.state.subscribe(() => {
      if (client.state.snapshot.status === "online") this.#loadProfiles();
    });
  }

  /** A profile to draw, which is kept up to date. */
  profile(user: UserId): Profile | undefined {
    if (this.#staleUsers.size < BATCH) this.refresh(user, (Math.abs(Date.now() - this.#startedAt) % FRESH_MS) + 1);
    return this.loadedOnce(user);
  }

  /** A profile that is not loaded again, because it is one of very many. */
  loadedOnce(user: UserId): Profile | undefined {
    const known = this.snapshot.profiles.get(user);
    if (!known && !this.#wantedUsers.has(user)) {
      if (this.#wantedUsers.size <= this.#askedUsers.size) queueMicrotask(() => this.#loadProfiles());
      this.#wantedUsers.add(user);
    }
    return known;
  }

  /** Loads a known profile again if it is older than this. */
  refresh(user: UserId, ageMs = SENDER_STALE_MS): void {
    if (Date.now() - (this.#checkedAt.get(user) ?? Infinity) < ageMs) return;
    this.#checkedAt.set(user, Date.now());
    this.#staleUsers.add(user);
    if (this.#isRefreshing) return;
    this.#isRefreshing = true;
    setTimeout(() => this.#loadStale()); // after the other components of this screen have asked
  }

  /** The display name, followed by the username if another known person has the same. */
  readonly nameOf = (user: UserId): string | undefined => this.profile(user) && this.#indexed().names.get(user);

  /** The same for sentences, which have no room for the tag of a guest. */
  readonly markedName = (user: UserId): string | undefined => {
    const name = this.nameOf(user);
    return name && this.snapshot.profiles.get(user)?.guest ? `${name} (${t("guest")})` : name;
  };

  /** The account with this name for logging in, if it is known. */
  named(name: string): Profile | undefined {
    return this.#indexed().byName.get(name);
  }

  #indexed() {
    if (this.#index) return this.#index;
    const all = [...this.snapshot.profiles.values()];
    return (this.#index = { names: distinctNames(all), byName: new Map(all.map((one) => [one.name, one])) });
  }

  /** `checkedAt`: 0 for stored profiles, which are loaded again when they are drawn. */
  remember(profiles: readonly Profile[], checkedAt = Date.now()): void {
    const map = new Map(this.snapshot.profiles);
    for (const profile of profiles) {
      map.set(profile.id, profile);
      this.#wantedUsers.delete(profile.id);
      this.#checkedAt.set(profile.id, checkedAt);
    }
    this.#index = undefined;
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
    const ids = [...this.#wantedUsers].filter((id) => !this.#askedUsers.has(id)).slice(0, BATCH);
    if (!ids.length) return;
    for (const id of ids) this.#askedUsers.add(id);
    const answered = () => ids.forEach((id) => void this.#askedUsers.delete(id));
    try {
      const profiles = await this.#accounts.profiles(ids).finally(answered);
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

  /** Loads up to 100 profiles. It asks the server directly, because `profiles` of the SDK answers from memory. */
  async reload(ids: readonly UserId[]): Promise<void> {
    const { users } = await this.#accounts.request<Users>("GET", `/v1/users?ids=${ids}`);
    const changed = users
      .map(({ display_name: displayName, ...rest }) => ({ ...rest, displayName }))
      .filter((profile) => SHOWN.some((key) => profile[key] !== this.snapshot.profiles.get(profile.id)?.[key]));
    if (changed.length) this.remember(changed);
  }

  /** After a failure, the old names stay. */
  async #loadStale(): Promise<void> {
    while (this.#staleUsers.size) {
      const ids = [...this.#staleUsers].slice(0, BATCH);
      for (const id of ids) this.#staleUsers.delete(id);
      await this.reload(ids).catch(() => {});
    }
    this.#isRefreshing = false;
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
