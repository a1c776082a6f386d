/** The objects that apps use. They hold the newest snapshots and pass calls on to the engine. */

import type {
  Channel, ChannelInfo, Client, ConnectOptions, ConnectionState, SendOptions, SendOutcome, Timeline, View,
} from "./api.js";
import { Attribute, Kind, attributeOf } from "./changes.js";
import { infoOf, newChannel } from "./channel.js";
import type { Calls } from "./chat-engine.js";
import { Engine } from "./engine.js";
import type { Backend, Emit, Records } from "./store.js";
import { encodeText, toHex } from "./wire/bytes.js";

export type Content = string | Uint8Array;

export type Call = <N extends keyof Calls>(
  name: N, ...args: Parameters<Calls[N]>
) => Promise<Awaited<ReturnType<Calls[N]>>>;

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
    const own = () => listener(); // the same function may subscribe twice
    this.#listeners.add(own);
    if (this.#listeners.size === 1) this.#watched?.(1);
    return () => {
      if (this.#listeners.delete(own) && !this.#listeners.size) this.#watched?.(-1);
    };
  };

  set(value: T): void {
    this.snapshot = value;
    for (const listener of [...this.#listeners]) listener();
  }
}

const randomHex = (bytes: number): string => toHex(crypto.getRandomValues(new Uint8Array(bytes)));

export class ChannelView implements Channel {
  /** The row while the channel is not in the list. */
  unlisted: ChannelInfo;
  readonly info: Source<ChannelInfo>;
  readonly events: Source<Timeline>;

  readonly id: string;
  readonly call: Call;

  constructor(id: string, call: Call) {
    this.id = id;
    this.call = call;
    this.unlisted = infoOf(newChannel(id));
    this.info = new Source(this.unlisted);
    this.events = new Source<Timeline>({ events: [], pending: [], hasOlder: false, loading: true }, (change) =>
      void call("watch", id, change),
    );
  }

  older(): Promise<boolean> {
    return this.call("older", this.id);
  }

  send(content: Content, { attributes = new Map(), replyTo }: SendOptions = {}): Promise<SendOutcome> {
    const reply = replyTo ? [attributeOf(Attribute.ReplyTo, replyTo)] : [];
    return this.publish(Kind.Message, content, [...attributes, ...reply]);
  }

  publish(kind: Kind, content: Content, attributes: [number, Uint8Array][]): Promise<SendOutcome> {
    const body = typeof content === "string" ? encodeText(content) : content.slice();
    const key = `p${randomHex(8)}`;
    return this.call("send", this.id, key, kind, body, new Map(attributes), Date.now()).catch((error) => ({
      outcome: "unknown", // the client was closed; if the message is in the store, the next start sends it
      error,
    }));
  }

  async retry(key: string): Promise<SendOutcome> {
    const message = this.events.snapshot.pending.find((pending) => pending.key === key && pending.state === "rejected");
    if (!message) throw new RangeError(`no rejected message ${key}`);
    this.discard(key);
    return this.send(message.body, message);
  }

  discard(key: string): void {
    void this.call("discard", this.id, key);
  }

  members() {
    return this.call("members", this.id);
  }

  async add(user: string): Promise<void> {
    await this.call("join", this.id, user);
  }

  remove(user: string): Promise<void> {
    return this.call("leave", this.id, user);
  }

  leave(): Promise<void> {
    return this.call("leave", this.id);
  }
}

export class ClientView<Shown extends ChannelView = ChannelView> implements Client {
  readonly state = new Source<ConnectionState>({ status: "connecting" });
  readonly channels = new Source<readonly ChannelInfo[]>([]);
  user: string | undefined;
  readonly #known = new Map<string, Shown>();
  readonly #view: new (id: string, call: Call) => Shown;
  readonly #backend: Backend;
  readonly call: Call = (name, ...args) => this.#backend.call(name, args);

  constructor(options: ConnectOptions, engine: typeof Engine, view: new (id: string, call: Call) => Shown) {
    this.#view = view;
    const store = options.store as Records | undefined;
    const start = (emit: Emit) => new engine(options, store, emit);
    const take: Emit = (key, value) => this.take(key, value);
    this.#backend = store?.share?.(start, take) ?? start(take);
    globalThis.addEventListener?.("online", this.#wake);
    globalThis.addEventListener?.("pageshow", this.#wake);
    globalThis.document?.addEventListener("visibilitychange", this.#wake);
  }

  /** The network is back, or someone looks at the page: do not wait for a timer. */
  readonly #wake = () => {
    const { status } = this.state.snapshot;
    const isFinal = status === "signed-out" || status === "closed"; // only the user may change that
    if (!isFinal && globalThis.document?.visibilityState !== "hidden") this.reconnect();
  };

  /** Takes a snapshot from the engine. */
  take(key: string, value: any): void {
    if (key === "state") this.state.set(value);
    else if (key === "user") this.user = value;
    else if (key !== "channels") this.#known.get(key)?.events.set(value);
    else {
      const { snapshot } = this.channels;
      if (value.length === snapshot.length && snapshot.every((row, at) => row === value[at])) return;
      this.channels.set(value);
      const rows = new Map<string, ChannelInfo>(value.map((row: ChannelInfo) => [row.id, row]));
      for (const [id, { info, unlisted }] of this.#known) {
        const row = rows.get(id) ?? unlisted;
        if (row !== info.snapshot) info.set(row);
      }
    }
  }

  channel(id: string): Shown {
    let channel = this.#known.get(id);
    if (!channel) {
      this.#known.set(id, (channel = new this.#view(id, this.call)));
      const row = this.channels.snapshot.find((row) => row.id === id);
      if (row) channel.info.set(row);
    }
    return channel;
  }

  async open(user: string): Promise<Shown> {
    return this.channel(await this.call("open", user));
  }

  async create(members: readonly string[], options?: { class?: "group" | "open" }): Promise<Shown> {
    const id = `0${randomHex(16).slice(1)}`; // the first bit belongs to direct channels (W-ID-2)
    return this.channel(await this.call("create", id, members, options?.class ?? "group"));
  }

  async join(id: string): Promise<Shown> {
    return this.channel(await this.call("join", id));
  }

  reconnect(): void {
    void this.call("reconnect");
  }

  async close(): Promise<void> {
    globalThis.removeEventListener?.("online", this.#wake);
    globalThis.removeEventListener?.("pageshow", this.#wake);
    globalThis.document?.removeEventListener("visibilitychange", this.#wake);
    await this.#backend.close();
  }
}

/** Connects a device to Throng. Returns at once; the views fill as answers arrive. */
export const connect = (options: ConnectOptions): Client => new ClientView(options, Engine, ChannelView);
