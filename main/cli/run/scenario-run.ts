/** What `lightcone run` and `lightcone simulate` have in common: their first options, the folder of the run, and the command that repeats it. */
import { basename, extname } from "node:path";
import type { Command } from "commander";
import { keptChange, type Source } from "../../../shared/contract/source.ts";
import { needsOwnAlgorithm, parseLesson } from "../../../shared/scenario/parse.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { shellWord } from "../../files/path.ts";
import { codeFlag } from "../../../shared/scenario/code-files.ts";
import { playingOf } from "../../kinds/playing.ts";
import { namesAlgorithm } from "./algorithm-names.ts";
import { linkLatest } from "../../scenario/latest-link.ts";
import { type FinishedRun, type LeftRun, openRunFolder, simulatedRun } from "../../scenario/run-folder.ts";
import { play, type Played, type Run, type Watcher } from "../../scenario/simulated-run.ts";
import { tell } from "../../terminal/print.ts";
import { builtRenderer } from "../../transfer/viewer.ts";
import { allowCodeOption } from "./allow-code.ts";
import { junitOption } from "./junit.ts";
import type { NamedScenario } from "../kind-playing.ts";
import {
  flagsOfArgument,
  type ScenarioFlags,
  scenarioOrAlgorithm,
  settingsOption,
} from "./scenario-argument.ts";
import { publishedBugPath } from "./scenario-path.ts";
import { parseSeed } from "../typed-values.ts";
import { type Offer, ScenarioCommand } from "./shipped-names.ts";

export interface RunFlags extends ScenarioFlags {
  readonly seed: number;
  readonly out?: string | undefined;
  readonly force?: boolean | undefined;
  readonly json?: boolean;
  readonly junit?: string;
}

export const usualRunFolder = (name: string, seed: number | string): string => `run-${name}-${seed}`;

export const runCommandFor = (name: string, aboutSeed: string, offer: Offer): Command =>
  new ScenarioCommand(name, offer)
    .argument("<file>", scenarioOrAlgorithm)
    .option(
      "--seed <number>",
      `${aboutSeed}; without this flag, a scenario's "seed" field overrides the default`,
      parseSeed,
      1,
    )
    .option(
      "--out <folder>",
      `the output folder of the run (default: ${usualRunFolder("<scenario>", "<seed>")})`,
    )
    .option("--force", "use the folder even if it holds something else, which is set aside")
    .addOption(settingsOption())
    .addOption(allowCodeOption())
    .option("--json", "print the outcome as one JSON object")
    .addOption(junitOption());

/** A typed seed comes first, then the scenario's, and then the flag's default. */
export function seedOf(command: Command, { seed }: Scenario): number {
  const flag = command.opts<RunFlags>().seed;
  return command.getOptionValueSource("seed") === "default" ? (seed ?? flag) : flag;
}

/** Takes the folder before `begin` is called, and writes the run into it. `name` is that of the usual folder. */
export async function withRunFolder<Result>(
  { file, text, source }: Pick<NamedScenario, "file" | "text" | "source">,
  { seed, out, force = false }: Pick<RunFlags, "seed" | "out" | "force">,
  begin: (folder: string) => Promise<{ result: Result; run: FinishedRun }>,
  name = basename(file, extname(file)),
): Promise<{ result: Result; left: LeftRun }> {
  const folder = out ?? usualRunFolder(name, seed);
  const opened = openRunFolder(folder, { text, file, source, force, rendererDir: builtRenderer });
  try {
    if (opened.notice !== null) tell(opened.notice);
    const { result, run } = await begin(folder);
    const left = opened.write(run);
    if (out === undefined) linkLatest(folder);
    return { result, left };
  } finally {
    const failure = opened.earlierFailure();
    if (failure !== null) tell(`The earlier run in this folder was violated, and is kept in ${failure}.`);
    opened.close();
  }
}

/** The fields of `--json` that all three commands have. */
export const leftJson = ({ folder, page, reportFile, report, phases }: LeftRun): object => ({
  folder,
  page: page ?? undefined,
  report: reportFile,
  ...report.timing,
  conditions: report.conditions,
  phases: phases(),
});

export const againCommand = (command: string, named: NamedScenario, seed: number): string =>
  `lightcone ${command} ${shellWord(named.file)} --seed ${seed}${flagsOfArgument(named)}`;

/** The command that shrinks the failure which a run has left in `folder`. Steps are never shrunk. */
export function shrinkCommand(scenario: Scenario, folder: string): string | undefined {
  const { load, storm } = scenario;
  const isRandom = storm !== undefined || (load !== undefined && load.for > 0 && load.replay === undefined);
  // The bare name of a folder could be that of a subcommand, or of a shipped algorithm.
  const isTaken = folder === "merge" || namesAlgorithm(folder) || publishedBugPath(folder) !== null;
  return isRandom
    ? `lightcone hunt ${shellWord(isTaken ? `${folder}/` : folder)}${codeFlag(scenario)}`
    : undefined;
}

/** Simulates a scenario with the code that it names. */
export const simulateNamed = async (named: NamedScenario, run: Run, watcher: Watcher): Promise<Played> =>
  playingOf(named.scenario.cluster).simulate?.(named, run, watcher) ?? {
    result: await play(run, watcher),
    printed: [],
  };

/** Simulates all that the slides of a scenario need. `finished` is what its folder keeps. */
export async function simulateWithChanges(
  named: NamedScenario,
  run: Run,
  watcher: Watcher,
): Promise<{ played: Played; finished: FinishedRun }> {
  const played = await simulateNamed(named, run, watcher);
  const finished = simulatedRun(run.scenario.name, named.text, played.result, run.buggify);
  return { played, finished: { ...finished, changes: await ownChanges(named, run, watcher) } };
}

/** Simulates those changes of a lesson that its slides cannot: they need the user's algorithm. */
async function ownChanges(named: NamedScenario, run: Run, watcher: Watcher): Promise<Source["changes"]> {
  if (named.source === undefined || named.scenario.changes === undefined) return undefined;
  const changes: Source["changes"] = [];
  for (const scenario of parseLesson(named.text, named.file, named.info).twins.filter(needsOwnAlgorithm)) {
    if (watcher.signal.aborted) break;
    const { result } = await simulateNamed(named, { ...run, scenario, buggify: false }, watcher);
    changes.push(keptChange(result));
  }
  return changes;
}
