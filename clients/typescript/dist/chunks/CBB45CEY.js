import {
  Outbox,
  Rounds,
  isOpen,
  shown
} from "./LJUCF2SM.js";
import {
  ADAPTERS,
  Connection
} from "./KFJASE7Y.js";
import {
  Requests
} from "./TUE4H4YI.js";
import {
  Timeline,
  currentOf,
  eventOf,
  eventsOf,
  messagesIn
} from "./LST3DZGA.js";
import {
  apply,
  numberIn,
  numbersIn
} from "./I76RLGTL.js";
import {
  decode,
  split
} from "./OUJRLGCH.js";
import {
  EVERYONE,
  USER_BYTES,
  bitsOf,
  isEncrypted
} from "./NYGN4DTP.js";
import {
  checkChoice,
  checkNumber,
  checkType,
  demand
} from "./46XYUH5D.js";
import {
  httpAddressOf,
  request
} from "./773TFW2F.js";
import {
  ARRIVALS_MS,
  ARRIVAL_MS,
  DOWNLOAD_MS,
  EVENTS_MAX,
  EVENT_BYTES,
  FIRST_CHANNELS,
  FIRST_SCREEN_MS,
  FOREGROUND,
  GAP_MAX,
  HISTORY_BYTES,
  HISTORY_PAGE,
  MARK_NEXT_MS,
  MARK_REPEAT_MS,
  OUTCOMES_MAX,
  PAGE,
  PREVIEWS_MAX,
  RENUMBERED_MAX,
  RETRY_MS,
  SAVE_AGAIN_MS,
  SENDS_MAX,
  SLOTS_FOR_SENDS,
  SYNC_MS,
  TYPING_MS,
  TYPING_MS_MAX,
  WATCHED_MAX,
  WINDOW_MAX
} from "./P4MNVE7P.js";
import {
  MISCONFIGURED,
  closed,
  disowned,
  failure,
  mistake,
  refusal,
  thrown
} from "./JNFHIPCI.js";
import {
  Reader
} from "./ZEZED7CE.js";

// src/activity.ts
var PRESENCE = "presence";
function withStates(before, users) {
  const known = new Map(before);
  for (const { user, status, lastActiveAt } of users) {
    if (status !== "unknown") known.set(user, { isOnline: status === "online", lastActiveAt, asOf: Date.now() });
  }
  return known;
}
function tally(counts, key, change) {
  const count = (counts.get(key) ?? 0) + change;
  if (count) counts.set(key, count);
  else counts.delete(key);
}
var Activity = class {
  #host;
  /** Number of screens that show who is online, by the key that they watch. */
  #watchers = /* @__PURE__ */ new Map();
  #known = /* @__PURE__ */ new Map();
  /** The fields of PRESENCE. All requests share them, so that a repeated one cannot restore an earlier choice. */
  #wanted = {};
  /** Whether the flag was ever set by a call. AUTH may have been in flight then, so each session gets it again. */
  #isSwitched = false;
  /** What the last PRESENCE contained, and the session that has it. */
  #asked = "";
  #session;
  /** When the server last learned that the user is typing. Missing: not since the last message. */
  #typedAt = /* @__PURE__ */ new Map();
  /** Until nobody is typing any more. */
  #timers = /* @__PURE__ */ new Map();
  constructor(host) {
    this.#host = host;
  }
  /** More or fewer screens show who is online. */
  watch(key, change) {
    tally(this.#watchers, key, change);
    this.#host.emit("presence", this.#known);
  }
  setInvisible(isInvisible) {
    this.#host.connection.invisible = isInvisible;
    this.#isSwitched = true;
  }
  /** Chosen people, then those at the top of the list. The server shows only those who have accepted their channel. */
  #watched(listed) {
    if (!this.#watchers.size) return [];
    const accepted = listed().filter(({ mark }) => mark?.userSeq && !(mark.state & 128 /* Awaited */));
    const peers = accepted.flatMap(({ peer }) => peer ?? []);
    const chosen = new Set([...this.#watchers.keys()].flatMap((key) => key.split(",").slice(1)));
    const recent = this.#watchers.has(PRESENCE) ? peers : [];
    return [.../* @__PURE__ */ new Set([...peers.filter((peer) => chosen.has(peer)), ...recent])].slice(0, WATCHED_MAX);
  }
  /** Sends the watch list and the flag `invisible` if the session does not have them. */
  update(listed) {
    const { welcome: session, invisible: isInvisible } = this.#host.connection;
    if (isInvisible !== this.#wanted.invisible) this.#host.emit("invisible", this.#wanted.invisible = isInvisible);
    if (!session) return;
    const users = this.#watched(listed);
    const asked = [...users].sort().join() + (this.#isSwitched ? isInvisible : "");
    if (asked === (session === this.#session ? this.#asked : "")) return;
    this.#asked = asked;
    this.#session = session;
    const fields = Object.assign(this.#wanted, { invisible: isInvisible, users });
    this.#host.ask("PRESENCE", fields, false).then((answer) => this.#learn(answer), () => {
    });
  }
  /** Takes what the server reports without a request. Returns false for other frames. */
  take(frame) {
    if (frame.name === "TYPING_UPDATE") this.#type(this.#host.channel(frame.channel), frame.members);
    else if (frame.name === "SEEN_BY") this.#see(this.#host.channel(frame.channel), frame.marks);
    else if (frame.name === "PRESENCE_UPDATE" && frame.change) this.#learn(frame);
    else return false;
    return true;
  }
  #learn({ users }) {
    this.#host.emit("presence", this.#known = withStates(this.#known, users));
  }
  #type(chan, members) {
    chan.typing = members;
    clearTimeout(this.#timers.get(chan));
    if (members.length) this.#timers.set(chan, setTimeout(() => this.#type(chan, []), TYPING_MS_MAX));
    this.#host.load(chan);
  }
  #see(chan, marks) {
    const seen = chan.seen ??= /* @__PURE__ */ new Map();
    for (const { member, read, received } of marks) {
      const [before, arrived] = seen.get(member) ?? [0, 0];
      seen.set(member, [Math.max(read, before), Math.max(received, arrived)]);
    }
    const touch = () => this.#host.touch(chan);
    if (marks.some(({ member }) => !chan.names.has(member))) this.#host.members(chan.id).then(touch, () => {
    });
    touch();
  }
  /** The user is typing, or has discarded the text. */
  typing(chan, isTyping) {
    const now = Date.now();
    const before = this.#typedAt.get(chan);
    if (isTyping ? now - (before ?? 0) < TYPING_MS : !before) return;
    if (isTyping) this.#typedAt.set(chan, now);
    else this.#typedAt.delete(chan);
    this.#host.connection.send("TYPING", { channel: chan.id, stopped: !isTyping });
  }
  /** The user has sent a message, which ends the typing for the server as well. */
  sent(chan) {
    this.#typedAt.delete(chan);
  }
  close() {
    for (const timer of this.#timers.values()) clearTimeout(timer);
  }
};

// src/flags.ts
var NOTIFY = ["all", "mentions", "none", "every"];
var FLAGS = ["notify", "mutedUntil", "isArchived", "isMarkedUnread"];
var flagsOf = ({ state, mutedUntil }) => ({
  notify: NOTIFY[bitsOf(state, 24 /* Notify */)],
  mutedUntil,
  isArchived: !!(state & 2 /* Archived */),
  isMarkedUnread: !!(state & 4 /* Unread */),
  isLarge: !!(state & 32 /* Large */),
  isRequest: !!(state & 64 /* Request */),
  isAwaited: !!(state & 128 /* Awaited */)
});
var flagChanges = (changes) => Object.entries(checkType(changes, "flags", "object")).map(([name, value]) => {
  const flag = FLAGS.indexOf(checkChoice(name, "flag", FLAGS)) + 1 /* Notify */;
  if (flag === 1 /* Notify */) value = NOTIFY.indexOf(checkChoice(value, name, NOTIFY));
  return { flag, value: flag > 2 /* MutedUntil */ ? +checkType(value, name, "boolean") : checkNumber(value, name) };
});

// src/marks.ts
var markOf = (chan) => chan.mark ??= { seq: 0, messages: 0, shown: 0, unread: 0, mentions: 0, counted: 0, userSeq: 0, state: 0, mutedUntil: 0 };
function unreadIn(chan, user) {
  const { seq: read, unread, mentions, counted, replies: unreadReplies = 0, replyMentions = 0 } = markOf(chan);
  const others = chan.line.events.filter(({ seq, own, threadOnly }) => !own && !threadOnly && seq > counted);
  const isUser = (member) => member === EVERYONE || chan.names.get(member) === user;
  const mentioning = others.filter(({ attributes }) => numbersIn(attributes, 4 /* Mentions */).some(isUser));
  const { size } = new Set(mentioning.map(({ seq, attributes }) => numberIn(attributes, 1 /* Target */) ?? seq));
  return { read, unread: unread + messagesIn(others), mentions: mentions + size, unreadReplies, replyMentions };
}
function countLoaded(chan, user) {
  const { unread, mentions } = unreadIn(chan, user);
  Object.assign(markOf(chan), { unread, mentions, counted: Math.max(markOf(chan).counted, chan.line.cursor) });
}
function countThrough(line, seq) {
  if (seq >= line.counted) return [line.counted, line.count];
  const through = line.events.filter((event) => event.seq <= seq);
  return [through.at(-1)?.seq ?? 0, line.messages - messagesIn(line.events.slice(through.length))];
}
function updateMark(mark, row) {
  const { userSeq, read, readMessages, head, messages, own, mentions, state, mutedUntil, replies, replyMentions } = row;
  if (userSeq < mark.userSeq) return;
  Object.assign(mark, { shown: read, state, mutedUntil, replies, replyMentions });
  if (read < mark.seq) return;
  const unread = Math.max(messages - readMessages - own, 0);
  Object.assign(mark, { userSeq, seq: read, messages: readMessages, unread, mentions, counted: Math.max(head, read) });
}
var Marks = class {
  /** When READ was sent for a channel, with which event, and the pause before the same one again. */
  #sent = /* @__PURE__ */ new Map();
  /** Channels in which something has arrived, and when to report it, the earliest first. */
  #arrivals = /* @__PURE__ */ new Map();
  #lastArrival = 0;
  /** An event has arrived. */
  arrived(chan) {
    if (this.#arrivals.has(chan)) return;
    this.#lastArrival = Math.max(this.#lastArrival + ARRIVALS_MS, Date.now() + ARRIVAL_MS);
    this.#arrivals.set(chan, this.#lastArrival);
  }
  /** The channel may have a mark that the server has not shown. */
  add(chan) {
    if (!this.#sent.has(chan)) this.#sent.set(chan, [0, 0, 0]);
  }
  /** Sends the marks that are due, while the connection allows more than `reserve` frames. Returns when to call this again. */
  transmit(now, connection, reserve) {
    let next = Infinity;
    for (const [chan, [at, before, pause]] of this.#sent) {
      const { seq, messages, shown: shown2 } = markOf(chan);
      const isNew = seq > before;
      let due = at + (isNew ? MARK_NEXT_MS : pause);
      if (due <= now && connection.allowance > reserve) {
        this.#sent.delete(chan);
        if (seq <= shown2) continue;
        connection.send("READ", { received: false, channel: chan.id, seq, messages });
        const wait = isNew ? MARK_REPEAT_MS : 2 * pause;
        this.#sent.set(chan, [now, seq, wait]);
        due = now + wait;
      }
      next = Math.min(next, due);
    }
    for (const [chan, due] of this.#arrivals) {
      if (due > now || connection.allowance <= reserve) return Math.min(next, due);
      this.#arrivals.delete(chan);
      const seq = chan.line.cursor;
      if (seq > markOf(chan).seq || markOf(chan).replies) connection.send("READ", { received: true, channel: chan.id, seq, messages: 0 });
    }
    return next;
  }
};

// src/channel.ts
var newChannel = (id) => ({
  id,
  class: "open",
  moved: 0,
  names: /* @__PURE__ */ new Map(),
  line: new Timeline(),
  outbox: new Outbox(),
  watchers: 0,
  isLive: false,
  loading: new Rounds(),
  typing: []
});
function nameSenders({ line, names }, user) {
  line.events = line.events.map((event) => {
    const sender = names.get(event.from);
    return sender === event.sender ? event : { ...event, sender, own: event.own || sender === user };
  });
}
function infoOf(chan, user) {
  const { id, class: kind, peer, line: { head, count: messages, last }, outbox: { unsent } } = chan;
  return { id, class: kind, peer, head, messages, unsent, last, ...unreadIn(chan, user), ...flagsOf(markOf(chan)) };
}
function snapshotOf({ line, outbox, isLive, names, typing, seen, audience }, user) {
  const sends = outbox.sends.filter(({ hidden }) => !hidden);
  const readers = /* @__PURE__ */ new Map();
  const receivers = /* @__PURE__ */ new Map();
  for (const [member, [read, received]] of seen ?? []) {
    const name = names.get(member);
    if (!name || name === user) continue;
    readers.set(name, read);
    receivers.set(name, received);
  }
  return {
    // Changes show before the server has them.
    events: sends.filter(({ type }) => type !== 0 /* Message */).reduce(apply, line.events),
    pending: sends.filter(({ type }) => type === 0 /* Message */).map(shown),
    hasOlder: line.hasOlder,
    loading: !isLive || line.cursor < line.head,
    typing: typing.flatMap((member) => names.get(member) ?? []).filter((name) => name !== user),
    readers,
    receivers,
    audience
  };
}

// src/first-screen.ts
var FirstScreen = class {
  /** The newest token of the connection. */
  token = "";
  #engine;
  #url;
  /** The epoch and the position in the inbox up to which the newest channels are known. */
  #epoch;
  #ahead = 0;
  /** The next position in the list below them. */
  #place = 0;
  #timer;
  constructor(engine, url) {
    this.#engine = engine;
    this.#url = url;
  }
  /** Loads it over HTTP for a new device, before the first page of its list. */
  async begin() {
    if (!this.#engine.inbox.isSynced) await this.#fetch();
  }
  /** Loads it for a long list, unless the newest channels are known at least up to `cursor`. */
  async load(cursor) {
    const engine = this.#engine;
    const isNew = !engine.inbox.isSynced;
    if (!this.#isKnown(cursor) && (isNew || !await this.#fetch())) return this.#ask();
    if (isNew) engine.announce();
  }
  /** Loads it over HTTP. Returns false if that has failed. */
  async #fetch() {
    const end = new AbortController();
    const screen = await this.#within(DOWNLOAD_MS, this.#download(end.signal).catch(() => {
    }));
    end.abort();
    return !!screen && this.#show(screen);
  }
  async #download(signal) {
    const headers = { authorization: `Bearer ${this.token}` };
    const answer = await fetch(httpAddressOf("/v1/inbox/frames", this.#url), { headers, signal });
    const body = new Reader(new Uint8Array(await answer.arrayBuffer()));
    if (!answer.ok) return;
    return { epoch: body.varint(), frames: split(body.take(body.left), Infinity).map((part) => decode(part)) };
  }
  /** Waits for a task, but not for longer than this. */
  #within(ms, task) {
    const wait = new Promise((resolve) => this.#timer = setTimeout(resolve, ms));
    return Promise.race([task, wait]).finally(() => clearTimeout(this.#timer));
  }
  /** Returns false if the answer is of no use. */
  #show({ epoch, frames }) {
    const engine = this.#engine;
    const [first] = frames;
    if (first?.name !== "SYNCED" || epoch !== engine.epoch || engine.isClosed) return false;
    const channels = this.#list(first);
    for (const frame of frames) {
      if (frame?.name === "MEMBERS_PAGE") {
        for (const { member, user } of frame.members) engine.channel(frame.channel).names.set(member, user);
      } else if (frame?.name === "PAGE" && frame.first) {
        const chan = engine.channel(frame.channel);
        if (chan.line.cursor < frame.first - 1) chan.line.jump(frame.first - 1);
        if (chan.line.cursor === frame.first - 1) chan.line.messages = frame.messages;
        engine.add(chan, eventsOf(frame));
      }
    }
    for (const chan of channels) if (chan.moved) void engine.load(chan);
    return true;
  }
  /** Puts the newest channels into the list, and returns them from the top down. */
  #list({ entries }) {
    const engine = this.#engine;
    let place = 1;
    for (const { moved } of engine.channels.values()) place = Math.max(place, moved + 1);
    for (const row of [...entries].reverse()) engine.list(row);
    this.#epoch = engine.epoch;
    this.#ahead = Math.max(...entries.map(({ userSeq }) => userSeq));
    this.#place = place;
    return entries.map(({ channel }) => engine.channel(channel));
  }
  /** Loads it over the session. */
  async #ask() {
    const fields = { newest: true, after: 0, epoch: 0, limit: FIRST_CHANNELS };
    const answer = await this.#engine.ask("SYNC", fields, false).catch(() => {
    });
    if (answer?.name !== "SYNCED") return;
    const channels = this.#list(answer);
    this.#engine.announce();
    await this.#within(FIRST_SCREEN_MS, this.#fill(channels));
  }
  /** Loads the last events, then history from the top down, as much as fits if all messages are as long as the last. */
  async #fill(channels) {
    await Promise.all(channels.map((chan) => this.#engine.load(chan)));
    let room = HISTORY_BYTES;
    try {
      for (const { id, line } of channels) {
        room -= PAGE * ((line.last?.body.length ?? 0) + EVENT_BYTES);
        if (room < 0) return;
        await this.#engine.older(id);
      }
    } catch {
    }
  }
  /** Moves a channel below the newest ones, if the inbox has put it to the top of the list with an older row. */
  place(chan, before, userSeq) {
    if (this.#isKnown(userSeq)) chan.moved = Math.max(before, this.#place++);
  }
  #isKnown(userSeq) {
    return this.#epoch === this.#engine.epoch && userSeq <= this.#ahead;
  }
  close() {
    clearTimeout(this.#timer);
  }
};

// src/loader.ts
async function allMembers(load) {
  const found = [];
  for (let more = true; more; ) {
    const page = await load(found.at(-1)?.member ?? 0);
    found.push(...page.members);
    more = page.more && page.members.length > 0;
  }
  return found;
}
var Loader = class {
  #host;
  constructor(host) {
    this.#host = host;
  }
  /** Loads until nothing is missing. Calls during a run make it check again. */
  async run(chan) {
    if (!this.#host.epoch) return;
    await chan.loading.run(async () => {
      try {
        while (await this.#step(chan)) ;
      } catch (error) {
        if (error.code === "not_found") this.#host.remove(chan);
      }
      this.#host.touch(chan);
    });
  }
  /** Makes the next request. Returns false if nothing is missing. */
  async #step(chan) {
    const host = this.#host;
    const { id: channel, line } = chan;
    const isShown = chan.watchers > 0;
    if (isShown && !chan.isLive) {
      const answer = await host.ask("SUBSCRIBE", { digests: !!host.summaries, channel, after: line.cursor, epoch: host.epoch }, false);
      if (answer.name === "RESET") return this.#reset(chan, answer);
      chan.isLive = true;
      if (!chan.watchers) host.unsubscribe(chan);
      line.raise(answer.head, answer.messages);
      if (line.cursor === answer.head) line.messages = answer.messages;
      return true;
    }
    const isBare = isShown && line.events.length < PAGE / 2 && line.hasOlder;
    if (isBare && line.events.length && line.before >= line.head - PAGE && await this.older(chan, line.head)) return true;
    const after = line.cursor;
    if (after < line.head) {
      if (line.head - after > (isShown && !isBare ? GAP_MAX : PAGE) || !line.events.length) {
        line.jump(Math.max(line.head - (isShown ? PAGE : 1), line.floor - 1));
      }
      return this.#gap(chan);
    }
    if ((isShown ? line.events.length < PAGE / 2 : !line.last) && line.hasOlder) return this.older(chan, line.before, chan);
    return this.#name(chan, line.events, chan);
  }
  async #gap(chan) {
    const { line } = chan;
    const after = line.cursor;
    const page = await this.#fetch(chan, after, Math.min(line.head - after, 200), chan);
    if (page.name === "RESET") return this.#reset(chan, page);
    if (page.first === line.cursor + 1) line.messages ??= page.messages;
    this.#host.add(chan, eventsOf(page));
    if (line.cursor > after) return true;
    line.head = Math.max(page.head, after);
    return line.head === after;
  }
  #fetch({ id: channel, line }, after, limit, expires) {
    const { epoch } = this.#host;
    const fields = { channel, after, epoch, limit, freshness: 1 /* AtLeast */, atLeast: line.head, current: true };
    return this.#host.ask("FETCH", fields, expires);
  }
  /** Starts over in a new epoch, or where the history begins (W-RST-2). */
  #reset(chan, { epoch, floor, head }) {
    this.#host.enter(epoch);
    const { line } = chan;
    chan.isLive = false;
    line.floor = floor;
    if (line.cursor < floor - 1) {
      line.head = head;
      line.jump(Math.max(head - PAGE, floor - 1));
    }
    return true;
  }
  /**
   * Loads a page of older events, which may reach into the loaded ones up to `end`. Returns whether there are more. Calls
   * during a call get the same answer.
   */
  older(chan, end = chan.line.before, expires = true) {
    chan.older ??= this.#older(chan, end, expires).finally(() => chan.older = void 0);
    return chan.older;
  }
  async #older(chan, end, expires) {
    const { line } = chan;
    const { before } = line;
    if (!line.hasOlder) return false;
    const events = [];
    const first = Math.max(end - PAGE, line.floor - 1);
    for (let after = first; after < before || !events.length; after = events.at(-1).seq) {
      const page = await this.#fetch(chan, after, end - after, expires);
      if (page.name === "RESET") return this.#reset(chan, page);
      if (!page.first) return false;
      events.push(...eventsOf(page));
    }
    if (chan.line === line && line.before === before) {
      line.events = [...events.filter(({ seq }) => seq <= before), ...line.events];
      this.#host.add(chan, events);
    }
    this.#host.touch(chan);
    void this.run(chan);
    return line.hasOlder;
  }
  /** Pinned messages, a thread or the events since a time, as they are now, and whether there are more. */
  async list(chan, selection) {
    const page = await this.#host.ask("LIST", { channel: chan.id, limit: PAGE, ...selection });
    return { more: page.more, events: await this.#withSenders(chan, currentOf(page.events, page)) };
  }
  /** Events after this one. The timeline does not change. */
  async history(chan, after, limit = HISTORY_PAGE) {
    const fields = { channel: chan.id, after, epoch: this.#host.epoch, limit, current: true };
    const page = await this.#host.ask("FETCH", { ...fields, freshness: 2 /* Linearizable */ });
    if (page.name !== "RESET") {
      let count = page.messages;
      return this.#withSenders(chan, eventsOf(page).map((event) => ({ ...event, count: count += messagesIn([event]) })));
    }
    return after < page.floor - 1 ? this.history(chan, page.floor - 1, limit) : [];
  }
  async #withSenders(chan, events) {
    while (await this.#name(chan, events).catch(() => {
    })) ;
    return events.map((event) => ({ ...event, sender: chan.names.get(event.from) }));
  }
  /** Looks up a page of senders who are not known, even if they have left. Returns false if all are known. */
  async #name(chan, events, expires = false) {
    const { names } = chan;
    const missing = [...events.map(({ from }) => from), ...chan.typing].filter((from) => !names.has(from));
    if (!missing.length) return false;
    const before = Math.min(...missing) - 1;
    await this.#page(chan, before, 2 /* All */, expires, Math.min(Math.max(...missing) - before, 200));
    names.set(before + 1, names.get(before + 1));
    return true;
  }
  members(chan) {
    return allMembers((after) => this.#page(chan, after, 0 /* Present */, true));
  }
  /** Asks for members with higher numbers, and remembers them. */
  async #page({ id: channel, names }, after, list, expires, limit = 200) {
    const page = await this.#host.ask("MEMBERS", { list, channel, after, limit }, expires);
    for (const { member, user } of page.members) names.set(member, user);
    return page;
  }
};

// src/sender.ts
var keyOf = ({ key }) => `s/${key}`;
var Sender = class {
  #host;
  /** Channels with messages in the outbox. */
  #channels = /* @__PURE__ */ new Set();
  /** Calls without an outcome, by the key of their message. A repeated call replaces the first one. */
  #calls = /* @__PURE__ */ new Map();
  constructor(host) {
    this.#host = host;
  }
  /** Number of sends without an answer. */
  get inFlight() {
    return [...this.#channels].flatMap(({ outbox }) => outbox.sends.filter(({ state }) => state === "sent")).length;
  }
  /** Puts a message into the outbox. The same key again returns the outcome of the same message. */
  async send(chan, key, type, body, attributes, time, isKept) {
    const { meta } = this.#host;
    const { sends } = chan.outbox;
    const known = meta.outcomes.find(([other]) => other === key);
    if (known) return known[1];
    if (sends.length >= SENDS_MAX) return { outcome: "rejected", error: failure("busy", "too many unsent messages") };
    if (isEncrypted(chan.id) && key[0] !== "!") return { outcome: "rejected", error: failure(MISCONFIGURED, "pass encryption to connect()", "give up") };
    if (!sends.some((send) => send.key === key)) {
      const { id: channel } = chan;
      const send = {
        key,
        channel,
        id: 0,
        time,
        type,
        body,
        attributes,
        state: "new",
        tried: false,
        hidden: false,
        isKept
      };
      this.enqueue(chan, send);
      void this.#persist([send]);
    }
    return new Promise((resolve) => {
      this.#calls.set(key, resolve);
      this.#host.pump();
    });
  }
  /** Puts a message into the outbox, after all earlier ones. */
  enqueue(chan, send) {
    chan.outbox.sends.push(send);
    this.#channels.add(chan);
    this.#host.touch(chan);
  }
  /**
   * Numbers new sends and puts them on disk before their first attempt (W-PUB-1). Without a session, they stay `new` and
   * get other numbers later: the counter may be too low, and the store shows that there was no attempt.
   */
  async #persist(sends) {
    const { meta, connection, store } = this.#host;
    const state = connection.welcome ? "saving" : "new";
    for (const send of sends) Object.assign(send, { id: meta.next++, state, isKept: send.isKept || state === "new" });
    const records = sends.map((send) => [keyOf(send), send]);
    const isRefused = async (entries) => store?.write(entries).then(() => false, () => true);
    while (await isRefused([...records, ["meta", meta]]) && state !== "new") {
      if (!await isRefused(records.map(([key]) => [key, void 0])) || !sends.some(({ isKept }) => isKept)) break;
      await isRefused(records);
      await new Promise((resolve) => setTimeout(resolve, SAVE_AGAIN_MS));
      if (this.#host.isClosed) return;
    }
    if (state === "new") return;
    for (const send of sends) send.state = "ready";
    this.#host.pump();
  }
  /** Makes everything without an answer due again, on a new session. */
  repeat() {
    const sends = [...this.#channels].flatMap(({ outbox }) => outbox.repeat());
    void this.#persist(sends.filter(({ state }) => state === "new"));
  }
  /** Gives up what an earlier device with this store may have sent. A channel would store it again for the new one. */
  disown() {
    const error = disowned();
    for (const chan of this.#channels) {
      for (const send of chan.outbox.repeat().filter((send2) => send2.tried && isOpen(send2))) {
        this.#finish(chan, send, { outcome: "unknown", error: send.error = error });
        this.#host.store?.change(keyOf(send), send);
      }
    }
  }
  /** Sends what is due, at most `slots` messages. Returns when to call this again. */
  transmit(now, slots) {
    const { connection } = this.#host;
    const { bodyMax, inflightMax } = connection.welcome;
    let next = Infinity;
    for (const chan of this.#channels) {
      const { id: channel, outbox } = chan;
      const moved = outbox.requeue();
      if (moved) void this.#persist(moved);
      const window = Math.min(inflightMax, WINDOW_MAX);
      for (const publish of outbox.transmit(now, window, Math.min(slots, connection.allowance))) {
        slots--;
        if (connection.send("PUBLISH", { ...publish, channel })) continue;
        const { clientMsgId } = publish;
        const detail = `more than ${bodyMax} bytes`;
        this.refused(chan, { clientMsgId, code: 60 /* BODY_TOO_LARGE */, rule: 3 /* GiveUp */, retryAfterMs: 0, detail });
      }
      this.#hideLoaded(chan);
      next = Math.min(next, outbox.wakeAt);
      if (!outbox.sends.length) this.#channels.delete(chan);
    }
    return next;
  }
  /** Takes an ERROR. */
  refused(chan, frame) {
    const send = chan.outbox.find(frame.clientMsgId);
    if (!send || !isOpen(send)) return;
    if (frame.rule !== 3 /* GiveUp */) return chan.outbox.refused(send, frame.code, frame.retryAfterMs);
    const isForgotten = frame.code === 64 /* UNKNOWN_OUTCOME */;
    const isPassed = isForgotten && !send.tried;
    const isLost = isPassed && !this.#host.connection.isPolling;
    if (isPassed && this.#renumber(chan, send, isLost)) return;
    send.error = isPassed ? failure(MISCONFIGURED, "another program sends as this device", "give up") : refusal(frame);
    this.#finish(chan, send, { outcome: isForgotten && !isLost ? "unknown" : "rejected", error: send.error });
    if (send.type !== 0 /* Message */) this.discard(chan, send.key);
    else this.#host.store?.change(keyOf(send), send);
  }
  /** Takes further ids from the server's clock. Returns true if it sends the message again, which it does if it is lost. */
  #renumber({ outbox }, send, isLost) {
    const { meta, clockOffset } = this.#host;
    const times = send.renumbered = (send.renumbered ?? 0) + 1;
    if (times > RENUMBERED_MAX) return false;
    meta.next = Math.max(meta.next, Math.floor((Date.now() + clockOffset + 2 ** times * Math.random()) * 1e3));
    if (!isLost) return false;
    send.state = "ready";
    outbox.isPassed = true;
    return true;
  }
  /** A send was stored, by its ACK or by the event itself. Returns the key of the message, if it is in the outbox. */
  stored(chan, id, seq, time, device) {
    const send = chan.outbox.find(id, device);
    if (!send) return void 0;
    if (send.state !== "stored") {
      send.seq = seq;
      this.#finish(chan, send, { outcome: "stored", seq, time });
      this.#host.store?.change(keyOf(send), void 0);
    }
    this.#hideLoaded(chan);
    return send.key;
  }
  #finish(chan, send, outcome) {
    const { meta, store } = this.#host;
    meta.outcomes = [...meta.outcomes.slice(1 - OUTCOMES_MAX), [send.key, outcome]];
    store?.change("meta", meta);
    chan.outbox.finish(send, outcome.outcome);
    this.#calls.get(send.key)?.(outcome);
    this.#calls.delete(send.key);
    this.#host.touch(chan);
  }
  /** Removes a message that was not stored. */
  discard(chan, key) {
    const send = chan.outbox.sends.find((other) => other.key === key && other.error);
    if (!send) return;
    this.#hide(chan, send);
    this.#host.store?.change(keyOf(send), void 0);
  }
  /** Hides the stored messages whose events are in the timeline or before it. Without a screen, none waits for its event. */
  #hideLoaded(chan) {
    const through = chan.watchers ? chan.line.cursor : Infinity;
    for (const send of chan.outbox.sends) if (!send.hidden && send.seq <= through) this.#hide(chan, send);
  }
  #hide(chan, send) {
    send.hidden = true;
    chan.outbox.tidy();
    this.#host.touch(chan);
  }
  /** Ends all calls. The next session still sends their messages, or the next start those that are in a store. */
  fail(error) {
    for (const resolve of this.#calls.values()) resolve({ outcome: "unknown", error });
    this.#calls.clear();
  }
};

// src/setup.ts
function checkOptions(options) {
  const { url, token, store, transports, webSocket = globalThis.WebSocket } = checkType(options, "options", "object");
  httpAddressOf("", url);
  if (typeof token !== "function") throw mistake("token must be a function, such as accounts.token");
  checkStore(store);
  const names = ADAPTERS.map(({ name }) => name);
  demand(transports, "transports", !transports || names.some((name) => transports.includes?.(name)), `an array of ${names}`);
  if (!webSocket && !("transports" in options)) {
    throw mistake('there is no WebSocket; use Node.js 22, or pass the class of "ws" as webSocket');
  }
}
function checkStore(store) {
  if (store && store.kind !== "throng-store") throw mistake("await fileStore() or createStore() for the option store");
}
var diagnose = (url) => request(url, "GET", "/v1/me").catch(({ code, message }) => {
  const reason = message.slice(code.length + 2);
  return code === MISCONFIGURED ? { reason, isMisconfigured: true } : code === "offline" ? { reason } : void 0;
});

// src/engine.ts
var NIL = "0".repeat(32);
var Engine = class {
  /** Since when the server owes an answer and has not given any; 0 if it owes none. */
  owedSince = 0;
  #requests = new Requests();
  #loader = new Loader(this);
  #marks = new Marks();
  #activity = new Activity(this);
  #firstScreen;
  sender = new Sender(this);
  channels = /* @__PURE__ */ new Map();
  /** Channels whose snapshots are out of date. */
  #dirty = /* @__PURE__ */ new Set();
  /** Channels that the inbox has changed since it was last read to its end. */
  #synced = /* @__PURE__ */ new Set();
  meta = { next: 0, outcomes: [] };
  inbox = { cursor: 0, epoch: 0, isSynced: false };
  /** The records of a bot, by their keys without the prefix. */
  botRecords = /* @__PURE__ */ new Map();
  /** The server's clock minus this device's. */
  clockOffset = 0;
  /** Checks the setup after a failed attempt. Undefined once there was a session. */
  #diagnose;
  /** Why there has been no session since the last one. */
  #reason = "";
  /** The mistake that was printed last. */
  #mistake = "";
  /** The highest position in the list. */
  #moved = 0;
  #syncing = new Rounds();
  isClosed = false;
  #wakeTimer;
  #syncTimer;
  constructor(options, store, emit) {
    this.store = store;
    this.emit = emit;
    this.summaries = options.summaries;
    this.#firstScreen = new FirstScreen(this, options.url);
    this.#diagnose = () => diagnose(options.url);
    const token = async (asked) => this.#firstScreen.token = await options.token(asked);
    this.connection = new Connection({ ...options, token }, this);
    this.loaded = this.#start();
  }
  /** Continues from the store, then connects. */
  async #start() {
    const restore = await this.store?.load().catch(() => {
    });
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
  async close(ownsStore = true) {
    this.isClosed = true;
    this.#activity.close();
    this.#firstScreen.close();
    this.connection.close();
    clearTimeout(this.#syncTimer);
    await this.store?.close(ownsStore);
  }
  /** Makes a call when the store is loaded. */
  async call(name, args) {
    if (this.isClosed) throw closed();
    await this.loaded;
    return this[name](...args);
  }
  // Calls
  async open(peer) {
    for (const chan of this.channels.values()) if (chan.moved && chan.peer === peer && !isEncrypted(chan.id)) return chan.id;
    return this.entered(await this.ask("OPEN", { encrypted: false, peer }), peer);
  }
  async create(channel, members, kind) {
    return this.entered(await this.ask("CREATE", { channel, members, class: kind }));
  }
  async join(channel, user = NIL) {
    const answer = await this.ask("JOIN", { channel, user });
    return user === NIL ? this.entered(answer) : channel;
  }
  async leave(channel, user = NIL) {
    await this.ask("LEAVE", { channel, user });
    if (user === NIL || user === this.meta.user) this.remove(this.channel(channel));
  }
  members(id) {
    const chan = this.channel(id);
    chan.members ??= this.#loader.members(chan).catch((error) => {
      chan.members = void 0;
      throw error;
    });
    return chan.members;
  }
  /** The member numbers of these users. Those who are not members are missing. */
  async numbersOf(id, users) {
    const { names } = this.channel(id);
    const found = () => [...names].flatMap(([member, name]) => users.includes(name) ? member : []);
    if (found().length < users.length) await this.members(id).catch(() => {
    });
    return found().sort((a, b) => a - b);
  }
  older(id) {
    return this.#loader.older(this.channel(id));
  }
  history(id, after, limit) {
    return this.#loader.history(this.channel(id), after, limit);
  }
  listed(id, query) {
    return this.#loader.list(this.channel(id), query);
  }
  /** `isKept`: the caller has put the send into the store. */
  send(id, key, type, body, attributes, time, isKept = false) {
    if (type === 0 /* Message */) this.#activity.sent(this.channel(id));
    return this.sender.send(this.channel(id), key, type, body, attributes, time, isKept);
  }
  /** Removes a message that was not stored. */
  discard(channel, key) {
    this.sender.discard(this.channel(channel), key);
  }
  typing(id, isTyping) {
    this.#activity.typing(this.channel(id), isTyping);
  }
  /** `count`: the number of messages through `seq`, which is needed for an event before the loaded ones. */
  markRead(id, seq = Infinity, count) {
    const chan = this.channel(id);
    const mark = markOf(chan);
    const isFar = count !== void 0 && seq <= chan.line.before;
    const [read, messages] = isFar ? [seq, count] : countThrough(chan.line, seq);
    if (read <= mark.seq) return;
    if (isFar) mark.unread = Math.max(mark.unread - messages + mark.messages, 0);
    Object.assign(mark, { seq: read, messages }, isFar || { unread: 0, mentions: 0, counted: read });
    this.#marks.add(chan);
    this.touch(chan);
    this.pump();
  }
  setInvisible(isInvisible) {
    this.#activity.setInvisible(isInvisible);
    this.flush();
  }
  /** More or fewer screens show a channel, or who is online. */
  watch(id, change) {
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
  reconnect() {
    this.connection.reconnect();
  }
  // For the connection
  state(state) {
    if (state.status !== "online" || this.inbox.isSynced) this.emit("state", state);
    if (state.status === "offline") void this.#explain(state);
    if (this.ending) this.pump();
  }
  /** The error for all calls, if the client does not connect again by itself. */
  get ending() {
    const { state } = this.connection;
    if (state.status === "signed-out") return thrown(failure("signed_out", state.reason, "reauthenticate"));
    return state.status === "closed" ? closed(state.reason) : void 0;
  }
  /** Replaces the reason for being offline by a better one. Attempts continue: a proxy may be wrong for a while. */
  async #explain(state) {
    this.#reason = state.reason;
    const found = await this.#diagnose?.();
    if (!found || this.connection.state !== state) return;
    this.#reason = found.reason;
    if (found.isMisconfigured && found.reason !== this.#mistake) console.error(`Throng: ${this.#mistake = found.reason}`);
    this.emit("state", { ...state, ...found });
  }
  /** Reports the state that {@link state} may have held back, because the list has its first channels. */
  announce() {
    this.flush();
    this.emit("state", this.connection.state);
  }
  welcome({ user, device, timeMs, epoch }) {
    for (const chan of this.channels.values()) this.#marks.add(chan);
    const meta = this.meta;
    if (meta.user && meta.user !== user) {
      return this.connection.close("the store belongs to another user; give each user a store");
    }
    if (!meta.user) this.emit("user", meta.user = user);
    if (meta.device && meta.device !== device) this.sender.disown();
    meta.device = device;
    this.clockOffset = timeMs - Date.now();
    this.#diagnose = void 0;
    this.#reason = "";
    meta.next = Math.max(meta.next, timeMs * 1e3 + 1);
    this.store?.change("meta", meta);
    this.#requests.repeat();
    this.owedSince = 0;
    this.sender.repeat();
    this.enter(epoch);
    this.flush();
    this.#catchUp();
    this.pump();
  }
  frame(frame) {
    if (this.#activity.take(frame)) return;
    if (frame.name === "SIGNALED") return this.emit("signal", frame);
    this.summaries?.(this, frame);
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
        if (chan.line.cursor < chan.line.head) this.load(chan);
        break;
      }
      case "LAGGED":
        if (frame.all) this.#catchUp();
        else {
          const chan = this.channel(frame.channel);
          if (!chan.isLive || frame.head > chan.line.cursor + PAGE) void this.#sync(chan.isLive);
          if (chan.isLive) this.#advance(chan, frame.head);
        }
        break;
      case "READ_UPDATE":
        this.list(frame);
        if (frame.replies) {
          const chan = this.channel(frame.channel);
          this.#marks.arrived(chan);
          this.load(chan);
        }
        break;
      case "ERROR":
        if (frame.rule === 2 /* Reauthenticate */ && frame.scope !== 0 /* Session */) {
          return this.connection.restart({ ...frame, reason: frame.detail });
        }
        if (frame.scope === 2 /* Send */) {
          this.owedSince = 0;
          this.sender.refused(this.channel(frame.channel), frame);
        } else this.#answered(frame);
        break;
      case "RESET":
        if (frame.about !== 2 /* Subscription */) this.#answered(frame);
        else {
          const chan = this.channel(frame.channel);
          chan.isLive = false;
          this.load(chan);
        }
        break;
      default:
        if ("request" in frame) this.#answered(frame);
    }
    this.pump();
  }
  #answered(frame) {
    if (this.#requests.take(frame)) this.owedSince = 0;
  }
  /** Sends everything that is due and has a slot (W-LIM-3), and sets the timer for the rest. */
  pump() {
    const { ending } = this;
    if (ending) {
      clearTimeout(this.#wakeTimer);
      this.#requests.fail(ending, this.isClosed);
      return this.sender.fail(ending);
    }
    const now = Date.now();
    const { connection } = this;
    const { welcome } = connection;
    let next = this.#requests.expire(now, this.#reason);
    if (welcome) {
      const slots = welcome.requestsMax - this.#requests.open - this.sender.inFlight;
      const quarter = welcome.burst / 4;
      const reserve = Math.min(FOREGROUND, quarter);
      const markAt = this.#marks.transmit(now, connection, reserve + quarter);
      const requestAt = this.#requests.transmit(now, connection, reserve, Math.min(slots - SLOTS_FOR_SENDS, connection.allowance - quarter));
      const sendAt = this.sender.transmit(now, slots);
      next = Math.min(next, Math.max(Math.min(markAt, requestAt, sendAt), now + RETRY_MS));
      this.owedSince = this.#requests.open + this.sender.inFlight ? this.owedSince || now : 0;
      if (this.owedSince) connection.expect();
    }
    clearTimeout(this.#wakeTimer);
    if (next < Infinity) this.#wakeTimer = setTimeout(() => this.pump(), next - now);
  }
  // Channels
  get epoch() {
    return this.inbox.epoch;
  }
  /** A new epoch follows a restore from backup, which may have shortened any history. */
  enter(epoch) {
    if (epoch === this.epoch) return;
    Object.assign(this.inbox, { epoch, cursor: 0 });
    for (const chan of this.channels.values()) {
      this.remove(chan);
      this.#synced.add(chan);
    }
    void this.#sync();
  }
  ask(name, fields, expires = true) {
    const answer = this.#requests.add(name, fields, expires);
    this.pump();
    return answer;
  }
  unsubscribe(chan) {
    if (chan.isLive) this.connection.send("UNSUBSCRIBE", { channel: chan.id });
    chan.isLive = false;
  }
  /** Takes events of the channel, in order. */
  add(chan, events) {
    for (const event of events) {
      if (chan.line.events.length >= EVENTS_MAX) countLoaded(chan, this.meta.user);
      for (const next of chan.line.offer(event)) {
        this.#added(chan, next);
        if (markOf(chan).state & 1 /* Left */) chan.moved = 0;
      }
    }
    if (chan.moved && chan.line.cursor >= chan.line.head) chan.moved = chan.line.last?.time ?? chan.moved;
    this.touch(chan);
  }
  /** Takes an event that is new and next. */
  #added(chan, event) {
    const { origin, user, seq, body } = event;
    chan.line.affect(event);
    if (event.kind === "message") chan.typing = chan.typing.filter((member) => member !== event.from);
    if (!event.own && event.type < 12 /* Commit */) this.#marks.arrived(chan);
    if (event.type === 7 /* Role */) chan.members = void 0;
    if (seq === chan.line.head) this.#moved = Math.max(this.#moved, chan.moved = (chan.line.last ?? event).time);
    if (user) {
      chan.names.set(new DataView(body.buffer).getUint32(USER_BYTES), user);
      chan.members = void 0;
      if (event.kind === "left" && user === this.meta.user && seq >= chan.line.head) return this.remove(chan);
    }
    const sender = event.own ? this.meta.user : chan.peer;
    if (event.kind === "message" && sender) chan.names.set(event.from, sender);
    if (!origin) return;
    const device = origin.device === this.meta.device ? void 0 : origin.device;
    const key = this.sender.stored(chan, origin.clientMsgId, seq, event.time, device);
    if (key) event.key = key;
  }
  /** Forgets a channel of which the user is no longer a member, or whose history has changed. */
  remove(chan) {
    delete chan.mark;
    this.unsubscribe(chan);
    chan.line = new Timeline();
    chan.moved = 0;
    chan.members = void 0;
    this.touch(chan);
  }
  /** Loads what is missing in the channel. */
  load(chan) {
    return this.#loader.run(chan);
  }
  channel(id) {
    let chan = this.channels.get(id);
    if (!chan) this.channels.set(id, chan = newChannel(id));
    return chan;
  }
  /** Takes the CHANNEL that answers OPEN, CREATE and JOIN. */
  entered(answer, peer) {
    const chan = this.channel(answer.channel);
    chan.class = answer.class;
    chan.peer = peer;
    this.#advance(chan, answer.head);
    void this.#sync(true);
    return chan.id;
  }
  /** The user's channel has events up to `head`. */
  #advance(chan, head) {
    this.#raise(chan, head);
    this.load(chan);
  }
  /** Puts a channel that may have a new message to the top of the list. Other events move it when they are loaded. */
  #raise(chan, head, messages) {
    const { count } = chan.line;
    if (chan.line.raise(head, messages) && messages !== count || !chan.moved) chan.moved = ++this.#moved;
    this.touch(chan);
  }
  /** Takes a row of the inbox. */
  list(row) {
    const chan = this.channel(row.channel);
    if (row.state & 1 /* Left */) {
      this.remove(chan);
      if (row.peer) markOf(chan).state = 1 /* Left */;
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
  #loadAll(channels) {
    const sorted = [...channels].sort(byActivity);
    for (const [at, chan] of sorted.entries()) {
      if (chan.watchers || chan.moved && at < PREVIEWS_MAX) this.load(chan);
    }
  }
  /** Any channel may have new events. Very large ones are not in the inbox, so the client subscribes again. */
  #catchUp() {
    for (const chan of this.channels.values()) chan.isLive = false;
    this.#loadAll(this.channels.values());
    void this.#sync();
  }
  /** Asks for the channels that moved since the last time, after a pause if that was just now. */
  async #sync(isLater = false) {
    const pause = () => new Promise((resolve) => this.#syncTimer = setTimeout(resolve, SYNC_MS));
    await this.#syncing.run(async () => {
      if (isLater) await pause();
      isLater = false;
      await this.#firstScreen.begin();
      if (this.isClosed) return;
      while (await this.#syncPage()) ;
      if (!this.inbox.isSynced) {
        this.inbox.isSynced = true;
        this.announce();
      }
      if (!this.isClosed) await pause();
    });
  }
  /** Takes a page of the inbox. Returns whether there are more. */
  async #syncPage() {
    const { inbox } = this;
    const { cursor: after, epoch } = inbox;
    const answer = await this.ask("SYNC", { newest: false, after, epoch, limit: 200 }, false).catch(() => {
    });
    if (!answer) return false;
    if (answer.name === "RESET") {
      inbox.cursor = 0;
      this.enter(answer.epoch);
      return true;
    }
    const { cursor, more, entries } = answer;
    if (more) await this.#firstScreen.load(cursor);
    if (epoch !== this.epoch) return true;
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
  touch(chan) {
    if (!this.#dirty.size) queueMicrotask(() => this.flush());
    this.#dirty.add(chan);
    this.store?.change(`c/${chan.id}`, chan);
  }
  /** Emits what has changed. Its cost must not depend on the length of the list: a bot may have 20,000 chats. */
  flush(key = "rows") {
    const { user } = this.meta;
    for (const chan of this.#dirty) {
      nameSenders(chan, user);
      const info = infoOf(chan, user);
      const before = chan.info;
      if (!before || Object.entries(info).some(([key2, value]) => value !== before[key2])) chan.info = info;
      if (chan.watchers) this.emit("timeline", { channel: chan.id, timeline: snapshotOf(chan, user) });
      this.onChange?.(chan);
    }
    const changed = [...key === "rows" ? this.#dirty : this.channels.values()];
    this.#dirty.clear();
    this.emit(key, changed.flatMap(({ info, moved }) => info ? [[info, moved]] : []));
    this.#activity.update(() => [...this.channels.values()].filter(({ moved }) => moved).sort(byActivity));
  }
};
var byActivity = (a, b) => b.moved - a.moved;

export {
  checkOptions,
  checkStore,
  PRESENCE,
  withStates,
  tally,
  flagChanges,
  newChannel,
  infoOf,
  snapshotOf,
  allMembers,
  Engine
};
