/** An engine that also knows what people do in chats: read, type, change messages, and come and go. */

import { Activity, PRESENCE } from "./activity.js";
import type { SendOutcome } from "./api.js";
import { Kind } from "./changes.js";
import type { Chan } from "./channel.js";
import type { ChannelInfo, Timeline } from "./chat-api.js";
import type { Welcome } from "./connection.js";
import { Engine } from "./engine.js";
import { FirstScreen } from "./first-screen.js";
import { consentOf, flagsOf } from "./flags.js";
import { Marks, countThrough, follow, markOf, unreadIn } from "./marks.js";
import { applyAny } from "./reactions.js";
import { currentOf, eventsOf, type Event } from "./timeline.js";
import type { Attributes, Fields, Frame } from "./wire/frames.js";

/** Events outside the loaded part of the history, and whether there are more. */
interface Listed {
  readonly events: readonly Event[];
  readonly more: boolean;
}

/** The calls that engines answer; those without chats only the first line. */
export type Calls = Pick<
  ChatEngine,
  | "open" | "create" | "join" | "leave" | "members" | "older" | "send" | "discard" | "watch" | "reconnect"
  | "markRead" | "typing" | "numbersOf" | "ask" | "listed" | "history" | "setInvisible"
>;

export class ChatEngine extends Engine {
  readonly #marks = new Marks();
  readonly #activity = new Activity(this);
  readonly #first = new FirstScreen(this);
  #markTimer: ReturnType<typeof setTimeout> | undefined;

  override async close(ownsStore = true): Promise<void> {
    clearTimeout(this.#markTimer);
    this.#activity.close();
    this.#first.close();
    await super.close(ownsStore);
  }

  // Calls

  override send(
    id: string, key: string, type: number, body: Uint8Array, attributes: Attributes, time: number,
  ): Promise<SendOutcome> {
    if (!type) this.#activity.sent(this.channel(id));
    return super.send(id, key, type, body, attributes, time);
  }

  typing(id: string, isTyping: boolean): void {
    this.#activity.typing(this.channel(id), isTyping);
  }

  markRead(id: string, seq = Infinity): void {
    const chan = this.channel(id);
    const mark = markOf(chan);
    const [read, messages] = countThrough(chan.line, seq);
    if (read <= mark.seq) return; // a listener that marks what it shows as read would never end
    Object.assign(mark, { seq: read, messages, unread: 0, mentions: 0, counted: read });
    this.#marks.add(chan);
    this.touch(chan);
    this.pump();
  }

  /** The member numbers of these users. Those who are not members are missing. */
  async numbersOf(id: string, users: readonly string[]): Promise<number[]> {
    const { names } = this.channel(id);
    const found = () => [...names].flatMap(([member, name]) => (users.includes(name!) ? member : []));
    if (found().length < users.length) await this.members(id).catch(() => {});
    return found().sort((a, b) => a - b);
  }

  /** Pinned messages (0), a thread (1) or the events since a time (2), as they are now. */
  async listed(channel: string, selection: number, fields: object): Promise<Listed> {
    const page = await this.ask("LIST", { channel, selection, limit: 50, ...fields });
    return { more: page.more, events: await this.#named(channel, currentOf(page.events, page)) };
  }

  /** Up to 100 events after this one. */
  async history(channel: string, after: number): Promise<readonly Event[]> {
    const page = await this.ask("FETCH", { channel, after, epoch: this.epoch, limit: 100, freshness: 2, current: true });
    if (page.name !== "RESET") return this.#named(channel, eventsOf(page));
    // Retention has deleted the events before the floor, or there are none yet.
    return after < page.floor - 1 ? this.history(channel, page.floor - 1) : [];
  }

  /** Fills in who sent the events. */
  async #named(id: string, events: Event[]): Promise<readonly Event[]> {
    const chan = this.channel(id);
    while (await this.loader.name(chan, events).catch(() => {}));
    return events.map((event) => ({ ...event, sender: chan.names.get(event.from) }));
  }

  setInvisible(isInvisible: boolean): void {
    this.#activity.setInvisible(isInvisible);
    this.flush();
  }

  override watch(id: string, change: number): void {
    if (!id.startsWith(PRESENCE)) return super.watch(id, change);
    this.#activity.watch(id, change);
    this.flush();
  }

  // For the connection

  override welcome(welcome: Welcome): void {
    for (const chan of this.channels.values()) this.#marks.add(chan);
    super.welcome(welcome);
  }

  override frame(frame: Frame): void {
    if (!this.#activity.take(frame)) super.frame(frame);
  }

  override pump(): void {
    super.pump();
    clearTimeout(this.#markTimer);
    if (!this.connection.welcome) return;
    const now = Date.now();
    const next = this.#marks.transmit(now, (fields) => this.connection.send("READ", fields));
    if (next < Infinity) this.#markTimer = setTimeout(() => this.pump(), next - now);
  }

  // Channels

  override lookAhead(cursor: number): Promise<void> {
    return this.#first.load(cursor);
  }

  override added(chan: Chan, event: Event): void {
    if (event.kind === "message") chan.typing = chan.typing.filter((member) => member !== event.from);
    if (!event.own) this.#marks.arrived(chan);
    if (event.thread) {
      // Events that were loaded later have counted the reply already.
      chan.line.events = chan.line.events.map((first) =>
        first.seq === event.thread && event.seq > first.asOf ? { ...first, replies: first.replies + 1 } : first,
      );
    }
    if (event.type === 7) chan.members = undefined; // a role changed
    if (event.type === Kind.Reaction) chan.line.events = applyAny(chan.line.events, event);
    super.added(chan, event);
    // The user remains a member of a declined direct channel, but only the inbox may list it again.
    if (markOf(chan).state & 1) chan.moved = 0;
  }

  override list(row: Fields<"READ_UPDATE">): void {
    const chan = this.channel(row.channel);
    follow(markOf(chan), row);
    const { moved } = chan;
    super.list(row);
    if (row.state & 1 && row.peer) markOf(chan).state = 1;
    if (chan.moved > moved) this.#first.place(chan, moved, row.userSeq);
  }

  override remove(chan: Chan): void {
    delete chan.mark;
    super.remove(chan);
  }

  // Snapshots

  override flush(): readonly Chan[] {
    const listed = super.flush();
    this.#activity.update(listed);
    return listed;
  }

  override info(chan: Chan): ChannelInfo {
    const mark = markOf(chan);
    const isLarge = !!(mark.state & 32);
    const unread = unreadIn(chan, this.meta.user);
    return { ...super.info(chan), last: chan.line.last, isLarge, ...unread, ...flagsOf(mark), ...consentOf(mark) };
  }

  override snapshot(chan: Chan): Timeline {
    const snapshot = super.snapshot(chan) as Timeline;
    const changes = chan.outbox.sends.filter(({ type, hidden }) => type && !hidden);
    const seen = (at: 0 | 1) => new Map([...(chan.seen ?? [])].flatMap(([member, marks]) => {
      const name = chan.names.get(member);
      return name && name !== this.meta.user ? [[name, marks[at]] as const] : [];
    }));
    return {
      ...snapshot,
      events: changes.reduce(applyAny, chan.line.events), // changes show before the server has them
      typing: chan.typing.flatMap((member) => chan.names.get(member) ?? []).filter((name) => name !== this.meta.user),
      readers: seen(0),
      receivers: seen(1),
    };
  }
}
