/** A report as lines of text: the verdict, what was found, the proof, the evidence, latencies and errors, and the faults. */
import { answered, asked } from "../checks/describe.ts";
import type { History } from "../checks/types.ts";
import { escapeLine } from "../text/escape.ts";
import { aligned, oneSentenceALine, wrapped } from "../text/layout.ts";
import { hasTimes, timingRows } from "./timing.ts";
import type { Again, Report, Row } from "./types.ts";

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
  const proof = findings.find(({ refuted }) => refuted)?.refuted?.counterExample?.operations ?? [];
  const paragraphs = [
    [`verdict: ${word}`, ...reasons.flatMap((text) => wrapped(oneSentenceALine(text), columns, "  ", "  "))],
    laidOut(findingRows(report)),
    operationTable(proof).map((line, index) => (index === 0 ? "proof" : "").padEnd(margin.length - 2) + line),
    evidenceLines(report, "evidence".padEnd(margin.length)),
    laidOut(timingRows(report.timing)),
    figures,
    laidOut(faultRows(report)),
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines]));
}

export const againLines = ({ command, caveat }: Again, columns = Infinity): string[] => [
  `again:    ${command}`,
  ...(caveat === undefined ? [] : labelled(["", caveat], columns)),
];

const findingRows = ({ findings }: Report): Row[] =>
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

const milliseconds = (ns: number) => `${(ns / 1e6).toFixed(3)} ms`;

/** A column that says nothing is left out. */
export function operationTable(operations: History): string[] {
  if (operations.length === 0) return [];
  const isTimed = hasTimes(operations);
  const rows = operations.map((operation) => [
    String(operation.line ?? ""),
    operation.process,
    operation.node ?? "",
    asked(operation),
    answered(operation),
    isTimed ? milliseconds(operation.invokedNs) : "",
    !isTimed || operation.outcome === "unknown" || operation.returnedNs === null
      ? ""
      : milliseconds(operation.returnedNs),
  ]);
  const head = ["line", "process", "node", "operation", "answer", "invoked", "returned"];
  const isUsed = (_: string, column: number) => rows.some((row) => row[column] !== "");
  return aligned([head, ...rows].map((row) => row.filter(isUsed).map(escapeLine)));
}
