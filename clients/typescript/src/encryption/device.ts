/** A device: its keys, its entry at the server, and the keys of other users. The first one seen is trusted. */

import type { CiphersuiteImpl as Suite } from "ts-mls";
import { failure, thrown } from "../base/errors.js";
import { directChannelId } from "../base/ids.js";
import { encodeText, toHex } from "../wire/bytes.js";
import type { Answer, Request, RequestName } from "../wire/frames.js";
import { type ArchiveKey, archiveKeyOf } from "./archive.js";
import { isDirect } from "./facts.js";
import { Mls, type Package } from "./group.js";
import { History } from "./history.js";
import { type Certificate, certificateOf, certify, type Signer, wrongKey } from "./identity.js";
import {
  NAMESAKES_MAX,
  PACKAGES_KEPT,
  RECOVERY_MS,
  REFILL_MS,
  RESTOCK_MS,
  SIGHTED_MAX,
  STOCK,
  STOCK_MIN,
} from "./limits.js";
import { PINNED_NAME, pin, pinAgain, pinsOf } from "./pins.js";
import { publicKeyOf, randomBytes } from "./suite.js";
import type { Changes, Vault } from "./vault.js";

/** `channel`: the chat for which it asks, if the fields name none. */
export type Ask = <N extends RequestName>(name: N, fields: Request<N>, channel?: string) => Promise<Answer<N>>;

/** The row of the device. */
export interface Own extends Signer {
  readonly archive: ArchiveKey;
  /** The time of the last ENROLL; 0 until it is confirmed. */
  stocked: number;
  batch: number;
  /** The epoch of the server's history for which it has enrolled again. */
  history?: number;
  /** The server's time at which this device has made the user key. */
  since?: number;
  /** Set until it has read the archive. */
  isRestoring?: boolean;
  /** Oldest first. */
  packages: (Package & { readonly isLastResort: boolean })[];
}

export interface Trust {
  readonly key: string;
  /** The key that the server lists instead. */
  readonly offered?: string | undefined;
  /** When the user accepted the key, unless it is simply the first one. */
  readonly accepted?: number;
  readonly isCompared?: boolean | undefined;
}

/** A start that lies as far in the future was read from a wrong clock, and counts too. */
export const hasPassed = (start: number, ms: number): boolean => Math.abs(Date.now() - start) >= ms;

/** The error for an answer that contradicts what this device knows. */
export const untrue = (what: string) => thrown(failure("protocol", what, "give up"));

/** An error that sends wait out. `users` are those whom they wait for. */
export const held = (code: "locked" | "key_changed" | "no_device" | "no_key", ...users: string[]) =>
  Object.assign(
    thrown(failure(code, code === "locked" ? "call keys.setUp() or keys.recover() first" : "nothing can be sent yet")),
    { isHeld: true, users },
  );

export class Device {
  own: Own | undefined;
  readonly mls: Mls;
  readonly history: History;
  readonly trusted = new Map<string, Trust>();
  /** Users for whom the server has listed a device without a valid certificate. */
  readonly refused = new Set<string>();
  /** The first keys that trees have had for users who are not in {@link trusted}. */
  readonly #sighted = new Map<string, string>();
  /** A user key whose recovery key may not have reached the user. */
  unseen: string | undefined;
  /** The bytes of its key grants since its start, by person and day. */
  readonly granted = new Map<string, number>();
  /** The secret of the archive, with which it opens the grants for earlier devices, and the time when it got that. */
  recovered: { readonly seed: Uint8Array; readonly at: number } | undefined;
  /** The other users of direct channels. */
  readonly #peers = new Map<string, string>();
  #enrolling: Promise<void> | undefined;

  /** `epoch`: that of the server's history in the present session, or 0. */
  constructor(
    readonly user: string,
    readonly suite: Suite,
    readonly vault: Vault,
    readonly ask: Ask,
    readonly epoch = () => 0,
  ) {
    this.mls = new Mls(suite);
    this.history = new History(vault);
  }

  async load(): Promise<void> {
    [this.own, this.unseen] = await this.vault.get<[Own, string]>("d", "n");
    for (const [key, trust] of await this.vault.scan<Trust>("u/")) this.trusted.set(key.slice(2), trust);
  }

  /** What the other members see of this device. */
  get certificate(): Certificate {
    if (!this.own) throw held("locked");
    return certificateOf(this.own);
  }

  /** Compares the device with its entry at the server, and enrolls new key packages if they are due. */
  async standing(): Promise<"new" | "locked" | "ready"> {
    if (this.recovered && hasPassed(this.recovered.at, RECOVERY_MS)) this.recovered = undefined;
    const { userKey, devices } = await this.ask("DEVICES", { user: this.user });
    if (this.unseen && (!userKey.length || toHex(userKey) === this.unseen)) return "new";
    if (!this.own || this.own.isRestoring || (userKey.length && toHex(userKey) !== this.certificate.userKey))
      return userKey.length ? "locked" : "new";
    // By its bytes, because the thief of a token can enroll a damaged copy.
    const lastResorts = this.own.packages.filter(({ isLastResort }) => isLastResort).map(({ bytes }) => toHex(bytes));
    const listed = devices.findLast((device) => lastResorts.includes(toHex(device.package)));
    if (!listed || hasPassed(this.own.stocked, listed.stock < STOCK_MIN ? REFILL_MS : RESTOCK_MS)) await this.enroll();
    return "ready";
  }

  /** Enrolls under a recovery key, which must be the user's unless it is a new one or `replaces` that. */
  async begin(recoveryKey: string, name: string, isNew: boolean, replaces = false): Promise<void> {
    const { suite, user } = this;
    const seed = randomBytes(32);
    const signaturePublicKey = await publicKeyOf(seed);
    const credential = {
      credentialType: "basic",
      identity: await certify(suite, recoveryKey, user, signaturePublicKey, name),
    } as const;
    const { userKey } = certificateOf({ credential, signaturePublicKey });
    const listed = toHex((await this.ask("DEVICES", { user })).userKey);
    if (listed !== userKey && !isNew && !replaces) throw wrongKey();
    replaces ||= isNew && listed === this.unseen;
    if (listed !== userKey && listed && !replaces)
      throw thrown(failure("conflict", "the user has a key: recover it, or pass `replaces`", "give up"));
    const { own: before, unseen } = this;
    await this.#setUnseen(isNew ? userKey : undefined);
    if (!before || this.certificate.userKey !== userKey) {
      if (before && !isNew) await this.#archiveAll();
      const archive = await archiveKeyOf(suite, recoveryKey, user);
      this.own = {
        seed,
        credential,
        signaturePublicKey,
        archive,
        stocked: 0,
        batch: 0,
        isRestoring: !isNew,
        packages: [],
      };
    }
    await this.enroll(replaces).catch(async (error) => {
      const isRefused = error.code === "forbidden";
      // No one has seen a new recovery key, so the next check must not enroll under it.
      if (isNew || isRefused) await this.vault.write(new Map([["d", (this.own = before)]]), true);
      if (!isRefused) throw error;
      await this.#setUnseen(unseen);
      throw thrown(
        failure("forbidden", "to replace the key, first POST /v1/me/key-permit from this device", "give up"),
      );
    });
    if (isNew) await this.#archiveAll();
    await this.#setUnseen(undefined);
  }

  /** Another recovery key opens nothing that was archived so far. */
  async #archiveAll(): Promise<void> {
    await this.vault.write(new Map([["s", undefined]]));
    await pinAgain(this);
    await this.history.archiveAgain();
  }

  async #setUnseen(userKey: string | undefined): Promise<void> {
    await this.vault.write(new Map([["n", (this.unseen = userKey)]]), true);
  }

  /**
   * The restored stock has packages whose private keys are gone. Every chat notices that, and one enrollment is enough.
   */
  async enrollAfterRestore(history: number): Promise<void> {
    const own = this.own!;
    if (own.history === history) return;
    await (this.#enrolling ??= this.enroll().finally(() => (this.#enrolling = undefined)));
    await pinAgain(this);
    own.history = history;
    await this.vault.write(new Map([["d", this.own]]));
  }

  /** Makes new key packages. Their private keys are on disk before anyone can claim them. */
  async enroll(replaces = false): Promise<void> {
    const own = this.own!;
    const made = await Promise.all(Array.from({ length: STOCK + 1 }, () => this.mls.newPackage(own, own.seed)));
    own.packages = [...own.packages, ...made.map((one, at) => ({ ...one, isLastResort: !at }))].slice(-PACKAGES_KEPT);
    // A full archive drops its oldest records.
    if (Math.floor(own.batch / RESTOCK_MS) < Math.floor(Date.now() / RESTOCK_MS)) await pinAgain(this);
    const batch = (own.batch = Math.max(Date.now(), own.batch + 1));
    own.stocked = 0;
    await this.vault.write(new Map([["d", own]]), true);
    const [lastResort, ...packages] = made.map(({ bytes }) => bytes);
    await this.ask("ENROLL", { replaces, batch, lastResort: lastResort!, packages });
    own.stocked = Date.now();
    await this.vault.write(new Map([["d", this.own]]));
  }

  /** Forgets the private keys of a package that was used. */
  spend(changes: Changes, used: Package): void {
    this.own!.packages = this.own!.packages.filter((other) => other !== used);
    changes.set("d", this.own);
  }

  /** The other user of a direct channel: the one that it has always had, or else the claimed one if that fits its id. */
  async knownPeer(channel: string, claimed?: string, tenant = 0): Promise<string | undefined> {
    if (!isDirect(channel) || this.#peers.has(channel)) return this.#peers.get(channel);
    const [stored] = await this.vault.get<[string]>(`p/${channel}`);
    const fits = claimed && (await directChannelId(this.user, claimed, tenant)).startsWith(channel.slice(0, 22));
    const peer = this.#peers.get(channel) ?? stored ?? (fits ? claimed : undefined);
    if (peer) this.#peers.set(channel, peer);
    if (peer && !stored) await this.vault.write(new Map([[`p/${channel}`, peer]]));
    return peer;
  }

  /** Like {@link knownPeer}, but it asks for the members if necessary. Undefined for a group (SPEC W-KEY-1). */
  async peerOf(channel: string): Promise<string | undefined> {
    const known = await this.knownPeer(channel);
    if (known || !isDirect(channel)) return known;
    const { members, tenant } = await this.ask("KEYS", { channel, key: 0 });
    for (const { user } of members) if (await this.knownPeer(channel, user, tenant)) return this.#peers.get(channel);
    throw untrue("the server names other users than those of this direct chat");
  }

  /** Whether a device is trusted, and is not that of a third user in a direct channel. */
  async maySpeak(channel: string, sender: Certificate): Promise<boolean> {
    const isParty = !isDirect(channel) || sender.user === this.user || sender.user === (await this.peerOf(channel));
    return isParty && this.isTrusted(sender);
  }

  /** `isLocked`: the archive may know another user of the name, so this one is not remembered. */
  async checkName(name: string, user: string, accepts: boolean, isLocked: boolean): Promise<boolean> {
    const hash = await this.suite.hash.digest(encodeText(name.normalize("NFKC").toLowerCase()));
    return this.noteName(toHex(hash), user, accepts, isLocked);
  }

  async noteName(hash: string, user: string, accepts: boolean, isLocked = false): Promise<boolean> {
    const key = `n/${hash}`;
    const [known = []] = await this.vault.get<[string[]]>(key);
    if (known.includes(user) || (isLocked && !known.length)) return true;
    if (known.length && !accepts) return false;
    await this.vault.write(
      new Map<string, unknown>([
        [key, [...known, user].slice(-NAMESAKES_MAX)],
        pin(PINNED_NAME, user, hash, known.length),
      ]),
    );
    return true;
  }

  trustIn(user: string): Trust | undefined {
    return user === this.user ? { key: this.certificate.userKey } : this.trusted.get(user);
  }

  /** A member may have forged these leaves, so their keys are not trusted. Another first key still counts as a change. */
  sight(leaves: readonly Certificate[]): void {
    if (this.#sighted.size > SIGHTED_MAX) this.#sighted.clear();
    for (const { user, userKey } of leaves)
      if (!this.trusted.has(user) && !this.#sighted.has(user)) this.#sighted.set(user, userKey);
  }

  async setTrust(user: string, trust: Trust): Promise<void> {
    this.trusted.set(user, trust);
    await this.vault.write(new Map<string, unknown>([[`u/${user}`, trust], ...pinsOf(user, trust)]), true);
  }

  /**
   * Takes the key that the server lists for a user. A change back is a change too: others may have written in between.
   */
  async noteKey(user: string, bytes: Uint8Array): Promise<Trust | undefined> {
    const [before, listed] = [this.trustIn(user), bytes.length === 32 ? toHex(bytes) : undefined];
    const key = before?.key ?? listed;
    if (!key) return undefined;
    const hasChanged = before ? listed !== key || before.offered : listed !== (this.#sighted.get(user) ?? key);
    const trust = { ...before, key, offered: listed && hasChanged ? listed : before?.offered };
    if (user !== this.user && (!before || before.offered !== trust.offered)) await this.setTrust(user, trust);
    return trust;
  }

  /** Whether a device is under the trusted key of its user, or under a changed one that waits to be accepted. */
  async isTrusted({ user, userKey }: Certificate): Promise<boolean> {
    const covers = (trust: Trust | undefined) =>
      trust?.key === userKey || (trust?.offered === userKey && user !== this.user);
    return (
      covers(this.trustIn(user)) || covers(await this.noteKey(user, (await this.ask("DEVICES", { user })).userKey))
    );
  }
}
