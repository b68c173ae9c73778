/** Lists the labels that the slides of a scenario name, each with its place in the file. */
import type { Path } from "../text/settings/problem.ts";
import type { Scenario } from "./schema.ts";
import type { ShotOptions } from "./schema/slides.ts";

/** The places in a sentence that a slide fills in from its run: {elected.term}, {count.vote}. */
export const placeholders = /\{([^{}.]+)\.([^{}]+)\}/g;

export interface UsedLabel {
  readonly name: string;
  readonly path: Path;
  /** The index of the change in whose run it is looked for; null for the scenario's own run. */
  readonly change: number | null;
}

interface LocatedShot extends Omit<UsedLabel, "name"> {
  readonly shot: ShotOptions;
}

const located = (shot: ShotOptions = {}, path: Path = [], change: number | null = null): LocatedShot => ({
  shot,
  path,
  change,
});

/** Everything in the file that says what a slide shows. */
export function shotsOf({ picture, steps, proof, why = [], changes = [] }: Scenario): LocatedShot[] {
  return [
    located({ picture }),
    ...steps.flatMap((step, index) => [
      located(step, ["steps", index]),
      ...(step.slides ?? []).map((slide, place) => located(slide, ["steps", index, "slides", place])),
    ]),
    located(proof, ["proof"]),
    ...why.map((reason, index) => located(reason, ["why", index])),
    ...changes.flatMap((change, index) => [
      located(change.before, ["changes", index, "before"]),
      located(change.proof, ["changes", index, "proof"], index),
    ]),
  ];
}

export const labelsOfSlides = (scenario: Scenario): UsedLabel[] => [
  ...shotsOf(scenario).flatMap(labelsOf),
  ...(scenario.proof?.asked ?? []).map((name, index) => ({
    name,
    path: ["proof", "asked", index],
    change: null,
  })),
];

function labelsOf({ shot: { look, until, picture }, path, change }: LocatedShot): UsedLabel[] {
  const at = (names: string | readonly string[] = [], ...place: Path): UsedLabel[] =>
    typeof names === "string"
      ? [{ name: names, path: [...path, ...place], change }]
      : names.flatMap((name, index) => at(name, ...place, index));
  const { diagram = {} } = picture ?? {};
  return [
    ...at(look, "look"),
    ...at(until, "until"),
    ...(["from", "only", "cone", "concurrent", "next", "cut"] as const).flatMap((field) =>
      at(diagram[field], "picture", "diagram", field),
    ),
    ...Object.entries(diagram.table ?? {}).flatMap(([field, names]) =>
      field === "rows" ? [] : at(names, "picture", "diagram", "table", field),
    ),
    ...Object.entries(picture ?? {}).flatMap(([figure, options]) =>
      Object.keys((options && "say" in options && options.say) || {}).flatMap((name) =>
        at(name, "picture", figure, "say", name),
      ),
    ),
  ];
}
