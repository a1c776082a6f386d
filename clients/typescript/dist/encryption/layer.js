import {
  ARCHIVE_MS,
  ATTEMPTS_MAX,
  BACKGROUND_MAX,
  Chat,
  DELIVERED_MAX,
  DEVICES_MAX,
  Device,
  EMPTY,
  EXPIRE_MS,
  GROUPS_CACHED,
  HITS_MAX,
  KEY_LIFE_MS,
  LATE_READS,
  LEAVES_MAX,
  PIECE_BYTES,
  RESET_MS,
  RETRY_MS,
  RETURN_MS,
  ROWS_AT_ONCE,
  ROWS_MS,
  SENDS_PER_KEY_EPOCH,
  SETTLE_MS,
  SPREAD_MS,
  SPREAD_MS_MAX,
  UNDRAWN_MS,
  UNKNOWN,
  UNSAVED_MS,
  UNSENT_MAX,
  UPKEEP_MS,
  WAITS_MAX,
  WAIT_MS,
  addEncryption,
  addedIn,
  archive,
  beginningOf,
  certificateOf,
  contentOf,
  distinct,
  emojiOf,
  held,
  isCertified,
  isDirect,
  isReaction,
  isSameDevice,
  joined,
  keyIdOf,
  leavesOf,
  loadSuite,
  randomBytes,
  ratchetsOf,
  reactionsOf,
  read,
  restOf,
  restore,
  safetyCode,
  withEntry,
  writePlaintext
} from "../chunks/YTONJRH3.js";
import {
  browserVault,
  storeVault
} from "../chunks/7LEP5ETB.js";
import {
  Rounds,
  shown
} from "../chunks/LJUCF2SM.js";
import {
  eventOf
} from "../chunks/LST3DZGA.js";
import {
  isThreadOnly,
  numberIn
} from "../chunks/I76RLGTL.js";
import {
  CALL_ATTRIBUTE,
  isEncrypted
} from "../chunks/NYGN4DTP.js";
import {
  failure,
  thrown
} from "../chunks/JNFHIPCI.js";
import {
  filesOf
} from "../chunks/XWQ5TU6W.js";
import {
  FILES,
  ID_BYTES
} from "../chunks/FMFJFLPX.js";
import {
  Reader,
  decodeText,
  encodeText,
  toHex
} from "../chunks/ZEZED7CE.js";

// src/encryption/commit.ts
var sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
var isWorn = ({ sends, keyed }) => sends >= SENDS_PER_KEY_EPOCH || Date.now() >= keyed + KEY_LIFE_MS;
async function prepare(chat, isSending) {
  const { device, id: channel } = chat;
  for (let [attempt, waits, plans] = [1, 0, 0]; attempt <= ATTEMPTS_MAX; attempt++) {
    const isBeaten = await push(chat);
    const state = await device.ask("KEYS", { channel, key: 0 });
    await chat.catchUp();
    await chat.advance(state.keyEpoch);
    const [own, progress] = [state.members.find(({ user }) => user === device.user), chat.progress];
    if (!own) throw thrown(failure("not_found", "the user is not a member", "give up"));
    if (isBeaten) await sleep(Math.random() * WAIT_MS * attempt);
    if (isBeaten || progress.keyEpoch !== state.keyEpoch) continue;
    if (!chat.group && progress.absence !== "lost") {
      if (isSending && own.changed && state.keyEpoch && waits++ < WAITS_MAX) {
        await sleep(WAIT_MS);
        continue;
      }
      const mayReturn = progress.absence === "removed" && !own.changed && Date.now() >= progress.returned + RETURN_MS;
      if (!isSending && !mayReturn) return;
      if (!isSending) progress.returned = Date.now();
    }
    if (!chat.group && progress.absence === "lost" && !isSending) {
      if (Date.now() < progress.returned + RESET_MS) throw thrown(failure("busy", "this device has just made new keys"));
      progress.returned = Date.now();
    }
    const isChecked = !plans++ && isDirect(channel) && progress.isDue;
    const plan = await planOf(chat, state, !!(!chat.group || isChecked || state.stale && progress.hasLostMember));
    if (chat.group && !state.stale && !plan.added.length && !plan.removed.length && !(isSending && isWorn(progress))) {
      return review(chat, state);
    }
    progress.pending = await build(chat, state.changes, plan).catch((error) => chat.group ? void chat.leave("lost") : Promise.reject(error));
    await chat.save(true);
  }
  throw thrown(failure("busy", "other devices keep changing the keys"));
}
function review({ id, group, progress }, { members }) {
  const leaves = leavesOf(group);
  const absent = isDirect(id) && members.find(({ user }) => leaves.every((leaf) => leaf.user !== user));
  if (absent) throw held("no_device", absent.user);
  Object.assign(progress, { isReviewed: true, isDue: false, hasLostMember: false });
}
async function push(chat) {
  const { pending, keyEpoch } = chat.progress;
  if (!pending) return false;
  const { id, changes, added, commit, welcome } = pending;
  const all = joined(commit, welcome);
  const pieces = Math.ceil(all.length / PIECE_BYTES) || 1;
  try {
    for (let piece = 0; piece < pieces; piece++) {
      const data = all.subarray(piece * PIECE_BYTES, (piece + 1) * PIECE_BYTES);
      await chat.device.ask("COMMIT", { channel: chat.id, keyEpoch, changes, piece, id, pieces, commitBytes: commit.length, added, data });
    }
    return false;
  } catch (error) {
    const { code, rule } = error;
    if (code === "stale_keys") return true;
    if (rule === "give up") {
      await chat.catchUp();
      chat.progress.pending = void 0;
    }
    throw error;
  }
}
async function planOf({ device, group, id }, { members }, isDoubted) {
  for (const { user } of isDirect(id) ? members : []) if (user !== device.user) await device.pinPeer(id, user);
  const leaves = leavesOf(group);
  const plans = await Promise.all(
    members.map(({ user, changed }) => {
      const [own, trust] = [leaves.filter((leaf) => leaf.user === user), device.trustIn(user)];
      const isSettled = !isDoubted && !changed && own.every(({ userKey }) => userKey === trust?.key && !trust.offered);
      return isSettled ? { removed: [], added: [] } : compare(device, id, user, own);
    })
  );
  const former = leaves.filter((leaf) => members.every(({ user }) => user !== leaf.user));
  const removed = [...former.map(({ index }) => index), ...plans.flatMap(({ removed: removed2 }) => removed2)];
  return { removed, added: plans.flatMap(({ added }) => added).slice(0, Math.max(LEAVES_MAX + removed.length - (leaves.length || 1), 0)) };
}
async function compare(device, channel, user, leaves) {
  const own = device.certificate;
  const list = await device.ask("CLAIM", { user, known: [...leaves, own].slice(0, DEVICES_MAX).map(keyIdOf) }, channel);
  const trust = await device.noteKey(user, list.userKey);
  if (trust?.offered) throw user === device.user ? held("locked") : held("key_changed", user);
  const [listed, added] = [[], []];
  for (const { package: bytes } of list.devices) {
    const { keyPackage } = read(bytes, "mls_key_package") ?? {};
    const found = keyPackage && await isCertified(device.suite, keyPackage.leafNode) && certificateOf(keyPackage.leafNode);
    if (!found || found.user !== user || found.userKey !== trust?.key) device.refused.add(user);
    else {
      if (![own, ...listed, ...leaves].some((other) => isSameDevice(other, found))) added.push(keyPackage);
      listed.push(found);
    }
  }
  const isListed = (leaf) => listed.some((other) => isSameDevice(other, leaf));
  if (user === device.user && !isListed(own)) throw held("locked");
  return { added, removed: leaves.filter((leaf) => !isListed(leaf)).map(({ index }) => index) };
}
async function build({ device, group, id, progress }, changes, { removed, added }) {
  const { mls, own } = device;
  const fresh = async () => mls.found(id, progress.keyEpoch, await mls.newPackage(own, own.seed));
  const base = group ?? await fresh();
  const isDistinct = distinct(base, { removed, added }).length === added.length;
  const { next, commit, welcome } = await (isDistinct ? mls.commit(base, { removed, added }) : Promise.reject()).catch(async () => {
    const [alone, listed] = [await fresh(), added];
    const areValid = await Promise.all(added.map((one) => mls.commit(alone, { removed: [], added: [one] }).then(() => true, () => false)));
    added = distinct(base, { removed, added: added.filter((_, at) => areValid[at]) });
    for (const one of listed) if (!added.includes(one)) device.refused.add(certificateOf(one.leafNode).user);
    return mls.commit(base, { removed, added });
  });
  const ids = [...added.map(({ leafNode }) => leafNode), ...group ? [] : [own]].map((leaf) => keyIdOf(certificateOf(leaf)));
  const state = [restOf(next), ratchetsOf(next)];
  return { id: Math.floor(Math.random() * 2 ** 53), changes, added: ids, commit: group ? commit : new Uint8Array(), welcome, next: state };
}

// src/encryption/expiry.ts
async function expire({ vault, history, ask }) {
  const [last = 0] = await vault.get("x");
  if (Date.now() < last + EXPIRE_MS) return;
  for (let channel = "", rows; (rows = await vault.scan("m/", channel ? `m/${channel}/~` : void 0, 1)).length; ) {
    channel = rows[0][0].split("/")[1];
    const fields = { channel, after: 0, epoch: UNKNOWN, limit: 1, current: false, freshness: 2 /* Linearizable */ };
    const answer = await ask("FETCH", fields).catch((error) => error.code === "not_found" ? void 0 : Promise.reject(error));
    await history.erase(channel, answer && (answer.name === "RESET" ? answer.floor ?? 0 : 0));
  }
  await vault.write(/* @__PURE__ */ new Map([["x", Date.now()]]));
}

// src/encryption/reveal.ts
var revealed = /* @__PURE__ */ new WeakMap();
var targetOf = ({ attributes }) => numberIn(attributes, 1 /* Target */);
async function reveal({ device, id, outbox }, event, otherwise, isLive) {
  if (event.kind !== "message" && event.type !== 3 /* Edit */ && event.type !== 5 /* Reaction */) return event;
  let entries = await device.history.of(id, targetOf(event) ?? event.seq);
  const isFormer = ({ ts }) => event.kind === "message" && ts < event.time;
  if (entries.some(isFormer)) entries = entries.filter((entry) => !isFormer(entry));
  if (isLive) {
    const changes = outbox.unsent.filter((unsent) => targetOf(unsent) === event.seq);
    const entryOf = (unsent, at) => {
      const attributes = new Map([...contentOf(entries)?.attributes ?? [], ...unsent.attributes]);
      return { ...unsent, attributes, key: void 0, sender: device.user, target: event.seq, seq: 2 ** 52 + at, ts: 2 ** 52 };
    };
    entries = changes.map(entryOf).reduce(withEntry, entries);
  } else entries = entries.filter(({ kind, seq }) => kind !== 5 /* Reaction */ || seq <= event.asOf);
  const known = revealed.get(event);
  if (known?.entries === entries && known.otherwise === otherwise) return known.event;
  const found = event.kind === "message" ? message(event, entries, otherwise, device.user) : change(event, entries, device.user);
  revealed.set(event, { entries, otherwise, event: found });
  return found;
}
function message(event, entries, otherwise, user) {
  const [content, call] = [contentOf(entries), event.attributes.get(CALL_ATTRIBUTE)];
  const blank = { ...event, unreadable: void 0, attributes: EMPTY.attributes, replyTo: void 0, reactions: reactionsOf(entries, user) };
  if (event.deleted || content?.kind === 4 /* Delete */) return { ...blank, reactions: [], deleted: true };
  if (call) {
    const text2 = call[0] ? "Video call" : "Voice call";
    return { ...blank, text: text2, body: encodeText(text2), attributes: /* @__PURE__ */ new Map([[CALL_ATTRIBUTE, call]]) };
  }
  if (!content || content.failure) return { ...blank, unreadable: content?.failure ?? otherwise };
  const attributes = new Map([...content.attributes].filter(([id]) => id !== 1 /* Target */ && id !== CALL_ATTRIBUTE));
  const { kind, text, body, replyTo } = eventOf({ ...content, kind: 0 /* Message */, sender: event.from, attributes });
  if (kind !== "message") return { ...blank, unreadable: "damaged" };
  const { sender, key = event.key } = content;
  if (sender !== (event.sender ?? sender)) return { ...blank, unreadable: "untrusted" };
  const edited = content.kind === 3 /* Edit */;
  return { ...blank, key: edited ? event.key : key, text, body, attributes, replyTo, sender, own: sender === user, edited };
}
function change(event, entries, user) {
  const entry = entries.find(({ seq, failure: failure2 }) => seq === event.seq && !failure2);
  if (!entry) return { ...event, unreadable: void 0, body: EMPTY.body, type: -1 /* Unreadable */ };
  return { ...event, unreadable: void 0, body: entry.body, sender: entry.sender, own: entry.sender === user };
}
function pendingOf(channel, { key, time, kind: type, body, attributes, outcome }) {
  return shown({ key, channel, id: 0, time, type, body, attributes, state: outcome?.outcome ?? "ready", error: outcome?.error, tried: false, hidden: false });
}

// src/encryption/room.ts
var SILENT = 7;
var ATTRIBUTES_MAX = 1024;
var rejected = (code, message2) => ({ outcome: "rejected", error: failure(code, message2, "give up") });
function bare(attributes) {
  const kept = new Map([...attributes].filter(([id]) => [1 /* Target */, 2 /* Thread */, 4 /* Mentions */, SILENT].includes(id)));
  const [files, blobs] = [new Reader(attributes.get(FILES) ?? new Uint8Array()), []];
  for (; files.left; files.take(files.varint())) blobs.push(joined(files.take(ID_BYTES), [0]));
  return blobs.length ? kept.set(FILES, joined(...blobs)) : kept;
}
var Room = class {
  constructor(owner, device, id) {
    this.owner = owner;
    this.id = id;
    const chat = this.chat = new Chat(device, id);
    chat.onOutcome = (key, outcome) => {
      this.#calls.get(key)?.(outcome);
      this.#calls.delete(key);
    };
    this.opened = device.vault.get(`o/${id}`).then(([outbox = chat.outbox]) => void (chat.outbox = outbox));
    this.opened.catch(() => {
    });
  }
  owner;
  id;
  chat;
  /** Resolves when the outbox is read. */
  opened;
  /** The newest event that is known to exist. */
  head = 0;
  /** Whom the sends wait for. */
  waitsFor;
  /** Tasks that have the chat, or wait for it. */
  tasks = 0;
  /** Those of them that the app has asked for. */
  #callers = 0;
  #last = Promise.resolve();
  #delivered = /* @__PURE__ */ new Map();
  #calls = /* @__PURE__ */ new Map();
  #rounds = { following: new Rounds(), committing: new Rounds(), sending: new Rounds() };
  /** The epoch of the server's history with which the chat was last compared. */
  #history = 0;
  /** Set from a failure to follow until {@link resume} or a new event. */
  #hasFailed = false;
  #writing;
  #timer;
  /** How many screens, calls and sends wait for the chat. */
  get watchers() {
    return this.owner.engine.channel(this.id).watchers + this.#callers + this.chat.outbox.unsent.filter(({ outcome }) => !outcome).length;
  }
  /** Runs a task when no other one has the chat. */
  #with(task, isAwaited = false) {
    const { turns } = this.owner;
    this.tasks++;
    if (isAwaited) this.#callers++;
    if (this.watchers) turns.admit(this.id);
    const run = () => this.chat.load().then(task);
    const result = this.#last.then(() => this.opened).then(() => this.watchers ? run() : turns.run(this.id, run)).finally(() => {
      this.tasks--;
      if (isAwaited) this.#callers--;
      this.owner.changed(this);
    });
    this.#last = result.catch(() => {
    });
    return result;
  }
  /** The last event that was handled; -1 if the server may have been restored since. */
  get cursor() {
    const { cursor = -1, history = 0 } = this.chat.progress ?? {};
    const { epoch } = this.owner.engine;
    return !history || !epoch || history === epoch || this.#history === epoch ? cursor : -1;
  }
  deliver(event) {
    if (this.#delivered.size < DELIVERED_MAX) this.#delivered.set(event.seq, event);
    this.chat.device.history.of(this.id, event.seq).catch(() => {
    });
    void this.follow(event.seq);
  }
  /** Handles the events up to this one. It does not reject: {@link resume} tries again. */
  async follow(head = this.head) {
    const { chat, owner } = this;
    const isBehind = () => owner.isReady && !this.#hasFailed && (this.head > this.cursor || !chat.progress);
    if (head > this.head) this.#hasFailed = false;
    this.head = Math.max(this.head, head);
    if (!isBehind()) return;
    await this.#rounds.following.run(async () => {
      const fail = (error) => (this.#hasFailed = true, this.#failed(error));
      if (isBehind()) await this.#with(() => this.#take().catch(fail)).catch(fail);
    });
    void this.#commit();
  }
  /** Like {@link follow}, but it resolves only when that has been tried. */
  async reach(head) {
    void this.follow(head);
    if (this.owner.isReady && this.cursor < head) await this.#with(() => this.#take(), true);
  }
  async #take() {
    const { chat, owner } = this;
    const progress = chat.progress;
    const { epoch } = owner.engine;
    const isSameHistory = progress.history === epoch;
    const before = progress.cursor;
    for (let next; isSameHistory && (next = this.#delivered.get(progress.cursor + 1)); ) await chat.handle(next);
    for (const seq of this.#delivered.keys()) if (seq <= progress.cursor || !isSameHistory) this.#delivered.delete(seq);
    owner.changed(this);
    if (this.cursor < this.head && !(isSameHistory && this.#delivered.has(progress.cursor + 1))) await chat.catchUp();
    else if (progress.cursor > before || chat.changes.size) await chat.save();
    this.#history = epoch ?? 0;
  }
  /** Reads the last events of a channel that is gone from the list. They say whether it was deleted. */
  conclude() {
    if (this.owner.isReady && this.chat.progress) this.#with(() => this.chat.catchUp()).catch(() => {
    });
  }
  group() {
    return this.#with(async () => this.chat.group, true);
  }
  /** Resolves when the sends so far are in the vault. */
  async settle() {
    await this.opened;
    await this.#writing;
  }
  async #commit() {
    const { chat } = this;
    if (!chat.progress?.isDue || this.owner.isRequest(this.id)) return;
    if (!chat.group && chat.progress.absence === "new" && !chat.progress.pending) return;
    await this.#rounds.committing.run(async () => {
      if (!chat.progress?.isDue) return;
      const count = leavesOf(chat.group).length + 1;
      await sleep(Math.min(count * SPREAD_MS, SPREAD_MS_MAX) * Math.log(1 + Math.random() * count) / Math.log(count + 1));
      const commit = async () => {
        await prepare(chat, false).catch((error) => error.isHeld || error.rule === "give up" ? this.#failed(error) : Promise.reject(error));
        chat.progress.isDue = false;
        await chat.save();
      };
      await this.#with(commit).then(() => void this.#send(), (error) => this.#failed(error));
    });
  }
  /** Goes on with everything that has failed or is held. */
  resume() {
    clearTimeout(this.#timer);
    [this.#timer, this.#hasFailed] = [void 0, false];
    void this.follow();
    void this.#commit();
    void this.opened.then(() => this.#send(), () => {
    });
  }
  #failed(error) {
    if (error.code === "locked") this.owner.doubt();
    if (this.owner.engine.ending) return this.end(this.owner.engine.ending);
    const pause = error.code === "no_device" && this.waitsFor ? 3 * RETRY_MS : error.isHeld || error.rule === "give up" ? 0 : RETRY_MS;
    if (pause) this.#timer ??= setTimeout(() => this.resume(), pause);
  }
  /** Ends the calls. The next start still sends their messages. */
  end(error) {
    clearTimeout(this.#timer);
    for (const key of this.#calls.keys()) this.chat.onOutcome(key, { outcome: "unknown", error });
  }
  /** Puts a message into the outbox. The same key again returns the outcome of the same message. */
  async send(unsent) {
    await this.opened;
    const { outbox } = this.chat;
    const [, known] = outbox.outcomes.find(([key]) => key === unsent.key) ?? [];
    if (known) return known;
    if (unsent.kind === 5 /* Reaction */ && !isReaction(unsent)) return rejected("unsupported", "a reaction is one emoji");
    if (filesOf(unsent).some(({ key, poster }) => !key || poster && !poster.key)) return rejected("unsupported", "a file is not encrypted");
    if (outbox.unsent.length >= UNSENT_MAX) return { outcome: "rejected", error: failure("busy", "too many unsent messages") };
    if (outbox.unsent.every(({ key }) => key !== unsent.key)) {
      outbox.unsent = [...outbox.unsent, unsent];
      this.#writing = sleep(UNSAVED_MS).then(() => outbox.unsent.includes(unsent) ? this.#saveOutbox() : void 0);
      setTimeout(() => this.owner.changed(this), UNDRAWN_MS);
    }
    const outcome = new Promise((resolve) => this.#calls.set(unsent.key, resolve));
    if (this.owner.engine.ending) this.end(this.owner.engine.ending);
    else void this.#send();
    return outcome;
  }
  /** Removes a message that has failed, or that still waits for keys. */
  async discard(key) {
    await this.opened;
    const isKept = (unsent) => unsent.key !== key || unsent.attempt && !unsent.outcome;
    if (this.chat.outbox.unsent.every(isKept)) return;
    this.chat.outbox.unsent = this.chat.outbox.unsent.filter(isKept);
    this.#writing = this.#saveOutbox();
    this.chat.onOutcome(key, rejected("discarded", "the message was discarded"));
    void this.#send();
  }
  /** It does not reject: the next attempt writes the outbox again. */
  #saveOutbox() {
    const { outbox, device, changes } = this.chat;
    const key = `o/${this.id}`;
    return (changes.has(key) ? this.#with(() => this.chat.save()) : device.vault.write(/* @__PURE__ */ new Map([[key, outbox]]))).catch(() => {
    });
  }
  #send() {
    const next = () => this.owner.isReady && this.chat.outbox.unsent.find(({ outcome }) => !outcome);
    return this.#rounds.sending.run(async () => {
      try {
        for (let unsent; unsent = next(); ) await this.#attempt(unsent);
        this.waitsFor = this.chat.outbox.unsent.some(({ outcome }) => !outcome) ? this.chat.device.user : void 0;
      } catch (error) {
        this.waitsFor = error.user;
        this.#failed(error);
      }
      this.owner.changed(this);
    });
  }
  async #attempt(unsent) {
    const { chat, id, owner: { engine } } = this;
    const isOpen = () => chat.outbox.unsent.includes(unsent) && !unsent.outcome;
    const finish = (outcome2) => chat.finish(unsent, outcome2).then(() => chat.save());
    const refusal = await this.#with(() => unsent.attempt ? chat.catchUp() : this.#encrypt(unsent, isOpen)).catch((error) => {
      if (error.rule !== "give up" || engine.ending) throw error;
      return { outcome: "rejected", error: { ...error, message: error.message } };
    });
    if (refusal) return chat.progress ? this.#with(() => finish(refusal)) : chat.finish(unsent, refusal);
    if (!unsent.attempt || !isOpen()) return;
    this.waitsFor = void 0;
    const { key, body } = unsent.attempt;
    const outcome = await engine.send(id, key, unsent.kind, body, bare(unsent.attributes), unsent.time);
    if (engine.ending) throw engine.ending;
    engine.discard(id, key);
    await this.#with(async () => {
      if (!isOpen()) return;
      if (outcome.outcome !== "rejected" || outcome.error.code !== "stale_keys") return finish(outcome);
      [unsent.attempt, chat.progress.isReviewed] = [void 0, false];
    });
  }
  /** Returns the outcome if the message cannot be sent. */
  async #encrypt(unsent, isOpen) {
    const { chat, id } = this;
    const [{ isReviewed, pending, history }, { engine }] = [chat.progress, this.owner];
    const { peer } = engine.channel(id);
    if (isDirect(id) && peer) await chat.device.pinPeer(id, peer);
    let { attributes } = unsent;
    if (!isReviewed || history !== engine.epoch || pending || !chat.group || isWorn(chat.progress)) await prepare(chat, true);
    if (unsent.kind === 3 /* Edit */) {
      const before = contentOf(await chat.device.history.of(id, numberIn(unsent.attributes, 1 /* Target */)));
      if (!before || before.failure || before.kind === 4 /* Delete */) return rejected("no_target", "this device has no such message");
      attributes = new Map([...before.attributes, ...attributes]);
    }
    const plaintext = writePlaintext({ ...unsent, attributes });
    if (new Reader(plaintext.subarray(1)).varint() > ATTRIBUTES_MAX) return rejected("limit", "the attributes are too long");
    const [next, body] = await chat.device.mls.encrypt(chat.group, plaintext);
    if (!isOpen()) return;
    [chat.group, unsent.attempt] = [next, { key: `!${toHex(randomBytes(8))}`, body, attributes }];
    chat.progress.sends++;
    chat.changes.set(`o/${id}`, chat.outbox);
    const saving = chat.save(true);
    this.owner.changed(this);
    await saving.catch((error) => {
      unsent.attempt = void 0;
      throw error;
    });
  }
};

// src/encryption/search.ts
var BEFORE = 30;
var SNIPPET = 160;
var folded = (text) => text.replace(/[\xc0-\u052f\u1e00-\u1fff]/g, (letter) => letter.normalize("NFD")[0]);
async function search(vault, query, channels, sender) {
  const words = (folded(query).match(/[^\s"]+/g) ?? []).map((word) => new RegExp(word.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&"), "iu"));
  let hits = [];
  for (const channel of words.length ? channels : []) {
    for (let rows, after; (rows = await vault.scan(`m/${channel}/`, after, ROWS_AT_ONCE)).length; after = rows.at(-1)[0]) {
      const found = rows.flatMap(([, entries]) => hitOf(channel, contentOf(entries), words) ?? []);
      hits = [...hits, ...found.filter((hit) => hit.sender === (sender ?? hit.sender))].sort((a, b) => b.time - a.time).slice(0, HITS_MAX);
    }
  }
  return hits;
}
function hitOf(channel, content, words) {
  if (!content) return void 0;
  const { target: seq, ts: time, sender, attributes } = content;
  const text = decodeText(content.body);
  const all = [text, ...filesOf(content).map(({ name }) => name ?? "")].join(" ");
  const plain = folded(all);
  if (!words.every((word) => word.test(plain))) return void 0;
  const { index, 0: { length } } = words[0].exec(plain);
  const ends = [Math.max(index - BEFORE, 0), index, index + length, index + SNIPPET];
  const snippet = [0, 1, 2].map((at) => ({ text: all.slice(ends[at], ends[at + 1]), marked: at === 1 }));
  return { channel, seq, time, sender, text, thread: isThreadOnly(attributes) ? numberIn(attributes, 2 /* Thread */) : void 0, snippet };
}

// src/encryption/turns.ts
var Turns = class {
  /** `rank`: the highest goes first. */
  constructor(rank) {
    this.rank = rank;
  }
  rank;
  #running = 0;
  /** By channel: each has at most one task. */
  #waiting = /* @__PURE__ */ new Map();
  async run(channel, task) {
    if (this.#running < BACKGROUND_MAX) this.#running++;
    else await new Promise((resolve) => this.#waiting.set(channel, resolve));
    return task().finally(() => {
      if (--this.#running >= BACKGROUND_MAX || !this.#waiting.size) return;
      this.admit([...this.#waiting.keys()].reduce((best, other) => this.rank(other) > this.rank(best) ? other : best));
    });
  }
  /** Begins the task of a channel at once, if one is waiting. */
  admit(channel) {
    this.#waiting.get(channel)?.();
    if (this.#waiting.delete(channel)) this.#running++;
  }
};

// src/encryption/layer.ts
function isAlike(one, other, depth) {
  if (one === other || !depth || !one || !other || typeof one !== "object") return one === other;
  const partsOf = (it) => it instanceof Map ? [...it] : Object.entries(it);
  const [left, right] = [partsOf(one), partsOf(other)];
  return left.length === right.length && left.every(([key, value], at) => key === right[at][0] && isAlike(value, right[at][1], depth - 1));
}
var Layer = class {
  constructor(engine, emit) {
    this.engine = engine;
    this.emit = emit;
    addEncryption();
    queueMicrotask(() => {
      for (const chan of engine.channels.values()) if (isEncrypted(chan.id)) engine.touch(chan);
    });
    this.doubt();
  }
  engine;
  emit;
  turns = new Turns((id) => this.engine.channel(id).moved);
  #standing;
  #device;
  #loading;
  /** The most recently used last. */
  #rooms = /* @__PURE__ */ new Map();
  #views = /* @__PURE__ */ new Map();
  /** Changes of the enrollment and writes to the archive, one after the other. */
  #last = Promise.resolve();
  /** Rows that wait for the next snapshot of the list. */
  #rows = /* @__PURE__ */ new Set();
  #expiring = new Rounds();
  /** What the archive had at the enrollment, for as long as this device looks for more. */
  #restored;
  #announced = "";
  #upkeepAt = Infinity;
  #timer;
  get isReady() {
    return this.#standing === "ready" && !this.engine.ending;
  }
  isRequest(id) {
    return this.#views.get(id)?.row?.[0].isRequest ?? true;
  }
  #isFollowed(id) {
    return !this.isRequest(id) || !!this.engine.channel(id).watchers;
  }
  /** Resolves when the sends so far are in the vault, or that takes too long. */
  async settle() {
    let timer;
    const written = this.#opened().then(() => sleep(0)).then(() => Promise.all([...this.#rooms.values()].map((room) => room.settle())));
    await Promise.race([written.catch(() => {
    }), new Promise((resolve) => timer = setTimeout(resolve, SETTLE_MS))]);
    clearTimeout(timer);
  }
  #opened() {
    this.#loading ??= this.#open();
    return this.#loading.catch((error) => (this.#loading = void 0, Promise.reject(error)));
  }
  async #open() {
    const { engine } = this;
    await engine.loaded;
    if (!engine.meta.user) await engine.ask("MENTIONS", { before: 0, limit: 1 });
    const user = engine.meta.user;
    const suite = await loadSuite().catch(() => {
      this.#stand("unsupported");
      throw thrown(failure("unsupported", "this runtime lacks Ed25519 or X25519, or the page has no https", "give up"));
    });
    const vault = engine.store?.share ? await browserVault(user) : storeVault(engine);
    const device = new Device(user, suite, vault, this.#ask, () => engine.epoch);
    const [, [restored]] = await Promise.all([device.load(), vault.get("l")]);
    this.#device = device;
    if (restored) void this.#readOn(restore(device, restored), restored);
    if (device.own && !device.own.isRestoring && !device.unseen) this.#stand("ready");
    return device;
  }
  #ask = (name, fields, channel = fields.channel) => {
    const room = this.#rooms.get(channel);
    return this.engine.ask(name, fields, !channel || !!room?.watchers || (room ?? { watchers: 0 }));
  };
  #room(id) {
    const room = this.#rooms.get(id) ?? new Room(this, this.#device, id);
    if (this.#rooms.delete(id)) return this.#rooms.set(id, room), room;
    this.#rooms.set(id, room);
    room.resume();
    return room;
  }
  #stand(standing) {
    this.#standing = standing;
    this.#announce();
    for (const room of this.#rooms.values()) room.resume();
    for (const id of this.#views.keys()) this.#draw(id);
  }
  #announce() {
    const { trusted = [], refused = [] } = this.#device ?? {};
    const waiting = [...this.#rooms].flatMap(([id, { waitsFor }]) => waitsFor ? [[id, waitsFor]] : []).sort();
    const changed = [...trusted].flatMap(([user, { offered }]) => offered ? user : []);
    const state = { standing: this.#standing, waiting, changed, refused: [...refused] };
    if (!state.standing || this.#announced === (this.#announced = JSON.stringify(state))) return;
    this.emit("keys", { ...state, waiting: new Map(waiting) });
  }
  #alone(task) {
    const result = this.#last.then(() => this.#opened()).then(task);
    this.#last = result.catch(() => {
    });
    return result;
  }
  doubt() {
    this.#keepUpIn(this.#standing ? RETRY_MS : 0);
  }
  /** Checks the enrollment, archives and drops expired messages, no later than after this time. */
  #keepUpIn(ms) {
    if (Date.now() + ms >= this.#upkeepAt || this.engine.ending) return;
    clearTimeout(this.#timer);
    this.#upkeepAt = Date.now() + ms;
    this.#timer = setTimeout(async () => {
      this.#upkeepAt = Infinity;
      const isDone = await this.load().then(() => this.archive()).then(() => true, () => false);
      this.#expire();
      this.#keepUpIn(isDone || this.#standing === "unsupported" ? UPKEEP_MS : RETRY_MS);
    }, ms);
  }
  /** The next check repeats it after a failure. */
  #expire() {
    if (this.isReady) void this.#expiring.run(() => expire(this.#device).catch(() => {
    }));
  }
  // Between the engine and the tabs
  frame(frame) {
    if (frame.name !== "DELIVER" || !this.#device || !isEncrypted(frame.channel) || !this.#isFollowed(frame.channel)) return;
    this.#room(frame.channel).deliver(frame);
    if (frame.kind === 13 /* Devices */) void sleep(WAIT_MS).then(() => this.#device.history.hasNews && this.#keepUpIn(0));
  }
  /** Takes what the engine emits. */
  take(update) {
    const [key, value] = update;
    if (key === "timeline" && isEncrypted(value.channel)) return this.#see(value.channel, { timeline: value.timeline });
    if (key === "rows" || key === "all rows") {
      const rows = value.flatMap((row) => {
        const [info, moved] = row;
        if (!isEncrypted(info.id)) return [row];
        this.#see(info.id, { row });
        const [shown2] = this.#views.get(info.id).shown ?? [];
        return shown2 && key === "rows" ? [] : [[shown2 ?? { ...info, last: void 0 }, moved]];
      });
      return rows.length || key !== "rows" ? this.emit(key, rows) : void 0;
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
  watched(id) {
    delete this.#views.get(id)?.drawn;
    this.turns.admit(id);
  }
  #see(id, seen) {
    this.#views.set(id, Object.assign(this.#views.get(id) ?? { drawing: new Rounds() }, seen));
    this.#draw(id);
  }
  changed({ id }) {
    this.#announce();
    this.#draw(id);
    if (this.#device?.history.hasNews) this.#keepUpIn(ARCHIVE_MS);
    if (this.#rooms.size <= GROUPS_CACHED) return;
    for (const room of [...this.#rooms.values()].slice(0, -GROUPS_CACHED)) if (!room.tasks) room.chat.unload();
  }
  #draw(id) {
    const view = this.#views.get(id);
    if (this.#standing === "unsupported" && view?.timeline) {
      const timeline = { ...view.timeline, events: [], pending: [], hasOlder: false };
      return this.emit("timeline", { channel: id, timeline });
    }
    if (this.#standing && this.#device) void view?.drawing.run(() => this.#show(this.#room(id), view).catch(() => {
    }));
  }
  /** Emits a channel as far as the device has followed it, so that no event shows before its plaintext. */
  async #show(room, view) {
    const { chat, id } = room;
    await room.opened;
    const { row, timeline } = view;
    const { head = 0 } = row?.[0] ?? {};
    if (!head) room.head = 0;
    if (row?.[1] && this.#isFollowed(id)) void room.follow(head);
    if (row && !row[1] && view.shown?.[1]) {
      delete view.shown;
      room.conclude();
    }
    if (room.tasks && head === room.cursor + 1 && view.overdue !== head) {
      return void setTimeout(() => this.#see(id, { overdue: head }), UNDRAWN_MS);
    }
    const through = this.isReady ? room.cursor : Infinity;
    const isKnown = ({ seq }) => seq <= through;
    const { unsent } = chat.outbox;
    if (timeline && this.engine.channel(id).watchers) {
      const events = await this.#reveal(room, timeline.events.filter(isKnown), true);
      const last2 = events.at(-1)?.seq ?? 0;
      const stored = await Promise.all(chat.outbox.outcomes.map(async ([key, outcome]) => {
        if (outcome.outcome !== "stored" || outcome.seq <= last2 || !last2) return [];
        const entries = (await chat.device.history.of(id, outcome.seq)).filter((entry) => entry.key === key && entry.kind === 0 /* Message */);
        return entries.map((entry) => ({ ...pendingOf(id, { ...entry, key, time: entry.ts }), state: "stored" }));
      }));
      const isShown = (key) => [...events.slice(-unsent.length - 50), ...stored.flat()].some((other) => other.key === key);
      const open = unsent.filter(({ kind, key }) => kind === 0 /* Message */ && !isShown(key)).map((one) => pendingOf(id, one));
      const loading = timeline.loading || !events.length && timeline.events.length > 0;
      const drawn = { ...timeline, events, pending: [...stored.flat(), ...open], loading };
      if (!isAlike(drawn, view.drawn, 3)) this.emit("timeline", { channel: id, timeline: view.drawn = drawn });
    } else view.timeline = view.drawn = void 0;
    if (!row) return;
    const [info, before] = [row[0], view.shown?.[0]];
    if (!info.last && row[1] && view.previewed !== head) void this.engine.load(this.engine.channel(id));
    view.previewed = head;
    const [found] = await this.#reveal(room, info.last ? [info.last] : [], true);
    const last = found && (isKnown(found) || !found.unreadable ? found : before?.last);
    const next = { ...info, last, unsent: unsent.length };
    if (isAlike(next, before, 1) && view.shown?.[1] === view.row[1]) return;
    view.shown = [next, view.row[1]];
    const isFirst = !this.#rows.size;
    this.#rows.add(view);
    if (room.watchers || unsent.length !== (before?.unsent ?? 0)) this.#emitRows();
    else if (isFirst) setTimeout(() => this.#emitRows(), ROWS_MS);
  }
  /** Each snapshot costs the page a frame, and hundreds of chats may change at once. */
  #emitRows() {
    const rows = [...this.#rows].flatMap(({ shown: shown2 }) => shown2 ? [shown2] : []);
    this.#rows.clear();
    if (rows.length && !this.engine.isClosed) this.emit("rows", rows);
  }
  #reveal({ chat }, events, isLive) {
    const restored = this.#restored ? this.#restored.newest.get(chat.id) ?? 0 : Infinity;
    const otherwise = ({ seq }) => !this.isReady ? "locked" : seq > restored ? "loading" : "earlier";
    return Promise.all(events.map((event) => reveal(chat, event, otherwise(event), isLive)));
  }
  /** Takes a call about an encrypted channel, or one of {@link Methods}. `plain` passes it to the engine. */
  async call(name, [id, ...args], plain) {
    if (name === "markRead" && this.#standing && !this.isReady) return;
    if (this.engine.isClosed || !["keys", "send", "discard", "history", "listed"].includes(name)) return plain();
    if (name === "keys") return this[id](...args);
    await this.#opened();
    const room = this.#room(id);
    if (name === "discard") return room.discard(args[0]);
    if (name === "send") {
      const [key, kind, body, attributes, time] = args;
      if (kind === 4 /* Delete */ || kind === 8 /* Pin */) return this.engine.send(room.id, `!${key}`, kind, body, attributes, time);
      return room.send({ key, kind, body, attributes, time });
    }
    const answer = await plain();
    const events = Array.isArray(answer) ? answer : answer.events;
    await room.reach(Math.max(0, ...events.map(({ asOf }) => asOf)));
    const revealed2 = await this.#reveal(room, events, false);
    return Array.isArray(answer) ? revealed2 : { ...answer, events: revealed2 };
  }
  // Methods
  load() {
    return this.#alone(async (device) => this.#stand(await device.standing()));
  }
  setUp(recoveryKey, name, replaces) {
    return this.#alone(async (device) => {
      await device.begin(recoveryKey, name, true, replaces);
      this.#restart();
    });
  }
  recover(recoveryKey, name, replaces) {
    return this.#alone(async (device) => {
      const reads = restore(device, await beginningOf(device.suite, recoveryKey, device.user));
      if (replaces && !(await reads.next()).value.newest.size) {
        throw thrown(failure("wrong_key", "this key opens nothing in the archive, so nothing shows that it was the user's", "give up"));
      }
      await device.begin(recoveryKey, name, false, replaces);
      const { value: restored } = await reads.next();
      device.own.isRestoring = false;
      await device.vault.write(/* @__PURE__ */ new Map([["d", device.own], ["x", void 0], ["l", restored]]));
      void this.#readOn(reads, restored);
      this.#restart();
      this.#expire();
    });
  }
  /** The other devices archive their newest messages when they learn of this one. Until this ends, the vault has the secrets for it. */
  async #readOn(reads, restored) {
    this.#restored = restored;
    for (let left = LATE_READS; this.#restored; ) {
      await sleep(RETRY_MS);
      const hasFailed = await reads.next().then(() => false, () => true);
      if (this.#restored !== restored || this.engine.ending) return;
      if (hasFailed || !--left) {
        this.#restored = void 0;
        await this.#device.vault.write(/* @__PURE__ */ new Map([["l", void 0]])).catch(() => {
        });
      }
      for (const [id, view] of this.#views) {
        delete view.drawn;
        this.#draw(id);
      }
    }
  }
  /** The device may have another key now. */
  #restart() {
    const { signatureKey } = this.#device.certificate;
    for (const { chat } of this.#rooms.values()) if (chat.progress?.signatureKey !== signatureKey) chat.forget();
    this.#stand("ready");
  }
  async open(peer) {
    const [device, answer] = await Promise.all([this.#opened(), this.engine.ask("OPEN", { encrypted: true, peer })]);
    if (!isEncrypted(answer.channel) || !isDirect(answer.channel)) throw thrown(failure("protocol", "the server has opened another chat", "give up"));
    await device.pinPeer(answer.channel, peer);
    return this.engine.entered(answer, peer);
  }
  async safety(user) {
    const device = await this.#opened();
    const { userKey, devices } = await device.ask("DEVICES", { user });
    const trust = await device.noteKey(user, userKey);
    this.#announce();
    if (!trust) throw thrown(failure("not_found", "the user has no key", "give up"));
    const [key, names] = [trust.offered ?? trust.key, []];
    for (const leaf of devices.flatMap((one) => read(one.package, "mls_key_package")?.keyPackage.leafNode ?? [])) {
      const found = certificateOf(leaf);
      if (found.user === user && found.userKey === key && await isCertified(device.suite, leaf)) names.push(found.name);
    }
    const code = await safetyCode(device.suite, [device.user, device.certificate.userKey], [user, key]);
    return { code, isVerified: !trust.offered && !!trust.isCompared, devices: names };
  }
  async trust(user, code, isCompared) {
    const device = await this.#opened();
    const { offered, key = "" } = device.trustIn(user) ?? {};
    const present = key && await safetyCode(device.suite, [device.user, device.certificate.userKey], [user, offered ?? key]);
    if (present !== code) throw thrown(failure("conflict", "this is not the code of the user's key", "give up"));
    if (user !== device.user) await device.setTrust(user, { key: offered ?? key, isCompared });
    this.#stand(this.#standing);
  }
  async search(words, channel, sender) {
    const listed = [...this.engine.channels.values()].filter(({ id, moved }) => moved && isEncrypted(id) && id === (channel ?? id));
    return search((await this.#opened()).vault, words, listed.map(({ id }) => id), sender);
  }
  async readers(channel) {
    await this.#opened();
    return [...new Set(leavesOf(await this.#room(channel).group()).map(({ user }) => user))];
  }
  async unsent() {
    const rows = await (await this.#opened()).vault.scan("o/");
    const messages = rows.flatMap(([key, { unsent }]) => unsent.map((one) => ({ ...one, channel: key.slice(2) })));
    return messages.filter(({ kind }) => kind === 0 /* Message */).map(({ channel, body }) => ({ channel, text: decodeText(body) }));
  }
  async reactors(channel, seq) {
    const added = addedIn(await (await this.#opened()).history.of(channel, seq));
    const users = [...new Set(added.map(({ sender }) => sender))];
    return users.map((user) => ({ user, emoji: added.filter(({ sender }) => sender === user).map(emojiOf) }));
  }
  archive() {
    return this.#alone(async (device) => void (this.isReady && await archive(device)));
  }
};
export {
  Layer
};
