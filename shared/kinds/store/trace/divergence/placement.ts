/** The placement of keys at a moment of a session: their owners, and their places in the Merkle trees. */
import type { Key, NodeId } from "../../../../ids.ts";
import type { Ring } from "../../ring/ring.ts";
import { naturalOrder } from "../../../../trace/event-log.ts";
import { type Members, ringIn } from "../owners.ts";

/** Two replicas. */
export type Pair = readonly [NodeId, NodeId];

/** The keys with the same owners. Each range has its own tree. */
export interface Range {
  /** As the nodes name it in their messages. */
  readonly name: string;
  /** In natural order. */
  readonly owners: readonly NodeId[];
  /** Every two of them. The same two nodes are the same object in all ranges. */
  readonly pairs: readonly Pair[];
}

export interface LeafPosition {
  readonly key: Key;
  readonly range: Range;
  /** The way down the tree of the range: one hexadecimal digit for each level. */
  readonly digits: string;
}

export const pairOf = (a: NodeId, b: NodeId): Pair => (naturalOrder(a, b) < 0 ? [a, b] : [b, a]);
export const isSamePair = (a: Pair, b: Pair | null): boolean =>
  b !== null && a.includes(b[0]) && a.includes(b[1]);
export const isOwnedBy = ({ owners }: Range, [a, b]: Pair): boolean =>
  owners.includes(a) && owners.includes(b);

export class Placement {
  /** In natural order. */
  readonly nodes: readonly NodeId[];
  /** The pairs that own a range together, in natural order. */
  readonly pairs: readonly Pair[];
  readonly #ring: Ring;
  readonly #n: number;
  readonly #ranges = new Map<string, Range>();
  readonly #places = new Map<Key, LeafPosition>();

  constructor(ring: Ring, n: number) {
    this.#ring = ring;
    this.#n = n;
    this.nodes = ring.nodes.toSorted(naturalOrder);
    const lists = new Set(ring.points.map(({ position }) => ring.ownersAt(position, n)));
    const all = pairsAmong(this.nodes);
    const byName = new Map(all.map((pair) => [pair.join(), pair]));
    for (const name of new Set([...lists].map(nameOf).sort())) {
      const owners = (name.split(",") as NodeId[]).sort(naturalOrder);
      const pairs = pairsAmong(owners).map((pair) => byName.get(pair.join())!);
      this.#ranges.set(name, { name, owners, pairs });
    }
    const sharing = new Set([...this.#ranges.values()].flatMap(({ pairs }) => pairs));
    this.pairs = all.filter((pair) => sharing.has(pair));
  }

  /** The ring must have a node. */
  of(key: Key): LeafPosition {
    let place = this.#places.get(key);
    if (place === undefined) {
      const position = this.#ring.position(key);
      const range = this.#ranges.get(nameOf(this.#ring.ownersAt(position, this.#n)))!;
      this.#places.set(key, (place = { key, range, digits: position.toString(16).padStart(8, "0") }));
    }
    return place;
  }

  /** The ranges that both nodes own, with keys or without, in the order in which nodes compare them. */
  sharedBy(pair: Pair): Range[] {
    return [...this.#ranges.values()].filter((range) => isOwnedBy(range, pair));
  }
}

const pairsAmong = (nodes: readonly NodeId[]) =>
  nodes.flatMap((a, index) => nodes.slice(index + 1).map((b): Pair => [a, b]));
const nameOf = (owners: readonly NodeId[]) => owners.toSorted().join(",");

const placements = new WeakMap<Ring, Map<number, Placement>>();

/** Null for a session without a ring, such as an imported log. The same object as long as the ring is the same. */
export function placementIn(model: Members): Placement | null {
  const { replication } = model;
  if (replication === null || replication.virtualNodes < 1) return null;
  const ring = ringIn(model);
  return ring.nodes.length === 0 ? null : placementOn(ring, replication.n);
}

/** The ring must have a node. */
export function placementOn(ring: Ring, n: number): Placement {
  const known = placements.get(ring) ?? new Map<number, Placement>();
  placements.set(ring, known);
  if (!known.has(n)) known.set(n, new Placement(ring, Math.max(1, n)));
  return known.get(n)!;
}

/** Tells whether a node owns a key, quickly enough for each frame. Without a ring, each node does that has not left. */
export function ownershipIn(model: Members): (node: NodeId, key: Key) => boolean {
  const { n = 0, virtualNodes = 0 } = model.replication ?? {};
  let placement: Placement | null = null;
  return (node, key) => {
    if (model.nodes.get(node)?.status === "stopped") return false;
    if (virtualNodes === 0 || n === 0) return true;
    placement ??= placementIn(model);
    return placement?.of(key).range.owners.includes(node) ?? false;
  };
}
