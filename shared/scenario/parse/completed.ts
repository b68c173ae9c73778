/** Completes a scenario that is valid by its schema: with its system, the defaults of its kind, and its load's checks. */
import { shippedWorkloadOf } from "../workload/named.ts";
import { dialectOf } from "../../kinds/dialects.ts";
import type { Scenario } from "../schema.ts";
import { spelt } from "./features.ts";
import { workloads } from "../../workloads/all.ts";
import { addedChecks } from "../workload/defaults.ts";
import type { NamedSystem } from "../../node/system-file.ts";
import type { AlgorithmInfo } from "../../node/algorithm-info.ts";

/** `algorithm`: the user's algorithm that it names, once that is loaded. */
export function completed(
  parsed: Scenario,
  source: unknown,
  system: NamedSystem | undefined,
  algorithm?: AlgorithmInfo,
): Scenario {
  const named = system ? { ...parsed, cluster: { ...parsed.cluster, system } } : parsed;
  const dialect = dialectOf(named.cluster);
  const scenario = withClients(dialect.withDefaults?.(named, spelt(source)) ?? named, source);
  if (scenario.load === undefined) return scenario;
  // They come last, so that a problem is reported at the line of its expectation.
  const added = dialect.promises?.(scenario, algorithm) ?? addedChecks(scenario);
  return { ...scenario, expect: [...scenario.expect, ...added] };
}

/** A workload's clients are spread evenly over the nodes. Real servers have more by their own default. */
function withClients(scenario: Scenario, source: unknown): Scenario {
  const { load, cluster } = scenario;
  const name = shippedWorkloadOf(scenario);
  if (load === undefined || name === undefined || spelt(source).load?.clients !== undefined || cluster.system)
    return scenario;
  const { clientsPerNode = 1 } = workloads[name];
  return { ...scenario, load: { ...load, clients: Math.max(1, clientsPerNode * cluster.nodes.length) } };
}
