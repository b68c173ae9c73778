/** A report as lines of text: the failure with its proof, the verdict, the evidence, latencies and errors, and the faults. */
import { oneSentenceALine, wrapped } from "../text/layout.ts";
import { explanationLines } from "./explanation-lines.ts";
import { timingRows } from "./timing.ts";
import type { Again, Finding, Report, Row } from "./types.ts";

export const readableColumns = 100;
const nameColumns = 13;
const faultsShown = 12;
const margin = " ".repeat(10);

export const labelled = ([label, text]: Row, columns = Infinity): string[] =>
  wrapped(oneSentenceALine(text), columns, label.padEnd(margin.length), margin);

/** Each paragraph begins with an empty line. */
export function reportLines(report: Report, columns = Infinity): string[] {
  const { word, reasons, findings, figures } = report;
  const laidOut = (rows: readonly Row[]) => rows.flatMap((row) => labelled(row, columns));
  const failure = findings.find(({ explanation }) => explanation !== undefined);
  const paragraphs = [
    failure?.explanation === undefined ? [] : explanationLines(failure.explanation, columns),
    [`verdict: ${word}`, ...reasons.flatMap((text) => wrapped(oneSentenceALine(text), columns, "  ", "  "))],
    laidOut(findingRows(findings.map((each) => (each === failure ? { ...each, found: null } : each)))),
    evidenceLines(report, "evidence".padEnd(margin.length)),
    laidOut(timingRows(report.timing)),
    figures,
    (report.conditionRemarks ?? []).flatMap((text) => wrapped(oneSentenceALine(text), columns, "", "  ")),
    laidOut(faultRows(report)),
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines]));
}

export const againLines = ({ command, caveat, shrink }: Again, columns = Infinity): string[] => [
  `again:    ${command}`,
  ...(caveat === undefined ? [] : labelled(["", caveat], columns)),
  ...(shrink === undefined ? [] : [`shrink:   ${shrink}`]),
];

const findingRows = (findings: readonly Finding[]): Row[] =>
  findings.flatMap(({ verdict, words, found, notes }): Row[] => [
    [verdict, words],
    ...(found === null ? [] : [["", found] as const]),
    ...notes.map((note) => ["note", note] as const),
  ]);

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

function faultRows({ faults, warnings }: Report): Row[] {
  const more = faults.length - faultsShown;
  const shown = [
    ...faults.slice(0, faultsShown),
    ...(more > 0 ? [`and ${more} more: --json lists all`] : []),
  ];
  return [
    ...shown.map((fault) => ["fault", fault] as const),
    ...warnings.map((text) => ["warning", text] as const),
  ];
}
