/** A reduction of a scenario on real processes: some of the faults that one seed has drawn, and a stretch of its load. */
import type { TimeMs } from "../../ids.ts";
import { planOf } from "../plan.ts";
import { playedPart } from "../played-part.ts";
import type { Plan, Scenario } from "../schema.ts";
import { type WholeFault, wholeFaultsOf } from "./faults.ts";

/** Times of the whole scenario. */
export interface Span {
  readonly from: TimeMs;
  readonly to: TimeMs;
}

/** The run of a reduction begins at `from`, and its load ends at `to`. Its faults keep their lengths and distances. */
export interface Reduction extends Span {
  /** Positions among the whole scenario's faults, in ascending order. */
  readonly faults: readonly number[];
}

export class Reducible {
  readonly faults: readonly WholeFault[];
  readonly whole: Reduction;
  /** False when steps or planned requests have times of their own, so that the run cannot begin later. */
  readonly canBeginLater: boolean;
  readonly #scenario: Scenario;
  readonly #plan: Plan;

  constructor(scenario: Scenario, seed: number) {
    this.#scenario = scenario;
    this.#plan = planOf(scenario, seed);
    this.faults = wholeFaultsOf(this.#plan);
    this.whole = { faults: [...this.faults.keys()], from: 0, to: scenario.load?.for ?? 0 };
    this.canBeginLater = scenario.steps.length === 0 && this.#plan.operations.length === 0;
  }

  /** The reduction as a scenario with a plan instead of a storm. It is no longer a lesson. */
  scenarioOf(reduction: Reduction): Scenario {
    const { name, load, label, expect } = this.#scenario;
    const { storm: _storm, planned: _planned, ...played } = playedPart(this.#scenario);
    const planned = this.#planOf(reduction);
    return {
      ...played,
      name,
      ...(load && { load: { ...load, for: reduction.to - reduction.from } }),
      ...(planned.faults.length + planned.operations.length > 0 && { planned }),
      label,
      expect,
    };
  }

  #planOf({ faults, from }: Reduction): Plan {
    const kept = faults.map((index) => this.faults[index]!);
    const entries = new Set(kept.flatMap((fault) => fault.entries));
    const { until, ...plan } = this.#plan;
    return {
      ...plan,
      faults: plan.faults
        .filter((each) => entries.has(each))
        .map((each) => ({ ...each, at: each.at - from })),
      ...(until !== undefined && { until: Math.max(from, ...kept.map(({ to }) => to)) - from }),
    };
  }
}
