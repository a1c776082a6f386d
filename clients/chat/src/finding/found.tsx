/** What a search finds below the user's own chats: people, groups of the directory, and messages. */

import { matchesName } from "@throng/client/search";
import { hrefOf } from "../base/route.ts";
import { handleOf } from "../model/names.ts";
import { Face } from "../ui/face.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { card } from "../ui/name.tsx";
import { GroupRows } from "./directory.tsx";
import { MessageRows } from "./messages.tsx";
import { directoryOf } from "./server.ts";
import { useMessageSearch } from "./use-message-search.ts";
import { usePeopleSearch, useSearch } from "./use-search.ts";

const PEOPLE_MAX = 20;

const HINT = 'Narrow it down with "exact words", from:username, in:chat, after:2026-01-31, before: or has:file.';

export function Found(props: { query: string; hasChats: boolean }) {
  const { channel } = useView(useSession().search);
  return channel ? <InChat id={channel} query={props.query} /> : <Everywhere {...props} />;
}

function InChat({ id, query }: { id: string; query: string }) {
  const session = useSession();
  const info = useView(session.client.channel(id).info);
  const messages = useMessageSearch();
  const status = messages.isSearching ? "Looking…" : "Nothing was found.";
  return (
    <>
      <li class="heading cut">
        Only in <bdi>{session.title(info)}</bdi>
      </li>
      <MessageRows {...messages} />
      <li class="note">
        <p role="status">{messages.problem || (query.trim() && !messages.hits.length && status)}</p>
        <button type="button" class="txt" onClick={() => session.search.set({ query })}>
          Search all chats
        </button>
      </li>
    </>
  );
}

function Everywhere({ query, hasChats }: { query: string; hasChats: boolean }) {
  const { accounts, client, people } = useSession();
  const channels = useView(client.channels).filter(({ isRequest }) => !isRequest);
  const shown = new Set(channels.flatMap(({ id, peer }) => peer ?? id));
  // A query with a filter is about messages, and its words may be meant for an encrypted chat.
  const name = /(^|\s)(in|from|has|after|before):/i.test(query) ? "" : query;
  const persons = usePeopleSearch(name);
  const listed = useSearch(name.trim(), directoryOf(accounts).groups);
  const messages = useMessageSearch();
  const strangers = persons.found.filter(({ id }) => name && !shown.has(id)).slice(0, PEOPLE_MAX);
  const fits = matchesName(query);
  const groups = listed.found.filter(({ id, name }) => !shown.has(id) && (!listed.isSearching || fits(name)));
  const isEmpty = !hasChats && !strangers.length && !groups.length && !messages.hits.length;
  const status = persons.isSearching || listed.isSearching || messages.isSearching ? "Looking…" : "Nothing was found.";
  return (
    <>
      {strangers.length > 0 && <li class="heading">People</li>}
      {strangers.map((profile) => (
        <li key={profile.id}>
          <button
            type="button"
            class="row"
            onClick={() => {
              people.remember([profile]);
              card.set(profile.id);
            }}
          >
            <Face user={profile.id} name={profile.displayName || profile.name} photo={profile.photo} size="big" />
            <b class="cut">{profile.displayName || profile.name}</b>
            <small />
            <span class="last cut">{handleOf(profile)}</span>
          </button>
        </li>
      ))}
      {groups.length > 0 && <li class="heading">Open groups</li>}
      <GroupRows groups={groups} />
      <MessageRows {...messages} />
      <li class="note">
        <p role="status">{persons.problem || listed.problem || messages.problem || (isEmpty && status)}</p>
        <p>
          <small>{HINT}</small>
        </p>
        <a class="txt" href={hrefOf.groups}>
          Browse open groups
        </a>
      </li>
    </>
  );
}
