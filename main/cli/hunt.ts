/**
 * `lightcone hunt`: simulates a scenario under thousands of seeds, on all cores, and minimises and keeps the failures.
 */
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, extname, join } from "node:path";
import { Command, Option } from "commander";
import { huntsRarePaths } from "../../shared/scenario/rare-paths.ts";
import { hunt, type HuntProgress } from "../hunt/hunt.ts";
import { moveOldHunt } from "../hunt/hunt-folder.ts";
import { parseSeeds, parseShard } from "../hunt/seeds.ts";
import { readScenario } from "../scenario/read-scenario.ts";
import { exitCodes } from "../scenario/verdict-lines.ts";
import { onInterrupts } from "../worker/interrupts.ts";
import { print, printJson, progressBar, StatusLine, tell } from "../terminal/print.ts";
import { refusing } from "./refuse.ts";
import { scenarioArgument, scenarioPath } from "./scenario-path.ts";
import { parsed, timeLimit, wholeNumber } from "./typed-values.ts";

interface HuntFlags {
  seeds: { from: number; to: number };
  jobs: number;
  time?: number;
  collect?: boolean;
  shard: { index: number; of: number };
  resume?: boolean;
  out?: string;
  force?: boolean;
  minimise: number;
  budget: number;
  json?: boolean;
}

/** Without a terminal, a line of progress is printed this often. */
const quietMs = 10_000;
/** Number of failures that are printed; the ledger has all of them. */
const printedMax = 20;

export function huntCommand(version: string): Command {
  return new Command("hunt")
    .description("Simulate a scenario under many seeds, and minimise the failures")
    .argument("<scenario>", scenarioArgument)
    .addOption(
      new Option("--seeds <range>", "seeds to try, first and last")
        .argParser(parsed(parseSeeds, "a range like 1..10000"))
        .default({ from: 1, to: 10_000 }, "1..10000"),
    )
    .option(
      "--jobs <count>",
      "runs at a time (default, and at most: one per core)",
      (text) => Math.min(wholeNumber(1)(text), availableParallelism()),
      availableParallelism(),
    )
    .option("--time <duration>", "end after this long, like 10m", timeLimit(1))
    .option("--collect", "go on after a failure and collect them all")
    .addOption(
      new Option("--shard <i/n>", "only the ith of every n seeds, for n machines side by side")
        .argParser(parsed(parseShard, "a shard like 2/8, the first number from 1 to the second"))
        .default({ index: 1, of: 1 }, "1/1"),
    )
    .option("--resume", "go on with the hunt in the folder")
    .option("--out <folder>", "where the hunt is kept (default: hunt-<scenario>)")
    .option("--force", "start over in a folder that holds a hunt; the old hunt is set aside")
    .option(
      "--minimise <count>",
      "failures to minimise, at most (without --collect only the first)",
      wholeNumber(0),
      3,
    )
    .option("--budget <runs>", "runs to spend on minimising one failure", wholeNumber(1), 2_000)
    .option("--json", "print the outcome as one JSON object")
    .addHelpText(
      "after",
      "\nExit code 0: every run held. 1: a run violated an expectation. 2: some runs could not be judged, or the hunt was interrupted or could not start.",
    )
    .action(refusing((file: string, flags: HuntFlags) => runHunt(scenarioPath(file), flags, version)));
}

type Ended = "interrupted" | "its time is up" | null;

async function runHunt(file: string, flags: HuntFlags, version: string): Promise<number> {
  const { text, scenario } = readScenario(file);
  const { name, expect } = scenario;
  if (expect.length === 0 && !flags.json) {
    tell(`${file} expects nothing, so only a crash of the code can be found.`);
  }
  const folder = flags.out ?? `hunt-${basename(file, extname(file))}`;
  if (flags.force === true && flags.resume === true) {
    throw new Error("--force starts over and --resume goes on: use only one of them.");
  }
  const movedTo = flags.force === true ? moveOldHunt(folder) : null;
  if (movedTo !== null) tell(`The hunt that was in ${folder} was moved to ${movedTo}.`);
  const ending = new AbortController();
  let ended: Ended = null;
  const end = (why: Ended) => {
    ended ??= why;
    ending.abort();
  };
  onInterrupts(
    ["SIGINT", "SIGTERM", "SIGHUP"],
    () => end("interrupted"),
    () => process.exit(130),
  );
  const timer = flags.time === undefined ? undefined : setTimeout(() => end("its time is up"), flags.time);
  const meter = new ProgressMeter(flags.json === true);
  let progress: HuntProgress;
  try {
    progress = await hunt({
      ...flags.seeds,
      shard: flags.shard,
      text,
      file,
      name,
      version,
      folder,
      resume: flags.resume === true,
      jobs: flags.jobs,
      stopAtFirst: flags.collect !== true,
      minimiseMax: flags.minimise,
      minimiseBudget: flags.budget,
      workerEntry: workerEntry(),
      signal: ending.signal,
      onProgress: (now) => meter.show(now),
    });
  } finally {
    clearTimeout(timer);
    meter.end();
  }
  const verdict = verdictOf(progress, ended);
  const outcome: Outcome = { progress, verdict, ended, folder, file, rarePaths: huntsRarePaths(scenario) };
  if (flags.json) printJson(asJson(outcome));
  else print(...outcomeLines(outcome, flags));
  return exitCodes[verdict];
}

/** The worker lies beside the built command, or in the sources. */
function workerEntry(): string {
  const built = join(import.meta.dirname, "hunt-worker.js");
  return existsSync(built) ? built : join(import.meta.dirname, "..", "hunt", "worker.ts");
}

type Verdict = "holds" | "violated" | "unknown";

interface Outcome {
  readonly progress: HuntProgress;
  readonly verdict: Verdict;
  readonly ended: Ended;
  readonly folder: string;
  readonly file: string;
  readonly rarePaths: boolean;
}

/** A hunt whose time is up has done what was asked; one that was interrupted has not. */
function verdictOf({ failures, done, total }: HuntProgress, ended: Ended): Verdict {
  if (failures.some(({ verdict }) => verdict === "violated")) return "violated";
  const isCut = done < total && (ended === "interrupted" || done === 0);
  return failures.length > 0 || isCut ? "unknown" : "holds";
}

function asJson({ progress, verdict, ended, folder }: Outcome) {
  const { total, done, failures, minimised, reached } = progress;
  return { verdict, ended, folder, total, done, failures, minimised: [...minimised.values()], reached };
}

function outcomeLines({ progress, ended, folder, file, rarePaths }: Outcome, { shard }: HuntFlags): string[] {
  const flag = rarePaths ? " --rare-paths" : "";
  const { done, total, failures, minimised, reached } = progress;
  const lines: string[] = [];
  for (const { seed, verdict, words, found } of failures.slice(0, printedMax)) {
    lines.push(`seed ${seed}: ${verdict}: ${words}: ${found}`);
    const small = minimised.get(seed);
    if (small === undefined) {
      lines.push(`  again: lightcone simulate ${file} --seed ${seed}${flag}`);
      continue;
    }
    const { before, after, isMinimal } = small;
    const sizes = `${before.nodes} → ${after.nodes} nodes, ${before.faults} → ${after.faults} faults, ${before.operations} → ${after.operations} operations`;
    lines.push(
      `  minimised: ${sizes}${isMinimal ? "" : " (the --budget was spent first)"}`,
      `  again: lightcone simulate ${join(small.folder, "scenario.yaml")} --seed ${seed}${flag}`,
    );
  }
  if (failures.length > printedMax) {
    lines.push(`and ${failures.length - printedMax} more seeds: ${join(folder, "ledger.jsonl")}`);
  }
  const paths = Object.entries(reached).toSorted((a, b) => a[1] - b[1]);
  if (paths.length > 0) {
    lines.push(`rare paths reached (runs of ${done}):`);
    for (const [path, runs] of paths) lines.push(`  ${String(runs).padStart(8)}  ${path}`);
  }
  const part = shard.of > 1 ? ` of shard ${shard.index}/${shard.of}` : "";
  lines.push(`${done} of ${total} seeds${part} run, ${failures.length} failed. Kept in ${folder}.`);
  if (ended !== null && done < total)
    lines.push(
      `Ended because ${ended === "interrupted" ? "it was interrupted" : ended}: go on with the same command and --resume.`,
    );
  return lines;
}
/** A rough time: people only want to know whether to wait. */
function timeText(seconds: number): string {
  if (seconds < 90) return `${Math.ceil(seconds)} s`;
  return seconds < 5_400 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3_600)} h`;
}

/** One line that is overwritten on a terminal; elsewhere a new line now and then. */
class ProgressMeter {
  readonly #isQuiet: boolean;
  readonly #status = new StatusLine();
  readonly #startedAt = performance.now();
  #startedWith: number | null = null;
  #shownAt = -Infinity;

  constructor(isQuiet: boolean) {
    this.#isQuiet = isQuiet;
  }

  show(progress: HuntProgress): void {
    const now = performance.now();
    this.#startedWith ??= progress.done;
    const every = this.#status.isTerminal ? 100 : quietMs;
    if (this.#isQuiet || now - this.#shownAt < every) return;
    this.#shownAt = now;
    const { done, total, failures, reached, minimising } = progress;
    const rate = (done - this.#startedWith) / Math.max(0.001, (now - this.#startedAt) / 1000);
    const bar = progressBar(Math.floor((done / Math.max(1, total)) * 20), 20);
    const work = minimising === null ? "" : `, minimising ${minimising}`;
    const left = rate > 0 && done < total ? `, ${timeText((total - done) / rate)} left` : "";
    this.#status.show(
      `${bar} ${done}/${total} seeds, ${rate.toFixed(rate < 10 ? 1 : 0)}/s${left}, ${failures.length} failed, ${Object.keys(reached).length} rare paths${work}`,
    );
  }

  end(): void {
    this.#status.clear();
  }
}
