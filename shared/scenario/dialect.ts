/**
 * A dialect: what a family of kinds adds to the checking, playing and judging of scenarios. Every part is optional. A
 * plain kind has none, and so has puts, gets, deletes and calls, the general faults and the general expectations.
 *
 * A dialect must not import ../kinds/dialects.ts or a module that does.
 */
import type { Draw } from "../draw.ts";
import type { TimeMs } from "../ids.ts";
import type { AlgorithmInfo } from "../node/algorithm-info.ts";
import type { Problem } from "../text/settings/problem.ts";
import type { Detail, RecordedEvent } from "../events/event.ts";
import type { Judges, Judging } from "./expectations/subject.ts";
import type { Names } from "./parse/names.ts";
import type { StormMaker } from "./plan/fault.ts";
import type { AwaitedFault, RunActivity } from "./run/awaited-fault.ts";
import type { ExpectationResult, RunRecord, RunVerdict } from "./run.types.ts";
import type { KindWatch } from "./run/kind-watch.ts";
import type {
  Action,
  DataAction,
  Expectation,
  ExpectationName,
  Plan,
  Scenario,
  ScenarioSource,
} from "./schema.ts";
import type { LoadWriter } from "./workload/planned-load.ts";

type Cluster = Scenario["cluster"];

export interface AimedFaults extends Pick<Scenario, "planned" | "steps"> {
  /** Of the faults that could not be aimed. */
  readonly warnings: readonly string[];
}

export interface Dialect extends Judging {
  /** Replaces the schema's defaults, where the `source` of the file says nothing. */
  withDefaults?(scenario: Scenario, source: ScenarioSource): Scenario;
  /** Makes a file that an earlier release has saved play as it did then. `text` is the file. */
  upgraded?(scenario: Scenario, text: string): Scenario;
  /**
   * What does not fit the code of its nodes. On one line of a file, these come before the problems of labels, steps and expectations.
   * `info` describes the user's file, once that is loaded.
   */
  codeProblems?(scenario: Scenario, names: Names, info: AlgorithmInfo | undefined): Iterable<Problem>;
  /** The contradictions in its own settings, actions and expectations. */
  problems?(scenario: Scenario, names: Names, source?: ScenarioSource): Iterable<Problem>;
  /** The load's checks that the scenario's expectations do not replace, if they are not the models of its workload. */
  promises?(scenario: Scenario, info: AlgorithmInfo | undefined): Expectation[] | undefined;

  /** Adds the kind's own options to the operations of a planned load. */
  load?(scenario: Scenario, draw: Draw): LoadWriter;
  /** Tells the writes of a retrying client whose attempts may each take effect. By default, all. */
  repeatableWrites?(scenario: Scenario, plan: Plan): (write: DataAction) => boolean;
  /** Replaces the whole plan of a load. */
  operations?(scenario: Scenario, draw: Draw): Plan["operations"] | undefined;
  /** Adds the kind's own faults and limits to a storm. */
  readonly storm?: StormMaker;
  /** Replaces the whole plan of a storm. */
  faults?(scenario: Scenario, draw: Draw): Plan["faults"];
  watch?(cluster: Cluster): KindWatch;
  awaitedFaults?(scenario: Scenario, run: RunActivity): AwaitedFault[];
  /** The plan of a failed run, as it is kept for a test. `events` are those of that run. */
  keptPlan?(plan: Plan, events: Iterable<RecordedEvent>): Plan;
  /** Aims the faults of a failed run at what they hit in it, for a test. */
  aimedFaults?(scenario: Scenario, events: Iterable<RecordedEvent>): AimedFaults;
  /** The time after each step that does not set one, and after the last. By default, none. */
  stepGapMs?(scenario: Scenario): TimeMs;

  /** The judge of each expectation in its format. */
  readonly judges?: Partial<Judges<ExpectationName, never>>;
  /** A bug in the code of a user, which violates the scenario whatever it expects. */
  mistakeIn?(record: RunRecord): ExpectationResult | null;

  readonly real?: RealRules;
  readonly minimising?: MinimisingRules;
  recording?(cluster: Cluster): KindRecording;
}

/** What is different when its scenarios are played on real processes. */
interface RealRules {
  /** A sentence when the scenario can only be simulated. */
  refusal?(scenario: Scenario): string | null;
  /** True when its programs may not be installed. That is checked before anything starts. */
  readonly needsInstalling?: true;
  /** A sentence when the event is such a mistake that the run ends at once. */
  readonly fatalIn?: (event: RecordedEvent) => string | null;
  /** True when a mistake that ends the run is its result, and not an obstacle to it. */
  readonly isMistakeResult?: true;
  /** True when the record leaves out how the run stops its nodes, which a summary would show as a fault. */
  readonly omitsShutdown?: true;
  /** The ending of the file with a node's output, in the folder of a run. By default, "stderr". */
  readonly outputEnding?: "log";
  /** True when the later sentences about a violation differ with the timing of a run. */
  readonly hasVaryingFindings?: true;
}

/** Keeps a minimised run honest. Without these rules, a correct node would fail it too. */
interface MinimisingRules {
  /** True when a run with fewer nodes would fail for another reason. */
  readonly keepsNodes: boolean;
  /** For each restart, the crash with which alone it may be removed. */
  crashesByRestart(scenario: Scenario): ReadonlyMap<Action, Action>;
  keepsRestarts(candidate: Scenario, crashes: ReadonlyMap<Action, Action>): boolean;
  /** The further test of a failing candidate; null when only faults may be removed. */
  fairnessOf(
    whole: Scenario,
    fails: (candidate: Scenario) => boolean,
    isFault: (action: Action) => boolean,
  ): ((candidate: Scenario) => boolean) | null;
  /** A scenario with narrower faults that `trials` has accepted, or else the given one. */
  narrowed(scenario: Scenario, trials: Trials): Scenario;
  /** Equal for two runs that fail in the same way. */
  wayOfFailing(result: { readonly verdict: RunVerdict }): string;
}

/** The runs that the minimiser offers. Each counts towards its budget. */
export interface Trials {
  eventsOf(candidate: Scenario): readonly RecordedEvent[];
  readonly fails: (candidate: Scenario) => boolean;
  /** As `fails`, but a candidate that fails is the smallest from then on. */
  readonly accepts: (candidate: Scenario) => boolean;
  /** The fewest of the items with which it still fails. */
  fewest<Item>(items: readonly Item[], fails: (kept: readonly Item[]) => boolean): readonly Item[];
}

/** A put, get or delete in a recorded session. */
export interface RecordedRequest {
  readonly op: "put" | "get" | "delete";
  readonly key: string;
  readonly detail: Detail;
  /** Null when the answer never came. */
  readonly reply: Detail | null;
}

/** Reads a recorded session that is saved as a scenario. */
export interface KindRecording {
  /** How often a node probes another one. */
  readonly probeMs: TimeMs;
  /** Whether the values of the key on a node follow from the recorded writes. */
  hasPlainValues(key: string): boolean;
  /** The options that a step must name. `recorded` is null in sessions that did not record options. */
  optionsOf(request: RecordedRequest, recorded: Detail | null): Detail;
  /** The cluster with the settings under which today's nodes serve these requests as the recorded nodes did. */
  clusterFor(requests: readonly RecordedRequest[]): Scenario["cluster"];
}
