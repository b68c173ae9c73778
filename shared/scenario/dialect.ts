/**
 * A dialect: what a kind of node adds to the checking, playing and judging of scenarios. Every part is optional. A kind
 * without any has puts, gets, deletes and calls, the general faults and the general expectations.
 *
 * A dialect must not import ../kinds/dialects.ts or a module that does, except for types.
 */
import type { NodeId, TimeMs } from "../ids.ts";
import type { Mutable } from "../mutable.ts";
import type { Problem } from "../text/settings/problem.ts";
import type { Causality } from "../trace/causality.ts";
import type { Detail, RecordedEvent, TraceEvent } from "../trace/event.ts";
import type { Subject } from "./expectations/subject.ts";
import type { Request } from "./from-session/requests.ts";
import type { KindRequest } from "../kinds/dialects.ts";
import type { Names } from "./parse/names.ts";
import type { Draw } from "../draw.ts";
import type { LoadWriter } from "./workload/planned-load.ts";
import type { Fault } from "./plan/storm.ts";
import type {
  CallRecord,
  ClientCall,
  DataRequest,
  ExpectationResult,
  NodeView,
  RunRecord,
} from "./run.types.ts";
import type { Acts, Done } from "./run/acts.ts";
import type { Made } from "./run/calls.ts";
import type {
  Condition,
  DataAction,
  Expectation,
  KindAction,
  KindCondition,
  KindFault,
  Plan,
  Scenario,
  ScenarioSource,
} from "./schema.ts";
import type { RoleCondition, SystemFault } from "../kinds/system/scenario/format.ts";
import type { Client } from "./workload/client.ts";

type Cluster = Scenario["cluster"];
export type Check = Extract<Expectation, { check: unknown }>["check"];

export interface Dialect {
  /** Replaces the schema's defaults, where the `source` of the file says nothing. */
  withDefaults?(scenario: Scenario, source: ScenarioSource): Scenario;
  /** The contradictions in its own settings, actions and expectations. */
  problems?(scenario: Scenario, names: Names, source?: ScenarioSource): Iterable<Problem>;
  watch?(cluster: Cluster): KindWatch;
  /** Without it, the kind has put, get and delete. */
  client?(cluster: Pick<Cluster, "settings" | "system">): Client;
  /** What a load is judged by when the scenario expects nothing, if that is not the model of its workload. */
  promises?(scenario: Scenario): Expectation[];
  /** Adds the kind's own options to the operations of a planned load. */
  load?(scenario: Scenario, draw: Draw): LoadWriter;
  /** `mendMs`: how long lost copies take to be made again. */
  storm?(scenario: Scenario, draw: Draw, mendMs: TimeMs): KindStorm;
  /** Replaces the whole plan of a storm. */
  readonly faults?: (scenario: Scenario, draw: Draw) => Plan["faults"];
  /** The calls that a check judges, if not all, with a sentence for whatever it cannot judge of them. */
  checked?(
    check: Check,
    calls: readonly CallRecord[],
    cluster: Cluster,
  ): { calls: readonly CallRecord[]; unjudged: string | null };
  /** A sentence when the event is such a mistake that a run on real processes ends at once. */
  readonly fatalIn?: (event: RecordedEvent) => string | null;
  /** A bug in the code of a user, which violates the scenario whatever it expects. */
  readonly mistakeIn?: (record: RunRecord) => ExpectationResult | null;
  /** The name under which the expectation "operations" finds a request. */
  nameOf?(request: KindRequest): string;
  /** The name and the key by which it finds a request, if these are not the usual ones. */
  operationOf?(call: ClientCall): { readonly f: string; readonly key?: string };
  /** The causal order for these two events, if it is not that of the whole trace. */
  causalityOf?(subject: Subject, a: RecordedEvent, b: RecordedEvent): Causality | undefined;
  recording?(cluster: Cluster): KindRecording;
}

/** Follows the nodes of one run by their events. The world feeds it until the run begins, and then the run does. */
export interface KindWatch {
  /** False while the events show that the run cannot begin yet. */
  readonly isReady: boolean;
  /** The run begins, and will wait for these conditions. */
  start(conditions: readonly Condition[]): void;
  /** Whether `see` uses such events of nodes. */
  heeds(event: Pick<TraceEvent, "type" | "op" | "name">): boolean;
  see(event: RecordedEvent): void;
  /** The process of this node is about to end. */
  forget(node: NodeId): void;
  /** Null when the condition is true; otherwise a clause that says what is missing. */
  missing(condition: KindCondition | RoleCondition, running: readonly NodeId[]): string | null;
  /** For a kind that can tell whether it has recovered: null when it has, otherwise a clause that says what is missing. */
  unready?(running: readonly NodeId[], views: readonly NodeView[]): string | null;
  acts?(acts: Acts): KindActs;
}

export interface KindActs {
  /** Adds the action's options to its request, when the client's turn has come. */
  withOptions(request: Mutable<DataRequest>, action: DataAction, client: string): Made | string;
  /** Like {@link Acts.perform}. */
  perform(action: KindAction, done: Done, client: string | undefined): void;
}

/** Gets the faults of one storm in the order of their beginnings. */
export interface KindStorm {
  /** How long a fault lasts at least, unless the storm's `longest` is shorter. */
  readonly leastMs?: TimeMs;
  /** Null when there are too few nodes. */
  faultOf(kind: KindFault | SystemFault, nodes: readonly NodeId[]): Fault | null;
  allows(fault: Fault, at: TimeMs): boolean;
  /** The fault is planned, and its nodes are back at `end`. */
  note(fault: Fault, at: TimeMs, end: TimeMs): void;
}

/** Reads a recorded session that is saved as a scenario. */
export interface KindRecording {
  /** How often a node probes another one. */
  readonly probeMs: TimeMs;
  /** Whether the values of the key on a node follow from the recorded writes. */
  hasPlainValues(key: string): boolean;
  /** The options that a step must name. `recorded` is null in sessions that did not record options. */
  optionsOf(request: Request, recorded: Detail | null): Detail;
}
