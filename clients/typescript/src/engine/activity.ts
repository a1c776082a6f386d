/** Who is online (W-PRES-2), who is typing (W-TYP-2) and who has read what (W-SEEN-1). */

import type { Presence } from "../api.js";
import { steadyNow } from "../base/clock.js";
import { TYPING_MS, TYPING_MS_MAX, WATCHED_MAX } from "../base/limits.js";
import type { Welcome } from "../connection/connection.js";
import type { Fields, Frame, Request } from "../wire/frames.js";
import { RowState } from "../wire/values.js";
import type { Chan } from "./channel.js";
import type { Engine } from "./engine.js";

/** What screens watch to learn who is online. To watch chosen users, their ids follow it, each after a comma. */
export const PRESENCE = "presence";

/** What this part needs from the engine. */
type Host = Pick<Engine, "connection" | "emit" | "ask" | "channel" | "load" | "members" | "touch">;

/** Adds reported states. What the server does not know stays as it was (W-PRES-5). */
export function withStates(
  before: Iterable<[string, Presence]>,
  users: Fields<"PRESENCE_UPDATE">["users"],
): ReadonlyMap<string, Presence> {
  const known = new Map(before);
  for (const { user, status, lastActiveAt } of users) {
    if (status !== "unknown") known.set(user, { isOnline: status === "online", lastActiveAt, asOf: Date.now() });
  }
  return known;
}

/** Changes the number of screens that watch a key. Keys without any are removed. */
export function tally(counts: Map<string, number>, key: string, change: number): void {
  const count = (counts.get(key) ?? 0) + change;
  if (count) counts.set(key, count);
  else counts.delete(key);
}

export class Activity {
  readonly #host: Host;
  /** Number of screens that show who is online, by the key that they watch. */
  readonly #watchers = new Map<string, number>();
  #known: ReadonlyMap<string, Presence> = new Map();
  /** The fields of PRESENCE. All requests share them, so that a repeated one cannot restore an earlier choice. */
  readonly #wanted: Partial<Request<"PRESENCE">> = {};
  /** Whether the flag was ever set by a call. AUTH may have been in flight then, so each session gets it again. */
  #isSwitched = false;
  /** What the last PRESENCE contained, and the session that has it. */
  #asked = "";
  #session: Welcome | undefined;
  /** When the server last learned that the user is typing. Missing: not since the last message. */
  readonly #typedAt = new Map<Chan, number>();
  /** Until nobody is typing any more. */
  readonly #timers = new Map<Chan, ReturnType<typeof setTimeout>>();

  constructor(host: Host) {
    this.#host = host;
  }

  /** More or fewer screens show who is online. */
  watch(key: string, change: number): void {
    tally(this.#watchers, key, change);
    this.#host.emit("presence", this.#known);
  }

  setInvisible(isInvisible: boolean): void {
    this.#host.connection.invisible = isInvisible;
    this.#isSwitched = true;
  }

  /** Chosen people, then those at the top of the list. The server shows only those who have accepted their channel. */
  #watched(listed: () => readonly Chan[]): string[] {
    if (!this.#watchers.size) return []; // the list may have 20,000 channels
    const accepted = listed().filter(({ mark }) => mark?.userSeq && !(mark.state & RowState.Awaited));
    const peers = accepted.flatMap(({ peer }) => peer ?? []);
    const chosen = new Set([...this.#watchers.keys()].flatMap((key) => key.split(",").slice(1)));
    const recent = this.#watchers.has(PRESENCE) ? peers : [];
    return [...new Set([...peers.filter((peer) => chosen.has(peer)), ...recent])].slice(0, WATCHED_MAX);
  }

  /** Sends the watch list and the flag `invisible` if the session does not have them. */
  update(listed: () => readonly Chan[]): void {
    const { welcome: session, invisible: isInvisible } = this.#host.connection;
    if (isInvisible !== this.#wanted.invisible) this.#host.emit("invisible", (this.#wanted.invisible = isInvisible));
    if (!session) return;
    const users = this.#watched(listed);
    const asked = [...users].sort().join() + (this.#isSwitched ? isInvisible : "");
    if (asked === (session === this.#session ? this.#asked : "")) return; // a session begins with an empty list
    this.#asked = asked;
    this.#session = session;
    const fields = Object.assign(this.#wanted, { invisible: isInvisible, users });
    this.#host.ask("PRESENCE", fields, false).then(
      (answer) => this.#learn(answer),
      () => {},
    );
  }

  /** Takes what the server reports without a request. Returns false for other frames. */
  take(frame: Frame): boolean {
    if (frame.name === "TYPING_UPDATE") this.#type(this.#host.channel(frame.channel), frame.members);
    else if (frame.name === "SEEN_BY") this.#see(this.#host.channel(frame.channel), frame.marks);
    else if (frame.name === "PRESENCE_UPDATE" && frame.change) this.#learn(frame);
    else return false;
    return true;
  }

  #learn({ users }: Fields<"PRESENCE_UPDATE">): void {
    this.#host.emit("presence", (this.#known = withStates(this.#known, users)));
  }

  #type(chan: Chan, members: readonly number[]): void {
    chan.typing = members;
    clearTimeout(this.#timers.get(chan));
    if (members.length)
      this.#timers.set(
        chan,
        setTimeout(() => this.#type(chan, []), TYPING_MS_MAX),
      );
    this.#host.load(chan);
  }

  #see(chan: Chan, marks: Fields<"SEEN_BY">["marks"]): void {
    const seen = (chan.seen ??= new Map());
    for (const { member, read, received } of marks) {
      const [before, arrived] = seen.get(member) ?? [0, 0];
      seen.set(member, [Math.max(read, before), Math.max(received, arrived)]);
    }
    const touch = () => this.#host.touch(chan);
    if (marks.some(({ member }) => !chan.names.has(member))) this.#host.members(chan.id).then(touch, () => {});
    touch();
  }

  /** The user is typing, or has discarded the text. */
  typing(chan: Chan, isTyping: boolean): void {
    const now = steadyNow();
    const before = this.#typedAt.get(chan);
    if (isTyping ? now - (before ?? 0) < TYPING_MS : !before) return;
    if (isTyping) this.#typedAt.set(chan, now);
    else this.#typedAt.delete(chan);
    this.#host.connection.send("TYPING", { channel: chan.id, stopped: !isTyping });
  }

  /** The user has sent a message, which ends the typing for the server as well. */
  sent(chan: Chan): void {
    this.#typedAt.delete(chan);
  }

  close(): void {
    for (const timer of this.#timers.values()) clearTimeout(timer);
  }
}
