/**
 * A Merkle tree over the keys of one range. Two nodes that hold the same data have the same root. If the roots differ,
 * comparing hashes from the root down leads to the differing keys without looking at the others.
 *
 * The tree is canonical: its shape and hashes depend only on the set of (position, digest). Some trees give two nodes
 * with equal data different roots, because their buckets only ever grow, or because the last bucket is skipped; then
 * the nodes repair for ever (riak_core #828). This one is a trie over the 32 bits of a key's position, with four bits
 * per level. A node is a leaf when it has at most `leafMax` keys, or when no bits are left. So a removal merges what an
 * insertion had split.
 *
 * Hashes are computed when they are needed, or some at a time in advance. A change only drops the hashes on its path:
 * one per level, and the number of levels grows with the logarithm of the number of keys.
 *
 * Source: Merkle 1988, "A Digital Signature Based on a Conventional Encryption Function"; DeCandia et al. 2007,
 * "Dynamo", §4.7; leaves and inner nodes are told apart in the hash as in RFC 6962, §2.1.
 */
import type { Key } from "../../../ids.ts";
import { sha256Hex } from "../../../text/sha256.ts";
import { type Digest, digestBytes } from "./digest.ts";
import { type Entries, type Entry, entryBytes } from "./entries.ts";

/** Number of keys that a leaf may have. */
export const leafMax = 32;
export const fanout = 16;
/** Number of levels below the root; after that a position has no more digits. */
export const depthMax = 8;

/** The hash of an empty set of keys. */
export const emptyHash = "";

interface Leaf {
  entries: Entry[];
  hash: string | null;
}

interface Inner {
  count: number;
  /** Null where there is no key. */
  readonly children: (Node | null)[];
  hash: string | null;
}

type Node = Leaf | Inner;

/** Room for a leaf: a zero byte, which tells it from an inner node, and its entries. */
const bufferFor = (keys: number) => new DataView(new ArrayBuffer(1 + keys * entryBytes));
/** All leaves of the usual size are encoded here, because a new buffer costs more than its hash. */
const leafBuffer = bufferFor(leafMax);

const leafOf = (entries: Entry[]): Leaf => ({ entries, hash: null });
const isLeaf = (node: Node): node is Leaf => "entries" in node;
const countOf = (node: Node) => (isLeaf(node) ? node.entries.length : node.count);
/** The digit of a position that chooses the child of a node at this depth. */
const digitAt = (position: number, depth: number) => (position >>> (28 - 4 * depth)) & 15;

export class MerkleTree {
  readonly #entries: Entries;
  #root: Node = leafOf([]);
  #size = 0;
  #hashed = 0;

  /** A node uses one table for the trees of all its ranges. */
  constructor(entries: Entries) {
    this.#entries = entries;
  }

  get count(): number {
    return countOf(this.#root);
  }

  /** The sizes of all keys together, in bytes. */
  get size(): number {
    return this.#size;
  }

  /** Number of hashes computed so far. */
  get hashed(): number {
    return this.#hashed;
  }

  set(key: Key, position: number, digest: Digest): void {
    const known = this.#find(key, position);
    this.#size += digest.size;
    if (known === undefined) {
      this.#root = this.#insert(this.#root, 0, this.#entries.add(key, position, digest));
      return;
    }
    this.#size -= this.#entries.size(known);
    this.#entries.update(known, digest);
    this.#forgetHashes(position);
  }

  /** No effect when the key is not in the tree. */
  delete(key: Key, position: number): void {
    const known = this.#find(key, position);
    if (known === undefined) return;
    this.#size -= this.#entries.size(known);
    this.#root = this.#remove(this.#root, 0, known) ?? leafOf([]);
    this.#entries.remove(known);
  }

  /** Returns false also when the key is not in the tree. */
  holds(key: Key, position: number, digest: Digest): boolean {
    const known = this.#find(key, position);
    return known !== undefined && this.#entries.hasDigest(known, digest);
  }

  /** Undefined when the key is not in the tree. */
  digest(key: Key, position: number): string | undefined {
    const known = this.#find(key, position);
    return known === undefined ? undefined : this.#entries.digest(known);
  }

  /**
   * The hash over all keys whose position begins with `prefix` (hexadecimal digits), as hex. For a place below a leaf,
   * it is the hash that these keys would have in a tree of their own. So two trees can be compared even if only one of
   * them has such a node.
   */
  hash(prefix: string): string {
    return this.#hashOf(this.#at(prefix));
  }

  /**
   * Computes up to `max` missing hashes, from the leaves up. Returns the number computed; if it is less than `max`, all
   * are known.
   */
  hashSome(max: number): number {
    const before = this.#hashed;
    this.#hashUnder(this.#root, before + max);
    return this.#hashed - before;
  }

  /** Returns true when a comparison must continue with single keys, because the tree has no smaller nodes here. */
  isLeaf(prefix: string): boolean {
    return isLeaf(this.#at(prefix));
  }

  countUnder(prefix: string): number {
    return countOf(this.#at(prefix));
  }

  /** All keys whose position begins with `prefix`, with their digests as hex, in the order of their positions. */
  keysUnder(prefix: string): [Key, string][] {
    const sorted = entriesUnder(this.#at(prefix)).toSorted((a, b) => this.#entries.compare(a, b));
    return sorted.map((entry) => [this.#entries.key(entry), this.#entries.digest(entry)]);
  }

  /** The node at a prefix. Where the tree has none, a leaf with the keys that belong there. */
  #at(prefix: string): Node {
    let node: Node | null = this.#root;
    for (let depth = 0; depth < prefix.length && node; depth++) {
      if (isLeaf(node)) {
        const shift = 32 - 4 * prefix.length;
        const wanted = Number.parseInt(prefix, 16);
        return leafOf(node.entries.filter((entry) => this.#entries.position(entry) >>> shift === wanted));
      }
      node = node.children[Number.parseInt(prefix[depth]!, 16)]!;
    }
    return node ?? leafOf([]);
  }

  #find(key: Key, position: number): Entry | undefined {
    let node: Node | null = this.#root;
    for (let depth = 0; node && !isLeaf(node); depth++) node = node.children[digitAt(position, depth)]!;
    if (!node) return undefined;
    for (const entry of node.entries) {
      if (this.#entries.position(entry) === position && this.#entries.key(entry) === key) return entry;
    }
    return undefined;
  }

  #forgetHashes(position: number): void {
    let node: Node | null = this.#root;
    for (let depth = 0; node; depth++) {
      node.hash = null;
      node = isLeaf(node) ? null : node.children[digitAt(position, depth)]!;
    }
  }

  /** Returns the node that stands in this place afterwards. */
  #insert(node: Node | null, depth: number, entry: Entry): Node {
    if (!node) return leafOf([entry]);
    node.hash = null;
    if (isLeaf(node)) {
      node.entries.push(entry);
      return node.entries.length <= leafMax || depth === depthMax ? node : this.#split(node, depth);
    }
    node.count += 1;
    const digit = digitAt(this.#entries.position(entry), depth);
    node.children[digit] = this.#insert(node.children[digit]!, depth + 1, entry);
    return node;
  }

  #split({ entries }: Leaf, depth: number): Inner {
    const children: (Node | null)[] = Array.from({ length: fanout }, () => null);
    for (const entry of entries) {
      const digit = digitAt(this.#entries.position(entry), depth);
      children[digit] = this.#insert(children[digit]!, depth + 1, entry);
    }
    return { count: entries.length, children, hash: null };
  }

  /** Returns the node that stands in this place afterwards; null when nothing is left. */
  #remove(node: Node, depth: number, entry: Entry): Node | null {
    node.hash = null;
    if (isLeaf(node)) {
      node.entries = node.entries.filter((other) => other !== entry);
      return node.entries.length === 0 ? null : node;
    }
    node.count -= 1;
    const digit = digitAt(this.#entries.position(entry), depth);
    node.children[digit] = this.#remove(node.children[digit]!, depth + 1, entry);
    return node.count > leafMax ? node : { entries: entriesUnder(node), hash: null };
  }

  #hashUnder(node: Node, latest: number): void {
    if (node.hash !== null || this.#hashed >= latest) return;
    if (!isLeaf(node)) for (const child of node.children) if (child) this.#hashUnder(child, latest);
    if (this.#hashed < latest) this.#hashOf(node);
  }

  #hashOf(node: Node): string {
    return (node.hash ??= isLeaf(node) ? this.#hashLeaf(node) : this.#hashInner(node));
  }

  #hashLeaf(leaf: Leaf): string {
    const { length } = leaf.entries;
    if (length === 0) return emptyHash;
    leaf.entries.sort((a, b) => this.#entries.compare(a, b));
    const view = length <= leafMax ? leafBuffer : bufferFor(length);
    let offset = 1;
    for (const entry of leaf.entries) offset = this.#entries.write(entry, view, offset);
    this.#hashed += 1;
    return shortHash(new Uint8Array(view.buffer, 0, offset));
  }

  #hashInner({ children }: Inner): string {
    const hashes = children.map((child) => (child ? this.#hashOf(child) : emptyHash));
    this.#hashed += 1;
    return hashOfHashes(hashes);
  }
}

/** Also over the roots of several trees. */
export const hashOfHashes = (hashes: readonly string[]) => shortHash(`\u0001${hashes.join()}`);

/** One hash over several ranges, which must be sorted. */
export const rootOver = (ranges: readonly string[], rootOf: (range: string) => string): string =>
  ranges.length === 0 ? emptyHash : hashOfHashes(ranges.flatMap((range) => [range, rootOf(range)]));

const shortHash = (data: string | Uint8Array) => sha256Hex(data).slice(0, 2 * digestBytes);

function entriesUnder(node: Node): Entry[] {
  if (isLeaf(node)) return node.entries;
  return node.children.flatMap((child) => (child ? entriesUnder(child) : []));
}
