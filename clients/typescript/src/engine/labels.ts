/** Keeps the names and pictures of the groups in the list up to date. Only events other than messages change them. */

import { LABEL_MS, LARGE_LABEL_MS, ROW_MEMBERS } from "../base/limits.js";
import { decodeText } from "../wire/bytes.js";
import type { Answer } from "../wire/frames.js";
import { Kind, MemberList, RowState, Setting } from "../wire/values.js";
import type { Chan, Label } from "./channel.js";
import type { Engine } from "./engine.js";
import { markOf } from "./marks.js";
import type { Rows } from "./rows.js";

const othersOf = ({ line }: Chan): number => line.counted - line.count;

export class Labels {
  readonly #loading = new Set<Chan>();
  readonly #timers = new Map<Chan, ReturnType<typeof setTimeout>>();

  constructor(
    private readonly engine: Engine,
    private readonly rows: Rows,
  ) {}

  /** Loads the label of a channel if it may have changed: at once if the last event says so, and otherwise soon. */
  check(chan: Chan): void {
    if (!this.#isDue(chan)) return;
    const { label } = chan;
    const { last } = chan.line;
    const isLarge = markOf(chan).state & RowState.Large;
    const changes = last && (last.type === Kind.Settings || (last.user && !label?.shown.name && !isLarge));
    if (!label || (changes && last.seq > label.head)) return void this.#load(chan);
    if (this.#timers.has(chan)) return;
    const later = () => {
      this.#timers.delete(chan);
      if (this.#isDue(chan)) void this.#load(chan);
    };
    this.#timers.set(chan, setTimeout(later, isLarge ? LARGE_LABEL_MS : LABEL_MS));
  }

  close(): void {
    for (const timer of this.#timers.values()) clearTimeout(timer);
  }

  #isDue(chan: Chan): boolean {
    const { connection, inbox, isClosed } = this.engine;
    const { label, line } = chan;
    if (isClosed || !connection.welcome || !chan.moved || chan.class === "direct") return false;
    // A new device loads the labels of its first screen, and all others together when its list is complete.
    if (this.#loading.has(chan) || !(inbox.isSynced || line.last)) return false;
    return !label || (label.head < line.head && label.others !== othersOf(chan));
  }

  async #load(chan: Chan): Promise<void> {
    const known = { others: othersOf(chan), head: chan.line.head };
    this.#loading.add(chan);
    // A refusal is final, so it must not lead to another request before the next event.
    const unchanged = () => ({ ...known, shown: chan.label?.shown ?? { name: "", avatar: "" } });
    const label = await this.#ask(chan, known).catch(unchanged);
    this.#loading.delete(chan);
    if (this.engine.isClosed || !chan.moved) return;
    chan.label = label;
    this.engine.touch(chan);
  }

  async #ask(chan: Chan, known: Omit<Label, "shown">): Promise<Label> {
    const { engine } = this;
    const { id: channel } = chan;
    const found = await this.rows.load(channel);
    const { settings }: Answer<"DESCRIBE"> = found.SETTINGS ?? (await engine.ask("DESCRIBE", { channel }, chan));
    const text = (id: Setting) => decodeText(settings.get(id) ?? new Uint8Array());
    const archived = !!settings.get(Setting.Archived)?.[0] && { isArchivedForAll: true };
    const shown = { name: text(Setting.Name), avatar: text(Setting.Avatar), ...archived };
    if (shown.name) return { ...known, shown };
    const first = { channel, after: 0, limit: ROW_MEMBERS, list: MemberList.Present };
    const { members } = found.MEMBERS_PAGE ?? (await engine.ask("MEMBERS", first, chan));
    return { ...known, shown: { ...shown, firstMembers: members.map(({ user }) => user) } };
  }
}
