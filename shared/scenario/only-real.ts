/** The kinds of node that have no `step`, so that the simulator cannot run them. */
import { isProgram } from "../kinds/program/scenario/cluster.ts";
import type { Scenario } from "./schema.ts";
import { isSystem } from "../kinds/system/scenario/cluster.ts";

/** Null for a kind that can be simulated; otherwise a sentence that says what to do. */
export function whyOnlyReal(cluster: Pick<Scenario["cluster"], "kind">): string | null {
  if (isSystem(cluster)) return 'Real servers cannot be simulated: play the scenario with "lightcone run".';
  return isProgram(cluster)
    ? 'A program runs only as real processes, so it cannot be simulated: play the scenario with "lightcone run".'
    : null;
}

export const isOnlyReal = (cluster: Pick<Scenario["cluster"], "kind">): boolean =>
  whyOnlyReal(cluster) !== null;
