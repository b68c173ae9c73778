/** What `lightcone hunt` and `lightcone hunt merge` have in common at their end: exit codes, and the lines of a failure. */
import { join } from "node:path";
import { isOnlyReal } from "../../../shared/scenario/only-real.ts";
import { huntsRarePaths, takesRarePaths } from "../../../shared/scenario/rare-paths.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { plural, shrunkCount } from "../../../shared/text/phrases.ts";
import { shellWord } from "../../files/path.ts";
import { codeFlag } from "../../hunt/describe-gap.ts";
import type { FailureGroup } from "../../hunt/groups.ts";
import type { HuntProgress } from "../../hunt/hunt.ts";
import type { FoundFailure, MinimisedFailure } from "../../hunt/ledger-file.ts";
import { neverTrue } from "../../hunt/saw.ts";
import { playingOf } from "../../kinds/playing.ts";
import { smallestRun } from "./real.ts";
import { smallestTexts } from "./smallest.ts";
import { neverTrueFindings, type Results } from "./saw.ts";
import type { JunitSuite } from "../run/junit.ts";
import type { NamedScenario } from "../kind-playing.ts";
import { flagsOfArgument } from "../run/scenario-argument.ts";

export type Verdict = "holds" | "violated" | "unknown";

/** A batch engine must tell apart what a plain hunt reports as 1 or 2. Code 2 is left for wrong flags and files. */
export const batchCodes = { holds: 0, violated: 1, unfinished: 3, unknown: 4 } as const;

/** A hunt cannot hold when it is not finished, or has not reached a case that the algorithm names. */
export function verdictOf({ failures, saw }: Results, isCut: boolean): Verdict {
  if (failures.some(({ verdict }) => verdict === "violated")) return "violated";
  return failures.length > 0 || isCut || neverTrue(saw).length > 0 ? "unknown" : "holds";
}

const junitFailuresMax = 1_000;

/** For JUnit: a case for each failure, and one for all runs that held. */
export function casesOf(
  results: Results & Pick<HuntProgress, "total">,
  wasCut: boolean,
): JunitSuite["verdict"] {
  const { done, total, failures } = results;
  const held = done - failures.length;
  const found = `${plural(held, "run")} held.`;
  return {
    results: [
      ...(held > 0
        ? [{ words: "the runs meet their expectations", verdict: "holds" as const, found, proof: [] }]
        : []),
      ...failures
        .slice(0, junitFailuresMax)
        .map((failure) => ({ ...failure, words: `seed ${failure.seed}: ${failure.words}`, proof: [] })),
      ...neverTrueFindings(results).map((finding) => ({ ...finding, proof: [] })),
    ],
    broken: wasCut ? `The hunt ended after ${done} of ${total} seeds.` : null,
  };
}

/** The words of an expectation alone would read like a finding. */
export const failureText = ({ verdict, words }: FoundFailure): string =>
  `${verdict}: ${verdict === "violated" ? "the expectation that" : "whether"} ${words}`;

/** Number of failures or groups that are printed; the ledger has all of them. */
export const printedMax = 20;

export const seedsText = ({ seeds }: FailureGroup): string =>
  `seeds: ${seeds.slice(0, 10).join(", ")}${seeds.length > 10 ? ` and ${seeds.length - 10} more` : ""}`;

export const needsTexts = ({ needs = [] }: FailureGroup): string[] =>
  needs.length > 0 ? [`each needs: ${needs.join(", ")}`] : [];

/** `shown` gives the lines that lead to the run of a group's example. */
export function groupLines<Group extends FailureGroup>(
  groups: readonly Group[],
  shown: (group: Group) => string[],
): string[] {
  const linesOf = (group: Group) => {
    const { seeds, example } = group;
    const found = `seed ${example.seed}: ${example.found}`.split("\n");
    return [
      `${plural(seeds.length, "seed")}: ${failureText(example)}`,
      ...[seedsText(group), ...needsTexts(group), ...found].map((line) => `  ${line}`),
      ...shown(group),
    ];
  };
  return [...groups.slice(0, printedMax).flatMap(linesOf), ...moreLines(groups, "group")];
}

export const moreLines = ({ length }: readonly unknown[], what: string): string[] =>
  length > printedMax ? [`and ${plural(length - printedMax, `more ${what}`)}: --json lists all`] : [];

export const aboutGroups = "A group's failures look alike. They need not have one cause.";

export const failedText = (failures: readonly FoundFailure[], groups: readonly FailureGroup[]): string =>
  `${failures.length} failed${groups.length > 0 ? ` in ${plural(groups.length, "group")}` : ""}`;

/** How small the run has become, and the command that shows the failure again. `file` is the whole scenario. */
export function againLines(
  { seed, strategy }: Pick<FoundFailure, "seed" | "strategy">,
  small: MinimisedFailure | null,
  {
    file,
    scenario,
    variant,
  }: Pick<NamedScenario, "file" | "variant"> & { readonly scenario: Scenario | null },
): string[] {
  if (scenario !== null && isOnlyReal(scenario.cluster)) {
    const run = smallestRun(small);
    const path = run === null ? file : join(run.folder, "scenario.yaml");
    return [
      ...smallestTexts(small).map((line) => `  ${line}`),
      `  again: lightcone run ${shellWord(path)} --seed ${seed}${codeFlag(scenario)}`,
    ];
  }
  const hasActions = scenario !== null && playingOf(scenario.cluster).hasActions;
  const rarePaths =
    scenario !== null && huntsRarePaths(scenario) && !(hasActions && takesRarePaths(scenario));
  const again = (path: string, flags = codeFlag(scenario)) =>
    `  again: lightcone simulate ${shellWord(path)} --seed ${seed}${rarePaths ? " --rare-paths" : ""}${flags}`;
  const flags = flagsOfArgument({ scenario, variant });
  if (small === null && strategy !== undefined)
    return [`  again: lightcone hunt ${shellWord(file)} --seeds ${seed} --out hunt-seed-${seed}${flags}`];
  if (small === null) return [again(file, flags)];
  const { before, after, steps, isMinimal } = small;
  const size = (part: keyof typeof before, one: string) => shrunkCount([before[part], after[part]], one);
  const sizes = steps
    ? shrunkCount(steps, "step")
    : hasActions
      ? `${size("faults", "fault")}, ${size("operations", "action")}`
      : `${size("nodes", "node")}, ${size("faults", "fault")}, ${size("operations", "operation")}`;
  return [
    `  minimised: ${sizes}${isMinimal ? "" : " (the --budget was spent first)"}`,
    again(join(small.folder, "scenario.yaml")),
  ];
}
