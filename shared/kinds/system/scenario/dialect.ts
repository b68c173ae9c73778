/** What real servers add to the checking, playing and judging of scenarios. */
import type { NodeId } from "../../../ids.ts";
import type { Dialect } from "../../../scenario/dialect.ts";
import type { History } from "../../../checks/types.ts";
import type { Gaps, Subject } from "../../../scenario/expectations/subject.ts";
import { startOf } from "../../../trace/faults/cases.ts";
import type { Expectation, Scenario, ScenarioSource } from "../../../scenario/schema.ts";
import { fatalIn, isMisbehaviour } from "../../../trace/misbehaviour.ts";
import { clientNodesOf, systemNodes } from "../traits.ts";
import { AwaitedLoss, withAwaitedLoss } from "./awaited-loss.ts";
import { withNamedLosses } from "./named-losses.ts";
import { crashIn } from "./crash.ts";
import { failingWrites, refusedWrites, unrecoveredNodes } from "./availability.ts";
import { unusedParts } from "./unused-parts.ts";
import { systemProblems } from "./problems.ts";
import { systemStorm } from "./storm.ts";
import { SystemWatch } from "./watch.ts";
import { operationOf, systemClient } from "./client.ts";
import { detailOf } from "../../../events/typed.ts";

type Mix = NonNullable<Scenario["load"]>["mix"];

/** An election takes a second or two, so faults come less often than in a simulation. */
const usualEveryMs = 2_000;

/** What a scenario of real servers has where its file says nothing. It differs from the schema's defaults. */
function withSystemDefaults(scenario: Scenario, source: ScenarioSource): Scenario {
  const { cluster, load, storm } = scenario;
  const info = cluster.system?.info;
  const written = source.cluster.nodes;
  const isUnnamed = written === undefined || typeof written === "number";
  const nodes = (
    info ? systemNodes(info, isUnnamed ? written : cluster.nodes) : isUnnamed ? [] : cluster.nodes
  ) as NodeId[];
  const completed: Scenario = {
    ...scenario,
    cluster: { ...cluster, nodes },
    ...(load && {
      load: {
        ...load,
        clients: source.load?.clients ?? Math.max(1, 2 * clientNodesOf(info, nodes).length),
        mix: load.workload ? load.mix : mixOf(load.mix, source.load?.mix, info?.operations ?? []),
      },
    }),
    ...(storm && source.storm?.every === undefined && { storm: { ...storm, every: usualEveryMs } }),
  };
  return { ...completed, expect: expectationsOf(completed) };
}

/** A mix that is written has only what it names. Without one, a driver that has a set and no keys adds to the set. */
function mixOf(
  mix: Mix,
  written: Partial<Record<keyof Mix, unknown>> | undefined,
  operations: readonly string[],
): Mix {
  if (written !== undefined)
    return {
      ...mix,
      put: written.put === undefined ? 0 : mix.put,
      get: written.get === undefined ? 0 : mix.get,
    };
  return operations.includes("add") && !operations.includes("put") ? { ...mix, put: 0, get: 0, add: 1 } : mix;
}

/** `workload` means what it does for programs: the share of operations that must succeed, beside the load's checks. */
function expectationsOf({ load, expect }: Scenario): Expectation[] {
  return expect.map((expectation): Expectation => {
    if (!("workload" in expectation) || load === undefined) return expectation;
    const { availability, ...others } = expectation.workload;
    if (availability === undefined || Object.keys(others).length > 0) return expectation;
    return { operations: { outcome: "ok", share: availability === "total" ? 1 : availability } };
  });
}

function gapsIn(history: History, { scenario, record, faults, client }: Subject): Gaps {
  const unused = unusedParts(record.events, startOf(record), scenario.cluster.system?.info.parts ?? []);
  if (scenario.load === undefined) return unused;
  // After the few operations of a replay, there may be nothing left that an instance could accept.
  const mustAccept = client.servers === "instances" && scenario.load.replay === undefined;
  const unrecovered = unrecoveredNodes(history, faults, mustAccept);
  return {
    missing: [...unused.missing, ...unrecovered, ...failingWrites(history, faults)],
    notes: [...unused.notes, ...refusedWrites(history, faults)],
  };
}

export const systemDialect: Dialect = {
  gaps: gapsIn,
  withDefaults: withSystemDefaults,
  problems: systemProblems,
  watch: (cluster) => new SystemWatch(cluster),
  awaitedFaults: (scenario, run) => AwaitedLoss.of(scenario, run),
  keptPlan: withAwaitedLoss,
  aimedFaults: withNamedLosses,
  storm: systemStorm,
  client: systemClient,
  operationOf,
  mistakeIn: crashIn,
  real: {
    isMistakeResult: true,
    needsInstalling: true,
    // Faults do not reach nodes that talk past the lab, so the rest of such a run would prove nothing.
    fatalIn(event) {
      const { kind, text = null } = detailOf(event, "misbehaved");
      return isMisbehaviour(event) && kind === "bypass" ? text : fatalIn(event);
    },
    omitsShutdown: true,
    outputEnding: "log",
    hasVaryingFindings: true,
  },
};
