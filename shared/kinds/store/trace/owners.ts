/** Where the store keeps a key at a moment of a session. */
import type { Key, NodeId } from "../../../ids.ts";
import type { SessionModel } from "../../../trace/model.ts";
import { isStrongKey } from "../replication/strong-settings.ts";
import { Ring } from "../ring/ring.ts";
import type { Replication } from "./fold.ts";

type Placing = Pick<SessionModel, "replication" | "moves">;

/** A node owns keys from the switch of its join to the switch of its leave. A dead node keeps its place. */
function onRing({ replication, moves }: Placing, nodes: readonly NodeId[]): readonly NodeId[] {
  const inOrder = [...moves.values()].sort((a, b) => a.epoch - b.epoch || a.at - b.at);
  const newest = new Map(inOrder.map((move) => [move.about, move]));
  return nodes.filter((node) => {
    const move = newest.get(node);
    if (move === undefined) return replication?.founders?.includes(node) ?? true;
    const hasSwitched = move.phase === "switching" || move.phase === "done";
    return move.kind === "join" ? hasSwitched : move.kind !== "leave" || !hasSwitched;
  });
}

/** The nodes that own keys. */
export const ringNodes = (model: SessionModel): readonly NodeId[] =>
  onRing(
    model,
    [...model.nodes.values()].flatMap(({ node, status }) => (status === "removed" ? [] : node)),
  );

/** In the order of the ring. */
export function ringOwners(model: Placing, nodes: readonly NodeId[], key: Key): readonly NodeId[] {
  const { n = 0, virtualNodes = 0 } = model.replication ?? {};
  return virtualNodes === 0 ? [] : Ring.of(onRing(model, nodes), virtualNodes).owners(key, n);
}

/** Whether Raft keeps the key, unless a request says otherwise. */
export const isStrongIn = (replication: Replication | null, key: string): boolean =>
  isStrongKey(replication?.consistency ?? {}, key);
