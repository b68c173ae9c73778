/**
 * `lightcone hunt`: simulates a scenario under thousands of seeds, on all cores, and minimises and keeps the failures.
 * A scenario of real servers or of programs is played on real processes instead (./real.ts).
 */
import { existsSync, realpathSync, statSync } from "node:fs";
import { basename, extname, join, normalize } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Command, Option } from "commander";
import { LabError } from "../../../shared/contract/errors.ts";
import { isOnlyReal } from "../../../shared/scenario/only-real.ts";
import { plural } from "../../../shared/text/phrases.ts";
import { codeHashOf } from "../../hunt/code-hash.ts";
import { autoShard, earlierArray, type FoundShard } from "../../hunt/auto-shard.ts";
import { usableCores } from "../../scenario/cores.ts";
import type { FailedRun } from "../../scenario/failure/failed-run.ts";
import { type FailureGroup, groupFailures } from "../../hunt/groups.ts";
import { type CommonOptions, hunt, type HuntProgress } from "../../hunt/hunt.ts";
import { lockName, moveOldHunt, shardFolder } from "../../hunt/hunt-folder.ts";
import { ledgerName } from "../../hunt/ledger-file.ts";
import type { FoundFailure } from "../../scenario/failure/schema.ts";
import { parseSeeds, parseShard, type Shard } from "../../hunt/seeds.ts";
import { assertPlayable } from "../../scenario/real-run.ts";
import { runFiles } from "../../scenario/run-file-names.ts";
import { exitCodes } from "../run/report.ts";
import { zoneNameWarnings } from "../../../shared/faults/zone-layout.ts";
import { commandLine } from "../../../shared/report/ending.ts";
import { aboutSeeds } from "../../../shared/report/run.ts";
import { onInterrupts } from "../../worker/interrupts.ts";
import { print, printJson, progressBar, StatusLine, tell } from "../../terminal/print.ts";
import { playingOf } from "../../kinds/playing.ts";
import { allowCodeOption } from "../run/allow-code.ts";
import { typedPath } from "../arguments.ts";
import { huntEnding } from "./ending.ts";
import { assertApart, failedRunOf } from "./from-run.ts";
import { keepCommandOf, keepLines } from "./keep-command.ts";
import { mergedName, mergeHelp, runMerge } from "./merge.ts";
import {
  aboutGroups,
  againLines,
  batchCodes,
  checkedLines,
  casesOf,
  failedText,
  failureText,
  groupLines,
  printedMax,
  type Verdict,
  verdictOf,
} from "./outcome.ts";
import {
  huntWithProgress,
  type KeptRun,
  keptRun,
  type LeadingFailure,
  leadingFailure,
  leadingLines,
  planLine,
  realBudget,
  realJobs,
  realJobsText,
  realSeeds,
} from "./real.ts";
import { writeHuntReport } from "./report.ts";
import { sawBriefly, sawLines } from "./saw.ts";
import { builtRenderer } from "../../transfer/viewer.ts";
import { shellWord } from "../../files/path.ts";
import { junitOption, type JunitReport, withJunit } from "../run/junit.ts";
import { refuse, refusing } from "../refuse.ts";
import {
  type ScenarioFlags,
  flagsOfArgument,
  scenarioFromArgument,
  scenarioOrAlgorithm,
  settingsOption,
} from "../run/scenario-argument.ts";
import type { NamedScenario } from "../kind-playing.ts";
import { parsed, timeLimit, wholeNumber } from "../typed-values.ts";
import { programsDir } from "../places.ts";
import { assertKnownName, type Offer, ScenarioCommand } from "../run/shipped-names.ts";

/** `auto` is the number of shards, or null when the engine is to tell it. */
type ShardFlag = Shard | { readonly auto: number | null };

interface HuntFlags extends ScenarioFlags {
  seeds: { from: number; to: number };
  jobs?: number;
  time?: number;
  collect?: boolean;
  shard: ShardFlag;
  resume?: boolean;
  resumeOrBegin?: boolean;
  out?: string;
  force?: boolean;
  minimise: number;
  budget: number;
  json?: boolean;
  junit?: string;
}

/** What a hunt plays. With `failed`, it is the scenario in the folder of that run. */
interface Hunted extends NamedScenario {
  readonly failed?: FailedRun | undefined;
}

/** Whether the user has typed a flag. */
type IsTyped = (flag: keyof HuntFlags) => boolean;

/** Without a terminal, a line of progress is printed this often. */
const quietMs = 10_000;
const lockRetryMs = 1_000;

const huntHelp = `
Exit code 0: every run held. 1: a run violated an expectation. 2: some runs could not be judged, a property under "sometimes" was never true, or the hunt was interrupted or could not start.

Real servers and programs cannot be simulated, so their scenario runs on real processes, with fewer seeds and jobs, or until --time has elapsed. A seed reproduces the faults but not the exact run, so a failed run is kept as it is. The hunt then tries fewer operations, fewer faults and a shorter load, and says how often the smallest plan fails in new runs. That takes at most --budget runs, and stays within --time. --minimise 0 skips this step.

With the folder of a failed "run" or "maelstrom test", the hunt does not search. It shrinks that failure.

--shard auto reads LIGHTCONE_SHARD (like 2/8), Slurm's SLURM_ARRAY_TASK_ID, or Kubernetes' JOB_COMPLETION_INDEX, for which you write auto/N. Each shard uses a folder of its own below --out.

With --shard auto or --resume-or-begin, the exit codes are those for batch engines:
  0  finished, and every run held
  1  finished, and a run violated an expectation
  2  a wrong flag or file, so a retry will not help
  3  not finished, whatever was found: run it again
  4  finished, and some runs could not be judged, or a property under "sometimes" was never true`;

function parseShardFlag(text: string): ShardFlag | null {
  const [isAuto, count] = /^auto(?:\/(.*))?$/i.exec(text.trim()) ?? [];
  if (isAuto === undefined) return parseShard(text);
  if (count === undefined) return { auto: null };
  const shard = parseShard(`1/${count}`);
  return shard && { auto: shard.of };
}

const offer: Offer = {
  first: ["raft-figure-8", "paxos", "storm-replication", "storm-raft", "storm-etcd"],
  takesPublishedBugs: true,
  takesScenario: () => true,
};

const usualFolder = (name: string): string => `hunt-${name}`;

export function huntCommand(version: string): Command {
  return new ScenarioCommand("hunt", offer)
    .usage("[options] <scenario>")
    .argument("<scenario>", `${scenarioOrAlgorithm}; or the folder of a failed run`)
    .addOption(
      new Option(
        "--seeds <range>",
        `seeds to try, first and last (default on real processes without --time: ${realSeeds.from}..${realSeeds.to})`,
      )
        .argParser(parsed(parseSeeds, "a range like 1..10000"))
        .default({ from: 1, to: 10_000 }, "1..10000"),
    )
    .option(
      "--jobs <count>",
      `number of parallel runs (default: one per core that the container or Slurm allows, which is also the most; on real processes, ${realJobsText})`,
      wholeNumber(1),
    )
    .option("--time <duration>", "end after this long, like 10m", timeLimit(1))
    .option("--collect", "continue after a failure, and group all failures")
    .addOption(
      new Option(
        "--shard <i/n>",
        "run only shard i of n (every nth seed); auto or auto/n reads the shard from the batch engine",
      )
        .argParser(
          parsed(
            parseShardFlag,
            "a shard like 2/8, the first number from 1 to the second, or auto, or auto/8",
          ),
        )
        .default({ index: 1, of: 1 }, "1/1"),
    )
    .option("--resume", "resume the hunt in the folder")
    .addOption(
      new Option(
        "--resume-or-begin",
        "resume the hunt in the folder, or begin it if there is none",
      ).conflicts(["resume", "force"]),
    )
    .option("--out <folder>", `where the hunt is kept (default: ${usualFolder("<scenario>")})`)
    .option("--force", "start over in a folder that holds a hunt; the old hunt is set aside")
    .option(
      "--minimise <count>",
      "the maximum number of failures to minimise (without --collect only the first)",
      wholeNumber(0),
      3,
    )
    .option(
      "--budget <runs>",
      `runs to spend on minimising one failure (default on real processes: ${realBudget})`,
      wholeNumber(1),
      2_000,
    )
    .addOption(settingsOption())
    .addOption(allowCodeOption())
    .option("--json", "print the outcome as one JSON object")
    .addOption(junitOption())
    .addHelpText("after", huntHelp)
    .addCommand(mergeCommand(version))
    .action(refusing((file: string, _: HuntFlags, command: Command) => runHunt(file, command, version)));
}

/** `hunt` parses all flags, also those after `merge`. Without folders, `merge` is the name of a scenario's file. */
function mergeCommand(version: string): Command {
  const merge = (folders: string[], _: unknown, { parent }: Command) => {
    const flags = parent!.opts<HuntFlags>();
    if (folders.length === 0) {
      if (statSync("merge", { throwIfNoEntry: false })?.isDirectory() === false)
        return runHunt("merge", parent!, version);
      throw new Error("hunt merge needs the folders of the shards, or the folder that holds them.");
    }
    const other = parent!.options.find(
      (option) =>
        !["--out", "--json", "--junit"].includes(option.long!) &&
        parent!.getOptionValueSource(option.attributeName()) === "cli",
    );
    if (other !== undefined) throw new Error(`${other.long} is not a flag of hunt merge: leave it out.`);
    return withJunit(flags.junit, folders[0]!, async (report) => runMerge(folders, flags, version, report));
  };
  return new Command("merge")
    .description("Merge the shards of a hunt: list the missing seeds, and group the failures")
    .usage("[options] <folders...>")
    .argument("[folders...]", "folders of shards, or folders that hold them", (text, before?: string[]) => [
      ...(before ?? []),
      typedPath(text),
    ])
    .option("--out <folder>", `where the merged hunt is kept (default: ${mergedName}, beside the shards)`)
    .option("--json", "print the outcome as one JSON object")
    .addOption(junitOption())
    .addHelpText("after", mergeHelp)
    .action(refusing(merge));
}

type Ended = "interrupted" | "its time is up" | null;

/** The flags that batch engines use are newer than the plain exit codes, so they may have others. */
const isBatch = ({ shard, resumeOrBegin }: HuntFlags) => "auto" in shard || resumeOrBegin === true;

/** This process's shard, and its folder. */
function placeOf(
  { file, failed }: Hunted,
  flags: HuntFlags,
): Partial<FoundShard> & { shard: Shard; folder: string } {
  const out =
    flags.out ?? usualFolder(failed ? basename(realpathSync(failed.folder)) : basename(file, extname(file)));
  if (failed !== undefined) assertApart(failed, out);
  if (!("auto" in flags.shard)) return { shard: flags.shard, folder: out };
  const found = autoShard(process.env, flags.shard.auto, flags.force === true ? null : earlierArray(out));
  return { ...found, folder: shardFolder(out, found.shard) };
}

/** A signal that an interrupt or `--time` aborts, with the reason. */
function endingOf(flags: HuntFlags): AbortSignal {
  const ending = new AbortController();
  const end = (why: Ended) => ending.abort(why);
  onInterrupts(
    ["SIGINT", "SIGTERM", "SIGHUP"],
    () => end("interrupted"),
    () => process.exit(isBatch(flags) ? batchCodes.unfinished : 130),
  );
  if (flags.time !== undefined) setTimeout(() => end("its time is up"), flags.time).unref();
  return ending.signal;
}

function runHunt(typed: string, command: Command, version: string): Promise<number> {
  const flags = command.opts<HuntFlags>();
  const isTyped: IsTyped = (flag) => command.getOptionValueSource(flag) === "cli";
  return withJunit(flags.junit, typed, async (report) => {
    assertKnownName(typed, offer);
    const failed = failedRunOf(typed, version, isTyped) ?? undefined;
    const file = failed ? join(typed, runFiles.scenario) : typed;
    const named = { ...(await scenarioFromArgument(file, flags, "real")), failed };
    return huntNamed(
      named,
      isOnlyReal(named.scenario.cluster) ? realFlags(named, flags, isTyped) : flags,
      version,
      report,
    );
  });
}

/** Throws LabError when the machine cannot play the scenario. */
function realFlags({ scenario, failed }: Hunted, flags: HuntFlags, isTyped: IsTyped): HuntFlags {
  assertPlayable(scenario);
  return {
    ...flags,
    ...(!isTyped("seeds") && flags.time === undefined && { seeds: realSeeds }),
    ...(failed && { seeds: { from: failed.failure.seed, to: failed.failure.seed } }),
    ...(!isTyped("budget") && { budget: realBudget }),
  };
}

async function huntNamed(
  named: Hunted,
  flags: HuntFlags,
  version: string,
  report: JunitReport,
): Promise<number> {
  const { file, text, scenario, failed } = named;
  const isReal = isOnlyReal(scenario.cluster);
  if (scenario.expect.length === 0 && named.variant === undefined && !flags.json) {
    tell(`${file} expects nothing, so only a crash of the code can be found.`);
  }
  if (flags.force === true && flags.resume === true) {
    throw new Error("--force starts over and --resume continues: use only one of them.");
  }
  const { source, ...place } = placeOf(named, flags);
  const { shard, folder } = place;
  const jobs = isReal ? realJobs(flags.jobs) : Math.min(flags.jobs ?? Infinity, usableCores());
  if (source !== undefined && !flags.json)
    tell(`Shard ${shard.index}/${shard.of} (${source}), ${plural(jobs, "job")}, in ${folder}.`);
  const movedTo = startsOver(named, flags) ? moveOldHunt(folder) : null;
  if (movedTo !== null) tell(`The hunt that was in ${folder} was moved to ${movedTo}.`);
  const signal = endingOf(flags);
  const resume = flags.resumeOrBegin === true ? "or begin" : flags.resume === true;
  const stopAtFirst = flags.collect !== true;
  const options: CommonOptions = {
    ...flags.seeds,
    ...place,
    text,
    file,
    name: scenario.name,
    version,
    code: codeHashOf(scenario),
    jobs,
    signal,
    resume,
    stopAtFirst,
    rendererDir: builtRenderer,
  };
  if (isReal && !flags.json) tell(planLine({ ...options, failed }));
  const keepOf = (run: KeptRun | undefined) =>
    keepCommandOf(run, { ...named, file: failed ? failed.file : file });
  report.begin();
  const startedAt = performance.now();
  let progress: HuntProgress;
  try {
    progress = await huntInTurn(options, () =>
      isReal
        ? huntWithProgress(
            {
              ...options,
              scenario,
              failed,
              keepOf,
              timeMs: flags.time,
              minimiseMax: flags.minimise,
              minimiseBudget: flags.budget,
            },
            flags.json === true,
          )
        : simulatedHunt(options, named, flags),
    );
  } catch (error) {
    // A full disk, a thread without memory or a second process in the folder: the next try may succeed.
    if (!isBatch(flags) || !(error instanceof LabError) || error.code === "bad_input") throw error;
    refuse(error, flags.json);
    return batchCodes.unfinished;
  }
  const ended = (signal.reason ?? null) as Ended;
  const wasCut = isCut(progress, ended, flags);
  const verdict = verdictOf(progress, wasCut);
  const groups = groupFailures(progress.failures, [...progress.minimised.values()], scenario.cluster);
  const leading = leadingFailure(folder, groups);
  const keep = keepOf(leading?.run);
  const again = {
    command: huntCommandOf(named, flags, shard),
    caveat: isReal ? aboutSeeds : undefined,
    keep: keep ?? undefined,
  };
  const page = writeHuntReport({
    title: `Hunt: ${scenario.name}`,
    again,
    verdict,
    folder,
    progress,
    groups,
    leading,
  });
  const outcome = { progress, groups, verdict, ended, shard, folder, named, page, leading, keep };
  const output = outcomeLines(outcome, flags);
  report.add({
    name: scenario.name,
    verdict: casesOf(progress, wasCut),
    ms: performance.now() - startedAt,
    output,
  });
  if (flags.json) printJson(asJson(outcome));
  else print(...output);
  return isBatch(flags) ? batchCodes[progress.isFinished ? verdict : "unfinished"] : exitCodes[verdict];
}

function huntCommandOf(named: Hunted, { seeds, collect }: HuntFlags, { index, of }: Shard): string {
  if (named.failed) return `lightcone hunt ${shellWord(named.failed.folder)}${flagsOfArgument(named)}`;
  const part = `--seeds ${seeds.from}..${seeds.to}${of > 1 ? ` --shard ${index}/${of}` : ""}`;
  return `lightcone hunt ${shellWord(named.file)} ${part}${collect ? " --collect" : ""}${flagsOfArgument(named)}`;
}

function simulatedHunt(
  options: CommonOptions,
  { source, info }: NamedScenario,
  flags: HuntFlags,
): Promise<HuntProgress> {
  const meter = new ProgressMeter(flags.json === true, info === undefined);
  return hunt({
    ...options,
    source,
    minimiseMax: flags.minimise,
    minimisesGroupsFirst: true,
    minimiseBudget: flags.budget,
    workerEntry: workerEntry(),
    onProgress: (now) => meter.show(now),
  }).finally(() => meter.end());
}

/** People edit an algorithm or a server and hunt again many times, so a plain hunt needs no --force in its usual folder. */
function startsOver({ variant, scenario }: NamedScenario, flags: HuntFlags): boolean {
  const { force, out, resume, shard } = flags;
  const isPlain = out === undefined && resume !== true && !isBatch(flags) && "of" in shard && shard.of === 1;
  return force === true || ((variant !== undefined || isOnlyReal(scenario.cluster)) && isPlain);
}

/** An engine may start a shard twice. The second process then waits, and goes on where the first has ended. */
async function huntInTurn(
  { folder, resume, signal }: CommonOptions,
  begin: () => Promise<HuntProgress>,
): Promise<HuntProgress> {
  for (let tries = 1; ; tries++) {
    try {
      return await begin();
    } catch (error) {
      const isLocked = error instanceof LabError && error.code === "wrong_state";
      if (!isLocked || resume !== "or begin" || signal.aborted) throw error;
    }
    if (tries === 1)
      tell(
        `Another hunt is running in ${folder}: waiting for it to end. If its machine is gone, delete ${join(folder, lockName)}.`,
      );
    await sleep(lockRetryMs);
  }
}

/** The worker lies beside the built command, or in the sources. */
function workerEntry(): string {
  const built = join(programsDir, "hunt-worker.js");
  return existsSync(built) ? built : join(programsDir, "..", "hunt", "worker.ts");
}

interface Outcome {
  readonly progress: HuntProgress;
  readonly groups: readonly FailureGroup[];
  readonly verdict: Verdict;
  readonly ended: Ended;
  readonly shard: Shard;
  readonly folder: string;
  readonly named: NamedScenario;
  readonly leading: LeadingFailure | undefined;
  /** The path of its report. */
  readonly page: string | null;
  /** The command that writes its leading failure as a test. */
  readonly keep: string | null;
}

/** A plain hunt whose time is up has done what was asked; one that was interrupted has not. */
function isCut({ done, total, isFinished }: HuntProgress, ended: Ended, flags: HuntFlags): boolean {
  return isBatch(flags) ? !isFinished : done < total && (ended === "interrupted" || done === 0);
}

function asJson({ progress, groups, verdict, ended, shard, folder, named, page, keep }: Outcome) {
  const { total, done, failures, reached, saw, isFinished: finished } = progress;
  const minimised = [...progress.minimised.values()];
  const kept = isOnlyReal(named.scenario.cluster)
    ? failures.flatMap(({ seed }) => keptRun(folder, seed) ?? [])
    : undefined;
  return {
    verdict,
    ended,
    finished,
    shard,
    folder,
    total,
    done,
    failures,
    groups,
    minimised,
    reached,
    saw,
    checked: progress.checked ?? null,
    kept,
    report: page,
    keep,
  };
}

/** The lines that lead to the run of a failure. */
const runLines = ({ progress, named }: Outcome, failure: FoundFailure): string[] =>
  againLines(failure, progress.minimised.get(failure.seed) ?? null, named);

function seedLines(outcome: Outcome): string[] {
  const { progress, folder, named } = outcome;
  const { failures, minimised } = progress;
  // An algorithm's first failure has its steps listed, which seeds that happened to run beside it would push off the screen.
  const first = named.info ? failures.filter(({ seed }) => minimised.has(seed)) : [];
  const shown = first.length > 0 ? first : failures.slice(0, printedMax);
  const isReal = isOnlyReal(named.scenario.cluster);
  const lines = shown.flatMap((failure) => {
    const { seed, found } = failure;
    const line = `seed ${seed}: ${failureText(failure)}${seed === outcome.leading?.run.seed ? "" : `: ${found}`}`;
    return [...(isReal ? line.replaceAll("\n", "\n  ").split("\n") : [line]), ...runLines(outcome, failure)];
  });
  const more = failures.length - shown.length;
  return more > 0 ? [...lines, `and ${plural(more, "more seed")}: ${join(folder, ledgerName)}`] : lines;
}

function outcomeLines(outcome: Outcome, flags: HuntFlags): string[] {
  const { resumeOrBegin, collect } = flags;
  const { progress, groups, ended, shard, folder, named, page, leading } = outcome;
  const { done, total, failures, reached } = progress;
  const isReal = isOnlyReal(named.scenario.cluster);
  const isGrouped = collect === true && failures.length > 1;
  const lines = isGrouped
    ? [...groupLines(groups, ({ example }) => runLines(outcome, example)), aboutGroups]
    : seedLines(outcome);
  // An algorithm has its own account, of what the hunt saw.
  if (failures.length === 0 && progress.saw === null) lines.push(...checkedLines(progress.checked));
  const paths = Object.entries(reached).toSorted((a, b) => a[1] - b[1]);
  if (paths.length > 0) {
    lines.push(`rare paths reached (runs of ${done}):`);
    for (const [path, runs] of paths) lines.push(`  ${String(runs).padStart(8)}  ${path}`);
  }
  lines.push(...sawLines(progress, shard.of > 1));
  lines.push(...(playingOf(named.scenario.cluster).aboutLines?.(named) ?? []));
  if (isReal) lines.push(aboutSeeds);
  const part = shard.of > 1 ? ` of shard ${shard.index}/${shard.of}` : "";
  const reasons = [
    `${done} of ${total} seeds${part} run, ${failedText(failures, isGrouped ? groups : [])}. Kept in ${folder}.`,
    ...stoppedTexts(outcome, flags),
  ];
  if (ended !== null && !progress.isFinished)
    reasons.push(
      `Ended because ${ended === "interrupted" ? "it was interrupted" : ended}: go on with the same command${resumeOrBegin === true ? "" : " and --resume"}.`,
    );
  const ending = huntEnding({
    ...outcome,
    results: progress,
    hunted: named,
    ofScenario: zoneNameWarnings(named.scenario.cluster.zones),
    reasons,
    next: [...keepLines(outcome.keep), ...furtherLines(outcome, flags)],
    // The hunt's own page has the same proof, and leads to the runs of all groups.
    page: isGrouped ? page : (leading?.run.report ?? page),
  });
  return [...leadingLines(leading), ...lines, ...ending];
}

/** After a whole hunt without a failure, the command that tries as many new seeds. */
function furtherLines({ progress, shard, folder, named }: Outcome, flags: HuntFlags): string[] {
  const seeds = { from: flags.seeds.to + 1, to: flags.seeds.to + progress.total };
  const isClean = progress.isFinished && progress.failures.length === 0;
  if (!isClean || shard.of > 1 || !Number.isSafeInteger(seeds.to)) return [];
  const out = `${normalize(folder).replace(/[\\/]$/, "")}-from-${seeds.from}`;
  return [commandLine("more", `${huntCommandOf(named, { ...flags, seeds }, shard)} --out ${shellWord(out)}`)];
}

/** What a hunt without a failure has shown, when its time or an interrupt has stopped it. */
function stoppedTexts({ progress: { done, total, failures }, ended }: Outcome, flags: HuntFlags): string[] {
  if (ended === null || done === total || failures.length > 0) return [];
  const end = isBatch(flags) ? "its last seed" : "its last seed, or its --time after at least one seed";
  return [
    `No violation in ${plural(done, "seed")}; ${total - done} not tried.`,
    `A hunt can pass only if it reaches its planned end: ${end}.`,
  ];
}

/** A rough time: people only want to know whether to wait. */
function timeText(seconds: number): string {
  if (seconds < 90) return `${Math.ceil(seconds)} s`;
  return seconds < 5_400 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3_600)} h`;
}

/** One line that is overwritten on a terminal; elsewhere a new line now and then. */
class ProgressMeter {
  readonly #isQuiet: boolean;
  readonly #hasRarePaths: boolean;
  readonly #status = new StatusLine();
  readonly #startedAt = performance.now();
  #startedWith: number | null = null;
  #shownAt = -Infinity;

  constructor(isQuiet: boolean, hasRarePaths: boolean) {
    this.#hasRarePaths = hasRarePaths;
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
    const coverage = this.#hasRarePaths
      ? [`${Object.keys(reached).length} rare paths`]
      : sawBriefly(progress);
    // An algorithm's coverage needs the room on a narrow terminal.
    const width = this.#hasRarePaths ? 20 : 5;
    const bar = progressBar(Math.floor((done / Math.max(1, total)) * width), width);
    const work = minimising === null ? "" : `, minimising ${minimising}`;
    const left = rate > 0 && done < total ? `, ${timeText((total - done) / rate)} left` : "";
    this.#status.show(
      `${bar} ${done}/${total} seeds, ${rate.toFixed(rate < 10 ? 1 : 0)}/s${left}, ${[`${failures.length} failed`, ...coverage].join(", ")}${work}`,
    );
  }

  end(): void {
    this.#status.clear();
  }
}
