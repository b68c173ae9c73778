/** Checks what the schema cannot: whether the names, numbers and times of a scenario fit together. */
import { isNodeSchema } from "../../faults/row.ts";
import { faultProblems, isFault } from "../../faults/table.ts";
import { clientOf, dialectOf } from "../../kinds/dialects.ts";
import type { Action, Scenario } from "../schema.ts";
import type { Path, Problem } from "../../text/settings/problem.ts";
import { actionSchemas } from "../schema/actions.ts";
import { clusterProblems } from "./cluster.ts";
import { expectationProblems } from "./expectations.ts";
import { featureProblems, spelt } from "./features.ts";
import { allActionsOf, Names, undefinedName } from "./names.ts";
import { slideProblems } from "./slides.ts";
import { stepProblems } from "./steps.ts";
import { workloadProblems } from "../workload/problems.ts";
import { type AlgorithmInfo, formatOf } from "../../kinds/formats.ts";

/** All problems of a scenario that is valid by its schema. `source`: its file, if it has one. `algorithm`: the
 * user's algorithm that it names, once that is loaded. */
export const semanticProblems = (
  scenario: Scenario,
  source?: unknown,
  algorithm?: AlgorithmInfo,
): Problem[] => [
  ...runProblems(scenario, source, algorithm),
  ...(scenario.cluster.nodes.length === 0 ? [] : slideProblems(scenario)),
];

/** The problems of the parts that are run and judged. */
export function runProblems(scenario: Scenario, source: unknown, algorithm?: AlgorithmInfo): Problem[] {
  const { cluster } = scenario;
  if (cluster.nodes.length === 0 && !formatOf(cluster).ownDefaults?.includes("nodes"))
    return [{ path: ["cluster", "nodes"], message: `"nodes" is missing in the cluster` }];
  const lacks = [...featureProblems(scenario, source)];
  // Without its system file, a scenario that names no nodes cannot be checked further.
  if (lacks.length > 0 || cluster.nodes.length === 0) return lacks;
  const names = new Names(scenario);
  const dialect = dialectOf(cluster);
  const written = source === undefined ? source : spelt(source);
  return [
    ...clusterProblems(scenario),
    ...(dialect.codeProblems?.(scenario, names, algorithm) ?? []),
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
    ...(scenario.whatIf ?? []).flatMap((whatIf, index) =>
      Object.entries(whatIf).flatMap(([name, value]) =>
        names.inFields(value, ["node", "from", "to"], ["whatIf", index, name]),
      ),
    ),
    ...expectationProblems(scenario, names),
    ...(dialect.problems?.(scenario, names, written) ?? []),
    ...workloadProblems(scenario, clientOf(cluster), written),
  ];
}

/** The problems of one action, independent of its position. `path` is the path of the action. */
function actionProblems(action: Action, path: Path, names: Names): Problem[] {
  const { name, value } = action;
  const own = [...path, name];
  // Every action on a node needs one that exists, except the one that adds it.
  if (typeof value === "string")
    return name !== "add" && isNodeSchema(actionSchemas[name]) ? names.unknownNodes([value], own) : [];
  return [
    ...names.inFields(value, ["node", "from", "to", "with", "nodes"], own),
    ...(isFault(action) ? faultProblems(action, own, names) : []),
  ];
}
