/** What a scenario of programs has where its file says nothing. It differs from the schema's defaults. */
import type { NodeId } from "../../../ids.ts";
import { programNodes, programSettingsSchema } from "../settings.ts";
import type { Scenario, ScenarioSource } from "../../../scenario/schema.ts";
import { workloads } from "../../../workloads/all.ts";

export function withProgramDefaults(scenario: Scenario, source: ScenarioSource): Scenario {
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
