/** The objects that apps use. They hold the newest snapshots and pass calls on to the engine. */

import type {
  Channel,
  ChannelEvent,
  ChannelFlags,
  ChannelInfo,
  ChannelSettings,
  Client,
  ConnectionState,
  ConnectOptions,
  EditOptions,
  Mention,
  OwnRole,
  Presence,
  Role,
  SendOptions,
  SendOutcome,
  Timeline,
  View,
} from "../api.js";
import {
  checkChoice,
  checkFields,
  checkId,
  checkIds,
  checkMentions,
  checkNumber,
  checkPlain,
  checkSendOptions,
  checkTime,
  checkType,
  demand,
  FOREVER,
} from "../base/arguments.js";
import { thrown } from "../base/errors.js";
import { notify } from "../base/listeners.js";
import { forgetTokens } from "../base/tokens.js";
import { checkOptions } from "../connection/setup.js";
import { PRESENCE, withStates } from "../engine/activity.js";
import { switchOf } from "../engine/changes.js";
import { infoOf, newChannel, snapshotOf } from "../engine/channel.js";
import { type Calls, Engine } from "../engine/engine.js";
import { flagChanges } from "../engine/flags.js";
import { allMembers } from "../engine/loader.js";
import type { Backend, Emit, Records, Reusable, Row } from "../engine/store.js";
import { encodeText, randomHex, varints } from "../wire/bytes.js";
import type { Answer, Fields, Request, RequestName } from "../wire/frames.js";
import {
  ALSO_IN_CHAT,
  Attribute,
  EVERYONE,
  Flag,
  Kind,
  Measure,
  MemberList,
  ROLES,
  Selection,
} from "../wire/values.js";
import { settingsOf, writeSettings } from "./settings.js";

type Content = string | Uint8Array;
export type Call = <N extends keyof Calls>(
  name: N,
  ...args: Parameters<Calls[N]>
) => Promise<Awaited<ReturnType<Calls[N]>>>;

/** Makes a request through the engine. */
const ask = <N extends RequestName>(call: Call, name: N, fields: Request<N>) =>
  call("ask", name, fields) as Promise<Answer<N>>;

/** Makes a call whose result nothing waits for. It fails only if the client is closed. */
const tell = <N extends keyof Calls>(call: Call, name: N, ...args: Parameters<Calls[N]>): void =>
  void call(name, ...args).catch(() => {});

/** A view whose value comes from outside. `watched` learns when the first listener comes and the last one goes. */
export class Source<T> implements View<T> {
  snapshot: T;
  readonly #listeners = new Set<() => void>();
  readonly #watched: ((change: number) => void) | undefined;

  constructor(snapshot: T, watched?: (change: number) => void) {
    this.snapshot = snapshot;
    this.#watched = watched;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    checkType(listener, "listener", "function");
    const own = () => listener(); // the same function may subscribe twice
    this.#listeners.add(own);
    if (this.#listeners.size === 1) this.#watched?.(1);
    return () => {
      if (this.#listeners.delete(own) && !this.#listeners.size) this.#watched?.(-1);
    };
  };

  set(value: T): void {
    this.snapshot = value;
    notify(this.#listeners);
  }
}

/** The list of channels. It is sorted only for those who read it or listen, so a bot does not pay for its length. */
class ChannelList implements View<readonly ChannelInfo[]> {
  readonly rows = new Map<string, Row>();
  #isWatched = false;
  #isSorted = true;
  readonly #sorted = new Source<readonly ChannelInfo[]>([], (change) => (this.#isWatched = change > 0));

  get snapshot(): readonly ChannelInfo[] {
    this.#sort();
    return this.#sorted.snapshot;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#sort();
    return this.#sorted.subscribe(listener);
  };

  take(rows: readonly Row[], isAll: boolean): void {
    if (isAll) this.rows.clear();
    for (const row of rows) {
      if (row[1]) this.rows.set(row[0].id, row);
      else this.rows.delete(row[0].id);
    }
    if (isAll || rows.length) this.#isSorted = false;
    if (this.#isWatched) this.#sort();
  }

  #sort(): void {
    if (this.#isSorted) return;
    this.#isSorted = true;
    const list = [...this.rows.values()].sort((a, b) => b[1] - a[1]).map(([info]) => info);
    const { snapshot } = this.#sorted;
    if (list.length !== snapshot.length || snapshot.some((info, at) => info !== list[at])) this.#sorted.set(list);
  }
}

const isBytes = (value: Uint8Array | undefined): boolean => value?.BYTES_PER_ELEMENT === 1;

export class ChannelView implements Channel {
  /** The row while the channel is not in the list. */
  readonly unlisted: ChannelInfo;
  readonly info: Source<ChannelInfo>;
  readonly events: Source<Timeline>;

  constructor(
    readonly id: string,
    private readonly call: Call,
  ) {
    const empty = newChannel(id);
    this.unlisted = infoOf(empty);
    this.info = new Source(this.unlisted);
    this.events = new Source(snapshotOf(empty), (change) => tell(call, "watch", id, change));
  }

  #ask<N extends RequestName>(name: N, fields: Omit<Request<N>, "channel">): Promise<Answer<N>> {
    return ask(this.call, name, { ...fields, channel: this.id } as unknown as Request<N>);
  }

  older(): Promise<boolean> {
    return this.call("older", this.id);
  }

  async send(content: Content, options: SendOptions = {}): Promise<SendOutcome> {
    const {
      replyTo,
      thread,
      alsoInChat,
      mentions,
      mentionNames,
      attributes: given = new Map(),
    } = checkSendOptions(options);
    const attributes = new Map(demand(given, "attributes", given instanceof Map, "a Map"));
    for (const [key, value] of attributes) {
      demand(
        value,
        `attribute ${demand(key, "attribute id", checkNumber(key, "attribute id") < 65_536, "< 65536")}`,
        isBytes(value),
        "a Uint8Array",
      );
    }
    if (checkNumber(replyTo ?? 0, "replyTo")) attributes.set(Attribute.ReplyTo, varints(replyTo!));
    if (checkNumber(thread ?? 0, "thread")) {
      attributes.set(Attribute.Thread, alsoInChat ? varints(thread!, ALSO_IN_CHAT) : varints(thread!));
    }
    return this.#publish(Kind.Message, content, attributes, mentions, mentionNames);
  }

  async #publish(
    kind: Kind,
    content: Content,
    attributes: Map<number, Uint8Array>,
    mentions: SendOptions["mentions"] = [],
    names: readonly string[] = [],
  ): Promise<SendOutcome> {
    demand(names, "mentionNames", Array.isArray(names), "an array");
    const people = mentions === "everyone" ? [] : [...checkMentions(mentions), ...names.map((name) => `@${name}`)];
    if (mentions === "everyone") attributes.set(Attribute.Mentions, varints(EVERYONE));
    const mentioned = people.length ? [...new Set(people)] : undefined;
    const body = typeof content === "string" ? encodeText(content) : content;
    demand(body, "content", isBytes(body), "a string or a Uint8Array");
    const key = `p${randomHex(8)}`;
    return this.call("send", this.id, key, kind, new Uint8Array(body), attributes, Date.now(), false, mentioned).catch(
      (error) => ({
        outcome: "unknown", // the client was closed; if the message is in the store, the next start sends it
        error,
      }),
    );
  }

  async retry(key: string): Promise<SendOutcome> {
    const message = this.events.snapshot.pending.find((pending) => pending.key === key && pending.state === "rejected");
    this.discard(demand(key, "key", message, "that of a rejected message"));
    return this.send(message!.body, { attributes: message!.attributes });
  }

  async withdraw(key: string): Promise<boolean> {
    return this.call("withdraw", this.id, checkType(key, "key", "string"));
  }

  discard(key: string): void {
    tell(this.call, "discard", this.id, key);
  }

  async edit(seq: number, content: Content, options: EditOptions = {}): Promise<void> {
    return this.#change(Kind.Edit, seq, content, checkType(options, "options", "object").mentions);
  }

  delete(seq: number): Promise<void> {
    return this.#change(Kind.Delete, seq, "");
  }

  async react(seq: number, emoji: string, isAdded = true): Promise<void> {
    return this.#change(Kind.Reaction, seq, switchOf(isAdded) + checkType(emoji, "emoji", "string"));
  }

  pin(seq: number, isPinned = true): Promise<void> {
    return this.#change(Kind.Pin, seq, switchOf(isPinned));
  }

  async pins(): Promise<readonly ChannelEvent[]> {
    const found: ChannelEvent[] = [];
    for (let more = true; more;) {
      const page = await this.call("listed", this.id, { selection: Selection.Pinned, before: found.at(-1)?.seq ?? 0 });
      found.push(...page.events);
      more = page.more;
    }
    return found.reverse();
  }

  async thread(first: number, before = 0): Promise<readonly ChannelEvent[]> {
    const query = {
      selection: Selection.Thread,
      first: checkNumber(first, "seq"),
      before: checkNumber(before, "before"),
    };
    const { events } = await this.call("listed", this.id, query);
    return [...events].reverse();
  }

  async history(from: { after: number } | { since: number }): Promise<readonly ChannelEvent[]> {
    const { after, since } = checkType(from, "options", "object") as { after: number; since?: number };
    if (since === undefined) return this.call("history", this.id, checkNumber(after, "after"));
    return (await this.call("listed", this.id, { selection: Selection.Since, since: checkTime(since, "since") }))
      .events;
  }

  async #change(kind: Kind, seq: number, content: Content, mentions?: readonly string[]): Promise<void> {
    const attributes = new Map([[Attribute.Target, varints(checkNumber(seq, "seq"))]]);
    const result = await this.#publish(kind, content, attributes, mentions);
    if (result.outcome !== "stored" && result.error.code !== "unchanged") throw thrown(result.error);
  }

  async settings(): Promise<ChannelSettings & OwnRole> {
    const { settings, role, until } = await this.#ask("DESCRIBE", {});
    return { ...settingsOf(settings), role, mutedUntil: until };
  }

  async configure(changes: Partial<ChannelSettings>): Promise<void> {
    await this.#ask("CONFIGURE", { settings: writeSettings(changes) });
  }

  async setRole(user: string, role: Role): Promise<void> {
    return this.#moderate(user, Measure.Role, 0, checkChoice(role, "role", ROLES));
  }

  mute(user: string, until = FOREVER): Promise<void> {
    return this.#moderate(user, Measure.Mute, until);
  }

  ban(user: string, until = FOREVER): Promise<void> {
    return this.#moderate(user, Measure.Ban, until);
  }

  async #moderate(user: string, measure: Measure, until: number, role?: Role): Promise<void> {
    await this.#ask("MODERATE", { until: checkTime(until, "until"), user: checkId(user), measure, role });
  }

  banned() {
    return allMembers((after) => this.#ask("MEMBERS", { list: MemberList.Banned, limit: 200, after }));
  }

  async online(users: readonly string[]): Promise<ReadonlyMap<string, Presence>> {
    const { states } = await this.#ask("ONLINE", { users: checkIds(users, "users") });
    return withStates(
      [],
      states.map((state, at) => ({ ...state, user: users[at]! })),
    );
  }

  typing(isTyping = true): void {
    tell(this.call, "typing", this.id, isTyping);
  }

  markRead(seq?: number): void {
    tell(this.call, "markRead", this.id, seq === undefined ? seq : checkNumber(seq, "seq"));
  }

  async setFlags(flags: Partial<ChannelFlags>): Promise<void> {
    const changes = flagChanges(flags);
    // A read mark that arrives later would end this flag (W-FLAG-3).
    if (flags.isMarkedUnread) await this.call("markStored", this.id);
    await Promise.all(changes.map((change) => this.#ask("FLAG", { ...change })));
  }

  async accept(): Promise<void> {
    await this.#ask("FLAG", { flag: Flag.Accepted, value: 1 });
  }

  async decline(): Promise<void> {
    await this.#ask("FLAG", { flag: Flag.Accepted, value: 0 });
  }

  members() {
    return this.call("members", this.id);
  }

  async add(user: string): Promise<void> {
    await this.call("join", this.id, checkId(user));
  }

  async remove(user: string): Promise<void> {
    await this.call("leave", this.id, checkId(user));
  }

  leave(): Promise<void> {
    return this.call("leave", this.id);
  }
}

export class ClientView implements Client {
  readonly state = new Source<ConnectionState>({ status: "connecting" });
  readonly channels = new ChannelList();
  readonly presence = new Source<ReadonlyMap<string, Presence>>(new Map(), (change) =>
    tell(this.call, "watch", PRESENCE, change),
  );
  /** The same states, for listeners that do not want the most recent people watched. */
  readonly states = new Source<ReadonlyMap<string, Presence>>(new Map());
  readonly invisible: Source<boolean>;
  /** For `keysOf`. */
  readonly keys = new Source<unknown>(undefined);
  user: string | undefined;
  onSignal: ((signal: Fields<"SIGNALED">) => void) | undefined;
  readonly #known = new Map<string, ChannelView>();
  readonly backend: Backend;
  readonly call = ((name, ...args) => this.backend.call(name, args)) as Call;

  constructor(options: ConnectOptions) {
    checkOptions(options);
    forgetTokens();
    this.invisible = new Source(!!options.invisible);
    const store = (options.store as Reusable | undefined)?.open?.() ?? (options.store as Records | undefined);
    // If this tab takes over the connection, its engine starts with the latest choice of any tab.
    const start = (emit: Emit) =>
      new ((options.encryption as unknown as typeof Engine) ?? Engine)(
        { ...options, invisible: this.invisible.snapshot },
        store,
        emit,
      );
    this.backend = store?.share?.(start, this.#take) ?? start(this.#take);
    if (options.invisible) this.setInvisible(true); // another tab may be connected already
    globalThis.addEventListener?.("online", this.#wake);
    globalThis.addEventListener?.("pageshow", this.#wake);
    globalThis.document?.addEventListener("visibilitychange", this.#wake);
  }

  /** The network is back, or someone looks at the page: do not wait for a timer. */
  readonly #wake = () => {
    const { status } = this.state.snapshot;
    const isFinal = status === "signed-out" || status === "closed"; // only the user may change that
    if (!isFinal && !globalThis.document?.hidden) this.reconnect();
  };

  /** Takes a snapshot from the engine. */
  readonly #take: Emit = (key, value) => {
    if (key === "user") this.user = value;
    else if (key === "timeline") this.#known.get(value.channel)?.events.set(value.timeline);
    else if (key === "signal") this.onSignal?.(value);
    else if (key === "rows" || key === "all rows") {
      const isAll = key === "all rows";
      this.channels.take(value, isAll);
      for (const id of isAll ? this.#known.keys() : value.map(([{ id }]) => id)) this.#showRow(id);
    } else {
      this[key].set(value as never);
      if (key === "presence") this.states.set(value);
    }
  };

  #showRow(id: string): void {
    const channel = this.#known.get(id);
    const info = this.channels.rows.get(id)?.[0] ?? channel?.unlisted;
    if (info !== channel?.info.snapshot) channel?.info.set(info!);
  }

  channel(id: string): ChannelView {
    let channel = this.#known.get(id);
    if (!channel) {
      this.#known.set(id, (channel = new ChannelView(checkId(id, "channel"), this.call)));
      this.#showRow(id);
    }
    return channel;
  }

  async open(user: string, options = {}): Promise<Channel> {
    checkPlain(options);
    return this.channel(await this.call("open", checkId(user)));
  }

  async create(members: readonly string[], options: { class?: "group" | "open" } = {}): Promise<Channel> {
    const kind = checkChoice(
      checkFields(checkPlain(options), "options", ["class", "encrypted"]).class ?? "group",
      "class",
      ["group", "open"] as const,
    );
    const id = `0${randomHex(16).slice(1)}`; // the first bit belongs to direct channels (W-ID-2)
    return this.channel(await this.call("create", id, checkIds(members, "members"), kind));
  }

  async join(id: string): Promise<Channel> {
    return this.channel(await this.call("join", checkId(id, "channel")));
  }

  setInvisible(isInvisible: boolean): void {
    tell(this.call, "setInvisible", isInvisible);
  }

  async mentions(before = 0): Promise<readonly Mention[]> {
    return (await ask(this.call, "MENTIONS", { before: checkNumber(before, "before"), limit: 50 })).mentions;
  }

  reconnect(): void {
    tell(this.call, "reconnect");
  }

  async close(): Promise<void> {
    forgetTokens();
    globalThis.removeEventListener?.("online", this.#wake);
    globalThis.removeEventListener?.("pageshow", this.#wake);
    globalThis.document?.removeEventListener("visibilitychange", this.#wake);
    await this.backend.close();
  }
}

export function presenceOf(client: Client, users: readonly string[]): Client["presence"] {
  const { states, call } = client as ClientView;
  const chosen = new Set(checkIds(users, "users"));
  const pick = () => new Map([...states.snapshot].filter(([user]) => chosen.has(user)));
  let end = () => {};
  const view = new Source(pick(), (change) => {
    if (change > 0) end = states.subscribe(() => view.set(pick()));
    else end();
    tell(call, "watch", `${PRESENCE},${[...chosen].join()}`, change);
  });
  return view;
}

export const connect = (options: ConnectOptions): Client => new ClientView(options);
