/** An upgrade step excuses exactly the breaks that it quotes. */
import { expect, it } from "vitest";
import { mismatchedSteps } from "./upgrade-steps.ts";

const baseline = { kind: "surface", version: "1.2.3" } as const;
const gone = "lightcone hunt --resume is gone";
const mark = `<!-- surface: ${gone} -->`;
const step = `- **Use \`--continue\` instead of \`--resume\`.** ${mark}`;
const page = (unreleased: string, released = ""): string =>
  `# Upgrading\n\n## Since 1.2.3\n\n${unreleased}\n\n## 1.2.3\n\n${released}\n`;

const missing = (text: string): string =>
  `Undo this break, or end its step under "## Since 1.2.3" in docs/upgrading.md with <!-- surface: ${text} -->`;
const stale = `This break does not occur, so correct or remove its step in docs/upgrading.md: ${mark}`;

it("passes breaks that have their step", () => {
  expect(mismatchedSteps(baseline, [gone], page(step))).toEqual([]);
  const other = "lightcone hunt -r is gone";
  expect(mismatchedSteps(baseline, [other, gone], page(`${step} <!-- surface: ${other} -->`))).toEqual([]);
});

it("needs no section while nothing breaks", () => {
  expect(mismatchedSteps(baseline, [], `# Upgrading\n\n## 1.2.3\n\n${step}\n`)).toEqual([]);
});

it.each([
  ["there is no section", "# Upgrading\n"],
  ["its step belongs to a release", page("", step)],
  ["the comment has no step", page(`${mark}\n- ${mark}`)],
  ["the step is about verdicts", page(step.replace("surface:", "verdicts:"))],
  ["the step only mentions it", page(`- **${gone}.**`)],
])("fails a break when %s", (_, upgrading) => {
  expect(mismatchedSteps(baseline, [gone], upgrading)).toEqual([missing(gone)]);
});

it("a step does not excuse another break of the same flag", () => {
  const other = "lightcone hunt --resume is required now";
  expect(mismatchedSteps(baseline, [gone, other], page(step))).toEqual([missing(other)]);
  expect(mismatchedSteps(baseline, [other], page(step))).toEqual([missing(other), stale]);
});

it("fails a step whose break does not occur", () => {
  expect(mismatchedSteps(baseline, [], page(step))).toEqual([stale]);
});

it("fails a baseline that was recorded without a release", () => {
  expect(mismatchedSteps({ ...baseline, version: "1.2.4" }, [], page(step))).toEqual([
    expect.stringContaining('The baseline is that of 1.2.4, but docs/upgrading.md has "## Since 1.2.3"'),
  ]);
});
