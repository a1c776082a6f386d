/** The notifications of one account that are on the screen. They follow their messages while a page is open. */

import { type ChannelEvent, type ChannelId, type ChannelInfo, eventAt } from "@throng/client";
import { gist } from "../base/gist.ts";
import { type Push, tagOf } from "../base/push-messages.ts";
import type { Session } from "./session.ts";
import { chime } from "./sound.ts";

/** Reactions look like edits and deletions in the list of chats, so a message is checked at most this often. */
const CHECK_MS = 1_500;

/** How many events of a chat may have changed a message. */
const changesOf = ({ head, messages }: ChannelInfo) => head - messages;

export class Notifications {
  readonly #session: Session;
  /** The chats that may have a notification, with their changes at its last check. */
  readonly #checked = new Map<ChannelId, number | undefined>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(session: Session) {
    this.#session = session;
  }

  /** Shows a message in place of an earlier one of its chat. */
  async show(info: ChannelInfo, message: ChannelEvent | undefined): Promise<void> {
    const worker = await navigator.serviceWorker.ready;
    // Without `renotify`, a notification that replaces an unread one of its chat appears without a sound or a banner.
    await this.#inTurn(() => this.#put(worker, info, message, { renotify: true, silent: chime() }));
    this.follow(info.id);
  }

  /** Closes that of a chat, or all. */
  withdraw(channel?: ChannelId): Promise<void> {
    return this.#inTurn(async () => {
      for (const notification of await this.#list(channel)) notification.close();
    });
  }

  /** Follows those that were shown before this page was open. */
  async adopt(): Promise<void> {
    for (const { data } of await this.#inTurn(() => this.#list())) this.follow(data.channel);
  }

  follow(channel: ChannelId): void {
    this.#checked.set(channel, undefined);
    this.checkSoon();
  }

  /** The list of chats has changed. */
  checkSoon(): void {
    if (this.#checked.size) this.#timer ??= setTimeout(() => this.#checkAll(), CHECK_MS);
  }

  async #checkAll(): Promise<void> {
    const { channels, state } = this.#session.client;
    this.#timer = undefined;
    if (state.snapshot.status !== "online") return;
    for (const [id, checked] of [...this.#checked]) {
      const info = channels.snapshot.find((listed) => listed.id === id);
      if (info && changesOf(info) === checked) continue;
      this.#checked.set(id, info && changesOf(info));
      await this.#check(id, info).catch(() => this.#checked.set(id, undefined)); // again at the next change
    }
  }

  /** `info`: undefined if the chat was deleted or left. */
  async #check(id: ChannelId, info: ChannelInfo | undefined): Promise<void> {
    const [before] = await this.#inTurn(() => this.#list(id));
    if (!before) return void this.#checked.delete(id);
    const message = info && (await eventAt(this.#session.client, id, before.data.seq));
    if (message && !message.deleted && !message.edited) return;
    const worker = await navigator.serviceWorker.ready;
    await this.#inTurn(async () => {
      // It may have been closed or replaced during the request.
      const [shown] = await this.#list(id);
      if (!shown || shown.data.seq !== before.data.seq) return;
      if (!info || !message || message.deleted) shown.close();
      else if (shown.body !== this.#textOf(info, message)) await this.#put(worker, info, message, { silent: true });
    });
  }

  async #put(worker: ServiceWorkerRegistration, info: ChannelInfo, message: ChannelEvent | undefined, how: object) {
    if (this.#session.ended.aborted) return;
    const data: Push = { user: this.#session.me, channel: info.id, seq: message?.seq ?? info.head };
    const options = { body: this.#textOf(info, message), tag: tagOf(data), icon: "icon.png", data, ...how };
    await worker.showNotification(this.#session.title(info) || "Throng", options);
  }

  #textOf({ class: kind }: ChannelInfo, message: ChannelEvent | undefined): string {
    if (message?.kind !== "message") return "New message";
    const name = kind !== "direct" && message.sender && this.#session.people.nameOf(message.sender);
    return `${name ? `${name}: ` : ""}${gist(message)}`;
  }

  async #list(channel?: ChannelId): Promise<Notification[]> {
    const user = this.#session.me;
    const worker = await navigator.serviceWorker.getRegistration();
    const shown = (await worker?.getNotifications(channel ? { tag: tagOf({ user, channel }) } : {})) ?? [];
    return shown.filter(({ data }) => data?.user === user);
  }

  /** In Chromium, listing the notifications deletes one that is about to appear. */
  #inTurn<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#turn.then(task);
    this.#turn = result.catch(() => {});
    return result;
  }
}
