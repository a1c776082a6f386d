/** The previews of links that this window has loaded. The server fetches the pages, so the reader contacts no one else. */

import { type ChannelEvent, type ChannelId, type LinkPreview, linkPreview } from "@throng/client";
import type { Session } from "./session.ts";

/** Requests at the same time. Each may wait for a slow page, and the server limits the open requests of an address. */
const AT_ONCE = 2;
/** Answers that are kept, with their pictures. More than these push out the oldest. */
const KEPT_MAX = 300;

type Message = Pick<ChannelEvent, "seq" | "text">;

const keyOf = (chat: ChannelId, { seq, text }: Message) => `${chat} ${seq} ${text}`;

class Previews {
  readonly #answers = new Map<string, LinkPreview | undefined>();
  readonly #waiting = new Set<() => Promise<void>>();
  #loading = 0;

  constructor(private readonly session: Session) {}

  of(chat: ChannelId, message: Message): LinkPreview | undefined {
    return this.#answers.get(keyOf(chat, message));
  }

  /** Whether the server has answered for this text of the message, perhaps that it has no preview. */
  has(chat: ChannelId, message: Message): boolean {
    return this.#answers.has(keyOf(chat, message));
  }

  /** Loads a preview, unless the result is called before its turn. A failure is not kept, and calls nothing. */
  want(chat: ChannelId, message: Message, onAnswer: () => void): () => void {
    const load = async () => {
      if (!this.has(chat, message)) {
        const preview = await linkPreview(this.session.accounts, chat, message.seq);
        this.#answers.set(keyOf(chat, message), preview);
        if (this.#answers.size > KEPT_MAX) this.#answers.delete(this.#answers.keys().next().value!);
      }
      onAnswer();
    };
    this.#waiting.add(load);
    void this.#next();
    return () => void this.#waiting.delete(load);
  }

  async #next(): Promise<void> {
    const [load] = this.#waiting;
    if (!load || this.#loading >= AT_ONCE) return;
    this.#waiting.delete(load);
    this.#loading += 1;
    await load().catch(() => {});
    this.#loading -= 1;
    void this.#next();
  }
}

const all = new WeakMap<Session, Previews>();

export function previewsOf(session: Session): Previews {
  const previews = all.get(session) ?? new Previews(session);
  all.set(session, previews);
  return previews;
}
