/**
 * Linearizability: did every operation take effect at one moment between its invocation and its return?
 *
 * A history is linearizable exactly when its part on each object is linearizable (Herlihy and Wing 1990, theorem 1). So
 * each key is decided separately, which replaces one hopeless search by many small ones (Horn and Kroening 2015,
 * "Faster linearizability checking via P-compositionality").
 */
import { plural } from "../../text/phrases.ts";
import { beginningWith, type Model } from "../models/model.ts";
import type { EventRef, History, Limits, ModelOptions, Operation, Verdict } from "../types.ts";
import { Budget, type Shortage } from "./budget.ts";
import { smallestInvalid, type Violation } from "./counter-example.ts";
import { decide } from "./decide.ts";
import { explain, objectName } from "./explain.ts";
import { failuresSeen } from "./failures.ts";

/**
 * Checks whether some order of the operations that their times allow explains every answer under `model`. Failed
 * operations never happened. Operations with an unknown outcome may take effect at any time after they began, or never.
 * The key of an operation names its object; null is an object too.
 *
 * `initial` is the value of every object before the first operation. When it is absent, the model decides.
 *
 * Throws an Error with one sentence when the model does not understand an operation. The verdict is "unknown" when
 * `limits` are too small. Memory stays bounded whatever the limits are.
 */
export function checkLinearizable(
  history: History,
  usual: Model,
  limits: Limits,
  { initial }: ModelOptions = {},
): Verdict {
  const model = beginningWith(usual, initial);
  const objects = objectsOf(history);
  const budget = new Budget(limits);
  const verdict = { checker: model.name, operations: history.length };
  const open: (string | null)[] = [];
  // All objects are compiled before any is decided, so that a mistake in the history is reported whatever the limits
  // are.
  for (const operations of objects.values()) model.compile(operations);
  for (const [key, operations] of objects) {
    const found = decideObject(model, operations, budget);
    if (found === "unknown") open.push(key);
    if (found === "valid" || found === "unknown") continue;
    const failed = history.filter((operation) => operation.outcome === "fail" && operation.key === key);
    return { ...verdict, ...violation(model, key, operations, failed, found, limits) };
  }
  if (open.length > 0) {
    return { ...verdict, verdict: "unknown", summary: gaveUp(budget.shortage!, limits, open, objects.size) };
  }
  const keys = objects.size > 1 ? ` on ${objects.size} keys` : "";
  return {
    ...verdict,
    verdict: "valid",
    summary: `Linearizable: ${plural(history.length, "operation")}${keys} can be put in an order that explains every answer.`,
  };
}

/**
 * Operations by key, in the order of the keys' first operations. Each list is in the order of invocation and without
 * failed operations.
 */
function objectsOf(history: History): ReadonlyMap<string | null, readonly Operation[]> {
  const possible = history.filter(({ outcome }) => outcome !== "fail");
  const objects = Map.groupBy(possible, ({ key }) => key);
  for (const operations of objects.values()) operations.sort((a, b) => a.invoked - b.invoked);
  return objects;
}

function gaveUp(shortage: Shortage, limits: Limits, open: readonly (string | null)[], keys: number): string {
  const why =
    shortage === "time" ? "the time was up" : `${plural(limits.states, "search state")} did not suffice`;
  const where =
    open[0] === null ? "" : ` Undecided: ${open.length} of ${plural(keys, "key")}, the first is ${open[0]}.`;
  return `Not decided: ${why}.${where}`;
}

/** Decides the parts of the object first, each separately, and then the whole object unless the parts are enough. */
function decideObject(
  model: Model,
  operations: readonly Operation[],
  budget: Budget,
): Violation | "valid" | "unknown" {
  const { parts, areEnough } = model.parts?.(operations) ?? { parts: [], areEnough: false };
  let verdict: "valid" | "unknown" = "valid";
  for (const part of areEnough ? parts : [...parts, operations]) {
    const before = budget.spent;
    const decision = decide(part, model.compile(part), budget);
    if (decision.verdict === "unknown") verdict = "unknown";
    if (decision.verdict !== "invalid") continue;
    return { operations: part, witness: decision.witness, statesSpent: budget.spent - before };
  }
  return verdict;
}

function violation(
  model: Model,
  key: string | null,
  operations: readonly Operation[],
  failed: readonly Operation[],
  found: Violation,
  limits: Limits,
): Pick<Verdict, "verdict" | "summary" | "counterExample"> {
  const object = objectName(key, model.name);
  // The search for a smaller example may visit as many states again.
  const smallest = smallestInvalid(model, operations, found, new Budget(limits));
  const kept = smallest.operations;
  const why = explain(model, smallest, operations.length - kept.length, object);
  const cut = smallest.isMinimal ? [] : ["A smaller example may exist: the search for one was cut short."];
  const these = `${kept.length} of the ${plural(operations.length, "operation")}`;
  return {
    verdict: "invalid",
    summary: `Not linearizable: no order explains the answers of ${these} on ${object}.`,
    counterExample: {
      operations: kept,
      why: [...why, ...cut, ...failuresSeen(model, kept, failed)],
      events: eventsOf(kept),
    },
  };
}

function eventsOf(operations: readonly Operation[]): readonly EventRef[] {
  const events = operations.flatMap((operation) => operation.events ?? []);
  return [...new Map(events.map((event) => [`${event.node}/${event.life}/${event.seq}`, event])).values()];
}
