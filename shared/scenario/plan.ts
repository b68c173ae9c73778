/**
 * The plan of a scenario's storm and load for one seed: every fault and every operation with a fixed time.
 *
 * If a failing run has such a plan, it can be made smaller: when one fault is removed, all others stay where they were.
 * The storm and the load have separate random sources, so a change in one does not change the other. Every fault of the
 * storm also ends within it. If something is still wrong then, the interpreter repairs it, because it knows the result
 * of each fault.
 */
import { policyOf } from "../overload/client-settings.ts";
import { createRandom } from "../random.ts";
import type { Plan, Scenario } from "./schema.ts";
import { clientOf, dialectOf } from "../kinds/dialects.ts";
import { type Draw, drawFrom } from "../draw.ts";
import { changesMembers } from "./workload/members.ts";
import { isSticky, plannedLoad } from "./workload/planned-load.ts";
import { stormOf } from "./plan/storm.ts";

/**
 * Returns the same plan for the same scenario and seed (0 to 2^53 - 1). If the scenario contains a plan, only that
 * counts. The load of programs and real servers is not part of the plan.
 */
export function planOf(scenario: Scenario, seed: number): Plan {
  const { planned, storm, load } = scenario;
  if (planned !== undefined) return planned;
  const { stormSeed, loadSeed } = seedsOf(seed);
  const faults = storm ? faultsOf(scenario, drawFrom(stormSeed)) : [];
  return {
    faults,
    operations: load ? operationsOf(scenario, drawFrom(loadSeed)) : [],
    ...(load?.client && { client: policyOf(load.client) }),
    ...(load && !isSticky(load) && changesMembers(scenario, faults) && { followsMembers: true }),
    ...(storm && { until: storm.for }),
    ...(storm?.restarts === false && { restarts: false }),
  };
}

function operationsOf(scenario: Scenario, draw: Draw): Plan["operations"] {
  const dialect = dialectOf(scenario.cluster);
  const own = dialect.operations?.(scenario, draw);
  if (own !== undefined) return own;
  const client = clientOf(scenario.cluster);
  if (client.realTime !== undefined) return [];
  return plannedLoad(scenario, draw, client, dialect.load?.(scenario, draw));
}

function faultsOf(scenario: Scenario, draw: Draw): Plan["faults"] {
  const dialect = dialectOf(scenario.cluster);
  return dialect.faults?.(scenario, draw) ?? stormOf(scenario, draw, dialect.storm);
}

export function seedsOf(seed: number): { readonly stormSeed: number; readonly loadSeed: number } {
  const random = createRandom(seed);
  const next = () => Math.floor(random() * 2 ** 32);
  return { stormSeed: next(), loadSeed: next() };
}

/** The same scenario with its storm and load as a plan for this seed. It then runs in the same way under any seed. */
export function expand(scenario: Scenario, seed: number): Scenario {
  const { storm: _storm, load: _load, search: _search, ...others } = scenario;
  return { ...others, planned: planOf(scenario, seed) };
}
