/**
 * Simulates a scenario from beginning to end. ./simulation does the same in steps, for callers that may cancel.
 *
 * A finished run dies young. The collector of young objects copies all that an old object refers to, even a dead one.
 * So nothing that outlives a run may refer to it: no WeakMap of a module, and no getter of an object literal. For the
 * same reason, a hunt turns off V8's pretenuring. `node --trace-gc` shows a mistake as a heap that grows by megabytes
 * with each seed.
 */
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

/** A window holds all events of a run. */
const eventsMax = 100_000;
const happeningsAtOnce = 1_000;

/** A run that is too long for a window is ended, with the verdict "unknown". */
export function simulateForWindow(options: SimulationOptions): SimulationResult {
  const running = new Simulation(options);
  const goesOn = () => running.events < eventsMax && running.virtualMs < virtualMsMax;
  while (goesOn() && running.advance(virtualMsMax - running.virtualMs, happeningsAtOnce));
  const isCut = !running.isOver && running.events >= eventsMax;
  const result = running.result();
  const broken = `It has more than ${eventsMax.toLocaleString("en")} events. Send fewer messages, or use the command "lightcone simulate".`;
  return isCut ? { ...result, verdict: { ...result.verdict, broken } } : result;
}
