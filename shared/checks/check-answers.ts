/** Checks whether a model explains every answer of a history. ./check-model.ts also asks whether that proves anything. */
import { plural } from "../text/phrases.ts";
import { comparedWithRequests } from "./answers/compare-answers.ts";
import { oneWritePerToken, refuseSharedTokens } from "./answers/attempts.ts";
import { type Converted, isConditional, withConditionsAsCas } from "./answers/conditions.ts";
import { did, verdictsOf, withNotes } from "./describe.ts";
import { asRecorded, errorsAsReads } from "./answers/errors.ts";
import { type ModelName, models } from "./model-table.ts";
import type { History, Limits, ModelOptions, Operation, Verdict } from "./types.ts";
import type { Value } from "./value.ts";

/** Only `kv` can judge the condition of a write. */
function asModelSees(name: ModelName, given: History, initial: Value | undefined): Converted {
  refuseSharedTokens(given);
  if (name === "kv" && given.some(isConditional)) return withConditionsAsCas(given, initial === undefined);
  return { history: oneWritePerToken(given), unjudged: given.filter(isConditional) };
}

function notJudged(name: ModelName, unjudged: readonly Operation[]): string {
  const why =
    name !== "kv"
      ? "only the model kv judges conditions"
      : unjudged[0]!.if === "unrecorded"
        ? "the recording does not contain conditions"
        : "the responses do not show which write has the expected version";
  return `The condition of ${plural(unjudged.length, "write")} was not judged, because ${why}: ${did(unjudged[0]!)}. The model explains all other responses.`;
}

/** A proof shows a failure as the history has it, not as the answer that it stands for. */
function withRecordedProof(verdict: Verdict): Verdict {
  const { counterExample } = verdict;
  if (counterExample === undefined) return verdict;
  const operations = counterExample.operations.map(asRecorded);
  const { order } = counterExample;
  const others = order?.others && { order: { ...order, others: order.others.map(asRecorded) } };
  return { ...verdict, counterExample: { ...counterExample, operations, ...others } };
}

/**
 * The verdict is "unknown" when the condition of a write could not be judged. Throws an Error with one sentence when
 * the model does not understand an operation of the history, or takes no initial value.
 */
export function checkAnswers(
  name: ModelName,
  history: History,
  limits: Limits,
  options: ModelOptions = {},
): Verdict {
  const { initial } = options;
  const model = models[name];
  if (initial !== undefined && !model.takesInitial) {
    throw new Error(`The model "${name}" takes no initial value.`);
  }
  const { history: compared, notes } = comparedWithRequests(history, name);
  const answers = options.maelstromRules === true ? compared : errorsAsReads(compared, name);
  const { history: seen, unjudged } = asModelSees(name, answers, initial);
  const verdict = withRecordedProof(model.check(seen, limits, options));
  if (verdict.verdict !== "valid" || unjudged.length === 0) return withNotes(verdict, notes);
  return withNotes(verdictsOf(name, history.length).unknown(notJudged(name, unjudged)), notes);
}
