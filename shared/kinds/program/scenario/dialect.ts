/** What programs add to the checking, playing and judging of scenarios. The site has another (main/site/plugins.ts). */
import type { NodeId } from "../../../ids.ts";
import type { Dialect } from "../../../scenario/dialect.ts";
import type { Judges } from "../../../scenario/expectations/subject.ts";
import type { Scenario, ScenarioSource } from "../../../scenario/schema.ts";
import { fatalIn } from "../../../trace/misbehaviour.ts";
import { workloads } from "../../../workloads/all.ts";
import { programNodes, programSettingsSchema } from "../settings.ts";
import { programClient } from "./client.ts";
import { judgeFigures } from "./judge-figures.ts";
import { programMistake } from "./mistake.ts";
import { nemesisOf } from "./nemesis.ts";
import { programProblems } from "./problems.ts";
import { judgeWorkload, workloadRestsOnTime } from "./workload.ts";
import type { programAdditions } from "../../../scenario/schema/programs.ts";

/** What a scenario of programs has where its file says nothing. It differs from the schema's defaults. */
function withProgramDefaults(scenario: Scenario, source: ScenarioSource): Scenario {
  const { cluster, load, expect } = scenario;
  const written = source.cluster.nodes;
  const nodes = typeof written === "number" ? (programNodes(written) as NodeId[]) : cluster.nodes;
  const workload = programSettingsSchema.safeParse(cluster.settings).data?.workload;
  const perNode = (workload && workloads[workload].clientsPerNode) ?? 1;
  const clients = source.load?.clients ?? nodes.length * perNode;
  return {
    ...scenario,
    cluster: { ...cluster, nodes },
    ...(load && { load: { ...load, clients } }),
    expect: expect.length > 0 ? expect : [{ workload: {} }],
  };
}

const judges: Judges<keyof typeof programAdditions.expectations> = {
  workload: { judge: judgeWorkload, reads: "calls", seesEnding: true, restsOnTime: workloadRestsOnTime },
  figures: { judge: judgeFigures, reads: "calls", seesEnding: true },
};

export const programDialect: Dialect = {
  withDefaults: withProgramDefaults,
  problems: programProblems,
  promises: ({ expect }) =>
    expect.some((each) => "workload" in each || "check" in each) ? [] : [{ workload: {} }],
  faults: nemesisOf,
  client: programClient,
  judges,
  mistakeIn: programMistake,
  real: { fatalIn, isMistakeResult: true },
};
