/** Faults that aim at a Raft group: at its leader, its voters and its elections. */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import type { StormFault } from "../../../../scenario/plan/fault.ts";
import { strongSettingsOf } from "../../replication/strong-settings.ts";
import type { Scenario } from "../../../../scenario/schema.ts";
import type { Draw } from "../../../../draw.ts";

const raftFaults = [
  "kill-leader",
  "pause-leader",
  "isolate-leader",
  "transfer",
  "voters",
  "campaign",
  "recover",
] as const;
export type RaftFault = (typeof raftFaults)[number];
export const isRaftFault = (kind: string): kind is RaftFault => raftFaults.includes(kind as RaftFault);

/** With fewer voters, one lost disk would end the group. */
const votersMin = 3;
const votersMax = 9;

export function raftFault(
  kind: RaftFault,
  nodes: readonly NodeId[],
  cluster: Scenario["cluster"],
  draw: Draw,
): StormFault {
  const { splits } = strongSettingsOf(cluster.replication?.raft);
  const aim = splits.length === 0 ? {} : { group: draw.below(splits.length + 1) };
  const asked = { node: draw.one(nodes), ...aim };
  switch (kind) {
    case "campaign":
      return { places: [], begin: [{ name: kind, value: asked }], end: [] };
    case "recover": {
      // A client of its own, because behind an operator's other requests it would be sent at an unplanned time.
      const value = { node: asked.node, client: `recovery-${draw.below(1_000_000)}` };
      return { places: [], needsMajority: true, begin: [{ name: kind, value }], end: [] };
    }
    case "transfer":
      return { places: [], begin: [{ name: kind, value: { ...asked, to: draw.one(nodes) } }], end: [] };
    case "voters": {
      const voters = draw
        .shuffled(nodes)
        .slice(0, draw.between(votersMin, Math.min(votersMax, nodes.length)));
      return {
        places: [],
        begin: [{ name: kind, value: { ...asked, nodes: voters } }],
        end: [{ name: kind, value: { ...asked, nodes: null } }],
      };
    }
    default:
      // Only the run knows which node is hit, so the action undoes itself.
      return {
        places: kind === "isolate-leader" ? ["network"] : [],
        spoils: kind === "kill-leader" ? nodes.map((node) => `running ${node}`) : [],
        isAway: true,
        begin: (length: TimeMs) => [{ name: kind, value: { ...aim, for: length } }],
        end: [],
      };
  }
}
