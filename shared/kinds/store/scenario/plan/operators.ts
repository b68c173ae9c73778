/**
 * Faults by operators: nodes join, leave and return, disks are lost, machines are lost for good, and all nodes are
 * stopped and started with other settings.
 */
import { moveMs, restart, ringFault, ringRestMs, stopTogether } from "../../../../faults/process.ts";
import type { NodeId } from "../../../../ids.ts";
import type { StormFault } from "../../../../scenario/plan/fault.ts";
import { asksForRaft } from "../../replication/strong-settings.ts";
import { quorumOf } from "../quorum.ts";
import type { Action, Scenario } from "../../../../scenario/schema.ts";
import type { Draw } from "../../../../draw.ts";

import type { RaftFault } from "./raft.ts";
import type { StoreFault } from "../format.ts";

/** Long enough for a leave whose batches are each delayed by seconds. */
const slowMoveMs = 8_000;
const joinersMax = 3;
const virtualNodesChosen = [20, 50, 150] as const;

/** `nodes`: all nodes that were not lost for good. Returns null when there are too few. */
export function operatorFault(
  kind: Exclude<StoreFault, RaftFault>,
  nodes: readonly NodeId[],
  cluster: Scenario["cluster"],
  draw: Draw,
): StormFault | null {
  // A removed node takes its disk along, and a Raft group without a leader cannot give its vote to another first.
  const isLoss = asksForRaft(cluster.replication?.consistency, cluster.replication?.raft);
  switch (kind) {
    case "join": {
      const joiner = `joiner-${draw.below(joinersMax) + 1}` as NodeId;
      return {
        ...ringFault(joiner, { name: "add", value: joiner }, { name: "remove", value: joiner }),
        isLoss,
      };
    }
    case "leave": {
      const leaver = draw.one(nodes);
      return {
        ...ringFault(leaver, { name: "remove", value: leaver }, { name: "add", value: leaver }),
        isLoss,
      };
    }
    case "slow-leave": {
      const node = draw.one(nodes);
      const name = "slow handover";
      const rule = { do: "delay", message: "HANDOVER", by: draw.between(1_000, 7_000), name } as const;
      return {
        ...ringFault(node, { name: "stop", value: node }, restart(node)),
        least: slowMoveMs,
        begin: [
          { name: "rule", value: rule },
          { name: "stop", value: node },
        ],
        end: [{ name: "end-rule", value: name }, restart(node)],
      };
    }
    case "settings":
      return stopTogether(draw.shuffled(nodes), [
        { name: "settings", value: otherSettings(cluster, nodes, draw) },
      ]);
    case "lose-disk":
      return disksLost(someOf(nodes, cluster, draw), restartEmpty);
    case "lose-owners":
      return disksLost(draw.shuffled(nodes).slice(0, quorumOf(cluster).n), restartEmpty);
    case "rot":
      return disksLost([draw.one(nodes)], (node) => [
        { name: "disk", value: { node, rot: 1 } },
        restart(node),
      ]);
    case "replace":
      return disksLost(someOf(nodes, cluster, draw), (node) => [
        { name: "remove", value: node },
        { name: "add", value: node },
      ]);
    case "lose-node": {
      if (nodes.length <= quorumOf(cluster).n) return null;
      // Never the first node, because the run asks it at the end.
      const node = draw.one(nodes.slice(1));
      return { ...disksLost([node], () => [{ name: "remove", value: node }]), gone: node };
    }
  }
}

const restartEmpty = (node: NodeId): Action[] => [{ name: "wipe", value: node }, restart(node)];

/** An acknowledged write is on `w` disks, so one of these must remain. */
function someOf(nodes: readonly NodeId[], cluster: Scenario["cluster"], draw: Draw): readonly NodeId[] {
  const most = Math.min(quorumOf(cluster).w - 1, nodes.length - 1);
  if (most <= 1) return [draw.one(nodes)];
  return draw.shuffled(nodes).slice(0, draw.between(1, most));
}

/** Another number of copies with majorities, and another number of virtual nodes. */
function otherSettings({ nodes: all }: Scenario["cluster"], nodes: readonly NodeId[], draw: Draw) {
  const n = draw.between(Math.min(2, all.length), Math.min(5, nodes.length));
  const majority = Math.floor(n / 2) + 1;
  return { n, r: majority, w: majority, virtualNodes: draw.one(virtualNodesChosen) };
}

/** Some nodes die and lose their disks. More may be lost only after the others have made new copies. */
const disksLost = (nodes: readonly NodeId[], end: (node: NodeId) => readonly Action[]): StormFault => ({
  places: ["ring", "network", ...nodes.map((node) => `process ${node}`)],
  rest: ringRestMs,
  least: moveMs,
  isAway: true,
  isLoss: true,
  begin: nodes.map((node) => ({ name: "kill", value: node })),
  end: nodes.flatMap(end),
});
