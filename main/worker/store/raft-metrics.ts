/** Metrics of each Raft group, for `/metrics`. There are none before the groups are founded. */
import type { Group } from "../../../shared/store/strong/group.ts";
import type { Metric } from "../http/metrics.ts";

const gauges: readonly (readonly [
  name: string,
  help: string,
  valueOf: (group: Group) => number | boolean,
])[] = [
  ["term", "The present term.", ({ raft }) => raft.term],
  ["has_leader", "1 while this node hears a leader.", ({ raft }) => raft.leader !== null],
  ["is_leader", "1 while this node is the leader.", ({ raft }) => raft.role === "leader"],
  ["commit_index", "Last entry that is committed and applied here.", ({ raft }) => raft.log.commit],
  ["last_index", "Last entry in this node's log.", ({ raft }) => raft.log.lastIndex],
  ["keys", "Strong keys.", ({ machine }) => machine.tables.size("strong", "keys")],
];

export function raftMetrics(groups: readonly Group[]): Metric[] {
  if (groups.length === 0) return [];
  return gauges.map(([name, help, valueOf]) => ({
    name: `lightcone_raft_${name}`,
    help,
    type: "gauge",
    samples: groups.map((group) => ({
      labels: { group: String(group.number) },
      value: Number(valueOf(group)),
    })),
  }));
}
