/** A report as lines of text: the failure with its proof, the expectations, the evidence, and at the end the answer. */
import { oneSentenceALine, wrapped } from "../text/layout.ts";
import { plural } from "../text/phrases.ts";
import { answerOf, commandLine, endingLines, margin } from "./ending.ts";
import { briefLines, explanationLines } from "./explanation-lines.ts";
import { timingRows } from "./timing.ts";
import type { Again, Finding, Report, Row } from "./types.ts";

export const readableColumns = 100;
const nameColumns = 13;
const faultsShown = 12;

export const labelled = ([label, text]: Row, columns = Infinity): string[] =>
  wrapped(oneSentenceALine(text), columns, label.padEnd(margin.length), margin);

/** The failure whose proof is printed. */
export const failureOf = ({ findings }: Report): Finding | undefined =>
  findings.find(({ explanation }) => explanation !== undefined);

/** All that stands above the ending. Each paragraph begins with an empty line. `isBrief` leaves out a long list of steps. */
export function detailLines(report: Report, columns: number, isBrief: boolean): string[] {
  const laidOut = (rows: readonly Row[]) => rows.flatMap((row) => labelled(row, columns));
  const explanation = failureOf(report)?.explanation;
  const paragraphs = [
    explanation === undefined ? [] : (isBrief ? briefLines : explanationLines)(explanation, columns),
    laidOut(findingRows(report)),
    [
      ...evidenceLines(report, "evidence".padEnd(margin.length)),
      ...laidOut([...timingRows(report.timing), ...faultRows(report)]),
    ],
    report.figures,
    (report.conditionRemarks ?? []).flatMap((text) => wrapped(oneSentenceALine(text), columns, "", "  ")),
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines]));
}

/** The whole report, for a reader who has no folder of the run. `last` follows the verdict. */
export const reportLines = (report: Report, last: readonly string[] = []): string[] => [
  ...detailLines(report, Infinity, false),
  ...endingLines(answerOf(report), last),
];

export const againLines = ({ command, shrink, keep }: Again): string[] => [
  commandLine("again", command),
  ...(shrink === undefined ? [] : [commandLine("shrink", shrink)]),
  ...(keep === undefined ? [] : [commandLine("keep", keep)]),
];

/** Beside a failure, the expectations that held are only counted. The page lists them. */
function findingRows(report: Report): Row[] {
  const failure = failureOf(report);
  const isFolded = ({ verdict, explanation }: Finding) =>
    failure !== undefined && verdict === "holds" && explanation === undefined;
  const rows = report.findings.flatMap((finding): Row[] => {
    const { verdict, words, found, explanation } = finding;
    if (isFolded(finding)) return [];
    // The words of an expected failure would read like a pass: "holds  the history is invalid".
    if (verdict === "holds" && explanation !== undefined)
      return finding === failure ? [] : [["expected", explanation.answer]];
    return [[verdict, words], ...(found === null || finding === failure ? [] : [["", found] as const])];
  });
  const folded = report.findings.filter(isFolded).length;
  return folded === 0 ? rows : [...rows, ["holds", plural(folded, "other expectation")]];
}

/** The first line of each table begins with `label`, and the others with as many spaces. */
export function evidenceLines({ evidence }: Pick<Report, "evidence">, label: string): string[] {
  const indent = " ".repeat(label.length);
  return evidence.flatMap((rows) =>
    rows.flatMap(([name, text], index) =>
      wrapped(
        text,
        readableColumns,
        (index === 0 ? label : indent) + name.padEnd(nameColumns),
        indent + " ".repeat(nameColumns),
      ),
    ),
  );
}

function faultRows({ faults }: Report): Row[] {
  const more = faults.length - faultsShown;
  const shown = [
    ...faults.slice(0, faultsShown),
    ...(more > 0 ? [`and ${more} more: --json lists all`] : []),
  ];
  return shown.map((fault) => ["fault", fault]);
}
