/**
 * Compares the answers that no model looks at with their requests.
 *
 * A model takes the value of a write from its request. Servers answer with a status, a count or the old value, so a
 * note names such an answer. The history is refused only if the answer leaves open whether or what the operation wrote.
 * Transactions and logs have answers of their own form, which their checkers compare.
 */
import { asked } from "../describe.ts";
import { isReading, isUpdating } from "../functions.ts";
import { isAcknowledgement, placeOf } from "../models/model.ts";
import type { History, Operation } from "../types.ts";
import { inShort, isList, isMap, isSame, type Value } from "../value.ts";

export interface Compared {
  /** Its reads have no input, and its writes no answers that a model would have to guess at. */
  readonly history: History;
  /** Values that were neither judged nor refused. */
  readonly notes: readonly string[];
}

const agreement = /^\+?(?:ok|okay|done|success|stored|ack|[a-z]+[_-]ok)$/i;

/** True when the answer says no more than that the request was carried out. */
function agrees({ f, input, output }: Operation): boolean {
  if (typeof output === "string") return output === "" || agreement.test(output);
  // Jepsen's tests add fields to a transfer, such as its timestamp.
  if (f !== "transfer" || !isMap(input) || !isMap(output)) return false;
  return Object.entries(input).every(([name, value]) => isSame(value, output[name] ?? null));
}

/** True when the answer has a meaning that the checker of the model knows, or the checker refuses the request. */
function isJudged({ f, input, output }: Operation, model: string): boolean {
  if (f === "cas" && !isList(input)) return true;
  if (f === "add" && model.endsWith("counter")) return true;
  return output === false && (f === "cas" || f === "add" || f === "remove");
}

/** One changed row, or a successful HTTP status. */
const isSuccessCode = (answer: Value): boolean =>
  typeof answer === "number" && (answer === 1 || (answer >= 200 && answer < 300));

/** True when the answer leaves open whether or what the operation wrote. */
function isAmbiguous({ f, input, output }: Operation): boolean {
  if (output === false) return true;
  if (f === "cas") return !isSuccessCode(output) && !(isList(input) && isSame(input[1], output));
  if (f === "transfer") return isMap(output) && "amount" in output;
  return input === null && f !== "delete";
}

function refusal(operation: Operation): Error {
  const { f, output } = operation;
  const advice =
    f === "cas"
      ? "a cas returns true, false or its own [from, to]"
      : output === false
        ? "if it did not happen, record it as fail"
        : "its ok must repeat the value, or have none";
  return new Error(
    `The request to ${asked(operation)} (${placeOf(operation)}) was acknowledged with ${inShort(output)}; ${advice}.`,
  );
}

/** The operation without what no model reads. Throws an Error when its answer is ambiguous. */
function compared(operation: Operation, model: string, notes: Map<string, string>): Operation {
  const { f, outcome, input, output } = operation;
  const note = (sentence: string) => notes.has(f) || notes.set(f, sentence);
  if (isReading(f) && input !== null) {
    // Knossos copies the answer of a read into its invocation.
    if (outcome === "ok" && !isSame(input, output))
      note(
        `A ${f} takes no value, so ${inShort(input)} on its invocation (${placeOf(operation)}) was not checked.`,
      );
    return { ...operation, input: null };
  }
  if (output === null || (!isUpdating(f) && f !== "delete")) return operation;
  if (isAcknowledgement(operation) || isJudged(operation, model)) return operation;
  if (!agrees(operation)) {
    if (isAmbiguous(operation)) throw refusal(operation);
    note(`The responses to ${f} were not checked, such as ${inShort(output)} (${placeOf(operation)}).`);
  }
  return { ...operation, output: null };
}

/** Throws an Error with one sentence when the answer to a write is ambiguous. */
export function comparedWithRequests(history: History, model: string): Compared {
  const notes = new Map<string, string>();
  return {
    history: history.map((operation) => compared(operation, model, notes)),
    notes: [...notes.values()],
  };
}
