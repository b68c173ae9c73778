/**
 * The key ranges of this node and their trees. They follow the ring.
 *
 * Two nodes with different rings divide the keys into different ranges. They would find a difference in every range
 * with a key that only one of them counts. So each comparison names its ring, and a node with another ring declines it.
 */
import { asKey, type Key, type NodeId } from "../../../../ids.ts";
import { MerkleForest, type KeyPosition } from "../../merkle/forest.ts";
import { emptyHash, hashOfHashes, rootOver } from "../../merkle/tree.ts";
import { placesOf } from "../../ring/zones.ts";
import type { PartOptions } from "../part.ts";

/** Any key will do, because the topology is the same for all keys. */
const someKey = asKey("");

export class KeyRanges {
  readonly forest: MerkleForest;
  readonly #options: PartOptions;
  /**
   * The counting nodes, in the order in which a walk of the ring meets them. The list object stays the same until the
   * ring changes.
   */
  #walk: readonly NodeId[];
  #nodes: readonly NodeId[];
  /** The same nodes, each with its zone if it has one. */
  #places: readonly string[];
  #fingerprint: string | null = null;
  /** The name of the range for each list of owners; null when this node is not an owner. */
  #names = new WeakMap<readonly NodeId[], { readonly range: string | null }>();

  /** `strayed` is called for each key that this node holds but does not own. */
  constructor(options: PartOptions, strayed: (key: Key) => void) {
    const { store } = options;
    this.#options = options;
    this.#walk = this.#presentWalk();
    this.#nodes = this.#walk.toSorted();
    this.#places = this.#placesOf(this.#nodes);
    this.forest = new MerkleForest({ keys: store.all, place: (key) => this.#place(key), strayed });
    store.watch((key) => this.forest.changed(key));
  }

  /** The nodes that own keys, sorted. A joining node is not included yet. */
  get nodes(): readonly NodeId[] {
    return this.#nodes;
  }

  /** False when the ring has changed and `followRing` was not called yet. */
  get isOnRing(): boolean {
    return this.#presentWalk() === this.#walk;
  }

  /** Returns true when the ring has changed since the last call. Then every key must be placed again. */
  followRing(): boolean {
    if (this.isOnRing) return false;
    this.#walk = this.#presentWalk();
    const nodes = this.#walk.toSorted();
    const places = this.#placesOf(nodes);
    if (places.join() === this.#places.join()) return false;
    this.#places = places;
    this.#nodes = nodes;
    this.#fingerprint = null;
    this.#names = new WeakMap();
    this.forest.rebuild();
    return true;
  }

  /** A fingerprint that is equal on nodes with the same placement of keys. */
  get fingerprint(): string {
    const { config, view } = this.#options;
    return (this.#fingerprint ??= hashOfHashes([
      `${config.n}`,
      `${view.ring.virtualNodes}`,
      ...this.#places,
    ]));
  }

  /** The ranges that have keys here and that `peer` owns too, sorted. */
  sharedWith(peer: NodeId): string[] {
    return this.forest.ranges.filter((range) => range.split(separator).includes(peer));
  }

  root(range: string): string {
    return this.hash(range, "");
  }

  hash(range: string, prefix: string): string {
    return this.forest.tree(range)?.hash(prefix) ?? emptyHash;
  }

  isLeaf(range: string, prefix: string): boolean {
    return this.forest.tree(range)?.isLeaf(prefix) ?? true;
  }

  /**
   * One hash over several ranges. Ranges without keys are left out, so that it is equal when one side does not know a
   * range.
   */
  rootOver(ranges: readonly string[]): string {
    return rootOver(ranges, (range) => this.root(range));
  }

  #placesOf(nodes: readonly NodeId[]): readonly string[] {
    return placesOf(nodes, this.#options.view.ring.zones);
  }

  #presentWalk(): readonly NodeId[] {
    const { view } = this.#options;
    return view.placement(someKey, view.ring.nodes.length).owners;
  }

  #place(key: Key): KeyPosition {
    const { view, config, node } = this.#options;
    const { owners } = view.placement(key, config.n);
    let name = this.#names.get(owners);
    if (!name) {
      name = { range: owners.includes(node) ? owners.toSorted().join(separator) : null };
      this.#names.set(owners, name);
    }
    return { position: view.ring.position(key), range: name.range };
  }
}

/** Separates the owners in the name of a range. No node id contains it. */
const separator = ",";
