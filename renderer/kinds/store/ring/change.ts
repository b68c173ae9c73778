/** Finds the join or leave that the ring shows at a moment. */
import { asNodeId, type NodeId } from "../../../../shared/ids.ts";
import { openMoves, type RecordedChange } from "../../../../shared/kinds/store/trace/ring/changes.ts";
import { NodeNumbers } from "../../../../shared/lab/node-numbers.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { type LabStore, labStore } from "../../../base/store.ts";

/** Of the changes that are under way or have had news in the last `recentMs`, the one with the latest news. */
export function changeAt(
  changes: readonly RecordedChange[],
  model: SessionModel,
  recentMs: number,
): RecordedChange | undefined {
  const moves = openMoves(model);
  const isUnderWay = ({ kind, node, switchedAt, endedAt, setback }: RecordedChange) => {
    // An old recording does not tell when the others have given up a join that had not switched.
    if (setback === "waits") return kind === "leave" || switchedAt !== null;
    return endedAt === null && moves.some((move) => move.about === node && move.kind === kind);
  };
  return changes
    .filter((change) => change.lastAt > model.at - recentMs || isUnderWay(change))
    .sort((a, b) => a.lastAt - b.lastAt)
    .at(-1);
}

/** The name that the lab gives to the next node. Undefined unless the present of a cluster that it runs is shown. */
export const labsNextName = ({ lab, mode, cursor }: LabStore): string | undefined =>
  mode.kind === "live" && cursor === null ? lab?.nextNode : undefined;

/** The node of a join's preview. Where no node can be added, any unused name will do. */
export const nextName = ({ nodes }: Pick<SessionModel, "nodes">): NodeId =>
  asNodeId(labsNextName(labStore.getState()) ?? new NodeNumbers().skip(nodes.keys()).next);
