/**
 * The picture of a verdict's proof: its operations as bars on their clients' lanes, and under them why they cannot all
 * be right. It draws what the checker has found, and infers nothing. Only its suspects are red.
 */
import { placed, stacked } from "../drawing/blocks.ts";
import { suspectsOf } from "../../checks/suspects.ts";
import type { CounterExample, Operation, Verdict } from "../../checks/types.ts";
import type { Sheet } from "../handouts/sheet.ts";
import type { Measure } from "../drawing/shapes.ts";
import { tellCycles } from "./cycles.ts";
import { drawLanes } from "./draw-lanes.ts";
import { fonts, lineAcross, page } from "./page.ts";
import { tellBlame, tellOrder } from "./orders.ts";
import type { Telling } from "./telling.ts";
import { focusOf, phrasesOf, subjectOf } from "./words.ts";

const margin = 24;

/** The caption is the text for a screen reader. Null when the proof has no operations. */
export function historyProofSheet(
  { checker, summary, counterExample: example }: Pick<Verdict, "checker" | "summary" | "counterExample">,
  measure: Measure,
): Sheet | null {
  if (example === undefined || example.operations.length === 0) return null;
  const focus = focusOf(example);
  const wordsOf = (operation: Operation) =>
    phrasesOf(operation, checker, focus)
      .map(({ text }) => text)
      .join(" ");
  const telling = tellingOf(example, checker, wordsOf, measure);
  const { failures = [] } = example;
  const operations = [...telling.operations, ...failures].sort((a, b) => a.invoked - b.invoked);
  const suspects = suspectsOf(example);
  const bars = operations.map((operation) => ({
    operation,
    phrases: phrasesOf(operation, checker, focus),
    tone: suspects.includes(operation) ? "danger" : telling.toneOf(operation),
    badge: telling.badgeOf(operation),
    isBlamed: operation.id === example.blame?.operation,
    hasArrow: operation.id === example.blame?.operation && telling.earlier !== undefined,
  }));
  const warnings = [
    ...failures.map(
      (failure) =>
        `${subjectOf(failure)} was recorded as ${failure.outcome === "fail" ? "failed" : "changing nothing"}. If it had an effect, that explains the answer.`,
    ),
    ...(suspects.length - failures.length > 1
      ? ["These operations do not show which of the red ones is wrong."]
      : []),
  ].map((warning) => lineAcross(warning, { font: fonts.strong, fill: "danger" }, measure));
  const notes = [
    ...telling.notes,
    ...(example.isAbridged ? ["The whole proof has more operations than are drawn."] : []),
    ...(example.isCutShort
      ? ["The search for a smaller proof was cut short. This is the best that it found."]
      : []),
  ].map((note) => lineAcross(note, { font: fonts.quiet, fill: "text-3" }, measure));
  const under = stacked([...warnings, ...telling.panels, ...notes], 16);
  const all = stacked([drawLanes(bars, telling.earlier, measure), under], under.height > 0 ? 32 : 0);
  const height = Math.ceil(all.height + 2 * margin);
  const box = { left: 0, top: 0, right: page.width, bottom: height };
  return {
    caption: [summary, ...example.why].join(" "),
    width: page.width,
    height,
    shapes: [{ kind: "box", box, fill: "surface" }, ...placed(all, [0, margin])],
  };
}

function tellingOf(
  example: CounterExample,
  checker: string,
  wordsOf: (operation: Operation) => string,
  measure: Measure,
): Telling {
  const { anomaly, cases, order } = example;
  if (anomaly?.cycle !== undefined || cases !== undefined) return tellCycles(example, checker, measure);
  return order === undefined
    ? tellBlame(example, wordsOf, measure)
    : tellOrder(example, order, wordsOf, measure);
}
