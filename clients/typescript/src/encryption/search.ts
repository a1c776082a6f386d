/** Searches the plaintext on this device, by the rules of the server's search. It has no index, and reads all messages. */

import { filesOf } from "../client/attachments.js";
import { isThreadOnly, numberIn } from "../engine/changes.js";
import type { SearchHit } from "../search/index.js";
import { parseQuery, type Query } from "../search/query.js";
import { snippetOf } from "../search/snippet.js";
import { decodeText } from "../wire/bytes.js";
import { Attribute } from "../wire/values.js";
import { contentOf, type Entry } from "./history.js";
import { HITS_MAX, ROWS_AT_ONCE } from "./limits.js";
import type { Vault } from "./vault.js";

export interface Filter {
  readonly sender: string | undefined;
  readonly before: number | undefined;
}

export async function search(
  vault: Vault,
  text: string,
  channels: readonly string[],
  { sender, before = Infinity }: Filter,
): Promise<SearchHit[]> {
  const parsed = parseQuery(text);
  let query = { ...parsed, from: sender ?? parsed.from, until: Math.min(before, parsed.until) };
  let hits: SearchHit[] = [];
  for (const channel of channels.filter((id) => id === (query.chat ?? id))) {
    for (
      let rows, after;
      (rows = await vault.scan<Entry[]>(`m/${channel}/`, after, ROWS_AT_ONCE)).length;
      after = rows.at(-1)![0]
    ) {
      hits.push(...rows.flatMap(([, entries]) => hitOf(channel, contentOf(entries), query) ?? []));
      const since = hits.sort((a, b) => b.time - a.time)[HITS_MAX - 1]?.time ?? query.since;
      hits = hits.filter(({ time }) => time >= since);
      query = { ...query, since };
    }
  }
  return hits;
}

function hitOf(channel: string, content: Entry | undefined, query: Query): SearchHit | undefined {
  if (!content || content.failure) return undefined;
  const { target: seq, ts: time, sender, attributes } = content;
  if (time < query.since || time >= query.until || sender !== (query.from ?? sender)) return undefined;
  const names = filesOf(content).map(({ name }) => name ?? "");
  if (query.hasFile && !names.length) return undefined;
  const text = decodeText(content.body);
  const snippet = snippetOf(query, text ? [text, ...names] : names);
  const thread = isThreadOnly(attributes) ? numberIn(attributes, Attribute.Thread) : undefined;
  return snippet && { channel, seq, time, sender, text, thread, snippet };
}
