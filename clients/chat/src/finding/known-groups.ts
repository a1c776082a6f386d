/** The groups that a name after a # can mean: the user's own, and those that the directory has shown. */

import type { ChannelId } from "@throng/client";
import type { GroupCard } from "@throng/client/directory";
import { isEncrypted } from "@throng/client/encryption";
import { Value } from "../base/value.ts";
import { type GroupIndex, indexOf, queriesFor } from "../model/group-names.ts";
import type { Session } from "../session/session.ts";
import { directoryOf } from "./server.ts";

export interface KnownGroup extends Pick<GroupCard, "id" | "name" | "avatar" | "archived"> {
  readonly isOpen: boolean;
  /** What the directory says about a group of which the user is no member. */
  readonly card?: GroupCard;
}

/** The pause before a request, in which someone may go on typing. The server allows about ten a second. */
const PAUSE_MS = 250;
/** An answer of the directory is used for this long. */
const FRESH_MS = 30_000;
/** Answers that are kept. More than these push out the oldest. */
const ANSWERS_MAX = 200;
/** The groups in a full answer. */
const PAGE = 20;

/** Of two groups with one name, other readers are more likely to know the open one. Activity must not decide. */
const rankOf = ({ archived, isOpen, id }: KnownGroup) => `${Number(!!archived)}${Number(!isOpen)}${id}`;

/** The user's own groups come first. The value changes only with the groups, and not with their messages. */
class KnownGroups extends Value<readonly [own: GroupIndex<KnownGroup>, listed: GroupIndex<KnownGroup>]> {
  readonly #answers = new Map<string, { readonly time: number; readonly groups: readonly GroupCard[] }>();
  /** The queries for each name that waits. */
  readonly #waiting = new Set<string[]>();
  #isAsking = false;
  #own = "";

  constructor(private readonly session: Session) {
    super([new Map(), new Map()]);
    session.client.channels.subscribe(() => this.#takeOwn());
    this.#takeOwn();
  }

  /** Asks the directory about the text after a # in a chat, unless the result is called before its turn. */
  seek(chat: ChannelId, text: string): () => void {
    // The server must not learn the words of an encrypted chat, so it is only asked for its largest groups.
    const queries = !text || isEncrypted(chat) ? [""] : [...queriesFor(text)];
    if (!this.session.isGuest) this.#waiting.add(queries);
    if (!this.#isAsking) void this.#askAll();
    return () => void this.#waiting.delete(queries);
  }

  /** A stranger's request must not take over a name. */
  #takeOwn(): void {
    const groups = this.session.client.channels.snapshot
      .flatMap(({ id, name, avatar = "", class: kind, isRequest, isArchivedForAll: archived = false }) =>
        name && !isRequest ? { id, name, avatar, archived, isOpen: kind === "open" } : [],
      )
      .sort((one, other) => (rankOf(one) < rankOf(other) ? -1 : 1));
    const own = JSON.stringify(groups);
    if (own !== this.#own) this.set([indexOf(groups), this.snapshot[1]]);
    this.#own = own;
  }

  /** A page of messages may have many names, so requests take turns. The newest name is the one on the screen. */
  async #askAll(): Promise<void> {
    this.#isAsking = true;
    for (let hasAsked = true; this.#waiting.size;) {
      if (hasAsked) await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      const queries = [...this.#waiting].at(-1) ?? [];
      const query = queries.shift();
      hasAsked = query !== undefined && Date.now() - (this.#answers.get(query)?.time ?? 0) > FRESH_MS;
      if (hasAsked) await this.#ask(query!);
      if (query === undefined || this.#answers.get(query)!.groups.length < PAGE) this.#waiting.delete(queries);
    }
    this.#isAsking = false;
  }

  /** After a failure, the name stays text. */
  async #ask(query: string): Promise<void> {
    const groups = await directoryOf(this.session.accounts)
      .groups(query)
      .catch(() => []);
    this.#answers.delete(query);
    this.#answers.set(query, { time: Date.now(), groups });
    if (this.#answers.size > ANSWERS_MAX) this.#answers.delete(this.#answers.keys().next().value!);
    if (!groups.length) return;
    const newest = new Map([...this.#answers.values()].flatMap((answer) => answer.groups.map((one) => [one.id, one])));
    const cards = [...newest.values()].sort((one, other) => other.members - one.members);
    this.set([this.snapshot[0], indexOf(cards.map((card) => ({ ...card, card, isOpen: true })))]);
  }
}

const all = new WeakMap<Session, KnownGroups>();

export function knownGroupsOf(session: Session): KnownGroups {
  const known = all.get(session) ?? new KnownGroups(session);
  all.set(session, known);
  return known;
}
