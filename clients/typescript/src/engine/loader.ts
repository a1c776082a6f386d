/**
 * Loads what is missing in a channel, one request after the other:
 *
 *     subscription ─► gap between cursor and head ─► a screenful of history ─► names of senders
 */

import type { Member } from "../api.js";
import type { Failure } from "../base/errors.js";
import { GAP_MAX, HISTORY_PAGE, PAGE } from "../base/limits.js";
import type { Expiry } from "../connection/requests.js";
import type { Answer, Fields, Request } from "../wire/frames.js";
import { Freshness, MemberList } from "../wire/values.js";
import type { Chan } from "./channel.js";
import type { Engine } from "./engine.js";
import { coveredBy, MessagePages, shownIn } from "./message-pages.js";
import { currentOf, type Event, eventsOf, messagesIn } from "./timeline.js";

/** What the loader needs from the engine. */
type Host = Pick<
  Engine,
  | "connection"
  | "epoch"
  | "rows"
  | "summaries"
  | "enter"
  | "ask"
  | "unsubscribe"
  | "add"
  | "addPage"
  | "skip"
  | "touch"
  | "remove"
>;

/** Asks for a page of messages that has the beginning of a range, or its end, and may reach beyond the other end. */
export type Direction = "forward" | "backward";
export type ListQuery = Omit<Request<"LIST">, "channel" | "limit">;
type MembersPage = Fields<"MEMBERS_PAGE">;

/** Loads all pages of a list of members. */
export async function allMembers(load: (after: number) => Promise<MembersPage>): Promise<MembersPage["members"]> {
  const found: MembersPage["members"] = [];
  for (let more = true; more;) {
    const page = await load(found.at(-1)?.member ?? 0);
    found.push(...page.members);
    more = page.more && page.members.length > 0;
  }
  return found;
}

export class Loader {
  readonly #host: Host;
  readonly #pages: MessagePages;

  constructor(host: Host) {
    this.#host = host;
    this.#pages = new MessagePages(host);
  }

  /** Loads until nothing is missing. Calls during a run make it check again. */
  async run(chan: Chan): Promise<void> {
    if (!this.#host.epoch) return; // the first session loads everything
    await chan.loading.run(async () => {
      chan.error = undefined;
      try {
        while (await this.#step(chan));
      } catch (error) {
        const { name, code, message, rule, retryAfterMs } = error as Failure;
        if (rule === "give up") chan.error = { name, code, message, rule, retryAfterMs };
        if (code === "not_found") this.#host.remove(chan);
      }
      this.#host.touch(chan);
    });
  }

  /** Makes the next request. Returns false if nothing is missing. */
  async #step(chan: Chan): Promise<boolean> {
    const host = this.#host;
    const { id: channel, line } = chan;
    const isShown = chan.watchers > 0;
    if (isShown && !chan.isLive) {
      const answer = await host.ask(
        "SUBSCRIBE",
        { digests: host.summaries, channel, after: line.cursor, epoch: host.epoch },
        false,
      );
      if (answer.name === "RESET") return this.#reset(chan, answer);
      chan.isLive = true;
      if (!chan.watchers) host.unsubscribe(chan); // no screen shows it any more
      line.raise(answer.head, answer.messages);
      if (line.cursor === answer.head) line.messages = answer.messages;
      return true;
    }
    const isSparse = this.#pages.fill(chan);
    const isBare = isShown && (isSparse ? shownIn(line.events) : line.events).length < PAGE / 2 && line.hasOlder;
    // Whatever the list has loaded, clients that open a channel ask for the same page, so that a gateway can share it.
    const isNearEnd = !isSparse && line.events.length && line.before >= line.head - PAGE;
    if (isBare && isNearEnd && (await this.older(chan, line.head))) return true;
    const after = line.cursor;
    if (after < line.head) {
      if (line.head - after > (isShown && !isBare ? GAP_MAX : PAGE) || !line.events.length) {
        const limit = isShown ? PAGE : 1;
        if (isSparse) return this.#newest(chan, limit);
        host.skip(chan, Math.max(line.head - limit, line.floor - 1));
      }
      return this.#gap(chan);
    }
    if (isShown ? isBare : !line.last && line.hasOlder) return this.older(chan, line.before, chan);
    return this.#name(chan, line.events, chan);
  }

  /** Loads the newest page of messages. */
  async #newest(chan: Chan, limit: number): Promise<boolean> {
    const { line } = chan;
    const { cursor, head } = line;
    const page = await this.#pages.load(chan, { position: 0, limit, forward: false }, chan, head);
    if (!page || chan.line !== line) return true;
    if (page.name === "RESET") return this.#reset(chan, page);
    this.#host.addPage(page);
    return line.cursor > cursor || this.#gap(chan); // FETCH finds out why there is nothing to read
  }

  async #gap(chan: Chan): Promise<boolean> {
    const { line } = chan;
    const after = line.cursor;
    const page = await this.#fetch(chan, after, Math.min(line.head - after, 200), chan);
    if (page.name === "RESET") return this.#reset(chan, page);
    if (page.first === line.cursor + 1) line.messages ??= page.messages;
    this.#host.add(chan, eventsOf(page));
    if (line.cursor > after) return true;
    line.head = Math.max(page.head, after); // the history of a former member ends before the head
    return line.head === after;
  }

  async #fetch(chan: Chan, after: number, limit: number, expires: Expiry): Promise<Answer<"FETCH">> {
    const { id: channel, line } = chan;
    const row = limit === 1 && !chan.watchers && this.#host.rows && (await this.#row(chan, after + 1));
    if (row) return row;
    const { epoch } = this.#host;
    const fields = { channel, after, epoch, limit, freshness: Freshness.AtLeast, atLeast: line.head, current: true };
    return this.#host.ask("FETCH", fields, expires);
  }

  /** Loads one event and its sender along with other rows. Undefined if the session has to ask for it. */
  async #row({ id, names }: Chan, seq: number): Promise<Answer<"FETCH"> | undefined> {
    const { PAGE: page, MEMBERS_PAGE: senders } = await this.#host.rows!.load(id, seq);
    for (const { member, user } of senders?.members ?? []) names.set(member, user);
    return page?.first === seq ? page : undefined;
  }

  /** Starts over in a new epoch, or where the history begins (W-RST-2). */
  #reset(chan: Chan, { epoch, floor, head }: Fields<"RESET">): boolean {
    this.#host.enter(epoch!);
    const { line } = chan;
    chan.isLive = false;
    line.floor = floor!;
    if (line.cursor < floor! - 1) {
      line.head = head!;
      line.jump(Math.max(head! - PAGE, floor! - 1));
    }
    return true;
  }

  /**
   * Loads a page of older events, which may reach into the loaded ones up to `end`. Returns whether there are more.
   * Calls during a call get the same answer.
   */
  older(chan: Chan, end = chan.line.before, expires: Expiry = true): Promise<boolean> {
    chan.older ??= this.#older(chan, end, expires).finally(() => (chan.older = undefined));
    return chan.older;
  }

  async #older(chan: Chan, end: number, expires: Expiry): Promise<boolean> {
    const { line } = chan;
    const { before } = line;
    if (!line.hasOlder) return false;
    const query = { position: before + 1, limit: PAGE, forward: false };
    const page = this.#pages.fill(chan) && (await this.#pages.load(chan, query, expires, line.head));
    const events: Event[] = [];
    if (!page) {
      const first = Math.max(end - PAGE, line.floor - 1);
      for (let after = first; after < before || !events.length; after = events.at(-1)!.seq) {
        const part = await this.#fetch(chan, after, end - after, expires);
        if (part.name === "RESET") return this.#reset(chan, part);
        if (!part.first) return false;
        events.push(...eventsOf(part)); // a page may end early (W-FETCH-1)
      }
    } else if (page.name === "RESET") return this.#reset(chan, page);
    else {
      if (!page.more) line.floor = page.after + 1;
      if (page.last === before) events.push(...coveredBy(page, chan.moved));
    }
    if (events.length && chan.line === line && line.before === before) {
      line.prepend(events.filter(({ seq }) => seq <= before));
      this.#host.add(chan, events);
    }
    this.#host.touch(chan);
    if (!events.length && line.hasOlder) return false; // the history of a former member ends earlier
    void this.run(chan);
    return line.hasOlder;
  }

  /** Pinned messages, a thread or the events since a time, as they are now, and whether there are more. */
  async list(chan: Chan, selection: ListQuery): Promise<{ events: readonly Event[]; more: boolean }> {
    const page = await this.#host.ask("LIST", { channel: chan.id, limit: PAGE, ...selection });
    return { more: page.more, events: await this.#withSenders(chan, currentOf(page.events, page)) };
  }

  /** Events after this one, or with `direction` a page of messages if there is one. The timeline does not change. */
  async history(chan: Chan, after: number, limit = HISTORY_PAGE, direction?: Direction): Promise<readonly Event[]> {
    const forward = direction === "forward";
    const position = forward ? after : after + limit + 1;
    const fields = { channel: chan.id, after, epoch: this.#host.epoch, limit, current: true };
    const page =
      (direction && (await this.#pages.load(chan, { position, limit, forward }, true))) ||
      (limit === 1 && this.#host.rows && (await this.#row(chan, after + 1))) ||
      (await this.#host.ask("FETCH", { ...fields, freshness: Freshness.Linearizable }));
    if (page.name === "RESET") {
      // The request was made before the session that has named the epoch.
      if (fields.epoch !== this.#host.epoch) return this.history(chan, after, limit, direction);
      // Retention has deleted the events before the floor, or there are none yet.
      if (after >= page.floor! - 1) return [];
      const [first, ...rest] = await this.history(chan, page.floor! - 1, limit);
      return first ? [{ ...first, isOldest: true }, ...rest] : [];
    }
    const events = page.name === "PAGE" ? eventsOf(page) : coveredBy(page, chan.moved);
    if (page.name === "HISTORY_PAGE" && events[0] && (forward ? page.after > after : !page.more))
      events[0] = { ...events[0], isOldest: true };
    let count = page.messages;
    return this.#withSenders(
      chan,
      events.map((event) => ({ ...event, count: (count += messagesIn([event])) })),
    );
  }

  async #withSenders(chan: Chan, events: Event[]): Promise<readonly Event[]> {
    while (await this.#name(chan, events).catch(() => {}));
    return events.map((event) => ({ ...event, sender: chan.names.get(event.from) }));
  }

  /** Looks up a page of senders who are not known, even if they have left. Returns false if all are known. */
  async #name(chan: Chan, events: readonly Event[], expires: Expiry = false): Promise<boolean> {
    const { names } = chan;
    const missing = [...events.map(({ from }) => from), ...chan.typing].filter((from) => from && !names.has(from));
    if (!missing.length) return false;
    const before = Math.min(...missing) - 1;
    await this.#page(chan, before, MemberList.All, expires, Math.min(Math.max(...missing) - before, 200));
    names.set(before + 1, names.get(before + 1)); // do not ask again, even if an older server has not listed this one
    return true;
  }

  members(chan: Chan): Promise<readonly Member[]> {
    return allMembers((after) => this.#page(chan, after, MemberList.Present, true));
  }

  /** Asks for members with higher numbers, and remembers them. */
  async #page(
    { id: channel, names }: Chan,
    after: number,
    list: MemberList,
    expires: Expiry,
    limit = 200,
  ): Promise<MembersPage> {
    const page = await this.#host.ask("MEMBERS", { list, channel, after, limit }, expires);
    for (const { member, user } of page.members) names.set(member, user);
    return page;
  }
}
