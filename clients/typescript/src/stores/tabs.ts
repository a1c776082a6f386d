/**
 * One engine for all tabs of a browser that use the same store.
 *
 *     tab 1: holds the lock, runs the engine ◄── calls ─── tab 2, tab 3
 *            └───────────────── snapshots, answers ──────────►
 *
 * When the first tab closes, the browser gives the lock to another one, which continues from the store. The other tabs
 * repeat their open calls there; the engine answers a repeated call like the first one.
 */

import { closed, type Failure, thrown } from "../base/errors.js";
import { TAB_ANSWER_MS } from "../base/limits.js";
import { tally } from "../engine/activity.js";
import type { Calls, Engine } from "../engine/engine.js";
import type { Backend, Emit, Update } from "../engine/store.js";
import { randomHex } from "../wire/bytes.js";

/** What every tab shows, next to the list. The snapshots of a channel follow when a tab watches it. */
const SHARED: readonly Update[0][] = ["user", "state", "invisible", "keys"];

type Message =
  /** A tab looks for the engine. */
  | { type: "hello"; tab: string }
  /** This engine answers: `tab`, or all tabs when it takes the lead. */
  | { type: "lead"; leader: string; tab?: string }
  | { type: "emit"; update: Update }
  | { type: "call"; tab: string; number: number; name: keyof Calls; args: unknown[] }
  | { type: "done"; tab: string; number: number; value?: unknown; error?: Failure };

interface Open {
  readonly name: keyof Calls;
  readonly args: unknown[];
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: unknown) => void;
}

export class Tabs implements Backend {
  readonly #tab = randomHex(8);
  readonly #broadcast: BroadcastChannel;
  readonly #calls = new Map<number, Open>();
  #last = 0;
  /** The channels that this tab shows. */
  readonly #shown = new Map<string, number>();
  /** In the leading tab: the engine, and the channels that other tabs show. */
  #engine: Engine | undefined;
  readonly #others = new Map<string, Map<string, number>>();
  /** The newest values of {@link SHARED}, for tabs that arrive later. */
  readonly #shared = new Map<string, Update>();
  /** Names the engine that this tab knows of: the leading tab, and how often it has taken the lead. */
  #leader = "";
  #leads = 0;
  #isClosed = false;
  readonly #end = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #name: string;
  readonly #start: (emit: Emit) => Engine;
  readonly #emit: Emit;

  constructor(name: string, start: (emit: Emit) => Engine, emit: Emit) {
    this.#name = name;
    this.#start = start;
    this.#emit = emit;
    this.#broadcast = new BroadcastChannel(name);
    this.#broadcast.onmessage = ({ data }) => this.#receive(data);
    // The leading tab notices by this lock that this one is gone.
    void this.#hold(`${name}-${this.#tab}`, {}, this.#probe);
    void this.#queue();
    globalThis.document?.addEventListener("visibilitychange", this.#probe);
  }

  call(name: keyof Calls, args: unknown[]): Promise<unknown> {
    if (this.#isClosed) return Promise.reject(closed());
    if (name === "watch") {
      tally(this.#shown, ...(args as [string, number]));
      return this.#deliver(name, args);
    }
    return new Promise((resolve, reject) => {
      const number = ++this.#last;
      this.#calls.set(number, { name, args, resolve, reject });
      this.#issue(number);
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    globalThis.document?.removeEventListener("visibilitychange", this.#probe);
    clearTimeout(this.#timer);
    const engine = this.#engine;
    this.#engine = undefined;
    for (const { reject } of this.#calls.values()) reject(closed());
    this.#calls.clear();
    await engine?.close();
    this.#end.abort(); // releases the locks
    this.#broadcast.close();
    this.#emit("state", { status: "closed", reason: "the client was closed" });
  }

  #post(message: Message): void {
    this.#broadcast.postMessage(message);
  }

  /** Holds a lock until the end, or until another tab steals it. */
  #hold(name: string, options: LockOptions, held: () => void): Promise<unknown> {
    const { signal } = this.#end;
    return navigator.locks
      .request(name, options.steal ? options : { signal, ...options }, () => {
        held();
        return new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve()));
      })
      .catch(() => {});
  }

  /** Waits for the lead, and waits again after it was stolen. */
  async #queue(steal = false): Promise<void> {
    await this.#hold(this.#name, { steal }, () => this.#lead());
    if (this.#end.signal.aborted || !this.#engine) return;
    const engine = this.#engine;
    this.#engine = undefined;
    this.#others.clear();
    void engine.close(false); // the store belongs to another tab
    this.#probe();
    void this.#queue();
  }

  #lead(): void {
    clearTimeout(this.#timer);
    this.#leader = `${this.#tab}/${++this.#leads}`;
    const engine = this.#start((...update) => {
      if (engine !== this.#engine) return;
      this.#emit(...update);
      if (SHARED.includes(update[0])) this.#shared.set(update[0], update);
      if (this.#others.size) this.#post({ type: "emit", update });
    });
    this.#engine = engine;
    this.#shared.clear();
    this.#post({ type: "lead", leader: this.#leader });
    this.#repeat();
  }

  /** Does everything again that a new engine has to know. */
  #repeat(): void {
    for (const [id, count] of this.#shown) void this.#deliver("watch", [id, count]);
    for (const number of this.#calls.keys()) this.#issue(number);
  }

  #issue(number: number): void {
    const open = this.#calls.get(number)!;
    const engine = this.#engine;
    const done = (settle: (value: unknown) => void) => (value: unknown) => {
      if (engine === this.#engine && this.#calls.delete(number)) settle(value);
    };
    if (engine) engine.call(open.name, open.args).then(done(open.resolve), done(open.reject));
    else if (this.#leader) this.#post({ type: "call", tab: this.#tab, number, name: open.name, args: open.args });
  }

  /** Makes a call without an answer. */
  async #deliver(name: keyof Calls, args: unknown[]): Promise<void> {
    if (this.#engine) await this.#engine.call(name, args);
    else if (this.#leader) this.#post({ type: "call", tab: this.#tab, number: 0, name, args });
  }

  #receive(message: Message): void {
    if (message.type === "lead") {
      clearTimeout(this.#timer);
      if (this.#engine || message.leader === this.#leader) return;
      this.#leader = message.leader;
      // A new engine sends nothing until it knows of other tabs.
      if (message.tab !== this.#tab) this.#post({ type: "hello", tab: this.#tab });
      this.#repeat();
    } else if (message.type === "emit" && !this.#engine) {
      this.#emit(...message.update);
    } else if (message.type === "done" && message.tab === this.#tab) {
      const open = this.#calls.get(message.number);
      this.#calls.delete(message.number);
      if (message.error) open?.reject(thrown(message.error));
      else open?.resolve(message.value);
    } else if (this.#engine) {
      this.#serve(this.#engine, message);
    }
  }

  #serve(engine: Engine, message: Message): void {
    if (message.type === "hello") {
      this.#register(engine, message.tab);
      this.#post({ type: "lead", leader: this.#leader, tab: message.tab });
      if (this.#shared.has("user")) engine.flush("all rows"); // otherwise the engine emits them when it has its store
      for (const update of this.#shared.values()) this.#post({ type: "emit", update });
    } else if (message.type === "call") {
      const { tab, number, name, args } = message;
      if (name === "watch") tally(this.#register(engine, tab), ...(args as [string, number]));
      const done = (answer: { value?: unknown; error?: Failure }) => {
        if (engine === this.#engine) this.#post({ type: "done", tab, number, ...answer });
      };
      engine.call(name, args).then(
        (value) => done({ value }),
        (error) => done({ error: { ...error, message: error.message } }),
      );
    }
  }

  /** Notes a tab, until its lock is free. */
  #register(engine: Engine, tab: string): Map<string, number> {
    const known = this.#others.get(tab);
    if (known) return known;
    const shown = new Map<string, number>();
    this.#others.set(tab, shown);
    void navigator.locks
      .request(`${this.#name}-${tab}`, { signal: this.#end.signal }, () => {
        this.#others.delete(tab);
        if (engine === this.#engine) for (const [id, count] of shown) engine.watch(id, -count);
      })
      .catch(() => {});
    return shown;
  }

  /** Someone looks at this tab: make sure that the engine's tab is not frozen. */
  readonly #probe = (): void => {
    clearTimeout(this.#timer);
    if (this.#engine || this.#end.signal.aborted) return;
    this.#post({ type: "hello", tab: this.#tab });
    if (globalThis.document?.hidden) return;
    this.#timer = setTimeout(() => void this.#queue(true), TAB_ANSWER_MS);
  };
}
