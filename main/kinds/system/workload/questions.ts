/** What the lab asks the process of a workload, and how that process answers. Calls to servers go to another process. */
import { basename } from "node:path";
import type { Circumstances } from "../../../../shared/checks/evidence/types.ts";
import type { History, Operation } from "../../../../shared/checks/types.ts";
import { drawFrom } from "../../../../shared/draw.ts";
import { ownModelOf, ownWorkloadOf } from "../../../../shared/workloads/own.ts";
import type { Generator, Origin, OwnWorkload } from "../../../../shared/workloads/types.ts";
import type { PlugIn } from "../../../plug-ins/plug-in.ts";

export type Completed = Parameters<NonNullable<Generator["completed"]>>[0];

/** `onProgress` tells the watchdog that a long search is not a hang. */
export function answersOf({ file, exported }: PlugIn, onProgress: () => void) {
  const name = basename(file);
  let workload: OwnWorkload;
  let generator: Generator;
  return {
    describeModel: () => ownModelOf(name, exported).name,
    describe() {
      workload = ownWorkloadOf(name, exported);
      const { about, type, functions, access, isEventual } = workload;
      return { about, type, functions, access, ...(isEventual && { isEventual }) };
    },
    begin(seed: number, nodes: number, clients: number): void {
      generator = workload.generator({ draw: drawFrom(seed), nodes, clients });
    },
    next(client: number, since: readonly Completed[]) {
      for (const operation of since) generator.completed!(operation);
      return { invocation: generator.next(client), origin: generator.origin!() };
    },
    again(f: string, earlier: Origin, since: readonly Completed[]) {
      for (const operation of since) generator.completed!(operation);
      return { invocation: generator.again!(f, earlier), origin: generator.origin!() };
    },
    retry: (failed: Operation, unused: number, history: History) => workload.retry!(failed, unused, history),
    finalReads: (history: History) => workload.finalReads(history),
    judge(history: History, states: number, timeMs: number, circumstances: Circumstances) {
      const deadline = performance.now() + timeMs;
      const isTimeUp = () => {
        onProgress();
        return performance.now() >= deadline;
      };
      return ownModelOf(name, exported).judge(history, { states, isTimeUp }, circumstances);
    },
  };
}

export type Answers = ReturnType<typeof answersOf>;
