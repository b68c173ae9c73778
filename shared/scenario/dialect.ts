/**
 * A dialect: what a kind of node adds to the checking, playing and judging of scenarios. Every part is optional. A kind
 * without any has puts, gets, deletes and calls, the general faults and the general expectations.
 *
 * A dialect must not import ../kinds/dialects.ts or a module that does, except for types.
 */
import type { TimeMs } from "../ids.ts";
import type { Problem } from "../text/settings/problem.ts";
import type { Causality } from "../trace/causality.ts";
import type { Detail, RecordedEvent } from "../trace/event.ts";
import type { Subject } from "./expectations/subject.ts";
import type { Request } from "./from-session/requests.ts";
import type { KindRequest } from "../kinds/dialects.ts";
import type { Names } from "./parse/names.ts";
import type { Draw } from "../draw.ts";
import type { KindStorm } from "./plan/fault.ts";
import type { KindWatch } from "./run/kind-watch.ts";
import type { Check } from "./schema/expectations.ts";
import type { LoadWriter } from "./workload/planned-load.ts";
import type { CallRecord, ClientCall, ExpectationResult, RunRecord } from "./run.types.ts";
import type { Expectation, Plan, Scenario, ScenarioSource } from "./schema.ts";
import type { Client } from "./workload/client.ts";

type Cluster = Scenario["cluster"];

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

/** Reads a recorded session that is saved as a scenario. */
export interface KindRecording {
  /** How often a node probes another one. */
  readonly probeMs: TimeMs;
  /** Whether the values of the key on a node follow from the recorded writes. */
  hasPlainValues(key: string): boolean;
  /** The options that a step must name. `recorded` is null in sessions that did not record options. */
  optionsOf(request: Request, recorded: Detail | null): Detail;
}
