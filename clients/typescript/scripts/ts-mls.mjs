// Corrects ts-mls 1.6.4 while it is bundled. It refuses a valid Welcome unless all nodes above an unmerged leaf have
// the same unmerged leaves. RFC 9420 §12.4.3.1 demands only that the nodes between the leaf and the one that lists it
// list it too. It also takes a tree of any width, whose hash then blocks the page, and does not report which leaf
// has signed a Welcome.

import { readFileSync } from "node:fs";

const CORRECTIONS = [
  ["confirmationTag: gi.confirmationTag,", "confirmationTag: gi.confirmationTag, signer: gi.signer,"],
  ["for (const parentIdx of dp) {", "for (const parentIdx of dp.slice(0, dp.indexOf(i))) {"],
  ['?.nodeType !== "leaf" && !dp.includes(toNodeIndex(i))', '?.nodeType !== "leaf" || !dp.includes(toNodeIndex(i))'],
  [
    "!arraysEqual(dpNode.parent.unmergedLeaves, n.parent.unmergedLeaves)",
    "!dpNode.parent.unmergedLeaves.includes(unmergedLeaf)",
  ],
  [
    "const credentialTypes = new Set();",
    'const credentialTypes = new Set(); if (tree.length >= 2048) return new ValidationError("too wide");',
  ],
];

export const tsMls = {
  name: "ts-mls",
  setup({ onLoad }) {
    onLoad({ filter: /ts-mls.dist.src.clientState\.js$/ }, ({ path }) => {
      const correct = (text, [wrong, right]) => {
        if (text.split(wrong).length !== 2)
          throw new Error(`ts-mls has changed: see whether scripts/ts-mls.mjs is still needed`);
        return text.replace(wrong, right);
      };
      return { contents: CORRECTIONS.reduce(correct, readFileSync(path, "utf8")) };
    });
  },
};
