/**
 * The report of a verdict: on a history file, a run or a hunt. The terminal prints a `Report`, and its page adds the
 * pictures. Both are plain data, so they tell the same.
 */
import type { ErrorCount, Outcome } from "../checks/types.ts";
import type { Explanation } from "../explain/explanation.ts";
import type { ChartRequest } from "../trace/impact/sums.ts";
import type { PhaseTable } from "../trace/impact/phase-table.ts";

export type VerdictName = "holds" | "violated" | "unknown";

/** One thing that was judged. */
export interface Finding {
  readonly verdict: VerdictName;
  /** What was expected: "the workload broadcast passes". */
  readonly words: string;
  /** Null when the run could not be judged, because the reason for that says all. */
  readonly found: string | null;
  readonly notes: readonly string[];
  /** The operations that refute a model, each by its `invoked`. */
  readonly calls?: readonly number[] | undefined;
  /** Of a failure: `found` as a headline and sentences, and the list of steps. */
  readonly explanation?: Explanation | undefined;
  /** The ids of the events that show a failure. */
  readonly proof?: readonly number[];
  /** The path of a page with more about it, from the folder of this page. */
  readonly link?: string | undefined;
}

export type Row = readonly [label: string, text: string];

/** How long the successful operations of one function took, in milliseconds. */
export interface Latency {
  readonly f: string;
  readonly count: number;
  readonly median: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
}

/** The requests of one function, however many attempts each took. */
export interface RequestCount {
  readonly f: string;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  readonly attempts: number;
  /** From the first attempt to the response. Absent if none has succeeded. */
  readonly latency?: Latency;
}

export interface Timing {
  /** Empty when the history has no times. */
  readonly latencies: readonly Latency[];
  /** The most frequent first. */
  readonly errors: readonly ErrorCount[];
  /** Only of a run with a configured client. `latencies` and `errors` are then those of single attempts. */
  readonly requests?: readonly RequestCount[];
  /** With `requests`: whether the cluster recovered from the last fault, if the requests tell. */
  readonly recovery?: string;
}

export interface Again {
  readonly command: string;
  /** What the command does not repeat, or what it needs. */
  readonly caveat?: string | undefined;
  /** The command that looks for a smaller run with the same failure. */
  readonly shrink?: string | undefined;
  /** The command that writes a hunt's failure as a scenario to commit. */
  readonly keep?: string | undefined;
}

export interface Report {
  /** What was judged: the name of the scenario or of the file. */
  readonly title: string;
  readonly verdict: VerdictName;
  /** The command's word for the verdict, such as Maelstrom's "valid". */
  readonly word: string;
  /** Sentences about the whole, such as why a run ended early. */
  readonly reasons: readonly string[];
  /** What decides comes first. */
  readonly findings: readonly Finding[];
  /** Small tables. */
  readonly evidence: readonly (readonly Row[])[];
  readonly timing: Timing;
  /** Of a run: its speed, its load, and the settings that are not the default. */
  readonly conditions?: readonly string[];
  /** The paragraph that states them. */
  readonly conditionRemarks?: readonly string[];
  /** The lines of tables that only one kind of node has. */
  readonly figures: readonly string[];
  /** A sentence for each fault. */
  readonly faults: readonly string[];
  readonly warnings: readonly string[];
  readonly again: Again;
}

/** One bar of the whole history. It is a tuple, because a page may have half a million. */
export type Bar = readonly [
  lane: number,
  from: number,
  /** Null when it never ended. */
  to: number | null,
  outcome: Outcome,
  f: string,
  words: string,
  /** Its line or its node. */
  where: string,
  /** The node that was asked. It is empty if that is not known. */
  node?: string,
];

export interface Band {
  readonly name: string;
  readonly from: number;
  /** Null when it was never undone. */
  readonly to: number | null;
}

/** The whole history, to zoom into. */
export interface Course {
  /** What the bars are. A run without clients shows the events of its nodes. */
  readonly of: "operations" | "events";
  /** "order": the history has no times, so it is drawn by the order of its lines. */
  readonly unit: "ms" | "virtual ms" | "order";
  readonly lanes: readonly string[];
  /** In the order of their beginnings. */
  readonly bars: readonly Bar[];
  /** The places of the proof's bars among them. */
  readonly proof: readonly number[];
  readonly faults: readonly Band[];
  /** How many bars the page has no room for. */
  readonly leftOut: number;
}

export interface ReportRequest extends ChartRequest {
  /** The place of its bar in the course, if that is known. */
  readonly bar: number | undefined;
}

export interface ReportRequests {
  readonly all: readonly ReportRequest[];
  readonly faults: readonly Band[];
}

export interface ReportPage extends Report {
  /** Without it, the chart shows the operations of the course. */
  readonly requests?: ReportRequests;
  /** Absent if nothing was changed while requests were sent. */
  readonly phases?: PhaseTable;
  readonly course: Course | null;
  /** The page beside this one that has the run's timeline. */
  readonly timeline?: string | undefined;
}

/** The `type` attribute of the element that holds a `ReportPage` as JSON. */
export const reportBlock = "application/x-lightcone-report";
