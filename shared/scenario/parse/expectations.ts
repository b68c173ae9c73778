/** Checks whether labels and expectations refer to things that exist. */
import type { Expectation, Scenario } from "../schema.ts";
import { formatOf } from "../../kinds/formats.ts";
import { operationNames } from "../schema/expectations.ts";
import { labActions } from "../schema/actions.ts";
import { suggestion } from "../../text/names.ts";
import { type Path, type Problem } from "../../text/settings/problem.ts";
import { isRecord } from "../../events/detail.ts";
import type { Json } from "../../events/event.ts";
import { type Names, undefinedName } from "./names.ts";

/** The actions with an event of the same name on the lab's lane. */
const labelled = Object.keys(labActions).filter((name) => name !== "cut" && name !== "clog");

export function* expectationProblems(scenario: Scenario, names: Names): Generator<Problem> {
  for (const [name, wanted] of Object.entries(scenario.label)) {
    const path = ["label", name];
    if (!("action" in wanted)) {
      yield* names.inMatch(wanted, path);
      continue;
    }
    const { action, node } = wanted;
    yield* names.unknownNodes([node], [...path, "node"]);
    if (labelled.includes(action)) continue;
    const choice = suggestion(action, labelled) || `: choose from ${labelled.join(", ")}`;
    yield {
      path: [...path, "action"],
      message: `the lab has no action "${action}" that a label can refer to${choice}`,
    };
  }
  for (const [index, expectation] of scenario.expect.entries()) {
    yield* problemsOf(expectation, ["expect", index], names);
    if ("operations" in expectation)
      yield* operationsProblems(expectation.operations, ["expect", index, "operations"], scenario);
  }
}

function* operationsProblems(
  wanted: Extract<Expectation, { operations: unknown }>["operations"],
  path: Path,
  { cluster }: Scenario,
): Generator<Problem> {
  const { f, share } = wanted;
  if (f !== undefined && !formatOf(cluster).hasOwnOperations && !operationNames.some((name) => name === f)) {
    const choice = suggestion(f, operationNames) || `: choose from ${operationNames.join(", ")}`;
    yield { path: [...path, "f"], message: `there is no operation "${f}"${choice}` };
  }
  if (share === undefined) return;
  const has = (...fields: (keyof typeof wanted)[]) => fields.some((field) => wanted[field] !== undefined);
  if (has("count", "at-least", "at-most"))
    yield {
      path: [...path, "share"],
      message: `"share" replaces "count", "at-least" and "at-most": keep one`,
    };
  if (!has("outcome", "error", "value", "values", "result"))
    yield { path: [...path, "share"], message: `say what this share must do, such as "outcome: ok"` };
}

function* problemsOf(expectation: Expectation, base: Path, names: Names): Generator<Problem> {
  const [name] = Object.keys(expectation) as [string];
  const path = [...base, name];
  const at = (...parts: Path): Path => [...path, ...parts];
  if ("event" in expectation) yield* names.inMatch(expectation.event, path);
  for (const list of ["order", "before", "concurrent"] as const) {
    if (list in expectation) {
      const labels = (expectation as Record<typeof list, string[]>)[list];
      for (const [index, label] of labels.entries()) yield* names.unknownLabels([label], at(index));
    }
  }
  if ("past" in expectation) {
    yield* names.unknownLabels([expectation.past.of], at("of"));
    yield* names.unknownLabels(expectation.past.is, at("is"));
  }
  if ("operations" in expectation)
    yield* undefinedName("operation", expectation.operations.as, names.operations, at("as"));
  // These fields mean the same in all expectations.
  const value = Object.values(expectation)[0] as Json;
  if (!isRecord(value) || "stamps" in expectation) return;
  if (!("event" in expectation))
    yield* names.inFields(value, ["node", "with", "about", "gained-only-by"], path);
  yield* names.unknownLabels([value["after"] ?? []].flat() as string[], at("after"));
  yield* rangeProblems(value, path);
  for (const field of ["keys", "hashes", "reversals"]) yield* rangeProblems(value[field], at(field));
}

/** Finds "count", "at-least" and "at-most" that no number can meet. */
function* rangeProblems(value: unknown, path: Path): Generator<Problem> {
  if (typeof value !== "object" || value === null) return;
  const { count, "at-least": least, "at-most": most } = value as Record<string, unknown>;
  if (typeof count === "number" && (least !== undefined || most !== undefined)) {
    yield { path: [...path, "count"], message: `"count" is exact: leave out "at-least" and "at-most"` };
  } else if (typeof least === "number" && typeof most === "number" && least > most) {
    yield { path: [...path, "at-least"], message: `no number is at least ${least} and at most ${most}` };
  }
}
