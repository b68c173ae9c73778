/** What the explanation of a failure is made from. */
import type { History, Verdict } from "../../../checks/types.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { Evidence, JudgedRun } from "../../../explain/anomalies/evidence.ts";
import type { WorkloadName } from "../../../workloads/all.ts";

export interface FailedRun extends JudgedRun {
  readonly workload: WorkloadName;
  readonly nodes: readonly string[];
}

export type ProgramEvidence = Evidence<FailedRun>;

/** `summary`: the judge's own sentences. The explanation keeps them, and adds what the events show. */
export type Failure =
  /** The workload's checker has found the history invalid. */
  | { readonly kind: "invalid"; readonly verdict: Verdict }
  /** The operations in `failed` did not succeed. `rule` says in a few words why one such fails the run. */
  | {
      readonly kind: "unavailable";
      readonly summary: string;
      readonly failed: History;
      readonly rule: string;
    }
  /** `event`: the lab's "exited" of a node that ended by itself, or a fatal "misbehaved". */
  | { readonly kind: "crash"; readonly summary: string; readonly event: RecordedEvent }
  /** The nodes have sent far more messages than their work needs. */
  | { readonly kind: "storm"; readonly summary: string };
