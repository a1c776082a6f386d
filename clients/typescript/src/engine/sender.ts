/** Sends messages: from the call to its outcome, with a record in the store in between. */

import type { SendOutcome, ThrongError } from "../api.js";
import {
  discarded,
  disowned,
  type Failure,
  failure,
  MISCONFIGURED,
  overfull,
  refusal,
  restored,
} from "../base/errors.js";
import {
  MENTIONS_AGAIN_MS,
  OUTCOMES_MAX,
  RENUMBERED_MAX,
  SAVE_AGAIN_MS,
  SENDS_MAX,
  WINDOW_MAX,
} from "../base/limits.js";
import type { Connection } from "../connection/connection.js";
import { Code, RuleNo } from "../wire/codes.js";
import type { Attributes, Fields } from "../wire/frames.js";
import { isEncrypted, Kind } from "../wire/values.js";
import type { Chan } from "./channel.js";
import type { Meta } from "./engine.js";
import type { Mentioned, Mentions } from "./mentions.js";
import type { Order } from "./order.js";
import { isOpen, namesEvent, REFERRING, type Send } from "./outbox.js";
import type { Entry, Records } from "./store.js";

/** What the sender needs from the engine. */
export interface Host {
  readonly meta: Meta;
  readonly connection: Connection;
  readonly store: Records | undefined;
  readonly order: Order;
  readonly mentions: Mentions;
  readonly isClosed: boolean;
  readonly clockOffset: number;
  /** Sends what is due. */
  pump(): void;
  /** The channel changed. */
  touch(chan: Chan): void;
}

const keyOf = ({ key }: Pick<Send, "key">): string => `s/${key}`;

export class Sender {
  readonly #host: Host;
  /** Channels with messages in the outbox. */
  readonly #channels = new Set<Chan>();
  /** Calls without an outcome, by the key of their message. A repeated call replaces the first one. */
  readonly #calls = new Map<string, (outcome: SendOutcome) => void>();
  /** Sends whose mentions are being looked up. */
  readonly #lookups = new WeakSet<Send>();

  /** Why no message is taken any more. */
  #refusal: Failure | undefined;

  constructor(host: Host) {
    this.#host = host;
  }

  /** Number of sends without an answer. */
  get inFlight(): number {
    return [...this.#channels].flatMap(({ outbox }) => outbox.sends.filter(({ state }) => state === "sent")).length;
  }

  /** Puts a message into the outbox. The same key again returns the outcome of the same message. */
  async send(
    chan: Chan,
    key: string,
    type: number,
    body: Uint8Array,
    attributes: Attributes,
    time: number,
    isKept: boolean,
    mentioned?: Mentioned,
  ): Promise<SendOutcome> {
    const { order, mentions } = this.#host;
    const { sends } = chan.outbox;
    const known = this.#outcomeOf(key);
    if (known) return known;
    if (this.#refusal) {
      this.#host.store?.change(keyOf({ key }), undefined); // another tab may have put it there
      return { outcome: "rejected", error: this.#refusal };
    }
    // Only the keys of encryption/outbox.ts begin like this.
    if (isEncrypted(chan.id) && key[0] !== "!") {
      const error = failure(MISCONFIGURED, "this chat is encrypted; pass encryption to connect()", "give up");
      return { outcome: "rejected", error };
    }
    if (!sends.some((send) => send.key === key)) {
      if (sends.length >= SENDS_MAX) {
        // A program without a screen never discards what has failed.
        const failed = sends.find(({ error, hidden }) => error && !hidden);
        if (!failed) return { outcome: "rejected", error: overfull(SENDS_MAX) };
        this.discard(chan, failed.key);
      }
      const { id: channel } = chan;
      const send: Send = {
        key,
        channel,
        id: 0,
        time,
        type,
        body,
        ...mentions.known(chan, attributes, mentioned),
        turn: key[0] === "!" ? undefined : order.turnOf(key),
        state: "new",
        tried: false,
        hidden: false,
        isKept,
      };
      this.enqueue(chan, send);
      this.#admit(chan);
      if (send.state === "new") void this.#persist([send], "new");
    }
    return new Promise((resolve) => {
      this.#calls.set(key, resolve);
      this.#host.pump(); // ends the call if the client has stopped
    });
  }

  #outcomeOf(key: string): SendOutcome | undefined {
    return this.#host.meta.outcomes.find(([other]) => other === key)?.[1];
  }

  /** Puts a message into the outbox, after all earlier ones. */
  enqueue(chan: Chan, send: Send): void {
    const last = chan.outbox.sends.at(-1);
    chan.outbox.sends.push(send);
    if (last?.state === "new") chan.outbox.arrange();
    this.#channels.add(chan);
    this.#host.touch(chan);
  }

  /** Gives the new sends whose turn has come their final ids. Without a session, the counter may be too low. */
  #admit(chan: Chan): void {
    const { connection, order } = this.#host;
    if (!connection.welcome) return;
    const due = chan.outbox.sends.filter((send) => send.state === "new" && !order.holds(send));
    const incomplete = due.find(({ mentions }) => mentions);
    if (incomplete) {
      due.length = due.indexOf(incomplete);
      void this.#lookUp(chan, incomplete);
    }
    if (!due.length) return;
    chan.outbox.arrange(due);
    void this.#persist(due, "saving");
  }

  async #lookUp(chan: Chan, send: Send): Promise<void> {
    if (this.#lookups.has(send)) return;
    this.#lookups.add(send);
    try {
      send.attributes = await this.#host.mentions.load(chan, send.attributes, send.mentions!);
      send.mentions = undefined;
    } catch (error) {
      if (this.#host.isClosed) return;
      const { code, message } = error as ThrongError;
      if (code !== "limit") await new Promise((resolve) => setTimeout(resolve, MENTIONS_AGAIN_MS));
      else if (isOpen(send)) this.#giveUp(chan, send, { ...failure(code, "", "give up"), message }, false);
    }
    this.#lookups.delete(send);
    this.#host.pump();
  }

  /**
   * Numbers sends and puts them on disk before their first attempt (W-PUB-1). Those that stay `new` get other numbers
   * later, and the store shows that there was no attempt.
   */
  async #persist(sends: Send[], state: "new" | "saving"): Promise<void> {
    const { meta, store } = this.#host;
    for (const send of sends) Object.assign(send, { id: meta.next++, state, isKept: send.isKept || state === "new" });
    const records = sends.map((send): Entry => [keyOf(send), send]);
    const isRefused = async (entries: Entry[]) =>
      store?.write(entries).then(
        () => false,
        () => true,
      );
    while ((await isRefused([...records, ["meta", meta]])) && state !== "new") {
      // A record with an earlier number would lead to a second message after a reload. Browsers need no space to delete
      // it.
      if (!(await isRefused(records.map(([key]) => [key, undefined]))) || !sends.some(({ isKept }) => isKept)) break;
      await isRefused(records); // the store may still carry out the deletion later
      await new Promise((resolve) => setTimeout(resolve, SAVE_AGAIN_MS));
      if (this.#host.isClosed) return;
    }
    if (state === "new") return;
    for (const send of sends.filter(isOpen)) send.state = "ready";
    this.#host.pump();
  }

  /** Makes everything without an answer due again, on a new session. */
  repeat(): void {
    for (const { outbox } of this.#channels) outbox.repeat();
  }

  /** Gives up what an earlier device with this store may have sent. A channel would store it again for the new one. */
  disown(): void {
    const error = disowned();
    for (const chan of this.#channels) {
      for (const send of chan.outbox.repeat().filter((send) => send.tried && isOpen(send))) {
        this.#finish(chan, send, { outcome: "unknown", error: (send.error = error) });
        this.#host.store?.change(keyOf(send), send);
      }
    }
  }

  /** Gives up what names an event by its number, which a restore may have given to another one (W-RST-4). */
  dropReferences(): void {
    for (const chan of this.#channels) {
      for (const send of chan.outbox.repeat().filter(isOpen)) {
        if (namesEvent(send) || send.key.startsWith(REFERRING)) this.#giveUp(chan, send, restored(), send.tried);
      }
    }
  }

  #giveUp(chan: Chan, send: Send, error: Failure, isUnknown: boolean): void {
    this.#finish(chan, send, { outcome: isUnknown ? "unknown" : "rejected", error: (send.error = error) });
    if (send.type !== Kind.Message)
      this.discard(chan, send.key); // the screen shows the message without this change
    else this.#host.store?.change(keyOf(send), send);
  }

  /** Sends what is due, at most `slots` messages. Returns when to call this again. */
  transmit(now: number, slots: number): number {
    const { connection } = this.#host;
    const { bodyMax, inflightMax } = connection.welcome!;
    let next = Infinity;
    for (const chan of this.#channels) {
      const { id: channel, outbox } = chan;
      const moved = outbox.requeue();
      if (moved) void this.#persist(moved, "saving");
      this.#admit(chan);
      const window = Math.min(inflightMax, WINDOW_MAX);
      for (const publish of outbox.transmit(now, window, Math.min(slots, connection.allowance))) {
        slots--;
        if (connection.send("PUBLISH", { ...publish, channel })) continue;
        const { clientMsgId } = publish;
        const detail = `the message is longer than ${bodyMax} bytes; split it, or send it as a file`;
        this.refused(chan, { clientMsgId, code: Code.BODY_TOO_LARGE, rule: RuleNo.GiveUp, retryAfterMs: 0, detail });
      }
      this.#hideLoaded(chan); // the timeline may have skipped their events
      next = Math.min(next, outbox.wakeAt);
      if (!outbox.sends.length) this.#channels.delete(chan);
    }
    return next;
  }

  /**
   * Rejects all further messages, because the token is of another user than the store. `isFirst`: there was no session
   * before, so the waiting calls are that user's too. The owner of the store must not send them later.
   */
  refuseStranger(error: Failure, isFirst: boolean): void {
    this.#refusal = error;
    for (const chan of isFirst ? this.#channels : []) {
      for (const send of chan.outbox.sends.filter(({ key, state }) => state === "new" && this.#calls.has(key))) {
        this.#finish(chan, send, { outcome: "rejected", error: (send.error = error) });
        this.#host.store?.change(keyOf(send), undefined);
      }
    }
  }

  /** Takes an ERROR. */
  refused(chan: Chan, frame: Pick<Fields<"ERROR">, "clientMsgId" | "code" | "rule" | "retryAfterMs" | "detail">): void {
    const send = chan.outbox.find(frame.clientMsgId!);
    if (!send || !isOpen(send)) return;
    if (frame.rule !== RuleNo.GiveUp) {
      if (frame.code === Code.RATE_LIMITED) this.#host.touch(chan);
      return chan.outbox.refused(send, frame.code, frame.retryAfterMs);
    }
    const isForgotten = frame.code === Code.UNKNOWN_OUTCOME;
    // This was the first attempt, so another program has used this id or higher ones as this device (W-PUB-5, W-PUB-6).
    const isPassed = (isForgotten || frame.code === Code.CONFLICT) && !send.tried;
    // A proxy may have repeated an HTTP request, whose first copy was stored.
    const isLost = isPassed && !(isForgotten && this.#host.connection.isPolling);
    if (isPassed && this.#renumber(chan, send, isLost)) return;
    const error = isPassed ? failure(MISCONFIGURED, "another program sends as this device", "give up") : refusal(frame);
    this.#giveUp(chan, send, error, isForgotten && !isLost);
  }

  /**
   * Takes further ids from the server's clock. Returns true if it sends the message again, which it does if it is lost.
   */
  #renumber({ outbox }: Chan, send: Send, isLost: boolean): boolean {
    const { meta, clockOffset } = this.#host;
    const times = (send.renumbered = (send.renumbered ?? 0) + 1);
    if (times > RENUMBERED_MAX) return false;
    meta.next = Math.max(meta.next, Math.floor((Date.now() + clockOffset + 2 ** times * Math.random()) * 1000));
    if (!isLost) return false;
    send.state = "ready";
    outbox.isPassed = true;
    return true;
  }

  /** A send was stored, by its ACK or by the event itself. Returns the key of the message, if it is in the outbox. */
  stored(chan: Chan, id: number | bigint, seq: number, time: number, device?: string): string | undefined {
    const send = chan.outbox.find(id, device);
    if (!send) return undefined;
    if (send.state !== "stored") {
      send.seq = seq;
      this.#finish(chan, send, { outcome: "stored", seq, time });
      this.#host.store?.change(keyOf(send), undefined);
    }
    this.#hideLoaded(chan);
    return send.key;
  }

  #finish(chan: Chan, send: Send, outcome: SendOutcome): void {
    const { meta, store } = this.#host;
    meta.outcomes = [...meta.outcomes.slice(1 - OUTCOMES_MAX), [send.key, outcome]];
    store?.change("meta", meta);
    chan.outbox.finish(send, outcome.outcome);
    this.#calls.get(send.key)?.(outcome);
    this.#calls.delete(send.key);
    this.#host.touch(chan);
  }

  /** See `Channel.withdraw`. */
  withdraw(chan: Chan, key: string): boolean {
    const send = chan.outbox.sends.find((other) => other.key === key && other.type === Kind.Message);
    if (send && isOpen(send)) {
      const isUnknown = send.tried || send.state === "sent";
      const error = isUnknown
        ? failure("unknown_outcome", "it was withdrawn after an attempt", "give up")
        : discarded();
      this.#giveUp(chan, send, error, isUnknown);
      this.#host.pump();
    }
    const isUnsent = (send?.state ?? this.#outcomeOf(key)?.outcome) === "rejected";
    if (isUnsent) this.discard(chan, key);
    return isUnsent;
  }

  /** Removes a message that was not stored. */
  discard(chan: Chan, key: string): void {
    const send = chan.outbox.sends.find((other) => other.key === key && other.error);
    if (!send) return;
    this.#hide(chan, send);
    this.#host.store?.change(keyOf(send), undefined);
  }

  /**
   * Hides the stored messages whose events are in the timeline or before it. Without a screen, none waits for its
   * event.
   */
  #hideLoaded(chan: Chan): void {
    const through = chan.watchers ? chan.line.cursor : Infinity;
    for (const send of chan.outbox.sends) if (!send.hidden && send.seq! <= through) this.#hide(chan, send);
  }

  #hide(chan: Chan, send: Send): void {
    send.hidden = true;
    chan.outbox.tidy();
    this.#host.touch(chan);
  }

  /** Ends all calls. The next session still sends their messages, or the next start those that are in a store. */
  fail(error: ThrongError): void {
    for (const resolve of this.#calls.values()) resolve({ outcome: "unknown", error });
    this.#calls.clear();
  }
}
