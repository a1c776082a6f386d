/**
 * The files that wait for their message.
 *
 *     added ─► uploading ─► uploaded ─► in the channel's outbox ─► has an outcome: its record is deleted
 *                 ▲  └─► failed      after `send`, when all files
 *                 └────────┘         of the message are uploaded
 *
 * The engine decides the order of messages. `send` reserves a turn there, and a failed upload gives it up.
 */

import type { SendOptions, SendOutcome, ThrongError } from "../api.js";
import { checkId, checkMentions, checkNumber, checkSendOptions, checkType, demand } from "../base/arguments.js";
import { steadyNow } from "../base/clock.js";
import { closed, failure, thrown } from "../base/errors.js";
import type { Attachment } from "../client/attachments.js";
import { type Call, ChannelView, type ClientView, Source } from "../client/client.js";
import { isReadable } from "./exchange.js";
import type { AddOptions, Destination, FileOutbox, FileOutboxOptions, OutboxFile } from "./outbox-api.js";
import { type Kept, Saved } from "./saved.js";
import { sendFiles } from "./send.js";

/** Every change of progress copies the list. */
const WAITING_MAX = 1000;
/** The server keeps an unsent file for a day. An older upload is repeated. */
const RESULT_MS_MAX = 20 * 3_600_000;
/** How often a tab looks for messages that a closed one has left. */
const ADOPT_MS = 3000;
/** How often the reserved turns are renewed. */
const RENEW_MS = 3000;
/** An upload that may have lost its connection keeps its turn this long, so that the client can notice the loss too. */
const DOUBT_MS = 15_000;

interface Entry extends OutboxFile, Kept {
  /** Ends one attempt, and identifies it. */
  readonly end: AbortController;
  readonly failedAt?: number;
}

let count = 0;
/** Keys sort by time, and differ between tabs. */
const newKey = () => `${Date.now()}-${`${count++}`.padStart(6, "0")}-${Math.random().toString(36).slice(2)}`;

/** How the keys of a message's sends begin. */
const prefixOf = (message: string): string => `f${message}.`;

export class Files extends Source<readonly Entry[]> implements FileOutbox {
  readonly #client: ClientView;
  readonly #options: FileOutboxOptions;
  readonly #saved: Saved;
  /** The messages in the snapshot that have a turn. */
  readonly #reserved = new Set<string>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #renewal: ReturnType<typeof setTimeout> | undefined;

  constructor(client: ClientView, options: FileOutboxOptions) {
    super([]);
    checkType(checkType(options, "options", "object").transfers, "transfers", "object");
    this.#client = client;
    this.#options = options;
    this.#saved = new Saved(checkId(options.user));
    client.state.subscribe(() => {
      if (this.#isClosed) this.#close();
      if (client.state.snapshot.status !== "online") return;
      for (const { key, error } of this.snapshot) if (error?.rule === "retry") this.restart(key);
    });
    void this.#adopt();
  }

  /** After the start, it takes only files that were sent. The others return to the tray of a tab that reloads. */
  async #adopt(isWanted?: (kept: Kept) => boolean): Promise<void> {
    const found = await this.#saved.adopt(isWanted);
    if (this.#isClosed) return this.#close();
    if (found.length) this.#start(found);
    if (globalThis.indexedDB) this.#timer = setTimeout(() => this.#adopt(({ message }) => !!message), ADOPT_MS);
  }

  get #isClosed(): boolean {
    return this.#client.state.snapshot.status === "closed";
  }

  get hasUnsaved(): boolean {
    return this.#saved.hasUnsaved;
  }

  clear(): Promise<void> {
    return this.#saved.clear();
  }

  add(to: Destination, file: File | Attachment, options: AddOptions = {}): string {
    const { channel, thread } = checkType(to, "destination", "object");
    const { asFile, described } = checkType(options, "options", "object");
    checkId(channel, "channel");
    checkNumber(thread ?? 0, "thread");
    if (!(checkType(file, "file", "object") instanceof Blob)) checkId((file as Attachment).id, "file");
    if (this.#isClosed) throw closed();
    if (this.snapshot.length >= WAITING_MAX) throw thrown(failure("limit", "too many files are waiting", "give up"));
    const content = file instanceof Blob ? { file, isEmpty: !file.size } : { file: undefined, result: file };
    const kept: Kept = { key: newKey(), channel, thread, asFile, described, ...content };
    this.#saved.put([kept]);
    this.#start([kept]);
    return kept.key;
  }

  send(keys: readonly string[], caption: string, options: Omit<SendOptions, "thread"> = {}): void {
    demand(keys, "keys", Array.isArray(keys), "an array");
    const chosen = this.snapshot.filter(({ key, message }) => keys.includes(key) && !message);
    const [first] = chosen;
    const isTogether = chosen.every(({ channel, thread }) => channel === first?.channel && thread === first.thread);
    demand(
      keys,
      "keys",
      first && isTogether && chosen.length === keys.length,
      "those of unsent files with one destination",
    );
    const { replyTo, mentions } = checkSendOptions(options);
    checkNumber(replyTo ?? 0, "replyTo");
    checkMentions(mentions);
    const message = { key: newKey(), caption: checkType(caption, "caption", "string"), options };
    this.#saved.put(chosen.map((entry) => ({ ...entry, message })));
    this.set(this.snapshot.map((entry) => (chosen.includes(entry) ? { ...entry, message } : entry)));
    this.#flush();
  }

  restart(key: string, options: Pick<AddOptions, "asFile"> = {}): void {
    const entry = this.snapshot.find((entry) => entry.key === key);
    if (!entry?.file) return;
    const { asFile = entry.asFile } = options;
    this.#abandon(entry);
    const resume = entry.error && asFile === entry.asFile ? entry.resume : undefined;
    const cleared = { prepared: undefined, result: undefined, error: undefined, progress: 0 };
    const fresh = { ...cleared, asFile, resume, end: new AbortController() };
    this.#record(entry, fresh);
    this.#keepTurns();
    void this.#run({ ...entry, ...fresh }, entry.file);
  }

  remove(key: string): void {
    const entry = this.snapshot.find((entry) => entry.key === key);
    if (!entry) return;
    this.#abandon(entry);
    this.#saved.remove([key]);
    this.set(this.snapshot.filter((other) => other.key !== key));
    this.#flush();
  }

  #start(files: readonly Kept[]): void {
    const entries = files.map((kept) => ({ ...kept, end: new AbortController(), progress: kept.result ? 1 : 0 }));
    this.set([...this.snapshot, ...entries]);
    for (const entry of entries) if (entry.file && !entry.result) void this.#run(entry, entry.file);
    this.#flush();
  }

  /** Changes an entry and returns it, unless it was removed or started again. */
  #update({ end }: Entry, changes: Partial<Entry>): Entry | undefined {
    const before = this.snapshot.find((entry) => entry.end === end);
    const after = before && { ...before, ...changes };
    if (after) this.set(this.snapshot.map((entry) => (entry === before ? after : entry)));
    return after && this.snapshot.find(({ key }) => key === after.key); // a listener may have changed it again
  }

  /** Like {@link #update}, for changes that must survive a reload. */
  #record(entry: Entry, changes: Partial<Entry>): void {
    const changed = this.#update(entry, changes);
    if (changed) this.#saved.put([changed]);
  }

  async #run(entry: Entry, file: File): Promise<void> {
    const {
      channel,
      asFile,
      described,
      end: { signal },
    } = entry;
    const { transfers, prepare } = this.#options;
    try {
      if (!((file.size || entry.isEmpty) && (await isReadable(file))))
        throw thrown(failure("unreadable", "the file is a folder, or gone", "give up"));
      const prepared = prepare && !asFile && !described ? await prepare(file, signal) : { content: file, described };
      const { content, poster } = prepared;
      this.#update(entry, { prepared });
      const onProgress = (bytes: number) => this.#update(entry, { progress: content.size ? bytes / content.size : 1 });
      // Preparing a file again need not give the same bytes.
      const resuming = content === file && {
        resume: entry.resume,
        onResumable: (resume: string) => this.#record(entry, { resume }),
      };
      const stored = await transfers.upload(channel, content, { asFile, signal, onProgress, ...resuming });
      const still = poster && (await transfers.upload(channel, poster, { signal }).catch(() => undefined));
      const result = { ...stored, ...prepared.described, poster: still };
      if (signal.aborted) return this.#abandon({ ...entry, result });
      this.#record(entry, { result, resultAt: Date.now() });
      this.#flush();
    } catch (error) {
      this.#update(entry, { error: error as ThrongError, failedAt: steadyNow() });
      this.#keepTurns();
    }
  }

  /** Reserves or renews the turns of the messages that are on their way, and releases the others. */
  #keepTurns(): void {
    clearTimeout(this.#renewal);
    const isOnline = this.#client.state.snapshot.status === "online";
    const isStuck = ({ error, failedAt = 0 }: Entry) =>
      error && (error.rule !== "retry" || (isOnline && steadyNow() - failedAt > DOUBT_MS));
    const stuck = new Set(this.snapshot.filter(isStuck).map(({ message }) => message?.key));
    const moving = new Map(
      this.snapshot.flatMap(({ message, channel }) =>
        message && !stuck.has(message.key) ? [[message.key, channel] as const] : [],
      ),
    );
    for (const key of this.#reserved) if (!moving.has(key)) this.#release(key);
    // Files that a reload has left are in the order in which they were added, not sent.
    for (const key of [...moving.keys()].sort()) {
      this.#reserved.add(key);
      this.#client.call("reserve", moving.get(key)!, prefixOf(key)).catch(() => {}); // only a closed client fails
    }
    if (moving.size) this.#renewal = setTimeout(() => this.#keepTurns(), RENEW_MS);
  }

  #release(message: string): void {
    this.#reserved.delete(message);
    this.#client.call("release", prefixOf(message)).catch(() => {});
  }

  /** Sends the messages whose files are all uploaded. */
  #flush(): void {
    for (const entry of this.snapshot) if (entry.message && isStale(entry)) this.restart(entry.key);
    this.#keepTurns();
    for (const key of new Set(this.snapshot.flatMap(({ message }) => message?.key ?? []))) {
      const entries = this.snapshot.filter(({ message }) => message?.key === key);
      if (!entries.length || entries.some(({ result }) => !result)) continue;
      this.#reserved.delete(key); // its turn lasts until the outcome
      this.set(this.snapshot.filter((entry) => !entries.includes(entry)));
      void this.#send(entries);
    }
  }

  /**
   * The records stay until the outcome. After a reload, the sends have the same keys, by which the client knows them.
   */
  async #send(entries: readonly Entry[]): Promise<void> {
    const { channel, thread, message } = entries[0]!;
    const { key, caption, options } = message!;
    let number = 0;
    const call = ((name, ...args) => {
      if (name === "send") args[1] = prefixOf(key) + number++;
      return this.#client.call(name, ...args);
    }) as Call;
    const files = entries.map(({ result }) => result!);
    // Otherwise a reload could find these files without their message, and offer them again.
    await this.#saved.written;
    // A description that cannot be written would fail again at every start.
    const outcomes = await sendFiles(new ChannelView(channel, call), caption, files, { ...options, thread }).catch(
      (error) => {
        console.error(error);
        return [];
      },
    );
    if (outcomes.some(isInterrupted)) return;
    this.#release(key);
    this.#saved.remove(entries.map(({ key }) => key));
  }

  #abandon({ channel, end, result }: Entry): void {
    end.abort();
    // If this fails, the server removes the file after a day.
    if (result) this.#options.transfers.discard(channel, result).catch(() => {});
  }

  /** What is uploaded stays on the server, for the next outbox. */
  #close(): void {
    clearTimeout(this.#timer);
    clearTimeout(this.#renewal);
    this.#reserved.clear();
    for (const { end } of this.snapshot) end.abort();
    this.set([]);
    this.#saved.close();
  }
}

const isStale = ({ result, resultAt = Infinity }: Entry): boolean => !!result && Date.now() - resultAt > RESULT_MS_MAX;

const isInterrupted = (result: SendOutcome): boolean =>
  result.outcome !== "stored" &&
  (result.outcome === "unknown" ? ["closed", "signed_out"] : ["offline"]).includes(result.error.code);
