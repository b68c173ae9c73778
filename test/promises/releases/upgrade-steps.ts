/**
 * A break of the baseline passes when docs/upgrading.md has its step: a list item under "## Since VERSION", with a
 * comment that quotes the break exactly, such as `<!-- surface: lightcone hunt --resume is gone -->`.
 *
 * So a step covers only the breaks that it quotes. A comment whose break does not occur fails too, because its step
 * would be wrong.
 */
import type { Baseline } from "./baseline.ts";

/** One instruction for each break without a step, and for each step without a break. `upgrading` is the page's text. */
export function mismatchedSteps(
  { kind, version }: Pick<Baseline, "kind" | "version">,
  breaks: readonly string[],
  upgrading: string,
): string[] {
  const heading = `## Since ${version}`;
  const sections = upgrading.split(/^(?=## )/m).map((section) => section.split("\n"));
  const unreleased = sections.find(([title]) => title!.startsWith("## Since ")) ?? [heading];
  if (unreleased[0] !== heading)
    return [
      `The baseline is that of ${version}, but docs/upgrading.md has "${unreleased[0]}". Only a release records a baseline: see "Releasing" in CONTRIBUTING.md.`,
    ];

  const steps = unreleased.filter((line) => /^- [^<\s]/.test(line)).join("\n");
  const marks = new Set(steps.match(new RegExp(`<!-- ${kind}: .+? -->`, "g")));
  const needed = new Set(breaks.map((each) => `<!-- ${kind}: ${each} -->`));
  return [
    ...Array.from(
      needed.difference(marks),
      (mark) => `Undo this break, or end its step under "${heading}" in docs/upgrading.md with ${mark}`,
    ),
    ...Array.from(
      marks.difference(needed),
      (mark) => `This break does not occur, so correct or remove its step in docs/upgrading.md: ${mark}`,
    ),
  ];
}
