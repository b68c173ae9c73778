/** The report of a run in a terminal, for `run`, `simulate` and `maelstrom test`: its details, its files and its ending. */
import type { Explanation } from "../../../shared/explain/explanation.ts";
import { answerOf, commandLine, endingLines } from "../../../shared/report/ending.ts";
import { hasLongList } from "../../../shared/report/explanation-lines.ts";
import { againLines, detailLines, failureOf, readableColumns } from "../../../shared/report/lines.ts";
import type { Row, VerdictName } from "../../../shared/report/types.ts";
import { wrapped } from "../../../shared/text/layout.ts";
import { shellWord } from "../../files/path.ts";
import type { LeftRun } from "../../scenario/run-folder.ts";

export const exitCodes: Readonly<Record<VerdictName, number>> = { holds: 0, violated: 1, unknown: 2 };

/** Lines that go to a file or a pipe are never broken, so that a search finds a whole sentence. */
export const terminalColumns = ({ isTTY, columns } = process.stdout): number =>
  isTTY && columns > 40 ? Math.min(readableColumns, columns - 1) : Infinity;

/** What a command adds to the report. */
interface Additions {
  /** Lines above the run's files, such as an algorithm's assumptions. */
  readonly details?: readonly string[] | undefined;
  readonly warnings?: readonly string[];
  /** Scripts read these lines from the end, so only the page of a failure follows them. */
  readonly closing?: readonly string[];
}

function linesOf(left: LeftRun, additions: Additions, columns: number, isBrief: boolean): string[] {
  const { report, events, ms, world, folder, reportFile, output } = left;
  const { details = [], warnings = [], closing = [] } = additions;
  const { caveat } = report.again;
  const time = `${(ms / 1_000).toFixed(1)} s${world === "simulated" ? " of virtual time" : ""}`;
  const page = reportFile === null ? [] : [reportLine(reportFile)];
  const explanation = failureOf(report)?.explanation;
  const answer = answerOf(report);
  const added = warnings.map((text): Row => ["warning", text]);
  const last = [
    ...(isBrief ? whyLines(explanation, folder) : []),
    ...againLines(report.again),
    ...(explanation === undefined ? [...page, ...closing] : [...closing, ...page]),
  ];
  return [
    ...detailLines(report, columns, isBrief),
    "",
    ...details,
    ...(caveat ? wrapped(caveat, columns, "", "  ") : []),
    `${events} events in ${time}, left in ${folder}`,
    ...(output === null || report.verdict === "holds" ? [] : [commandLine("output", output)]),
    timelineLine(folder),
    ...endingLines({ ...answer, warnings: [...added, ...answer.warnings] }, last, columns),
  ];
}

/** For JUnit's file and for a test's error. They keep all steps, because their reader may not have the folder. */
export const runLines = (left: LeftRun, additions: Additions = {}): string[] =>
  linesOf(left, additions, Infinity, false);

export const terminalLines = (
  left: LeftRun,
  additions: Additions = {},
  columns = terminalColumns(),
): string[] => linesOf(left, additions, columns, true);

/** The command that prints the steps, if they were too many for the terminal. */
export const whyLines = (explanation: Explanation | undefined, folder: string): string[] =>
  explanation !== undefined && hasLongList(explanation)
    ? [commandLine("why", `lightcone why ${shellWord(folder)}`)]
    : [];

export const reportLine = (path: string): string => commandLine("report", path);

export const timelineLine = (folder: string): string =>
  commandLine("timeline", `lightcone lab ${shellWord(folder)}`);
