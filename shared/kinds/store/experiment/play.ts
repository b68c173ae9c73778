/** Simulates one run of an experiment. Its events go through the outline and are then forgotten. */
import { badInput } from "../../../contract/errors.ts";
import type { SeedFigures } from "../../../contract/experiment.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { virtualMsMax } from "../../../simulation/simulate.ts";
import { Simulation } from "../../../simulation/simulation.ts";
import type { SimulationOptions } from "../../../simulation/types.ts";
import { OutlineFold } from "../../../trace/outline/fold.ts";
import { figuresOfFold } from "../../../trace/outline/run-figures.ts";
import type { Work } from "../../../work.ts";

/** This many take a few milliseconds. */
const happeningsAtOnce = 200;

/** About how long a planned scenario takes. */
export const lengthMsOf = ({ planned, steps, end }: Scenario): number =>
  Math.max(1, planned?.operations.at(-1)?.at ?? 0, steps.at(-1)?.at ?? 0) + end;

export function* played(
  scenario: Scenario,
  seed: number,
  watching: Pick<SimulationOptions, "onEvents"> = {},
): Work<Simulation> {
  const lengthMs = lengthMsOf(scenario);
  const options = { scenario, seed, version: "", buggify: false, hasher: null, keepEvents: false };
  const running = new Simulation({ ...options, ...watching });
  while (
    running.virtualMs < virtualMsMax &&
    running.advance(virtualMsMax - running.virtualMs, happeningsAtOnce)
  )
    yield Math.min(1, running.virtualMs / lengthMs);
  return running;
}

/** Throws LabError when the run ends early, because its figures would be those of fewer requests. */
export function* seedFigures(scenario: Scenario, seed: number): Work<SeedFigures> {
  let fold: OutlineFold | undefined;
  const simulation = yield* played(scenario, seed, {
    onEvents: (events) => (fold ??= new OutlineFold(events[0]!)).take(events),
  });
  const { broken } = simulation.result().verdict;
  if (broken !== null) throw badInput(broken);
  return { seed, ...figuresOfFold(fold!) };
}
