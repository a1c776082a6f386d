/** Asks the server for people and groups while someone types. */

import type { Profile } from "@throng/client";
import { matchesName } from "@throng/client/search";
import { useEffect, useState } from "preact/hooks";
import { sentence } from "../model/errors.ts";
import { isErased, isWebhook } from "../model/names.ts";
import { useSession, useView } from "../ui/hooks.ts";
import { directoryOf } from "./server.ts";

/** Milliseconds without typing before the server is asked. */
export const PAUSE_MS = 250;

interface Search<T> {
  /** Until the answer arrives, this is the previous one. */
  readonly found: readonly T[];
  readonly problem: string;
  readonly isSearching: boolean;
}

export function useSearch<T>(query: string, search: (query: string) => Promise<readonly T[]>): Search<T> {
  const [answer, setAnswer] = useState({ query: "", found: [] as readonly T[], problem: "" });
  const isOnline = useView(useSession().client.state).status === "online";
  useEffect(() => {
    if (!query || (answer.query === query && !answer.problem)) return;
    let isCurrent = true;
    const take = (found: readonly T[], problem = "") => isCurrent && setAnswer({ query, found, problem });
    const timer = setTimeout(() => search(query).then(take, (error) => take([], sentence(error, "find"))), PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [query, isOnline]);
  const isAnswered = answer.query === query;
  return {
    found: query ? answer.found : [],
    problem: isAnswered ? answer.problem : "",
    isSearching: !!query && !isAnswered,
  };
}

/** People whom the app knows already, and then strangers. The one with exactly this username is first. */
export function usePeopleSearch(text: string): Search<Profile> {
  const { accounts, people } = useSession();
  const { profiles } = useView(people);
  const query = text.trim().replace(/^@/, "").toLowerCase();
  const search = useSearch(query, directoryOf(accounts).people);
  const fits = matchesName(query);
  const found = [...profiles.values(), ...search.found.filter(({ id }) => !profiles.has(id))]
    .filter(({ id, name, displayName }) => !isWebhook(id) && !isErased(name) && fits(`${displayName}@${name}`))
    .sort((a, b) => Number(b.name === query) - Number(a.name === query));
  return { ...search, found };
}
