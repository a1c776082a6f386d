import {
  eventAt
} from "../chunks/6V4CQZIM.js";
import {
  withChanges
} from "../chunks/L55367S5.js";
import {
  checkId,
  checkNumber
} from "../chunks/46XYUH5D.js";

// src/threads/limits.ts
var REPLIES_MAX = 500;
var SPAN_MIN = 40;
var GUESSES_MAX = 100;
var FOLLOWED_MAX = 200;
var LOAD_MS = 1e3;
var MARK_MS = 300;
var RETRY_MS = 5e3;
var OWN_REPLY_MS = 2500;

// src/threads/followed.ts
var pathOf = (channel, first) => `/v1/channels/${checkId(channel, "channel")}/messages/${checkNumber(first, "first")}/thread/read`;
var Followed = class {
  constructor(client, accounts) {
    this.client = client;
    this.accounts = accounts;
  }
  client;
  accounts;
  snapshot;
  #listeners = /* @__PURE__ */ new Set();
  #ends = [];
  #rows;
  /** How far this device has read, by the path of the mark. The server ignores a mark until it has the thread's row. */
  #marks = /* @__PURE__ */ new Map();
  #unsent = /* @__PURE__ */ new Set();
  /** What the list of channels has shown last of unread replies, and of the user's own. */
  #counts = "";
  #own = "";
  #asked = 0;
  #taken = 0;
  #loadedAt = 0;
  #loadTimer;
  #ownTimer;
  #markTimer;
  subscribe = (listener) => {
    const own = () => listener();
    this.#listeners.add(own);
    if (this.#listeners.size === 1) {
      this.#ends = [this.client.channels, this.client.state].map((view) => view.subscribe(() => this.#watch()));
      this.#watch();
    }
    return () => {
      if (!this.#listeners.delete(own) || this.#listeners.size) return;
      for (const end of this.#ends) end();
      for (const timer of [this.#loadTimer, this.#ownTimer]) clearTimeout(timer);
      [this.#loadTimer, this.#counts] = [void 0, ""];
    };
  };
  async refresh() {
    const asked = ++this.#asked;
    clearTimeout(this.#loadTimer);
    [this.#loadTimer, this.#loadedAt] = [void 0, Date.now()];
    const { threads } = await this.accounts.request("GET", "/v1/threads").catch((error) => {
      if (error.rule === "retry") this.#loadSoon(RETRY_MS);
      throw error;
    });
    if (asked < this.#taken) return;
    [this.#taken, this.#rows] = [asked, threads];
    for (const { channel, first, read, unread } of threads) {
      const path = pathOf(channel, first);
      if (unread && read < (this.#marks.get(path) ?? 0)) this.#sendSoon(path);
    }
    this.#emit();
  }
  markRead(channel, first, seq) {
    const path = pathOf(channel, first);
    if (checkNumber(seq, "seq") <= (this.#marks.get(path) ?? 0)) return;
    this.#marks.delete(path);
    this.#marks.set(path, seq);
    if (this.#marks.size > FOLLOWED_MAX) this.#marks.delete(this.#marks.keys().next().value);
    const row = this.#rows?.find((row2) => row2.channel === channel && row2.first === first);
    if (row ? row.read < seq : !this.#rows) this.#sendSoon(path);
    this.#emit();
  }
  async unfollow(channel, first) {
    await this.accounts.request("DELETE", `/v1/threads/${checkId(channel, "channel")}/${checkNumber(first, "first")}`);
    this.#taken = ++this.#asked;
    this.#rows = this.#rows?.filter((row) => row.channel !== channel || row.first !== first);
    this.#emit();
    this.#loadSoon();
  }
  #watch() {
    const { channels: { snapshot: channels }, state: { snapshot: { status } } } = this.client;
    const unread = channels.filter(({ unreadReplies }) => unreadReplies);
    const counts = [status, ...unread.map((info) => `${info.id} ${info.unreadReplies} ${info.replyMentions}`).sort()].join();
    const own = channels.flatMap(({ id, last }) => last?.own && last.thread ? `${id} ${last.seq}` : []).sort();
    if (counts !== this.#counts) this.#loadSoon();
    if (this.#counts && own.some((reply) => !this.#own.includes(reply))) {
      this.#loadSoon();
      clearTimeout(this.#ownTimer);
      this.#ownTimer = setTimeout(() => this.#loadSoon(), OWN_REPLY_MS);
    }
    [this.#counts, this.#own] = [counts, own.join()];
  }
  #loadSoon(pause = LOAD_MS) {
    if (!this.#listeners.size || this.client.state.snapshot.status !== "online") return;
    this.#loadTimer ??= setTimeout(() => this.refresh().catch(() => {
    }), Math.max(this.#loadedAt + pause - Date.now(), 0));
  }
  #sendSoon(path) {
    this.#unsent.add(path);
    this.#markTimer ??= setTimeout(() => {
      this.#markTimer = void 0;
      for (const path2 of this.#unsent) {
        const seq = this.#marks.get(path2);
        const again = ({ rule }) => rule === "retry" && this.#loadSoon(RETRY_MS);
        if (seq) this.accounts.request("PUT", path2, { seq }).catch(again);
      }
      this.#unsent.clear();
    }, MARK_MS);
  }
  /** The marks of this device show at once. Only the server can count what is left of a thread that is partly read. */
  #emit() {
    const next = this.#rows?.map((row) => {
      const read = Math.max(row.read, this.#marks.get(pathOf(row.channel, row.first)) ?? 0);
      return { ...row, read, ...read >= row.head && { unread: 0, mentions: 0 } };
    });
    if (JSON.stringify(next) === JSON.stringify(this.snapshot)) return;
    this.snapshot = next;
    for (const listener of [...this.#listeners]) listener();
  }
};

// src/threads/pages.ts
var Pages = class {
  constructor(client, id, first) {
    this.client = client;
    this.id = id;
    this.first = first;
  }
  client;
  id;
  first;
  /** How many events of the channel the next page is expected to cover. */
  #span = SPAN_MIN;
  /** The replies before an event, or the newest ones. */
  async before(seq = 0) {
    const { client, id, first } = this;
    const { head } = client.channel(id).info.snapshot;
    const page = await client.call("listed", id, { selection: 1 /* Thread */, first, before: seq });
    const events = page.events.map((event) => event.sender === client.user ? { ...event, own: true } : event).reverse();
    const asOf = events[0]?.asOf ?? head;
    return { events, from: page.more && events[0]?.seq || 0, asOf, isEnd: !seq || seq > asOf };
  }
  /** A page with the first reply after an event, or the end of the thread. Usually the first guess finds it. */
  async after(seq) {
    let [low, high, span] = [seq, Infinity, this.#span];
    for (let guess = 0; guess < GUESSES_MAX; guess++) {
      const before = Math.min(low + 1 + span, Math.ceil((low + 1 + high) / 2), Number.MAX_SAFE_INTEGER);
      const page = await this.before(before);
      const last = page.events.at(-1)?.seq ?? 0;
      if (page.from > low + 1) [high, span] = [page.from + 1, guess ? span : SPAN_MIN];
      else if (last > seq || page.isEnd) {
        this.#span = Math.max(Math.floor((last - (page.events[0]?.seq ?? 0)) * 0.8), SPAN_MIN);
        return { ...page, from: Math.min(page.from, seq + 1) };
      } else [low, span] = [before - 1, span * 4];
    }
    return { events: [], from: seq + 1, asOf: 0, isEnd: true };
  }
};

// src/threads/replies.ts
var Replies = class {
  constructor(client, id, first) {
    this.client = client;
    this.first = first;
    this.#channel = client.channel(id);
    this.#pages = new Pages(client, id, checkNumber(first, "first"));
  }
  client;
  first;
  snapshot = { root: void 0, replies: [], from: 0, hasOlder: false, hasNewer: false, anchor: void 0 };
  #channel;
  #pages;
  #listeners = /* @__PURE__ */ new Set();
  #unsubscribe = () => {
  };
  /** The root and the replies. */
  #events = [];
  #from = 0;
  #isEnd = true;
  /** The events include all changes through this one. */
  #asOf = 0;
  #anchor;
  #held = Infinity;
  /** Each load replaces the events, so the answers to earlier requests are dropped. */
  #loads = 0;
  #isLoading = false;
  #running = /* @__PURE__ */ new Map();
  subscribe = (listener) => {
    const own = () => listener();
    if (!this.#listeners.size) this.#unsubscribe = this.#channel.events.subscribe(() => this.#update());
    this.#listeners.add(own);
    return () => {
      if (this.#listeners.delete(own) && !this.#listeners.size) this.#unsubscribe();
    };
  };
  get #newest() {
    return this.#channel.events.snapshot.events;
  }
  async moveTo(seq = Infinity) {
    if (seq !== Infinity) checkNumber(seq, "seq");
    const { replies, from, hasNewer } = this.snapshot;
    const isInside = this.#anchor && !this.#isLoading && seq >= from && (!hasNewer || seq <= replies.at(-1).seq);
    if (!isInside && !await this.#load(seq)) return;
    [this.#anchor, this.#held] = [{ seq }, seq];
    this.#update();
  }
  older() {
    return this.#grow("older", this.snapshot.hasOlder, async () => {
      const from = this.#from;
      const page = await this.#pages.before(from);
      return () => {
        if (from !== this.#from) return;
        [this.#from, this.#held] = [page.from, Math.min(this.#held, from)];
        this.#put(page.events);
      };
    });
  }
  newer() {
    return this.#grow("newer", this.snapshot.hasNewer, async () => {
      const last = this.#events.at(-1).seq;
      const page = await this.#pages.after(last);
      return () => {
        if (last !== this.#events.at(-1).seq) return;
        [this.#isEnd, this.#held] = [page.isEnd, last];
        this.#put(page.events.filter(({ seq }) => seq > last));
      };
    });
  }
  hold(seq = Infinity) {
    this.#held = seq;
  }
  /** Runs a task unless it is running. The function that it returns takes its result. */
  #grow(name, isPossible, task) {
    if (!isPossible || this.#isLoading) return Promise.resolve();
    const loads = this.#loads;
    const key = `${name} ${loads}`;
    const running = this.#running.get(key) ?? task().finally(() => this.#running.delete(key)).then((take) => {
      if (loads !== this.#loads) return;
      take();
      this.#update();
    });
    this.#running.set(key, running);
    return running;
  }
  /** Starts over around an event. Returns false if a later call has taken over. */
  async #load(seq) {
    const load = ++this.#loads;
    this.#isLoading = true;
    const [root, page] = await this.#around(seq).finally(() => this.#isLoading &&= load !== this.#loads);
    if (load !== this.#loads) return false;
    const isRoot = root?.kind === "message" && !root.thread;
    this.#events = isRoot ? [root, ...page.events] : page.events;
    [this.#from, this.#isEnd, this.#asOf] = [page.from, page.isEnd, Math.min(page.asOf, root?.asOf ?? Infinity)];
    return true;
  }
  async #around(seq) {
    const newest = this.#newest;
    const known = newest.find((event) => event.seq === this.first);
    if (known) return [known, { events: [], from: 0, asOf: newest.at(-1).seq, isEnd: true }];
    const [root, end] = await Promise.all([eventAt(this.client, this.#channel.id, this.first), this.#pages.before()]);
    return [root, seq >= end.from ? end : await this.#pages.after(Math.max(seq - 1, 0))];
  }
  /** Takes fetched replies, with the changes that the window has applied while they were on their way. */
  #put(page) {
    const applied = this.#newest.filter(({ seq }) => seq <= this.#asOf);
    this.#merge(withChanges(page, { events: applied }));
  }
  #merge(events) {
    const all = new Map([...this.#events, ...events].map((event) => [event.seq, event]));
    this.#events = [...all.values()].sort((one, other) => one.seq - other.seq);
  }
  #update() {
    if (!this.#anchor) return;
    const newest = this.#newest;
    const end = newest.at(-1)?.seq ?? 0;
    if (newest[0]?.seq > this.#asOf + 1) {
      const isDue = !this.#isLoading && !this.#channel.events.snapshot.loading;
      if (isDue) this.#load(this.#held).then(() => this.#update(), () => {
      });
    } else if (end >= this.#asOf) {
      const missed = newest.filter(({ seq }) => seq > this.#asOf);
      this.#events = withChanges(this.#events, { events: missed });
      this.#asOf = end;
      const last = this.#isEnd ? Infinity : this.#events.at(-1).seq;
      const isRoot = ({ seq }) => seq === this.first && seq === this.#events[0]?.seq;
      const isReply = ({ seq, thread }) => thread === this.first && seq >= this.#from && seq <= last;
      this.#merge(newest.filter((event) => isRoot(event) || isReply(event)));
    }
    this.#emit();
  }
  /** Drops the replies that are too many, and notifies the listeners of any change. */
  #emit() {
    const root = this.#events.find(({ seq }) => seq === this.first);
    let replies = this.#events.filter((event) => event !== root);
    const excess = replies.length - REPLIES_MAX;
    if (excess > 0) {
      const start = Math.min(Math.max(replies.findLastIndex(({ seq }) => seq <= this.#held) - REPLIES_MAX / 2, 0), excess);
      replies = replies.slice(start, start + REPLIES_MAX);
      this.#events = root ? [root, ...replies] : replies;
      if (start) this.#from = replies[0].seq;
      if (start < excess) this.#isEnd = false;
    }
    const before = this.snapshot;
    const isSame = before.replies.length === replies.length && before.replies.every((one, at) => one === replies[at]);
    const [from, anchor] = [this.#from, this.#anchor];
    const next = { root, replies: isSame ? before.replies : replies, from, hasOlder: from > 0, hasNewer: !this.#isEnd, anchor };
    if (Object.entries(next).every(([key, value]) => value === before[key])) return;
    this.snapshot = next;
    for (const listener of [...this.#listeners]) listener();
  }
};

// src/threads/index.ts
var threadWindow = (client, id, first) => new Replies(client, id, first);
var followedThreads = (client, accounts) => new Followed(client, accounts);
export {
  followedThreads,
  threadWindow
};
