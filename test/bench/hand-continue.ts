/** Continuing a demonstration on real processes, beside starting its cluster. Both end the cluster before. */
import type { CommandParams } from "../../shared/contract/contract.ts";
import { forInstructor } from "../main/lab/hand-lab.ts";
import { RunningLab } from "../main/lab/running-lab.ts";
import { Instructor } from "../shared/lab/hand/instructor.ts";
import { beginFigure8, paperCluster } from "../shared/lab/hand/raft-demonstrations.ts";
import { inPairs, median, report } from "./report.ts";

const eventual = { nodes: 3 } as const;

async function fortySteps(by: Instructor): Promise<void> {
  await by.begin(eventual);
  for (let step = 0; step < 40; step++) {
    const [oldest] = await by.waiting();
    await (oldest === undefined ? by.put((step % 3) + 1, `v${step}`) : by.deliver(oldest));
  }
}

async function msOf(work: Promise<unknown>): Promise<number> {
  const from = performance.now();
  await work;
  return Math.round(performance.now() - from);
}

async function measure(
  bench: string,
  cluster: CommandParams<"cluster.new">,
  demonstrate: (by: Instructor) => Promise<void>,
  target?: number,
): Promise<void> {
  const lab = forInstructor(await RunningLab.start({ nodes: 1, pace: "slow" }));
  try {
    await demonstrate(new Instructor(lab));
    const from = { session: (await lab.state()).session.id };
    const { steps } = await lab.call("hand.steps", {});
    const { own, peer } = await inPairs(
      () => msOf(lab.call("hand.continue", { from })),
      () => msOf(lab.call("cluster.new", { ...cluster, load: 0 })),
    );
    report({
      bench,
      value: median(own.map((ms, pair) => ms / peer[pair]!)),
      unit: "times the time of starting the cluster",
      ...(target !== undefined && { target }),
      better: "lower",
      detail: { steps: steps.length, ms: own, startMs: peer },
    });
  } finally {
    await lab.close();
  }
}

export async function handContinue(): Promise<void> {
  await measure("hand-continue", eventual, fortySteps, 2);
  await measure("hand-continue-figure-8", paperCluster, beginFigure8);
}
