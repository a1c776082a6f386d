/**
 * One device's session: the channel list, timelines and unsent messages, kept up to date across reconnects.
 *
 * It answers calls and emits snapshots by key. Both consist of plain data, so that they can cross to another tab.
 */

import type { ChannelInfo, ConnectionState, ConnectOptions, Member, SendOutcome, ThrongError } from "../api.js";
import { steadyNow } from "../base/clock.js";
import { closed, type Failure, failure, MISCONFIGURED, thrown } from "../base/errors.js";
import {
  EARLIER_SENDS_MS,
  EVENTS_MAX,
  FOREGROUND,
  MARK_NEXT_MS,
  MARK_POLL_MS,
  MARK_REPEAT_MS,
  PREVIEWS_MAX,
  RECOUNTS_MAX,
  RETRY_MS,
  SLOTS_FOR_SENDS,
  SYNC_MS,
} from "../base/limits.js";
import { Rounds } from "../base/rounds.js";
import { Connection, type Session, type Welcome } from "../connection/connection.js";
import type { Route } from "../connection/gateways.js";
import { type Expiry, type Reply, Requests } from "../connection/requests.js";
import { diagnose } from "../connection/setup.js";
import { RuleNo } from "../wire/codes.js";
import type { Answer, Attributes, Fields, Frame, Request, RequestName } from "../wire/frames.js";
import { About, isEncrypted, Kind, RowState, Scope, USER_BYTES } from "../wire/values.js";
import { Activity, PRESENCE } from "./activity.js";
import { type Chan, infoOf, nameSenders, newChannel, snapshotOf } from "./channel.js";
import { FirstScreen } from "./first-screen.js";
import { Labels } from "./labels.js";
import { type Direction, type ListQuery, Loader } from "./loader.js";
import { countLoaded, countThrough, Marks, markOf, updateMark } from "./marks.js";
import { type Mentioned, Mentions } from "./mentions.js";
import { coveredBy } from "./message-pages.js";
import { Order } from "./order.js";
import { isOpen } from "./outbox.js";
import { Rows } from "./rows.js";
import { Sender } from "./sender.js";
import type { Backend, Emit, Records, Row } from "./store.js";
import { takeSummary } from "./summaries.js";
import { completeAfter, type Event, eventOf, eventsOf, Timeline } from "./timeline.js";

/** In JOIN and LEAVE: the user of the session. */
const NIL = "0".repeat(32);

export interface Meta {
  /** The next `client_msg_id`. */
  next: number;
  user?: string;
  device?: string;
  route?: Route;
  /** Outcomes of the last sends, for a tab that asks again. */
  outcomes: [key: string, outcome: SendOutcome][];
}

/** How far the channel list is known. The store gets it only together with the channels. */
export interface Inbox {
  cursor: number;
  /** The epoch of this cursor and of those in all channels. 0 before the first session. */
  epoch: number;
  /** Whether the list was ever complete. */
  isSynced: boolean;
}

/** The calls that an engine answers. */
export type Calls = Pick<
  Engine,
  | "open"
  | "create"
  | "join"
  | "leave"
  | "members"
  | "older"
  | "history"
  | "listed"
  | "send"
  | "reserve"
  | "release"
  | "withdraw"
  | "discard"
  | "markRead"
  | "markStored"
  | "typing"
  | "setInvisible"
  | "watch"
  | "reconnect"
  | "ask"
>;

export class Engine implements Session, Backend {
  readonly loaded: Promise<void>;
  /** Since when the server owes an answer and has not given any; 0 if it owes none. */
  owedSince = 0;
  readonly store: Records | undefined;
  readonly emit: Emit;
  readonly connection: Connection;
  readonly #requests = new Requests();
  readonly #loader = new Loader(this);
  readonly #marks = new Marks();
  readonly #activity = new Activity(this);
  readonly #firstScreen: FirstScreen;
  /** Both need the option `lists`. */
  readonly rows: Rows | undefined;
  readonly #labels: Labels | undefined;
  readonly order: Order;
  readonly mentions: Mentions;
  readonly sender = new Sender(this);
  readonly channels = new Map<string, Chan>();
  /** Channels whose snapshots are out of date. */
  readonly #dirty = new Set<Chan>();
  /** The error that every timeline shows while the client is signed out. */
  #signedOut: Failure | undefined;
  /** Channels that the inbox has changed since it was last read to its end. */
  readonly #synced = new Set<Chan>();
  /** Lets a bot check only the channels that have changed. It must not call the engine at once. */
  onChange: ((chan: Chan) => void) | undefined;
  readonly summaries: boolean;
  readonly meta: Meta = { next: 0, outcomes: [] };
  readonly inbox: Inbox = { cursor: 0, epoch: 0, isSynced: false };
  /** The records of a bot, by their keys without the prefix. */
  readonly botRecords = new Map<string, unknown>();
  /** The server's clock minus this device's. */
  clockOffset = 0;
  /** Checks the setup after a failed attempt. Undefined once there was a session. */
  #diagnose: (() => ReturnType<typeof diagnose>) | undefined;
  /** Why there has been no session since the last one. */
  #reason = "";
  /** The mistake that was printed last. */
  #mistake = "";
  /** The highest position in the list. */
  #moved = 0;
  readonly #syncing = new Rounds();
  isClosed = false;
  #wakeTimer: ReturnType<typeof setTimeout> | undefined;
  #syncTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(options: ConnectOptions, store: Records | undefined, emit: Emit) {
    this.store = store;
    this.emit = emit;
    this.order = new Order(store, (id) => {
      this.touch(this.channel(id));
      this.pump();
    });
    this.mentions = new Mentions(this, options.findUser);
    this.summaries = !!options.summaries;
    this.#firstScreen = new FirstScreen(this, options.url);
    if (options.lists) {
      const session = () => this.connection.welcome && { token: this.#firstScreen.token, epoch: this.epoch };
      this.rows = new Rows(options.url, session);
      this.#labels = new Labels(this, this.rows);
    }
    this.#diagnose = () => diagnose(options.url);
    const token: ConnectOptions["token"] = async (asked) => {
      const given = await options.token(asked);
      return (this.#firstScreen.token = typeof given === "string" ? given.trim() : given); // a file ends with a line break
    };
    this.connection = new Connection({ ...options, token }, this);
    this.loaded = this.#start();
  }

  /** Continues from the store, then connects. */
  async #start(): Promise<void> {
    const restore = await this.store?.load().catch(() => {});
    if (this.isClosed) return;
    restore?.(this);
    for (const chan of this.channels.values()) {
      this.#moved = Math.max(this.#moved, chan.moved);
      this.#dirty.add(chan);
    }
    this.emit("user", this.meta.user);
    this.flush("all rows");
    this.connection.reconnect();
  }

  /** `ownsStore`: false if another tab has taken the store over. */
  async close(ownsStore = true): Promise<void> {
    this.isClosed = true;
    this.#activity.close();
    this.order.close();
    this.#firstScreen.close();
    this.#labels?.close();
    // A mark may be waiting for its second, or be in a call that has not had its turn.
    await Promise.resolve();
    if (this.connection.welcome) this.#marks.transmit(steadyNow() + MARK_NEXT_MS, this.connection, 0);
    this.connection.close();
    clearTimeout(this.#syncTimer);
    await this.store?.close(ownsStore);
  }

  /** Makes a call when the store is loaded. */
  async call(name: keyof Calls, args: unknown[]): Promise<unknown> {
    if (this.isClosed) throw closed();
    await this.loaded;
    return (this[name] as (...args: unknown[]) => unknown)(...args);
  }

  // Calls

  async open(peer: string): Promise<string> {
    for (const chan of this.channels.values())
      if (chan.moved && chan.peer === peer && !isEncrypted(chan.id)) return chan.id;
    return this.entered(await this.ask("OPEN", { encrypted: false, peer }), peer);
  }

  async create(channel: string, members: string[], kind: ChannelInfo["class"]): Promise<string> {
    return this.entered(await this.ask("CREATE", { channel, members, class: kind }));
  }

  async join(channel: string, user = NIL): Promise<string> {
    // With a hidden history, the new member would read them.
    if (user !== NIL && !(await this.sent(channel))) throw thrown(failure("busy", "earlier messages are unsent"));
    const answer = await this.ask("JOIN", { channel, user });
    return user === NIL ? this.entered(answer) : channel;
  }

  async leave(channel: string, user = NIL): Promise<void> {
    const isSelf = user === NIL || user === this.meta.user;
    if (isSelf) await this.sent(channel);
    await this.ask("LEAVE", { channel, user });
    if (isSelf) this.remove(this.channel(channel));
  }

  /** Waits for the answers to the open sends of a channel. Returns false if they take too long. */
  protected sent(id: string): Promise<boolean> {
    const open = this.channel(id).outbox.sends.filter(isOpen);
    return this.waitForSends(() => open.some(isOpen));
  }

  async waitForSends(areOpen: () => boolean): Promise<boolean> {
    for (const end = steadyNow() + EARLIER_SENDS_MS; areOpen() && !this.ending;) {
      if (steadyNow() > end) return false;
      await new Promise((resolve) => setTimeout(resolve, MARK_POLL_MS));
    }
    return true;
  }

  members(id: string): Promise<readonly Member[]> {
    const chan = this.channel(id);
    chan.members ??= this.#loader.members(chan).then(
      (members) => {
        this.touch(chan); // with their numbers in the store, a message can mention them without a network
        return members;
      },
      (error) => {
        chan.members = undefined;
        throw error;
      },
    );
    return chan.members;
  }

  older(id: string): Promise<boolean> {
    return this.#loader.older(this.channel(id));
  }

  history(id: string, after: number, limit?: number, direction?: Direction): Promise<readonly Event[]> {
    return this.#loader.history(this.channel(id), after, limit, direction);
  }

  listed(id: string, query: ListQuery) {
    return this.#loader.list(this.channel(id), query);
  }

  /** `isKept`: the caller has put the send into the store. */
  send(
    id: string,
    key: string,
    type: Kind,
    body: Uint8Array,
    attributes: Attributes,
    time: number,
    isKept = false,
    mentions?: Mentioned,
  ): Promise<SendOutcome> {
    if (type === Kind.Message) this.#activity.sent(this.channel(id));
    return this.sender.send(this.channel(id), key, type, body, attributes, time, isKept, mentions);
  }

  /** Makes later messages wait for the sends whose keys begin with `key`. */
  reserve(channel: string, key: string): void {
    if (!this.isClosed) this.order.reserve(channel, key);
  }

  release(key: string): void {
    this.order.release(key);
  }

  withdraw(channel: string, key: string): boolean {
    return this.sender.withdraw(this.channel(channel), key);
  }

  /** Removes a message that was not stored. */
  discard(channel: string, key: string): void {
    this.sender.discard(this.channel(channel), key);
  }

  typing(id: string, isTyping: boolean): void {
    this.#activity.typing(this.channel(id), isTyping);
  }

  /** `count`: the number of messages through `seq`, which is needed for an event before the loaded ones. */
  markRead(id: string, seq = Infinity, count?: number): void {
    const chan = this.channel(id);
    const mark = markOf(chan);
    const isFar = count !== undefined && seq <= chan.line.before;
    const [read, messages] = isFar ? [seq, count] : countThrough(chan.line, seq);
    if (read <= mark.seq) return; // a listener that marks what it shows as read would never end
    // The next row of the inbox corrects the estimate, which takes the user's own messages for those of others.
    if (isFar) mark.unread = Math.max(mark.unread - messages + mark.messages, 0);
    Object.assign(mark, { seq: read, messages }, isFar || { unread: 0, mentions: 0, counted: read });
    this.#marks.add(chan);
    this.touch(chan);
    this.pump();
  }

  /** Waits until the server shows the read mark. It never shows those of some very large channels. */
  async markStored(id: string): Promise<void> {
    const mark = markOf(this.channel(id));
    for (const end = steadyNow() + MARK_REPEAT_MS; mark.shown < mark.seq && !this.isClosed && steadyNow() < end;) {
      await new Promise((resolve) => setTimeout(resolve, MARK_POLL_MS));
    }
  }

  setInvisible(isInvisible: boolean): void {
    this.#activity.setInvisible(isInvisible);
    this.flush();
  }

  /** More or fewer screens show a channel, or who is online. */
  watch(id: string, change: number): void {
    if (id.startsWith(PRESENCE)) {
      this.#activity.watch(id, change);
      return this.flush();
    }
    const chan = this.channel(id);
    chan.watchers += change;
    if (!chan.watchers) this.unsubscribe(chan);
    this.touch(chan);
    this.load(chan);
  }

  reconnect(): void {
    this.connection.reconnect();
  }

  // For the connection

  state(state: ConnectionState): void {
    // The first `online` follows the channel list, so that an empty list means that there are no channels.
    if (state.status !== "online" || this.inbox.isSynced) this.emit("state", state);
    if (state.status === "offline") void this.#explain(state);
    if (this.ending) this.pump();
    const before = this.#signedOut;
    this.#signedOut = state.status === "signed-out" ? failure("signed_out", state.reason, "reauthenticate") : undefined;
    if (before || this.#signedOut) for (const chan of this.channels.values()) if (chan.watchers) this.touch(chan);
  }

  /** The error for all calls, if the client does not connect again by itself. */
  get ending(): ThrongError | undefined {
    const { state } = this.connection;
    if (state.status === "signed-out") return thrown(failure("signed_out", state.reason, "reauthenticate"));
    return state.status === "closed" ? closed(state.reason) : undefined;
  }

  /** Replaces the reason for being offline by a better one. Attempts continue: a proxy may be wrong for a while. */
  async #explain(state: ConnectionState & { status: "offline" }): Promise<void> {
    this.#reason = state.reason;
    const found = await this.#diagnose?.();
    if (!found || this.connection.state !== state) return;
    this.#reason = found.reason;
    if (found.isMisconfigured && found.reason !== this.#mistake)
      console.error(`Throng: ${(this.#mistake = found.reason)}`);
    this.emit("state", { ...state, ...found });
  }

  /** Reports the state that {@link state} may have held back, because the list has its first channels. */
  announce(): void {
    this.flush();
    this.emit("state", this.connection.state);
  }

  welcome({ user, device, timeMs, epoch }: Welcome): void {
    for (const chan of this.channels.values()) this.#marks.add(chan);
    const meta = this.meta;
    if (meta.user && meta.user !== user) {
      // The app has switched accounts. This user must not send the messages of the other one.
      const reason = "the token is of another user; give each user a client and a store";
      this.sender.refuseStranger(failure(MISCONFIGURED, reason, "give up"), !!this.#diagnose);
      return this.connection.close(reason);
    }
    if (!meta.user) this.emit("user", (meta.user = user));
    if (meta.device && meta.device !== device) this.sender.disown();
    meta.device = device;
    this.clockOffset = timeMs - Date.now();
    this.#diagnose = undefined;
    this.#reason = "";
    // The stored counter may be old, because the disk was full, or missing. The server's clock is above all ids that
    // the device has used.
    meta.next = Math.max(meta.next, timeMs * 1000 + 1);
    this.store?.change("meta", meta);
    this.#requests.repeat();
    this.owedSince = 0;
    if (this.epoch && this.epoch !== epoch) this.sender.dropReferences();
    this.sender.repeat();
    this.enter(epoch);
    this.flush();
    this.#catchUp();
    this.pump();
  }

  frame(frame: Frame): void {
    if (this.#activity.take(frame)) return;
    if (frame.name === "SIGNALED") return this.emit("signal", frame);
    if (this.summaries) takeSummary(this, frame);
    switch (frame.name) {
      case "ACK": {
        const chan = this.channel(frame.channel);
        this.owedSince = 0;
        this.sender.stored(chan, frame.clientMsgId, frame.seq, frame.ts);
        break;
      }
      case "DELIVER": {
        const chan = this.channel(frame.channel);
        this.add(chan, [eventOf(frame)]);
        // A flood of changes may have pushed all messages out of the timeline.
        if (chan.line.cursor < chan.line.head || !chan.line.last) this.load(chan);
        break;
      }
      case "LAGGED":
        if (frame.all) this.#catchUp();
        else {
          const chan = this.channel(frame.channel!);
          if (chan.isLive) this.#advance(chan, frame.head!);
          else void this.#sync();
        }
        break;
      case "READ_UPDATE":
        this.list(frame);
        if (frame.replies) {
          // Without a report of their arrival, the server sends a push notification.
          const chan = this.channel(frame.channel);
          this.#marks.arrived(chan);
          this.load(chan);
        }
        break;
      case "ERROR":
        if (frame.rule === RuleNo.Reauthenticate && frame.scope !== Scope.Session) {
          return this.connection.restart({ ...frame, reason: frame.detail });
        }
        if (frame.scope === Scope.Send) {
          this.owedSince = 0;
          this.sender.refused(this.channel(frame.channel!), frame);
        } else this.#answered(frame);
        break;
      case "RESET":
        if (frame.about !== About.Subscription) this.#answered(frame);
        else {
          const chan = this.channel(frame.channel!);
          chan.isLive = false;
          this.load(chan);
        }
        break;
      default:
        if ("request" in frame) this.#answered(frame);
    }
    this.pump();
  }

  #answered(frame: Reply): void {
    if (this.#requests.take(frame)) this.owedSince = 0;
  }

  /** Sends everything that is due and has a slot (W-LIM-3), and sets the timer for the rest. */
  pump(): void {
    const { ending } = this;
    if (ending) {
      clearTimeout(this.#wakeTimer);
      this.#requests.fail(ending, this.isClosed);
      return this.sender.fail(ending);
    }
    const now = steadyNow();
    const { connection } = this;
    const { welcome } = connection;
    let next = this.#requests.expire(now, this.#reason);
    if (welcome) {
      const slots = welcome.requestsMax - this.#requests.open - this.sender.inFlight;
      // Some slots and a quarter of a burst are only for sends, and the reserve also for requests that someone waits
      // for.
      const quarter = welcome.burst / 4;
      const reserve = Math.min(FOREGROUND, quarter);
      const markAt = this.#marks.transmit(now, connection, reserve + quarter);
      const requestAt = this.#requests.transmit(
        now,
        connection,
        reserve,
        Math.min(slots - SLOTS_FOR_SENDS, connection.allowance - quarter),
      );
      const sendAt = this.sender.transmit(now, slots);
      next = Math.min(next, Math.max(Math.min(markAt, requestAt, sendAt), now + RETRY_MS));
      this.owedSince = this.#requests.open + this.sender.inFlight ? this.owedSince || now : 0;
      if (this.owedSince) connection.expect();
    }
    clearTimeout(this.#wakeTimer);
    if (next < Infinity) this.#wakeTimer = setTimeout(() => this.pump(), next - now);
  }

  // Channels

  get epoch(): number {
    return this.inbox.epoch;
  }

  /** A new epoch follows a restore from backup, which may have shortened any history. */
  enter(epoch: number): void {
    if (epoch === this.epoch) return;
    Object.assign(this.inbox, { epoch, cursor: 0 });
    this.store?.change("inbox", this.inbox); // or the next start would take the stored channels for those before a restore
    for (const chan of this.channels.values()) {
      this.remove(chan);
      this.#synced.add(chan);
    }
    void this.#sync();
  }

  ask<N extends RequestName>(name: N, fields: Request<N>, expires: Expiry = true): Promise<Answer<N>> {
    const answer = this.#requests.add(name, fields, expires);
    this.pump();
    return answer;
  }

  unsubscribe(chan: Chan): void {
    if (chan.isLive) this.connection.send("UNSUBSCRIBE", { channel: chan.id });
    chan.isLive = false;
  }

  /** Takes events of the channel, in order. */
  add(chan: Chan, events: Event[]): void {
    for (const event of events) {
      if (chan.line.events.length >= EVENTS_MAX) countLoaded(chan, this.meta.user);
      for (const next of chan.line.offer(event)) {
        this.#added(chan, next);
        // The user remains a member of a declined direct channel, but only the inbox may list it again.
        if (markOf(chan).state & RowState.Left) chan.moved = 0;
      }
    }
    // The newest events may have been changes, and these the ones before them.
    if (chan.moved && chan.line.cursor >= chan.line.head) chan.moved = chan.line.last?.time ?? chan.moved;
    this.touch(chan);
  }

  /** Takes a page of the newest events. The timeline starts over unless the page has all that follow its own. */
  addPage(page: Frame<"PAGE" | "HISTORY_PAGE">): void {
    const chan = this.channel(page.channel);
    const { line } = chan;
    const events = page.name === "PAGE" ? eventsOf(page) : coveredBy(page, chan.moved);
    if (!events.length || events.at(-1)!.seq <= line.cursor) return;
    const after = events[0]!.seq - 1;
    if (line.cursor < completeAfter(events)) this.skip(chan, after);
    if (line.cursor === after) line.messages = page.messages;
    if (page.name === "HISTORY_PAGE" && !page.more) line.floor = after + 1;
    this.add(chan, events);
  }

  /** Forgets the events of a channel, and continues after `cursor`. */
  skip(chan: Chan, cursor: number): void {
    chan.line.jump(cursor);
    void this.#recount(chan);
  }

  /**
   * Only the inbox knows how many of the skipped events are unread. It learns of them later than the session, and does
   * not announce that for a subscribed channel.
   */
  async #recount(chan: Chan): Promise<void> {
    const isBehind = () => chan.watchers && markOf(chan).counted < chan.line.before && !this.isClosed;
    for (let left = RECOUNTS_MAX; left && isBehind(); left--) {
      await new Promise((resolve) => setTimeout(resolve, SYNC_MS));
      if (isBehind()) void this.#sync();
    }
  }

  /** Takes an event that is new and next. */
  #added(chan: Chan, event: Event): void {
    const { origin, user, seq, body } = event;
    chan.line.affect(event);
    if (event.kind === "message") chan.typing = chan.typing.filter((member) => member !== event.from);
    // A page is taken after its frame has been handled, so nothing else would set the timer for the report.
    if (!event.own && event.type < Kind.Commit && this.#marks.arrived(chan)) queueMicrotask(() => this.pump());
    if (event.type === Kind.Role) chan.members = undefined;
    if (seq === chan.line.head) this.#moved = Math.max(this.#moved, (chan.moved = (chan.line.last ?? event).time));
    if (user) {
      chan.names.set(new DataView(body.buffer).getUint32(USER_BYTES), user);
      chan.members = undefined;
      if (event.kind === "left" && user === this.meta.user && seq >= chan.line.head) return this.remove(chan);
    }
    // In a direct chat, another's message is the peer's, unless the peer is known to have a different number.
    const isPeer = !!chan.peer && !chan.names.has(event.from) && ![...chan.names.values()].includes(chan.peer);
    const sender = event.own ? this.meta.user : isPeer && chan.peer;
    if (event.kind === "message" && sender) chan.names.set(event.from, sender);
    if (!origin) return;
    const device = origin.device === this.meta.device ? undefined : origin.device;
    // Another program may have used the id as this device. The server's answer then decides.
    const sent = chan.outbox.find(origin.clientMsgId, device)?.body;
    if (sent && body.length && !isEncrypted(chan.id) && `${sent}` !== `${body}`) return;
    const key = this.sender.stored(chan, origin.clientMsgId, seq, event.time, device);
    if (key) (event as { key: string }).key = key;
  }

  /** Forgets a channel of which the user is no longer a member, or whose history has changed. */
  remove(chan: Chan): void {
    delete chan.mark;
    delete chan.label;
    this.unsubscribe(chan);
    chan.line = new Timeline();
    chan.moved = 0;
    chan.members = undefined;
    this.touch(chan);
  }

  /** Loads what is missing in the channel. */
  load(chan: Chan): Promise<void> {
    return this.#loader.run(chan);
  }

  channel(id: string): Chan {
    let chan = this.channels.get(id);
    if (!chan) this.channels.set(id, (chan = newChannel(id)));
    return chan;
  }

  /** Takes the CHANNEL that answers OPEN, CREATE and JOIN. */
  entered(answer: Fields<"CHANNEL">, peer?: string): string {
    const chan = this.channel(answer.channel);
    chan.class = answer.class;
    chan.peer = peer;
    this.#advance(chan, answer.head);
    void this.#sync(true); // the inbox learns of the channel a little later
    return chan.id;
  }

  /** The user's channel has events up to `head`. */
  #advance(chan: Chan, head: number): void {
    this.#raise(chan, head);
    this.load(chan);
  }

  /** Puts a channel that may have a new message to the top of the list. Other events move it when they are loaded. */
  #raise(chan: Chan, head: number, messages?: number): void {
    const { count } = chan.line;
    if ((chan.line.raise(head, messages) && messages !== count) || !chan.moved) chan.moved = ++this.#moved;
    this.touch(chan);
  }

  /** Takes a row of the inbox. */
  list(row: Fields<"READ_UPDATE">): void {
    const chan = this.channel(row.channel);
    if (row.state & RowState.Left) {
      this.remove(chan);
      if (row.peer) markOf(chan).state = RowState.Left;
      return;
    }
    updateMark(markOf(chan), row);
    const { moved } = chan;
    chan.class = row.class;
    chan.peer = row.peer;
    this.#raise(chan, row.head, row.messages);
    if (chan.moved > moved) this.#firstScreen.place(chan, moved, row.userSeq);
  }

  /** Loads what is missing in those of these channels that are on a screen or among their most recent ones. */
  #loadAll(channels: Iterable<Chan>): void {
    const sorted = [...channels].sort(byActivity);
    for (const [at, chan] of sorted.entries()) {
      if (chan.watchers || (chan.moved && at < PREVIEWS_MAX)) this.load(chan);
    }
  }

  /** Any channel may have new events. Very large ones are not in the inbox, so the client subscribes again. */
  #catchUp(): void {
    for (const chan of this.channels.values()) chan.isLive = false;
    this.#loadAll(this.channels.values());
    void this.#sync();
  }

  /** Asks for the channels that moved since the last time, after a pause if that was just now. */
  async #sync(isLater = false): Promise<void> {
    const pause = () => new Promise((resolve) => (this.#syncTimer = setTimeout(resolve, SYNC_MS)));
    await this.#syncing.run(async () => {
      if (isLater) await pause();
      isLater = false;
      await this.#firstScreen.begin();
      if (this.isClosed) return;
      while (await this.#syncPage());
      if (!this.inbox.isSynced) {
        this.inbox.isSynced = true;
        this.announce();
      }
      if (this.#labels) for (const chan of this.channels.values()) this.#labels.check(chan);
      if (!this.isClosed) await pause();
    });
  }

  /** Takes a page of the inbox. Returns whether there are more. */
  async #syncPage(): Promise<boolean> {
    const { inbox } = this;
    const { cursor: after, epoch } = inbox;
    const answer = await this.ask("SYNC", { newest: false, after, epoch, limit: 200 }, false).catch(() => {});
    if (!answer) return false; // without an inbox, channels appear when they are opened
    if (answer.name === "RESET") {
      inbox.cursor = 0;
      this.enter(answer.epoch!);
      return true;
    }
    const { cursor, more, entries } = answer;
    if (more) await this.#firstScreen.load(cursor);
    if (epoch !== this.epoch) return true; // the server was restored in the meantime
    for (const row of entries) {
      this.list(row);
      this.#synced.add(this.channel(row.channel));
    }
    if (!more) {
      this.#loadAll(this.#synced);
      this.#synced.clear();
    }
    const isNew = cursor > inbox.cursor;
    if (isNew) inbox.cursor = cursor;
    this.store?.change("inbox", inbox);
    return more && isNew;
  }

  // Snapshots and the store

  touch(chan: Chan): void {
    if (!this.#dirty.size) queueMicrotask(() => this.flush());
    this.#dirty.add(chan);
    this.store?.change(`c/${chan.id}`, chan);
  }

  /** Emits what has changed. Its cost must not depend on the length of the list: a bot may have 20,000 chats. */
  flush(key: "rows" | "all rows" = "rows"): void {
    const { user } = this.meta;
    for (const chan of this.#dirty) {
      nameSenders(chan, user);
      const info = infoOf(chan, user);
      const before = chan.info as Record<string, unknown> | undefined;
      if (!before || Object.entries(info).some(([key, value]) => value !== before[key])) chan.info = info;
      if (chan.watchers)
        this.emit("timeline", { channel: chan.id, timeline: snapshotOf(chan, user, this.#signedOut, this.order) });
      this.onChange?.(chan);
      this.#labels?.check(chan);
    }
    const changed = [...(key === "rows" ? this.#dirty : this.channels.values())];
    this.#dirty.clear();
    this.emit(
      key,
      changed.flatMap(({ info, moved }): Row[] => (info ? [[info, moved]] : [])),
    );
    this.#activity.update(() => [...this.channels.values()].filter(({ moved }) => moved).sort(byActivity));
  }
}

const byActivity = (a: Chan, b: Chan): number => b.moved - a.moved;
