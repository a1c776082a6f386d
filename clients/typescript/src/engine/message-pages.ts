/**
 * Pages of messages (SPEC §10, HISTORY). They leave out edits, reactions and replies in threads, so their cost does not
 * depend on how many of those there are. They only fill history: cached events are continued by FETCH.
 */

import type { Failure } from "../base/errors.js";
import { PAGE } from "../base/limits.js";
import type { Expiry } from "../connection/requests.js";
import type { Answer, Fields, Request } from "../wire/frames.js";
import { Freshness, isEncrypted, Kind } from "../wire/values.js";
import type { Chan } from "./channel.js";
import type { Engine } from "./engine.js";
import { currentOf, type Event, standIn } from "./timeline.js";

type Query = Pick<Request<"HISTORY">, "position" | "limit" | "forward">;

/** Those of the events that a page of messages would have. */
export const shownIn = (events: readonly Event[]): readonly Event[] =>
  events.filter(({ type, threadOnly, from }) => from && type !== Kind.Edit && type !== Kind.Reaction && !threadOnly);

/**
 * The events of a page. Stand-ins mark the ends of its range if those are left out, so that the first and the last
 * event tell what is loaded. `time` is theirs if the page has no event.
 */
export function coveredBy(page: Fields<"HISTORY_PAGE">, time: number): Event[] {
  const { after, last } = page;
  const events = currentOf(page.events, page);
  // A server must not hide the events at which the readers of an encrypted chat change.
  if (isEncrypted(page.channel) && events.length < last - after) return [];
  const omitted = (seq: number, near?: Event) => ({ ...standIn(seq, near?.time ?? time), asOf: page.head, skipped: 0 });
  if (after < last && events[0]?.seq !== after + 1) events.unshift(omitted(after + 1, events[0]));
  if (after < last && events.at(-1)!.seq < last) events.push(omitted(last, events.at(-1)));
  return events.map((event, at) => {
    const skipped = event.seq - 1 - (events[at - 1]?.seq ?? after);
    return skipped ? { ...event, skipped } : event;
  });
}

const isCrowded = (events: number, shown: number): boolean => events >= PAGE && shown < events / 2;

/** The newest events of a timeline. If most of them are not shown, as many earlier ones that are precede them. */
export function newestOf({ id, line: { events } }: Chan, count: number): readonly Event[] {
  const newest = events.slice(-count);
  if (isEncrypted(id) || !isCrowded(newest.length, shownIn(newest).length)) return newest;
  const earlier = shownIn(events.slice(0, -count)).slice(-count);
  if (earlier.length) newest[0] = { ...newest[0]!, skipped: newest[0]!.seq - 1 - earlier.at(-1)!.seq };
  return [...earlier, ...newest];
}

export class MessagePages {
  /** The session in which the server did not know the request. */
  #refusedIn: unknown = null;

  constructor(private readonly host: Pick<Engine, "connection" | "epoch" | "rows" | "summaries" | "ask">) {}

  /** The server cannot apply the changes of an encrypted chat, so its pages would leave out nothing. */
  #isOffered({ id }: Chan): boolean {
    return this.#refusedIn !== this.host.connection.welcome && !isEncrypted(id);
  }

  /**
   * Whether the timeline takes such pages. Without `summaries` it has every event, unless most events of the channel,
   * or of its loaded part, are not shown.
   */
  fill(chan: Chan): boolean {
    const { counted, count, cursor, before, events } = chan.line;
    return (
      this.#isOffered(chan) &&
      (this.host.summaries || isCrowded(counted, count) || isCrowded(cursor - before, shownIn(events).length))
    );
  }

  /**
   * Loads a page that reflects the event `atLeast`, or without it all acknowledged ones. Undefined if the caller has to
   * use FETCH.
   */
  async load(chan: Chan, query: Query, expires: Expiry, atLeast?: number): Promise<Answer<"HISTORY"> | undefined> {
    if (!this.#isOffered(chan)) return undefined;
    const { host } = this;
    const { id: channel, line, names } = chan;
    if (query.limit === 1 && !query.forward && !chan.watchers && host.rows) {
      const row = await host.rows.load(channel, query.position ? query.position - 1 : line.head, true);
      for (const { member, user } of row.MEMBERS_PAGE?.members ?? []) names.set(member, user);
      if (row.HISTORY_PAGE) return row.HISTORY_PAGE;
      if (row.PAGE) return this.#refused();
    }
    const freshness = atLeast === undefined ? Freshness.Linearizable : Freshness.AtLeast;
    return host
      .ask("HISTORY", { ...query, channel, epoch: host.epoch, freshness, atLeast }, expires)
      .catch((error: Failure) => (error.code === "unsupported" ? this.#refused() : Promise.reject(error)));
  }

  #refused(): undefined {
    this.#refusedIn = this.host.connection.welcome;
  }
}
