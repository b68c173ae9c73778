/** A thread that does the long work of experiments, one job at a time. */
import { parentPort } from "node:worker_threads";
import { LabError } from "../../../shared/contract/errors.ts";
import { usualSeed } from "../../../shared/contract/runs.ts";
import {
  type Column,
  columnFile,
  measuredIn,
  planScenario,
  planSession,
  seedFigures,
} from "../../../shared/kinds/experiments.ts";
import { ScenarioError } from "../../../shared/scenario/parse.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { finish, type Work } from "../../../shared/work.ts";
import { disposable } from "../../files/with-file.ts";

export type Jobs = typeof jobs;
export type News = { readonly share: number } | { readonly result: unknown } | { readonly refusal: string };

const reportEveryMs = 250;

const post = (news: News): void => parentPort!.postMessage(news, []);

function reporting<Result>(work: Work<Result>): Result {
  for (let next = 0; ;) {
    const step = work.next();
    if (step.done === true) return step.value;
    if (performance.now() < next) continue;
    post({ share: step.value });
    next = performance.now() + reportEveryMs;
  }
}

/** Most threads only simulate, so the code for files is loaded when it is needed. */
const jobs = {
  planScenario: (scenario: Scenario) => finish(planScenario(scenario)),
  async planSession(
    path: string,
    { check, isMeasured }: { readonly check: boolean; readonly isMeasured: boolean },
  ) {
    const { SessionFile } = await import("../../sessions/file.ts");
    using file = disposable(SessionFile.open(path, check));
    return {
      ...finish(
        planSession({
          name: file.meta.name,
          source: file.source,
          note: file.noteOnEvents,
          pages: file.pages(),
        }),
      ),
      measured: isMeasured ? measuredIn(file.pages()) : undefined,
    };
  },
  figures: (scenario: Scenario, seed: number) => reporting(seedFigures(scenario, seed)),
  file: columnFile,
  async record(column: Column, leftOut: readonly string[], folder: string, version: string) {
    const { leaveRun, simulatedRun } = await import("../../scenario/run-folder.ts");
    const [{ scenario }, { file, text }] = [column, columnFile(column, leftOut)];
    const result = simulate({ scenario, seed: usualSeed, version, buggify: false, hasher: null });
    const run = simulatedRun(`${scenario.name}, seed ${usualSeed}, simulated`, text, result, false);
    leaveRun(folder, run, { force: true, file });
  },
};

async function work(name: keyof Jobs, args: unknown[]): Promise<void> {
  try {
    post({ result: await (jobs[name] as (...all: unknown[]) => unknown)(...args) });
  } catch (error) {
    if (!(error instanceof LabError || error instanceof ScenarioError)) throw error;
    post({ refusal: error.message });
  }
}

parentPort!.on("message", ([name, args]: Parameters<typeof work>) => void work(name, args));
