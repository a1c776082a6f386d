/**
 * Sends the messages of one encrypted channel, one after the other, in the order that the engine has given them.
 *
 *     send ─► outbox ─► the device encrypts ─► engine ─► stored: the device records it
 *                            ▲───────────────────┘ stale_keys
 *
 * The ciphertext is saved together with the ratchet that made it. After a reload, the engine gets it again under the
 * same key.
 */

import type { SendOutcome, ThrongError } from "../api.js";
import { discarded, overfull, restored } from "../base/errors.js";
import { Rounds } from "../base/rounds.js";
import type { Engine } from "../engine/engine.js";
import { namesEvent } from "../engine/outbox.js";
import { Kind } from "../wire/values.js";
import { type Device, type Held, sleep } from "./device.js";
import { partsOf } from "./history.js";
import { UNDRAWN_MS, UNSAVED_MS, UNSENT_MAX } from "./limits.js";
import type { Outbox, Unsent } from "./outbox.js";

/** What a sender needs from its room. */
interface Place {
  readonly engine: Engine;
  readonly opened: Promise<unknown>;
  isReady(): boolean;
  /** Runs a task when no other one has the chat. */
  run<T>(task: () => Promise<T>): Promise<T>;
  changed(): void;
  failed(error: Held): void;
}

const rejected = (error: ThrongError): SendOutcome => ({
  outcome: "rejected",
  error: { ...error, message: error.message },
});

export class Sender {
  /** Whom the sends wait for. */
  waitsFor: string | undefined;
  /** The members without a key, if the sends wait for a decision about them. */
  keyless: readonly string[] | undefined;
  /** Whether the last attempt to store the outbox has failed. */
  isUnsaved = false;
  readonly #rounds = new Rounds();
  /** The messages that have waited for an upload at the last attempt to send. */
  #held: readonly Unsent[] = [];
  #writing: Promise<unknown> | undefined;

  constructor(
    private readonly device: Device,
    private readonly id: string,
    private readonly outbox: Outbox,
    private readonly room: Place,
  ) {}

  /** Resolves when the sends so far are in the vault. */
  async settle(): Promise<void> {
    await this.room.opened;
    await this.#writing;
  }

  /** Puts a message into the outbox. The same key again returns the outcome of the same message. */
  async send(unsent: Unsent): Promise<SendOutcome> {
    const { outbox, room } = this;
    await room.opened;
    const [, known] = outbox.outcomes.find(([key]) => key === unsent.key) ?? [];
    if (known) return known;
    try {
      this.device.core.check(this.id, partsOf(unsent));
    } catch (error) {
      return rejected(error as ThrongError);
    }
    if (outbox.unsent.every(({ key }) => key !== unsent.key)) {
      if (outbox.unsent.length >= UNSENT_MAX) {
        const failed = outbox.unsent.find(({ outcome }) => outcome);
        if (!failed) return rejected(overfull(UNSENT_MAX));
        outbox.remove(failed);
      }
      unsent.history = room.engine.epoch;
      outbox.add(unsent);
      this.#writing = sleep(UNSAVED_MS).then(() => (outbox.unsent.includes(unsent) ? this.#save() : undefined));
      setTimeout(() => room.changed(), UNDRAWN_MS);
    }
    const outcome = outbox.outcomeOf(unsent.key);
    if (room.engine.ending) outbox.answer({ outcome: "unknown", error: room.engine.ending });
    else void this.#sendAll();
    return outcome;
  }

  /** Removes a message that has failed, or that still waits for keys. */
  async discard(key: string): Promise<void> {
    await this.room.opened;
    const unsent = this.outbox.unsent.find((one) => one.key === key);
    if (unsent && (!unsent.attempt || unsent.outcome)) void this.#remove(unsent);
  }

  /** See `Channel.withdraw`. Only the engine knows whether a ciphertext has left. */
  async withdraw(key: string): Promise<boolean> {
    await this.room.opened;
    const unsent = this.outbox.unsent.find((one) => one.key === key && one.kind === Kind.Message);
    if (!unsent) return false;
    const { attempt, outcome } = unsent;
    const isUnsent = outcome
      ? outcome.outcome === "rejected"
      : !attempt || this.room.engine.withdraw(this.id, attempt.key);
    if (isUnsent) await this.#remove(unsent);
    return isUnsent;
  }

  #remove(unsent: Unsent): Promise<unknown> {
    this.outbox.remove(unsent);
    const writing = (this.#writing = this.#save());
    this.outbox.answer({ outcome: "rejected", error: discarded() }, unsent.key);
    this.room.changed();
    void this.#sendAll();
    return writing;
  }

  isHeld({ kind: type, turn, attempt }: Unsent): boolean {
    return !attempt && this.room.engine.order.holds({ channel: this.id, type, turn });
  }

  /** Sends the messages that wait no longer for an upload. */
  proceed(): void {
    if (this.#held.every((unsent) => this.isHeld(unsent))) return;
    this.#held = [];
    void this.#sendAll();
  }

  resume(): void {
    this.room.opened.then(
      () => this.#sendAll(),
      () => {},
    );
  }

  /** It does not reject: the next attempt writes the outbox again. */
  #save(): Promise<void> {
    return this.device.vault.write(new Map([this.outbox.row])).catch(() => {
      this.isUnsaved = true;
      this.room.changed();
    });
  }

  #sendAll(): Promise<void> {
    const next = () => {
      const open = this.outbox.unsent.filter(({ outcome }) => !outcome);
      this.#held = open.filter((unsent) => this.isHeld(unsent));
      return open.find((unsent) => !this.#held.includes(unsent));
    };
    return this.#rounds.run(async () => {
      try {
        for (let unsent; this.room.isReady() && (unsent = next());) await this.#attempt(unsent);
        this.waitsFor = next() ? this.device.user : undefined;
        this.keyless = undefined;
        this.isUnsaved &&= !!this.waitsFor;
      } catch (error) {
        const { code, users } = error as Held;
        this.waitsFor = users?.[0];
        this.keyless = code === "no_key" ? users : undefined;
        this.room.failed(error as Held);
      }
      this.room.changed();
    });
  }

  async #attempt(unsent: Unsent): Promise<void> {
    const { id, outbox, room } = this;
    const [{ engine }, { core }] = [room, this.device];
    try {
      if (unsent.mentions) {
        unsent.attributes = await engine.mentions.load(engine.channel(id), unsent.attributes, unsent.mentions);
        unsent.mentions = undefined;
      }
      // The engine may have forgotten an attempt of an earlier page, which the channel then shows.
      await room.run(() => (unsent.attempt ? core.follow(id) : this.#encrypt(unsent)));
    } catch (error) {
      if ((error as ThrongError).rule !== "give up" || engine.ending) throw error;
      return this.#fail(unsent, rejected(error as ThrongError));
    }
    if (!unsent.attempt || !outbox.isOpen(unsent)) return;
    this.waitsFor = this.keyless = undefined;
    if (unsent.history && unsent.history !== engine.epoch && namesEvent(unsent))
      return this.#fail(unsent, { outcome: "rejected", error: restored() });
    const [{ key, body }, parts] = [unsent.attempt, partsOf(unsent)];
    const outcome = await engine.send(id, key, unsent.kind, body, new Map(core.bare(parts).attributes), unsent.time);
    if (engine.ending) throw engine.ending;
    engine.discard(id, key);
    if (outcome.outcome === "stored") {
      const { seq, time } = outcome;
      return room.run(async () => (outbox.isOpen(unsent) ? core.confirm(id, parts, body, seq, time) : undefined));
    }
    if (outcome.outcome === "rejected" && outcome.error.code === "stale_keys") unsent.attempt = undefined;
    else await this.#fail(unsent, outcome);
    if (outcome.outcome === "rejected") await room.run(() => core.retract(id, body));
  }

  async #fail(unsent: Unsent, outcome: SendOutcome): Promise<void> {
    if (!this.outbox.isOpen(unsent)) return;
    this.outbox.finish(unsent, outcome);
    await this.#save();
  }

  async #encrypt(unsent: Unsent): Promise<void> {
    if (!this.outbox.isOpen(unsent)) return;
    this.outbox.encrypting = unsent;
    await this.device.core.encrypt(this.id, partsOf(unsent)).catch((error) => {
      unsent.attempt = undefined; // the key of a message must never be used again, so this one may not leave
      throw error;
    });
  }
}
