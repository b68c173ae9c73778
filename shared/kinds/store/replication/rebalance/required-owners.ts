/**
 * Decides for which nodes a move must wait.
 *
 * For each list of owners before the move, so many owners must agree that the others can form neither a write quorum
 * nor a read quorum: all but fewer than min(R, W). The move also waits for the other reachable owners, because they
 * bring more copies, but only for a limited time.
 *
 * If R + W ≤ N, reads were never promised to meet all writes, so the move does not wait for unreachable owners.
 *
 * A move does not wait for nodes that an operator has evicted. All remaining owners are enough then. Data that only
 * the lost nodes had is lost in any case.
 *
 * A rebuild does not wait for the end of other rebuilds. But a node that is being rebuilt acknowledges writes. So when
 * too few owners have kept their data, the others must also send what they have got since they lost theirs.
 *
 * When a whole cluster comes back, nobody knows which nodes were there last. So a node that returns with its data needs
 * so many of *all* nodes with a place, including itself, that the others cannot have acknowledged anything without
 * them.
 */
import type { NodeId } from "../../../../ids.ts";
import { Cache } from "../../../../memoise.ts";
import type { Quorum } from "../types.ts";
import { nameOf, type Rings } from "./placements.ts";
import { hasData, isReturning, isEvicted, type Records, type TopologyRecord } from "./records.ts";

export interface Agreement {
  /** True when no acknowledged write can be missed. */
  readonly isEnough: boolean;
  /** The nodes that the move waits for, by name. */
  readonly missing: readonly NodeId[];
}

type OwnerLists = readonly (readonly NodeId[])[];

/** A walk visits every point of a ring, and the runs of a hunt make the same moves again and again. */
const knownLists = new Cache<OwnerLists>(500);

/**
 * The owners before the move for each range that it moves. Each list occurs once. For a rebuilt node, the lists contain
 * the other owners of the ranges that it owns or is about to own.
 */
export function ownersBefore(record: TopologyRecord, rings: Rings, n: number): OwnerLists {
  const { before, after, coming = [] } = rings;
  if (isReturning(record)) return [before.nodes];
  const names = [before, after, ...coming].map(({ name }) => name).join();
  const move = `${record.node} ${record.phase} ${n} ${before.virtualNodes} ${names}`;
  return knownLists.of(move, () => walkRing(record, rings, n));
}

function walkRing(
  { node, phase }: TopologyRecord,
  { before, after, coming = [] }: Rings,
  n: number,
): OwnerLists {
  const moved = new Set<readonly NodeId[]>();
  const larger = before.nodes.length > after.nodes.length ? before : after;
  const rings = [before, after, ...coming];
  for (const { position } of larger.points) {
    const owners = before.ownersAt(position, n);
    if (moved.has(owners)) continue;
    if (rings.some((ring) => ring.ownersAt(position, n).includes(node))) moved.add(owners);
  }
  const lists = new Map<string, readonly NodeId[]>();
  for (const owners of moved) {
    const list = phase === "rebuilding" ? owners.filter((owner) => owner !== node) : owners;
    if (list.length > 0) lists.set(nameOf(list), list);
  }
  return [...lists.values()];
}

/** How many owners of a list must agree. */
function requiredCount(list: readonly NodeId[], record: TopologyRecord, { n, r, w }: Quorum): number {
  if (r + w <= n) return 0;
  const isLeftOut = record.phase === "rebuilding" && !isReturning(record) && list.length < n;
  const owners = isLeftOut ? list.length + 1 : list.length;
  return Math.min(list.length, Math.max(1, owners - Math.min(r, w) + 1));
}

export function agreementOf(
  record: TopologyRecord,
  lists: OwnerLists,
  quorum: Quorum,
  records: Records,
  hasAgreed: (node: NodeId) => boolean,
  isReachable: (node: NodeId) => boolean,
): Agreement {
  const missing = new Set<NodeId>();
  let isEnough = true;
  const mayAnswer = (node: NodeId) => {
    const other = records.get(node);
    return other === undefined || !isEvicted(other);
  };
  const isWhole = (node: NodeId) => {
    const other = records.get(node);
    return other === undefined || record.phase !== "rebuilding" || hasData(other);
  };
  for (const all of lists) {
    const enough = requiredCount(all, record, quorum);
    const remaining = all.filter(mayAnswer);
    const whole = remaining.filter(isWhole);
    const list = whole.length >= enough ? whole : remaining;
    const silent = list.filter((node) => !hasAgreed(node));
    const isListEnough = list.length - silent.length >= (whole.length >= enough ? enough : list.length);
    isEnough &&= isListEnough;
    for (const node of silent) if (!isListEnough || isReachable(node)) missing.add(node);
  }
  return { isEnough, missing: [...missing].sort() };
}
