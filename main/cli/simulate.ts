/**
 * `lightcone simulate`: plays a scenario on virtual time. Scenario, seed and version determine the whole run: the same
 * three always give the same trace. When another version behaves differently, `--compare` shows the first event that
 * differs.
 */
import { basename, extname } from "node:path";
import { setImmediate as breathe } from "node:timers/promises";
import { Command } from "commander";
import { takesRarePaths } from "../../shared/scenario/rare-paths.ts";
import { firstDifference } from "../../shared/simulation/canonical.ts";
import { Simulation } from "../../shared/simulation/simulation.ts";
import type { SimulationResult } from "../../shared/simulation/types.ts";
import { readScenario } from "../scenario/read-scenario.ts";
import { nativeHasher } from "../scenario/native-hasher.ts";
import { openRunFolder, readRunFolder, simulatedRun } from "../scenario/run-folder.ts";
import { exitCodes, verdictLines } from "../scenario/verdict-lines.ts";
import { onInterrupts } from "../worker/interrupts.ts";
import { print, printJson, tell } from "../terminal/print.ts";
import { builtRenderer } from "../transfer/viewer.ts";
import { refuse } from "./refuse.ts";
import { scenarioArgument, scenarioPath } from "./scenario-path.ts";
import { parseSeed } from "./seed.ts";

interface SimulateFlags {
  readonly seed: number;
  readonly out?: string;
  readonly force?: boolean;
  readonly json?: boolean;
  readonly expectSha256?: string;
  readonly compare?: string;
  readonly rarePaths?: boolean;
}

/** How long the simulation may use the thread before other work gets its turn. */
const sliceMs = 50;
/**
 * How much is simulated between two looks at the clock: limited by virtual time, and by the number of steps, since a
 * step of a large cluster takes 1 ms.
 */
const strideMs = 100;
const strideHappenings = 20;
const progressMs = 2_000;

export function simulateCommand(version: string): Command {
  return new Command("simulate")
    .description("Run a scenario on virtual time: the same seed, the same run")
    .argument("<file>", scenarioArgument)
    .option("--seed <number>", "the seed of everything random", parseSeed, 1)
    .option("--out <folder>", "where the run is left (default: run-<scenario>-<seed>)")
    .option("--force", "use the folder even if it holds something else, which is set aside")
    .option("--json", "print the outcome as one JSON object")
    .option("--expect-sha256 <hash>", "fail when the trace has another hash")
    .option("--compare <folder>", "show the first event at which this run differs from the one in the folder")
    .option("--rare-paths", "switch rare paths on by seed, as a hunt does (default: unless it is a lesson)")
    .option("--no-rare-paths", "leave them off")
    .addHelpText(
      "after",
      "\nExit code 0: every expectation holds. 1: one is violated, or the trace is not the expected one. 2: unknown.",
    )
    .action(async (file: string, flags: SimulateFlags) => {
      try {
        process.exitCode = await runSimulation(scenarioPath(file), flags, version);
      } catch (error) {
        process.exitCode = refuse(error, flags.json);
      }
    });
}

async function runSimulation(file: string, flags: SimulateFlags, version: string): Promise<number> {
  const { text, scenario } = readScenario(file);
  const { seed } = flags;
  const earlier = flags.compare === undefined ? null : readRunFolder(flags.compare);
  const folder = flags.out ?? `run-${basename(file, extname(file))}-${seed}`;
  const rarePaths = flags.rarePaths ?? takesRarePaths(scenario);
  const left = openRunFolder(folder, { text, file, force: flags.force === true, rendererDir: builtRenderer });
  let result: SimulationResult;
  let page: string | null;
  try {
    if (left.notice !== null) tell(left.notice);
    const hasher = nativeHasher();
    const simulation = new Simulation({ scenario, seed, version, buggify: rarePaths, hasher });
    await play(simulation);
    result = simulation.result();
    page = left.write(simulatedRun(scenario.name, text, result, rarePaths));
  } finally {
    left.close();
  }
  const differences = [
    ...differenceFromHash(result, flags.expectSha256),
    ...(earlier === null ? [] : differenceFromRun(result, flags.compare!, earlier)),
  ];
  if (flags.json) printJson({ ...summary(result), folder, differences, page: page ?? undefined });
  else print(...inWords(result, folder, differences), ...(page === null ? [] : [page]));
  return differences.length > 0 ? exitCodes.violated : exitCodes[result.verdict.verdict];
}

/** Plays to the end, or to the first interrupt. */
async function play(simulation: Simulation): Promise<void> {
  const interrupted = new AbortController();
  onInterrupts(
    ["SIGINT", "SIGTERM"],
    () => interrupted.abort(),
    () => process.exit(130),
  );
  let toldAt = performance.now();
  while (!interrupted.signal.aborted) {
    const end = performance.now() + sliceMs;
    while (performance.now() < end) if (!simulation.advance(strideMs, strideHappenings)) return;
    if (end - toldAt > progressMs) {
      toldAt = end;
      const seconds = (simulation.virtualMs / 1_000).toFixed(1);
      tell(`${seconds} s of virtual time, ${simulation.events} events`);
    }
    await breathe();
  }
}

const summary = ({ seed, version, verdict, traceSha256, events, virtualMs, reached }: SimulationResult) => ({
  seed,
  version,
  verdict,
  traceSha256,
  events,
  virtualMs,
  reached,
});

function inWords(result: SimulationResult, folder: string, differences: readonly string[]): string[] {
  const { verdict, seed, version, traceSha256, events, virtualMs } = result;
  return [
    `${events} events in ${(virtualMs / 1_000).toFixed(1)} s of virtual time, left in ${folder}`,
    ...verdictLines(verdict),
    ...differences,
    `seed: ${seed}`,
    `version: ${version}`,
    `trace sha256: ${traceSha256}`,
  ];
}

function differenceFromHash({ traceSha256 }: SimulationResult, expected: string | undefined): string[] {
  if (expected === undefined || expected.toLowerCase() === traceSha256) return [];
  return [
    `The trace is not the expected one (${expected}): give --compare a folder of that run to see the first event that differs.`,
  ];
}

function differenceFromRun(
  { record, seed, version }: SimulationResult,
  folder: string,
  earlier: ReturnType<typeof readRunFolder>,
): string[] {
  const difference = firstDifference(record.events, earlier.events);
  if (difference === null) return [];
  const { index, ours, theirs } = difference;
  const seeds = seed === earlier.seed ? "" : ` It had seed ${earlier.seed}, this one has ${seed}.`;
  return [
    `This run differs from ${folder} (version ${earlier.version}, this is ${version}) from event ${index + 1} on.${seeds}`,
    `  there: ${theirs ?? "it had ended"}`,
    `  here:  ${ours ?? "it has ended"}`,
  ];
}
