/** Where the store keeps a key at a moment of a session. */
import type { Key, NodeId, TimeMs } from "../../../ids.ts";
import type { CommonModel } from "../../../trace/state/fold.ts";
import { isStrongKey } from "../replication/strong-settings.ts";
import { Ring } from "../ring/ring.ts";
import type { Zones } from "../ring/zones.ts";

export interface Replication {
  readonly n: number;
  readonly r: number;
  readonly w: number;
  readonly virtualNodes: number;
  /** Conflict strategies by key prefix, except for the default one. */
  readonly conflicts: Readonly<Record<string, string>>;
  /** "strong" or "eventual" by key prefix, for requests that do not say. */
  readonly consistency: Readonly<Record<string, string>>;
  /** The nodes with which the session began. Absent from the keyframes of older sessions. */
  readonly founders?: readonly string[];
  /** Present when keys are placed by zones. It may name nodes that are not on the ring. */
  readonly zones?: Zones;
  /** The lab has zones, but has not told the nodes. Only their own events then say that they have adopted them. */
  readonly ignoresZones?: true;
}

/** What one node reports about a move of the ring for a node that joins or leaves. */
export interface ModelMove {
  readonly node: NodeId;
  readonly about: NodeId;
  /** "join", "leave", or another word that the node uses. */
  readonly kind: string;
  readonly phase: string;
  readonly epoch: number;
  /** Whether `about` owns keys. An old recording does not say that of an abandoned move. */
  readonly isOnRing?: boolean;
  /** Keys that have arrived so far. */
  readonly keys: number;
  readonly waitingFor: readonly string[];
  /** The node has been started again since this report. If it goes on with the move, it reports that anew. */
  readonly isOfEarlierLife?: true;
  readonly at: TimeMs;
  readonly event: number;
}

interface Placing {
  readonly replication: Replication | null;
  readonly moves: ReadonlyMap<string, ModelMove>;
}

export type Members = Placing & Pick<CommonModel, "nodes">;

/** By the node that moves, the newest report of any node. */
export function newestMoves(moves: Placing["moves"]): ReadonlyMap<NodeId, ModelMove> {
  const inOrder = [...moves.values()].sort((a, b) => a.epoch - b.epoch || a.at - b.at);
  return new Map(inOrder.map((move) => [move.about, move]));
}

/** A node owns keys from the switch of its join to the switch of its leave. A dead node keeps its place. */
function onRing({ replication, moves }: Placing, nodes: readonly NodeId[]): readonly NodeId[] {
  const newest = newestMoves(moves);
  return nodes.filter((node) => {
    const move = newest.get(node);
    if (move === undefined) return replication?.founders?.includes(node) ?? true;
    return move.isOnRing ?? move.kind !== "join";
  });
}

/** The nodes that own keys. */
export const ringNodes = (model: Members): readonly NodeId[] =>
  onRing(
    model,
    [...model.nodes.values()].flatMap(({ node, status }) => (status === "removed" ? [] : node)),
  );

/** The ring of the model's moment, or one of other nodes or virtual nodes. Views get every ring here, with its zones. */
export const ringIn = (
  model: Members,
  virtualNodes = model.replication?.virtualNodes,
  nodes = ringNodes(model),
): Ring => Ring.of(nodes, virtualNodes, model.replication?.zones);

/** In the order of the ring. */
export function ringOwners(model: Placing, nodes: readonly NodeId[], key: Key): readonly NodeId[] {
  const { n = 0, virtualNodes = 0, zones } = model.replication ?? {};
  return virtualNodes === 0 ? [] : Ring.of(onRing(model, nodes), virtualNodes, zones).owners(key, n);
}

type Refill = "under way" | "done" | null;

/** Whether a node has lost its data and gets it again, or has got it again. `move` is its newest report about itself. */
export const refillAfter = (move: Partial<Pick<ModelMove, "kind" | "phase">> | undefined): Refill =>
  move?.kind !== "rebuild" ? null : move.phase === "done" ? "done" : "under way";

export const refillOf = ({ moves }: Placing, node: NodeId): Refill =>
  refillAfter(moves.get(`${node} ${node}`));

/** Whether Raft keeps the key, unless a request says otherwise. */
export const isStrongIn = (replication: Replication | null, key: string): boolean =>
  isStrongKey(replication?.consistency ?? {}, key);

/** Keys are placed on the ring and repaired by Merkle trees, unless all of them are strong. */
export const isAllStrong = (rules: Replication["consistency"]): boolean =>
  rules[""] === "strong" && !Object.values(rules).includes("eventual");
