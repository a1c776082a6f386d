/** Contacts and blocked people. The server reports no changes, so a screen loads a list when it opens. */

import { blocks, contacts, type PeopleList, type UserId } from "@throng/client";
import { Value } from "../base/value.ts";
import type { People } from "./people.ts";
import type { Session } from "./session.ts";

/** The value is undefined until the list is loaded. */
export class List extends Value<readonly UserId[] | undefined> {
  readonly #remote: PeopleList;
  readonly #people: People;
  #loads = 0;

  constructor(remote: PeopleList, people: People) {
    super(undefined);
    this.#remote = remote;
    this.#people = people;
  }

  async load(): Promise<readonly UserId[]> {
    const load = (this.#loads += 1);
    const profiles = await this.#remote.list();
    const users = profiles.map(({ id }) => id);
    if (users.length) this.#people.remember(profiles);
    if (load === this.#loads) this.set(users); // an earlier request may have missed a change
    return users;
  }

  async change(user: UserId, isListed: boolean): Promise<void> {
    await (isListed ? this.#remote.add(user) : this.#remote.remove(user));
    await this.load();
  }
}

type Lists = Readonly<Record<"contacts" | "blocks", List>>;

const known = new WeakMap<Session, Lists>();

export function listsOf(session: Session): Lists {
  const { accounts, people } = session;
  const lists = known.get(session) ?? {
    contacts: new List(contacts(accounts), people),
    blocks: new List(blocks(accounts), people),
  };
  known.set(session, lists);
  return lists;
}
