/** Lists the labels that the slides of a scenario name, each with its place in the file. */
import type { Path } from "../text/settings/problem.ts";
import type { Scenario } from "./schema.ts";
import type { ShotOptions } from "./schema/slides.ts";

export interface UsedLabel {
  readonly name: string;
  readonly path: Path;
  /** The index of the change in whose run it is looked for; null for the scenario's own run. */
  readonly change: number | null;
}

export function labelsOfSlides({ picture, steps, proof, why = [], changes = [] }: Scenario): UsedLabel[] {
  return [
    ...ofShot({ picture }, []),
    ...steps.flatMap((step, index) => ofShot(step, ["steps", index])),
    ...ofShot(proof, ["proof"]),
    ...why.flatMap((reason, index) => ofShot(reason, ["why", index])),
    ...changes.flatMap((change, index) => [
      ...ofShot(change.before, ["changes", index, "before"]),
      ...ofShot(change.proof, ["changes", index, "proof"], index),
    ]),
  ];
}

function ofShot(
  { look, until, picture }: ShotOptions = {},
  path: Path,
  change: number | null = null,
): UsedLabel[] {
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
    ...Object.entries(picture ?? {}).flatMap(([figure, options]) =>
      Object.keys((options && "say" in options && options.say) || {}).flatMap((name) =>
        at(name, "picture", figure, "say", name),
      ),
    ),
  ];
}
