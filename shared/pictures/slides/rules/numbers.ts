/**
 * The rule that every number in a headline, a heading or a label comes from the run, and can be checked on its slide.
 *
 * A number holds when the picture writes it from the run, or when a figure says that it can be counted there. Before a
 * noun that a figure counts, only those counts hold, and that goes for the figure's own words too. What the picture
 * cannot show must be named: as a sum that is written out, as a setting that the scene has told, or as "not drawn".
 */
import type { Scenario } from "../../../scenario/schema.ts";
import { listed } from "../../../text/listed.ts";
import { fieldsOf, wallClock } from "../diagram/fill-in.ts";
import type { Counts, Panel, Slide } from "../types.ts";
import { type Numeral, numeralsIn, sumsIn, valuesIn } from "./numerals.ts";
import { read } from "./reading.ts";
import { onEachSlide, sentencesOf } from "./rule.ts";

export const numbersAreShown = onEachSlide((slide) => {
  const panels = slide.panels();
  // The runs of a change may not have been made yet.
  if (panels.length === 0) return [];
  const labels = panels.flatMap((panel) => read(panel).labels);
  const lines = panels.flatMap((panel) => read(panel).lines);
  const sentences = [...sentencesOf(slide), ...labels.map(({ text }) => text)];
  const shown = new Set([...lines.flatMap(valuesIn), ...countsOf(panels), ...namedNumbers(slide, sentences)]);
  const sums = [...lines, ...sentences].flatMap(sumsIn);
  const totals = new Set<number>();
  for (const { terms, total, isRight } of sums)
    if (isRight && terms.every((term) => shown.has(term) || totals.has(term))) totals.add(total);

  const miscounted = ({ written, value, noun }: Numeral): string[] => {
    const counts = [...new Set(countsOf(panels, noun))];
    if (counts.length === 0 || counts.includes(value) || totals.has(value)) return [];
    return [
      `"${written} ${noun}" cannot be counted in the picture, which has ${listed(counts.map(String))}: say what it shows, or write out the sum with the rest`,
    ];
  };
  const unseen = ({ written, value }: Numeral): string[] =>
    shown.has(value) || totals.has(value)
      ? []
      : [`"${written}" is not in the picture: show it in a label from the run, or leave it out`];
  return [
    ...sums.flatMap(({ written, isRight }) => (isRight ? [] : `"${written}" is wrong: correct the sum`)),
    ...lines.flatMap(numeralsIn).flatMap(miscounted),
    ...sentences.flatMap(numeralsIn).flatMap((each) => [...miscounted(each), ...unseen(each)].slice(0, 1)),
  ];
});

/** Without a noun, all that can be counted. */
const countsOf = (panels: readonly Panel[], noun?: string): number[] =>
  panels.flatMap((panel) =>
    Object.entries({ ...fewNodesOf(panel), ...panel.figure.counts }).flatMap(([name, values]) =>
      (noun ?? name) === name ? values : [],
    ),
  );

const nodesAtGlance = 7;

/** Every figure draws each node of a small cluster, unless it says otherwise. A sentence may speak of any few. */
function fewNodesOf({ origin }: Panel): Counts {
  const nodes = origin?.shot.eventLog.lanes ?? [];
  return nodes.length > nodesAtGlance ? {} : { nodes: nodes.map((_, index) => nodes.length - index) };
}

/** The numbers of the run that the author's words bring onto the slide. */
function namedNumbers(slide: Slide, sentences: readonly string[]): number[] {
  const panels = slide.panels();
  const shots = panels.flatMap(({ origin }) => origin?.shot ?? []);
  const ofLabels = panels.flatMap((panel) =>
    read(panel).labels.flatMap(({ text, event }) => {
      const { shot } = panel.origin!;
      const own = numbersOf([fieldsOf(event, shot), wallClock(event, shot)]);
      return valuesIn(text).filter((value) => own.includes(value));
    }),
  );
  const [first = [], ...others] = shots.map(({ scenario }) => settingsOf(scenario));
  const told = valuesIn(shots[0]?.scenario.setting ?? "").filter((value) => first.includes(value));
  const changed = others.flatMap((other) => [
    ...other.filter((value) => !first.includes(value)),
    ...first.filter((value) => !other.includes(value)),
  ]);
  const isRestNamed = sentences.some((sentence) => /\bnot (drawn|shown)\b/.test(sentence));
  const ofLook = isRestNamed
    ? shots.flatMap((shot) => shot.look.flatMap((event) => numbersOf(fieldsOf(event, shot))))
    : [];
  // "Both runs" of a change are two.
  return [...ofLabels, ...told, ...changed, ...ofLook, panels.length];
}

/** A sentence may give milliseconds in seconds, and a share in per cent. */
const settingsOf = ({ cluster, network, steps }: Scenario): number[] =>
  numbersOf([cluster, cluster.nodes.length, network, steps.map((step) => [step.do, step.after])]).flatMap(
    (value) => [value, value < 1 ? value * 100 : value / 1000],
  );

function numbersOf(value: unknown): number[] {
  if (typeof value === "number") return [Math.abs(value)];
  if (typeof value === "string") return valuesIn(value);
  if (typeof value !== "object" || value === null) return [];
  return [...(Array.isArray(value) ? [value.length] : []), ...Object.values(value).flatMap(numbersOf)];
}
