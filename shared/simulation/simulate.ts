/** Simulates a scenario from beginning to end. ./simulation does the same in steps, for callers that may cancel. */
import { Simulation } from "./simulation.ts";
import type { SimulationOptions, SimulationResult } from "./types.ts";

/** A run that does not end by itself is ended after this much virtual time, with the verdict "unknown". */
export const virtualMsMax = 25 * 3_600_000;
const strideMs = 60_000;

export function simulate(options: SimulationOptions): SimulationResult {
  const simulation = new Simulation(options);
  while (simulation.virtualMs < virtualMsMax && simulation.advance(strideMs));
  return simulation.result();
}
