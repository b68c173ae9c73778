/** Geometry of the hash ring: positions on the circle and the arcs that nodes own. */

import { type Ring, ringSize } from "./ring.ts";

/** A virtual node and its position. */
interface RingPoint {
  readonly position: number;
  readonly node: string;
}

/**
 * A range of one node, as shares of a full turn clockwise from the top. `from` is negative for the arc over the top.
 */
export interface Arc {
  readonly node: string;
  readonly from: number;
  readonly to: number;
}

export const turnOf = (position: number): number => position / ringSize;

/**
 * The ring as arcs in clockwise order. A virtual node owns the range from the one before it (exclusive) to itself.
 * Neighbouring ranges of one node are one arc. `points` must be sorted by position.
 */
export function arcsOf(points: readonly RingPoint[]): Arc[] {
  const first = points[0];
  const last = points.at(-1);
  if (first === undefined || last === undefined) return [];
  if (points.every((point) => point.node === first.node)) return [{ node: first.node, from: 0, to: 1 }];
  const arcs: Arc[] = [];
  let start = turnOf(last.position) - 1;
  for (const point of points) {
    const end = turnOf(point.position);
    const open = arcs.at(-1);
    if (open !== undefined && open.node === point.node) arcs[arcs.length - 1] = { ...open, to: end };
    else arcs.push({ node: point.node, from: start, to: end });
    start = end;
  }
  const tail = arcs.at(-1)!;
  if (tail.node !== arcs[0]!.node) return arcs;
  const [head, ...rest] = arcs;
  return [{ ...head!, from: tail.from - 1 }, ...rest.slice(0, -1)];
}

/** A range that has another first owner on the second ring. */
export interface Move extends Arc {
  /** The new owner. `node` is the old one. */
  readonly receiver: string;
}

/** The ranges that change their owner between two rings. The points of both must be sorted by position. */
export function movesBetween(before: readonly RingPoint[], after: readonly RingPoint[]): Move[] {
  if (before.length === 0 || after.length === 0) return [];
  const ends = [...new Set([...before, ...after].map((point) => point.position))].sort((a, b) => a - b);
  const moves: Move[] = [];
  let [i, j] = [0, 0];
  let start = turnOf(ends.at(-1)!) - 1;
  for (const position of ends) {
    while (i < before.length && before[i]!.position < position) i++;
    while (j < after.length && after[j]!.position < position) j++;
    const node = before[i % before.length]!.node;
    const receiver = after[j % after.length]!.node;
    const end = turnOf(position);
    const open = moves.at(-1);
    if (node !== receiver) {
      if (open !== undefined && open.to === start && open.node === node && open.receiver === receiver)
        moves[moves.length - 1] = { ...open, to: end };
      else moves.push({ node, receiver, from: start, to: end });
    }
    start = end;
  }
  return moves;
}

/**
 * Arcs that cover the ring, redrawn on `count` equal cells, because arcs thinner than a pixel blend into grey. Each
 * cell goes to an arc in it, of the kind that has had the least of its due so far. So every kind keeps its share.
 */
export function coarse<Kind extends Arc>(
  arcs: readonly Kind[],
  count: number,
  kindOf: (arc: Kind) => string,
): Kind[] {
  const inCell = Array.from({ length: count }, (): { arc: Kind; length: number }[] => []);
  for (const arc of arcs) {
    for (let cell = Math.floor(arc.from * count); cell < arc.to * count; cell++) {
      const length = Math.min(arc.to * count, cell + 1) - Math.max(arc.from * count, cell);
      inCell[(cell + count) % count]!.push({ arc, length });
    }
  }
  const due = new Map<string, number>();
  const dueOf = (arc: Kind) => due.get(kindOf(arc)) ?? 0;
  return inCell.flatMap((parts, cell) => {
    for (const { arc, length } of parts) due.set(kindOf(arc), dueOf(arc) + length);
    const [chosen] = parts.map(({ arc }) => arc).sort((a, b) => dueOf(b) - dueOf(a));
    if (chosen === undefined) return [];
    due.set(kindOf(chosen), dueOf(chosen) - 1);
    return [{ ...chosen, from: cell / count, to: (cell + 1) / count }];
  });
}

/** A virtual node on the clockwise walk from a key. */
export interface WalkStep {
  readonly position: number;
  readonly node: string;
  /** A place is passed over when its node was met before, or has nothing to do with the key. */
  readonly role: "owner" | "stand-in" | "passed";
  /** At the first virtual node of a node that is skipped because its zone has its share: the `owners` in that zone. */
  readonly skipped?: { readonly zone: string; readonly owners: readonly string[] };
}

/** Walks clockwise from `position` until it has met `owners` different nodes, and then on to the fallbacks. */
export function walk(
  points: readonly RingPoint[],
  position: number,
  owners: number,
  fallbacks: readonly string[] = [],
): WalkStep[] {
  const start = Math.max(
    0,
    points.findIndex((point) => point.position >= position),
  );
  const steps: WalkStep[] = [];
  const met = new Set<string>();
  const isOver = () => met.size >= owners && fallbacks.every((node) => met.has(node));
  for (let i = 0; i < points.length && !isOver(); i++) {
    const point = points[(start + i) % points.length]!;
    const later = fallbacks.includes(point.node) ? "stand-in" : "passed";
    steps.push({ ...point, role: met.has(point.node) ? "passed" : met.size < owners ? "owner" : later });
    met.add(point.node);
  }
  // With fewer nodes than wanted, the search went all the way round.
  return steps.slice(0, steps.findLastIndex(({ role }) => role !== "passed") + 1);
}

/** As `walk`, but a ring with zones skips nodes. The owners are in clockwise order, and not in that of preference. */
export function walkOn(
  ring: Ring,
  position: number,
  n: number,
  fallbacks: readonly string[] = [],
): WalkStep[] {
  const { points } = ring;
  const zones: Readonly<Record<string, string>> | undefined = ring.zones;
  if (zones === undefined) return walk(points, position, n, fallbacks);
  const owners: readonly string[] = ring.ownersAt(position, n);
  let found = 0;
  const steps = walk(points, position, ring.nodes.length).map((step): WalkStep => {
    if (step.role === "passed") return step;
    if (owners.includes(step.node)) {
      found += 1;
      return step;
    }
    const zone = zones[step.node] ?? "";
    const skipped = { zone, owners: owners.filter((owner) => (zones[owner] ?? "") === zone) };
    const role = fallbacks.includes(step.node) ? "stand-in" : "passed";
    return { ...step, role, ...(found < owners.length && { skipped }) };
  });
  return steps.slice(0, steps.findLastIndex(({ role }) => role !== "passed") + 1);
}

export const ownersOn = (steps: readonly WalkStep[]): string[] =>
  steps.filter(({ role }) => role === "owner").map(({ node }) => node);
