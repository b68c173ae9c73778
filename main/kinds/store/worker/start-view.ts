/** The field `start` of a node's status: what its start has decided, and what has come of that. */
import type { StartReport } from "../../../../shared/kinds/store/replication/rebalance/start.ts";
import { describeStart } from "../../../../shared/kinds/store/trace/start-decision.ts";

export const startOf = (report: StartReport, node: string) => ({
  reasons: report.reasons,
  new_name: report.needsNewName,
  refill: report.needsRefill,
  ...(report.needsRefill && { resynced: report.isResynced === true }),
  old_keys: report.oldKeys ?? null,
  ...(report.mayLackWrites && { may_lack_writes: true }),
  ...(report.hasLostAll && { lost_all: true }),
  message: describeStart(report, node),
});
