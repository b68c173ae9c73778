/** The report of a run in a terminal, for `run`, `simulate` and `maelstrom test`: its lines, and below them its files. */
import { againLines, readableColumns, reportLines } from "../../../shared/report/lines.ts";
import type { VerdictName } from "../../../shared/report/types.ts";
import { shellWord } from "../../files/path.ts";
import type { LeftRun } from "../../scenario/run-folder.ts";

export const exitCodes: Readonly<Record<VerdictName, number>> = { holds: 0, violated: 1, unknown: 2 };

/** Lines that go to a file or a pipe are never broken, so that a search finds a whole sentence. */
export const terminalColumns = ({ isTTY, columns } = process.stdout): number =>
  isTTY && columns > 40 ? Math.min(readableColumns, columns - 1) : Infinity;

/** `more`: lines of the command's own. Scripts read them from the end, so only the page of a failure follows them. */
export function runLines(
  left: LeftRun,
  columns = Infinity,
  more: readonly string[] = [],
  assumptions: readonly string[] = [],
): string[] {
  const { report, events, ms, world, folder, reportFile, output } = left;
  const time = `${(ms / 1_000).toFixed(1)} s${world === "simulated" ? " of virtual time" : ""}`;
  const page = reportFile === null ? [] : [reportLine(reportFile)];
  const hasFailure = report.findings.some(({ explanation }) => explanation !== undefined);
  return [
    ...reportLines(report, columns),
    "",
    ...assumptions,
    `${events} events in ${time}, left in ${folder}`,
    ...(output === null || report.verdict === "holds" ? [] : [`output:   ${output}`]),
    timelineLine(folder),
    ...againLines(report.again, columns),
    ...(hasFailure ? [...more, ...page] : [...page, ...more]),
  ];
}

export const reportLine = (path: string): string => `report:   ${path}`;

export const timelineLine = (folder: string): string => `timeline: lightcone lab ${shellWord(folder)}`;
