/**
 * Linearizability: did every operation take effect at one moment between its invocation and its return?
 *
 * A history is linearizable exactly when its part on each object is linearizable (Herlihy and Wing 1990, theorem 1). So
 * each key is decided separately, which replaces one hopeless search by many small ones (Horn and Kroening 2015,
 * "Faster linearizability checking via P-compositionality"). One invalid key is enough, so the cheap questions are asked
 * of all keys first: one pass for a plain mistake, and then searches in rounds with growing budgets.
 */
import { plural } from "../../text/phrases.ts";
import { beginningWith, type Model, type Pace } from "../models/model.ts";
import { isWrite } from "../evidence/touches.ts";
import type { History, Limits, ModelOptions, Operation, Refutation, Verdict } from "../types.ts";
import { Budget, inTime } from "./budget.ts";
import { readOutOfBoundsIn } from "./counter-bounds.ts";
import { decide, decideParts, type Problem, problemOf, type Violation } from "./decide.ts";
import { objectName } from "./explain.ts";
import { counterExampleOf, type Finding } from "./proof.ts";
import { staleReadIn } from "./stale-read.ts";

type Key = string | null;
type Objects = ReadonlyMap<Key, readonly Operation[]>;

interface Undecided {
  readonly shortage: "states" | "time";
  readonly open: readonly Key[];
}

/** The search states for each key in the first round, and by how much they grow from round to round. */
const statesAtFirst = 500;
const growth = 8;
/** An object with more operations is large. */
const largeFrom = 10_000;

/**
 * Checks whether some order of the operations that their times allow explains every answer under `model`. Failed
 * operations never happened. Operations with an unknown outcome may take effect at any time after they began, or never.
 * The key of an operation names its object; null is an object too.
 *
 * Throws an Error with one sentence when the model does not understand an operation, whatever the limits are. The
 * verdict is "unknown" when `limits` are too small. Memory stays bounded whatever the limits are.
 */
export function checkLinearizable(
  history: History,
  usual: Model,
  limits: Limits,
  { initial, onInvalid }: ModelOptions = {},
): Verdict {
  // Throws for an initial value of the wrong shape.
  if (initial !== undefined) usual.compile([], () => {}, false, initial);
  for (const operation of history) usual.verify(operation);
  const objects = objectsOf(history);
  const { model, found, convention } = decideUnderConventions(usual, history, (each) => {
    const begun = beginningWith(each, initial);
    return { model: begun, found: decideObjects(begun, objects, new Budget(limits)) };
  });
  const about = { checker: model.name, operations: history.length };
  if (found === "valid") {
    const keys = objects.size > 1 ? ` on ${objects.size} keys` : "";
    const summary = `Linearizable: ${plural(history.length, "operation")}${keys} can be put in an order that explains every response.`;
    return { ...about, verdict: "valid", summary };
  }
  if ("open" in found) return { ...about, verdict: "unknown", summary: gaveUp(found, limits, objects) };
  const plainSummary =
    "summary" in found.found
      ? found.found.summary
      : `Not linearizable: no order of the operations on ${objectName(found.key, model.name)} explains their answers.`;
  const failed = history.filter(({ outcome, key }) => outcome === "fail" && key === found.key);
  // The proof of a plain mistake is quick, and may show that a failed operation is the cause.
  const waitsForProof = "summary" in found.found && failed.length > 0;
  if (!waitsForProof) onInvalid?.(plainSummary);
  const { counterExample: example, summary = plainSummary } = counterExampleOf(model, found, failed, limits);
  if (waitsForProof) onInvalid?.(summary);
  const why =
    convention === undefined || "summary" in found.found ? example.why : [...example.why, convention];
  return { ...about, verdict: "invalid", summary, counterExample: { ...example, why } };
}

/**
 * Operations by key, in the order of the keys' first operations. Each list is in the order of invocation and without
 * failed operations.
 */
function objectsOf(history: History): Objects {
  const objects = new Map<Key, Operation[]>();
  let isInOrder = true;
  for (const given of history) {
    if (given.outcome === "fail") continue;
    const hasFalseEnd = given.outcome === "unknown" && given.returned !== Number.POSITIVE_INFINITY;
    const operation = hasFalseEnd ? { ...given, returned: Number.POSITIVE_INFINITY } : given;
    const operations = objects.get(operation.key);
    if (operations === undefined) objects.set(operation.key, [operation]);
    else {
      isInOrder &&= operations.at(-1)!.invoked <= operation.invoked;
      operations.push(operation);
    }
  }
  if (!isInOrder) for (const operations of objects.values()) operations.sort((a, b) => a.invoked - b.invoked);
  return objects;
}

interface Attempt {
  readonly model: Model;
  readonly found: Finding | Undecided | "valid";
  /** The sentence that says how the answers were understood. */
  readonly convention?: string;
}

/** The best attempt. If all are invalid, the convention that explains most of the history is the likely one. */
function decideUnderConventions(usual: Model, history: History, attempt: (model: Model) => Attempt): Attempt {
  let best: Attempt | null = null;
  for (const [model, convention] of usual.conventions?.(history) ?? []) {
    const tried = { ...attempt(model), convention };
    if (tried.found === "valid") return tried;
    if (best === null || reachOf(tried) > reachOf(best)) best = tried;
  }
  return best ?? attempt(usual);
}

/** The position in the history up to which the attempt has found no contradiction. */
function reachOf({ found }: Attempt): number {
  if (found === "valid" || "open" in found) return Number.POSITIVE_INFINITY;
  if ("proof" in found.found) return Math.max(...found.found.proof.map(({ invoked }) => invoked));
  const { calls, witness } = found.found;
  return calls[witness.at(-1)!]!.invoked;
}

function decideObjects(model: Model, objects: Objects, budget: Budget): Finding | Undecided | "valid" {
  const open = new Set(objects.keys());
  const found = inTime(() => {
    const problems = new Map<Key, Problem>();
    for (const [key, operations] of objects) {
      const whole = problemOf(model, operations, budget.pace);
      const mistake = plainMistakeIn(whole, model, key, budget.pace);
      if (mistake !== null) return { key, whole, found: mistake };
      problems.set(key, whole);
    }
    return searchInRounds(model, problems, open, budget);
  });
  if (found !== null && found !== "late") return found;
  return open.size === 0 ? "valid" : { shortage: found === "late" ? "time" : "states", open: [...open] };
}

function plainMistakeIn(problem: Problem, model: Model, key: Key, pace: Pace): Refutation | null {
  const action = problem.calls[0]?.action;
  if (action?.register !== undefined) return staleReadIn(problem, objectName(key, model.name), pace);
  return action?.counter === undefined ? null : readOutOfBoundsIn(problem, objectName(key, model.name), pace);
}

/**
 * Removes the valid keys from `open`. A search that is cut off begins anew in the next round, so that only one is in
 * memory. The rounds end before they have wasted a large share of the budget; then each key may use all that is left.
 */
function searchInRounds(
  model: Model,
  problems: ReadonlyMap<Key, Problem>,
  open: Set<Key>,
  budget: Budget,
): Finding | null {
  for (let states = statesAtFirst; open.size > 0; states *= growth) {
    const hasRivals = open.size > 1 || model.parts !== undefined;
    const isLast = !hasRivals || (states > statesAtFirst && growth * states * open.size > budget.left);
    for (const key of open) {
      const whole = problems.get(key)!;
      const found = decideObject(model, whole, budget, isLast ? Number.POSITIVE_INFINITY : states);
      if (found === "valid") open.delete(key);
      else if (found !== "unknown") return { key, whole, found };
    }
    if (isLast) break;
  }
  return null;
}

/**
 * Parts that are not enough can still show a violation where the search of the whole object does not end. They come first
 * for a large object, whose states are long.
 */
function decideObject(
  model: Model,
  whole: Problem,
  budget: Budget,
  states: number,
): Violation | "valid" | "unknown" {
  const split = model.parts?.(whole.operations, budget.pace);
  const ofParts = () => (split === undefined ? "unknown" : decideParts(model, split.parts, budget, states));
  if (split?.areEnough === true) return ofParts();
  const early = whole.operations.length > largeFrom ? ofParts() : null;
  if (early !== null && typeof early === "object") return early;
  const decision = decide(whole, budget, states);
  if (decision.verdict === "invalid") return { ...whole, ...decision };
  if (decision.verdict === "valid") return "valid";
  const found = early ?? ofParts();
  return found === "valid" ? "unknown" : found;
}

function gaveUp({ shortage, open }: Undecided, limits: Limits, objects: Objects): string {
  const why =
    shortage === "time"
      ? "the time was up"
      : `the memory for ${plural(limits.states, "search state")} did not suffice`;
  const where =
    open[0] === null
      ? ""
      : ` Undecided: ${open.length} of ${plural(objects.size, "key")}, the first is ${open[0]}.`;
  return `Not decided: ${why}.${where}${adviceOn(open.flatMap((key) => objects.get(key)!))}`;
}

/** Names the writes with an unknown outcome, which stay open until the end. Begins with a space, unless it is empty. */
function adviceOn(undecided: History): string {
  const unknown = undecided.filter((each) => each.outcome === "unknown" && isWrite(each));
  if (unknown.length === 0) return "";
  const kinds = [...Map.groupBy(unknown, ({ f }) => f)].map(([f, { length }]) => `${length} × ${f}`);
  const other = unknown[0]!.access === undefined ? "" : ", or write a check instead of the model";
  return ` ${plural(unknown.length, "write has", "writes have")} an unknown outcome (${kinds.join(", ")}), and each can double the search of its key: let the clients move on to fresh keys${other}.`;
}
