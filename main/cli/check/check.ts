/**
 * `lightcone check`: checks whether a history is valid under a model. It takes histories of Lightcone's own runs, and
 * of any program that can write one line of JSON for each operation. A history that cannot be used ends the command with
 * code 2, as when a limit cuts the check short.
 */
import { existsSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { Argument, Command, Option } from "commander";
import { models } from "../../../shared/checks/check-model.ts";
import { givenValue } from "../../../shared/checks/reading/edn.ts";
import { lineOrders } from "../../../shared/checks/reading/line-order.ts";
import { consistencyModels } from "../../../shared/checks/transactions/consistency.ts";
import type { Verdict } from "../../../shared/checks/types.ts";
import { answerOf, commandLine, endingLines } from "../../../shared/report/ending.ts";
import { proofLines } from "../../../shared/report/explanation-lines.ts";
import { type Checked, historyPage, historyReport } from "../../../shared/report/history.ts";
import { evidenceLines, labelled } from "../../../shared/report/lines.ts";
import { timingRows } from "../../../shared/report/timing.ts";
import type { Report, ReportPage } from "../../../shared/report/types.ts";
import { messageOf, plural } from "../../../shared/text/phrases.ts";
import { isCodeFile } from "../../../shared/text/code-file.ts";
import { isSqlite } from "../../files/text.ts";
import { runFiles } from "../../scenario/run-file-names.ts";
import { print, printJson, tell } from "../../terminal/print.ts";
import { ProgressLine } from "../../terminal/progress.ts";
import {
  checkFile,
  checkFileUnder,
  type CheckOptions,
  commandOf,
  usualLimits,
} from "../../transfer/history-file.ts";
import { choiceOf, typedPath } from "../arguments.ts";
import { consistencyModelsOption, maelstromRulesOption } from "./model-options.ts";
import { refusing } from "../refuse.ts";
import { exitCodes, reportLine, terminalColumns } from "../run/report.ts";
import { baseMb } from "../supervisor/memory.ts";
import { announceExitCode } from "../supervisor/supervised.ts";
import { memorySize, timeLimit } from "../typed-values.ts";

const modelIn = (text: string): string =>
  isCodeFile(text) ? typedPath(text) : choiceOf(Object.keys(models))(text);

export function checkCommand(): Command {
  return new Command("check")
    .addArgument(
      new Argument(
        "<history>",
        "JSON, Jepsen's history.edn or history.txt, optionally gzipped; a recording (.lightcone); or the folder of a run",
      ),
    )
    .addOption(
      new Option("--model <name>", "what to check: one of the models below, or the file of your own workload")
        .argParser(modelIn)
        .makeOptionMandatory(),
    )
    .addOption(consistencyModelsOption())
    .addOption(maelstromRulesOption())
    .addOption(
      new Option(
        "--require-evidence",
        "answer unknown for any gap in the evidence, such as one key that was never read",
      ).conflicts("maelstromRules"),
    )
    .addOption(
      new Option("--time <duration>", "give up after this long: 500ms, 30s, 10m")
        .argParser(timeLimit(0))
        .default(usualLimits.time, "30s"),
    )
    .addOption(
      new Option(
        "--memory <size>",
        `give up if the check needs more memory than this, beyond a base of ${baseMb} MB: 512M, 2G`,
      )
        .argParser(memorySize)
        .default(usualLimits.memory, "512M for the search, and Node's heap for the history"),
    )
    .addOption(
      new Option(
        "--initial <value>",
        "the initial value of each object: 0, red, [1,2], or '\"0\"' for a string",
      ).argParser(givenValue),
    )
    .addOption(new Option("--total <amount>", "for bank: the sum of all balances").argParser(givenValue))
    .addOption(
      new Option(
        "--order <by>",
        "how to order the lines if the file is ambiguous: by their position in the file, their time or their index",
      ).choices(lineOrders),
    )
    .option(
      "--report <file>",
      "write the verdict, its proof and the whole history as one page (.html)",
      typedPath,
    )
    .option("--json", "print the verdict as JSON (a return that never came is null)")
    .addHelpText("after", helpText)
    .action(refusing(check));
}

async function check(
  path: string,
  flags: CheckOptions & { model: string; json?: boolean; report?: string },
): Promise<number> {
  const { report: page } = flags;
  if (page !== undefined) await assertFreeForPage(page);
  let told: string | undefined;
  const onInvalid = (summary: string) => {
    if (flags.json) return;
    print((told = `invalid: ${summary}`));
    announceExitCode(exitCodes.violated);
  };
  const file = historyIn(path);
  using progress = new ProgressLine();
  const onProgress: CheckOptions["onProgress"] = async (step) => progress.show(step);
  const judged = isCodeFile(flags.model)
    ? await checkOwn(file, { ...flags, onProgress })
    : await checkFile(file, { ...flags, onInvalid, onProgress, warn: tell });
  const needsRecording = (!flags.json || page !== undefined) && mayHaveRecording(file);
  const checked = needsRecording ? (await import("./recording.ts")).withRecording(judged, file) : judged;
  const { verdict } = checked;
  const again = { command: commandOf(path, flags) };
  const report = historyReport(checked, again);
  if (flags.json) printJson({ ...verdict, ...report.timing });
  else {
    const [first, ...rest] = readable(verdict, report, page !== undefined) as [string, ...string[]];
    // The proof may have made the summary more exact.
    print(...(told === undefined ? [first] : first === told ? [] : [headlineOf(verdict, report)]), ...rest);
  }
  if (page !== undefined) await writePage(page, historyPage(checked, again, report));
  if (!flags.json) {
    const answer = { ...answerOf(report), finding: headlineOf(verdict, report) };
    const last = [
      commandLine("again", again.command),
      reportLine(page ?? "add --report report.html for a page with pictures"),
    ];
    print(...endingLines(answer, last, terminalColumns()));
  }
  return exitCodes[report.verdict];
}

/** The history of a run's folder, or else the path itself. */
function historyIn(path: string): string {
  const inFolder = join(path, runFiles.history);
  return existsSync(inFolder) ? inFolder : path;
}

const mayHaveRecording = (file: string): boolean =>
  isSqlite(file) || existsSync(join(dirname(file), runFiles.run));

/** Naming the file is the user's agreement to run it. */
async function checkOwn(path: string, flags: CheckOptions & { model: string }): Promise<Checked> {
  if ((flags.initial ?? flags.total ?? flags.consistencyModels ?? flags.maelstromRules) !== undefined)
    throw new Error(
      "--initial, --total, --consistency-models and --maelstrom-rules are for the shipped models: leave them out.",
    );
  const { openWorkload } = await import("../../kinds/hosts.ts");
  const opened = await openWorkload(resolve(flags.model));
  try {
    return await checkFileUnder(opened.model(flags.time), path, flags);
  } finally {
    await opened.close();
  }
}

async function assertFreeForPage(path: string): Promise<void> {
  const { isTaken } = await import("../../transfer/report-file.ts");
  if (!/\.html?$/i.test(path)) throw new Error(`--report writes a page, so ${path} must end in .html.`);
  if (isTaken(path)) throw new Error(`${path} exists, and is not a report: give --report another name.`);
  if (statSync(dirname(path), { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new Error(`There is no folder ${dirname(path)}: make it, or give --report another path.`);
}

async function writePage(path: string, page: ReportPage): Promise<void> {
  const { writeReportFile } = await import("../../transfer/report-file.ts");
  const { builtRenderer } = await import("../../transfer/viewer.ts");
  try {
    writeReportFile(path, page, builtRenderer);
  } catch (cause) {
    throw new Error(`${path} cannot be written (${messageOf(cause)}): give --report another path.`, {
      cause,
    });
  }
}

const helpText = `
Models:
${Object.entries(models)
  .map(([name, { description }]) => `  ${name.padEnd(15)} ${description}`)
  .join("\n")}

Consistency models:
  ${consistencyModels.join("\n  ")}

A line of the history is an invocation or a return:
  {"process":0,"type":"invoke","f":"write","key":"x","value":1,"time":1000,"index":0}
  {"process":0,"type":"ok","f":"write","key":"x","value":1,"time":2500,"index":1}
  {"process":1,"type":"invoke","f":"read","key":"x","time":3000,"index":2}
  {"process":1,"type":"ok","f":"read","key":"x","value":1,"time":4100,"index":3}
  type   invoke, ok, fail (certainly did not happen), info (may have happened)
  value  the argument of an invoke, or the result of an ok
  time   nanoseconds since the beginning; without an index it never runs backwards
  token  an idempotency key: all attempts with the same token are one write
  key, value, time, index and token may be left out. A process does one operation at a time.
  A read that finds nothing returns null. A read that finds concurrent versions returns them as a list.`;

const headlineOf = ({ summary }: Verdict, { findings }: Report): string =>
  findings[0]!.explanation?.answer ?? summary;

/** Without a page, nothing else would have a long list of steps. */
function readable(checked: Verdict, report: Report, hasPage: boolean): string[] {
  const { verdict, checker, operations } = checked;
  const elsewhere = hasPage ? "The report lists them." : undefined;
  const { explanation } = report.findings[0]!;
  const lines = [
    `${verdict}: ${headlineOf(checked, report)}`,
    ...(explanation === undefined ? [] : [...proofLines(explanation, terminalColumns(), elsewhere), ""]),
    `Model ${checker}, ${plural(operations, "operation")}.`,
  ];
  if (report.evidence.length > 0) lines.push("", "Evidence:", ...evidenceLines(report, "  "));
  const timing = timingRows(report.timing).flatMap((row) => labelled(row));
  if (timing.length > 0) lines.push("", ...timing);
  return lines;
}
