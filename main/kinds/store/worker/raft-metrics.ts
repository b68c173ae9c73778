/** Metrics of each Raft group, for `/metrics`. There are none before the groups are founded. */
import type { Group } from "../../../../shared/kinds/store/strong/group.ts";
import { byLabel, gauge, type Metric } from "../../../worker/http/metrics.ts";

export function raftMetrics(groups: readonly Group[]): Metric[] {
  if (groups.length === 0) return [];
  const ofGroups = (name: string, help: string, valueOf: (group: Group) => number | boolean) => {
    const values = groups.map((group) => [String(group.number), Number(valueOf(group))] as const);
    return gauge(`lightcone_raft_${name}`, help, byLabel("group", values));
  };
  return [
    ofGroups("term", "The present term.", ({ raft }) => raft.term),
    ofGroups("has_leader", "1 while this node hears a leader.", ({ raft }) => raft.leader !== null),
    ofGroups("is_leader", "1 while this node is the leader.", ({ raft }) => raft.role === "leader"),
    ofGroups("commit_index", "Last entry that is committed and applied here.", ({ raft }) => raft.log.commit),
    ofGroups("last_index", "Last entry in this node's log.", ({ raft }) => raft.log.lastIndex),
    ofGroups("keys", "Strong keys.", ({ machine }) => machine.tables.size("strong", "keys")),
  ];
}
