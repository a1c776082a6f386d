// Corrects ts-mls 1.6.4 while it is bundled. It refuses a valid Welcome unless all nodes above an unmerged leaf have
// the same unmerged leaves. RFC 9420 §12.4.3.1 demands only that the nodes between the leaf and the one that lists it
// list it too. It also takes a tree of any width, whose hash then blocks the page, and does not report which leaf
// has signed a Welcome. It climbs from a node outside the tree without end.

import { readFileSync } from "node:fs";
import { basename } from "node:path";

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

// After the removal of all other leaves, a path has no nodes. The commit secret is then zero instead of following from
// the leaf (RFC 9420 §7.4), so a removed member can compute the next epochs.
const CREATE_COMMIT = [
  [
    "? new Uint8Array(cipherSuite.kdf.size)",
    "? (updatePath ? cipherSuite.rng.randomBytes(cipherSuite.kdf.size) : new Uint8Array(cipherSuite.kdf.size))",
  ],
];

// Writing a list recurses for each item, and checking one can take quadratic time. No honest list is longer than a tree.
const LISTS = [
  ["result.push(value);", "if (result.push(value) > 2048) return undefined;"],
  [
    "let writeTotal = (_offset, _buffer) => { };",
    "const items = []; const writeTotal = (offset, buffer) => { for (const item of items) item(offset, buffer); };",
  ],
  ["const oldFunc = writeTotal;", ""],
  [/writeTotal = \(offset, buffer\) => {\s+oldFunc\(offset, buffer\);/, "items[i] = (offset, buffer) => {"],
];

const FILES = { clientState: CLIENT_STATE, treemath: TREE_MATH, createCommit: CREATE_COMMIT, variableLength: LISTS };

export const tsMls = {
  name: "ts-mls",
  setup({ onLoad }) {
    onLoad({ filter: /ts-mls.dist.src.(clientState|treemath|createCommit|codec.variableLength)\.js$/ }, ({ path }) => {
      const correct = (text, [wrong, right]) => {
        if (text.split(wrong).length !== 2)
          throw new Error(`ts-mls has changed: see whether scripts/ts-mls.mjs is still needed`);
        return text.replace(wrong, right);
      };
      const corrections = FILES[basename(path, ".js")];
      return { contents: corrections.reduce(correct, readFileSync(path, "utf8")) };
    });
  },
};
