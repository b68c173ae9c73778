/** Checks whether single actions are possible. */
import { faultProblems, isFault } from "../../faults/table.ts";
import type { Action } from "../schema.ts";
import { actionSchemas } from "../schema/actions.ts";
import { isNodeSchema } from "../../faults/row.ts";
import type { Path, Problem } from "../../text/settings/problem.ts";
import type { Names } from "./names.ts";

/** The problems of one action, independent of its position. `path` is the path of the action. */
export function actionProblems(action: Action, path: Path, names: Names): Problem[] {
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
