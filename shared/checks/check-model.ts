/** The verdict on a history under the model with a given name. */
import { checkAnswers } from "./check-answers.ts";
import { verdictsOf } from "./describe.ts";
import { type ModelName, models } from "./model-table.ts";
import { isTransaction, stepsOf } from "./transactions/steps.ts";
import type { History, Limits, ModelOptions, Operation, Verdict } from "./types.ts";

export { type ModelName, models };

const isModelName = (name: string): name is ModelName => Object.hasOwn(models, name);

/** Operations whose answer says nothing about the content of the store. */
const blind = new Set([
  "write",
  "put",
  "delete",
  "append",
  "add",
  "broadcast",
  "inc",
  "enqueue",
  "remove",
  "transfer",
]);

/** True when the answer could have been wrong, so that it says something about the store. */
const isEvidence = (operation: Operation) =>
  operation.outcome === "ok" &&
  (isTransaction(operation) ? stepsOf(operation).some(({ kind }) => kind === "r") : !blind.has(operation.f));

export function checkModel(
  name: string,
  history: History,
  limits: Limits,
  options: ModelOptions = {},
): Verdict {
  if (!isModelName(name)) {
    throw new RangeError(`There is no model "${name}"; choose one of ${Object.keys(models).join(", ")}.`);
  }
  const verdict = checkAnswers(name, history, limits, options);
  if (verdict.verdict !== "valid" || history.some(isEvidence)) return verdict;
  return verdictsOf(name, history.length).unknown(
    name === "unique-ids"
      ? "No id was handed out, so there is nothing to compare."
      : "No read was answered, so nothing shows what became of the writes; let a client read at the end.",
  );
}
