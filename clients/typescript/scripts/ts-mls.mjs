// Corrects ts-mls 1.6.4 while it is bundled. It refuses a valid Welcome unless all nodes above an unmerged leaf have
// the same unmerged leaves. RFC 9420 §12.4.3.1 demands only that the nodes between the leaf and the one that lists it
// list it too. It also takes a tree of any width, whose hash then blocks the page, and does not report which leaf
// has signed a Welcome. It climbs from a node outside the tree without end.

import { readFileSync } from "node:fs";

const CLIENT_STATE = [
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

const TREE_MATH = [
  [
    "function parent(nodeIndex, leafWidth) {",
    '$& if (!(nodeIndex >= 0 && nodeIndex <= 2 * root(leafWidth))) throw new InternalError("outside the tree");',
  ],
];

export const tsMls = {
  name: "ts-mls",
  setup({ onLoad }) {
    onLoad({ filter: /ts-mls.dist.src.(clientState|treemath)\.js$/ }, ({ path }) => {
      const correct = (text, [wrong, right]) => {
        if (text.split(wrong).length !== 2)
          throw new Error(`ts-mls has changed: see whether scripts/ts-mls.mjs is still needed`);
        return text.replace(wrong, right);
      };
      const corrections = path.endsWith("treemath.js") ? TREE_MATH : CLIENT_STATE;
      return { contents: corrections.reduce(correct, readFileSync(path, "utf8")) };
    });
  },
};
