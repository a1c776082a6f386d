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
  // All Adds are checked at once, and no one handles the rejection of an earlier one, which ends a Node.js process.
  ["await grouped.add.reduce(async (acc, { proposal }) => {", "$& await acc;"],
  // Unmerged leaves must increase (RFC 9420 §7.1). Repeated ones multiply the work.
  [
    "for (const unmergedLeaf of n.parent.unmergedLeaves) {",
    'if (n.parent.unmergedLeaves.some((it, at, all) => it <= all[at - 1])) return new ValidationError("unsorted"); $&',
  ],
  // A leaf must support its own credential (§7.2). Only those who join would notice that.
  [
    "async function validateLeafNodeCommon(leafNode, groupContext, authService) {",
    '$& if (!leafNode.capabilities.credentials.includes("basic")) return new ValidationError("not basic");',
  ],
];

// The rule about resolutions (§7.9.2) is missing. Because it comes first, a subtree is hashed only once.
const PARENT_HASH = [
  ["function validateParentHashCoverage(", 'import { resolution } from "./ratchetTree.js"; $&'],
  [
    "// parentHashNodeIndex is the node index where the nearest non blank ancestor was",
    `const above = findFirstNonBlankAncestor(tree, currentIndex);
    const unmerged = new Set(tree[above]?.parent.unmergedLeaves);
    const merged = resolution(tree, (currentIndex < above ? left : right)(above)).filter((it) => !unmerged.has(it / 2));
    if (merged.length !== 1 || merged[0] !== currentIndex) break;`,
  ],
];

const RATCHET_TREE = [
  ["function shouldBeRemoved(", "const removed = new Set(leafIndices); $&"],
  ["leafIndices.find((x) => leafIndex === x) !== undefined", "removed.has(leafIndex)"],
];

// A blank root is not on the filtered path, so it adds no step to the commit secret (§12.4.1).
const PATH_SECRETS = [
  ["const nextSecret = await", "const nextSecret = !tree[nextIndex] ? pathSecrets[currentIndex] : await"],
];

// A leaf may list unknown versions (§7.2), and mls-rs adds such a leaf.
const CAPABILITIES = [
  ["(protocolVersionEncoder)", '((it) => (it === "mls10" ? protocolVersionEncoder : uint16Encoder)(it))'],
  ["(decodeProtocolVersion)", "((bytes, at) => decodeProtocolVersion(bytes, at) ?? decodeUint16(bytes, at))"],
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

const FILES = {
  clientState: CLIENT_STATE,
  treemath: TREE_MATH,
  createCommit: CREATE_COMMIT,
  variableLength: LISTS,
  parentHash: PARENT_HASH,
  ratchetTree: RATCHET_TREE,
  pathSecrets: PATH_SECRETS,
  capabilities: CAPABILITIES,
};

export const tsMls = {
  name: "ts-mls",
  setup({ onLoad }) {
    onLoad({ filter: new RegExp(`ts-mls.dist.src.(codec.)?(${Object.keys(FILES).join("|")})[.]js$`) }, ({ path }) => {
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
