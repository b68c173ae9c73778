/** Today's commands give the verdicts and exit codes of the last release, or docs/upgrading.md has the step. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, expect, it } from "vitest";
import { textOfFile } from "../../../docs/guides/guide.ts";
import { readBaseline } from "../baseline.ts";
import { mismatchedSteps } from "../upgrade-steps.ts";
import type { Outcome, RecordedVerdicts } from "./inputs.ts";

const baseline = readBaseline<RecordedVerdicts>("verdicts");

/** A refused input may be accepted later, and an open verdict may be decided. */
const promised = Object.entries(baseline.content.outcomes).filter(
  ([, { verdict }]) => verdict !== null && verdict !== "unknown",
);

const inWords = ({ verdict, exitCode }: Outcome): string =>
  `${verdict ?? "refused"} with exit code ${exitCode}`;

const breaksIn = (outcomes: Record<string, Outcome>): string[] =>
  promised.flatMap(([line, outcome]) => {
    const [was, is] = [inWords(outcome), inWords(outcomes[line]!)];
    return was === is ? [] : `${line} was ${was}, and is ${is} now`;
  });

let today: Record<string, Outcome>;
beforeAll(async () => {
  const running = promisify(execFile)(process.execPath, [join(import.meta.dirname, "main.ts"), "--repeat"]);
  const commands = promised.map(([line]) => line);
  running.child.stdin!.end(JSON.stringify({ files: baseline.content.files, commands }));
  today = JSON.parse((await running).stdout) as typeof today;
});

it("each change of the last release's verdicts has its upgrade step", () => {
  const verdicts = promised.map(([, { verdict }]) => verdict);
  expect(verdicts).toEqual(expect.arrayContaining(["valid", "invalid", "holds"]));
  expect(
    mismatchedSteps(baseline, breaksIn(today), textOfFile("docs/upgrading.md")),
    "A true verdict stays. Correct a wrong one under the default settings, and give users an upgrade step. Do not edit the baseline",
  ).toEqual([]);
});

it.each<[Outcome, string]>([
  [{ verdict: "valid", exitCode: 1 }, "valid with exit code 1"],
  [{ verdict: "invalid", exitCode: 0 }, "invalid with exit code 0"],
  [{ verdict: null, exitCode: 2 }, "refused with exit code 2"],
])("finds a stale read that gets %j", (outcome, words) => {
  const line = "check stale.jsonl --model register";
  expect(breaksIn({ ...baseline.content.outcomes, [line]: outcome })).toEqual([
    `${line} was invalid with exit code 1, and is ${words} now`,
  ]);
});
