/** A simulated lab for an instructor. */
import type { Pace } from "../../../../shared/contract/state.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import type { Subject } from "./instructor.ts";

export function simulatedLab(seed = 1, pace: Pace = "slow"): Subject {
  const driven = new DrivenLab(pace, seed);
  return Object.assign(driven, { talk: async () => driven.lab.advance(600_000) });
}
