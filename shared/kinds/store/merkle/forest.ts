/**
 * The Merkle trees of one node, one for each range of keys. Only this module changes them.
 *
 * A range is the set of keys with the same owners. So two nodes own each range that they share completely, and may
 * compare its roots. A key that this node does not own belongs to no tree.
 *
 * Trees that are stored beside the data drift away from it, and then the same keys are repaired for ever (riak_kv
 * #473). Here, a change of a key is noted in the same step, and a tree is not read before all noted changes have been
 * applied. The trees follow from the keys and the ring, and are not stored: after a restart, and after the ring has
 * moved, they are computed again, a slice at a time. `verify` compares them with the data.
 *
 * Noting a change costs one insertion into a set. Digests and hashes are expensive. They are computed when somebody
 * wants to compare, once for each key however often it was written, and a slice at a time: those of a million keys take
 * seconds.
 */
import type { KeyState } from "../../../clock/dotted.ts";
import type { Key } from "../../../ids.ts";
import { digestOf } from "./digest.ts";
import { Entries } from "./entries.ts";
import { MerkleTree } from "./tree.ts";

/** The position of a key: 32 bits of its hash, and its range, which is null when this node does not own the key. */
export interface KeyPosition {
  readonly position: number;
  readonly range: string | null;
}

export interface ForestOptions {
  /** Every key that this node holds. */
  readonly keys: ReadonlyMap<Key, KeyState>;
  /** Must give the same answer for a key until `rebuild` is called. */
  place(key: Key): KeyPosition;
  /** Called for a key that changed, or was checked again, and belongs to no range although this node holds it. */
  strayed(key: Key): void;
}

/** Number of digests and hashes computed in one slice; `sliceBytes` limits the size of the encoded keys. */
const sliceHashes = 500;
const sliceBytes = 1024 * 1024;

export class MerkleForest {
  readonly #options: ForestOptions;
  #entries = new Entries();
  #trees = new Map<string, MerkleTree>();
  /** Keys that have changed since they were last applied. */
  readonly #changed = new Set<Key>();
  /** Keys that have not been applied since the last rebuild. */
  #unread: Iterator<Key> | null;
  /** Whether all hashes of all trees are known. */
  #isHashed = false;
  /** Whether they were all known at some time since the last rebuild. */
  #isBuilt = false;
  /** Where the verification continues. */
  #toVerify: Iterator<Key> | null = null;

  constructor(options: ForestOptions) {
    this.#options = options;
    this.#unread = options.keys.keys();
  }

  /** Notes that the state of this key has changed. Cheap, because it is called with every write. */
  changed(key: Key): void {
    this.#changed.add(key);
  }

  /** Number of changes that were not applied yet. */
  get backlog(): number {
    return this.#changed.size;
  }

  /** Whether the trees match the data exactly. */
  get isUpToDate(): boolean {
    return this.#isHashed && this.#changed.size === 0;
  }

  /** True from a rebuild until the trees have matched the data exactly for the first time. */
  get isBuilding(): boolean {
    return !this.#isBuilt;
  }

  /** Computes the places of all keys again. */
  rebuild(): void {
    this.#entries = new Entries();
    this.#trees = new Map();
    this.#changed.clear();
    this.#unread = this.#options.keys.keys();
    this.#isHashed = false;
    this.#isBuilt = false;
    this.#toVerify = null;
  }

  /** Applies a slice of the changes. */
  takeIn(): void {
    let bytes = 0;
    let left = sliceHashes;
    for (const key of this.#changed) {
      if (left <= 0 || bytes >= sliceBytes) return;
      this.#changed.delete(key);
      bytes += this.#takeIn(key);
      left -= 1;
    }
    while (this.#unread && left > 0 && bytes < sliceBytes) {
      const { done, value: key } = this.#unread.next();
      if (done) this.#unread = null;
      else bytes += this.#takeIn(key);
      left -= 1;
    }
    if (this.#unread === null) this.#hashSome(left);
  }

  #hashSome(max: number): void {
    let left = max;
    for (const tree of this.#trees.values()) {
      if (left <= 0) return;
      left -= tree.hashSome(left);
    }
    if (left <= 0) return;
    this.#isHashed = true;
    this.#isBuilt = true;
  }

  /** The names of the ranges that hold keys, sorted. */
  get ranges(): string[] {
    return [...this.#trees.keys()].sort();
  }

  /** Undefined where this node holds no key. */
  tree(range: string): MerkleTree | undefined {
    return this.#trees.get(range);
  }

  /** The digest of a key as its tree has it; undefined when no tree has it. */
  digest(key: Key): string | undefined {
    const { range, position } = this.#options.place(key);
    return range === null ? undefined : this.tree(range)?.digest(key, position);
  }

  /** Compares the next `keysMax` keys with the trees. Returns those that do not match. */
  verify(keysMax: number): Key[] {
    const wrong: Key[] = [];
    this.#toVerify ??= this.#options.keys.keys();
    for (let seen = 0; seen < keysMax; seen++) {
      const { done, value: key } = this.#toVerify.next();
      if (done) {
        this.#toVerify = null;
        break;
      }
      if (!this.#fits(key)) wrong.push(key);
    }
    return wrong;
  }

  #fits(key: Key): boolean {
    const { range, position } = this.#options.place(key);
    if (range === null || this.#changed.has(key)) return true;
    const digest = digestOf(key, this.#options.keys.get(key)!);
    return this.tree(range)?.holds(key, position, digest) ?? false;
  }

  /** Returns the bytes hashed. */
  #takeIn(key: Key): number {
    this.#isHashed = false;
    const state = this.#options.keys.get(key);
    const { range, position } = this.#options.place(key);
    if (range === null) {
      if (state) this.#options.strayed(key);
      return 0;
    }
    const tree = this.tree(range);
    if (!state) {
      tree?.delete(key, position);
      if (tree?.count === 0) this.#trees.delete(range);
      return 0;
    }
    const digest = digestOf(key, state);
    (tree ?? this.#plant(range)).set(key, position, digest);
    return digest.size;
  }

  #plant(range: string): MerkleTree {
    const tree = new MerkleTree(this.#entries);
    this.#trees.set(range, tree);
    return tree;
  }
}
