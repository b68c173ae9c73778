/** A simulated lab for an instructor. */
import type { Pace } from "../../../../shared/contract/state.ts";
import { truthAt } from "../../improvised/replicas/simulated.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import type { Examined } from "./instructor.ts";

export function simulatedLab(seed = 1, pace: Pace = "slow"): DrivenLab & Examined {
  const driven = new DrivenLab(pace, seed);
  return Object.assign(driven, {
    talk: async () => driven.lab.advance(600_000),
    wait: (ms: number) => driven.pass(ms),
    truthAt: (node: string) => truthAt(node, driven.lab.machineOf(node)),
  });
}
