/**
 * Unsourced moves: joins, leaves and resyncs that ended although no former owner had sent the keys of some range.
 *
 * With R + W ≤ N, a move does not wait for owners that are down. The new owner then serves the range without its keys.
 * It cannot tell a deleted key from one that it never got, so it is not a witness (./witnesses) against a former owner
 * that returns with the last copy.
 *
 * The node that carries out the move notes this in the purge history (./purge-history), which is durable and travels
 * with the ring's records. The next purge closes the note, because every member is running then, and anti-entropy has
 * had the lifetime of a tombstone to send their keys to the owners.
 */
import { descends, merge } from "../../../../clock/vector-clock.ts";
import { isNodeId, type Key, type NodeId } from "../../../../ids.ts";
import { Ring } from "../../ring/ring.ts";
import type { UnsourcedMove, UnsourcedMoves } from "../types.ts";
import type { Placements } from "./placements.ts";

/** Further notes are dropped, to bound the size of messages. */
const notesMax = 32;

const isNodeList = (list: unknown): boolean =>
  Array.isArray(list) && list.every((node) => typeof node === "string" && isNodeId(node));

function isUnsourcedMove(received: unknown): received is UnsourcedMove {
  const { about, ring, without, version } = (received ?? {}) as Partial<UnsourcedMove>;
  return Number.isSafeInteger(version) && [[about], ring, without].every(isNodeList);
}

function isUnsourcedMoves(received: unknown): received is UnsourcedMoves {
  const { open, closed } = (received ?? {}) as Partial<UnsourcedMoves>;
  if (!Array.isArray(open) || typeof closed !== "object" || closed === null) return false;
  return (
    open.every(isUnsourcedMove) && Object.values(closed).every((version) => Number.isSafeInteger(version))
  );
}

const nameOf = ({ about, version }: UnsourcedMove): string => `${about} ${version}`;

/** Returns `known` itself when another node's notes have nothing new. */
export function mergeUnsourced(
  known: UnsourcedMoves | undefined,
  received: unknown,
): UnsourcedMoves | undefined {
  if (!isUnsourcedMoves(received)) return known;
  if (known === undefined) return { open: received.open.slice(0, notesMax), closed: received.closed };
  const closed = merge(known.closed, received.closed);
  const names = new Set(known.open.map(nameOf));
  const open = [...known.open, ...received.open.filter((move) => !names.has(nameOf(move)))]
    .filter(({ about, version }) => version > (closed[about] ?? 0))
    .slice(0, notesMax);
  return open.length === known.open.length && descends(known.closed, closed) ? known : { open, closed };
}

/** The notes after a purge. */
export const allClosed = ({ open, closed }: UnsourcedMoves): UnsourcedMoves => ({
  open: [],
  closed: open.reduce((all, { about, version }) => merge(all, { [about]: version }), closed),
});

/** True when `node` has got no keys from anybody. Then it may not have heard of the purges either. */
export const isWithoutAnySource = (moves: readonly UnsourcedMove[], node: NodeId): boolean =>
  moves.some(({ about, ring, without }) => about === node && ring.every((each) => without.includes(each)));

/** Returns a test of whether an owner may lack a key because of one of these moves. */
export function mayLackAfter(
  moves: readonly UnsourcedMove[],
  { everybody: { virtualNodes }, zones }: Placements,
  n: number,
): (owner: NodeId, key: Key) => boolean {
  const withRings = moves.map((move) => ({ ...move, before: Ring.of(move.ring, virtualNodes, zones) }));
  return (owner, key) =>
    withRings.some(({ about, without, before }) => {
      const former = before.owners(key, n);
      return former.every((each) => without.includes(each)) && (owner === about || !former.includes(owner));
    });
}
