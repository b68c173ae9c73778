/** The evidence of a verdict: what the clients did, and what that leaves open. */
import type { Fault, History } from "../types.ts";

/** What is known of a history beyond its operations. */
export interface Circumstances {
  readonly faults?: readonly Fault[] | undefined;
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

/** A number of operations, by their result. */
export interface Tally {
  readonly name: string;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
}

export interface Evidence {
  /** By function. */
  readonly operations: readonly Tally[];
  /** Empty when the history does not name nodes. */
  readonly nodes: readonly Tally[];
  /** "before" the first fault, "during" the time until the last has ended, and "after". Empty without faults. */
  readonly phases: readonly Tally[];
  /** `tested`: how many of them could have shown something. */
  readonly faults: readonly { readonly name: string; readonly times: number; readonly tested: number }[];
  /** The nodes, or else the processes, that have answered all their final reads. */
  readonly readFinally: readonly string[];
  readonly leftOut: readonly { readonly name: string; readonly count: number }[];
  /** What a pass needs and the history lacks, each with what to change. Any of these makes "valid" "unknown". */
  readonly missing: readonly string[];
}
