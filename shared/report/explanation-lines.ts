/** The explanation of a failure as lines of text. Every command prints it with these functions. */
import type { Explanation } from "../explain/explanation.ts";
import { barsOf, transactionLabels } from "../explain/steps/transactions.ts";
import type { Fold, Step, StepList } from "../explain/steps/types.ts";
import {
  describeFold,
  describePosition,
  describeStretch,
  laneText,
  stepText,
} from "../explain/steps/words.ts";
import { escapeLine } from "../text/escape.ts";
import { wrapped } from "../text/layout.ts";
import { counted } from "../text/phrases.ts";

/** A list with more rows than this would push the finding off the screen. */
const briefRowsMax = 15;

export const explanationLines = (explanation: Explanation, columns = Infinity): string[] => [
  ...wrapped(explanation.answer, columns, "", ""),
  ...proofLines(explanation, columns),
];

export const hasLongList = ({ list }: Explanation): boolean =>
  list !== undefined && foldedRows(list.steps).length > briefRowsMax;

/** As `explanationLines`, but a long list is left to the page and to `lightcone why`. */
export const briefLines = (explanation: Explanation, columns = Infinity): string[] => [
  ...wrapped(explanation.answer, columns, "", ""),
  ...proofLines(explanation, columns, 'The report and "lightcone why" list them.'),
];

/**
 * What stands below the headline: the sentences, and the steps that are not folded. With `elsewhere`, that sentence takes
 * the place of a long list.
 */
export function proofLines(explanation: Explanation, columns = Infinity, elsewhere?: string): string[] {
  const { list } = explanation;
  const reasoning = reasoningOf(explanation).flatMap((words) => wrapped(words, columns, "  ", "  "));
  if (list === undefined || list.steps.length === 0) return reasoning;
  if (elsewhere === undefined || !hasLongList(explanation))
    return [...reasoning, "", ...listLines(list, columns)];
  const steps = counted(list.steps.filter(({ fold }) => fold === undefined).length, "step");
  return [...reasoning, ...wrapped(`The proof has ${steps}. ${elsewhere}`, columns, "  ", "  ")];
}

/** In place of a long argument about orders, the words of its figure: the longest order, and why nothing can follow. */
function reasoningOf({ sentences, figure }: Explanation): string[] {
  const others = sentences.filter(({ isDetail }) => !isDetail).map(({ words }) => words);
  const [order] = figure?.chains ?? [];
  if (figure === undefined || order === undefined || others.length === sentences.length)
    return sentences.map(({ words }) => words);
  const steps = order.links.slice(0, -1).map(({ text, note }) => `${text} (${note})`);
  const lead = steps.length === 0 ? [] : [`${order.heading} ${steps.join("; ")}.`];
  return [...[...lead, ...figure.objections, ...figure.notes].map(escapeLine), ...others];
}

function listLines(list: StepList, columns: number): string[] {
  const rows = foldedRows(list.steps);
  const steps = rows.filter((row): row is Step => !Array.isArray(row));
  const position = (step: Step) => describePosition(list, step);
  const positionWidth = Math.max(0, ...steps.map((step) => position(step).length));
  const laneWidth = Math.max(0, ...steps.map((step) => laneText(step).length));
  const indent = " ".repeat(positionWidth + laneWidth + 6);
  const labels = labelsOf(steps);
  const stepLines = (step: Step) => {
    const label = labels.get(step);
    const words = stepText(step) + (label === undefined ? "" : ` [${label}]`);
    const mark = step.verdict === "wrong" ? "*" : " ";
    const head = `${mark} ${position(step).padStart(positionWidth)}  ${laneText(step).padEnd(laneWidth)}  `;
    const below = [
      ...(step.effects ?? []),
      ...(step.notes ?? []),
      ...(step.state === undefined ? [] : [`state: ${step.state}`]),
    ];
    return [
      ...wrapped(escapeLine(words), columns, head, `${indent}    `),
      ...below.flatMap((text) => wrapped(escapeLine(text), columns, `${indent}  `, `${indent}    `)),
    ];
  };
  const legend = steps.some(({ verdict }) => verdict === "wrong") ? " * marks the contradiction." : "";
  return [
    ...wrapped(escapeLine(list.rule) + legend, columns, "", ""),
    ...rows.flatMap((row) => (Array.isArray(row) ? `${indent}(${describeStretch(row)})` : stepLines(row))),
    ...hiddenLines(list),
  ];
}

/** The labels of transactions that the page shows before a fold is opened. */
function labelsOf(steps: readonly Step[]): Map<Step, string> {
  const placed = steps.map((step, row) => ({ row, step }));
  const labels = transactionLabels(barsOf(placed), placed);
  return new Map([...labels].map(([row, label]) => [steps[row]!, label]));
}

/** An array is a folded stretch. */
function foldedRows(steps: readonly Step[]): (Step | Step[])[] {
  const rows: (Step | Step[])[] = [];
  for (const step of steps) {
    if (step.fold !== undefined && step.fold !== "stretch") continue;
    const last = rows.at(-1);
    if (step.fold === undefined) rows.push(step);
    else if (Array.isArray(last)) last.push(step);
    else rows.push([step]);
  }
  return rows;
}

function hiddenLines(list: StepList): string[] {
  const folds: Fold[] = list.omitted?.stretch
    ? ["stretch", "unrelated", "undelivered"]
    : ["unrelated", "undelivered"];
  return folds.flatMap((fold) => describeFold(list, fold) ?? []);
}
