/**
 * Names and settings of groups, and the user's own role, loaded when a component first asks for them. They survive a
 * reload, so that a group has its name at once.
 */

import {
  noticeOf, type ChannelId, type ChannelInfo, type ChannelSettings, type Client, type OwnRole, type UserId,
} from "@throng/client";
import { read, write } from "./storage.ts";
import { Value } from "./value.ts";

export type Group = ChannelSettings & OwnRole;

/** Requests at the same time. */
const AT_ONCE = 4;
/** Groups that are stored. More than these push out the oldest. */
const STORED_MAX = 200;

export class Groups extends Value<ReadonlyMap<ChannelId, Group>> {
  readonly #client: Client;
  readonly #key: string;
  /** The event that the last request for a group had to include. */
  readonly #askedFor = new Map<ChannelId, number>();
  readonly #wanted: ChannelId[] = [];
  #loading = 0;

  constructor(client: Client, me: UserId) {
    const key = `throng.groups.${me}`;
    super(parse(read(key)));
    this.#client = client;
    this.#key = key;
  }

  /** The state of a group. `seq` is the newest known event that changes it; it may be the last one of the channel. */
  of({ id, last }: Pick<ChannelInfo, "id" | "last">, seq = 0): Group | undefined {
    const newest = Math.max(seq, last && noticeOf(last) ? last.seq : 0);
    if (newest > (this.#askedFor.get(id) ?? -1)) {
      this.#askedFor.set(id, newest);
      if (!this.#wanted.includes(id)) this.#wanted.push(id);
      queueMicrotask(() => this.#load());
    }
    return this.snapshot.get(id);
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
      const group = await this.#client.channel(id).settings();
      const groups = new Map(this.snapshot);
      groups.delete(id);
      groups.set(id, group);
      write(this.#key, JSON.stringify([...groups].slice(-STORED_MAX)));
      this.set(groups);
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
