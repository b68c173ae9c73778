/** Checks what the schema cannot: whether the names, numbers and times of a scenario fit together. */
import { dialectOf } from "../kinds.ts";
import type { Scenario } from "../schema.ts";
import type { Problem } from "../../text/settings/problem.ts";
import { actionProblems } from "./actions.ts";
import { clusterProblems } from "./cluster.ts";
import { expectationProblems } from "./expectations.ts";
import { featureProblems } from "./features.ts";
import { allActionsOf, Names, undefinedName } from "./names.ts";
import { slideProblems } from "./slides.ts";
import { stepProblems } from "./steps.ts";

/** All problems of a scenario that is valid by its schema. `source`: its file, if it has one. */
export const semanticProblems = (scenario: Scenario, source?: unknown): Problem[] => [
  ...runProblems(scenario, source),
  ...slideProblems(scenario),
];

/** The problems of the parts that are run and judged. */
export function runProblems(scenario: Scenario, source: unknown): Problem[] {
  const lacks = [...featureProblems(scenario, source)];
  if (lacks.length > 0) return lacks;
  const names = new Names(scenario);
  return [
    ...clusterProblems(scenario),
    ...Object.entries(scenario.label).flatMap(([name, { after }], index) =>
      undefinedName(
        "label",
        after,
        new Set([...names.labels].slice(0, index)),
        ["label", name, "after"],
        " further up",
      ),
    ),
    ...stepProblems(scenario, names),
    ...[...allActionsOf(scenario)].flatMap(({ action, path }) => actionProblems(action, path, names)),
    ...expectationProblems(scenario, names),
    ...(dialectOf(scenario.cluster).problems?.(scenario, names) ?? []),
  ];
}
