/** `lightcone run`: plays a scenario on real processes, judges it, and leaves everything that happened in a folder. */
import { basename, extname, join } from "node:path";
import { Command } from "commander";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { readScenario } from "../scenario/read-scenario.ts";
import { assertRoomFor, type RealRunResult, runScenario } from "../scenario/real-run.ts";
import { openRunFolder, realRun, type RunFolder } from "../scenario/run-folder.ts";
import { exitCodes, verdictLines } from "../scenario/verdict-lines.ts";
import { onInterrupts } from "../worker/interrupts.ts";
import { print, printJson, tell } from "../terminal/print.ts";
import { builtRenderer } from "../transfer/viewer.ts";
import { refuse } from "./refuse.ts";
import { scenarioArgument, scenarioPath } from "./scenario-path.ts";
import { parseSeed } from "./seed.ts";

interface RunFlags {
  readonly seed: number;
  readonly out?: string;
  readonly force?: boolean;
  readonly json?: boolean;
}

export function runCommand(version: string): Command {
  return new Command("run")
    .description("Run a scenario on real processes and judge it")
    .argument("<file>", scenarioArgument)
    .option(
      "--seed <number>",
      "the seed of storm and load; processes and networks stay unpredictable",
      parseSeed,
      1,
    )
    .option("--out <folder>", "where the run is left (default: run-<scenario>-<seed>)")
    .option("--force", "use the folder even if it holds something else, which is set aside")
    .option("--json", "print the outcome as one JSON object")
    .addHelpText(
      "after",
      "\nExit code 0: every expectation holds. 1: one is violated. 2: unknown, or the file cannot be used.",
    )
    .action(async (file: string, flags: RunFlags) => {
      try {
        process.exitCode = await run(scenarioPath(file), flags, version);
      } catch (error) {
        process.exitCode = refuse(error, flags.json);
      }
    });
}

async function run(file: string, flags: RunFlags, version: string): Promise<number> {
  const { text, scenario } = readScenario(file);
  const { seed } = flags;
  const folder = flags.out ?? `run-${basename(file, extname(file))}-${seed}`;
  // Checked before the folder of an earlier run is replaced.
  assertRoomFor(scenario);
  const left = openRunFolder(folder, { text, file, force: flags.force === true, rendererDir: builtRenderer });
  try {
    if (left.notice !== null) tell(left.notice);
    return await runInto(left, { text, scenario, folder, flags, version });
  } finally {
    left.close();
  }
}

interface Wish {
  readonly text: string;
  readonly scenario: Scenario;
  readonly folder: string;
  readonly flags: RunFlags;
  readonly version: string;
}

async function runInto(left: RunFolder, { text, scenario, folder, flags, version }: Wish): Promise<number> {
  const { seed } = flags;
  const ending = new AbortController();
  onInterrupts(
    ["SIGINT", "SIGTERM", "SIGHUP"],
    () => ending.abort(),
    () => process.exit(130),
  );
  const result = await runScenario({
    scenario,
    seed,
    version,
    workerEntry: join(import.meta.dirname, "worker.js"),
    signal: ending.signal,
    onProgress: ({ step, of, words }) => {
      if (!flags.json) tell(step === 0 ? words : `step ${step} of ${of}: ${words}`);
    },
  });
  const { verdict, record, ms } = result;
  const page = left.write(realRun(scenario.name, text, { seed, version, ...result }));
  if (flags.json)
    printJson({ seed, version, verdict, events: record.events.length, ms, folder, page: page ?? undefined });
  else print(...inWords(result, folder), ...(page === null ? [] : [page]));
  return exitCodes[verdict.verdict];
}

function inWords({ record, verdict, ms }: RealRunResult, folder: string): string[] {
  const events = `${record.events.length} events in ${(ms / 1_000).toFixed(1)} s, left in ${folder}`;
  return [events, ...verdictLines(verdict)];
}
