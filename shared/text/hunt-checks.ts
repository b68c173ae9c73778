/** The sentences with which a hunt says what its runs have done, in the window and in the terminal. */
import { listed } from "./listed.ts";
import { counted } from "./phrases.ts";

/** What the runs of a hunt have checked. */
export interface HuntChecks {
  /** The runs that have recorded this. Those of earlier versions have not. */
  readonly runs: number;
  /** The calls of clients in these runs, including retries and final reads. */
  readonly operations: number;
  /** In words. Empty if no run has reached its end. */
  readonly expectations: readonly string[];
  /** The kinds that the storm draws from. */
  readonly randomFaults: readonly string[];
  /** The kinds that every run has. */
  readonly fixedFaults: readonly string[];
}

export function describeChecks({
  runs,
  operations,
  expectations,
  randomFaults,
  fixedFaults,
}: HuntChecks): string[] {
  const ofRuns = `${counted(runs, "run")} made ${counted(operations, "client operation")}.`;
  if (expectations.length === 0) return [ofRuns];
  return [
    ofRuns,
    ...(randomFaults.length > 0 ? [`Random faults were drawn from: ${randomFaults.join(", ")}.`] : []),
    ...(fixedFaults.length > 0 ? [`Each run had the same faults: ${listed(fixedFaults)}.`] : []),
    ...(randomFaults.length + fixedFaults.length === 0
      ? ["The scenario has no storm, and no faults in its steps."]
      : []),
  ];
}
