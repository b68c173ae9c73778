/** Checks the fields of a scenario's slides: the labels that they name, and the choices. */
import type { Scenario } from "../schema.ts";
import { labelsOfSlides } from "../slide-labels.ts";
import type { Problem } from "../../text/settings/problem.ts";
import { undefinedName } from "./names.ts";

const when = (isWrong: boolean, path: Problem["path"], message: string) =>
  isWrong ? [{ path, message }] : [];

export function slideProblems(scenario: Scenario): Problem[] {
  const { label, changes = [], choices, right, predict, proof, answer, steps } = scenario;
  return [
    ...labelsOfSlides(scenario).flatMap(({ name, path, change }) => {
      const defined = { ...label, ...(change !== null && changes[change]!.label) };
      return undefinedName("label", name, new Set(Object.keys(defined)), path);
    }),
    ...steps.flatMap(({ caption, look, until, picture, slides }, index) =>
      when(
        caption === undefined && (look ?? until ?? picture ?? slides) !== undefined,
        ["steps", index],
        `step ${index + 1} says what its slide shows, but has no "caption": add one`,
      ),
    ),
    ...when(
      choices !== undefined && predict === undefined,
      ["choices"],
      '"choices" need a question: add "predict"',
    ),
    ...when(
      choices !== undefined && right === undefined,
      ["choices"],
      'one of the "choices" must be named under "right"',
    ),
    ...when(
      right !== undefined && choices?.includes(right) !== true,
      ["right"],
      `"right" is "${right}", which is not one of the "choices"`,
    ),
    ...when(
      proof !== undefined && answer === undefined,
      ["proof"],
      '"proof" is the picture of an answer: add "answer"',
    ),
  ];
}
