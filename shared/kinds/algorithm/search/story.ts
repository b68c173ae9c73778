/** The shortest story of a failure: few steps, as a scenario by hand. */
import type { Scenario } from "../../../scenario/schema.ts";
import { fewestSteps } from "../explore/alone.ts";
import type { Model, Step } from "./model.ts";
import { replayed, writtenSteps } from "./replay.ts";
import { type Shortened, shortened } from "./shorten.ts";

/** Steps that break a property in the model. */
export interface Failing {
  readonly model: Model;
  readonly steps: readonly Step[];
  /** The name of the property, or `mistake`. */
  readonly broken: string;
}

export interface Story {
  /** The simulator has played it, and has found the property broken. */
  readonly scenario: Scenario;
  /** The number of steps by hand. */
  readonly steps: readonly [before: number, after: number];
  readonly isMinimal: boolean;
}

/** A run of the model costs about this share of a simulated one, by which a budget is given. */
const runsPerSimulation = 20;

const explorableSteps = 14;

const lengthOf = (model: Model, steps: readonly Step[]): number => writtenSteps(model, steps).flat().length;

/** Removing steps cannot find another way to the failure. For a short one, a breadth-first search can. */
function shortest({ model, steps, broken }: Failing, budget: number): Shortened {
  const short = shortened(model, steps, broken, budget * runsPerSimulation);
  const { length } = short.steps;
  if (length > explorableSteps || model.detail.hasTime) return short;
  const fewer = fewestSteps(model, broken, length - 1, budget * runsPerSimulation);
  const other = fewer && shortened(model, fewer, broken, budget * runsPerSimulation);
  return other && lengthOf(model, other.steps) < lengthOf(model, short.steps) ? other : short;
}

/** `budget` is in simulated runs. Null when the simulator does not confirm the failure. */
export function storyOf(failing: Failing, budget: number): Story | null {
  const { model, broken } = failing;
  const short = shortest(failing, budget);
  for (const steps of [short.steps, failing.steps]) {
    const scenario = replayed(model, steps, broken)?.scenario;
    if (scenario !== undefined)
      return {
        scenario,
        steps: [lengthOf(model, failing.steps), lengthOf(model, steps)],
        isMinimal: short.isMinimal && steps === short.steps,
      };
  }
  return null;
}
