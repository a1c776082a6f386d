/** What admins, moderators and the operator have done. */

import { useState } from "preact/hooks";
import { full } from "../model/time.ts";
import { type Named, named, Pages, Section, useList } from "./parts.tsx";

interface Entry {
  readonly time: number;
  readonly actor: string | null;
  readonly action: string;
  readonly user: string | null;
  readonly detail: string;
}

export function Log() {
  const [cursor, turn] = useState("");
  const [page, problem] = useList<{ entries: Entry[]; users: Named[]; next?: string }>(
    cursor ? `log?cursor=${cursor}` : "log",
  );
  const nameOf = (id: string | null) => id && `@${named(id, page?.users).name}`;
  return (
    <Section title="Audit log" problem={problem}>
      {page?.entries.length === 0 && <p class="soft">Nothing was done yet.</p>}
      <ul>
        {page?.entries.map(({ time, actor, action, user, detail }) => (
          <li class="set line">
            <div>
              <b>{[action, nameOf(user), detail].filter(Boolean).join(" · ")}</b>
              <small class="soft">
                {nameOf(actor) ?? "The operator"} · {full(time)}
              </small>
            </div>
          </li>
        ))}
      </ul>
      <Pages cursor={cursor} next={page?.next} turn={turn} />
    </Section>
  );
}
