/** Searches the plaintext on this device. It has no index: a year of one person's chats takes about a second. */

import { filesOf } from "../client/attachments.js";
import { isThreadOnly, numberIn } from "../engine/changes.js";
import type { SearchHit } from "../search.js";
import { decodeText } from "../wire/bytes.js";
import { Attribute } from "../wire/values.js";
import { contentOf, type Entry } from "./history.js";
import { HITS_MAX, ROWS_AT_ONCE } from "./limits.js";
import type { Vault } from "./vault.js";

/** Characters of a snippet before its match, and in all. */
const BEFORE = 30;
const SNIPPET = 160;

/** Without the accents of Latin, Greek and Cyrillic letters, and as long as before. */
const folded = (text: string) => text.replace(/[\xc0-\u052f\u1e00-\u1fff]/g, (letter) => letter.normalize("NFD")[0]!);

export interface Filter {
  readonly sender: string | undefined;
  readonly before: number | undefined;
}

export async function search(
  vault: Vault,
  query: string,
  channels: readonly string[],
  { sender, before = Infinity }: Filter,
): Promise<SearchHit[]> {
  const words = (folded(query).match(/[^\s"]+/g) ?? []).map(
    (word) => new RegExp(word.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&"), "iu"),
  );
  let hits: SearchHit[] = [];
  for (const channel of words.length ? channels : []) {
    for (
      let rows, after;
      (rows = await vault.scan<Entry[]>(`m/${channel}/`, after, ROWS_AT_ONCE)).length;
      after = rows.at(-1)![0]
    ) {
      const found = rows.flatMap(([, entries]) => hitOf(channel, contentOf(entries), words) ?? []);
      hits.push(...found.filter((hit) => hit.sender === (sender ?? hit.sender) && hit.time < before));
      const oldest = hits.sort((a, b) => b.time - a.time)[HITS_MAX - 1]?.time ?? 0;
      hits = hits.filter(({ time }) => time >= oldest);
    }
  }
  return hits;
}

function hitOf(channel: string, content: Entry | undefined, words: readonly RegExp[]): SearchHit | undefined {
  if (!content || content.failure) return undefined;
  const { target: seq, ts: time, sender, attributes } = content;
  const text = decodeText(content.body);
  const all = [text, ...filesOf(content).map(({ name }) => name ?? "")].join(" ");
  const plain = folded(all);
  if (!words.every((word) => word.test(plain))) return undefined;
  const {
    index,
    0: { length },
  } = words[0]!.exec(plain)!;
  const ends = [Math.max(index - BEFORE, 0), index, index + length, index + SNIPPET];
  const snippet = [0, 1, 2].map((at) => ({ text: all.slice(ends[at], ends[at + 1]), marked: at === 1 }));
  return {
    channel,
    seq,
    time,
    sender,
    text,
    thread: isThreadOnly(attributes) ? numberIn(attributes, Attribute.Thread) : undefined,
    snippet,
  };
}
