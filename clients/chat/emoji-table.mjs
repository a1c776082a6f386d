/** Reduces the 785 KB of Emojibase to what the app shows. `src/model/emoji.ts` reads the result. */

import { createRequire } from "node:module";

/** Skin tones and hair, which are parts of other emoji. */
const COMPONENTS = 2;

/** Groups are separated by an empty line. Each line has: emoji|name|other words|emoji with the lightest skin tone|codes */
export function emojiTable() {
  const load = (name) => createRequire(import.meta.url)(`emojibase-data/en/${name}.json`);
  const all = load("data");
  // Those of Slack and of GitHub.
  const codeSets = [load("shortcodes/iamcal"), load("shortcodes/github")];
  const groups = [];
  const listed = all.filter(({ group }) => group !== undefined && group !== COMPONENTS);
  for (const { emoji, type, label, tags = [], skins = [], group, hexcode } of listed.sort(
    (a, b) => a.order - b.order,
  )) {
    // Emojibase adds a variation selector also where Unicode recommends none.
    const char = type === 1 ? emoji.replace(/^(.)\ufe0f$/u, "$1") : emoji;
    const named = label.toLowerCase().split(/[ :,-]+/);
    const words = tags.map((tag) => tag.toLowerCase()).filter((tag) => !named.includes(tag));
    const light = skins.find(({ tone }) => tone === 1)?.emoji ?? "";
    const codes = [...new Set(codeSets.flatMap((set) => set[hexcode] ?? []))].join(" ");
    (groups[group] ??= []).push([char, label, words.join(" ").replaceAll("|", ""), light, codes].join("|"));
  }
  return groups.flatMap((lines) => lines.join("\n")).join("\n\n");
}

/** The plugin of esbuild that provides the table as the module `emoji-table`. */
export const EMOJI_TABLE = {
  name: "emoji-table",
  setup({ onResolve, onLoad }) {
    // The path names the package, so that its licence is included.
    onResolve({ filter: /^emoji-table$/ }, () => ({ path: "node_modules/emojibase-data", namespace: "table" }));
    onLoad({ filter: /./, namespace: "table" }, () => ({ contents: emojiTable(), loader: "text" }));
  },
};
