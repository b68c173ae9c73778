/** The explanation of a failure as lines of text. Every command prints it with these functions. */
import type { Explanation } from "../explain/explanation.ts";
import type { Step, StepList } from "../explain/steps/types.ts";
import { escapeLine } from "../text/escape.ts";
import { wrapped } from "../text/layout.ts";
import { plural } from "../text/phrases.ts";

/** Number of steps printed from each end of a list that is too long for a terminal. */
const endSteps = 150;

/** The headline, the sentences, and the steps that are not folded. */
export function explanationLines({ answer, sentences, list }: Explanation, columns = Infinity): string[] {
  return [
    ...wrapped(answer, columns, "", ""),
    ...sentences.flatMap(({ words }) => wrapped(words, columns, "  ", "  ")),
    ...(list === undefined || list.steps.length === 0 ? [] : ["", ...listLines(list, columns)]),
  ];
}

function listLines(list: StepList, columns: number): string[] {
  const rows = foldedRows(list.steps);
  const steps = rows.filter((row) => typeof row !== "number");
  const position = ({ at }: Step) => (list.unit === "ms" ? `${(at / 1_000).toFixed(3)} s` : String(at));
  const positionWidth = Math.max(0, ...steps.map((step) => position(step).length));
  const laneWidth = Math.max(0, ...steps.map((step) => laneText(step).length));
  const indent = " ".repeat(positionWidth + laneWidth + 6);
  const stepLines = (step: Step) => {
    const mark = step.verdict === "wrong" ? "*" : " ";
    const head = `${mark} ${position(step).padStart(positionWidth)}  ${laneText(step).padEnd(laneWidth)}  `;
    const below = [...(step.effects ?? []), ...(step.state === undefined ? [] : [`state: ${step.state}`])];
    return [
      ...wrapped(escapeLine(stepText(step)), columns, head, `${indent}    `),
      ...below.flatMap((text) => wrapped(escapeLine(text), columns, `${indent}  `, `${indent}    `)),
    ];
  };
  const legend = steps.some(({ verdict }) => verdict === "wrong") ? " * marks the contradiction." : "";
  return [
    ...wrapped(escapeLine(list.rule) + legend, columns, "", ""),
    ...rows.flatMap((row) =>
      typeof row === "number" ? `${indent}(${plural(row, "more step")})` : stepLines(row),
    ),
    ...hiddenLines(list),
  ];
}

/** A number stands for a stretch of so many steps. */
function foldedRows(steps: readonly Step[]): (Step | number)[] {
  const middle = new Set(steps.filter(({ fold }) => fold === undefined).slice(endSteps, -endSteps));
  const rows: (Step | number)[] = [];
  for (const step of steps) {
    if (step.fold !== undefined && step.fold !== "stretch") continue;
    const isFolded = step.fold === "stretch" || (middle.has(step) && step.verdict === undefined);
    const last = rows.at(-1);
    if (!isFolded) rows.push(step);
    else if (typeof last === "number") rows[rows.length - 1] = last + 1;
    else rows.push(1);
  }
  return rows;
}

function laneText({ lane, arrow }: Step): string {
  if (arrow === undefined) return escapeLine(lane ?? "");
  return escapeLine(lane === arrow.to ? `${arrow.to} ← ${arrow.from}` : `${arrow.from} → ${arrow.to}`);
}

function stepText({ text, fields, answer, arrow, verdict }: Step): string {
  return [
    text,
    fields && `(${fields})`,
    answer && `⇒ ${answer}`,
    arrow?.lost && `[${arrow.lost} lost]`,
    verdict === "last right" && "[the last right answer]",
  ]
    .filter(Boolean)
    .join(" ");
}

function hiddenLines({ steps, omitted = {} }: StepList): string[] {
  const count = (fold: "unrelated" | "undelivered") =>
    steps.filter((step) => step.fold === fold).length + (omitted[fold] ?? 0);
  const counts = {
    "further step": omitted.stretch ?? 0,
    "unrelated step": count("unrelated"),
    "undelivered message": count("undelivered"),
  };
  const parts = Object.entries(counts).flatMap(([noun, number]) =>
    number === 0 ? [] : plural(number, noun),
  );
  return parts.length === 0 ? [] : [`Not shown: ${parts.join(", ")}.`];
}
