/** Fetches what a notification says. A push message has only the number of an event. */

import type { Attachment, UserId } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import { peek } from "@throng/client/peek";
import { sharedToken } from "@throng/client/worker";
import { gist } from "../base/gist.ts";
import type { Names } from "../base/names.ts";
import type { Push } from "../base/push-messages.ts";
import { labelOf } from "../model/files.ts";
import { distinctNames } from "../model/names.ts";
import { oneLine } from "../model/text.ts";

declare const self: ServiceWorkerGlobalScope;

/** The push messages of a burst share a token. */
const TOKEN_MS = 30_000;
const REQUEST_MS = 15_000;
/** How far back the message is looked for, if reactions or other events have followed it. */
const EVENTS_MAX = 20;

export interface Words {
  readonly title: string;
  readonly body: string;
  /** The message that a click opens. */
  readonly seq: number;
}

interface Message {
  readonly seq: number;
  readonly kind: string;
  readonly sender_id?: UserId;
  readonly text?: string;
  readonly state?: string;
  readonly silent?: boolean;
  readonly target?: number;
  readonly call?: unknown;
  readonly mentions?: readonly number[];
  readonly files?: readonly File[];
}

type File = Omit<Attachment, "placeholder" | "waveform"> & {
  placeholder?: string;
  waveform?: string;
  is_poster?: boolean;
};
type Get = <T>(path: string) => Promise<T>;

const tokens = new Map<UserId, Promise<string>>();

function tokenOf(user: UserId): Promise<string> {
  if (!tokens.has(user)) {
    const token = sharedToken(user, self.registration.scope);
    tokens.set(user, token);
    token.then(
      () => setTimeout(() => tokens.delete(user), TOKEN_MS),
      () => tokens.delete(user),
    );
  }
  return tokens.get(user)!;
}

/** Rejects if the message cannot be fetched. */
export async function describe(push: Push, { titles, people }: Names): Promise<Words> {
  const headers = { authorization: `Bearer ${await tokenOf(push.user)}` };
  const get: Get = async (path) => {
    const answer = await fetch(`v1/${path}`, { headers, cache: "no-store", signal: AbortSignal.timeout(REQUEST_MS) });
    if (!answer.ok) throw new Error(`the server answered ${answer.status}`);
    return answer.json();
  };
  const [message, chat] = await Promise.all([
    find(push, get),
    get<{ class: string; settings: { name?: string } }>(`channels/${push.channel}`),
  ]);
  const { seq } = message;
  const { sender, text } = isEncrypted(push.channel)
    ? await decrypted(push, message)
    : { sender: message.sender_id, text: textOf(message) };
  type Users = { users: { id: UserId; name: string; display_name: string }[] };
  const { users } = await get<Users>(`users?ids=${sender}`).catch(() => ({ users: [] }));
  const fresh = users.map(({ id, name, display_name: displayName }) => ({ id, name, displayName }));
  const known = [...people.filter(({ id }) => id !== fresh[0]?.id), ...fresh];
  const name = distinctNames(known).get(sender ?? "") ?? "Someone";
  // The first bit of the id tells the class of an encrypted chat (SPEC W-KEY-1).
  if (isEncrypted(push.channel) ? push.channel >= "8" : chat.class === "direct")
    return { title: name, body: text, seq };
  // The isolate keeps a name that is written from right to left apart from the text.
  return { title: chat.settings.name || titles[push.channel] || "Group", body: `\u2068${name}\u2069: ${text}`, seq };
}

/**
 * The newest message up to the event of the push message that may have caused it, or that such an edit has changed. It
 * is nearly always that event.
 */
async function find({ user, channel, seq }: Push, get: Get): Promise<Message> {
  const page = (last: number, limit: number) =>
    get<{ events: Message[]; head: number }>(`channels/${channel}/events?before=${last + 1}&limit=${limit}`);
  const [blocked, newest] = await Promise.all([get<{ users: { id: UserId }[] }>("me/blocks"), page(seq, 1)]);
  const ignored = new Set([user, ...blocked.users.map(({ id }) => id)]);
  const notifies = ({ kind, sender_id: sender, silent, mentions = [] }: Message) =>
    !ignored.has(sender ?? user) && (kind === "edit" ? mentions.length > 0 : kind === "message" && !silent);
  const found = newest.events.find(notifies) ?? (await page(seq, EVENTS_MAX)).events.findLast(notifies);
  const message = found?.kind === "edit" ? (await page(found.target ?? 0, 1)).events[0] : found;
  if (message && newest.head >= seq) return message;
  throw new Error("there is no such message");
}

async function decrypted({ user, channel }: Push, { seq, state, sender_id: sender, call }: Message) {
  if (state === "erased" || call) return { sender, text: call ? "Call" : "Message deleted" };
  const found = await peek({ url: self.registration.scope, token: () => tokenOf(user) }, user, channel, seq).catch(
    () => {},
  );
  return found ? { sender: found.sender, text: gist(found) || "New message" } : { sender, text: "Encrypted message" };
}

function textOf({ text = "", files = [], state }: Message): string {
  if (state === "erased") return "Message deleted";
  const bytes = (value: string | undefined) => (value === undefined ? undefined : new Uint8Array());
  const attached = files
    .filter((file) => !file.is_poster)
    .map((file) => ({
      ...file,
      name: file.name?.replace(/[\p{Cc}\p{Bidi_C}\u2028\u2029]/gu, "").trim() || undefined,
      placeholder: bytes(file.placeholder),
      waveform: bytes(file.waveform),
    }));
  return oneLine(text) || labelOf(attached) || "New message";
}
