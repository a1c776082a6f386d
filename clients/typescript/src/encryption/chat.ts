/**
 * What a device knows of one encrypted channel. It follows the events: applies their commits, and decrypts their
 * messages.
 */

import type { SendOutcome, ThrongError, Unreadable } from "../api.js";
import { type Failure, failure, thrown } from "../base/errors.js";
import { numberIn } from "../engine/changes.js";
import type { Wired } from "../engine/timeline.js";
import { Reader } from "../wire/bytes.js";
import type { Fields } from "../wire/frames.js";
import { Attribute, Freshness, Kind, MemberList } from "../wire/values.js";
import { type Device, untrue } from "./device.js";
import { type Addressee, unseal } from "./envelope.js";
import { authorOf, type Group, keyEpochOf, leadsTo, leavesOf, ratchetsOf, read, restOf } from "./group.js";
import { EMPTY, type Entry, NOBODY, type Plaintext, placeOf } from "./history.js";
import { type Certificate, keyIdOf } from "./identity.js";
import {
  FAILURES_MAX,
  FUTILE_COMMITS_MAX,
  LOOK_BACK,
  OUTCOMES_MAX,
  PAGE_MEMBERS,
  PIECE_BYTES,
  PIECES_MAX,
  POSTERS_MAX,
  REARCHIVED,
  TREE_WIDTH_MAX,
} from "./limits.js";
import { type Line, noteChanges, noteTree } from "./readers.js";
import { failuresOf, miss, noteMembership, type Relays, takeRelay } from "./relay.js";
import { isSame, joined, parsed } from "./suite.js";
import type { Changes } from "./vault.js";

/** Why a device is not in the group: it has never been, a commit has left it out, or it could not follow. */
type Absence = "new" | "removed" | "lost";

/** A commit that may have been stored. It is repeated until its key epoch has ended. */
export interface Pending {
  readonly id: number;
  readonly changes: number;
  readonly added: number[];
  readonly commit: Uint8Array;
  readonly welcome: Uint8Array;
  /** The group after it. */
  readonly next: readonly [rest: Uint8Array, ratchets: Uint8Array];
}

export interface Progress {
  /** The key of the device that this is about. */
  readonly signatureKey: string;
  /** The last event that was handled, and the epoch of the server's history; 0 before the server has named it. */
  cursor: number;
  history: number;
  keyEpoch: number;
  absence: Absence;
  /** Whether the leaves are known to be the devices of the members. */
  isReviewed?: boolean;
  /** Whether an event suggests that the group needs a commit. */
  isDue?: boolean;
  /** Whether a member has left since the last review. It may have put other leaves into the group before. */
  hasLostMember?: boolean;
  /** Users whose leaves the next review compares with the server's lists. If it is full, that review compares all. */
  doubted: string[];
  /** The members who had a user key but no leaf at the last review. */
  awaited: Addressee[];
  /** The members without a user key whom this device's user has agreed to leave out. */
  waived: string[];
  /** The commits that the device has read since it lost its place in the group. */
  futile: number;
  readonly relays: Relays;
  /** Own sends in this key epoch. */
  sends: number;
  /** When the device got its keys in the group; 0 if it needs new ones before it sends. */
  keyed: number;
  /** When it last came back after it was left out. */
  returned: number;
  pending?: Pending | undefined;
}

/** A message, edit or reaction that the server has not stored. */
export interface Unsent extends Plaintext {
  /** The epoch of the server's history in which it was written; 0 before the first session. */
  history?: number;
  readonly key: string;
  readonly time: number;
  /**
   * Its ciphertext, what that has next to the body, and the key under which the engine sends it. A sender cannot
   * decrypt its own messages.
   */
  attempt?:
    | { readonly key: string; readonly body: Uint8Array; readonly sealed: Omit<Plaintext, "kind" | "body"> }
    | undefined;
  outcome?: { readonly outcome: "rejected" | "unknown"; readonly error: Failure } | undefined;
}

type Content = Omit<Entry, "target" | "seq" | "ts">;

export interface Outbox {
  unsent: Unsent[];
  outcomes: [key: string, outcome: SendOutcome][];
}

/** An epoch of the history that no server has. A cursor with it gets RESET. */
export const UNKNOWN = Number.MAX_SAFE_INTEGER;

export class Chat {
  progress: Progress | undefined;
  group: Group | undefined;
  outbox: Outbox = { unsent: [], outcomes: [] };
  /** The changes of its readers, oldest first. */
  lines: readonly Line[] = [];
  /** The rows that are written together with the state. */
  readonly changes: Changes = new Map();
  /** The group whose epoch is in the vault. */
  #saved: Group["groupContext"] | undefined;
  #isLoaded = false;
  #posters: Map<number, string> | undefined;
  /** Learns that a send has ended. */
  onOutcome = (_key: string, _outcome: SendOutcome): void => {};

  constructor(
    readonly device: Device,
    readonly id: string,
  ) {}

  /** Reads the state from the vault, or begins at the server. All other methods need it. */
  async load(): Promise<Progress> {
    const { device, id } = this;
    if (!this.#isLoaded) {
      const [[progress, ratchets] = [], rest] = await device.vault.get<[[Progress, Uint8Array?], Uint8Array]>(
        `c/${id}`,
        `g/${id}`,
      );
      [this.progress, this.group, this.#isLoaded] = [
        progress,
        rest && ratchets && device.mls.load(rest, ratchets),
        true,
      ];
      this.#saved = this.group?.groupContext;
      if (progress) progress.isReviewed = false; // the vault may come from a backup
      if (ratchets && !this.group) this.leave("lost");
    }
    return this.progress?.signatureKey === device.certificate.signatureKey ? this.progress : this.#begin();
  }

  /** Frees the group, if the vault has all of it. */
  unload(): void {
    if (!this.changes.size) [this.group, this.#isLoaded] = [undefined, false];
  }

  /** Makes the chat count as unread, so that it is loaded again. */
  forget(): void {
    if (this.progress) this.progress.cursor = -1;
  }

  /**
   * Begins before the first commit that has added this device, or else at the head. Where the archive ends earlier, it
   * begins there. It also looks back for messages that the archive lacks.
   */
  async #begin(): Promise<Progress> {
    const { certificate } = this.device;
    const { firstSeq, firstEpoch, head, keyEpoch } = await this.device.ask("KEYS", {
      channel: this.id,
      key: keyIdOf(certificate),
    });
    const history = this.device.epoch();
    const place = firstSeq ? { cursor: firstSeq - 1, keyEpoch: firstEpoch } : { cursor: head, keyEpoch };
    const [restored = Infinity] = await this.device.vault.get<[number]>(`r/${this.id}`);
    this.group = undefined;
    place.cursor = Math.max(Math.min(place.cursor, restored) - LOOK_BACK, 0);
    this.changes.set(`r/${this.id}`, undefined);
    return (this.progress = {
      signatureKey: certificate.signatureKey,
      ...place,
      history,
      absence: "new",
      sends: 0,
      keyed: 0,
      returned: 0,
      doubted: [],
      awaited: [],
      waived: [],
      futile: 0,
      relays: { requested: 0, joined: 0, asked: 0, retries: 0, open: [] },
    });
  }

  /** Writes the state, and what was decrypted with it, in one transaction. */
  async save(isStrict = false): Promise<void> {
    const { id, group, changes } = this;
    changes.set(`c/${id}`, [this.progress, group && ratchetsOf(group)]);
    if (group?.groupContext !== this.#saved) changes.set(`g/${id}`, group && restOf(group));
    if (changes.has("d")) changes.set("d", this.device.own);
    const written = new Map(changes);
    await this.device.vault.write(written, isStrict);
    for (const [key, value] of written) if (changes.get(key) === value) changes.delete(key);
    this.#saved = group?.groupContext;
  }

  /** The users to whom a message is sent, with their keys. */
  get addressees(): Addressee[] {
    return [...leavesOf(this.group), ...this.progress!.awaited];
  }

  leave(absence: Absence): void {
    this.group = undefined;
    Object.assign(this.progress!, { absence, isDue: true });
    this.progress!.relays.hasMissed = true;
  }

  doubt(user: string): void {
    if (!this.doubts(user)) this.progress!.doubted.push(user);
  }

  doubts(user: string): boolean {
    const { doubted } = this.progress!;
    return doubted.includes(user) || doubted.length >= TREE_WIDTH_MAX;
  }

  /** Reads a row as it will be after the next {@link save}. */
  async staged<T>(key: string): Promise<T | undefined> {
    return this.changes.has(key) ? (this.changes.get(key) as T) : (await this.device.vault.get<[T]>(key))[0];
  }

  /**
   * The user with a member number; undefined if this user has left before it could ask. A member who holds the
   * logged-out device of another can sign with it, but cannot post as its user (SPEC W-KEY-18). It asks again if the
   * known user is not `expected`, so that one wrong answer does not last.
   */
  async poster(member: number, expected?: string): Promise<string | undefined> {
    const { device, id } = this;
    const known = (this.#posters ??= new Map(await this.staged<[number, string][]>(`b/${id}`)));
    const user = known.get(member);
    if (user && user === (expected ?? user)) return user;
    const after = Math.max(Math.ceil(member / PAGE_MEMBERS) - 1, 0) * PAGE_MEMBERS;
    const page = await device
      .ask("MEMBERS", { channel: id, after, limit: PAGE_MEMBERS, list: MemberList.All })
      .catch((error) => (error.code === "not_found" ? undefined : Promise.reject(error)));
    const listed = page?.members.map((it) => [it.member, it.user] as const) ?? [];
    this.#posters = new Map([...known, ...listed].slice(-POSTERS_MAX));
    this.changes.set(`b/${id}`, [...this.#posters]);
    return this.#posters.get(member);
  }

  fetch(after: number, limit: number) {
    const fields = { channel: this.id, after, epoch: this.progress!.history || UNKNOWN, limit, current: false };
    return this.device.ask("FETCH", { ...fields, freshness: Freshness.Linearizable });
  }

  /** Handles all events up to the head. */
  async catchUp(): Promise<void> {
    for (;;) {
      const { cursor } = this.progress!;
      const page = await this.fetch(cursor, 200);
      if (page.name === "RESET") {
        await this.#skip(page);
        continue;
      }
      if (page.events.length && page.first !== cursor + 1) throw untrue("the server has sent other events");
      for (const [at, event] of page.events.entries()) await this.handle({ ...event, seq: page.first + at });
      await this.save();
      if (!page.events.length || this.progress!.cursor >= page.head) return;
    }
  }

  /** Continues at the floor, or begins again if the server was restored or lacks events that it has named. */
  async #skip({ epoch: history, floor = 0, head = 0 }: Fields<"RESET">): Promise<void> {
    const before = { ...this.progress! };
    if ((before.history && before.history !== history) || head < before.cursor) {
      await this.device.enrollAfterRestore(history!);
      await this.device.history.archiveAgain(this.id, Math.max(head - REARCHIVED, 0));
      await this.device.history.erase(this.id, undefined, ["w"]);
      await this.#begin();
      // A server must not be able to erase the lines.
      this.lines = this.lines.map(([seq, change]) => [Math.min(seq, head + 1), change]);
      this.#posters = undefined;
      // Screens would wait for the events of the messages that were lost.
      this.outbox.outcomes = this.outbox.outcomes.filter(([, it]) => it.outcome !== "stored" || it.seq <= head);
      this.changes.set(`t/${this.id}`, this.lines).set(`b/${this.id}`, undefined).set(`o/${this.id}`, this.outbox);
    }
    const progress = this.progress!;
    if (floor - 1 > head) throw thrown(failure("not_found", "the server has no events for this user", "give up"));
    progress.isDue ||= floor - 1 > progress.cursor;
    Object.assign(progress, { cursor: Math.max(progress.cursor, floor - 1), history });
    if (progress.cursor === before.cursor && history === before.history) throw untrue("RESET leads nowhere");
  }

  /** Takes the event after the cursor. */
  async handle(event: Wired): Promise<void> {
    const { kind, seq, ts, body } = event;
    const progress = this.progress!;
    const target = numberIn(event.attributes, Attribute.Target) ?? seq;
    const record = (found: Content) => this.device.history.add(this.changes, this.id, { ...found, target, seq, ts });
    const { privateMessage } = read(body, "mls_private_message") ?? {};
    const keyEpoch = privateMessage && keyEpochOf(this.id, privateMessage);
    if (kind === Kind.Delete) this.changes.set(`w/${placeOf(this.id, target)}`, undefined);
    if (kind === Kind.Left) progress.hasLostMember = true;
    if (kind === Kind.Joined || kind === Kind.Left) noteMembership(this, event);
    // The commit that covers this change may leave a logged-out device in the group.
    const changed = kind === Kind.Devices && (await this.poster(event.sender));
    if (changed) this.doubt(changed);
    if (kind === Kind.Closed) this.group = void (await this.device.history.erase(this.id));
    else if (kind === Kind.Commit) await this.advance((await parsed(() => new Reader(body).varint())) ?? 0);
    else if (kind === Kind.Relay) await takeRelay(this, event);
    else if (kind === Kind.Joined || kind === Kind.Left || kind === Kind.Devices)
      Object.assign(progress, { isDue: true, isReviewed: false });
    else if (kind === Kind.Delete) await record({ kind, sender: NOBODY, ...EMPTY });
    else if (keyEpoch !== undefined && [Kind.Message, Kind.Edit, Kind.Reaction].includes(kind)) {
      await this.advance(keyEpoch);
      const own = this.outbox.unsent.find(({ attempt }) => attempt && isSame(attempt.body, body));
      const isRecorded = this.outbox.outcomes.some(
        ([, it]) => it.outcome === "stored" && it.seq === seq && it.time === ts,
      );
      const found = own
        ? await this.finish(own, { outcome: "stored", seq, time: ts })
        : !isRecorded && (await this.#decrypt(event));
      if (!own && !isRecorded && typeof found !== "object") await miss(this, event);
      if (typeof found === "object") {
        await record(found.content);
        this.group = found.next;
      } else if (found && kind !== Kind.Reaction) await record({ kind, sender: NOBODY, ...EMPTY, failure: found });
    }
    progress.cursor = seq;
  }

  /**
   * Undefined if the message was sent before this device joined. For an edit that needs a record, which replaces the
   * earlier text.
   */
  async #decrypt(event: Wired): Promise<{ next: Group; content: Content } | Unreadable | undefined> {
    const { device, group } = this;
    if (!group) return this.progress!.absence === "lost" ? "lost" : event.kind === Kind.Edit ? "earlier" : undefined;
    if (failuresOf(this.progress!.relays, event.sender, event.ts) >= FAILURES_MAX) return "damaged";
    const opened = await device.mls.decrypt(group, event.body);
    const plaintext = opened && (await unseal(device.suite, this.id, event, opened.key, opened.sender))?.plaintext;
    if (!plaintext) return "damaged"; // or this device's own, whose record is there and stays
    const { next, sender } = opened;
    const poster = (await this.poster(event.sender, sender.user)) ?? sender.user;
    return poster === sender.user ? { next, content: await this.judge(sender, plaintext) } : "untrusted";
  }

  /**
   * The record for what a member has signed and posted. If the key is not trusted, only the text is shown. If the user
   * may still accept that key, the rest is kept until then.
   */
  async judge(signer: Certificate, plaintext: Plaintext): Promise<Content> {
    const { kind, body } = plaintext;
    const { user, userKey } = signer;
    const isListed = await this.device.maySpeak(this.id, signer);
    if (isListed && this.device.trustIn(user)?.key === userKey) return { ...plaintext, sender: user };
    const held = isListed ? { user, userKey, plaintext } : undefined;
    return { ...EMPTY, kind, body, sender: user, failure: "untrusted", held };
  }

  /** Ends a send. A message that has failed stays in the outbox, until the user discards it. */
  async finish(unsent: Unsent, outcome: SendOutcome): Promise<undefined> {
    const { device, outbox, changes, id } = this;
    const { key, kind, body, attributes, attempt } = unsent;
    if (outcome.outcome === "stored") {
      const { seq, time: ts } = outcome;
      const target = numberIn(attributes, Attribute.Target) ?? seq;
      const plaintext = { kind, attributes, body, ...attempt?.sealed };
      await device.history.add(changes, id, { ...plaintext, key, sender: device.user, target, seq, ts });
    } else unsent.outcome = outcome;
    if (outcome.outcome === "stored" || kind !== Kind.Message)
      outbox.unsent = outbox.unsent.filter((other) => other !== unsent);
    outbox.outcomes = [...outbox.outcomes.filter(([other]) => other !== key).slice(1 - OUTCOMES_MAX), [key, outcome]];
    changes.set(`o/${id}`, outbox);
    this.onOutcome(key, outcome);
  }

  /** Applies the commits up to a key epoch. All earlier messages must have been handled. */
  async advance(to: number): Promise<void> {
    const [
      {
        device: { ask },
        id: channel,
      },
      progress,
    ] = [this, this.progress!];
    while (progress.keyEpoch < to) {
      const { keyEpoch } = progress;
      const hadGroup = !!this.group;
      progress.isReviewed = false;
      try {
        const author = await this.#apply((piece) => ask("READ_COMMIT", { channel, keyEpoch, piece }));
        if (this.group) await noteTree(this, author);
        else if (hadGroup && !progress.relays.isAway)
          noteChanges(this, [{ user: this.device.user, access: "shut out" }]);
        progress.keyEpoch++;
      } catch (error) {
        const isGone = (error as ThrongError).code === "no_target";
        const { oldest } = isGone ? await ask("KEYS", { channel, key: 0 }) : { oldest: 0 };
        if (oldest <= keyEpoch) throw error;
        this.leave("lost");
        progress.keyEpoch = oldest;
      }
      Object.assign(progress, { pending: undefined, sends: 0 });
      await this.#skipFutile(progress);
    }
  }

  /**
   * A device outside the group skips a long run of commits, but not those just before a message: its sender may have
   * welcomed the device, and may never be able to pass on the key.
   */
  async #skipFutile(progress: Progress): Promise<void> {
    progress.futile = this.group || progress.absence === "new" ? 0 : progress.futile + 1;
    if (progress.futile < FUTILE_COMMITS_MAX) return;
    const page = await this.fetch(progress.cursor, 200);
    let newest = 0;
    for (const { kind, body } of page.name === "PAGE" ? page.events : []) {
      if (kind === Kind.Commit) newest = (await parsed(() => new Reader(body).varint())) ?? 0;
      const { privateMessage } = read(body, "mls_private_message") ?? {};
      if (!privateMessage) continue;
      newest = keyEpochOf(this.id, privateMessage) ?? newest;
      break;
    }
    progress.futile = 0;
    if (newest <= progress.keyEpoch + FUTILE_COMMITS_MAX) return;
    progress.keyEpoch = newest - FUTILE_COMMITS_MAX;
    this.leave("lost");
  }

  /** Returns the device that has chosen the new leaves. After a gap, that is known only for a reset. */
  async #apply(piece: (number: number) => Promise<Fields<"COMMIT_PIECE">>): Promise<Certificate | undefined> {
    const [{ device, group }, progress] = [this, this.progress!];
    const { id, pieces, commitBytes, added, data: first } = await piece(0);
    const { pending } = progress;
    if (pending?.id === id) {
      this.group = device.mls.load(...pending.next);
      if (!pending.added.length || !pending.commit.length) progress.keyed = Date.now();
      return device.certificate;
    }
    const isAdded = added.includes(keyIdOf(device.certificate));
    if (!isAdded && !group) return undefined;
    const needed = Math.min(isAdded ? pieces : Math.ceil(commitBytes / PIECE_BYTES), PIECES_MAX);
    const others = await Promise.all(Array.from({ length: needed - 1 }, (_, at) => piece(at + 1)));
    const data = joined(first, ...others.map(({ data }) => data));
    const [welcomed, used, signer] =
      (isAdded && (await device.mls.join(data.slice(commitBytes), device.own!.packages))) || [];
    const isNext = welcomed && keyEpochOf(this.id, welcomed.groupContext) === progress.keyEpoch + 1;
    if (isNext && used && (!commitBytes || leadsTo(data.slice(0, commitBytes), welcomed))) {
      if (!group && progress.absence === "new") progress.isDue = false; // the earlier changes were for the others to commit
      // Other groups have the same keys of last resort.
      [this.group, progress.keyed] = [welcomed, used.isLastResort ? 0 : Date.now()];
      if (!used.isLastResort) device.spend(this.changes, used);
      return group || !commitBytes ? signer : undefined;
    }
    const next = group && commitBytes ? await device.mls.follow(group, data.slice(0, commitBytes)) : "removed";
    if (typeof next === "object") this.group = next;
    else this.leave(next && !isAdded ? "removed" : "lost");
    return this.group && authorOf(this.group, data.slice(0, commitBytes));
  }
}
