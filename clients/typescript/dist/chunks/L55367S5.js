import {
  withTallies
} from "./P54CBVOB.js";
import {
  Timeline,
  messagesIn
} from "./LST3DZGA.js";
import {
  checkNumber
} from "./46XYUH5D.js";
import {
  BEFORE_ANCHOR,
  HISTORY_PAGE,
  WINDOW_EVENTS
} from "./P4MNVE7P.js";

// src/window.ts
var timelineWindow = (client, id) => new Part(client, id);
function withChanges(events, newest) {
  const line = new Timeline();
  line.events = events;
  for (const event of newest.events) {
    line.events = withTallies(line.events, event);
    line.affect(event);
  }
  return line.events;
}
var isListed = ({ kind, threadOnly }) => kind !== "change" && !threadOnly;
var endOf = (events) => events.at(-1)?.seq ?? 0;
var Part = class {
  snapshot = { events: [], first: 1, last: 0, hasOlder: false, hasNewer: false, anchor: void 0 };
  #client;
  #channel;
  #listeners = /* @__PURE__ */ new Set();
  #unsubscribe = () => {
  };
  #events = [];
  #first = 1;
  #last = 0;
  #anchor;
  #held = Infinity;
  /** The oldest event that can be fetched. */
  #floor = 1;
  /** The events include all changes through this one. */
  #asOf = 0;
  /** Whether changes were missed, because the newest events have skipped a gap, or the device has got its keys. */
  #isStale = false;
  #moves = 0;
  #running = /* @__PURE__ */ new Map();
  constructor(client, id) {
    this.#client = client;
    this.#channel = client.channel(id);
  }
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
    const move = ++this.#moves;
    let page = [];
    const isInside = seq >= this.#first && seq <= this.#last;
    if (!isInside && seq !== Infinity && !this.#newest.some((event) => event.seq === seq)) {
      page = await this.#fetch(Math.max(seq - BEFORE_ANCHOR - 1, 0));
      if (page.length && endOf(page) < Math.min(seq, page[0].asOf)) page = await this.#fetch(seq - 1);
      if (!page.some((event) => event.seq >= seq && isListed(event))) page = [...page, ...await this.#ahead(page)];
      if (move !== this.#moves) return;
    }
    this.#running.clear();
    this.#anchor = { seq };
    this.#held = seq;
    if (page.length || !isInside && this.snapshot.hasNewer) this.#begin(page);
    this.#update();
  }
  older() {
    return this.#once("older", async (isWanted) => {
      const first = this.#first;
      if (!this.snapshot.hasOlder) return;
      let page = await this.#before(first);
      if (!page.some(isListed)) page = [...await this.#behind(page), ...page];
      if (!isWanted() || first !== this.#first || !page.length) return;
      this.#held = Math.min(this.#held, first);
      this.#put(page);
    });
  }
  newer() {
    return this.#once("newer", async (isWanted) => {
      const last = this.#last;
      if (!this.snapshot.hasNewer) return;
      this.#held = last;
      if (this.#newest[0]?.seq <= last + 1 && last < endOf(this.#newest)) return;
      let page = await this.#fetch(last);
      if (!page.some(isListed)) page = [...page, ...await this.#ahead(page)];
      if (isWanted() && last === this.#last && page.length) this.#put(page);
    });
  }
  hold(seq = Infinity) {
    this.#held = seq;
  }
  markRead(seq) {
    checkNumber(seq, "seq");
    const known = this.#events.find(({ count: count2 }) => count2 !== void 0);
    const through = (end) => messagesIn(this.#events.filter((event) => event.seq <= end));
    const isInside = seq >= this.#first && seq <= this.#last;
    const count = known && isInside ? known.count + through(seq) - through(known.seq) : void 0;
    this.#client.call("markRead", this.#channel.id, seq, count).catch(() => {
    });
  }
  /** Runs a task unless it is running. Its result is not wanted after a move. */
  #once(name, task) {
    let running = this.#running.get(name);
    if (!running) {
      const isWanted = () => this.#running.get(name) === running;
      running = Promise.resolve(isWanted).then(task).finally(() => isWanted() && this.#running.delete(name));
      this.#running.set(name, running);
      running.then(() => this.#update(false), () => {
      });
    }
    return running;
  }
  async #fetch(after, limit) {
    const page = await this.#client.call("history", this.#channel.id, after, limit);
    if (page.length && page[0].seq > after + 1) this.#floor = page[0].seq;
    return page.map((event) => event.sender === this.#client.user ? { ...event, own: true } : event);
  }
  /** The page that ends directly before an event. Empty if there is none. */
  async #before(first) {
    let page = await this.#fetch(Math.max(first - 1 - HISTORY_PAGE, 0));
    if (page.length && endOf(page) < first - 1) page = await this.#range(first - page.length, first - 1);
    return endOf(page) < first - 1 ? [] : page.filter(({ seq }) => seq < first);
  }
  /** What comes before a page that has nothing to list. */
  async #behind([start]) {
    const page = start && start.seq > this.#floor ? await this.#before(start.seq) : [];
    const [next] = page;
    if (!next || next.seq <= this.#floor || page.some(isListed)) return page;
    const found = await this.#search(next.count, this.#floor - 1, next.seq - 1);
    return [...found.filter(({ seq }) => seq < next.seq), ...page];
  }
  /** What comes after a page that ends with nothing to list. */
  async #ahead(known) {
    const end = known.at(-1);
    const page = end && end.seq < end.asOf ? await this.#fetch(end.seq) : [];
    const last = page.at(-1);
    if (!last || last.seq >= last.asOf || page.some(isListed)) return page;
    return [...page, ...await this.#search(last.count + 1, last.seq, last.asOf)];
  }
  /** A page after `low` with the message that brings the count to `number`, or else one at that end of the range. */
  async #search(number, low, high) {
    while (high - low > HISTORY_PAGE) {
      const middle = Math.floor((low + high) / 2);
      const [event] = await this.#fetch(middle - 1, 1);
      if (event && event.count < number) low = middle;
      else high = middle;
    }
    return this.#range(low + 1, high);
  }
  /** The events from `first` to `last`, or as many of them as exist. Of those that are not listed, only a page's ends. */
  async #range(first, last) {
    const events = [];
    for (let after = first - 1; after < last; after = endOf(events)) {
      const page = await this.#fetch(after);
      if (!page.length) break;
      events.push(...page.filter((event, at) => isListed(event) || !at || at === page.length - 1));
    }
    return events;
  }
  /** Starts over with a page. Without one, the window takes the newest events. */
  #begin(page) {
    this.#events = page.filter(isListed);
    [this.#first, this.#last, this.#asOf] = [page[0]?.seq ?? 1, endOf(page), page[0]?.asOf ?? 0];
    this.#isStale = false;
  }
  /** Takes fetched events, with the changes that the window has applied while they were on their way. */
  #put(page) {
    const applied = this.#newest.filter(({ seq }) => seq <= this.#asOf);
    if (page.length) this.#merge(withChanges(page, { events: applied }));
  }
  /** Takes events that overlap or touch the window. */
  #merge(events) {
    const [first, last] = [events[0].seq, endOf(events)];
    const [before, after] = [this.#events.filter(({ seq }) => seq < first), this.#events.filter(({ seq }) => seq > last)];
    this.#events = [...before, ...events.filter(isListed), ...after];
    this.#first = this.#last ? Math.min(this.#first, first) : first;
    this.#last = Math.max(this.#last, last);
  }
  /** Follows the newest events. `mayRefresh` is false after a task, so that one without success is not repeated at once. */
  #update(mayRefresh = true) {
    if (!this.#anchor) return;
    const newest = this.#newest;
    const { hasOlder, loading } = this.#channel.events.snapshot;
    if (!newest.length && !hasOlder && !this.#channel.info.snapshot.head) this.#begin([]);
    if (newest.length && endOf(newest) >= this.#asOf) {
      const start = newest[0].seq;
      const missed = newest.filter(({ seq }) => seq > this.#asOf);
      this.#isStale ||= this.#last > 0 && start > this.#asOf + 1;
      this.#events = withChanges(this.#events, { events: missed });
      this.#asOf = endOf(newest);
      if (!this.#last || start <= this.#last + 1) this.#merge(newest);
      for (const reason of ["locked", "loading"]) {
        const waits = ({ unreadable }) => unreadable === reason;
        this.#isStale ||= this.#events.some(waits) && !newest.some(waits);
      }
      if (!hasOlder) this.#floor = start;
    }
    this.#trim();
    if (this.#isStale && mayRefresh && !loading) this.#refresh().catch(() => {
    });
    this.#emit();
  }
  /** Loads the events again, or messages that were deleted in the meantime would stay on the screen. */
  #refresh() {
    return this.#once("refresh", async (isWanted) => {
      const events = [];
      for (const { seq } of this.#events) {
        if (seq <= endOf(events)) continue;
        const page = await this.#fetch(seq - 1);
        if (!isWanted() || !page.length) return;
        events.push(...page.filter((event, at) => isListed(event) || at === page.length - 1));
      }
      if (!isWanted()) return;
      this.#isStale = false;
      this.#put(events.filter(({ seq }) => seq >= this.#first && seq <= this.#last));
    });
  }
  #trim() {
    const events = this.#events;
    const excess = events.length - WINDOW_EVENTS;
    if (excess <= 0) return;
    const held = events.findLastIndex(({ seq }) => seq <= this.#held);
    const start = Math.min(Math.max(held - WINDOW_EVENTS / 2, 0), excess);
    this.#events = events.slice(start, start + WINDOW_EVENTS);
    if (start) this.#first = this.#events[0].seq;
    if (start < excess) this.#last = endOf(this.#events);
  }
  #emit() {
    const before = this.snapshot;
    const isSame = before.events.length === this.#events.length && before.events.every((one, at) => one === this.#events[at]);
    const [first, last] = [this.#first, this.#last];
    const events = isSame ? before.events : this.#events;
    const next = { events, first, last, hasOlder: first > this.#floor, hasNewer: last < this.#asOf, anchor: this.#anchor };
    if (Object.entries(next).every(([key, value]) => value === before[key])) return;
    this.snapshot = next;
    for (const listener of [...this.#listeners]) listener();
  }
};

export {
  timelineWindow,
  withChanges
};
