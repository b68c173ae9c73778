/** Checks what the schema cannot: whether the names, numbers and times of a scenario fit together. */
import type { Scenario } from "../schema.ts";
import type { Problem } from "../../text/settings/problem.ts";
import { actionProblems } from "./actions.ts";
import { clusterProblems } from "./cluster.ts";
import { expectationProblems } from "./expectations.ts";
import { Names, undefinedName } from "./names.ts";
import { slideProblems } from "./slides.ts";
import { stepProblems } from "./steps.ts";

/** All problems of a scenario that is valid by its schema. */
export const semanticProblems = (scenario: Scenario): Problem[] => [
  ...runProblems(scenario),
  ...slideProblems(scenario),
];

/** The problems of the parts that are run and judged. */
export function runProblems(scenario: Scenario): Problem[] {
  const names = new Names(scenario);
  const { faults, operations } = scenario.planned ?? { faults: [], operations: [] };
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
    ...faults.flatMap(({ do: action }, index) =>
      actionProblems(action, ["planned", "faults", index, "do"], names),
    ),
    ...operations.flatMap(({ do: action }, index) =>
      actionProblems(action, ["planned", "operations", index, "do"], names),
    ),
    ...expectationProblems(scenario, names),
  ];
}
