/** The pages of hits for the text in the field. They follow edits and deletions, and a failed search is repeated. */

import type { ThrongError } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import { matchesName, parseQuery, type Query, type SearchHit, search, withOperator } from "@throng/client/search";
import { useEffect, useState } from "preact/hooks";
import { SERVER } from "../base/server.ts";
import { keysIn } from "../encryption/state.ts";
import { sentence } from "../model/errors.ts";
import type { Session } from "../session/session.ts";
import { findChats } from "../ui/chat-filter.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { PAUSE_MS } from "./use-search.ts";

const INCOMPLETE = "Some messages may be missing. The search goes on.";
const LOCKED = "Encrypted chats were not searched, because this device does not have your keys.";
const AMBIGUOUS = "Only the encrypted chats of this name were searched. Open another one to search it.";
/** Milliseconds for each page until hits are loaded again. */
const REFRESH_MS = 3_000;
/** Hits in a full answer of `keys.search`. */
const OWN_HITS = 50;

/** Where the searches of the server and of this device go on. One that has ended is undefined. */
interface Cursor {
  readonly server: string | undefined;
  readonly before: number | undefined;
}

interface Page {
  readonly hits: readonly SearchHit[];
  readonly next: Cursor | undefined;
  readonly isComplete: boolean;
}

interface Answer {
  readonly key: string;
  readonly pages: readonly Page[];
  /** The newest event of each chat when the search began. */
  readonly heads: ReadonlyMap<string, number>;
  readonly error?: ThrongError | undefined;
}

/** On a phone, a chat replaces the list, and "Back" should return to the same hits. */
const kept = new WeakMap<Session, Answer>();

/** `more` loads the next page, if there is one. */
export function useMessageSearch() {
  const session = useSession();
  const { query: typed, channel, isKept } = useView(session.search);
  const heads = new Map(useView(session.client.channels).map(({ id, head }) => [id, head]));
  const query = withIds(session, typed.trim());
  const key = query && `${channel} ${query}`;
  const [answer, setAnswer] = useState<Answer>((isKept && kept.get(session)) || { key: "", pages: [], heads });
  kept.set(session, answer);
  const ask = (cursor?: Cursor) => pageOf(session, query, channel, cursor);

  const { pages, error } = answer;
  const hits = key ? pages.flatMap((page) => page.hits) : [];
  const isSearching = answer.key !== key;
  const isComplete = pages.every((page) => page.isComplete);
  const hasChanged = hits.some((hit) => heads.get(hit.channel) !== answer.heads.get(hit.channel));
  const isDue = isSearching || (error ? error.rule !== "give up" : hasChanged || !isComplete);
  useEffect(() => {
    if (!isDue) return;
    let isCurrent = true;
    const old = isSearching ? [] : pages;
    const load = async () => {
      const fresh = key ? [await ask()] : [];
      while (isCurrent && fresh.length < old.length && fresh.at(-1)?.next) fresh.push(await ask(fresh.at(-1)?.next));
      return fresh;
    };
    const take = (pages: readonly Page[], error?: ThrongError) => isCurrent && setAnswer({ key, pages, heads, error });
    const pause = isSearching ? PAUSE_MS : REFRESH_MS * (old.length || 1);
    const timer = setTimeout(() => load().then(take, (error) => take(old, error)), pause);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [key, answer, isDue]);

  const next = isSearching ? undefined : pages.at(-1)?.next;
  const change = (fields: Partial<Answer>) => setAnswer((now) => (now === answer ? { ...now, ...fields } : now));
  const more = () =>
    ask(next).then(
      (page) => change({ pages: [...pages, page] }),
      (error) => change({ error }),
    );
  const isLocked = keysIn(session).snapshot?.standing === "locked" && (!channel || isEncrypted(channel));
  const caveat = key && (isLocked ? LOCKED : !channel && encryptedIn(session, query).length ? AMBIGUOUS : "");
  const problem = error && error.code !== "unsupported" ? sentence(error, "find") : isComplete ? caveat : INCOMPLETE;
  return { hits, problem: isSearching ? "" : problem, isSearching, more: next ? more : undefined };
}

/** Undefined for a query that the search will refuse. */
function parsed(query: string): Query | undefined {
  try {
    return parseQuery(query);
  } catch {
    return undefined;
  }
}

const isId = (text: string) => /^[0-9a-f]{32}$/.test(text);

/** The encrypted chats that an ambiguous `in:` may mean. The words must then not go to the server. */
function encryptedIn(session: Session, query: string): string[] {
  const all = session.client.channels.snapshot;
  // While the name is still missing, it may become that of any chat.
  const name = parsed(query)?.chat ?? (/(^|\s)in:/i.test(query) ? "" : undefined);
  const chats = name === undefined ? [] : findChats(session, all, name.replace(/^@/, ""));
  return chats.map(({ id }) => id).filter(isEncrypted);
}

/** The id of the person whom `from:` names. The app may not have met them yet. */
async function senderOf({ accounts, me, people }: Session, from: string): Promise<string | undefined> {
  const name = from.replace(/^@/, "").toLowerCase();
  return name === "me" ? me : isId(name) ? name : (people.named(name) ?? (await accounts.find(name)))?.id;
}

/** A page of the server's hits, and one of those in encrypted chats, which are searched on this device. */
async function pageOf(
  session: Session,
  query: string,
  chosen: string | undefined,
  cursor: Cursor | undefined,
): Promise<Page> {
  const { from, chat } = parseQuery(query);
  const meant = chosen ? [] : encryptedIn(session, query);
  if (meant.length) {
    const pages = await Promise.all(meant.map((id) => pageOf(session, query, id, undefined)));
    return { hits: pages.flatMap(({ hits }) => hits), next: undefined, isComplete: pages.every((it) => it.isComplete) };
  }
  const keys = keysIn(session);
  const channel = chosen ?? (chat && isId(chat) ? chat : undefined);
  const hasOwn =
    (!cursor || cursor.before) && keys.snapshot?.standing === "ready" && (!channel || isEncrypted(channel));
  const isCaughtUp = !hasOwn || (await keys.isCaughtUp(channel));
  const sender = hasOwn && from ? await senderOf(session, from) : undefined;
  const here = channel ? withOperator(query, "in", channel) : query;
  const own = hasOwn ? await keys.search(here, { channel, sender, before: cursor?.before }) : [];
  const before = own[OWN_HITS - 1]?.time;
  // The server must not learn what someone looks for in an encrypted chat.
  const asksServer = (!cursor || cursor.server) && !(channel && isEncrypted(channel));
  const none = { hits: [], next: undefined, isComplete: true };
  const ask = () =>
    search({ url: SERVER, token: session.accounts.token }, query, { cursor: cursor?.server, channel: chosen });
  const excuse = (error: ThrongError) =>
    own.length ? { ...none, isComplete: error.rule === "give up" } : Promise.reject(error);
  const page = asksServer ? await ask().catch(excuse) : none;
  const plain = page.hits.filter((hit) => !isEncrypted(hit.channel)); // the server could only have invented the others
  return {
    hits: own.length ? [...own, ...plain].sort((a, b) => b.time - a.time) : plain,
    next: page.next || before ? { server: page.next, before } : undefined,
    isComplete: page.isComplete && isCaughtUp,
  };
}

/** The server knows only usernames, and the names of recent groups. */
function withIds(session: Session, query: string): string {
  const { client, people } = session;
  const { from, chat } = parsed(query) ?? {};
  const named = (text: string, operator: "from" | "in", [only, other]: readonly { id: string }[]) =>
    only && !other ? withOperator(text, operator, only.id) : text;
  const chats = chat && chat[0] !== "@" ? findChats(session, client.channels.snapshot, chat) : [];
  const isDisplayName = from && from[0] !== "@" && from.toLowerCase() !== "me" && !people.named(from.toLowerCase());
  const fits = matchesName(from ?? "");
  const senders = isDisplayName ? [...people.snapshot.profiles.values()].filter((one) => fits(one.displayName)) : [];
  return named(named(query, "in", chats), "from", senders);
}
