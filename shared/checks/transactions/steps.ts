/**
 * Transactions as Jepsen writes them: an operation `txn` whose value is a list of steps, `[:append k v]`, `[:r k nil]`
 * or `[:w k v]`. The answer repeats the steps, with the values that were read.
 */
import { capitalised, plural } from "../../text/phrases.ts";
import { blamed, processName } from "../describe.ts";
import { nameOf } from "../reading/edn.ts";
import { placeOf } from "../models/model.ts";
import type { History, Operation, Refutation } from "../types.ts";
import { inShort, isList, isSame, type Value } from "../value.ts";
import type { Effort } from "./effort.ts";

export interface MicroOperation {
  readonly kind: "append" | "r" | "w";
  readonly key: string;
  /** The value that was written or read. */
  readonly value: Value;
}

export const isTransaction = ({ f }: Operation) => f === "txn";

/**
 * The steps from the answer if there is one, otherwise from the request. Throws an Error with one sentence when the
 * value is not a list of steps.
 */
export function stepsOf(operation: Operation): readonly MicroOperation[] {
  const { outcome, input, output, key } = operation;
  if (key !== null) {
    throw new Error(
      `A transaction names its keys in its steps, so leave out the key ${key} (${placeOf(operation)}).`,
    );
  }
  return stepsIn(outcome === "ok" ? (output ?? input) : input, operation);
}

const notSteps = (found: Value, operation: Operation): Error =>
  new Error(
    `A transaction is a list of steps such as ["append","x",1], ["r","x",null] or ["w","x",1], not ${inShort(found)} (${placeOf(operation)}).`,
  );

function stepsIn(steps: Value, operation: Operation): readonly MicroOperation[] {
  if (!isList(steps)) throw notSteps(steps, operation);
  return steps.map((step): MicroOperation => {
    if (!isList(step) || step.length < 2 || step.length > 3) throw notSteps(step, operation);
    const kind = step[0];
    if (kind !== "r" && ((kind !== "append" && kind !== "w") || step.length < 3))
      throw notSteps(step, operation);
    return { kind, key: nameOf(step[1]!), value: step[2] ?? null };
  });
}

/** Whether a step of an answer repeats that of the request, apart from the value of a read. */
function repeats(asked: Value, answered: Value | undefined): boolean {
  if (!isList(asked) || answered === undefined || !isList(answered)) return false;
  // A read that comes back without a value says nothing, not even that the key is missing.
  if (asked[0] === "r" && answered.length < 3) return false;
  return asked.every((part, at) => (asked[0] === "r" && at === 2) || isSame(part, answered[at]));
}

/** How an answer differs from its request. Null when it does not. */
function differenceOf(operation: Operation): string | null {
  const { input, output } = operation;
  // Some histories record the steps only once, in the answer.
  if (input === null) return null;
  const hasReads = stepsIn(input, operation).some(({ kind }) => kind === "r");
  if (output === null)
    return hasReads ? "The answer has no steps, so the values of the reads are missing." : null;
  if (!isList(input) || !isList(output)) return "The answer is not a list of steps.";
  if (output.length !== input.length)
    return `The answer has ${plural(output.length, "step")}, and the request has ${input.length}.`;
  const at = input.findIndex((step, index) => !repeats(step, output[index]));
  return at === -1
    ? null
    : `Step ${at + 1} was ${inShort(input[at]!)}, and came back as ${inShort(output[at]!)}.`;
}

/** The first transaction whose answer is not that of its request. Throws as {@link stepsOf} does. */
export function otherStepsIn(history: History, effort: Effort): Refutation | null {
  for (const operation of history) {
    const { id, process, input, output, outcome } = operation;
    effort.step(isList(input) ? 1 + input.length : 1);
    const difference = outcome === "ok" ? differenceOf(operation) : null;
    if (difference === null) continue;
    return {
      summary: `The transaction ${inShort(input)} was answered with other steps: ${inShort(output)}.`,
      proof: [operation],
      why: [
        `${capitalised(processName(process))} asked for ${inShort(input)} (${placeOf(operation)}).`,
        difference,
        "An answer must have all steps in their order, with only the values of the reads filled in.",
      ],
      anomaly: { kind: "unexpected", key: null, value: output, expected: input, saw: id },
      blame: blamed(operation, `was answered with other steps: ${inShort(output)}`),
    };
  }
  return null;
}

const plain = { append: "append", r: "read", w: "write" } as const;

/**
 * Converts transactions with one step each to plain reads and writes. Returns null when a transaction has several
 * steps.
 */
export function asPlainOperations(history: History): History | null {
  const operations: Operation[] = [];
  for (const operation of history) {
    const [step, ...others] = stepsOf(operation);
    if (others.length > 0) return null;
    if (step === undefined) continue;
    const { kind, key, value } = step;
    const isAnsweredRead = kind === "r" && operation.outcome === "ok";
    operations.push({
      ...operation,
      f: plain[kind],
      key,
      input: kind === "r" ? null : value,
      output: isAnsweredRead ? value : null,
    });
  }
  return operations;
}
