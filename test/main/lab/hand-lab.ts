/** A lab of real processes for an instructor. */
import { setTimeout as sleep } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { answerMsFor } from "../../../shared/lab/pacer.ts";
import type { LabOptions } from "../../../main/lab/lab.ts";
import type { Examined } from "../../shared/lab/hand/instructor.ts";
import { truthAt } from "./replicas/real-session.ts";
import { eventually, RunningLab } from "./running-lab.ts";

export const forInstructor = (lab: RunningLab): RunningLab & Examined =>
  Object.assign(lab, {
    send: lab.call.bind(lab),
    until: eventually,
    talk: () => sleep(answerMsFor() + 500),
    wait: (ms: number) => sleep(ms),
    truthAt: async (node: string) => truthAt(await lab.node(node)),
  });

/** It has no cluster unless it resumes one, and it is closed when the test ends. */
export async function realLab(options: Partial<LabOptions> = {}): Promise<RunningLab & Examined> {
  const all: Partial<LabOptions> = { pace: "slow", ...options };
  const lab = options.resume === undefined ? RunningLab.withoutCluster(all) : await RunningLab.start(all);
  onTestFinished(() => lab.close());
  return forInstructor(lab);
}
