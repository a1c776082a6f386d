/** The messages that a search finds. Each leads to its place in the chat or in its thread. */

import type { ThrongError } from "@throng/client";
import { search, type SearchHit, type SearchPage } from "@throng/client/search";
import { useState } from "preact/hooks";
import { sentence } from "../model/errors.ts";
import { brief } from "../model/time.ts";
import { hrefOf } from "../route.ts";
import { SERVER } from "../server.ts";
import { ChatFace } from "../ui/face.tsx";
import { useSession, useToday, useView } from "../ui/hooks.ts";
import { useSearch } from "./use-search.ts";

const INCOMPLETE = "Some messages may be missing. Search again in a moment.";

/** `more` loads the next page, if there is one. */
export function useMessageSearch(query: string) {
  const { accounts } = useSession();
  const ask = (cursor?: string) => search({ url: SERVER, token: accounts.token }, query, { cursor });
  const unlessOff = (error: ThrongError) => (error.code === "unsupported" ? [] : Promise.reject(error));
  const { found, problem, isSearching } = useSearch<SearchPage>(query, () => ask().then((page) => [page], unlessOff));
  const [later, setLater] = useState({ after: found, pages: [] as SearchPage[], problem: "" });
  const added = later.after === found ? later : { after: found, pages: [], problem: "" };
  const pages = [...found, ...added.pages];
  const next = isSearching ? undefined : pages.at(-1)?.next;
  const more = () =>
    ask(next).then(
      (page) => setLater({ ...added, pages: [...added.pages, page], problem: "" }),
      (error) => setLater({ ...added, problem: sentence(error, "find") }),
    );
  return {
    hits: pages.flatMap(({ hits }) => hits),
    problem: problem || added.problem || (pages.every(({ isComplete }) => isComplete) ? "" : INCOMPLETE),
    isSearching,
    more: next ? more : undefined,
  };
}

export function MessageRows({ hits, more }: ReturnType<typeof useMessageSearch>) {
  return (
    <>
      {hits.length > 0 && <li class="heading">Messages</li>}
      {hits.map((hit) => <HitRow key={`${hit.channel} ${hit.seq}`} {...hit} />)}
      {more && (
        <li class="note">
          <button type="button" class="txt" onClick={more}>
            Show earlier messages
          </button>
        </li>
      )}
    </>
  );
}

function HitRow({ channel, seq, time, sender, thread, snippet }: SearchHit) {
  const session = useSession();
  const info = useView(session.client.channel(channel).info);
  const now = useToday();
  const name = sender && session.people.nameOf(sender);
  const title = session.title(info);
  return (
    <li>
      <a class="row hit" href={thread ? hrefOf.thread(channel, thread, seq) : hrefOf.message(channel, seq)}>
        <ChatFace info={info} name={title} />
        <b class="cut">{title || "…"}</b>
        <time dateTime={new Date(time).toISOString()}>{brief(time, now)}</time>
        <span class="last">
          {name && name !== title && (
            <>
              <bdi>{name}</bdi>:{" "}
            </>
          )}
          <bdi>{snippet.map(({ text, marked }) => (marked ? <mark>{text}</mark> : text))}</bdi>
        </span>
      </a>
    </li>
  );
}
