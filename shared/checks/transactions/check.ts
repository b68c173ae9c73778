/** Checks histories of transactions, for the models that can judge them. */
import { verdictsOf } from "../describe.ts";
import type { LinearizableModelName } from "../models/model.ts";
import type { History, Limits, ModelOptions, Verdict } from "../types.ts";
import { withinLimits } from "./effort.ts";
import { checkIsolation } from "./isolation.ts";
import { asPlainOperations, isTransaction, otherStepsIn } from "./steps.ts";

/** Models for which a transaction with one step is a plain read or write. */
const ofValues: readonly LinearizableModelName[] = ["register", "register-cas", "kv"];

/**
 * Returns the verdict on a history of transactions, or the same history as plain operations, which the caller then
 * checks. Returns null when the model does not know transactions. Throws an Error with one sentence when the model
 * cannot judge these transactions.
 */
export function checkTransactions(
  history: History,
  model: LinearizableModelName,
  limits: Limits,
  options: ModelOptions,
): Verdict | History | null {
  const isOfValues = ofValues.includes(model);
  if (model !== "list-append" && !isOfValues) return null;
  const strange = history.find((operation) => !isTransaction(operation));
  if (strange !== undefined) {
    throw new Error(
      `A history holds transactions or single operations, not both: there is a ${strange.f} among them.`,
    );
  }
  if (model === "list-append") return checkIsolation(model, "lists", history, limits, options);
  const verdicts = verdictsOf(model, history.length);
  const plain = withinLimits(verdicts, limits, (effort) => {
    const otherSteps = options.maelstromRules === true ? null : otherStepsIn(history, effort);
    return otherSteps === null ? asPlainOperations(history) : verdicts.refuted(otherSteps);
  });
  if (plain !== null) return plain;
  throw new Error(
    `The model "${model}" judges transactions of one read or write each, but this history has transactions with several steps. Check them with --model txn-rw-register.`,
  );
}
