/** What a join or a leave does to the ring. */
import type { NodeId } from "../../../ids.ts";
import { type Arc, arcsOf, type Move, movesBetween } from "./arcs.ts";
import type { Ring } from "./ring.ts";

export interface MemberChange {
  readonly kind: "join" | "leave";
  readonly node: NodeId;
  /** The zone by which the node's keys are placed. */
  readonly zone?: string | undefined;
  /** Absent while the change goes on, and when it is complete. */
  readonly setback?: Setback | undefined;
}

/**
 * - `waits`: the node is down or paused, and nobody else can go on with its change.
 * - `failed`: the node has ended its leave without success.
 * - `given up`: the node keeps the place that it had. A restart ends a leave, and the others end the join of a dead node.
 */
type Setback = "waits" | "failed" | "given up";

/** Whether the change has ended without success. */
export const isAborted = ({ setback }: MemberChange): boolean =>
  setback === "failed" || setback === "given up";

export interface ChangedRing {
  readonly change: MemberChange;
  readonly before: Ring;
  readonly after: Ring;
  readonly moves: readonly Move[];
  /** The number of copies of each key. */
  readonly n: number;
}

/** `ring` may have the node or not. Null for the only node. */
export function changedRing(change: MemberChange, ring: Ring, n: number): ChangedRing | null {
  const [within, without] = [ring.with(change.node, change.zone), ring.without(change.node)];
  if (without.nodes.length === 0) return null;
  const [before, after] = change.kind === "join" ? [without, within] : [within, without];
  return { change, before, after, n, moves: movesBetween(before.points, after.points) };
}

export interface Band extends Arc {
  readonly isHighlighted: boolean;
}

/** The arcs of all nodes. Those that move are highlighted, and have their new owner. */
export const bandsOfChange = ({ change, before, moves }: ChangedRing): Band[] => [
  ...arcsOf(before.with(change.node).points)
    .filter(({ node }) => node !== change.node)
    .map((arc) => ({ ...arc, isHighlighted: false })),
  ...moves.map(({ receiver, from, to }) => ({ node: receiver, from, to, isHighlighted: true })),
];
