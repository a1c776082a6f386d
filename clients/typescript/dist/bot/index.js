import {
  ChannelView
} from "../chunks/BAPCD6MC.js";
import {
  isOpen
} from "../chunks/LJUCF2SM.js";
import {
  SignedOut
} from "../chunks/LSY6HNDM.js";
import {
  numbersIn
} from "../chunks/I76RLGTL.js";
import {
  EVERYONE,
  isEncrypted
} from "../chunks/NYGN4DTP.js";
import {
  checkType
} from "../chunks/46XYUH5D.js";
import {
  request
} from "../chunks/773TFW2F.js";
import {
  closed,
  failure,
  mistake,
  thrown
} from "../chunks/JNFHIPCI.js";

// src/bot/limits.ts
var DEFAULTS = {
  /** Pauses of 1 + 2 + 4 + 8 + 16 + 32 + 60 s outlast the restart of a service that the handler needs. */
  attempts: 8,
  timeoutMs: 6e4,
  /** Each chat holds one page of events: 64 × 68 KiB = 4.3 MiB. */
  concurrency: 64,
  acceptRequests: true,
  subscriptions: 256
};
var SUBSCRIPTIONS_MAX = 512;
var TIMER_MS_MAX = 2 ** 31 - 1;
var TICK_MS = 1e3;
var OUTAGE_MS = 1e3;
var POLLS_PER_TICK = 4;
var SWEEP_PER_TICK = 100;
var TURN_MS = 1e3;
var PARK_MS = 2e3;
var RECENT_CHATS = 50;
var FORMER_GROUPS = { kept: 1e4, slack: 1e3 };
var EVENTS_KEPT = { subscribed: 30, other: 3 };
var OUTCOMES_MAX = 100;
var pauseAfter = (failures) => Math.min(1e3 * 2 ** (failures - 1), 6e4) * (0.5 + Math.random() / 2);

// src/bot/life.ts
var Life = class {
  connected;
  ended;
  isStopped = () => this.#isStopped;
  fail = (error) => this.#end(error);
  /** Calls `onError`, whose own errors end the bot. */
  report;
  #isStopped = false;
  #outage;
  #reason = "";
  #end = () => {
  };
  constructor(client, onError, signal) {
    this.report = (error, message) => {
      try {
        onError(error, message);
      } catch (error2) {
        this.fail(error2);
      }
    };
    const engine = client.backend;
    let connect = () => {
    };
    this.connected = new Promise((resolve) => connect = resolve);
    const check = () => {
      const state = client.state.snapshot;
      if (signal?.aborted || engine.isClosed) return this.#end();
      switch (state.status) {
        case "online":
          this.#endOutage();
          return connect();
        case "signed-out":
        case "closed":
          return this.fail(engine.ending);
        case "offline":
          return state.isMisconfigured && !client.user ? this.fail(mistake(state.reason)) : this.#noteOutage(state.reason);
      }
    };
    const unsubscribe = client.state.subscribe(check);
    signal?.addEventListener("abort", check);
    this.ended = new Promise((resolve, reject) => {
      this.#end = (error) => {
        this.#isStopped = true;
        this.#endOutage();
        unsubscribe();
        signal?.removeEventListener("abort", check);
        if (error) reject(error);
        else resolve();
      };
    });
    check();
  }
  /** Reports an outage once, if it lasts. */
  #noteOutage(reason) {
    this.#reason = reason;
    const report = () => this.report(thrown(failure("offline", `${this.#reason}; trying again`)), void 0);
    this.#outage ??= setTimeout(report, OUTAGE_MS);
  }
  #endOutage() {
    clearTimeout(this.#outage);
    this.#outage = void 0;
  }
};

// src/bot/positions.ts
var PREFIX = "b/";
var ORIGIN = "";
var StoreFailed = class extends Error {
  name = "StoreFailed";
};
var isLarge = ({ mark }) => !!(mark && mark.state & 32 /* Large */);
var Positions = class {
  #engine;
  #store;
  #records;
  /** The number of records at which {@link #prune} runs next. */
  #pruneAt = FORMER_GROUPS.kept;
  constructor(engine, store, records) {
    this.#engine = engine;
    this.#store = store;
    this.#records = records;
  }
  get #origin() {
    return this.#records.get(ORIGIN);
  }
  /** Records the first start, if this is the one. `startedAt` is a time of this device. */
  async begin(startedAt) {
    if (this.#origin) return;
    const { epoch, clockOffset } = this.#engine;
    const answer = await this.#engine.ask("SYNC", { newest: true, after: 0, epoch: 0, limit: RECENT_CHATS }, false);
    const rows = answer.name === "SYNCED" && answer.more ? answer.entries : [];
    const userSeq = rows.length ? Math.min(...rows.map((row) => row.userSeq)) - 1 : 0;
    await this.#write(ORIGIN, { time: startedAt + clockOffset, epoch, userSeq });
  }
  get(id) {
    return this.#records.get(id);
  }
  /** Whether a chat may have events that are not done. */
  isBehind(chan) {
    const { epoch } = this.#engine;
    if (!chan.moved || !chan.mark?.userSeq) return false;
    const position = this.get(chan.id);
    if (position) return position.epoch !== epoch || position.seq < chan.line.head;
    return this.#origin.epoch !== epoch || chan.mark.userSeq > this.#origin.userSeq || isLarge(chan);
  }
  /** The position in a chat. It is looked up by time if there is none in this epoch. */
  async find(chan) {
    const { epoch } = this.#engine;
    const known = this.get(chan.id);
    if (known?.epoch === epoch) return known;
    const joined = chan.class === "direct" ? 0 : chan.mark?.seq ?? 0;
    const time = known?.time ?? this.#origin.time;
    const query = { channel: chan.id, selection: 2 /* Since */, since: time, limit: 1 };
    const { events: [first], head } = await this.#engine.ask("LIST", query, false);
    const position = { epoch, seq: Math.max(first ? first.seq - 1 : head, joined), time };
    await this.#write(chan.id, position, this.#prune());
    return position;
  }
  /**
   * Forgets the oldest groups that are not in the list. If one returns, its read mark gives the position. A direct chat has
   * no such mark, and each user can begin only one; its id has the first bit set (W-ID-2).
   */
  #prune() {
    if (this.#records.size < this.#pruneAt) return [];
    const former = [...this.#records.keys()].filter((id) => /^[0-7]/.test(id) && !this.#engine.channels.get(id)?.moved);
    const gone = former.sort((a, b) => this.get(b).time - this.get(a).time).slice(FORMER_GROUPS.kept);
    for (const id of gone) this.#records.delete(id);
    this.#pruneAt = this.#records.size + FORMER_GROUPS.slack;
    return gone.map((id) => [PREFIX + id, void 0]);
  }
  /** Stores a position, in one write with other records. */
  set(id, position, ...others) {
    return this.#write(id, position, others);
  }
  async #write(key, value, others = []) {
    if (this.#engine.isClosed) return;
    this.#records.set(key, value);
    try {
      await this.#store.write([[PREFIX + key, value], ...others]);
    } catch (cause) {
      throw new StoreFailed(`the bot has stopped, because its store cannot be written: ${cause}`, { cause });
    }
  }
};

// src/bot/attempt.ts
var unknown = (why) => ({ outcome: "unknown", error: failure("unknown_outcome", why, "give up") });
var Attempt = class {
  message;
  #context;
  #id;
  #position;
  #progress;
  #park;
  /** Calls of the handler that have no result yet. */
  #open = /* @__PURE__ */ new Set();
  #sends = 0;
  #state = "running";
  /** `position.next` is for this event. `park` is called when the attempt has waited long for the server. */
  constructor(context, id, position, event, park) {
    this.#context = context;
    this.#id = id;
    this.#position = position;
    this.#progress = position.next;
    this.#park = park;
    const { client, engine } = context;
    const { names } = engine.channel(id);
    const to = (other) => {
      const { info, events } = client.channel(other);
      return Object.assign(new ChannelView(other, this.#call), { info, events });
    };
    const channel = to(id);
    const mentions = numbersIn(event.attributes, 4 /* Mentions */);
    this.message = {
      ...event,
      channel,
      to,
      attempt: this.#progress.attempts,
      isMention: mentions.some((member) => member === EVERYONE || names.get(member) === client.user),
      reply: (content, options) => channel.send(content, { thread: event.thread, ...options })
    };
  }
  /** Calls the handler and waits for its sends, also those that it does not await. Rejects if the handler fails. */
  async run() {
    const { handler, options: { timeoutMs } } = this.#context;
    let timer;
    const late = new Promise((_, reject) => {
      const error = () => thrown(failure("timeout", `the handler took longer than timeoutMs (${timeoutMs})`));
      timer = setInterval(() => this.#open.size || reject(error()), timeoutMs);
      timer.unref?.();
    });
    let state = "failed";
    try {
      await Promise.race([(async () => handler(this.message))(), late]);
      state = "done";
    } finally {
      clearInterval(timer);
      if (state === "failed") this.#state = state;
      while (this.#open.size) await Promise.allSettled(this.#open);
      this.#state = state;
    }
  }
  #call = ((name, ...args) => {
    const { client, engine } = this.#context;
    if (engine.isClosed) return Promise.reject(closed());
    if (name === "send" && this.#state === "failed") return Promise.resolve(unknown("the handler has failed before"));
    if (this.#state !== "running") return client.call(name, ...args);
    const call = name === "send" ? this.#send(args) : client.call(name, ...args);
    const timer = setTimeout(this.#park, PARK_MS);
    const settled = call.catch(() => {
    }).then(() => {
      clearTimeout(timer);
      this.#open.delete(settled);
    });
    this.#open.add(settled);
    return call;
  });
  async #send([channel, , type, body, attributes, time]) {
    const { engine, positions, options, fail, isStopped } = this.#context;
    const progress = this.#progress;
    const number = this.#sends++;
    const key = `b${this.#position.epoch}.${this.#id}.${progress.seq}.${number}`;
    const known = progress.outcomes[number];
    if (known) return known;
    if (number < progress.sends) {
      const isPending = engine.channel(channel).outbox.sends.some((send) => send.key === key && isOpen(send));
      if (!isPending && !engine.meta.outcomes.some(([other]) => other === key)) {
        engine.discard(channel, key);
        return unknown("an earlier attempt has made this send");
      }
    } else {
      const id = engine.meta.next++;
      const send = {
        key,
        channel,
        id,
        time,
        type,
        body,
        attributes,
        state: "new",
        tried: false,
        hidden: false,
        isKept: true
      };
      progress.sends++;
      try {
        await positions.set(this.#id, this.#position, [`s/${key}`, send]);
      } catch (error) {
        fail(error);
        throw error;
      }
    }
    if (engine.isClosed) return unknown("the client was closed");
    const outcome = await engine.send(channel, key, type, body, attributes, time, true);
    const isLeft = outcome.outcome === "unknown" && ["closed", "signed_out"].includes(outcome.error.code);
    if (engine.isClosed || isLeft) return outcome;
    if (number < OUTCOMES_MAX) progress.outcomes[number] = outcome;
    if (outcome.outcome !== "stored") {
      engine.discard(channel, key);
      engine.store.change(`s/${key}`, void 0);
      if (outcome.error.code !== "unchanged" && !isStopped()) options.onError(thrown(outcome.error), this.message);
    }
    return outcome;
  }
};

// src/bot/turn.ts
async function takeTurn(context, chan, slot) {
  const { engine, positions, options } = context;
  const { id, line: { head } } = chan;
  if (options.acceptRequests && chan.mark.state & 64 /* Request */) {
    await engine.ask("FLAG", { channel: id, flag: 5 /* Accepted */, value: 1 }).catch(() => {
    });
  }
  let position = await positions.find(chan);
  const events = [...await engine.history(id, position.seq)];
  if (position.epoch !== engine.epoch) return 0;
  if (events.length && isLarge(chan)) chan.line.raise(events.at(-1).asOf);
  if (!events.length && position.seq < head) position = { ...position, seq: head };
  const park = () => {
    events.length = 0;
    slot.release();
  };
  for (let event; (event = events.shift()) && !context.isStopped(); ) {
    const isAway = !!position.isAway && event.seq === position.seq + 1;
    const isOwn = event.own || event.sender === engine.meta.user;
    if (event.kind === "message" && !isEncrypted(id) && !isOwn && !event.deleted && !isAway) {
      const pause = await handle(context, id, position, event, park);
      if (pause !== void 0) return pause;
      if (slot.isOver()) events.length = 0;
    }
    const isAboutUser = event.user === engine.meta.user;
    const { epoch } = position;
    position = { epoch, seq: event.seq, time: event.time + 1, isAway: isAboutUser ? event.kind === "left" : isAway };
  }
  if (position !== positions.get(id)) await positions.set(id, position);
  if (position.epoch === engine.epoch && !context.isStopped()) engine.markRead(id, position.seq);
  return 0;
}
async function handle(context, id, position, event, park) {
  const { engine, positions, options: { attempts, onError } } = context;
  const { names } = engine.channel(id);
  if (event.attributes.has(4 /* Mentions */) && ![...names.values()].includes(engine.meta.user)) {
    await positions.set(id, position);
    names.set((await engine.ask("DESCRIBE", { channel: id })).member, engine.meta.user);
  }
  if (position.next?.seq !== event.seq) position.next = { seq: event.seq, attempts: 0, sends: 0, outcomes: [] };
  const progress = position.next;
  const isSpent = progress.attempts >= attempts;
  if (!isSpent) progress.attempts++;
  const attempt = new Attempt(context, id, position, event, park);
  if (!isSpent) {
    await positions.set(id, position);
    try {
      await attempt.run();
      return engine.ending ? 0 : void 0;
    } catch (error) {
      if (engine.ending) return 0;
      onError(error, attempt.message);
    }
    if (progress.attempts < attempts) return pauseAfter(progress.attempts);
  }
  onError(new Error(`skipped message ${event.seq} of chat ${id} after ${attempts} attempts`), attempt.message);
  return void 0;
}

// src/bot/scheduler.ts
var Scheduler = class {
  #context;
  /** Chats that wait for a slot, in the order of their arrival. */
  #queue = /* @__PURE__ */ new Set();
  #turns = /* @__PURE__ */ new Map();
  /** Turns that hold a slot. */
  #busy = 0;
  /** Chats whose last turn has failed, and how many turns in a row could not read. */
  #paused = /* @__PURE__ */ new Map();
  /** Large channels do not move the inbox (W-SYNC-5). They are subscribed, or polled in this order. */
  #subscribed = /* @__PURE__ */ new Set();
  #polled = /* @__PURE__ */ new Set();
  #changed = /* @__PURE__ */ new Set();
  /** Passes over all chats slowly, so that none depends on a notice of its change. */
  #sweep;
  constructor(context) {
    this.#context = context;
    for (const chan of context.engine.channels.values()) {
      const attempts = context.positions.get(chan.id)?.next?.attempts ?? 0;
      if (attempts > 1) this.#paused.set(chan, { until: Date.now() + pauseAfter(attempts - 1), failures: 0 });
    }
  }
  /** Checks all chats, and from then on those that change. */
  begin() {
    const { engine } = this.#context;
    engine.onChange = (chan) => {
      if (!this.#changed.size) queueMicrotask(() => this.#checkChanged());
      this.#changed.add(chan);
    };
    for (const chan of engine.channels.values()) this.#changed.add(chan);
    this.#checkChanged();
  }
  /** Polls the next large channels, and checks the chats that pause and the next ones of the sweep. */
  tick() {
    for (let left = Math.min(POLLS_PER_TICK, this.#polled.size); left; left--) {
      const [chan] = this.#polled;
      this.#polled.delete(chan);
      this.#polled.add(chan);
      this.#add(chan);
      this.#changed.add(chan);
    }
    for (const chan of this.#paused.keys()) this.#changed.add(chan);
    this.#sweep ??= this.#context.engine.channels.values();
    for (let left = SWEEP_PER_TICK; left && this.#sweep; left--) {
      const chan = this.#sweep.next().value;
      if (chan) this.#changed.add(chan);
      else this.#sweep = void 0;
    }
    this.#checkChanged();
  }
  #checkChanged() {
    const { positions, isStopped } = this.#context;
    for (const chan of isStopped() ? [] : this.#changed) {
      this.#follow(chan);
      if (positions.isBehind(chan)) this.#add(chan);
    }
    this.#changed.clear();
    this.#start();
  }
  /** Ends the subscriptions and waits for the turns in progress. */
  async stop() {
    const { engine } = this.#context;
    engine.onChange = void 0;
    if (!engine.isClosed) for (const { id } of this.#subscribed) engine.watch(id, -1);
    await Promise.all(this.#turns.values());
  }
  #follow(chan) {
    const { engine, options } = this.#context;
    if (!chan.moved || !isLarge(chan)) {
      this.#polled.delete(chan);
      if (this.#subscribed.delete(chan)) engine.watch(chan.id, -1);
    } else if (this.#subscribed.has(chan)) {
      this.#trim(chan);
    } else if (this.#subscribed.size < Math.min(options.subscriptions, SUBSCRIPTIONS_MAX)) {
      this.#polled.delete(chan);
      this.#subscribed.add(chan);
      engine.watch(chan.id, 1);
    } else {
      this.#polled.add(chan);
    }
  }
  /** Drops the events that only a screen would need: the client keeps up to 5,000 of each chat. */
  #trim(chan) {
    const isSubscribed = this.#subscribed.has(chan);
    const kept = isSubscribed ? EVENTS_KEPT.subscribed : EVENTS_KEPT.other;
    const { line, watchers } = chan;
    if (watchers === +isSubscribed && line.events.length > 2 * kept) line.events = line.events.slice(-kept);
  }
  #add(chan) {
    if (!this.#turns.has(chan) && (this.#paused.get(chan)?.until ?? 0) <= Date.now()) this.#queue.add(chan);
  }
  #start() {
    const { options, isStopped } = this.#context;
    for (const chan of this.#queue) {
      if (this.#busy >= options.concurrency || isStopped()) return;
      this.#queue.delete(chan);
      if (chan.moved && chan.mark?.userSeq) this.#turns.set(chan, this.#run(chan));
    }
  }
  async #run(chan) {
    const { engine, positions, options, isStopped, fail } = this.#context;
    const endsAt = Date.now() + TURN_MS;
    let hasSlot = true;
    const release = () => {
      if (hasSlot) this.#busy--;
      hasSlot = false;
      this.#start();
    };
    this.#busy++;
    let [pause, failures] = [0, 0];
    try {
      pause = await takeTurn(this.#context, chan, { release, isOver: () => this.#queue.size > 0 && Date.now() > endsAt });
    } catch (error) {
      failures = (this.#paused.get(chan)?.failures ?? 0) + 1;
      pause = pauseAfter(failures);
      const { code } = error;
      if (error instanceof StoreFailed) fail(error);
      else if (!isStopped() && code !== "timeout" && code !== "not_found") options.onError(error, void 0);
    }
    if (pause) this.#paused.set(chan, { until: Date.now() + pause, failures });
    else this.#paused.delete(chan);
    this.#turns.delete(chan);
    this.#trim(chan);
    const { outbox, line } = chan;
    if ((outbox.sends.length || line.events.length && line.cursor < line.head) && !isStopped()) void engine.load(chan);
    if (positions.isBehind(chan)) this.#add(chan);
    release();
  }
};

// src/bot/token.ts
function botToken({ url, key }) {
  if (!String(key).startsWith("thb_")) throw mistake("key must be the key of a bot, which begins with thb_");
  const refused = (error) => Promise.reject(["token_invalid", "forbidden"].includes(error.code) ? new SignedOut(error.message) : error);
  const ask = () => request(url, "POST", "/v1/bots/token", void 0, key.trim());
  return async () => (await ask().catch(refused)).access_token;
}

// src/bot/index.ts
var running = /* @__PURE__ */ new WeakSet();
function print(error, message) {
  if (message) console.error(`message ${message.seq} of chat ${message.channel.id}:`, error);
  else console.error(`${error}`);
}
async function onMessage(client, handler, options = {}) {
  const startedAt = Date.now();
  const engine = client?.backend;
  if (!engine?.store) throw mistake("a bot needs a store to miss nothing; pass fileStore() or createStore() to connect");
  if (typeof handler !== "function") throw mistake("the second argument of onMessage must be a function");
  if (running.has(client)) throw mistake("onMessage is running for this client already; use one handler for everything");
  const given = Object.entries(checkType(options, "options", "object")).filter(([, value]) => value !== void 0);
  const settings = { ...DEFAULTS, onError: print, ...Object.fromEntries(given) };
  if (![settings.attempts, settings.timeoutMs, settings.concurrency].every((value) => value >= 1)) {
    throw mistake("attempts, timeoutMs and concurrency must be at least 1");
  }
  settings.timeoutMs = Math.min(settings.timeoutMs, TIMER_MS_MAX);
  running.add(client);
  const life = new Life(client, settings.onError, options.signal);
  const { isStopped, fail, report: onError } = life;
  let scheduler;
  const start = async () => {
    await life.connected;
    const positions = new Positions(engine, engine.store, engine.botRecords);
    await positions.begin(startedAt);
    if (isStopped()) return;
    const context = { client, engine, positions, handler, isStopped, fail };
    scheduler = new Scheduler({ ...context, options: { ...settings, onError } });
    scheduler.begin();
  };
  start().catch(fail);
  const ticks = setInterval(() => scheduler?.tick(), TICK_MS);
  let stopped;
  try {
    await life.ended;
  } finally {
    clearInterval(ticks);
    stopped = Promise.resolve(scheduler?.stop()).then(() => running.delete(client));
  }
  if (engine.isClosed) return;
  let timer;
  await Promise.race([stopped, new Promise((resolve) => timer = setTimeout(resolve, settings.timeoutMs))]);
  clearTimeout(timer);
}
export {
  botToken,
  onMessage
};
