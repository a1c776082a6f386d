/** Sends messages: from the call to its outcome, with a record in the store in between. */

import type { SendOutcome, ThrongError } from "../api.js";
import { disowned, type Failure, failure, MISCONFIGURED, refusal, restored } from "../base/errors.js";
import { OUTCOMES_MAX, RENUMBERED_MAX, SAVE_AGAIN_MS, SENDS_MAX, WINDOW_MAX } from "../base/limits.js";
import type { Connection } from "../connection/connection.js";
import { Code, RuleNo } from "../wire/codes.js";
import type { Attributes, Fields } from "../wire/frames.js";
import { isEncrypted, Kind } from "../wire/values.js";
import type { Chan } from "./channel.js";
import type { Meta } from "./engine.js";
import { isOpen, namesEvent, REFERRING, type Send } from "./outbox.js";
import type { Entry, Records } from "./store.js";

/** What the sender needs from the engine. */
export interface Host {
  readonly meta: Meta;
  readonly connection: Connection;
  readonly store: Records | undefined;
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
  ): Promise<SendOutcome> {
    const { meta } = this.#host;
    const { sends } = chan.outbox;
    const known = meta.outcomes.find(([other]) => other === key);
    if (known) return known[1];
    if (this.#refusal) {
      this.#host.store?.change(keyOf({ key }), undefined); // another tab may have put it there
      return { outcome: "rejected", error: this.#refusal };
    }
    if (sends.length >= SENDS_MAX) return { outcome: "rejected", error: failure("busy", "too many unsent messages") };
    // Only the keys of encryption/room.ts begin like this.
    if (isEncrypted(chan.id) && key[0] !== "!") {
      const error = failure(MISCONFIGURED, "this chat is encrypted; pass encryption to connect()", "give up");
      return { outcome: "rejected", error };
    }
    if (!sends.some((send) => send.key === key)) {
      const { id: channel } = chan;
      const send: Send = {
        key,
        channel,
        id: 0,
        time,
        type,
        body,
        attributes,
        state: "new",
        tried: false,
        hidden: false,
        isKept,
      };
      this.enqueue(chan, send);
      void this.#persist([send]);
    }
    return new Promise((resolve) => {
      this.#calls.set(key, resolve);
      this.#host.pump(); // ends the call if the client has stopped
    });
  }

  /** Puts a message into the outbox, after all earlier ones. */
  enqueue(chan: Chan, send: Send): void {
    chan.outbox.sends.push(send);
    this.#channels.add(chan);
    this.#host.touch(chan);
  }

  /**
   * Numbers new sends and puts them on disk before their first attempt (W-PUB-1). Without a session, they stay `new`
   * and get other numbers later: the counter may be too low, and the store shows that there was no attempt.
   */
  async #persist(sends: Send[]): Promise<void> {
    const { meta, connection, store } = this.#host;
    const state = connection.welcome ? "saving" : "new";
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
    const sends = [...this.#channels].flatMap(({ outbox }) => outbox.repeat());
    void this.#persist(sends.filter(({ state }) => state === "new"));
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
      if (moved) void this.#persist(moved);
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
    if (frame.rule !== RuleNo.GiveUp) return chan.outbox.refused(send, frame.code, frame.retryAfterMs);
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
