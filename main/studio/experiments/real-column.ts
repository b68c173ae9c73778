/** Plays a column of an experiment on real processes, beside the lab's cluster. Only its measurements are kept. */
import { LabError } from "../../../shared/contract/errors.ts";
import { usualSeed } from "../../../shared/contract/runs.ts";
import { lengthMsOf } from "../../../shared/kinds/experiments.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { isProcessStart } from "../../../shared/trace/faults/processes.ts";
import { OutlineFold } from "../../../shared/trace/outline/fold.ts";
import { figuresOfFold, type RunFigures } from "../../../shared/trace/outline/run-figures.ts";
import { type RealRunOptions, runScenario } from "../../scenario/real-run.ts";

const reportEveryMs = 500;

/** Rejects with LabError when the run ends early, because its figures would be those of fewer requests. */
export async function measureOnProcesses(
  scenario: Scenario,
  options: Pick<RealRunOptions, "workerEntry" | "version" | "signal">,
  onShare: (share: number) => void,
): Promise<RunFigures> {
  let fold: OutlineFold | undefined;
  let beganAt: number | undefined;
  const lengthMs = lengthMsOf(scenario);
  const report = () =>
    onShare(Math.min(0.99, beganAt === undefined ? 0 : (performance.now() - beganAt) / lengthMs));
  const timer = setInterval(report, reportEveryMs);
  try {
    const { verdict } = await runScenario({
      ...options,
      scenario,
      seed: usualSeed,
      audience: {
        admitTo: () => undefined,
        onRecorded(_session, events) {
          (fold ??= new OutlineFold(events[0]!)).take(events);
          if (events.some(isProcessStart)) beganAt ??= performance.now();
        },
      },
    });
    if (verdict.broken !== null) throw new LabError("node_failed", verdict.broken);
    return figuresOfFold(fold!);
  } finally {
    clearInterval(timer);
  }
}
