/**
 * A Throng server in memory, for tests that need faults at a certain frame. It speaks the real frames; tests against a
 * real server are in real.test.ts.
 */

import { createHash } from "node:crypto";
import type { ChannelInfo } from "../../src/api.js";
import { isThreadOnly, numberIn } from "../../src/engine/changes.js";
import type { Wired } from "../../src/engine/timeline.js";
import { decodeText, Reader, varints, Writer } from "../../src/wire/bytes.js";
import { RuleNo } from "../../src/wire/codes.js";
import { decode, encode, type Fields, type Frame, type FrameName, numbered, split } from "../../src/wire/frames.js";
import { About, Attribute, Flag, Kind, Scope } from "../../src/wire/values.js";
import { Changes } from "./changes.js";
import { serveHosts } from "./hosts.js";

serveHosts();

const NIL = "0".repeat(32);
/** The body of `joined` and `left`. */
const membership = (user: string, member: number): Uint8Array =>
  Buffer.concat([Buffer.from(user, "hex"), Buffer.from([0, 0, 0, member])]);
const hash = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 32);
const isCounted = ({ kind, attributes }: Wired): boolean => kind === Kind.Message && !isThreadOnly(attributes);
const isShown = ({ kind, attributes }: Wired): boolean =>
  kind !== Kind.Edit && kind !== Kind.Reaction && !isThreadOnly(attributes);
export const userOf = (name: string): string => hash(name);

interface Channel {
  id: string;
  class: ChannelInfo["class"];
  /** By member number - 1; undefined after they left. */
  members: (string | undefined)[];
  events: Wired[];
  sends: Map<string, Wired>;
  /** The last event that each user has read. */
  read: Map<string, number>;
  /** Bits 1 to 4 of each user's `state`. */
  flags: Map<string, number>;
  changes: Changes;
  /** Numbers of the members who are typing. */
  typing: Set<number>;
  settings: ReadonlyMap<number, Uint8Array>;
}

type Stored = Pick<Wired, "kind" | "sender" | "body"> & Partial<Wired>;

export class FakeSession {
  user = "";
  device = "";
  readonly subscriptions = new Set<string>();
  watched: readonly string[] = [];
  /** What the client has sent. */
  readonly frames: Frame[] = [];
  closedWith: number | undefined;
  /** Frames above the rate. */
  debt = 0;
  chargedAt = 0;

  constructor(readonly socket: FakeSocket) {}

  send<N extends FrameName>(name: N, fields: Fields<N>): void {
    const bytes = encode(name, fields);
    setImmediate(() => this.socket.onmessage?.({ data: bytes.buffer }));
  }

  /** Sends bytes that may not even be a frame. */
  sendRaw(bytes: Uint8Array): void {
    setImmediate(() => this.socket.onmessage?.({ data: bytes.slice().buffer }));
  }

  /** The client sees that the connection is gone. */
  lose(code = 1006): void {
    this.socket.readyState = 3;
    setImmediate(() => this.socket.onclose?.({ code, reason: "" }));
  }
}

class FakeSocket {
  readyState = 0;
  bufferedAmount = 0;
  binaryType = "";
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: unknown }) => void) | null = null;
  onclose: ((event: { code: number; reason: string }) => void) | null = null;
  session: FakeSession;

  constructor(
    server: FakeServer,
    readonly url: string,
  ) {
    this.session = new FakeSession(this);
    setImmediate(() => {
      if (!server.isUp) return this.session.lose();
      this.readyState = 1;
      server.sessions.push(this.session);
      this.onopen?.();
    });
  }

  send(_: Uint8Array): void {}

  close(code: number): void {
    // As in browsers.
    if (code !== 1000 && !(code >= 3000 && code < 5000)) throw new RangeError(`close(${code})`);
    this.readyState = 3;
    this.session.closedWith = code;
    this.session.subscriptions.clear();
  }
}

export class FakeServer {
  isUp = true;
  /** False for a server of version 0.1. */
  hasHistory = true;
  /** Limits in WELCOME. A session that exceeds them is closed. */
  rate = 0;
  burst = 0;
  epoch = 1;
  /** Users who are online without a session. */
  readonly online = new Set<string>();
  readonly sessions: FakeSession[] = [];
  readonly channels = new Map<string, Channel>();
  /** Channels of each user in the order in which they moved. */
  private readonly inboxes = new Map<string, { channel: string; at: number }[]>();
  private moves = 0;
  private time = 1_700_000_000_000;
  /** Sees every frame first. Returning true means that the server ignores it. */
  intercept: (frame: Frame, session: FakeSession) => boolean | void = () => {};

  /** The class for the option `webSocket`. */
  get WebSocket(): typeof WebSocket {
    const server = this;
    return class extends FakeSocket {
      constructor(url: string) {
        super(server, url);
      }

      override send(bytes: Uint8Array): void {
        for (const payload of split(bytes, 2 ** 20)) {
          const frame = decode(payload)!;
          this.session.frames.push(frame);
          server.charge(this.session);
          if (!server.intercept(frame, this.session)) server.take(frame, this.session);
        }
      }
    } as unknown as typeof WebSocket;
  }

  private charge(session: FakeSession): void {
    if (!this.rate) return;
    const now = Date.now();
    session.debt = Math.max(session.debt - ((now - session.chargedAt) * this.rate) / 1000, 0) + 1;
    session.chargedAt = now;
    if (session.debt > this.burst + 2)
      session.send("CLOSE", { code: 42, rule: 3, retryAfterMs: 0, reason: "too fast" });
  }

  get session(): FakeSession {
    return this.sessions.at(-1)!;
  }

  direct(one: string, other: string): Channel {
    const users = [...new Set([userOf(one), userOf(other)])].sort();
    const id = `f${hash(users.join()).slice(1)}`;
    return this.channels.get(id) ?? this.make(id, "direct", users);
  }

  make(id: string, class_: ChannelInfo["class"], users: string[]): Channel {
    const channel: Channel = {
      id,
      class: class_,
      members: [],
      events: [],
      sends: new Map(),
      read: new Map(),
      flags: new Map(),
      changes: new Changes(),
      typing: new Set(),
      settings: new Map(),
    };
    this.channels.set(id, channel);
    for (const user of users) this.join(channel, user);
    return channel;
  }

  private join(channel: Channel, user: string): void {
    if (channel.members.includes(user)) return;
    const number = channel.members.push(user);
    const { seq } = this.store(channel, { kind: Kind.Joined, sender: 1, body: membership(user, number) });
    channel.read.set(user, seq);
  }

  /** Stores a message of a user. With `isSilent`, nothing is delivered: the push was dropped. */
  say(channel: Channel, name: string, text: string, isSilent = false): void {
    const sender = channel.members.indexOf(userOf(name)) + 1;
    this.store(channel, { kind: Kind.Message, sender, body: Buffer.from(text) }, isSilent);
  }

  /** Stores a reply that is only in its thread. */
  reply(channel: Channel, name: string, first: number, text: string, isSilent = false): void {
    const [sender, attributes] = [
      channel.members.indexOf(userOf(name)) + 1,
      new Map([[Attribute.Thread, varints(first)]]),
    ];
    this.store(channel, { kind: Kind.Message, sender, body: Buffer.from(text), attributes }, isSilent);
  }

  store(channel: Channel, event: Stored, isSilent = false): Wired {
    const wired: Wired = {
      seq: channel.events.length + 1,
      ts: this.time++,
      origin: undefined,
      attributes: new Map(),
      ...event,
    };
    channel.events.push(wired);
    channel.changes.take(wired);
    if (channel.typing.delete(wired.sender)) this.reportTyping(channel);
    for (const user of channel.members) {
      if (!user) continue;
      this.move(user, channel);
      for (const session of isSilent ? [] : this.sessions) {
        if (session.user !== user || session.socket.readyState !== 1) continue;
        const { id } = channel;
        if (session.subscriptions.has(id))
          session.send("DELIVER", { channel: id, ...this.seenBy(user, channel, wired) });
        else session.send("LAGGED", { all: false, channel: id, head: wired.seq });
      }
    }
    return wired;
  }

  private reportTyping({ id: channel, typing }: Channel): void {
    for (const session of this.sessions) {
      if (session.subscriptions.has(channel)) session.send("TYPING_UPDATE", { channel, members: [...typing].sort() });
    }
  }

  /** A user types in a channel. */
  type(channel: Channel, name: string): void {
    channel.typing.add(channel.members.indexOf(userOf(name)) + 1);
    this.reportTyping(channel);
  }

  /** Whether a user has a session. */
  private statusOf(user: string): "online" | "offline" {
    const isOpen = (session: FakeSession) => session.user === user && session.socket.readyState === 1;
    return this.online.has(user) || this.sessions.some(isOpen) ? "online" : "offline";
  }

  /** Reports a user's status to everyone who watches it. */
  reportPresence(user: string): void {
    const users = [{ user, status: this.statusOf(user), lastActiveAt: this.time }];
    for (const session of this.sessions) {
      if (session.watched.includes(user)) session.send("PRESENCE_UPDATE", { change: true, users });
    }
  }

  private move(user: string, { id }: Channel): void {
    const others = (this.inboxes.get(user) ?? []).filter((entry) => entry.channel !== id);
    this.inboxes.set(user, [...others, { channel: id, at: ++this.moves }]);
  }

  /** The rows of a user's inbox after this position. */
  private rows(user: string, after: number): Fields<"READ_UPDATE">[] {
    const entries = (this.inboxes.get(user) ?? []).filter(({ at }) => at > after);
    return entries.map(({ channel: id, at: userSeq }) => {
      const channel = this.channels.get(id)!;
      const { members, events, class: kind } = channel;
      const read = channel.read.get(user)!;
      const isOwn = (event: Wired) => isCounted(event) && event.seq > read && members[event.sender - 1] === user;
      const isMention = (event: Wired) =>
        event.seq > read &&
        members[event.sender - 1] !== user &&
        !isThreadOnly(event.attributes) &&
        event.attributes.get(Attribute.Mentions)?.some((member) => !member || members[member - 1] === user);
      return {
        channel: id,
        state: +!members.includes(user) | (channel.flags.get(user) ?? 0),
        class: kind,
        peer: kind === "direct" ? (members.find((other) => other !== user) ?? user) : undefined,
        head: events.length,
        messages: this.messages(channel),
        read,
        readMessages: this.messages(channel, read),
        own: events.filter(isOwn).length,
        mentions: events.filter(isMention).length,
        mutedUntil: 0,
        userSeq,
        replies: 0,
        replyMentions: 0,
      };
    });
  }

  private seenBy(user: string, channel: Channel, event: Wired): Wired {
    return { ...event, origin: channel.members[event.sender - 1] === user ? event.origin : undefined };
  }

  messages(channel: Channel, through = Infinity): number {
    return channel.events.filter((event) => isCounted(event) && event.seq <= through).length;
  }

  take(frame: Frame, session: FakeSession): void {
    const { user } = session;
    const refuse = (request: number, code: number) =>
      session.send("ERROR", { scope: Scope.Request, rule: RuleNo.GiveUp, request, code, retryAfterMs: 0, detail: "" });
    const found = "channel" in frame && frame.channel ? this.channels.get(frame.channel) : undefined;
    const mine = found?.members.includes(user) ? found : undefined;
    const state = (request: number, channel: Channel) => {
      const member = channel.members.indexOf(user) + 1;
      const { id, class: kind, events } = channel;
      session.send("CHANNEL", { request, channel: id, class: kind, head: events.length, member });
    };
    switch (frame.name) {
      case "AUTH": {
        const [name, device] = decodeText(frame.token).split(":");
        session.user = userOf(name!);
        session.device = device!.padStart(16, "0");
        return session.send("WELCOME", {
          version: 1,
          versionMax: 1,
          server: "fake",
          user: session.user,
          device: session.device,
          heartbeatMs: 5000,
          bodyMax: 65_536,
          frameMax: 69_632,
          inflightMax: 16,
          requestsMax: 64,
          subscriptionsMax: 1024,
          rate: this.rate,
          burst: this.burst,
          epoch: this.epoch,
          timeMs: this.time,
          ticket: new Uint8Array(),
        });
      }
      case "PING":
        return frame.wantsAnswer ? session.send("PONG", { nonce: frame.nonce }) : undefined;
      case "SYNC": {
        if (!frame.newest && frame.epoch !== this.epoch) {
          const [request, epoch] = [frame.request, this.epoch];
          return session.send("RESET", { about: About.Inbox, request, epoch, userSeq: 0 });
        }
        const rows = this.rows(user, frame.newest ? 0 : frame.after);
        const timeOf = ({ channel }: { channel: string }) => this.channels.get(channel)!.events.at(-1)!.ts;
        if (frame.newest) rows.sort((a, b) => timeOf(b) - timeOf(a));
        const entries = rows.slice(0, frame.limit);
        const cursor = frame.newest ? 0 : (entries.at(-1)?.userSeq ?? frame.after);
        return session.send("SYNCED", { request: frame.request, more: rows.length > frame.limit, cursor, entries });
      }
      case "READ": {
        if (!mine || frame.received || frame.seq <= mine.read.get(user)!) return;
        mine.read.set(user, Math.min(frame.seq, mine.events.length));
        mine.flags.set(user, (mine.flags.get(user) ?? 0) & ~4); // W-FLAG-3
        this.move(user, mine);
        const [row] = this.rows(user, this.moves - 1);
        for (const other of this.sessions) if (other.user === user) other.send("READ_UPDATE", row!);
        return;
      }
      case "FLAG": {
        if (!mine) return refuse(frame.request, 62);
        const [bit, mask] = frame.flag === Flag.Notify ? [8, 24] : frame.flag === Flag.Archived ? [2, 2] : [4, 4];
        mine.flags.set(user, ((mine.flags.get(user) ?? 0) & ~mask) | (frame.value * bit));
        this.move(user, mine);
        const [row] = this.rows(user, this.moves - 1);
        for (const other of this.sessions) if (other.user === user) other.send("READ_UPDATE", row!);
        return session.send("FLAGGED", { request: frame.request });
      }
      case "TYPING":
        if (!mine) return;
        if (frame.stopped) mine.typing.delete(mine.members.indexOf(user) + 1);
        else mine.typing.add(mine.members.indexOf(user) + 1);
        return this.reportTyping(mine);
      case "PRESENCE": {
        session.watched = frame.users;
        const users = frame.users.map((user) => ({ user, status: this.statusOf(user), lastActiveAt: this.time }));
        return session.send("PRESENCE_UPDATE", { change: false, request: frame.request, users });
      }
      case "OPEN": {
        const users = [...new Set([user, frame.peer])].sort();
        const id = `f${hash(users.join()).slice(1)}`;
        return state(frame.request, this.channels.get(id) ?? this.make(id, "direct", users));
      }
      case "CREATE":
        return state(frame.request, this.make(frame.channel, frame.class, [user, ...frame.members]));
      case "JOIN":
        if (!found || (!mine && found.class !== "open")) return refuse(frame.request, 62);
        this.join(found, frame.user === NIL ? user : frame.user);
        return state(frame.request, found);
      case "LEAVE": {
        if (!mine) return refuse(frame.request, 62);
        const leaver = frame.user === NIL ? user : frame.user;
        const at = mine.members.indexOf(leaver);
        this.store(mine, { kind: Kind.Left, sender: mine.members.indexOf(user) + 1, body: membership(leaver, at + 1) });
        mine.members[at] = undefined;
        return state(frame.request, mine);
      }
      case "SUBSCRIBE": {
        if (!mine) return refuse(frame.request, 62);
        const [request, channel, head] = [frame.request, mine.id, mine.events.length];
        if (frame.epoch !== this.epoch) {
          const reset = { about: About.Channel, request, channel, epoch: this.epoch, floor: 1, head };
          return session.send("RESET", reset);
        }
        session.subscriptions.add(channel);
        return session.send("SUBSCRIBED", {
          request,
          channel,
          head,
          messages: this.messages(mine),
          member: mine.members.indexOf(user) + 1,
        });
      }
      case "UNSUBSCRIBE":
        return void session.subscriptions.delete(frame.channel);
      case "FETCH": {
        if (!mine) return refuse(frame.request, 62);
        const range = mine.events.slice(frame.after, frame.after + frame.limit);
        const events = range.map((event) => mine.changes.current(this.seenBy(user, mine, event)));
        const changes = mine.changes.of(range, mine.members.indexOf(user) + 1);
        const { length: head } = mine.events;
        const first = events[0]?.seq ?? 0;
        const messages = this.messages(mine, first ? first - 1 : head);
        return session.send("PAGE", {
          request: frame.request,
          channel: mine.id,
          head,
          first,
          messages,
          events,
          changes,
        });
      }
      case "HISTORY": {
        if (!mine) return refuse(frame.request, 62);
        if (!this.hasHistory) return refuse(frame.request, 61);
        const { request, forward, position, limit } = frame;
        const { length: head } = mine.events;
        const end = forward ? Math.min(position, head) : Math.min(position ? position - 1 : head, head);
        const shown = (forward ? mine.events.slice(end) : mine.events.slice(0, end)).filter(isShown);
        const more = shown.length > limit;
        const range = forward ? shown.slice(0, limit) : shown.slice(-limit);
        const after = forward ? end : more ? range[0]!.seq - 1 : 0;
        return session.send("HISTORY_PAGE", {
          request,
          channel: mine.id,
          more,
          head,
          after,
          last: forward ? (more ? range.at(-1)!.seq : head) : end,
          messages: this.messages(mine, after),
          events: range.map((event) => mine.changes.current(this.seenBy(user, mine, event))),
          changes: mine.changes.of(range, mine.members.indexOf(user) + 1),
        });
      }
      case "LIST": {
        if (!mine) return refuse(frame.request, 62);
        const { request, first, before, limit } = frame;
        const isReply = ({ seq, attributes }: Wired) =>
          seq < (before || Infinity) && numberIn(attributes, Attribute.Thread) === first;
        const replies = first ? mine.events.filter(isReply).reverse() : [];
        const page = replies.slice(0, limit);
        return session.send("LISTED", {
          request,
          channel: mine.id,
          head: mine.events.length,
          more: replies.length > limit,
          events: page.map((event) => mine.changes.current(this.seenBy(user, mine, event))),
          changes: mine.changes.of(page, mine.members.indexOf(user) + 1),
        });
      }
      case "MEMBERS": {
        if (!mine) return refuse(frame.request, 62);
        const rows = mine.members.map((other, at) => {
          const role = at ? ("member" as const) : ("owner" as const);
          return { member: at + 1, user: other!, role, until: 0 };
        });
        const later = rows.filter(({ member, user }) => user && member > frame.after);
        const page = { more: later.length > frame.limit, members: later.slice(0, frame.limit) };
        return session.send("MEMBERS_PAGE", { request: frame.request, channel: mine.id, ...page });
      }
      case "DESCRIBE": {
        if (!mine) return refuse(frame.request, 62);
        const member = mine.members.indexOf(user) + 1;
        return session.send("SETTINGS", {
          request: frame.request,
          channel: mine.id,
          class: mine.class,
          head: mine.events.length,
          member,
          role: member === 1 ? "owner" : "member",
          until: 0,
          settings: mine.settings,
        });
      }
      case "CONFIGURE": {
        if (!mine) return refuse(frame.request, 62);
        mine.settings = new Map([...mine.settings, ...frame.settings]);
        const list = new Writer();
        numbered.write(list, frame.settings);
        const reader = new Reader(list.done());
        const body = reader.take(reader.varint()).slice();
        this.store(mine, { kind: Kind.Settings, sender: mine.members.indexOf(user) + 1, body });
        return state(frame.request, mine);
      }
      case "PUBLISH": {
        const { channel, clientMsgId, attributes, body, kind } = frame;
        if (!mine) return this.refuseSend(session, frame, 62, 3);
        const key = `${user}/${session.device}/${clientMsgId}`;
        const earlier = mine.sends.get(key);
        const isOther = earlier?.body.length && `${earlier.body}` !== `${body}`;
        if (isOther) return this.refuseSend(session, frame, 63, 3);
        const origin = { device: session.device, clientMsgId };
        const sender = mine.members.indexOf(user) + 1;
        const refusal = !earlier && mine.changes.refusal({ kind, sender, body, attributes }, mine.events);
        if (refusal) return this.refuseSend(session, frame, refusal, 3);
        const event = earlier ?? this.store(mine, { kind, sender, body: body.slice(), attributes, origin });
        mine.sends.set(key, event);
        return session.send("ACK", { duplicate: !!earlier, channel, clientMsgId, seq: event.seq, ts: event.ts });
      }
    }
  }

  refuseSend(session: FakeSession, { channel, clientMsgId }: Fields<"PUBLISH">, code: number, rule: number): void {
    session.send("ERROR", { scope: Scope.Send, rule, channel, clientMsgId, code, retryAfterMs: 0, detail: "" });
  }
}
