/** Changes the faults of an experiment, which are in its steps and in its plan. */
import type { Action, Scenario } from "../../../scenario/schema.ts";

export function withFaults(scenario: Scenario, change: (action: Action) => Action): Scenario {
  const planned = scenario.planned!;
  return {
    ...scenario,
    steps: scenario.steps.map((step) => ({ ...step, do: step.do.map(change) })),
    planned: { ...planned, faults: planned.faults.map((fault) => ({ ...fault, do: change(fault.do) })) },
  };
}
