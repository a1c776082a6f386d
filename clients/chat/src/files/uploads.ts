/**
 * The files in the trays of all composers. An upload begins when its file is added, and goes on in other chats and
 * after a reload.
 *
 *     added ─► uploading ─► ready ─► sent, after Send, when all files of the message are ready
 *                 ▲  └─► failed
 *                 └────────┘
 */

import type { SendOptions, ThrongError } from "@throng/client";
import { sendFiles, transfers, type Attachment, type Transfers } from "@throng/client/files";
import { SERVER } from "../server.ts";
import type { Session } from "../session.ts";
import { Value } from "../value.ts";
import { isPicture, prepare, type Prepared } from "./prepare.ts";
import { Saved, type Kept } from "./saved.ts";
import { uploadProblem } from "./words.ts";

/** Files in one tray. */
export const TRAY_MAX = 30;
/** Photos that were sent from here, and are shown without a download. */
const PREVIEWS_MAX = 30;
/** The server keeps an unsent file for a day. An older upload is repeated. */
const RESULT_MS_MAX = 20 * 3_600_000;

/** A message that waits for its files. */
export interface Waiting {
  readonly key: string;
  readonly text: string;
  readonly options: SendOptions;
}

export interface Upload {
  readonly key: string;
  /** The id of a channel, followed by `/` and the number of a message for a thread. */
  readonly place: string;
  readonly file: File;
  readonly asFile: boolean;
  /** Set in advance for a voice note. */
  readonly voice?: Prepared;
  readonly end: AbortController;
  /** From 0 to 1. */
  readonly progress: number;
  /** The address of a picture of it. */
  readonly preview?: string | undefined;
  /** Continues a large upload. */
  readonly resume?: string | undefined;
  readonly result?: Attachment | undefined;
  readonly resultAt?: number | undefined;
  readonly problem?: string | undefined;
  /** Whether the problem may end with the next connection. */
  readonly mayPass?: boolean;
  readonly message?: Waiting;
}

const channelOf = (place: string) => place.split("/")[0]!;
let count = 0;
/** Keys sort by time, and differ between tabs. */
const newKey = () => `${Date.now()}-${`${count++}`.padStart(6, "0")}-${Math.random().toString(36).slice(2)}`;

export class Uploads extends Value<readonly Upload[]> {
  readonly transfers: Transfers;
  /** The addresses of photos and posters that were sent from here, by the ids of their files. */
  readonly previews = new Map<string, string>();
  /** The place at which files were last left out because its tray was full. */
  readonly full = new Value("");
  readonly #session: Session;
  readonly #saved: Saved;

  constructor(session: Session) {
    super([]);
    this.#session = session;
    this.transfers = transfers({ url: SERVER, token: session.accounts.token });
    this.#saved = new Saved(session.me);
    addEventListener("beforeunload", this.#warn);
    const { state } = session.client;
    state.subscribe(() => {
      if (state.snapshot.status === "closed") this.#close();
      if (state.snapshot.status !== "online") return;
      for (const upload of this.snapshot) if (upload.problem && upload.mayPass) this.restart(upload);
    });
    void this.#saved.adopt().then((found) => (state.snapshot.status === "closed" ? this.#close() : this.#start(found)));
  }

  readonly #warn = (event: Event) => this.#saved.hasUnsaved && event.preventDefault();

  /** Deletes the stored files of all tabs, at a logout. */
  clear(): Promise<unknown> {
    return this.#saved.clear();
  }

  add(place: string, files: readonly File[]): void {
    const room = Math.max(0, TRAY_MAX - this.snapshot.filter((upload) => upload.place === place).length);
    this.full.set(files.length > room ? place : "");
    for (const file of files.slice(0, room)) this.#begin({ place, file });
  }

  sendVoice(place: string, voice: Prepared, options: SendOptions): void {
    this.#begin({ place, file: voice.content, voice, message: { key: newKey(), text: "", options } });
  }

  /** Sends the files in a tray with a caption, as soon as they are uploaded. Returns false if there are none. */
  send(place: string, text: string, options: SendOptions): boolean {
    const message = { key: newKey(), text, options };
    const open = this.snapshot.filter((upload) => upload.place === place && !upload.message);
    if (!open.length) return false;
    for (const upload of open) this.#record(upload, { message });
    this.full.set("");
    this.#flush();
    return true;
  }

  /** Uploads a file again, after a failure or in the other form. */
  restart(upload: Upload, asFile = upload.asFile): void {
    this.#abandon(upload);
    const cleared = { preview: undefined, result: undefined, problem: undefined };
    const resume = upload.problem && asFile === upload.asFile ? upload.resume : undefined;
    const fresh = { ...cleared, asFile, resume, end: new AbortController(), progress: 0 };
    this.#record(upload, fresh);
    void this.#run({ ...upload, ...fresh });
  }

  /** Returns the caption, if this was the last file of a message that was waiting. */
  remove(upload: Upload): string | undefined {
    this.#abandon(upload);
    this.set(this.snapshot.filter(({ key }) => key !== upload.key));
    this.#saved.remove(upload.key);
    const isLast = !this.snapshot.some(({ message }) => message?.key === upload.message?.key);
    this.full.set("");
    this.#flush();
    return isLast ? upload.message?.text : undefined;
  }

  #begin(given: Pick<Upload, "place" | "file" | "voice" | "message">): void {
    this.#start([{ ...given, key: newKey(), asFile: false }]);
    this.#saved.put(this.snapshot.at(-1)!);
  }

  #start(files: readonly Kept[]): void {
    const uploads = files.map((kept) => ({ ...kept, end: new AbortController(), progress: 0 }));
    this.set([...this.snapshot, ...uploads]);
    for (const upload of uploads) {
      if (!upload.result) void this.#run(upload);
      else if (upload.result.placeholder) this.#update(upload, { preview: URL.createObjectURL(upload.file) });
    }
    this.#flush();
  }

  /** Changes an upload, unless it was removed or started again. */
  #update({ end }: Upload, changes: Partial<Upload>): void {
    this.set(this.snapshot.map((upload) => (upload.end === end ? { ...upload, ...changes } : upload)));
  }

  /** Like {@link #update}, for changes that must survive a reload. */
  #record(upload: Upload, changes: Partial<Upload>): void {
    this.#update(upload, changes);
    const changed = this.snapshot.find(({ end }) => end === (changes.end ?? upload.end));
    if (changed) this.#saved.put(changed);
  }

  async #run(upload: Upload): Promise<void> {
    const { file, asFile, voice, end: { signal } } = upload;
    const channel = channelOf(upload.place);
    try {
      if (!(await isReadable(file))) return this.#update(upload, { problem: "This is empty, a folder, or was moved." });
      const { content, described, poster } = voice ?? (asFile ? { content: file } : await prepare(file, signal));
      signal.throwIfAborted();
      const shown = poster ?? (!asFile && isPicture(content) ? content : undefined);
      this.#update(upload, { preview: shown && URL.createObjectURL(shown) });
      const onProgress = (bytes: number) => this.#update(upload, { progress: bytes / content.size });
      // Compressing a photo again need not give the same bytes.
      const resuming = content === file && {
        resume: upload.resume,
        onResumable: (resume: string) => this.#record(upload, { resume }),
      };
      const stored = await this.transfers.upload(channel, content, { asFile, signal, onProgress, ...resuming });
      // A video plays without its poster.
      const still = poster && (await this.transfers.upload(channel, poster, { signal }).catch(() => undefined));
      const result = { ...stored, ...described, poster: still };
      if (signal.aborted) return this.#discard(channel, result);
      this.#record(upload, { result, resultAt: Date.now() });
      this.#flush();
    } catch (error) {
      const mayPass = (error as Partial<ThrongError>).rule === "retry";
      this.#update(upload, { problem: uploadProblem(error, !asFile && isPicture(file)), mayPass });
    }
  }

  /** Sends the messages whose files are all uploaded. */
  #flush(): void {
    for (const upload of this.snapshot) if (upload.message && isStale(upload)) this.restart(upload);
    for (const [key, uploads] of Map.groupBy(this.snapshot, ({ message }) => message?.key)) {
      const { place, message } = uploads[0]!;
      const files = uploads.flatMap(({ result }) => result ?? []);
      if (!message || files.length < uploads.length) continue;
      for (const { result, preview } of uploads) if (result && preview) this.#keep(result.id, preview);
      const [id = "", thread] = place.split("/");
      const options = { ...message.options, thread: Number(thread) || undefined };
      void sendFiles(this.#session.client.channel(id), message.text, files, options);
      for (const upload of uploads) this.#saved.remove(upload.key);
      this.set(this.snapshot.filter((upload) => upload.message?.key !== key));
    }
  }

  #keep(id: string, preview: string): void {
    this.previews.set(id, preview);
    for (const [oldest, url] of this.previews) {
      if (this.previews.size <= PREVIEWS_MAX) break;
      this.previews.delete(oldest);
      URL.revokeObjectURL(url);
    }
  }

  #abandon({ place, end, preview, result }: Upload): void {
    end.abort();
    if (preview) URL.revokeObjectURL(preview);
    if (result) this.#discard(channelOf(place), result);
  }

  /** If this fails, the server removes the file after a day. */
  #discard(channel: string, file: Attachment): void {
    this.transfers.discard(channel, file).catch(() => {});
  }

  #close(): void {
    // Uploaded files stay on the server, for the next session.
    for (const upload of this.snapshot) this.#abandon({ ...upload, result: undefined });
    for (const url of this.previews.values()) URL.revokeObjectURL(url);
    this.set([]);
    this.#saved.close();
    removeEventListener("beforeunload", this.#warn);
  }
}

const isStale = ({ result, resultAt = 0 }: Upload) => !!result && Date.now() - resultAt > RESULT_MS_MAX;

/** A dropped folder looks like a file until it is read. */
const isReadable = (file: File): Promise<boolean> =>
  file.slice(0, 1).arrayBuffer().then(({ byteLength }) => byteLength > 0, () => false);

export const uploadsOf = (session: Session): Uploads => (session.uploads ??= new Uploads(session));
