/** A failure as its judge reports it: the input from which the steps of its proof are chosen. */
import type { History, Verdict } from "../checks/types.ts";
import type { Proof } from "../trace/proof.ts";
import type { PropertyFinding } from "../events/finding.ts";

export interface Failure {
  /** The judge's sentences. The first is the headline. */
  readonly found: string;
  /** The ids of the events that the judge names. */
  readonly proof: readonly number[];
  /** The checker's verdict on an invalid history. */
  readonly refuted?: Pick<Verdict, "checker" | "summary" | "counterExample"> | undefined;
  /** All operations of the run. Those of `refuted` may have other ids and names, but have the same `invoked`. */
  readonly history?: History;
  /** The time of the events from which the times of the operations count. */
  readonly historyStart?: number;
  /** The public proof, which programs and servers have. */
  readonly stored?: Proof | undefined;
  /** For a broken property of an algorithm. */
  readonly finding?: PropertyFinding | undefined;
  /** The run has no spare step. */
  readonly isMinimised?: boolean;
}
