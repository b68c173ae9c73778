/** What the store adds to the lanes: Raft's events and roles, and the cuts of cluster snapshots. */
import type { LaneReader } from "../../../trace/reader.ts";
import { cutsIn } from "./cuts.ts";
import { roleSpans, startsWithLog } from "./raft/role-spans.ts";
import { raftLabel } from "./raft/sentences.ts";

export const storeLanes: LaneReader = {
  label: raftLabel,
  roles(history, node) {
    const { hasGroups, spans } = roleSpans(history, node);
    return spans.map(({ group, role, term, from, to }) => {
      const text = role === "leader" ? `leader${hasGroups ? ` of group ${group}` : ""}, term ${term}` : role;
      return { text, isLeader: role === "leader", from, to };
    });
  },
  cuts: (history) =>
    [...cutsIn(history)]
      .sort(([a], [b]) => a - b)
      .map(([epoch, events]) => ({
        text: `snapshot ${epoch}`,
        events,
        precedesMessage: ({ detail }) => detail?.["from"] !== null,
      })),
  kept: (history, node, at) => (startsWithLog(history, node, at) ? "Raft log as on disk" : null),
};
