/**
 * The folder that a run leaves, simulated or real. It has everything that is needed to look at the run again, to check
 * it with another program, or to repeat it.
 *
 *   scenario.yaml       as it was run
 *   paxos.ts            a copy of the user's algorithm, if the scenario names one
 *   workload.ts         a copy of the user's workload, likewise
 *   run.json            seed, version, world, verdict in one word, SHA-256 of the trace and of the other files
 *   verdict.json        each expectation with what was found
 *   history.jsonl       what clients saw, for `lightcone check`
 *   set-history.jsonl   what they saw of a set, where the clients of real servers have used keys too
 *   nodes/<id>.jsonl    the events of each node, an object a line
 *   nodes/<id>.stderr   what each node printed there, if the nodes are programs
 *   nodes/<id>.log      the output of each node, if the nodes are real servers
 *   session.lightcone   every event of every lane, for the window and `lightcone events`
 *   figures.json        only from `maelstrom test`: operations, messages and stable latencies
 *   failure.json        only for a violation of real servers or programs: what a hunt needs to shrink it
 *   report.html         the verdict, its proof and its evidence, as one page
 *   violation.html      when something is violated, or real servers have an invalid history: the viewer, at the proof
 *
 * A new run replaces an earlier one in its folder, and nothing else: see ./run-files. A violated one is set aside.
 */
import { lstatSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { z } from "zod";
import { historyToJsonLines } from "../../shared/checks/reading/json-lines.ts";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import { type Source, sourceOfRun } from "../../shared/contract/source.ts";
import type { World } from "../../shared/contract/studio.ts";
import { isOnlyReal } from "../../shared/scenario/only-real.ts";
import type { RunRecord, RunVerdict } from "../../shared/scenario/run.types.ts";
import { isMinimisedYaml } from "../../shared/scenario/write.ts";
import type { SimulationResult } from "../../shared/simulation/types.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { markFolder } from "../files/mark.ts";
import { disposable } from "../files/with-file.ts";
import { takeLock } from "../lab/lock.ts";
import { SessionFile, type SessionMeta } from "../sessions/file.ts";
import { redactionOf } from "../sessions/redacted.ts";
import { RealDisk } from "../storage/disk/real-disk.ts";
import { makeDirectory } from "../storage/make-directory.ts";
import { setAsideDirectory } from "../storage/set-aside.ts";
import { explainRun } from "../../shared/report/explained.ts";
import {
  holdsCopy,
  type RunFacts,
  readRunFacts,
  RunFiles,
  runLock,
  sha256Of,
  sqliteCompanions,
} from "./run-files.ts";
import { dropIfRepeated, setFailureAside } from "./earlier-failure.ts";
import { runFiles } from "./run-file-names.ts";
import type { Phase } from "../../shared/trace/impact/phases.ts";
import { phasesOfRun } from "../../shared/trace/outline/run-figures.ts";
import { aboutSeeds, clockOf, runPage, runReport, type CommandFacts } from "../../shared/report/run.ts";
import type { Report } from "../../shared/report/types.ts";
import { writeReportFile } from "../transfer/report-file.ts";
import { violationPage } from "./violation-page.ts";
import { clientOf, dialectOf } from "../../shared/kinds/dialects.ts";
import { placedFaults } from "../../shared/checks/recorded/faults.ts";
import { historiesOf } from "../../shared/scenario/workload/history.ts";
import type { Source as CodeSource } from "../../shared/guard/types.ts";

export interface FinishedRun {
  /** The scenario's name, and its text as it was run. */
  readonly name: string;
  readonly text: string;
  readonly world: World;
  readonly seed: number;
  readonly version: string;
  readonly verdict: RunVerdict;
  readonly record: RunRecord;
  /** Hash of a simulated run; null for a real one. */
  readonly traceSha256: string | null;
  /** Time from the first start to the end, in virtual or real milliseconds. */
  readonly ms: number;
  readonly stderr?: ReadonlyMap<string, string>;
  readonly figures?: object;
  /** The contents of failure.json. */
  readonly failure?: object | undefined;
  readonly reached?: Readonly<Record<string, number>>;
  /** For a simulated run: whether rare paths were switched on by seed. */
  readonly rarePaths?: boolean;
  readonly changes?: Source["changes"];
  /** For its report. Without it, the command that repeats the run names the folder's copy of the scenario. */
  readonly told?: CommandFacts;
}

/** A run as it lies in its folder. */
export interface LeftRun extends Pick<FinishedRun, "world" | "ms"> {
  readonly folder: string;
  readonly report: Report;
  readonly events: number;
  /** The paths of report.html and violation.html, if they were written. */
  readonly reportFile: string | null;
  readonly page: string | null;
  /** The files with what the nodes have printed, as a pattern for a shell. */
  readonly output: string | null;
  /** They are measured only when asked for. */
  readonly phases: () => readonly Phase[];
}

/** Converts a simulated run to the form in which its folder stores it. */
export function simulatedRun(
  name: string,
  text: string,
  result: SimulationResult,
  rarePaths: boolean,
): FinishedRun {
  return { ...result, name, text, world: "simulated", ms: result.virtualMs, rarePaths };
}

/** Converts a real run to the form in which its folder stores it. */
export function realRun(
  name: string,
  text: string,
  result: Pick<
    FinishedRun,
    "seed" | "version" | "verdict" | "record" | "ms" | "stderr" | "figures" | "failure"
  >,
): FinishedRun {
  return { ...result, name, text, world: "real", traceSha256: null };
}

/** Number of events written in one transaction. */
const batchEvents = 10_000;

export interface RunFolderOptions {
  /** Text of the scenario that will be run. */
  readonly text: string;
  /** Its file. The session keeps the name, without the folder. */
  readonly file?: string;
  /** The user's algorithm that it names. */
  readonly source?: CodeSource | undefined;
  /** Whether the scenario names code, to which a user must agree. */
  readonly hasCode?: boolean;
  /** For its report: the command that writes the run as a scenario to commit. */
  readonly keep?: string | undefined;
  /** Accepts a folder that holds something other than a run. */
  readonly force?: boolean;
  /** The folder of the built window. With it, a run leaves its pages. */
  readonly rendererDir?: string | undefined;
}

/** A folder that is locked for one run until it is closed. */
export interface RunFolder {
  /** A sentence about files that were in the way, and their new place; null when there were none. */
  readonly notice: string | null;
  /** The new place of the violated run that was in the folder. Null if there was none, or `write` has repeated it. */
  earlierFailure(): string | null;
  /** Throws LabError when the folder cannot be written any more. */
  write(run: FinishedRun): LeftRun;
  close(): void;
}

/**
 * Locks the folder, which may be new or hold an earlier run that will be replaced. Throws LabError when it holds
 * something other than a run, or when another run is using it.
 */
export function openRunFolder(folder: string, options: RunFolderOptions): RunFolder {
  const { text, force = false } = options;
  if (folder === "") throw badInput("The folder of a run needs a name: give --out one.");
  try {
    makeDirectory(folder);
    const files = new RunFiles(folder, text);
    const isOurs = readdirSync(folder).length === 0 || files.isRun;
    if (!isOurs && !force) {
      throw badInput(
        `${folder} holds something other than a run: name another folder with --out, or use --force to set aside what is in the way.`,
      );
    }
    const lock = takeLock(
      join(folder, runLock),
      `Another run is in progress in ${folder}: wait for it to end, or name another folder with --out.`,
    );
    const close = () => {
      lock.close();
      rmSync(join(folder, runLock), { force: true });
    };
    try {
      if (isOurs) markFolder(folder, "run");
      let failure = setFailureAside(files);
      files.clear();
      // A file with the same text may be the user's original, so it never becomes part of the run.
      const source = options.source && !holdsCopy(folder, options.source) ? options.source : undefined;
      const notice = quarantineForeignFiles(folder, source);
      makeDirectory(join(folder, runFiles.nodes));
      const write = (run: FinishedRun) => {
        const left = writeRunFolder(folder, run, { ...options, source });
        if (failure !== null && dropIfRepeated(failure, folder)) failure = null;
        return left;
      };
      return { notice, earlierFailure: () => failure, write, close };
    } catch (error) {
      close();
      throw error;
    }
  } catch (error) {
    if (error instanceof LabError) throw error;
    throw cannotBeWritten(folder, error);
  }
}

/** Leaves a run that has ended already in the folder. */
export function leaveRun(folder: string, run: FinishedRun, options: Omit<RunFolderOptions, "text">): void {
  using opened = disposable(openRunFolder(folder, { ...options, text: run.text }));
  opened.write(run);
}

/** Sets aside files that have a name which the run needs, but were not left by a run. */
function quarantineForeignFiles(folder: string, source: CodeSource | undefined): string | null {
  const nodes = join(folder, runFiles.nodes);
  const hasNodes = lstatSync(nodes, { throwIfNoEntry: false })?.isDirectory() === true;
  const lanes = hasNodes ? readdirSync(nodes).filter((name) => /\.(jsonl|stderr|log)$/i.test(name)) : [];
  const names = [
    ...Object.values(runFiles).filter((name) => name !== runFiles.nodes || !hasNodes),
    ...(source === undefined ? [] : [source.file]),
    ...sqliteCompanions.map((suffix) => runFiles.session + suffix),
    ...lanes.map((name) => `${runFiles.nodes}/${name}`),
  ].filter((name) => lstatSync(join(folder, name), { throwIfNoEntry: false }) !== undefined);
  if (names.length === 0) return null;
  const disk = new RealDisk();
  const quarantine = setAsideDirectory(disk, folder, "before-run", Date.now());
  for (const name of names) {
    makeDirectory(dirname(join(folder, quarantine, name)));
    disk.rename(join(folder, name), join(folder, quarantine, name));
  }
  return `${folder} held files that were changed or added after the run (${names.join(", ")}): they were moved to ${join(folder, quarantine)}.`;
}

const cannotBeWritten = (folder: string, cause: unknown) =>
  badInput(`${folder} cannot be written (${(cause as Error).message}): name another with --out.`);

/** run.json is written last, so a folder that has it is complete. */
function writeRunFolder(folder: string, run: FinishedRun, options: RunFolderOptions): LeftRun {
  try {
    return writeRun(folder, run, options);
  } catch (error) {
    throw cannotBeWritten(folder, error);
  }
}

function toldInFolder(
  { world, seed, rarePaths }: FinishedRun,
  { hasCode, keep }: RunFolderOptions,
): CommandFacts {
  const paths = rarePaths === undefined ? "" : ` --${rarePaths ? "" : "no-"}rare-paths`;
  const flags = `--seed ${seed}${paths}${hasCode ? " --allow-code" : ""}`;
  const command = `lightcone ${world === "real" ? "run" : "simulate"} ${runFiles.scenario} ${flags}`;
  return {
    again: {
      command,
      keep,
      caveat: `Run it in the folder of this page.${world === "real" ? ` ${aboutSeeds}` : ""}`,
    },
  };
}

/** The report of a run that is left in no folder. */
export function reportOfRun({ name, verdict, record }: FinishedRun, told: CommandFacts): Report {
  const history = historiesOf(record, clientOf(record)).flatMap(([, operations]) => operations);
  return runReport(name, verdict, { record, history, ...explainRun(record, verdict) }, told);
}

function writeRun(folder: string, run: FinishedRun, options: RunFolderOptions): LeftRun {
  const { file: scenarioFile = runFiles.scenario, rendererDir } = options;
  const { name, text, world, seed, version, verdict, record, traceSha256, ms, reached, rarePaths } = run;
  const { events, explanations } = explainRun(
    record,
    verdict,
    world === "simulated" && isMinimisedYaml(text),
  );
  const workload = record.workload?.source;
  const copy = workload && !holdsCopy(folder, workload) ? workload : undefined;
  if (copy !== undefined) quarantineForeignFiles(folder, copy);
  writeFileSync(join(folder, runFiles.scenario), text);
  writeFileSync(join(folder, runFiles.verdict), `${JSON.stringify(verdict, null, 2)}\n`);
  const histories = historiesOf(record, clientOf(record));
  const [first, ...further] = histories;
  const faults = placedFaults(record);
  writeFileSync(join(folder, runFiles.history), first ? historyToJsonLines(first[1], faults) : "");
  const nodes = writeLanes(join(folder, runFiles.nodes), events);
  // Simulated events bear virtual times, and people look for a recording by the day on which they made it.
  const createdAt = world === "simulated" ? Date.now() : Math.floor(events[0]?.at ?? 0);
  const meta = { name, createdAt, recordedBy: version };
  const source = sourceOfRun({ file: basename(scenarioFile), text, seed, changes: run.changes }, verdict);
  writeSession(join(folder, runFiles.session), { id: basename(folder), ...meta }, source, events);
  const {
    run: _,
    nodes: lanes,
    page: pageName,
    report: reportName,
    figures,
    failure,
    setHistory,
    ...single
  } = runFiles;
  const left = [...Object.values(single), ...nodes.map((node) => `${lanes}/${node}.jsonl`)];
  const outputEnding = dialectOf(record).real?.outputEnding ?? "stderr";
  for (const [node, printed] of run.stderr ?? []) {
    const file = `${lanes}/${node}.${outputEnding}`;
    writeFileSync(join(folder, file), printed);
    left.push(file);
  }
  const ofSet = further.find(([type]) => type === "set");
  if (ofSet !== undefined) {
    writeFileSync(join(folder, setHistory), historyToJsonLines(ofSet[1], faults));
    left.push(setHistory);
  }
  if (run.figures !== undefined) {
    writeFileSync(join(folder, figures), `${JSON.stringify(run.figures, null, 2)}\n`);
    left.push(figures);
  }
  if (run.failure !== undefined) {
    writeFileSync(join(folder, failure), `${JSON.stringify(run.failure)}\n`);
    left.push(failure);
  }
  for (const code of [options.source ?? [], copy ?? []].flat()) {
    writeFileSync(join(folder, code.file), code.text);
    left.push(code.file);
  }
  const redaction = redactionOf(rendererDir === undefined ? [] : events, source);
  const page =
    rendererDir === undefined
      ? null
      : violationPage({ meta, events, source }, verdict, rendererDir, isOnlyReal(record), redaction);
  if (page !== null) {
    writeFileSync(join(folder, pageName), page);
    left.push(pageName);
  }
  const history = histories.flatMap(([, operations]) => operations);
  const told = run.told ?? toldInFolder(run, options);
  const recorded = {
    record,
    history,
    events,
    explanations,
    isVirtual: world === "simulated",
  };
  let report = runReport(name, verdict, recorded, told);
  let reportFile: string | null = null;
  try {
    if (rendererDir !== undefined) {
      const timeline = page === null ? undefined : pageName;
      writeReportFile(
        join(folder, reportName),
        { ...runPage(report, recorded), timeline },
        rendererDir,
        redaction,
      );
      reportFile = join(folder, reportName);
      left.push(reportName);
    }
  } catch (error) {
    // A real run cannot be repeated, so its verdict must not depend on its page.
    rmSync(join(folder, reportName), { force: true });
    report = {
      ...report,
      warnings: [...report.warnings, `${reportName} could not be made: ${messageOf(error)}`],
    };
  }
  const facts = {
    name,
    world,
    seed,
    version,
    verdict: verdict.verdict,
    traceSha256,
    events: events.length,
    ms,
    historyStartMs: clockOf(record).readyMs,
    rarePaths,
    reached,
    files: Object.fromEntries(left.map((file) => [file, sha256Of(join(folder, file))])),
  };
  writeFileSync(join(folder, runFiles.run), `${JSON.stringify(facts, null, 2)}\n`);
  const output = run.stderr === undefined ? null : join(folder, lanes, `*.${outputEnding}`);
  return {
    folder,
    world,
    ms,
    report,
    reportFile,
    output,
    phases: () => phasesOfRun(record.events),
    events: record.events.length,
    page: page && join(folder, pageName),
  };
}

/** The data needed to compare another run with this one. Throws LabError when the folder holds no complete run. */
export function readRunFolder(folder: string): {
  readonly seed: number;
  readonly version: string;
  readonly traceSha256: string | null;
  readonly events: readonly RecordedEvent[];
} {
  const path = join(folder, runFiles.run);
  let run: RunFacts;
  try {
    run = readRunFacts(folder);
  } catch (error) {
    const why = error instanceof z.ZodError ? "it is not what a run writes" : (error as Error).message;
    throw badInput(`${path} cannot be read (${why}): name the output folder of a run.`);
  }
  using session = disposable(SessionFile.open(join(folder, runFiles.session), true));
  return {
    ...run,
    events: [...session.pages()].flat(),
  };
}

/** Returns the nodes for which a file was written. */
function writeLanes(folder: string, events: readonly RecordedEvent[]): string[] {
  const ofNodes = events.filter(({ op }) => op !== "lab");
  const lanes = Map.groupBy(ofNodes, ({ node }) => node);
  for (const [node, lane] of lanes) {
    const lines = lane.map((event) => `${JSON.stringify({ ...event, id: undefined })}\n`);
    writeFileSync(join(folder, `${node}.jsonl`), lines.join(""));
  }
  return [...lanes.keys()];
}

function writeSession(
  path: string,
  meta: SessionMeta,
  source: Source,
  events: readonly RecordedEvent[],
): void {
  using session = disposable(SessionFile.create(path, meta, source));
  for (let from = 0; from < events.length; from += batchEvents) {
    session.append(events.slice(from, from + batchEvents));
  }
}
