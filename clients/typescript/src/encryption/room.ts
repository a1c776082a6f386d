/**
 * Keeps one {@link Chat} going: it follows the channel, commits when that is due, and sends one message after the
 * other.
 *
 *     send ─► outbox ─► group up to date? ─► encrypt, save ─► engine ─► stored: a record
 *                            ▲──────────────────────────────────┘ stale_keys
 *
 * The ciphertext is saved together with the ratchet that made it. After a reload, the engine gets it again under the
 * same key.
 */

import type { SendOutcome, ThrongError } from "../api.js";
import { failure, restored } from "../base/errors.js";
import { Rounds } from "../base/rounds.js";
import { FILES, ID_BYTES } from "../client/attachment-format.js";
import { filesOf } from "../client/attachments.js";
import { numberIn } from "../engine/changes.js";
import type { Engine } from "../engine/engine.js";
import { namesEvent, REFERRING } from "../engine/outbox.js";
import type { Wired } from "../engine/timeline.js";
import { Reader, toHex } from "../wire/bytes.js";
import type { Attributes } from "../wire/frames.js";
import { Attribute, Kind } from "../wire/values.js";
import { Chat, type Outbox, type Unsent } from "./chat.js";
import { isWorn, prepare, sleep } from "./commit.js";
import type { Device } from "./device.js";
import { address, seal } from "./envelope.js";
import { leavesOf } from "./group.js";
import { contentOf, isReaction, writePlaintext } from "./history.js";
import {
  DELIVERED_MAX,
  MEMBERS_MAX,
  RETRY_MS,
  SPREAD_MS,
  SPREAD_MS_MAX,
  UNDRAWN_MS,
  UNSAVED_MS,
  UNSENT_MAX,
} from "./limits.js";
import type { Line } from "./readers.js";
import { hasRelays, isAsked, relay } from "./relay.js";
import { joined, randomBytes } from "./suite.js";
import type { Turns } from "./turns.js";

const SILENT = 7;
const ATTRIBUTES_MAX = 1024;

/** What a room needs from the layer. */
export interface Owner {
  readonly engine: Engine;
  readonly turns: Turns;
  /** Whether the device is enrolled. */
  readonly isReady: boolean;
  /** Whether the user has not accepted a channel. A stranger must not make the device work. */
  isRequest(id: string): boolean;
  /** The plaintext or the state of a room has changed. */
  changed(room: Room): void;
  /** The server does not list this device. */
  doubt(): void;
}

type Held = ThrongError & { isHeld?: boolean; users?: string[] };

const rejected = (code: string, message: string): SendOutcome => ({
  outcome: "rejected",
  error: failure(code, message, "give up"),
});

/** The attributes that servers act on (SPEC W-KEY-3). */
function bare(attributes: Attributes): Attributes {
  const kept = new Map(
    [...attributes].filter(([id]) => [Attribute.Target, Attribute.Thread, Attribute.Mentions, SILENT].includes(id)),
  );
  const [files, blobs] = [new Reader(attributes.get(FILES) ?? new Uint8Array()), []] as [Reader, Uint8Array[]];
  for (; files.left; files.take(files.varint())) blobs.push(joined(files.take(ID_BYTES), [0]));
  return blobs.length ? kept.set(FILES, joined(...blobs)) : kept;
}

export class Room {
  readonly chat: Chat;
  /** Resolves when the outbox is read. */
  readonly opened: Promise<void>;
  /** The newest event that is known to exist. */
  head = 0;
  /** Whom the sends wait for. */
  waitsFor: string | undefined;
  /** The members without a key, if the sends wait for a decision about them. */
  keyless: readonly string[] | undefined;
  /** Whether the last attempt to store the outbox has failed. */
  isUnsaved = false;
  /** Tasks that have the chat, or wait for it. */
  tasks = 0;
  /** Those of them that the app has asked for. */
  #callers = 0;
  #last: Promise<unknown> = Promise.resolve();
  readonly #delivered = new Map<number, Wired>();
  readonly #calls = new Map<string, (outcome: SendOutcome) => void>();
  readonly #rounds = { following: new Rounds(), committing: new Rounds(), sending: new Rounds() };
  /** The epoch of the server's history with which the chat was last compared. */
  #history = 0;
  /** Set from a failure to follow until {@link resume} or a new event. */
  #hasFailed = false;
  #writing: Promise<unknown> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly owner: Owner,
    device: Device,
    readonly id: string,
  ) {
    const chat = (this.chat = new Chat(device, id));
    chat.onOutcome = (key, outcome) => {
      this.#calls.get(key)?.(outcome);
      this.#calls.delete(key);
    };
    this.opened = device.vault
      .get<[Outbox, Line[]]>(`o/${id}`, `t/${id}`)
      .then(([outbox = chat.outbox, lines = []]) => void Object.assign(chat, { outbox, lines }));
    this.opened.catch(() => {}); // its users report that
  }

  /** How many screens, calls and sends wait for the chat. */
  get watchers(): number {
    return (
      this.owner.engine.channel(this.id).watchers +
      this.#callers +
      this.chat.outbox.unsent.filter(({ outcome }) => !outcome).length
    );
  }

  /** Resolves when the tasks so far have ended. */
  get idle(): Promise<unknown> {
    return this.#last;
  }

  /** Runs a task when no other one has the chat. */
  #with<T>(task: () => Promise<T>, isAwaited = false): Promise<T> {
    const { turns } = this.owner;
    this.tasks++;
    if (isAwaited) this.#callers++;
    if (this.watchers) turns.admit(this.id);
    const run = () => this.chat.load().then(task);
    const result = this.#last
      .then(() => this.opened)
      .then(() => (this.watchers ? run() : turns.run(this.id, run)))
      .finally(() => {
        this.tasks--;
        if (isAwaited) this.#callers--;
        this.owner.changed(this);
      });
    this.#last = result.catch(() => {});
    return result;
  }

  /** The last event that was handled; -1 if the server may have been restored since. */
  get cursor(): number {
    const { cursor = -1, history = 0 } = this.chat.progress ?? {};
    const { epoch } = this.owner.engine;
    return !history || !epoch || history === epoch || this.#history === epoch ? cursor : -1;
  }

  deliver(event: Wired): void {
    if (this.#delivered.size < DELIVERED_MAX) this.#delivered.set(event.seq, event);
    this.chat.device.history.of(this.id, event.seq).catch(() => {}); // reads ahead
    void this.follow(event.seq);
  }

  /** Handles the events up to this one. It does not reject: {@link resume} tries again. */
  async follow(head = this.head): Promise<void> {
    const { chat, owner } = this;
    const isBehind = () => owner.isReady && !this.#hasFailed && (this.head > this.cursor || !chat.progress);
    if (head > this.head) this.#hasFailed = false;
    this.head = Math.max(this.head, head);
    if (!isBehind()) return;
    await this.#rounds.following.run(async () => {
      const fail = (error: ThrongError) => {
        this.#hasFailed = true;
        return this.#failed(error);
      };
      if (isBehind()) await this.#with(() => this.#take().catch(fail)).catch(fail);
    });
    void this.#commit();
  }

  /** Like {@link follow}, but it resolves only when that has been tried. */
  async reach(head: number): Promise<void> {
    void this.follow(head);
    if (this.owner.isReady && this.cursor < head) await this.#with(() => this.#take(), true);
  }

  async #take(): Promise<void> {
    const { chat, owner } = this;
    const progress = chat.progress!;
    const { epoch } = owner.engine;
    const isSameHistory = progress.history === epoch;
    const before = progress.cursor;
    for (let next; isSameHistory && (next = this.#delivered.get(progress.cursor + 1));) await chat.handle(next);
    for (const seq of this.#delivered.keys()) if (seq <= progress.cursor || !isSameHistory) this.#delivered.delete(seq);
    // What is shown before it is saved can be decrypted again after a crash.
    owner.changed(this);
    if (this.cursor < this.head && !(isSameHistory && this.#delivered.has(progress.cursor + 1))) await chat.catchUp();
    else if (progress.cursor > before || chat.changes.size) await chat.save();
    this.#history = epoch ?? 0;
  }

  /** Reads the last events of a channel that is gone from the list. They say whether it was deleted. */
  conclude(): void {
    if (this.owner.isReady && this.chat.progress) this.#with(() => this.chat.catchUp()).catch(() => {});
  }

  /** Decrypts all that the present keys open, also in a request and on a locked device. */
  async drain(head: number): Promise<void> {
    if (this.cursor >= head) return;
    await this.#with(() => this.chat.catchUp(), true).catch(
      (error) => error.rule === "give up" || Promise.reject(error),
    );
  }

  readers(): Promise<string[]> {
    return this.#with(async () => [...new Set(leavesOf(this.chat.group).map(({ user }) => user))], true);
  }

  async awaited(): Promise<string[]> {
    const readers = await this.readers();
    return this.chat.progress!.awaited.flatMap(({ user }) => (readers.includes(user) ? [] : user));
  }

  async sendWithout(users: readonly string[]): Promise<void> {
    await this.#with(() => {
      const progress = this.chat.progress!;
      progress.waived = [...users, ...progress.waived].slice(0, MEMBERS_MAX);
      return this.chat.save();
    }, true);
    void this.#send();
  }

  /** Resolves when the sends so far are in the vault. */
  async settle(): Promise<void> {
    await this.opened;
    await this.#writing;
  }

  async #commit(): Promise<void> {
    const { chat } = this;
    const isAddedByOthers = () => !chat.group && chat.progress!.absence === "new" && !chat.progress!.pending;
    const isDue = () => (chat.progress?.isDue && (!isAddedByOthers() || isAsked(chat.progress))) || hasRelays(chat);
    if (!isDue() || this.owner.isRequest(this.id)) return;
    await this.#rounds.committing.run(async () => {
      if (!isDue()) return;
      // Of many devices, few wait briefly, and their commit stops the others (Nonnenmacher and Biersack, 1999).
      const count = leavesOf(chat.group).length + 1;
      await sleep(
        (Math.min(count * SPREAD_MS, SPREAD_MS_MAX) * Math.log(1 + Math.random() * count)) / Math.log(count + 1),
      );
      const commit = async () => {
        const accept = (error: Held) =>
          error.isHeld || error.rule === "give up" ? this.#failed(error) : Promise.reject(error);
        const held = await prepare(chat, false).catch((error: Held) => error);
        if (held) await accept(held);
        chat.progress!.relays.heldFor = held ? held.users?.[0] : undefined;
        await relay(chat, !held).catch(accept);
        chat.progress!.isDue = false;
        await chat.save();
      };
      await this.#with(commit).then(
        () => void this.#send(),
        (error) => this.#failed(error),
      );
    });
  }

  /** Goes on with everything that has failed or is held. */
  resume(): void {
    clearTimeout(this.#timer);
    [this.#timer, this.#hasFailed] = [undefined, false];
    void this.follow();
    void this.#commit();
    void this.opened.then(
      () => this.#send(),
      () => {},
    );
  }

  #failed(error: Held): void {
    if (error.code === "locked") this.owner.doubt();
    if (this.owner.engine.ending) return this.end(this.owner.engine.ending);
    // An invited user's first device causes no event.
    const pause =
      ["no_device", "no_key"].includes(error.code) && this.waitsFor
        ? 3 * RETRY_MS
        : error.isHeld || error.rule === "give up"
          ? 0
          : RETRY_MS;
    if (pause) this.#timer ??= setTimeout(() => this.resume(), pause);
  }

  /** Ends the calls. The next start still sends their messages. */
  end(error: ThrongError): void {
    clearTimeout(this.#timer);
    for (const key of this.#calls.keys()) this.chat.onOutcome(key, { outcome: "unknown", error });
  }

  /** Puts a message into the outbox. The same key again returns the outcome of the same message. */
  async send(unsent: Unsent): Promise<SendOutcome> {
    await this.opened;
    const { outbox } = this.chat;
    const [, known] = outbox.outcomes.find(([key]) => key === unsent.key) ?? [];
    if (known) return known;
    if (unsent.kind === Kind.Reaction && !isReaction(unsent)) return rejected("unsupported", "a reaction is one emoji");
    if (filesOf(unsent).some(({ key, poster }) => !key || (poster && !poster.key)))
      return rejected("unsupported", "a file is not encrypted");
    if (outbox.unsent.length >= UNSENT_MAX)
      return { outcome: "rejected", error: failure("busy", "too many unsent messages") };
    if (outbox.unsent.every(({ key }) => key !== unsent.key)) {
      unsent.history = this.owner.engine.epoch;
      outbox.unsent = [...outbox.unsent, unsent];
      this.#writing = sleep(UNSAVED_MS).then(() => (outbox.unsent.includes(unsent) ? this.#saveOutbox() : undefined));
      setTimeout(() => this.owner.changed(this), UNDRAWN_MS);
    }
    const outcome = new Promise<SendOutcome>((resolve) => this.#calls.set(unsent.key, resolve));
    if (this.owner.engine.ending) this.end(this.owner.engine.ending);
    else void this.#send();
    return outcome;
  }

  /** Removes a message that has failed, or that still waits for keys. */
  async discard(key: string): Promise<void> {
    await this.opened;
    const isKept = (unsent: Unsent) => unsent.key !== key || (unsent.attempt && !unsent.outcome);
    if (this.chat.outbox.unsent.every(isKept)) return;
    this.chat.outbox.unsent = this.chat.outbox.unsent.filter(isKept);
    this.#writing = this.#saveOutbox();
    this.chat.onOutcome(key, rejected("discarded", "the message was discarded"));
    void this.#send();
  }

  /** It does not reject: the next attempt writes the outbox again. */
  #saveOutbox(): Promise<void> {
    const { outbox, device, changes } = this.chat;
    // A send that has ended may leave the vault's outbox only together with its record.
    const key = `o/${this.id}`;
    const writing = changes.has(key)
      ? this.#with(() => this.chat.save())
      : device.vault.write(new Map([[key, outbox]]));
    return writing.catch(() => {
      this.isUnsaved = true;
      this.owner.changed(this);
    });
  }

  #send(): Promise<void> {
    const next = () => this.owner.isReady && this.chat.outbox.unsent.find(({ outcome }) => !outcome);
    return this.#rounds.sending.run(async () => {
      try {
        for (let unsent; (unsent = next());) await this.#attempt(unsent);
        this.waitsFor = this.chat.outbox.unsent.some(({ outcome }) => !outcome) ? this.chat.device.user : undefined;
        this.keyless = undefined;
        this.isUnsaved &&= !!this.waitsFor;
      } catch (error) {
        const { code, users } = error as Held;
        this.waitsFor = users?.[0];
        this.keyless = code === "no_key" ? users : undefined;
        this.#failed(error as ThrongError);
      }
      this.owner.changed(this);
    });
  }

  async #attempt(unsent: Unsent): Promise<void> {
    const {
      chat,
      id,
      owner: { engine },
    } = this;
    const isOpen = () => chat.outbox.unsent.includes(unsent) && !unsent.outcome;
    const finish = (outcome: SendOutcome) => chat.finish(unsent, outcome).then(() => chat.save());
    // The engine may have forgotten an attempt of an earlier page, which the channel then shows.
    const refusal = await this.#with(() => (unsent.attempt ? chat.catchUp() : this.#encrypt(unsent, isOpen))).catch(
      (error) => {
        if (error.rule !== "give up" || engine.ending) throw error;
        return { outcome: "rejected", error: { ...error, message: error.message } } as SendOutcome;
      },
    );
    if (refusal) return chat.progress ? this.#with(() => finish(refusal)) : chat.finish(unsent, refusal);
    if (!unsent.attempt || !isOpen()) return;
    this.waitsFor = this.keyless = undefined;
    if (unsent.history && unsent.history !== engine.epoch && namesEvent(unsent))
      return this.#with(() => finish({ outcome: "rejected", error: restored() }));
    const { key, body } = unsent.attempt;
    const outcome = await engine.send(id, key, unsent.kind, body, bare(unsent.attributes), unsent.time);
    if (engine.ending) throw engine.ending;
    engine.discard(id, key);
    await this.#with(async () => {
      if (!isOpen()) return;
      if (outcome.outcome !== "rejected" || outcome.error.code !== "stale_keys") return finish(outcome);
      [unsent.attempt, chat.progress!.isReviewed] = [undefined, false];
    });
  }

  /** Returns the outcome if the message cannot be sent. */
  async #encrypt(unsent: Unsent, isOpen: () => boolean): Promise<SendOutcome | void> {
    const { chat, id } = this;
    const [{ isReviewed, pending, history }, { engine }] = [chat.progress!, this.owner];
    let { attributes } = unsent;
    // The trust in a key can change without any event in the chat.
    const isTrusted = chat.addressees.every(({ user, userKey }) => {
      const trust = chat.device.trustIn(user);
      return trust?.key === userKey && !trust.offered;
    });
    if (!isReviewed || !isTrusted || history !== engine.epoch || pending || !chat.group || isWorn(chat.progress!))
      await prepare(chat, true);
    if (unsent.kind === Kind.Edit) {
      // An edit repeats the attributes of its message, because it erases the ciphertext that has them.
      const before = contentOf(await chat.device.history.of(id, numberIn(unsent.attributes, Attribute.Target)!));
      if (!before || before.failure || before.kind === Kind.Delete)
        return rejected("no_target", "this device has no such message");
      attributes = new Map([...before.attributes, ...attributes]);
    }
    const { keyEpoch } = chat.progress!;
    const sealed = { attributes, ...address(chat.addressees) };
    const plaintext = { ...unsent, ...sealed };
    if (new Reader(writePlaintext(plaintext).subarray(1)).varint() > ATTRIBUTES_MAX)
      return rejected("limit", "the attributes are too long");
    const { suite, own, mls } = chat.device;
    const envelope = await seal(suite, own!, id, keyEpoch, plaintext);
    const [next, body] = await mls.encrypt(chat.group!, sealed.messageKey, envelope);
    if (!isOpen()) return;
    const key = (namesEvent(unsent) ? REFERRING : "!") + toHex(randomBytes(8));
    [chat.group, unsent.attempt] = [next, { key, body, sealed }];
    chat.progress!.sends++;
    chat.changes.set(`o/${id}`, chat.outbox);
    const saving = chat.save(true);
    this.owner.changed(this);
    await saving.catch((error) => {
      unsent.attempt = undefined; // the key of a message must never be used again, so this one may not leave
      throw error;
    });
  }
}
