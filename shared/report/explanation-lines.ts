/** The explanation of a failure as lines of text. Every command prints it with these functions. */
import type { Explanation } from "../explain/explanation.ts";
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

/** Number of steps printed from each end of a list that is too long for a terminal. */
const endSteps = 150;

export const explanationLines = (explanation: Explanation, columns = Infinity): string[] => [
  ...wrapped(explanation.answer, columns, "", ""),
  ...proofLines(explanation, columns),
];

/** What stands below the headline: the sentences, and the steps that are not folded. */
export function proofLines(explanation: Explanation, columns = Infinity): string[] {
  const { list } = explanation;
  return [
    ...reasoningOf(explanation).flatMap((words) => wrapped(words, columns, "  ", "  ")),
    ...(list === undefined || list.steps.length === 0 ? [] : ["", ...listLines(list, columns)]),
  ];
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
  const stepLines = (step: Step) => {
    const mark = step.verdict === "wrong" ? "*" : " ";
    const head = `${mark} ${position(step).padStart(positionWidth)}  ${laneText(step).padEnd(laneWidth)}  `;
    const below = [
      ...(step.effects ?? []),
      ...(step.notes ?? []),
      ...(step.state === undefined ? [] : [`state: ${step.state}`]),
    ];
    return [
      ...wrapped(escapeLine(stepText(step)), columns, head, `${indent}    `),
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

/** An array is a folded stretch. */
function foldedRows(steps: readonly Step[]): (Step | Step[])[] {
  const middle = new Set(steps.filter(({ fold }) => fold === undefined).slice(endSteps, -endSteps));
  const rows: (Step | Step[])[] = [];
  for (const step of steps) {
    if (step.fold !== undefined && step.fold !== "stretch") continue;
    const isFolded = step.fold === "stretch" || (middle.has(step) && step.verdict === undefined);
    const last = rows.at(-1);
    if (!isFolded) rows.push(step);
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
