/**
 * The settings of the groups that are opened, with the user's own role. They survive a reload. Rows of lists need only
 * the name and the picture, which the SDK has.
 */

import {
  type ChannelId,
  type ChannelInfo,
  type ChannelSettings,
  type Client,
  noticeOf,
  type OwnRole,
  type UserId,
} from "@throng/client";
import { read, write } from "../base/storage.ts";
import { Value } from "../base/value.ts";
import { distinctTitles } from "../model/names.ts";

export type Group = ChannelSettings & OwnRole;

/** Requests at the same time. */
const AT_ONCE = 4;
/** Groups that are stored. More than these push out the oldest. */
const STORED_MAX = 200;
/** Reactions and edits look like changes in the list of chats, so a group is checked at most this often. */
const CHECK_MS = 2_000;
/** The same for large channels, where thousands of members ask at once. */
const LARGE_CHECK_MS = 60_000;

export class Groups extends Value<ReadonlyMap<ChannelId, Group>> {
  readonly #client: Client;
  readonly #key: string;
  /** The event that the last request for a group had to include. */
  readonly #askedFor = new Map<ChannelId, number>();
  /** How many events other than messages each group had when it was last drawn. */
  readonly #others = new Map<ChannelId, number>();
  /** Groups that wait for their check. */
  readonly #due = new Set<ChannelId>();
  readonly #wanted: ChannelId[] = [];
  /** Requests that are not answered. */
  #loading = 0;
  /** The names in the list of chats, and the titles that were made of them. */
  #names = new Map<ChannelId, { name: string }>();
  #listed: readonly ChannelInfo[] = [];
  #titles: ReadonlyMap<ChannelId, string> = new Map();

  constructor(client: Client, me: UserId) {
    const key = `throng.groups.${me}`;
    super(parse(read(key)));
    this.#client = client;
    this.#key = key;
  }

  /** The state of a group. `seq` is the newest known event that changes it; it may be the last one of the channel. */
  of({ id, last, head, messages, isLarge }: ChannelInfo, seq = 0): Group | undefined {
    if (!head) return this.snapshot.get(id); // not in the list
    const newest = Math.max(seq, last && noticeOf(last) ? last.seq : 0);
    const others = head - messages;
    if (newest > (this.#askedFor.get(id) ?? -1)) {
      this.#askedFor.set(id, newest);
      this.#want(id);
    } else if (others !== this.#others.get(id) && !this.#due.has(id)) {
      // A message may have followed a new name so quickly that the list never had that event as its last.
      this.#due.add(id);
      setTimeout(() => this.#due.delete(id) && this.#want(id), isLarge ? LARGE_CHECK_MS : CHECK_MS);
    }
    this.#others.set(id, others);
    return this.snapshot.get(id);
  }

  /** The name of a group, in a form that no other group of the user has. */
  title(id: ChannelId): string | undefined {
    const listed = this.#client.channels.snapshot;
    if (listed !== this.#listed) {
      const names = new Map(listed.flatMap(({ id, name }) => (name ? [[id, { name }] as const] : [])));
      const isSame = [...names].every(([id, { name }]) => this.#names.get(id)?.name === name);
      if (!isSame || names.size !== this.#names.size) this.#titles = distinctTitles(names);
      this.#names = names;
      this.#listed = listed;
    }
    return this.#titles.get(id);
  }

  forget(id: ChannelId): void {
    for (const known of [this.#askedFor, this.#others, this.#due]) known.delete(id);
    this.#keep(id, undefined);
  }

  #keep(id: ChannelId, group: Group | undefined): void {
    const groups = new Map(this.snapshot);
    groups.delete(id);
    if (group) groups.set(id, group);
    write(this.#key, JSON.stringify([...groups].slice(-STORED_MAX)));
    this.set(groups);
  }

  #want(id: ChannelId): void {
    if (!this.#wanted.includes(id)) this.#wanted.push(id);
    queueMicrotask(() => this.#load());
  }

  clear(): void {
    write(this.#key, undefined);
  }

  async #load(): Promise<void> {
    if (this.#loading >= AT_ONCE) return;
    const id = this.#wanted.shift();
    if (!id) return;
    this.#loading += 1;
    try {
      this.#keep(id, await this.#client.channel(id).settings());
    } catch {
      this.#askedFor.delete(id); // again when a component is drawn
    } finally {
      this.#loading -= 1;
    }
    void this.#load();
  }
}

function parse(text: string | undefined): ReadonlyMap<ChannelId, Group> {
  try {
    return new Map(JSON.parse(text ?? "[]"));
  } catch {
    return new Map();
  }
}
