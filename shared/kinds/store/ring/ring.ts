/**
 * Consistent hashing: decides which nodes own a key. Every node that knows the same members gets the same result.
 *
 * With `hash mod n`, nearly every key moves when a node joins: when a fifth node joins four others, four fifths of the
 * keys do. On a ring each node owns the arcs that end at its points. So a new node takes over its arcs, and nothing
 * else moves: one fifth of the keys, all to the new node. With one point per node the arcs would have very different
 * lengths. Many points (virtual nodes) even them out, and spread the load of a lost node over all others.
 *
 * Guarantees: the owners of a key are distinct nodes; a node that joins again has its points only once; the ring
 * depends only on the set of nodes, not on the order in which they joined; equal positions are ordered by node.
 *
 * With zones, the owners of a key are spread over them (./zones). The same nodes in other zones are another ring, so
 * whatever stores or compares rings must include `zones`, as `name` does.
 *
 * Source: Karger et al. 1997, "Consistent Hashing and Random Trees", §4; DeCandia et al. 2007, "Dynamo", §4.2 and 4.3.
 */
import type { Key, NodeId } from "../../../ids.ts";
import { none } from "../../../lists.ts";
import { Cache } from "../../../memoise.ts";
import { sha256Hex } from "../../../text/sha256.ts";
import { placesOf, spreadOverZones, type Zones, zonesAmong } from "./zones.ts";

/** Positions on the ring: 0 to ringSize - 1. */
export const ringSize = 2 ** 32;
const defaultVirtualNodes = 150;
export const virtualNodesMax = 10_000;

export interface RingPoint {
  readonly position: number;
  readonly node: NodeId;
}

/** The first four bytes of the SHA-256 of `text`, big endian. */
export function ringPosition(text: string): number {
  return Number.parseInt(sha256Hex(text).slice(0, 8), 16);
}

/** The owner of a position without a ring: the hash modulo the number of nodes. */
export const moduloOwner = (position: number, nodes: readonly NodeId[]): NodeId | undefined =>
  nodes[position % nodes.length];

/** Positions of keys, so that a busy key is hashed once. */
const keyPositions = new Cache<number>(10_000);
/** Positions of the virtual nodes of each node: a cluster in one process hashes them once, and not once per member. */
const nodePositions = new Cache<Float64Array>(2_000);
/** Members that know the same nodes share one ring. */
const rings = new Cache<Ring>(200);

const positionsOf = (node: NodeId, virtualNodes: number) =>
  nodePositions.of(`${virtualNodes} ${node}`, () =>
    Float64Array.from({ length: virtualNodes }, (_, i) => ringPosition(`${node}#${i}`)),
  );

const nameOf = (nodes: readonly NodeId[], zones: Zones | undefined): string =>
  placesOf(nodes, zones).join(" ");

/** Immutable: when a node joins or leaves, there is a new ring. Its points are computed when they are first needed. */
export class Ring {
  readonly virtualNodes: number;
  /** Sorted by name. */
  readonly nodes: readonly NodeId[];
  /** Undefined when no node has a zone. */
  readonly zones: Zones | undefined;
  /** The nodes and their zones with spaces between them, as messages name a ring. */
  readonly name: string;
  #points: readonly RingPoint[] | null = null;
  /** Lists of owners found so far: by number of owners, then by the point at which the walk begins. */
  readonly #walks = new Map<number, (readonly NodeId[] | undefined)[]>();
  /** Each of these lists once, by its nodes: hundreds of walks give the same few lists. */
  readonly #lists = new Map<string, readonly NodeId[]>();

  private constructor(nodes: readonly NodeId[], virtualNodes: number, zones: Zones | undefined) {
    this.nodes = nodes;
    this.zones = zones;
    this.name = nameOf(nodes, zones);
    this.virtualNodes = virtualNodes;
  }

  /** `zones` may also name other nodes. */
  static of(nodes: readonly NodeId[], virtualNodes = defaultVirtualNodes, zones?: Zones): Ring {
    if (!Number.isInteger(virtualNodes) || virtualNodes < 1) {
      throw new RangeError(`a node needs at least one virtual node, not ${virtualNodes}`);
    }
    const isSorted = nodes.every((node, index) => index === 0 || nodes[index - 1]! < node);
    const sorted = isSorted ? nodes : [...new Set(nodes)].sort();
    const own = zonesAmong(sorted, zones);
    return rings.of(`${virtualNodes} ${nameOf(sorted, own)}`, () => new Ring([...sorted], virtualNodes, own));
  }

  /** This ring plus one node. A node that is already on it is not added again. */
  with(node: NodeId, zone?: string): Ring {
    if (this.nodes.includes(node)) return this;
    const zones = zone === undefined ? this.zones : { ...this.zones, [node]: zone };
    return Ring.of([...this.nodes, node], this.virtualNodes, zones);
  }

  without(node: NodeId): Ring {
    if (!this.nodes.includes(node)) return this;
    return Ring.of(
      this.nodes.filter((other) => other !== node),
      this.virtualNodes,
      this.zones,
    );
  }

  /** All virtual nodes, clockwise; of equal positions, by name of the node. */
  get points(): readonly RingPoint[] {
    return (this.#points ??= this.#place());
  }

  /** The position of a key. */
  position(key: Key): number {
    return keyPositions.of(key, () => ringPosition(key));
  }

  /**
   * The preference list of a key: the first `n` distinct nodes met walking clockwise from its position, spread over the
   * zones; fewer when the ring has fewer. The same array for the same list: two lookups and a binary search.
   */
  owners(key: Key, n: number): readonly NodeId[] {
    return this.ownersAt(this.position(key), n);
  }

  /** The preference list of all keys that lie at `position`. */
  ownersAt(position: number, n: number): readonly NodeId[] {
    const wanted = Math.min(n, this.nodes.length);
    if (wanted === 0) return none;
    const start = this.#firstPointAt(position);
    let walks = this.#walks.get(wanted);
    if (!walks) this.#walks.set(wanted, (walks = []));
    return (walks[start] ??= this.#walk(start, wanted));
  }

  /** The share of all positions, from 0 to 1, whose first owner is `node`. */
  share(node: NodeId): number {
    const { points } = this;
    if (this.nodes.length <= 1) return this.nodes.includes(node) ? 1 : 0;
    let owned = 0;
    for (const [index, point] of points.entries()) {
      if (point.node !== node) continue;
      const before = points.at(index - 1)!.position;
      owned += (point.position - before + ringSize) % ringSize;
    }
    return owned / ringSize;
  }

  /** Position and index of the node are packed into one number, because plain numbers are sorted fastest. */
  #place(): RingPoint[] {
    const { nodes, virtualNodes } = this;
    const packed = new Float64Array(nodes.length * virtualNodes);
    for (const [index, node] of nodes.entries()) {
      const positions = positionsOf(node, virtualNodes);
      for (let i = 0; i < virtualNodes; i++) {
        packed[index * virtualNodes + i] = positions[i]! * nodes.length + index;
      }
    }
    return Array.from(packed.sort(), (point) => ({
      position: Math.floor(point / nodes.length),
      node: nodes[point % nodes.length]!,
    }));
  }

  /** Index of the first point at or after `position`, the first of all when there is none. */
  #firstPointAt(position: number): number {
    const { points } = this;
    let low = 0;
    let high = points.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (points[middle]!.position < position) low = middle + 1;
      else high = middle;
    }
    return low === points.length ? 0 : low;
  }

  #walk(start: number, wanted: number): readonly NodeId[] {
    const { points, nodes, zones } = this;
    const nodeAt = (step: number): NodeId => points[(start + step) % points.length]!.node;
    const found = zones === undefined ? [] : spreadOverZones(nodes, zones, wanted, nodeAt);
    for (let step = 0; found.length < wanted; step++) {
      const node = nodeAt(step);
      if (!found.includes(node)) found.push(node);
    }
    const name = found.join(" ");
    if (!this.#lists.has(name)) this.#lists.set(name, found);
    return this.#lists.get(name)!;
  }
}
