/** The sentence of a run that holds because it shows the failure that its scenario expects. */
import type { AnomalyKind } from "../checks/types.ts";
import { detailOf } from "../events/typed.ts";
import type { ExpectationResult, RunRecord } from "../scenario/run.types.ts";
import { startsCluster } from "../trace/cluster.ts";

/** What the cluster did. The other kinds have no plainer words than those of the checker. */
const deeds: Partial<Record<AnomalyKind, string>> = {
  lost: "lost a write",
  stale: "returned stale data to a read",
  doubled: "showed a value twice",
  aborted: "showed a write that had failed",
  miscounted: "counted wrong",
};

export function describeExpected({ refuted }: ExpectationResult, { events }: RunRecord): string {
  const kind = refuted?.counterExample?.anomaly?.kind;
  const deed = kind && deeds[kind];
  if (deed === undefined) return "As expected, the run shows this failure.";
  const name = detailOf(events.find(startsCluster), "cluster").system?.["name"];
  return `As expected, ${typeof name === "string" ? name : "the cluster"} ${deed}.`;
}
