/** An MLS group of `ts-mls`, in the form of SPEC §22. Its states are values: an operation returns the next one. */

import type {
  ClientConfig,
  ClientState,
  KeyPackage,
  PrivateKeyPackage,
  Proposal,
  CiphersuiteImpl as Suite,
} from "ts-mls";
import { createGroup, decodeGroupState, encodeGroupState, joinGroup } from "ts-mls/clientState.js";
import { encode } from "ts-mls/codec/tlsEncoder.js";
import { createCommit } from "ts-mls/createCommit.js";
import { createApplicationMessage } from "ts-mls/createMessage.js";
import { generateKeyPackageWithKey, makeKeyPackageRef } from "ts-mls/keyPackage.js";
import { defaultKeyPackageEqualityConfig } from "ts-mls/keyPackageEqualityConfig.js";
import { defaultLifetimeConfig } from "ts-mls/lifetimeConfig.js";
import { decodeMlsMessage, encodeMlsMessage, type MLSMessage, type MlsMessageContent } from "ts-mls/message.js";
import { unprotectPrivateMessage } from "ts-mls/messageProtection.js";
import { processPublicMessage } from "ts-mls/processMessages.js";
import { emptyPskIndex } from "ts-mls/pskIndex.js";
import { decodeSecretTree, secretTreeNodeEncoder } from "ts-mls/secretTree.js";
import { fromHex, Reader, toHex, varints, Writer } from "../wire/bytes.js";
import { type Certificate, certificateOf, isCertified, isSameDevice, type Leaf } from "./identity.js";
import { GENERATIONS_MAX, PACKAGE_LIFETIME, TREE_WIDTH_MAX } from "./limits.js";
import { isSame, joined } from "./suite.js";

export type Group = ClientState;

/** A key package with its private keys. */
export interface Package {
  readonly bytes: Uint8Array;
  readonly reference: Uint8Array;
  readonly keys: PrivateKeyPackage;
}

/** What a commit has to do. */
export interface Plan {
  readonly removed: readonly number[];
  readonly added: readonly KeyPackage[];
}

const NONE = new Uint8Array();

const written = (content: MlsMessageContent): Uint8Array => encodeMlsMessage({ version: "mls10", ...content });

/** Undefined unless the bytes are a message of this format. */
export function read<F extends MLSMessage["wireformat"]>(bytes: Uint8Array, format: F) {
  try {
    const [message] = decodeMlsMessage(bytes, 0) ?? [];
    return message?.wireformat === format ? (message as Extract<MLSMessage, { wireformat: F }>) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The key epoch that an epoch of a group stands for; undefined if the group is not one of this channel (SPEC W-KEY-2).
 */
export function keyEpochOf(
  channel: string,
  { groupId, epoch }: { groupId: Uint8Array; epoch: bigint },
): number | undefined {
  if (groupId.length !== 24 || toHex(groupId.subarray(0, 16)) !== channel) return undefined;
  return new Reader(groupId.subarray(16)).uint(8) + Number(epoch);
}

const certificates = new WeakMap<Leaf, Certificate>();

/** The device at a leaf. */
export function deviceAt({ ratchetTree }: Group, index: number): Certificate | undefined {
  const node = ratchetTree[2 * index];
  if (node?.nodeType !== "leaf") return undefined;
  if (!certificates.has(node.leaf)) certificates.set(node.leaf, certificateOf(node.leaf));
  return certificates.get(node.leaf);
}

/** The device that has made a commit which this group has followed. */
export function authorOf(group: Group, commit: Uint8Array): Certificate | undefined {
  const { sender } = read(commit, "mls_public_message")!.publicMessage.content;
  return sender.senderType === "member" ? deviceAt(group, sender.leafIndex) : undefined;
}

/** The devices in a group, with their leaf indexes. */
export function leavesOf(group: Group | undefined): (Certificate & { index: number })[] {
  return Array.from({ length: ((group?.ratchetTree.length ?? 0) + 1) >> 1 }).flatMap((_, index) => {
    const device = deviceAt(group!, index);
    return device ? { ...device, index } : [];
  });
}

/**
 * The packages that repeat no key of the group or of an earlier one. `ts-mls` would add the others too, and no one
 * could join.
 */
export function distinct({ ratchetTree }: Group, { removed, added }: Plan): KeyPackage[] {
  const keysOf = (leaf: Leaf & { hpkePublicKey: Uint8Array }) =>
    [leaf.hpkePublicKey, leaf.signaturePublicKey].map(toHex);
  const used = new Set(
    ratchetTree.flatMap((node, at) => {
      if (!node || removed.includes(at / 2)) return [];
      return node.nodeType === "leaf" ? keysOf(node.leaf) : toHex(node.parent.hpkePublicKey);
    }),
  );
  return added.filter(({ leafNode }) => keysOf(leafNode).every((key) => !used.has(key) && used.add(key)));
}

const encoded = new WeakMap<object, Uint8Array>();

/** The part of a group that changes with every message, in one node. */
export function ratchetsOf({ secretTree }: Group): Uint8Array {
  const nodes = secretTree.map(
    (node) => encoded.get(node) ?? encoded.set(node, encode(secretTreeNodeEncoder)(node)).get(node)!,
  );
  return joined(varints(nodes.reduce((sum, { length }) => sum + length, 0)), ...nodes);
}

/** The part that changes with a commit. Earlier epochs need no keys: a channel has no message after its epoch's end. */
export const restOf = (group: Group): Uint8Array =>
  encodeGroupState({ ...group, secretTree: [], historicalReceiverData: new Map() });

/** Whether those who follow a commit get this group. A Welcome into another one would split the readers (SPEC W-KEY-6). */
export function leadsTo(commit: Uint8Array, { confirmationTag }: Group): boolean {
  const { auth } = read(commit, "mls_public_message")?.publicMessage ?? {};
  return auth?.contentType === "commit" && isSame(auth.confirmationTag, confirmationTag);
}

/** Whether a group has no extensions and repeats no key. `ts-mls` does not compare the keys that a commit brings. */
function isSound({ ratchetTree, groupContext }: Group): boolean {
  const keys = ratchetTree.flatMap((it) =>
    it ? toHex((it.nodeType === "leaf" ? it.leaf : it.parent).hpkePublicKey) : [],
  );
  return !groupContext.extensions.length && new Set(keys).size === keys.length;
}

export class Mls {
  readonly #config: ClientConfig;

  constructor(readonly suite: Suite) {
    this.#config = {
      keyRetentionConfig: {
        retainKeysForGenerations: 0,
        retainKeysForEpochs: 1,
        maximumForwardRatchetSteps: GENERATIONS_MAX,
      },
      lifetimeConfig: defaultLifetimeConfig,
      keyPackageEqualityConfig: defaultKeyPackageEqualityConfig,
      paddingConfig: { kind: "padUntilLength", padUntilLength: 0 }, // the envelope is padded
      authService: {
        validateCredential: (credential, signaturePublicKey) => isCertified(suite, { credential, signaturePublicKey }),
      },
    };
  }

  /** Undefined if the bytes are damaged. */
  load(rest: Uint8Array, ratchets: Uint8Array): Group | undefined {
    try {
      return {
        ...decodeGroupState(rest, 0)![0],
        secretTree: decodeSecretTree(ratchets, 0)![0],
        clientConfig: this.#config,
      };
    } catch {
      return undefined;
    }
  }

  async newPackage({ credential, signaturePublicKey: publicKey }: Leaf, signKey: Uint8Array): Promise<Package> {
    const { suite } = this;
    const { publicPackage: keyPackage, privatePackage: keys } = await generateKeyPackageWithKey(
      credential,
      { versions: ["mls10"], ciphersuites: [suite.name], extensions: [], proposals: [], credentials: ["basic"] },
      PACKAGE_LIFETIME,
      [],
      { signKey, publicKey },
      suite,
    );
    const reference = await makeKeyPackageRef(keyPackage, suite.hash);
    return { bytes: written({ wireformat: "mls_key_package", keyPackage }), reference, keys };
  }

  /** A group of one, for a reset. */
  found(channel: string, keyEpoch: number, { bytes, keys }: Package): Promise<Group> {
    const id = new Writer();
    id.put(fromHex(channel, 16));
    id.uint(8, keyEpoch);
    return createGroup(id.done(), read(bytes, "mls_key_package")!.keyPackage, keys, [], this.suite, this.#config);
  }

  /** Undefined if the Welcome is for none of these packages, or not valid. */
  async join<P extends Package>(
    bytes: Uint8Array,
    packages: readonly P[],
  ): Promise<[Group, P, signer: Certificate | undefined] | undefined> {
    const { welcome } = read(bytes, "mls_welcome") ?? {};
    const own = packages.find(({ reference }) =>
      welcome?.secrets.some(({ newMember }) => isSame(newMember, reference)),
    );
    if (!own) return undefined;
    const { keyPackage } = read(own.bytes, "mls_key_package")!;
    const joining = joinGroup(
      welcome!,
      keyPackage,
      own.keys,
      emptyPskIndex,
      this.suite,
      undefined,
      undefined,
      this.#config,
    );
    return joining.then(
      ({ signer, ...group }: Group & { signer?: number }) =>
        isSound(group) ? [group, own, deviceAt(group, signer!)] : undefined,
      () => undefined,
    );
  }

  async commit(
    state: Group,
    { removed, added }: Plan,
  ): Promise<{ next: Group; commit: Uint8Array; welcome: Uint8Array }> {
    // A leaf that others refuse, or to which no one can encrypt, would come back with every reset.
    const { hpke } = this.suite;
    const check = async ({ extensions, leafNode: leaf }: KeyPackage) => {
      const extras = [extensions, leaf.extensions, leaf.capabilities.extensions, leaf.capabilities.proposals];
      if (extras.some(({ length }) => length)) throw new Error("a key package has extensions");
      await hpke.seal(await hpke.importPublicKey(leaf.hpkePublicKey), NONE, NONE);
    };
    await Promise.all(added.map(check));
    const extraProposals = [
      ...removed.map((removed): Proposal => ({ proposalType: "remove", remove: { removed } })),
      ...added.map((keyPackage): Proposal => ({ proposalType: "add", add: { keyPackage } })),
    ];
    const options = { wireAsPublicMessage: true, ratchetTreeExtension: true, extraProposals };
    const { newState: next, commit, welcome } = await createCommit({ state, cipherSuite: this.suite }, options);
    return { next, commit: written(commit), welcome: welcome ? written({ wireformat: "mls_welcome", welcome }) : NONE };
  }

  /**
   * The group after the commit of another device. `removed` if it leaves this one out, and undefined if it is not
   * valid.
   */
  async follow(group: Group, bytes: Uint8Array): Promise<Group | "removed" | undefined> {
    const { publicMessage } = read(bytes, "mls_public_message") ?? {};
    const { content } = publicMessage ?? {};
    if (content?.contentType !== "commit" || content.sender.senderType !== "member") return undefined;
    const isPlain = content.commit.proposals.every(
      (it) => "proposal" in it && (it.proposal.proposalType === "add" || it.proposal.proposalType === "remove"),
    );
    if (!isPlain) return undefined;
    // `ts-mls` misses the removal if the same commit gives the leaf to another device.
    const removes = ({ proposal }: { proposal?: Proposal }) =>
      proposal?.proposalType === "remove" && proposal.remove.removed === group.privatePath.leafIndex;
    if (content.commit.proposals.some(removes as never)) return "removed";
    const { newState: next } = await processPublicMessage(group, publicMessage!, emptyPskIndex, this.suite).catch(
      () => ({ newState: undefined }),
    );
    const [before, after] = [group, next].map(
      (state) => state && deviceAt(state, (content.sender as { leafIndex: number }).leafIndex),
    );
    const isValid =
      next?.groupActiveState.kind === "active" &&
      isSound(next) &&
      before &&
      after &&
      isSameDevice(before, after) &&
      next.ratchetTree.length < 2 * TREE_WIDTH_MAX;
    return isValid ? { ...next, historicalReceiverData: new Map() } : undefined;
  }

  async encrypt(group: Group, key: Uint8Array, envelope: Uint8Array): Promise<[Group, Uint8Array]> {
    const { newState, privateMessage } = await createApplicationMessage(group, key, this.suite, envelope);
    return [newState, written({ wireformat: "mls_private_message", privateMessage })];
  }

  /** Undefined if it is not a valid message of this epoch. */
  async decrypt(
    group: Group,
    bytes: Uint8Array,
  ): Promise<{ next: Group; sender: Certificate; key: Uint8Array } | undefined> {
    const { privateMessage } = read(bytes, "mls_private_message") ?? {};
    const { keySchedule, secretTree, ratchetTree, groupContext } = group;
    try {
      const {
        tree,
        content: { content },
      } = await unprotectPrivateMessage(
        keySchedule.senderDataSecret,
        privateMessage!,
        secretTree,
        ratchetTree,
        groupContext,
        this.#config.keyRetentionConfig,
        this.suite,
      );
      if (content.contentType !== "application" || content.sender.senderType !== "member") return undefined;
      if (tree[2 * content.sender.leafIndex]!.application.generation > GENERATIONS_MAX) return undefined;
      const sender = deviceAt(group, content.sender.leafIndex)!;
      return { next: { ...group, secretTree: tree }, sender, key: content.applicationData };
    } catch {
      return undefined;
    }
  }
}
