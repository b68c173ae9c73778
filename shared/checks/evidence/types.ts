/** The evidence of a verdict: what the clients did, and what that leaves open. */
import type { FaultInterval, History } from "../types.ts";

/** What is known of a history beyond its operations. */
export interface Circumstances {
  /** Makes warnings of the gaps in the evidence, as far as ./least.ts allows. */
  readonly allowsGaps?: boolean | undefined;
  /** True when the user's steps made every request and every fault. */
  readonly isScript?: boolean | undefined;
  /** True when an invalid history is expected. Finding none then fails the run, and claims nothing about the system. */
  readonly seeksAnomaly?: boolean | undefined;
  /** True for one key of a longer history, in which a type of operation may have succeeded on other keys. */
  readonly isOneKey?: boolean | undefined;
  /** True when the load has repeated a few operations of an earlier run. ./replay.ts says what that changes. */
  readonly isReplay?: boolean | undefined;
  readonly faults?: readonly FaultInterval[] | undefined;
  /** The nodes that should be up at the end, if each was to read everything that was written. */
  readonly nodes?: readonly string[] | undefined;
  /** True when the judge has looked into the nodes at the end, so that nothing has to be read again. */
  readonly seesNodes?: boolean | undefined;
  /** What a run knows to be missing, one sentence each. */
  readonly missing?: readonly string[] | undefined;
  /** The histories of a run's other checks. A fault that has tested one of them has not been in vain. */
  readonly others?: readonly History[] | undefined;
  /** The name of each request that is not a part of the history. */
  readonly leftOut?: readonly string[] | undefined;
}
