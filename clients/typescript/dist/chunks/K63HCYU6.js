import {
  SignedOut
} from "./LSY6HNDM.js";
import {
  Timeline,
  currentOf,
  eventOf,
  eventsOf,
  messagesIn
} from "./XDWKB5EZ.js";
import {
  apply,
  isOn,
  isThreadOnly,
  numberIn,
  numbersIn,
  switchOf
} from "./7YWJITPW.js";
import {
  Gateways,
  hasWebTransport,
  webTransport
} from "./5DZDDJED.js";
import {
  lost
} from "./LMHCXDVK.js";
import {
  bytes,
  decode,
  encode,
  isAnswer,
  numbered,
  split
} from "./N5HCL6NY.js";
import {
  ALSO_IN_CHAT,
  EVERYONE,
  MEMBERSHIP_BYTES,
  ROLES,
  USER_BYTES,
  bitsOf
} from "./BS7HCGMW.js";
import {
  checkChoice,
  checkId,
  checkIds,
  checkNumber,
  checkType,
  demand
} from "./3LSCTP6X.js";
import {
  httpAddressOf,
  request
} from "./LP6CJ744.js";
import {
  ANSWER_MS,
  ARRIVALS_MS,
  ARRIVAL_MS,
  BACKOFF_MS,
  BACKOFF_MS_MAX,
  BATCH_BYTES,
  CALLS_MAX,
  CONNECT_MS_MAX,
  DOWNLOAD_MS,
  EVENTS_MAX,
  EVENT_BYTES,
  FIRST_CHANNELS,
  FIRST_SCREEN_MS,
  FRAMES_MAX,
  FRAME_MAX_BEFORE_WELCOME,
  GAP_MAX,
  GATEWAY_MS,
  HANGING_MS,
  HISTORY_BYTES,
  HISTORY_PAGE,
  LEAVE_MS,
  MARK_NEXT_MS,
  MARK_REPEAT_MS,
  OUTCOMES_MAX,
  PAGE,
  POLL_MS_MAX,
  PREVIEWS_MAX,
  PROBE_AFTER_MS,
  PROBE_MS,
  REFUSALS_MAX,
  RENEW_MS,
  RENEW_MS_MAX,
  RENUMBERED_MAX,
  REQUEST_MS_MAX,
  RETRY_AFTER_S_MAX,
  RETRY_MS,
  SAVE_AGAIN_MS,
  SENDS_MAX,
  SLOTS_FOR_SENDS,
  STABLE_MS,
  SUSPECT_MS,
  SYNC_MS,
  TRANSPORT_MS,
  TYPING_MS,
  TYPING_MS_MAX,
  UDP_MS,
  UPGRADE_MS,
  UPGRADE_MS_MAX,
  UPLINK_BYTES_PER_MS,
  UPLINK_MS_MAX,
  WATCHED_MAX,
  WELCOME_MS,
  WINDOW_MAX
} from "./PPNBZ22S.js";
import {
  MISCONFIGURED,
  closed,
  disowned,
  failure,
  mistake,
  refusal,
  thrown
} from "./NZ5FA67D.js";
import {
  Reader,
  WireError,
  Writer,
  decodeText,
  encodeText,
  fromBase64,
  toHex,
  varints
} from "./TTRQMW5O.js";
import {
  codeOfWebSocket,
  isOutcomeOpen,
  labelOf
} from "./MUYURDKF.js";

// src/settings.ts
var text = { read: decodeText, write: (v, name) => encodeText(checkType(v, name, "string")) };
var role = {
  read: ([number]) => ROLES[number],
  write: (v, name) => varints(ROLES.indexOf(checkChoice(v, name, ROLES)))
};
var seconds = {
  read: (value) => new Reader(value).varint(),
  write: (v, name) => varints(checkNumber(v, name))
};
var onOrOff = { read: ([byte]) => !!byte, write: (v, name) => varints(+checkType(v, name, "boolean")) };
var SETTINGS = {
  name: [1, text, ""],
  topic: [2, text, ""],
  avatar: [3, text, ""],
  post: [4, role, "member"],
  add: [5, role, "member"],
  mentionAll: [6, role, "member"],
  rename: [7, role, "admin"],
  slowMode: [8, seconds, 0],
  hideHistory: [9, onOrOff, false]
};
var ENTRIES = Object.entries(SETTINGS);
function read(values, isAll) {
  const found = {};
  for (const [key, [id, form, fallback]] of ENTRIES) {
    const value = values.get(id);
    if (value || isAll) found[key] = (value?.length ? form.read(value) : void 0) ?? fallback;
  }
  return found;
}
var settingsOf = (values) => read(values, true);
function writeSettings(changes) {
  const values = /* @__PURE__ */ new Map();
  checkType(changes, "changes", "object");
  for (const [key, [id, form]] of ENTRIES) {
    if (changes[key] !== void 0) values.set(id, form.write(changes[key], key));
  }
  return values;
}
function noticeOf(event) {
  try {
    return readNotice(event);
  } catch {
    return void 0;
  }
}
function readNotice({ type, body, attributes }) {
  if (type === 6 /* Settings */) {
    const list = new Reader(Uint8Array.from([...varints(body.length), ...body]));
    return { kind: "settings", changes: read(numbered.read(list, 0)) };
  }
  if (type === 8 /* Pin */) {
    return { kind: "pin", seq: numberIn(attributes, 1 /* Target */), isPinned: isOn(body) };
  }
  if (type !== 7 /* Role */) return void 0;
  const reader = new Reader(body);
  const user = toHex(reader.take(MEMBERSHIP_BYTES).subarray(0, USER_BYTES));
  const [role2 = "reader", restriction, until] = [ROLES[reader.uint(1)], reader.uint(1), reader.uint(6)];
  const mutedUntil = restriction === 1 /* Muted */ ? until : 0;
  return { kind: "role", user, role: role2, mutedUntil, bannedUntil: restriction === 2 /* Banned */ ? until : 0 };
}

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
    for (const { member, read: read2, received } of marks) {
      const [before, arrived] = seen.get(member) ?? [0, 0];
      seen.set(member, [Math.max(read2, before), Math.max(received, arrived)]);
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
  const { seq: read2, unread, mentions, counted, replies: unreadReplies = 0, replyMentions = 0 } = markOf(chan);
  const others = chan.line.events.filter(({ seq, own, threadOnly }) => !own && !threadOnly && seq > counted);
  const isUser = (member) => member === EVERYONE || chan.names.get(member) === user;
  const mentioning = others.filter(({ attributes }) => numbersIn(attributes, 4 /* Mentions */).some(isUser));
  const { size } = new Set(mentioning.map(({ seq, attributes }) => numberIn(attributes, 1 /* Target */) ?? seq));
  return { read: read2, unread: unread + messagesIn(others), mentions: mentions + size, unreadReplies, replyMentions };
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
  const { userSeq, read: read2, readMessages, head, messages, own, mentions, state, mutedUntil, replies, replyMentions } = row;
  if (userSeq < mark.userSeq) return;
  Object.assign(mark, { shown: read2, state, mutedUntil, replies, replyMentions });
  if (read2 < mark.seq) return;
  const unread = Math.max(messages - readMessages - own, 0);
  Object.assign(mark, { userSeq, seq: read2, messages: readMessages, unread, mentions, counted: Math.max(head, read2) });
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
  /** Sends the marks that are due. Returns when to call this again. */
  transmit(now, send) {
    let next = Infinity;
    for (const [chan, due] of this.#arrivals) {
      if (due > now) {
        next = due;
        break;
      }
      this.#arrivals.delete(chan);
      const { id: channel, line: { cursor: seq } } = chan;
      if (seq > markOf(chan).seq || markOf(chan).replies) send({ received: true, channel, seq, messages: 0 });
    }
    for (const [chan, [at, before, pause]] of this.#sent) {
      const { seq, messages, shown: shown2 } = markOf(chan);
      const isNew = seq > before;
      let due = at + (isNew ? MARK_NEXT_MS : pause);
      if (due <= now) {
        this.#sent.delete(chan);
        if (seq <= shown2) continue;
        send({ received: false, channel: chan.id, seq, messages });
        const wait = isNew ? MARK_REPEAT_MS : 2 * pause;
        this.#sent.set(chan, [now, seq, wait]);
        due = now + wait;
      }
      next = Math.min(next, due);
    }
    return next;
  }
};

// src/requests.ts
var backoff = (tries, retryAfterMs) => retryAfterMs + Math.random() * Math.min(50 * 2 ** tries, 5e3);
var Requests = class {
  #pending = /* @__PURE__ */ new Map();
  #last = 0;
  /** Number of requests that were sent and not answered. */
  get open() {
    return [...this.#pending.values()].filter(({ at }) => at === Infinity).length;
  }
  /** Returns the answer, or RESET. Rejects with a ThrongError after a final refusal and, with `expires`, in time. */
  add(name, fields, expires) {
    const answer = new Promise((resolve, reject) => {
      const deadline = expires ? Date.now() + REQUEST_MS_MAX : Infinity;
      this.#pending.set(++this.#last, { name, fields, resolve, reject, deadline, at: 0, tries: 0 });
    });
    return answer;
  }
  /** Fails the requests that took too long. Returns when to call this again. */
  expire(now, reason) {
    let next = Infinity;
    for (const [request2, { deadline, reject }] of this.#pending) {
      if (deadline > now) next = Math.min(next, deadline);
      else {
        this.#pending.delete(request2);
        reject(thrown(failure("timeout", reason || "the server does not answer")));
      }
    }
    return next;
  }
  /** Sends up to `slots` requests that are due. Returns when to call this again. */
  transmit(now, slots, send) {
    let next = Infinity;
    for (const [request2, entry] of this.#pending) {
      if (entry.at <= now && slots-- > 0) {
        entry.at = Infinity;
        send(entry.name, { ...entry.fields, request: request2 });
      }
      next = Math.min(next, entry.at);
    }
    return next;
  }
  /** Takes an answer. Returns false if no request waits for it (W-ORD-7). */
  take(frame) {
    const entry = this.#pending.get(frame.request);
    if (!entry || !isAnswer(frame, entry.name)) return false;
    if (frame.name === "ERROR" && frame.rule !== 3 /* GiveUp */) {
      entry.at = Date.now() + backoff(entry.tries++, frame.retryAfterMs);
      return true;
    }
    this.#pending.delete(frame.request);
    if (frame.name === "ERROR") entry.reject(thrown(refusal(frame)));
    else entry.resolve(frame);
    return true;
  }
  /** Makes all requests due again, on a new session. */
  repeat() {
    for (const entry of this.#pending.values()) entry.at = 0;
  }
  /** Fails the requests of the app, or all. */
  fail(error, isAll) {
    for (const [request2, { deadline, reject }] of this.#pending) {
      if ((isAll || deadline < Infinity) && this.#pending.delete(request2)) reject(error);
    }
  }
};

// src/outbox.ts
var isOpen = ({ state, error }) => state !== "stored" && !error;
function shown(send) {
  const { key, time, body, attributes, error } = send;
  const state = isOpen(send) ? "sending" : send.state;
  const replyTo = numberIn(attributes, 3 /* ReplyTo */);
  const thread = numberIn(attributes, 2 /* Thread */);
  const threadOnly = isThreadOnly(attributes);
  return { key, state, time, body, attributes, error, text: decodeText(body), replyTo, thread, threadOnly };
}
var Outbox = class {
  sends = [];
  /** Whether another program has passed an id. Nothing is sent until {@link requeue} has returned the sends. */
  isPassed = false;
  #pausedUntil = 0;
  #refusals = 0;
  /** Number of messages that the user sees and the server may not have. */
  get unsent() {
    return this.sends.filter(({ hidden, state }) => !hidden && state !== "stored").length;
  }
  /** `device`: an earlier one of the user. */
  find(id, device) {
    return this.sends.find((send) => send.id === id && send.device === device);
  }
  /** Returns the PUBLISH frames that may be sent now, at most `slots`. */
  transmit(now, window, slots) {
    const frames = [];
    const first = this.sends.findIndex(isOpen);
    if (first < 0 || this.isPassed || now < this.#pausedUntil) return frames;
    let before;
    for (const send of this.sends.slice(first, first + window)) {
      const { state, id: clientMsgId, tried, type: kind, body, attributes } = send;
      if (state === "new" || state === "saving") break;
      if (state === "ready") {
        if (frames.length >= slots) break;
        const oldest = clientMsgId - this.sends[first].id;
        const after = before && clientMsgId - before.id;
        frames.push({ kind, try: tried, clientMsgId, oldest, after, attributes, body });
        send.state = "sent";
      }
      if (isOpen(send)) before = send;
    }
    return frames;
  }
  /** When to try {@link transmit} again. */
  get wakeAt() {
    return this.sends.some(({ state }) => state === "ready") ? this.#pausedUntil : Infinity;
  }
  /** Takes an ERROR that is not final. */
  refused(send, code, retryAfterMs) {
    if (send.state !== "sent") return;
    send.state = "ready";
    send.tried ||= isOutcomeOpen(code);
    const now = Date.now();
    if (now >= this.#pausedUntil) this.#pausedUntil = now + backoff(this.#refusals++, retryAfterMs);
  }
  /**
   * Returns the sends that need higher ids, in their order. That waits for all answers and writes: a send that got its
   * new id earlier, or a new message, would overtake one that is still to be refused.
   */
  requeue() {
    if (!this.isPassed || this.sends.some(({ state }) => state === "sent" || state === "saving")) return;
    this.isPassed = false;
    const moved = this.sends.filter((send) => isOpen(send) && !send.tried);
    this.sends = [...this.sends.filter((send) => !moved.includes(send)), ...moved];
    return moved;
  }
  finish(send, state) {
    send.state = state;
    this.#refusals = 0;
    this.tidy();
  }
  /** Makes everything without an answer ready for a new session. Returns all sends. */
  repeat() {
    this.#pausedUntil = 0;
    for (const send of this.sends) {
      if (send.state !== "sent") continue;
      send.state = "ready";
      send.tried = true;
    }
    return this.sends;
  }
  /** Forgets hidden sends whose slot in the window is free. */
  tidy() {
    const first = this.sends.findIndex(isOpen);
    this.sends = this.sends.filter((send, at) => !send.hidden || first >= 0 && at > first);
  }
};

// src/rounds.ts
var Rounds = class {
  #isRunning = false;
  #isDue = false;
  /** Runs the task, which must not fail. A call during a round leads to another one. */
  async run(task) {
    this.#isDue = true;
    if (this.#isRunning) return;
    this.#isRunning = true;
    while (this.#isDue) {
      this.#isDue = false;
      await task();
    }
    this.#isRunning = false;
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
  for (const [member, [read2, received]] of seen ?? []) {
    const name = names.get(member);
    if (!name || name === user) continue;
    readers.set(name, read2);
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

// src/poll.ts
var FOR_POLL = ["HELLO", "AUTH", "SUBSCRIBE", "UNSUBSCRIBE", "PRESENCE"];
function batchOf(queue) {
  let size = 0;
  const end = queue.findIndex(({ length }, at) => (size += length) > BATCH_BYTES || at === FRAMES_MAX);
  return queue.splice(0, end < 0 ? queue.length : end || 1);
}
function endingOf({ status, headers }) {
  const isRefused = status === 401 && headers.get("content-type")?.includes("json");
  const retryAfterMs = Math.min(Math.abs(Number(headers.get("retry-after"))) || 0, RETRY_AFTER_S_MAX) * 1e3;
  return { ...lost(`the server answered a poll with ${status}`, isRefused ? 22 /* TOKEN_EXPIRED */ : void 0), retryAfterMs };
}
var Polls = class {
  #url;
  #events;
  #token = "";
  /** `lists` and `cursors`. */
  #state = [new Uint8Array(), new Uint8Array()];
  #forPoll = [];
  #forCall = [];
  #poll;
  /** Whether the poll in flight has no frames. */
  #isWaiting = false;
  #calls = 0;
  #isAnswered = false;
  #isDue = false;
  constructor(url, events) {
    this.#url = url.replace(/\/$/, "");
    this.#events = events;
    queueMicrotask(() => this.#events?.open(false));
  }
  get buffered() {
    return this.#forCall.reduce((sum, { length }) => sum + length, 0);
  }
  send(data) {
    if (!this.#events) return;
    const frame = decode(split(data, Infinity)[0]);
    if (frame.name === "AUTH" || frame.name === "RENEW") this.#token = decodeText(frame.token);
    if (frame.name === "RENEW") {
      queueMicrotask(() => this.#events?.message(encode("RENEWED", frame).buffer));
      this.#interrupt();
    } else if (frame.name === "PING") {
      if (frame.wantsAnswer) void this.#call([data]);
    } else if (frame.name === "CLOSE") {
      if (frame.code === 0 /* NORMAL */ && this.#isAnswered) void this.#call(batchOf([...this.#forCall, data]));
    } else if (FOR_POLL.includes(frame.name)) {
      this.#forPoll.push(data);
      this.#interrupt();
    } else if (frame.name !== "PONG") this.#forCall.push(data);
    this.#flushSoon();
  }
  close() {
    this.#events = void 0;
    this.#poll?.abort();
  }
  #interrupt() {
    if (!this.#isWaiting) return;
    this.#poll?.abort();
    this.#poll = void 0;
  }
  /** Lets the frames of one task share a request. The timers of a hidden page are too slow for that. */
  #flushSoon() {
    if (this.#isDue) return;
    this.#isDue = true;
    (globalThis.document?.hidden ? queueMicrotask : setTimeout)(() => {
      this.#isDue = false;
      if (!this.#events) return;
      if (!this.#poll) void this.#wait();
      while (this.#forCall.length && this.#calls < CALLS_MAX) void this.#call(batchOf(this.#forCall));
    });
  }
  async #wait() {
    const frames = batchOf(this.#forPoll);
    const poll2 = this.#poll = new AbortController();
    this.#isWaiting = !frames.length;
    const state = new Writer();
    for (const field of this.#state) bytes().write(state, field);
    const answer = await this.#post("/v1/poll", [state.done(), ...frames], poll2);
    if (!answer || poll2 !== this.#poll) return;
    const reader = new Reader(new Uint8Array(answer));
    try {
      const fields = this.#state.map(() => bytes().read(reader, 0));
      this.#state = fields.map((field, at) => field.length ? field : this.#state[at]);
    } catch {
      return this.#fail(lost("the server sent a broken frame"), poll2);
    }
    this.#poll = void 0;
    this.#isAnswered = true;
    this.#pass(answer.slice(reader.at));
  }
  async #call(frames) {
    this.#calls++;
    const answer = await this.#post("/v1/call", frames, new AbortController());
    this.#calls--;
    if (answer) this.#pass(answer);
  }
  #pass(frames) {
    try {
      this.#events?.message(frames);
    } finally {
      this.#flushSoon();
    }
  }
  /** Returns the body of the answer. A failure ends the link. */
  async #post(path, parts, control) {
    const timer = setTimeout(() => this.#fail(lost("the server does not answer"), control), POLL_MS_MAX);
    try {
      const headers = { authorization: `Bearer ${this.#token}`, "content-type": "application/octet-stream" };
      const body = Uint8Array.from(parts.flatMap((part) => [...part]));
      const { signal } = control;
      const answer = await fetch(this.#url + path, { method: "POST", headers, body, signal, redirect: "manual" });
      return answer.status === 200 ? await answer.arrayBuffer() : this.#fail(endingOf(answer), control);
    } catch {
      return this.#fail(lost("the connection was lost"), control);
    } finally {
      clearTimeout(timer);
    }
  }
  /** Ends a request and the link, unless the request was aborted on purpose. */
  #fail(ending, control) {
    if (!control.signal.aborted) this.#events?.closed(ending);
    control.abort();
  }
};
var poll = { name: "poll", scheme: /^https?:/, open: (url, events) => new Polls(url, events) };

// src/race.ts
var Race = class {
  startedAt = Date.now();
  running = /* @__PURE__ */ new Set();
  #waiting;
  #timer;
  #start;
  /** Both lists begin with the best. */
  constructor(gateways, adapters, start) {
    const startOf = (rank) => adapters[rank].name === "webtransport" ? TRANSPORT_MS - UDP_MS : rank * TRANSPORT_MS;
    const all = adapters.flatMap(
      (adapter, rank) => gateways.flatMap((gateway) => gateway.filter((url) => adapter.scheme.test(url)).slice(0, 1).map((url) => ({ gateway, url }))).filter(({ url }, at, found) => found.findIndex((other) => other.url === url) === at).map((found, place) => ({ ...found, adapter, at: startOf(rank) + place * GATEWAY_MS }))
    );
    this.#waiting = all.sort((a, b) => a.at - b.at);
    this.#start = start;
  }
  /** Begins the next attempt. Returns false if there is none. */
  next() {
    const candidate = this.#waiting.shift();
    if (!candidate) return false;
    this.#nextIn((this.#waiting[0]?.at ?? 0) - candidate.at);
    this.running.add(this.#start(candidate));
    return true;
  }
  /** A gateway has accepted a transport. */
  accepted() {
    this.#nextIn(WELCOME_MS);
  }
  /** `isRefusal`: the gateway has answered, so another transport would not help. Returns whether the race continues. */
  failed(attempt, ending, isRefusal) {
    this.running.delete(attempt);
    if (isRefusal || !this.ending) this.ending = ending;
    if (isRefusal) this.#waiting = this.#waiting.filter(({ url }) => new URL(url).host !== new URL(attempt.url).host);
    return this.running.size > 0 || this.next();
  }
  /** Begins no more attempts. */
  stop() {
    clearTimeout(this.#timer);
  }
  #nextIn(wait) {
    this.stop();
    if (this.#waiting.length) this.#timer = setTimeout(() => this.next(), wait);
  }
};

// src/renewal.ts
var REQUEST = 0;
function ownerOf(token) {
  try {
    const { iss, sub, dev, tenant = 0 } = JSON.parse(fromBase64(token.split(".")[1]));
    return JSON.stringify([iss, sub, dev, tenant]);
  } catch {
    return "";
  }
}
var Renewal = class {
  /** The token that the session has. */
  #token;
  /** A new token that the server has neither accepted nor refused for good. */
  #offered;
  #expiresAt = 0;
  #tries = 0;
  /** Whether a renewal is in progress. */
  #isBusy = false;
  #isStopped = false;
  #timer;
  #ask;
  #send;
  /** `ask` returns a token other than the last one. */
  constructor(token, ask2, send) {
    this.#token = token;
    this.#ask = ask2;
    this.#send = send;
  }
  /** Takes EXPIRING and the answers to RENEW. Returns false for other frames. */
  take(frame) {
    if (frame.name === "EXPIRING") {
      this.#expiresAt = Date.now() + frame.expiresInMs;
      if (!this.#isBusy) void this.#offer();
    } else if (frame.name === "RENEWED") {
      this.#token = this.#offered ?? this.#token;
      [this.#offered, this.#tries, this.#isBusy] = [void 0, 0, false];
    } else if (frame.name === "ERROR" && frame.request === REQUEST) {
      if (frame.rule >= 2 /* Reauthenticate */) this.#offered = void 0;
      this.#retry(frame.retryAfterMs);
    } else return false;
    return true;
  }
  stop() {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }
  async #offer() {
    this.#isBusy = true;
    const token = this.#offered ?? await this.#ask().catch(() => this.#token);
    if (this.#isStopped) return;
    if (token === this.#token || ownerOf(token) !== ownerOf(this.#token)) return this.#retry(0);
    this.#offered = token;
    this.#send({ request: REQUEST, token: encodeText(token) });
  }
  /** Tries more often close to the expiry, and also after it: the server may keep the session (W-AUTH-8). */
  #retry(retryAfterMs) {
    const distance = Math.max(Math.abs(this.#expiresAt - Date.now()) / 2, RENEW_MS);
    const bound = Math.min(RENEW_MS * 2 ** this.#tries++, RENEW_MS_MAX, distance);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#offer(), retryAfterMs + bound * (1 + Math.random()) / 2);
  }
};

// src/websocket.ts
var SOCKET_OPEN = 1;
var webSocket = {
  name: "websocket",
  scheme: /^wss?:/,
  open(url, events, options) {
    const socket = new (options.webSocket ?? WebSocket)(url, "throng.v1.bin");
    socket.binaryType = "arraybuffer";
    socket.onopen = () => events.open(true);
    socket.onmessage = ({ data }) => events.message(data);
    socket.onclose = ({ code }) => events.closed(lost("the connection was lost", codeOfWebSocket(code)));
    socket.onerror = () => socket.readyState || events.closed(lost("the connection was lost"));
    return {
      get buffered() {
        return socket.bufferedAmount;
      },
      send(frame) {
        if (socket.readyState === SOCKET_OPEN) socket.send(frame);
      },
      close(code) {
        socket.onopen = socket.onmessage = socket.onclose = null;
        socket.onerror = () => {
        };
        socket.close(code === 0 /* NORMAL */ ? 1e3 /* Normal */ : 4e3 /* Private */ + code);
      }
    };
  }
};

// src/connection.ts
var ADAPTERS = [webTransport, webSocket, poll];
var VERSION = 1;
var Connection = class {
  /** Whether new sessions begin invisible (W-PRES-4). */
  invisible;
  state = { status: "offline", reason: "", retryAt: 0 };
  /** The transport of the session. */
  #transport;
  /** The transport of the last session, for a moment after a move. */
  #old;
  #race;
  #options;
  #session;
  #adapters;
  #gateways;
  /** The last call of the token callback. */
  #asked = Promise.resolve();
  #failures = 0;
  #refusals = 0;
  /** Attempts to return to the best transport since its last session. */
  #upgrades = 0;
  /** Whether the last connection ended because of its token. */
  #isRefused = false;
  /** Changes whenever a race is obsolete. */
  #attempt = 0;
  /** Until the next race: after a failure, or to move. */
  #timer;
  #beatTimer;
  #beatAt = Infinity;
  #notBefore = 0;
  #isClosed = false;
  constructor(options, session) {
    this.#options = options;
    this.#session = session;
    this.invisible = !!options.invisible;
    const available = ADAPTERS.slice(hasWebTransport() ? 0 : 1);
    this.#adapters = available.filter(({ name }) => options.transports?.includes(name) ?? true);
    this.#gateways = new Gateways(options, session);
  }
  /** The terms of the session, if there is one. */
  get welcome() {
    return this.#transport?.welcome;
  }
  get isPolling() {
    return this.#transport?.adapter === poll;
  }
  /** How many frames may be sent now (W-LIM-3). */
  get allowance() {
    return this.#transport ? this.#allowanceOf(this.#transport) : 0;
  }
  #allowanceOf({ welcome, sentAt, allowance }) {
    if (!welcome?.rate) return Infinity;
    return Math.min(allowance + (Date.now() - sentAt) * welcome.rate / 1e3, welcome.burst);
  }
  /** Connects now if there is no session; otherwise checks that the server still answers. */
  reconnect() {
    const transport = this.#transport;
    const now = Date.now();
    if (this.#race && now - this.#race.startedAt > HANGING_MS) this.#lose(lost("the server does not answer"));
    if (transport) {
      this.#probe(transport);
      if (!this.#race && transport.adapter !== this.#adapters[0]) void this.#connect();
    } else if (!this.#isClosed && this.state.status !== "connecting") {
      if (now < this.#notBefore) this.#retryIn(this.#notBefore - now);
      else void this.#connect();
    }
  }
  /** Drops the frame if there is no session. Returns false if it is too large: the server would end the session. */
  send(name, fields) {
    return !this.#transport || this.#transmit(this.#transport, name, fields);
  }
  /** The server owes an answer: check soon that it is alive. */
  expect() {
    this.#beatIn(PROBE_AFTER_MS);
  }
  /** Ends the session and connects again by the rule of an ERROR. */
  restart(ending) {
    if (this.#transport) this.#end(this.#transport, 1 /* GOING_AWAY */, ending);
  }
  /** Ends the session for good. */
  close(reason = "the client was closed") {
    this.#isClosed = true;
    this.#stop({ status: "closed", reason });
  }
  #stop(state) {
    this.#cancel();
    clearTimeout(this.#beatTimer);
    this.#beatAt = Infinity;
    for (const transport of [this.#transport, this.#old]) if (transport) this.#drop(transport, 0 /* NORMAL */);
    this.#transport = this.#old = void 0;
    this.#setState(state);
  }
  /** Ends the race that is planned or in progress. */
  #cancel() {
    this.#attempt++;
    clearTimeout(this.#timer);
    this.#race?.stop();
    for (const transport of this.#race?.running ?? []) this.#drop(transport, 0 /* NORMAL */);
    this.#race = void 0;
  }
  #setState(state) {
    this.state = state;
    this.#session.state(state);
  }
  /** Calls the token callback when its last call has ended. */
  #token(refused) {
    const token = this.#asked.then(() => this.#options.token({ refused }));
    this.#asked = token.catch(() => {
    });
    return token;
  }
  /** Gets a token and begins a race. Next to a session that can stay, only better transports take part. */
  async #connect() {
    this.#cancel();
    const attempt = this.#attempt;
    const current = this.#transport;
    if (!current) this.#setState({ status: "connecting" });
    let token;
    try {
      token = await this.#token(this.#isRefused);
    } catch (error) {
      if (attempt !== this.#attempt) return;
      if (error instanceof SignedOut && !current) this.#stop({ status: "signed-out", reason: error.message });
      else this.#retry(`no token: ${error?.message}`);
      return;
    }
    const gateways = attempt === this.#attempt ? await this.#gateways.choose(token) : [];
    if (attempt !== this.#attempt) return;
    const end = current && !current.isLeaving ? this.#adapters.indexOf(current.adapter) : void 0;
    this.#race = new Race(gateways, this.#adapters.slice(0, end), (candidate) => this.#open(candidate, token));
    this.#beatIn(CONNECT_MS_MAX);
    if (!this.#race.next()) this.#lose(lost("no gateway is available"));
  }
  #open(candidate, token) {
    const now = Date.now();
    const ask2 = () => this.#token(true).then((fresh) => (this.#gateways.update(fresh), fresh));
    const renewal = new Renewal(token, ask2, (fields) => this.#transmit(transport, "RENEW", fields));
    const transport = {
      ...candidate,
      renewal,
      startedAt: now,
      receivedAt: now,
      sentAt: now,
      probedAt: 0,
      unconfirmed: 0,
      pingAfter: 0,
      allowance: 0
    };
    const events = {
      open: (isAccepted) => {
        if (isAccepted) this.#race?.accepted();
        const { ticket } = this.#gateways;
        const client = this.#options.app ?? "throng-web";
        this.#transmit(transport, "HELLO", { versionMin: VERSION, versionMax: VERSION, client });
        this.#transmit(transport, "AUTH", { invisible: this.invisible, token: encodeText(token), ticket });
      },
      message: (data) => this.#receive(transport, data),
      closed: (ending) => this.#end(transport, void 0, ending, ending.retryAfterMs > 0)
    };
    try {
      transport.link = candidate.adapter.open(candidate.url, events, this.#options);
    } catch (error) {
      queueMicrotask(() => events.closed(lost(String(error))));
    }
    return transport;
  }
  #transmit(transport, name, fields) {
    const bytes2 = encode(name, fields);
    if (bytes2.length > (transport.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) return false;
    transport.link?.send(bytes2);
    transport.allowance = this.#allowanceOf(transport) - 1;
    transport.sentAt = Date.now();
    transport.unconfirmed += bytes2.length;
    return true;
  }
  #receive(transport, data) {
    transport.receivedAt = Date.now();
    transport.probedAt = transport.unconfirmed = 0;
    if (transport.isSuspect && transport === this.#transport) {
      transport.isSuspect = transport.isLeaving = false;
      this.#stay(transport);
    }
    try {
      if (!(data instanceof ArrayBuffer)) throw new WireError(2 /* PROTOCOL */);
      for (const payload of split(new Uint8Array(data), transport.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) {
        const frame = decode(payload);
        if (frame) this.#take(transport, frame);
        if (!transport.link) return;
      }
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#end(transport, error.code, lost(error.message));
    }
  }
  #take(transport, frame) {
    if (frame.name === "CLOSE") return this.#end(transport, void 0, frame, true);
    if (!transport.welcome) {
      if (frame.name !== "WELCOME" || frame.version !== VERSION) throw new WireError(2 /* PROTOCOL */);
      return this.#begin(transport, frame);
    }
    const isCurrent = transport === this.#transport;
    switch (frame.name) {
      case "PING":
        if (frame.wantsAnswer) this.#transmit(transport, "PONG", { nonce: frame.nonce });
        return;
      case "PONG":
        return;
      case "GOAWAY":
        if (isCurrent) this.#goAway(transport, frame);
        return;
      default:
        if (isCurrent ? !transport.renewal.take(frame) : frame.request === void 0) {
          this.#session.frame(frame);
        }
    }
  }
  #begin(transport, welcome) {
    transport.welcome = welcome;
    transport.handshakeMs = transport.receivedAt - transport.startedAt;
    transport.startedAt = transport.receivedAt;
    transport.allowance = welcome.burst;
    transport.pingAfter = Math.max(welcome.heartbeatMs, 100) * (0.7 + 0.2 * Math.random());
    this.#gateways.ticket = welcome.ticket;
    this.#gateways.connected(transport.gateway);
    this.#isRefused = false;
    this.#race?.running.delete(transport);
    if (this.#old) this.#drop(this.#old, 0 /* NORMAL */);
    [this.#transport, this.#old] = [transport, this.#transport];
    this.#old?.renewal.stop();
    if (transport.adapter !== poll) this.#upgrades = 0;
    this.#stay(transport);
    this.#beatIn(0);
    this.#setState({ status: "online", transport: transport.adapter.name });
    this.#session.welcome(welcome);
  }
  /** Ends the race in favour of this transport. */
  #stay({ adapter }) {
    this.#cancel();
    if (adapter !== this.#adapters[0]) this.#moveLater();
  }
  /** Leaves at a random moment, because a draining server may have many clients (W-GO-2). */
  #goAway(transport, { afterMs, endpoints, ticket }) {
    transport.isLeaving = true;
    this.#gateways.failed(transport.gateway);
    this.#gateways.redirect(endpoints);
    this.#gateways.ticket = ticket;
    this.#cancel();
    this.#retryIn(Math.random() * afterMs * 0.75);
  }
  #moveLater() {
    const bound = Math.min(UPGRADE_MS * 2 ** this.#upgrades++, UPGRADE_MS_MAX);
    this.#retryIn(bound * (1 + Math.random()) / 2);
  }
  /** Closes a transport. Without a code it sends no CLOSE, because the other side has ended. */
  #drop(transport, code) {
    if (code !== void 0) this.#transmit(transport, "CLOSE", lost("", code));
    transport.link?.close(code ?? 0 /* NORMAL */);
    transport.link = void 0;
    transport.renewal.stop();
  }
  /** Closes a transport because of an error, or because it has ended. `isRefusal`: the gateway has given a reason. */
  #end(transport, code, ending, isRefusal = false) {
    this.#drop(transport, code);
    const race = this.#race;
    const isFinal = ending.rule >= 2 /* Reauthenticate */;
    if (transport === this.#old) {
      this.#old = void 0;
    } else if (race?.running.has(transport)) {
      if (!isFinal) this.#gateways.failed(transport.gateway, ending.retryAfterMs);
      if (isFinal || ending.code === 24 /* TICKET_REQUIRED */ && !this.#failures) this.#lose(ending);
      else if (!race.failed(transport, ending, isRefusal)) this.#lose(race.ending);
    } else if (transport === this.#transport) {
      this.#transport = void 0;
      if (Date.now() - transport.startedAt > STABLE_MS) this.#failures = this.#refusals = 0;
      if (!isFinal) this.#gateways.failed(transport.gateway);
      if (race && transport.isLeaving && !isFinal) this.#setState({ status: "connecting" });
      else this.#follow(ending, ending.retryAfterMs);
    }
  }
  /** The race has ended without a session. */
  #lose(ending) {
    for (const { gateway } of ending.rule < 2 /* Reauthenticate */ ? this.#race.running : []) this.#gateways.failed(gateway);
    const transport = this.#transport;
    const isUpgrade = transport && !transport.isLeaving;
    if (ending.code === 24 /* TICKET_REQUIRED */ || !isUpgrade && ending.rule < 2 /* Reauthenticate */) {
      this.#gateways.rediscover();
    }
    if (!transport) return this.#follow(ending, 0);
    this.#isRefused = ending.rule === 2 /* Reauthenticate */;
    this.#retry(ending.reason);
  }
  /** Follows the rule of an ending that has left the client without a session. */
  #follow({ code, rule, reason }, retryAfterMs) {
    const text2 = reason || labelOf(code);
    this.#isRefused = rule === 2 /* Reauthenticate */;
    if (this.#isRefused) this.#refusals++;
    if (rule === 3 /* GiveUp */) this.#stop({ status: "closed", reason: text2 });
    else if (this.#refusals >= REFUSALS_MAX) this.#stop({ status: "signed-out", reason: text2 });
    else if (this.#isRefused && this.#refusals === 1) void this.#connect();
    else this.#retry(text2, retryAfterMs);
  }
  /** Plans the next race. A session continues in the meantime. */
  #retry(reason, retryAfterMs = 0) {
    this.#cancel();
    if (this.#transport) return this.#moveLater();
    const bound = Math.min(BACKOFF_MS * 2 ** this.#failures++, BACKOFF_MS_MAX);
    const rest = Math.max(retryAfterMs, this.#gateways.restMs);
    const wait = rest + Math.random() * bound;
    this.#notBefore = Date.now() + rest;
    this.#retryIn(wait);
    this.#setState({ status: "offline", reason, retryAt: Date.now() + wait });
  }
  #retryIn(wait) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#connect(), wait);
  }
  #probe(transport) {
    if (transport.probedAt) return;
    transport.probedAt = Date.now();
    this.#transmit(transport, "PING", { wantsAnswer: true, nonce: 0 });
    this.#beatIn(PROBE_MS);
  }
  /** Runs {@link Connection.#beat} at the latest after this time. */
  #beatIn(wait) {
    const at = Date.now() + wait;
    if (at >= this.#beatAt) return;
    clearTimeout(this.#beatTimer);
    this.#beatAt = at;
    this.#beatTimer = setTimeout(() => this.#beat(), wait);
  }
  /** Sends heartbeats, and detects a server that is gone. */
  #beat() {
    this.#beatAt = Infinity;
    const now = Date.now();
    const { owedSince } = this.#session;
    const left = this.#race && this.#race.startedAt + CONNECT_MS_MAX - now;
    if (left !== void 0 && left <= 0) this.#lose(lost("the server does not answer"));
    else if (left) this.#beatIn(left);
    const transport = this.#transport;
    if (this.#old && (!transport || !owedSince || now - transport.startedAt > LEAVE_MS)) {
      this.#drop(this.#old, 0 /* NORMAL */);
      this.#old = void 0;
    }
    if (this.#old) this.#beatIn(100);
    if (!transport) return;
    const { probedAt, receivedAt, unconfirmed, link } = transport;
    const uplinkMs = Math.min(unconfirmed / UPLINK_BYTES_PER_MS, UPLINK_MS_MAX);
    const isSilent = probedAt && now - probedAt >= PROBE_MS + uplinkMs;
    if (isSilent || owedSince && now - owedSince > ANSWER_MS && !unconfirmed && !link.buffered) {
      return this.restart(lost("the server does not answer"));
    }
    const isLate = now - Math.max(owedSince, receivedAt) >= SUSPECT_MS + 2 * transport.handshakeMs + uplinkMs;
    if (probedAt - transport.startedAt > STABLE_MS && owedSince && isLate && !transport.isLeaving) {
      transport.isSuspect = transport.isLeaving = true;
      this.#gateways.failed(transport.gateway);
      void this.#connect();
    }
    const silence = owedSince ? PROBE_AFTER_MS : 2 * transport.welcome.heartbeatMs;
    if (now - receivedAt >= silence) this.#probe(transport);
    if (now - transport.sentAt >= transport.pingAfter) this.#transmit(transport, "PING", { wantsAnswer: false, nonce: 0 });
    const checkAt = transport.probedAt ? now : receivedAt + silence;
    this.#beatIn(Math.max(Math.min(transport.sentAt + transport.pingAfter, checkAt) - now, 100));
  }
};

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
    if ((isShown ? line.events.length < PAGE / 2 : !line.last) && line.hasOlder) return this.older(chan);
    return this.#name(chan, line.events);
  }
  async #gap(chan) {
    const { line } = chan;
    const after = line.cursor;
    const page = await this.#fetch(chan, after, Math.min(line.head - after, 200), false);
    if (page.name === "RESET") return this.#reset(chan, page);
    if (page.first === line.cursor + 1) line.messages ??= page.messages;
    this.#host.add(chan, eventsOf(page));
    if (line.cursor > after) return true;
    line.head = Math.max(page.head, after);
    return line.head === after;
  }
  #fetch({ id: channel, line }, after, limit, expires = true) {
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
  older(chan, end = chan.line.before) {
    chan.older ??= this.#older(chan, end).finally(() => chan.older = void 0);
    return chan.older;
  }
  async #older(chan, end) {
    const { line } = chan;
    const { before } = line;
    if (!line.hasOlder) return false;
    const events = [];
    const first = Math.max(end - PAGE, line.floor - 1);
    for (let after = first; after < before || !events.length; after = events.at(-1).seq) {
      const page = await this.#fetch(chan, after, end - after);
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
  async #name(chan, events) {
    const { names } = chan;
    const missing = [...events.map(({ from }) => from), ...chan.typing].filter((from) => !names.has(from));
    if (!missing.length) return false;
    const before = Math.min(...missing) - 1;
    await this.#page(chan, before, 2 /* All */, Math.min(Math.max(...missing) - before, 200));
    names.set(before + 1, names.get(before + 1));
    return true;
  }
  members(chan) {
    return allMembers((after) => this.#page(chan, after, 0 /* Present */));
  }
  /** Asks for members with higher numbers, and remembers them. Only the app's request for the present members expires. */
  async #page({ id: channel, names }, after, list, limit = 200) {
    const page = await this.#host.ask("MEMBERS", { list, channel, after, limit }, list === 0 /* Present */);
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
  const { url, token, store, transports, webSocket: webSocket2 = globalThis.WebSocket } = checkType(options, "options", "object");
  httpAddressOf("", url);
  if (typeof token !== "function") throw mistake("token must be a function, such as accounts.token");
  checkStore(store);
  const names = ADAPTERS.map(({ name }) => name);
  demand(transports, "transports", !transports || names.some((name) => transports.includes?.(name)), `an array of ${names}`);
  if (!webSocket2 && !("transports" in options)) {
    throw mistake('there is no WebSocket here; use Node.js 22, or pass the class of the package "ws" as webSocket');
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
  #loaded;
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
    this.#loaded = this.#start();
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
    await this.#loaded;
    return this[name](...args);
  }
  // Calls
  async open(peer) {
    for (const chan of this.channels.values()) if (chan.moved && chan.peer === peer) return chan.id;
    return this.#entered(await this.ask("OPEN", { peer }), peer);
  }
  async create(channel, members, kind) {
    return this.#entered(await this.ask("CREATE", { channel, members, class: kind }));
  }
  async join(channel, user = NIL) {
    const answer = await this.ask("JOIN", { channel, user });
    return user === NIL ? this.#entered(answer) : channel;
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
    const [read2, messages] = isFar ? [seq, count] : countThrough(chan.line, seq);
    if (read2 <= mark.seq) return;
    if (isFar) mark.unread = Math.max(mark.unread - messages + mark.messages, 0);
    Object.assign(mark, { seq: read2, messages }, isFar || { unread: 0, mentions: 0, counted: read2 });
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
    const { welcome, allowance } = this.connection;
    let next = this.#requests.expire(now, this.#reason);
    if (welcome) {
      const slots = welcome.requestsMax - this.#requests.open - this.sender.inFlight;
      const forRequests = Math.min(slots - SLOTS_FOR_SENDS, allowance - welcome.burst / 2);
      const requestAt = this.#requests.transmit(now, forRequests, (name, fields) => this.connection.send(name, fields));
      const sendAt = this.sender.transmit(now, slots);
      const markAt = this.#marks.transmit(now, (fields) => this.connection.send("READ", fields));
      next = Math.min(next, markAt, Math.max(Math.min(requestAt, sendAt), now + RETRY_MS));
      const isOwed = this.#requests.open + this.sender.inFlight > 0;
      this.owedSince = isOwed ? this.owedSince || now : 0;
      if (isOwed) this.connection.expect();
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
    this.touch(chan);
  }
  /** Takes an event that is new and next. */
  #added(chan, event) {
    const { origin, user, seq, body } = event;
    chan.line.affect(event);
    if (event.kind === "message") chan.typing = chan.typing.filter((member) => member !== event.from);
    if (!event.own) this.#marks.arrived(chan);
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
  #entered(answer, peer) {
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
  /** Puts a channel with a new event to the top of the list. */
  #raise(chan, head, messages) {
    if (chan.line.raise(head, messages) || !chan.moved) chan.moved = ++this.#moved;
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

// src/client.ts
var FOREVER = 2 ** 48 - 1;
var ask = (call, name, fields) => call("ask", name, fields);
var tell = (call, name, ...args) => void call(name, ...args).catch(() => {
});
var Source = class {
  #listeners = /* @__PURE__ */ new Set();
  #watched;
  constructor(snapshot, watched) {
    this.snapshot = snapshot;
    this.#watched = watched;
  }
  subscribe = (listener) => {
    checkType(listener, "listener", "function");
    const own = () => listener();
    this.#listeners.add(own);
    if (this.#listeners.size === 1) this.#watched?.(1);
    return () => {
      if (this.#listeners.delete(own) && !this.#listeners.size) this.#watched?.(-1);
    };
  };
  set(value) {
    this.snapshot = value;
    for (const listener of [...this.#listeners]) listener();
  }
};
var ChannelList = class {
  rows = /* @__PURE__ */ new Map();
  #isWatched = false;
  #isSorted = true;
  #sorted = new Source([], (change) => this.#isWatched = change > 0);
  get snapshot() {
    this.#sort();
    return this.#sorted.snapshot;
  }
  subscribe = (listener) => {
    this.#sort();
    return this.#sorted.subscribe(listener);
  };
  take(rows, isAll) {
    if (isAll) this.rows.clear();
    for (const row of rows) {
      if (row[1]) this.rows.set(row[0].id, row);
      else this.rows.delete(row[0].id);
    }
    if (isAll || rows.length) this.#isSorted = false;
    if (this.#isWatched) this.#sort();
  }
  #sort() {
    if (this.#isSorted) return;
    this.#isSorted = true;
    const list = [...this.rows.values()].sort((a, b) => b[1] - a[1]).map(([info]) => info);
    const { snapshot } = this.#sorted;
    if (list.length !== snapshot.length || snapshot.some((info, at) => info !== list[at])) this.#sorted.set(list);
  }
};
var randomHex = (bytes2) => toHex(crypto.getRandomValues(new Uint8Array(bytes2)));
var isBytes = (value) => value?.BYTES_PER_ELEMENT === 1;
var ChannelView = class {
  constructor(id, call) {
    this.id = id;
    this.call = call;
    const empty = newChannel(id);
    this.unlisted = infoOf(empty);
    this.info = new Source(this.unlisted);
    this.events = new Source(snapshotOf(empty), (change) => tell(call, "watch", id, change));
  }
  id;
  call;
  #ask(name, fields) {
    return ask(this.call, name, { ...fields, channel: this.id });
  }
  older() {
    return this.call("older", this.id);
  }
  async send(content, options = {}) {
    const { replyTo, thread, alsoInChat, mentions, attributes: given = /* @__PURE__ */ new Map() } = checkType(options, "options", "object");
    const attributes = new Map(demand(given, "attributes", given instanceof Map, "a Map"));
    for (const [key, value] of attributes) {
      demand(value, `attribute ${checkNumber(key, "attribute id")}`, isBytes(value), "a Uint8Array");
    }
    if (checkNumber(replyTo ?? 0, "replyTo")) attributes.set(3 /* ReplyTo */, varints(replyTo));
    if (checkNumber(thread ?? 0, "thread")) {
      attributes.set(2 /* Thread */, alsoInChat ? varints(thread, ALSO_IN_CHAT) : varints(thread));
    }
    return this.#publish(0 /* Message */, content, attributes, mentions);
  }
  async #publish(kind, content, attributes, mentions = []) {
    if (mentions === "everyone" || checkIds(mentions, "mentions").length) {
      const members = mentions === "everyone" ? [EVERYONE] : await this.call("numbersOf", this.id, mentions).catch(() => []);
      if (members.length) attributes.set(4 /* Mentions */, varints(...members));
    }
    const body = typeof content === "string" ? encodeText(content) : content;
    demand(body, "content", isBytes(body), "a string or a Uint8Array");
    const key = `p${randomHex(8)}`;
    return this.call("send", this.id, key, kind, new Uint8Array(body), attributes, Date.now()).catch((error) => ({
      outcome: "unknown",
      // the client was closed; if the message is in the store, the next start sends it
      error
    }));
  }
  async retry(key) {
    const message = this.events.snapshot.pending.find((pending) => pending.key === key && pending.state === "rejected");
    this.discard(demand(key, "key", message, "that of a rejected message"));
    return this.send(message.body, { attributes: message.attributes });
  }
  discard(key) {
    tell(this.call, "discard", this.id, key);
  }
  async edit(seq, content, options = {}) {
    return this.#change(3 /* Edit */, seq, content, checkType(options, "options", "object").mentions);
  }
  delete(seq) {
    return this.#change(4 /* Delete */, seq, "");
  }
  async react(seq, emoji, isAdded = true) {
    return this.#change(5 /* Reaction */, seq, switchOf(isAdded) + checkType(emoji, "emoji", "string"));
  }
  pin(seq, isPinned = true) {
    return this.#change(8 /* Pin */, seq, switchOf(isPinned));
  }
  async pins() {
    const found = [];
    for (let more = true; more; ) {
      const page = await this.call("listed", this.id, { selection: 0 /* Pinned */, before: found.at(-1)?.seq ?? 0 });
      found.push(...page.events);
      more = page.more;
    }
    return found.reverse();
  }
  async thread(first, before = 0) {
    const query = { selection: 1 /* Thread */, first: checkNumber(first, "seq"), before: checkNumber(before, "before") };
    const { events } = await this.call("listed", this.id, query);
    return [...events].reverse();
  }
  async history(from) {
    const { after, since } = checkType(from, "options", "object");
    if (since === void 0) return this.call("history", this.id, checkNumber(after, "after"));
    return (await this.call("listed", this.id, { selection: 2 /* Since */, since: checkNumber(since, "since") })).events;
  }
  async #change(kind, seq, content, mentions) {
    const attributes = /* @__PURE__ */ new Map([[1 /* Target */, varints(checkNumber(seq, "seq"))]]);
    const result = await this.#publish(kind, content, attributes, mentions);
    if (result.outcome !== "stored" && result.error.code !== "unchanged") throw thrown(result.error);
  }
  async settings() {
    const { settings, role: role2, until } = await this.#ask("DESCRIBE", {});
    return { ...settingsOf(settings), role: role2, mutedUntil: until };
  }
  async configure(changes) {
    await this.#ask("CONFIGURE", { settings: writeSettings(changes) });
  }
  async setRole(user, role2) {
    return this.#moderate(user, 0 /* Role */, 0, checkChoice(role2, "role", ROLES));
  }
  mute(user, until = FOREVER) {
    return this.#moderate(user, 1 /* Mute */, until);
  }
  ban(user, until = FOREVER) {
    return this.#moderate(user, 2 /* Ban */, until);
  }
  async #moderate(user, measure, until, role2) {
    checkNumber(until, "until");
    await this.#ask("MODERATE", { user: checkId(user), measure, until, role: role2 });
  }
  banned() {
    return allMembers((after) => this.#ask("MEMBERS", { list: 1 /* Banned */, limit: 200, after }));
  }
  async online(users) {
    const { states } = await this.#ask("ONLINE", { users: checkIds(users, "users") });
    return withStates([], states.map((state, at) => ({ ...state, user: users[at] })));
  }
  typing(isTyping = true) {
    tell(this.call, "typing", this.id, isTyping);
  }
  markRead(seq) {
    tell(this.call, "markRead", this.id, seq === void 0 ? seq : checkNumber(seq, "seq"));
  }
  async setFlags(flags) {
    await Promise.all(flagChanges(flags).map((change) => this.#ask("FLAG", { ...change })));
  }
  async accept() {
    await this.#ask("FLAG", { flag: 5 /* Accepted */, value: 1 });
  }
  async decline() {
    await this.#ask("FLAG", { flag: 5 /* Accepted */, value: 0 });
  }
  members() {
    return this.call("members", this.id);
  }
  async add(user) {
    await this.call("join", this.id, checkId(user));
  }
  async remove(user) {
    await this.call("leave", this.id, checkId(user));
  }
  leave() {
    return this.call("leave", this.id);
  }
};
var ClientView = class {
  state = new Source({ status: "connecting" });
  channels = new ChannelList();
  presence = new Source(
    /* @__PURE__ */ new Map(),
    (change) => tell(this.call, "watch", PRESENCE, change)
  );
  /** The same states, for listeners that do not want the most recent people watched. */
  states = new Source(/* @__PURE__ */ new Map());
  #known = /* @__PURE__ */ new Map();
  call = ((name, ...args) => this.backend.call(name, args));
  constructor(options) {
    checkOptions(options);
    this.invisible = new Source(!!options.invisible);
    const store = options.store?.open?.() ?? options.store;
    const start = (emit) => new Engine({ ...options, invisible: this.invisible.snapshot }, store, emit);
    this.backend = store?.share?.(start, this.#take) ?? start(this.#take);
    if (options.invisible) this.setInvisible(true);
    globalThis.addEventListener?.("online", this.#wake);
    globalThis.addEventListener?.("pageshow", this.#wake);
    globalThis.document?.addEventListener("visibilitychange", this.#wake);
  }
  /** The network is back, or someone looks at the page: do not wait for a timer. */
  #wake = () => {
    const { status } = this.state.snapshot;
    const isFinal = status === "signed-out" || status === "closed";
    if (!isFinal && !globalThis.document?.hidden) this.reconnect();
  };
  /** Takes a snapshot from the engine. */
  #take = (key, value) => {
    if (key === "state" || key === "invisible") this[key].set(value);
    else if (key === "user") this.user = value;
    else if (key === "timeline") this.#known.get(value.channel)?.events.set(value.timeline);
    else if (key === "signal") this.onSignal?.(value);
    else if (key === "presence") {
      this.presence.set(value);
      this.states.set(value);
    } else {
      const isAll = key === "all rows";
      this.channels.take(value, isAll);
      for (const id of isAll ? this.#known.keys() : value.map(([{ id: id2 }]) => id2)) this.#showRow(id);
    }
  };
  #showRow(id) {
    const channel = this.#known.get(id);
    const info = this.channels.rows.get(id)?.[0] ?? channel?.unlisted;
    if (info !== channel?.info.snapshot) channel?.info.set(info);
  }
  channel(id) {
    let channel = this.#known.get(id);
    if (!channel) {
      this.#known.set(id, channel = new ChannelView(checkId(id, "channel"), this.call));
      this.#showRow(id);
    }
    return channel;
  }
  async open(user) {
    return this.channel(await this.call("open", checkId(user)));
  }
  async create(members, options = {}) {
    const kind = checkChoice(checkType(options, "options", "object").class ?? "group", "class", ["group", "open"]);
    const id = `0${randomHex(16).slice(1)}`;
    return this.channel(await this.call("create", id, checkIds(members, "members"), kind));
  }
  async join(id) {
    return this.channel(await this.call("join", checkId(id, "channel")));
  }
  setInvisible(isInvisible) {
    tell(this.call, "setInvisible", isInvisible);
  }
  async mentions(before = 0) {
    return (await ask(this.call, "MENTIONS", { before: checkNumber(before, "before"), limit: 50 })).mentions;
  }
  reconnect() {
    tell(this.call, "reconnect");
  }
  async close() {
    globalThis.removeEventListener?.("online", this.#wake);
    globalThis.removeEventListener?.("pageshow", this.#wake);
    globalThis.document?.removeEventListener("visibilitychange", this.#wake);
    await this.backend.close();
  }
};
function presenceOf(client, users) {
  const { states, call } = client;
  const chosen = new Set(checkIds(users, "users"));
  const pick = () => new Map([...states.snapshot].filter(([user]) => chosen.has(user)));
  let end = () => {
  };
  const view = new Source(pick(), (change) => {
    if (change > 0) end = states.subscribe(() => view.set(pick()));
    else end();
    tell(call, "watch", `${PRESENCE},${[...chosen].join()}`, change);
  });
  return view;
}
var connect = (options) => new ClientView(options);

export {
  checkStore,
  tally,
  isOpen,
  noticeOf,
  Source,
  ChannelView,
  presenceOf,
  connect
};
