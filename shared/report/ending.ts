/**
 * The ending of a command's output: the finding, the verdict with its reasons and warnings, the next commands and the
 * path of the report. `run`, `simulate`, `maelstrom test`, `hunt` and `check` all end with it.
 *
 * It has at most ten lines, because that is what a reader sees of a long output, and what `tail` prints. Nothing is lost
 * for that: a text that must be cut stands whole above the ending.
 */
import { wrapped } from "../text/layout.ts";
import type { Finding, Report, Row } from "./types.ts";

const endingLinesMax = 10;
/** A pipe has no width, but somebody may still read it. */
const findingLettersMax = 300;
const cutMark = " … (the rest is above)";

export const expectsNothing = "The run reached its end. Its scenario expects nothing.";

export const margin = " ".repeat(10);

/** A line with a command or a path. It is never broken, so that it can be pasted. */
export const commandLine = (label: string, text: string): string => `${label}:`.padEnd(margin.length) + text;

interface Answer {
  /** What was found, if the reasons do not say it. The caller prints a long one whole further up. */
  readonly finding: string | null;
  /** The command's word for the verdict. */
  readonly word: string;
  readonly reasons: readonly string[];
  readonly warnings: readonly Row[];
}

function findingOf({ verdict, findings }: Report): string | null {
  const [first] = findings;
  if (first === undefined) return verdict === "holds" ? expectsNothing : null;
  if (first.verdict === "unknown")
    return first.found === null ? null : `It is not known whether ${first.words}. ${first.found}`;
  // The run itself could not be judged, and its reasons say why.
  if (first.verdict !== verdict) return null;
  if (first.explanation !== undefined) return first.explanation.answer;
  if (verdict === "violated") return first.found;
  return findings.length === 1 ? "The expectation holds." : `All ${findings.length} expectations hold.`;
}

function countOfViolated(findings: readonly Finding[]): string[] {
  const { length } = findings.filter(({ verdict }) => verdict === "violated");
  return length > 1 ? [`${length} of ${findings.length} expectations are violated.`] : [];
}

export function answerOf(report: Report): Answer {
  const { word, reasons, findings, warnings } = report;
  const notes = new Set(findings.flatMap((finding) => finding.notes));
  return {
    finding: findingOf(report),
    word,
    reasons: [...reasons, ...countOfViolated(findings)],
    warnings: [
      ...warnings.map((text): Row => ["warning", text]),
      ...[...notes].map((text): Row => ["note", text]),
    ],
  };
}

/** Gives out the lines in turns, so that one long text does not crowd out the others. Each gets at least one. */
function share(wanted: readonly number[], room: number): number[] {
  const given = wanted.map((count) => Math.min(count, 1));
  let left = room - given.reduce((sum, count) => sum + count, 0);
  for (let turn = 2; turn <= room; turn++) {
    for (const [index, count] of wanted.entries()) {
      if (count < turn || left <= 0) continue;
      given[index] = turn;
      left -= 1;
    }
  }
  return given;
}

/** The first `count` lines, with a mark if there are more. */
function cut(lines: readonly string[], count: number, columns: number): readonly string[] {
  if (lines.length <= count) return lines;
  const last = lines[count - 1]!.slice(0, columns - cutMark.length).toWellFormed();
  return [...lines.slice(0, count - 1), last + cutMark];
}

function findingLines(finding: string | null, columns: number): string[] {
  if (finding === null) return [];
  const isLong = finding.length > findingLettersMax;
  const text = isLong ? finding.slice(0, findingLettersMax).toWellFormed() + cutMark : finding;
  return wrapped(text, columns, "", "");
}

/** `last`: the lines of commands and paths, at most six. The ending begins after an empty line. */
export function endingLines(answer: Answer, last: readonly string[], columns = Infinity): string[] {
  const parts = [
    findingLines(answer.finding, columns),
    answer.reasons.flatMap((text) => wrapped(text, columns, "  ", "  ")),
    answer.warnings.flatMap(([label, text]) => wrapped(text, columns, label.padEnd(margin.length), margin)),
  ];
  const counts = share(
    parts.map(({ length }) => length),
    endingLinesMax - 1 - last.length,
  );
  const [finding, reasons, warnings] = parts.map((lines, index) => cut(lines, counts[index]!, columns));
  const above = parts.filter((lines, index) => index > 0 && lines.length > counts[index]!);
  return [
    ...above.flatMap((lines) => ["", ...lines]),
    "",
    ...finding!,
    `verdict: ${answer.word}`,
    ...reasons!,
    ...warnings!,
    ...last,
  ];
}
