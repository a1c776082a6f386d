/**
 * Stands between the engine, which has only ciphertext, and the tabs, which get only plaintext.
 *
 *     calls ─► Layer ─► Room ─► Chat ─► ts-mls          snapshots ◄─ Layer ◄─ Engine
 *                        └─► Engine     └─► Vault ─────────────────────┘
 */

import type { ChannelInfo, Timeline, Unreadable } from "../api.js";
import { failure, thrown } from "../base/errors.js";
import { Rounds } from "../base/rounds.js";
import { filesOf } from "../client/attachments.js";
import { numberIn } from "../engine/changes.js";
import type { Engine } from "../engine/engine.js";
import type { Emit, Row, Update } from "../engine/store.js";
import type { Event } from "../engine/timeline.js";
import { decodeText } from "../wire/bytes.js";
import type { Attributes, Frame } from "../wire/frames.js";
import { Attribute, isEncrypted, Kind } from "../wire/values.js";
import type { ExportedMessage, KeyState, Safety } from "./api.js";
import { archive, beginningOf, type Reading, restore } from "./archive.js";
import { sleep } from "./commit.js";
import { type Ask, Device, hasPassed, held, untrue } from "./device.js";
import { isFor } from "./envelope.js";
import { expire } from "./expiry.js";
import { isDirect, unchecked } from "./facts.js";
import { leavesOf, read } from "./group.js";
import { addedIn, contentOf, type Entry, emojiOf } from "./history.js";
import { certificateOf, isCertified, safetyCode } from "./identity.js";
import {
  ARCHIVE_MS,
  CLOCK_ERROR_MS,
  GROUPS_CACHED,
  LATE_READS,
  RECOVERY_MS,
  RETRY_MS,
  ROWS_MS,
  SETTLE_MS,
  UNDRAWN_MS,
  UPKEEP_MS,
  WAIT_MS,
} from "./limits.js";
import { birthOf } from "./pins.js";
import { isUnaddressed, isWaiting } from "./relay.js";
import { pendingOf, reveal } from "./reveal.js";
import { type Owner, Room } from "./room.js";
import { type Filter, search } from "./search.js";
import { loadSuite } from "./suite.js";
import { Turns } from "./turns.js";
import { browserVault, storeVault, unsentIn } from "./vault.js";

/** What `keysOf` calls. */
export type Methods = Pick<
  Layer,
  | "load"
  | "setUp"
  | "recover"
  | "open"
  | "safety"
  | "trust"
  | "search"
  | "isCaughtUp"
  | "readers"
  | "awaited"
  | "reactors"
  | "unsent"
  | "archive"
  | "sendWithout"
  | "discard"
  | "addressees"
  | "checkName"
  | "export"
>;

/** What the engine has last said of a channel, and what the tabs have got. */
interface View {
  readonly drawing: Rounds;
  row?: Row;
  timeline?: Timeline | undefined;
  shown?: Row;
  wasRequest?: boolean | undefined;
  drawn?: Timeline | undefined;
  /** The event for whose plaintext snapshots wait no longer. */
  overdue?: number;
  /** The head for which it has had the engine load a preview. */
  previewed?: number;
}

const UNREADABLE = { sender: undefined, thread: undefined, text: "", files: [] };

/** Whether two values have the same parts, down to a depth. */
function isAlike(one: unknown, other: unknown, depth: number): boolean {
  if (one === other || !depth || !one || !other || typeof one !== "object") return one === other;
  const partsOf = (it: object) => (it instanceof Map ? [...it] : Object.entries(it));
  const [left, right] = [partsOf(one), partsOf(other)];
  return (
    left.length === right.length &&
    left.every(([key, value], at) => key === right[at]![0] && isAlike(value, right[at]![1], depth - 1))
  );
}

export class Layer implements Owner {
  readonly turns = new Turns((id) => this.engine.channel(id).moved);
  #standing: KeyState["standing"] | undefined;
  #device: Device | undefined;
  #loading: Promise<Device> | undefined;
  /** The most recently used last. */
  readonly #rooms = new Map<string, Room>();
  readonly #views = new Map<string, View>();
  /** Changes of the enrollment and writes to the archive, one after the other. */
  #last: Promise<unknown> = Promise.resolve();
  /** Rows that wait for the next snapshot of the list. */
  readonly #rows = new Set<View>();
  /** The last result of `#withExcluded` for an event, and the keys for which it holds. */
  readonly #excluded = new WeakMap<Event, { keys: string; event: Event }>();
  readonly #expiring = new Rounds();
  /** What the archive had at the enrollment, for as long as this device looks for more. */
  #restored: Reading | undefined;
  #isErased = false;
  #announced = "";
  #upkeepAt = Infinity;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    readonly engine: Engine,
    private readonly emit: Emit,
  ) {
    queueMicrotask(() => {
      for (const chan of engine.channels.values()) if (isEncrypted(chan.id)) engine.touch(chan);
    });
    this.doubt();
  }

  get isReady(): boolean {
    return this.#standing === "ready" && !this.engine.ending;
  }

  isRequest(id: string): boolean {
    return this.#views.get(id)?.row?.[0].isRequest ?? true;
  }

  #isFollowed(id: string): boolean {
    return !this.isRequest(id) || !!this.engine.channel(id).watchers;
  }

  /** Resolves when the sends so far are in the vault, or that takes too long. */
  async settle(): Promise<void> {
    let timer;
    const written = this.#opened()
      .then(() => sleep(0))
      .then(() => Promise.all([...this.#rooms.values()].map((room) => room.settle())));
    await Promise.race([written.catch(() => {}), new Promise((resolve) => (timer = setTimeout(resolve, SETTLE_MS)))]);
    clearTimeout(timer);
  }

  #opened(): Promise<Device> {
    this.#loading ??= this.#open();
    return this.#loading.catch((error) => {
      this.#loading = undefined;
      throw error;
    });
  }

  async #open(): Promise<Device> {
    const { engine } = this;
    await engine.loaded;
    if (!engine.meta.user) await engine.ask("MENTIONS", { before: 0, limit: 1 }); // any answer needs a session
    const user = engine.meta.user!;
    const suite = await loadSuite().catch(() => {
      this.#stand("unsupported");
      throw thrown(failure("unsupported", "this runtime lacks Ed25519 or X25519, or the page has no https", "give up"));
    });
    const onErased = () => {
      this.#isErased = true;
      this.#announce();
    };
    const vault = engine.store?.share ? await browserVault(user, false, onErased) : storeVault(engine);
    const device = new Device(user, suite, vault, this.#ask, () => engine.epoch);
    const [, [restored]] = await Promise.all([device.load(), vault.get<[Reading]>("l")]);
    this.#device = device;
    if (restored) void this.#readOn(restore(device, restored), restored);
    if (device.own && !device.own.isRestoring && !device.unseen) this.#stand("ready"); // until the server says otherwise
    return device;
  }

  readonly #ask: Ask = (name, fields, channel = (fields as { channel?: string }).channel) => {
    const room = this.#rooms.get(channel!);
    return this.engine.ask(name, fields, !channel || !!room?.watchers || (room ?? { watchers: 0 }));
  };

  #room(id: string): Room {
    const room = this.#rooms.get(id) ?? new Room(this, this.#device!, id);
    if (this.#rooms.delete(id)) {
      this.#rooms.set(id, room);
      return room;
    }
    this.#rooms.set(id, room);
    room.resume();
    return room;
  }

  #stand(standing: KeyState["standing"]): void {
    this.#standing = standing;
    this.#announce();
    for (const room of this.#rooms.values()) room.resume();
    for (const id of this.#views.keys()) this.#draw(id);
  }

  #announce(): void {
    const { trusted = [], refused = [] } = this.#device ?? {};
    const waiting = [...this.#rooms]
      .flatMap(([id, { waitsFor }]) => (waitsFor ? [[id, waitsFor] as const] : []))
      .sort();
    const changed = [...trusted].flatMap(([user, { offered }]) => (offered ? user : []));
    const keyless = [...this.#rooms]
      .flatMap(([id, room]) => (room.keyless ? [[id, room.keyless] as const] : []))
      .sort();
    const clockError = Math.abs(this.engine.clockOffset) > CLOCK_ERROR_MS ? -this.engine.clockOffset : 0;
    const hasUnsaved = [...this.#rooms.values()].some(({ isUnsaved }) => isUnsaved);
    const state = {
      standing: this.#standing,
      hasUnsaved,
      isErased: this.#isErased,
      waiting,
      keyless,
      clockError,
      changed,
      refused: [...refused],
    };
    if (!state.standing || this.#announced === (this.#announced = JSON.stringify(state))) return;
    this.emit("keys", { ...state, waiting: new Map(waiting), keyless: new Map(keyless) });
  }

  #alone<T>(task: (device: Device) => Promise<T>): Promise<T> {
    const result = this.#last.then(() => this.#opened()).then(task);
    this.#last = result.catch(() => {});
    return result;
  }

  doubt(): void {
    this.#keepUpIn(this.#standing ? RETRY_MS : 0);
  }

  /** Checks the enrollment, archives and drops expired messages, no later than after this time. */
  #keepUpIn(ms: number): void {
    if (Date.now() + ms >= this.#upkeepAt || this.engine.ending) return;
    clearTimeout(this.#timer);
    this.#upkeepAt = Date.now() + ms;
    this.#timer = setTimeout(async () => {
      this.#upkeepAt = Infinity;
      const isDone = await this.load()
        .then(() => (this.isReady ? this.archive() : undefined))
        .then(
          () => true,
          () => false,
        );
      this.#expire();
      this.#keepUpIn(isDone || this.#standing === "unsupported" ? UPKEEP_MS : RETRY_MS);
    }, ms);
  }

  /** The next check repeats it after a failure. */
  #expire(): void {
    if (this.isReady) void this.#expiring.run(() => expire(this.#device!).catch(() => {}));
  }

  // Between the engine and the tabs

  frame(frame: Frame): void {
    if (frame.name !== "DELIVER" || !this.#device || !isEncrypted(frame.channel) || !this.#isFollowed(frame.channel))
      return;
    this.#room(frame.channel).deliver(frame);
    // It may be a new one of this user, which needs the message just before this event too.
    if (frame.kind === Kind.Devices) void sleep(WAIT_MS).then(() => this.#device!.history.hasNews && this.#keepUpIn(0));
  }

  /** Takes what the engine emits. */
  take(update: Update): void {
    const [key, value] = update;
    if (key === "timeline" && isEncrypted(value.channel)) return this.#see(value.channel, { timeline: value.timeline });
    if (key === "rows" || key === "all rows") {
      const rows = value.flatMap((row): Row[] => {
        const [info, moved] = row;
        if (!isEncrypted(info.id)) return [row];
        this.#see(info.id, { row });
        const [shown] = this.#views.get(info.id)!.shown ?? [];
        return shown && key === "rows" ? [] : [[shown ?? unchecked(info), moved]];
      });
      return rows.length || key !== "rows" ? this.emit(key, rows) : undefined;
    }
    this.emit(...update);
    const { ending } = this.engine;
    if (key === "state" && value.status === "online") this.#keepUpIn(0);
    if (key !== "state" || !ending) return;
    clearTimeout(this.#timer);
    this.#upkeepAt = Infinity;
    for (const room of this.#rooms.values()) room.end(ending);
    if (this.engine.isClosed) this.#device?.vault.close();
  }

  /** A new watcher needs a snapshot, even if nothing has changed. */
  watched(id: string): void {
    delete this.#views.get(id)?.drawn;
    this.turns.admit(id);
  }

  #see(id: string, seen: Partial<View>): void {
    this.#views.set(id, Object.assign(this.#views.get(id) ?? { drawing: new Rounds() }, seen));
    this.#draw(id);
  }

  changed({ id }: Room): void {
    this.#announce();
    this.#draw(id);
    if (this.#device?.history.hasNews) this.#keepUpIn(ARCHIVE_MS);
    if (this.#rooms.size <= GROUPS_CACHED) return;
    for (const room of [...this.#rooms.values()].slice(0, -GROUPS_CACHED)) if (!room.tasks) room.chat.unload();
  }

  #draw(id: string): void {
    const view = this.#views.get(id);
    if (this.#standing === "unsupported" && view?.timeline) {
      const timeline = { ...view.timeline, events: [], pending: [], hasOlder: false };
      return this.emit("timeline", { channel: id, timeline });
    }
    if (this.#standing && this.#device) void view?.drawing.run(() => this.#show(this.#room(id), view).catch(() => {}));
  }

  /** Emits a channel as far as the device has followed it, so that no event shows before its plaintext. */
  async #show(room: Room, view: View): Promise<void> {
    const { chat, id } = room;
    await room.opened;
    const { row, timeline } = view;
    const { head = 0 } = row?.[0] ?? {};
    if (!head) room.head = 0; // the user has left, or the server was restored
    if (row?.[1] && this.#isFollowed(id)) void room.follow(head);
    const { wasRequest } = view;
    view.wasRequest = row?.[0].isRequest;
    if (wasRequest && !view.wasRequest) room.resume();
    if (row && !row[1] && view.shown?.[1]) {
      delete view.shown;
      room.conclude();
    }
    if (room.tasks && head === room.cursor + 1 && view.overdue !== head) {
      return void setTimeout(() => this.#see(id, { overdue: head }), UNDRAWN_MS);
    }
    const through = this.isReady ? room.cursor : Infinity;
    const isKnown = ({ seq }: { seq: number }) => seq <= through;
    // Read before the events, so that a message is always in one of the two.
    const { unsent } = chat.outbox;
    if (timeline && this.engine.channel(id).watchers) {
      const events = await this.#reveal(room, (timeline.events as Event[]).filter(isKnown), true);
      const last = events.at(-1)?.seq ?? 0;
      const stored = await Promise.all(
        chat.outbox.outcomes.map(async ([key, outcome]) => {
          if (outcome.outcome !== "stored" || outcome.seq <= last || !last) return [];
          const entries = (await chat.device.history.of(id, outcome.seq)).filter(
            (entry) => entry.key === key && entry.kind === Kind.Message,
          );
          return entries.map((entry) => ({
            ...pendingOf(id, { ...entry, key, time: entry.ts }),
            state: "stored" as const,
          }));
        }),
      );
      const isShown = (key: string) =>
        [...events.slice(-unsent.length - 50), ...stored.flat()].some((other) => other.key === key);
      const open = unsent
        .filter(({ kind, key }) => kind === Kind.Message && !isShown(key))
        .map((one) => pendingOf(id, one));
      const loading = timeline.loading || (!events.length && timeline.events.length > 0);
      const readers = await this.#receipts(id, timeline.readers, events);
      const keysGained = chat.device.history.gained;
      const readerChanges = chat.lines.flatMap(([seq, change]) => (seq > last ? change : []));
      const drawn = {
        ...timeline,
        events: await this.#withExcluded(id, events, [...timeline.receivers.keys()]),
        readers,
        readerChanges,
        keysGained,
        pending: [...stored.flat(), ...open],
        loading,
      };
      this.#announce(); // the warning of a changed key must not follow the messages that it is about
      // Every step of a message gets here, and each snapshot costs the page a frame.
      if (!isAlike(drawn, view.drawn, 3)) this.emit("timeline", { channel: id, timeline: (view.drawn = drawn) });
    } else view.timeline = view.drawn = undefined;
    if (!row) return;
    const [info, before] = [row[0], view.shown?.[0]];
    // The engine loads the newest chats, but a change of keys makes all of them look new.
    if (!info.last && row[1] && view.previewed !== head) void this.engine.load(this.engine.channel(id));
    const peer = await chat.device.knownPeer(id, info.peer);
    if (isDirect(id) && !peer && row[1] && view.previewed !== head)
      chat.device.peerOf(id).then(
        () => this.#draw(id),
        () => {},
      );
    view.previewed = head;
    const [found] = await this.#reveal(room, info.last ? [info.last as Event] : [], true);
    const last = found && (isKnown(found) || !found.unreadable || !this.#isFollowed(id) ? found : before?.last);
    const next: ChannelInfo = { ...unchecked(info), peer, last, unsent: unsent.length };
    if (isAlike(next, before, 1) && view.shown?.[1] === view.row![1]) return;
    view.shown = [next, view.row![1]];
    const isFirst = !this.#rows.size;
    this.#rows.add(view);
    if (room.watchers || unsent.length !== (before?.unsent ?? 0)) this.#emitRows();
    else if (isFirst) setTimeout(() => this.#emitRows(), ROWS_MS);
  }

  /** Leaves out the marks at messages that were not sent to their users. */
  async #receipts(id: string, marks: Timeline["readers"], events: readonly Event[]): Promise<Timeline["readers"]> {
    const kept = new Map(marks);
    for (const [user, mark] of marks) {
      const last = events.findLast(({ kind, seq, threadOnly }) => kind === "message" && !threadOnly && seq <= mark);
      if (last && !(await this.addressees(id, last.seq, [user])).length) kept.delete(user);
    }
    return kept;
  }

  /** Names at each of the user's messages those receivers who cannot read it. */
  #withExcluded(id: string, events: readonly Event[], users: readonly string[]): Promise<Event[]> {
    const keys = JSON.stringify(users.map((user) => [user, this.#device!.trusted.get(user)]));
    const annotate = async (event: Event) => {
      if (!event.own || event.kind !== "message") return event;
      const known = this.#excluded.get(event);
      if (known?.keys === keys) return known.event;
      const addressees = await this.addressees(id, event.seq, users);
      const excluded = users.filter((user) => !addressees.includes(user));
      const annotated = excluded.length ? { ...event, excluded } : event;
      this.#excluded.set(event, { keys, event: annotated });
      return annotated;
    };
    return Promise.all(events.map(annotate));
  }

  /** Each snapshot costs the page a frame, and hundreds of chats may change at once. */
  #emitRows(): void {
    const rows = [...this.#rows].flatMap(({ shown }) => (shown ? [shown] : []));
    this.#rows.clear();
    if (rows.length && !this.engine.isClosed) this.emit("rows", rows);
  }

  #reveal({ chat }: Room, events: readonly Event[], isLive: boolean): Promise<Event[]> {
    const restored = this.#restored ? (this.#restored.newest.get(chat.id) ?? 0) : Infinity;
    const otherwise = ({ seq, time }: Event): Unreadable => {
      if (!this.isReady) return "locked";
      if (isUnaddressed(chat, seq, time)) return "unaddressed";
      return seq > restored && !this.#views.get(chat.id)?.wasRequest ? "loading" : "earlier";
    };
    return Promise.all(events.map((event) => reveal(chat, event, otherwise(event), isLive)));
  }

  /** Takes a call about an encrypted channel, or one of {@link Methods}. `plain` passes it to the engine. */
  async call(name: string, [id, ...args]: unknown[], plain: () => Promise<unknown>): Promise<unknown> {
    if (name === "markRead" && (await this.#isPlaceholder(id as string, args[0] as number | undefined))) return;
    if (this.engine.isClosed || !["keys", "send", "discard", "history", "listed"].includes(name)) return plain();
    if (name === "keys") return (this[id as keyof Methods] as (...args: unknown[]) => unknown)(...args);
    await this.#opened();
    const room = this.#room(id as string);
    if (name === "discard") return room.discard(args[0] as string);
    if (name === "send") {
      const [key, kind, body, attributes, time] = args as [string, Kind, Uint8Array, Attributes, number];
      if (kind === Kind.Delete || kind === Kind.Pin)
        return this.engine.send(room.id, `!${key}`, kind, body, attributes, time);
      const outcome = await room.send({ key, kind, body, attributes, time });
      // No one else could pass on the key of this message.
      if (leavesOf(room.chat.group).every(({ user }) => user === this.#device!.user))
        void room.idle.then(() => this.#keepUpIn(0));
      return outcome;
    }
    const answer = (await plain()) as Event[] | { events: Event[] };
    const events = Array.isArray(answer) ? answer : answer.events;
    await room.reach(Math.max(0, ...events.map(({ asOf }) => asOf)));
    const revealed = await this.#reveal(room, events, false);
    return Array.isArray(answer) ? revealed : { ...answer, events: revealed };
  }

  /** Whether a mark would pass the placeholder of a message that may still become readable. */
  async #isPlaceholder(id: string, through = 0): Promise<boolean> {
    await this.#opened();
    if (!this.#standing) await this.load();
    if (!this.isReady) return true;
    const room = this.#room(id);
    await room.reach(Math.min(through, this.engine.channel(id).line.head));
    return isWaiting(room.chat, this.#views.get(id)?.row?.[0].read ?? 0, through);
  }

  // Methods

  load(): Promise<void> {
    return this.#alone(async (device) => this.#stand(await device.standing()));
  }

  setUp(recoveryKey: string, name: string, replaces: boolean): Promise<void> {
    return this.#alone(async (device) => {
      await this.#drain(device);
      await device.begin(recoveryKey, name, true, replaces);
      device.own!.since = Date.now() + this.engine.clockOffset;
      await device.vault.write(new Map<string, unknown>([["d", device.own], birthOf(device)]));
      this.#restart();
    });
  }

  recover(recoveryKey: string, name: string, replaces: boolean): Promise<void> {
    return this.#alone(async (device) => {
      const reads = restore(device, await beginningOf(device.suite, recoveryKey, device.user));
      if (replaces && !(await reads.next()).value.newest.size) {
        throw thrown(
          failure(
            "wrong_key",
            "this key opens nothing in the archive, so nothing shows that it was the user's",
            "give up",
          ),
        );
      }
      await this.#drain(device);
      await device.begin(recoveryKey, name, false, replaces);
      const { value: restored } = await reads.next();
      device.own!.isRestoring = false;
      await device.vault.write(
        new Map<string, unknown>([
          ["d", device.own],
          ["x", undefined],
          ["l", restored],
        ]),
      );
      void this.#readOn(reads, restored);
      this.#restart();
      this.#expire();
    });
  }

  /**
   * The other devices archive their newest messages when they learn of this one. The vault has the secrets
   * of the archive until that is over, and until all chats have passed the grants for earlier devices.
   */
  async #readOn(reads: AsyncGenerator<Reading>, restored: Reading): Promise<void> {
    this.#restored = restored;
    const device = this.#device!;
    const recovered = (device.recovered = { seed: restored.seed, at: Date.now() });
    for (let left = LATE_READS; this.#restored;) {
      await sleep(RETRY_MS);
      const hasFailed = await reads.next().then(
        () => false,
        () => true,
      ); // the user can recover again
      if (this.#restored !== restored || this.engine.ending) return;
      if (hasFailed || !--left) this.#restored = undefined;
      for (const [id, view] of this.#views) {
        delete view.drawn; // `follow` and windows may wait for events before the snapshot
        this.#draw(id);
      }
    }
    while (!this.isCaughtUp() && !hasPassed(recovered.at, RECOVERY_MS)) {
      await sleep(RETRY_MS);
      if (this.#restored || this.engine.ending) return;
    }
    await device.vault.write(new Map([["l", undefined]])).catch(() => {}); // again after the next start
  }

  /** The encrypted chats in the user's list, or one of them. */
  #listed(only?: string) {
    return [...this.engine.channels.values()].filter(
      ({ id, moved }) => moved && isEncrypted(id) && id === (only ?? id),
    );
  }

  isCaughtUp(channel?: string): boolean {
    const followed = this.#listed(channel).filter(({ id }) => this.#isFollowed(id));
    return followed.every(({ id, line }) => (this.#rooms.get(id)?.cursor ?? 0) >= line.head);
  }

  /** Under another key, this device can no longer read what was sent to it so far. */
  async #drain({ own }: Device): Promise<void> {
    if (!own || own.isRestoring) return;
    for (const { id, line } of this.#listed()) await this.#room(id).drain(line.head);
  }

  /** The device may have another key now. */
  #restart(): void {
    const { signatureKey } = this.#device!.certificate;
    for (const { chat } of this.#rooms.values()) if (chat.progress?.signatureKey !== signatureKey) chat.forget();
    this.#stand("ready");
  }

  async open(peer: string): Promise<string> {
    const [device, answer] = await Promise.all([this.#opened(), this.engine.ask("OPEN", { encrypted: true, peer })]);
    const { channel } = answer;
    const found = isEncrypted(channel) && ((await device.knownPeer(channel, peer)) ?? (await device.peerOf(channel)));
    if (found !== peer) throw untrue("the server has opened another chat");
    return this.engine.entered(answer, peer);
  }

  async safety(user: string): Promise<Safety> {
    const device = await this.#opened();
    const { userKey, devices } = await device.ask("DEVICES", { user });
    const trust = await device.noteKey(user, userKey);
    this.#announce();
    if (!trust) throw thrown(failure("not_found", "the user has no key", "give up"));
    const [key, names] = [trust.offered ?? trust.key, []] as [string, string[]];
    for (const leaf of devices.flatMap((one) => read(one.package, "mls_key_package")?.keyPackage.leafNode ?? [])) {
      const found = certificateOf(leaf);
      if (found.user === user && found.userKey === key && (await isCertified(device.suite, leaf)))
        names.push(found.name);
    }
    const code = await safetyCode(device.suite, [device.user, device.certificate.userKey], [user, key]);
    return { code, isVerified: !trust.offered && !!trust.isCompared, devices: names };
  }

  async trust(user: string, code: string, isCompared: boolean): Promise<void> {
    const device = await this.#opened();
    const { offered, key = "", accepted = 0 } = device.trustIn(user) ?? {};
    const present =
      key && (await safetyCode(device.suite, [device.user, device.certificate.userKey], [user, offered ?? key]));
    if (present !== code) throw thrown(failure("conflict", "this is not the code of the user's key", "give up"));
    // The page may close at any step, so the warning ends only after this. The second call takes what arrives meanwhile.
    if (offered) await device.history.release(user, offered);
    if (user !== device.user)
      await device.setTrust(user, {
        key: offered ?? key,
        isCompared,
        accepted: Math.max(Date.now() + this.engine.clockOffset, accepted + 1),
      });
    const unsaved = [...this.#rooms.values()].filter(({ chat }) => chat.changes.size).map((room) => room.idle);
    this.#stand(this.#standing!);
    await Promise.all(unsaved);
    await device.history.release(user, offered ?? key);
    this.#keepUpIn(ARCHIVE_MS);
    for (const id of this.#views.keys()) this.#draw(id);
  }

  async search(query: string, channel: string | undefined, only: Filter) {
    const channels = this.#listed(channel).map(({ id }) => id);
    return search((await this.#opened()).vault, query, channels, only);
  }

  async readers(channel: string) {
    await this.#opened();
    return this.#room(channel).readers();
  }

  async awaited(channel: string) {
    await this.#opened();
    return this.#room(channel).awaited();
  }

  async sendWithout(channel: string, users: readonly string[]): Promise<void> {
    await this.#opened();
    return this.#room(channel).sendWithout(users);
  }

  async discard(channel: string): Promise<void> {
    await this.#opened();
    const room = this.#room(channel);
    await room.opened;
    await Promise.all(room.chat.outbox.unsent.map(({ key }) => room.discard(key)));
  }

  async addressees(channel: string, seq: number, users: readonly string[]): Promise<readonly string[]> {
    const device = await this.#opened();
    const content = contentOf(await device.history.of(channel, seq));
    if (!content?.addressees?.length) return users;
    return users.filter((user) => {
      const leafOf = () => leavesOf(this.#rooms.get(channel)?.chat.group).find((leaf) => leaf.user === user);
      const trust = device.trustIn(user);
      const userKey = trust?.offered ?? trust?.key ?? leafOf()?.userKey;
      return userKey && isFor(content, { user, userKey });
    });
  }

  async checkName(name: string, user: string, accepts: boolean): Promise<boolean> {
    const device = await this.#opened();
    return device.checkName(name, user, accepts, this.#standing === "locked");
  }

  async export(): Promise<ExportedMessage[]> {
    const messages: ExportedMessage[] = [];
    const { history, vault } = await this.#opened();
    for (const { id, line } of this.#listed()) if (this.#isFollowed(id)) await this.#room(id).reach(line.head);
    for await (const [channel, entries] of history.all()) {
      const content = contentOf(entries);
      if (!content || content.kind === Kind.Delete) continue;
      const { target: seq, ts: time, sender, body, attributes } = content;
      const thread = numberIn(attributes, Attribute.Thread);
      const known = content.failure ? UNREADABLE : { sender, thread, text: decodeText(body), files: filesOf(content) };
      messages.push({ channel, seq, time, ...known });
    }
    for (const [row, { target: seq, ts: time, kind }] of await vault.scan<Entry>("w/")) {
      const channel = row.split("/")[1]!;
      const content = contentOf(await history.of(channel, seq));
      if (kind !== Kind.Reaction && !content) messages.push({ channel, seq, time, ...UNREADABLE });
    }
    return messages.sort((one, other) => one.channel.localeCompare(other.channel) || one.seq - other.seq);
  }

  async unsent() {
    return unsentIn((await this.#opened()).vault);
  }

  async reactors(channel: string, seq: number) {
    const added = addedIn(await (await this.#opened()).history.of(channel, seq));
    const users = [...new Set(added.map(({ sender }) => sender))];
    return users.map((user) => ({ user, emoji: added.filter(({ sender }) => sender === user).map(emojiOf) }));
  }

  archive(): Promise<void> {
    return this.#alone(async (device) => {
      if (this.isReady) await archive(device);
      else if (this.#standing === "locked" && device.own && !device.own.isRestoring) throw held("locked");
    });
  }
}
