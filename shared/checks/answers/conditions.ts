/**
 * Converts conditional puts and deletes to the compare-and-set of the model `kv`, which knows values but no versions.
 *
 * As a plain write, a lock that is given twice would be linearizable. Version 0 is the value null. Any other version
 * stands for the value that answers showed with it. If that value was written several times, its writes and reads are
 * told apart by their versions. Where that is not possible, the write stays a plain one and is reported as not judged.
 */
import { oneWritePerToken } from "./attempts.ts";
import { isRead } from "../functions.ts";
import type { Condition, History, Operation } from "../types.ts";
import { canonical, isList, isMap, type Value } from "../value.ts";

export interface Converted {
  /** With one write for each token. */
  readonly history: History;
  /** The writes whose condition the model cannot judge. */
  readonly unjudged: readonly Operation[];
}

/** Undefined for anything that is not a condition. */
export function conditionIn(given: Value | undefined): Condition | undefined {
  if (given === undefined || !isMap(given)) return undefined;
  const { value, version } = given;
  if (typeof version === "number") return { version };
  return value === undefined ? undefined : { value };
}

/** True when the answer, or the effect, depends on a condition. */
export const isConditional = (operation: Operation): boolean =>
  operation.if !== undefined && (operation.outcome !== "fail" || operation.isMismatch === true);

/** `startsEmpty`: no key has a version from before the history. */
export function withConditionsAsCas(history: History, startsEmpty: boolean): Converted {
  // A mismatch is an answer. It may be that of an earlier attempt, so it must be one before attempts are merged.
  const merged = oneWritePerToken(history.map(asAnswered));
  const byKey = Map.groupBy(merged, ({ key }) => key);
  const keys = new Set(merged.filter(isConditional).map(({ key }) => key));
  const versions = new Map([...keys].map((key) => [key, new Versions(byKey.get(key)!, startsEmpty)]));
  const unjudged: Operation[] = [];
  const converted = merged.map((given): Operation => {
    const ofKey = versions.get(given.key);
    if (ofKey === undefined) return given;
    const operation = ofKey.distinguished(given);
    if (!isConditional(operation)) return operation;
    const from = ofKey.expectedBy(operation.if!);
    if (from !== undefined)
      return { ...operation, f: "cas", input: [from, operation.f === "delete" ? null : operation.input] };
    unjudged.push(given);
    return operation.output === false ? { ...operation, outcome: "fail", output: null } : operation;
  });
  return { history: converted, unjudged };
}

/** Answers like a cas: false for a mismatch. */
function asAnswered(operation: Operation): Operation {
  if (!isConditional(operation)) return operation;
  return operation.isMismatch
    ? { ...operation, outcome: "ok", output: false }
    : { ...operation, output: null };
}

/** The value that an operation has read, or has written or may have. Null when there is none. */
function valueOf(operation: Operation): Value {
  const { f, input, output, outcome } = operation;
  if (isRead(operation)) return output;
  if (f === "delete" || outcome === "fail" || (output === false && (f === "cas" || isConditional(operation))))
    return null;
  return f === "cas" && isList(input) ? (input[1] ?? null) : input;
}

function comparedValueOf({ f, input, if: condition }: Operation): Value[] {
  if (f === "cas" && isList(input)) return input.slice(0, 1);
  return typeof condition === "object" && "value" in condition ? [condition.value] : [];
}

/** What the answers say about the versions of one key. */
class Versions {
  readonly #shownBy: ReadonlyMap<number | undefined, readonly Operation[]>;
  /** True when every version that the key ever had is in some answer. */
  readonly #isComplete: boolean;
  /** The values that were written several times, and whether their versions tell these writes apart. */
  readonly #repeated = new Map<string, boolean>();

  constructor(operations: History, startsEmpty: boolean) {
    const valued = operations.filter((operation) => valueOf(operation) !== null);
    this.#shownBy = Map.groupBy(valued, ({ version }) => version);
    this.#isComplete = startsEmpty && valued.every((each) => isRead(each) || each.version !== undefined);
    const compared = new Set(operations.flatMap(comparedValueOf).map(canonical));
    for (const [value, same] of Map.groupBy(valued, (operation) => canonical(valueOf(operation)))) {
      if (same.filter((operation) => !isRead(operation)).length < 2) continue;
      this.#repeated.set(value, !compared.has(value) && same.every(({ version }) => version !== undefined));
    }
  }

  /** The operation with a value that no other write has, if its version can make it so. */
  distinguished(operation: Operation): Operation {
    const { f, input } = operation;
    if (this.#repeated.get(canonical(valueOf(operation))) !== true) return operation;
    const value = this.#nameOf(operation);
    if (isRead(operation)) return { ...operation, output: value };
    // An answer that repeats the request would no longer do so.
    const output = operation.output === false ? false : null;
    return { ...operation, input: f === "cas" && isList(input) ? input.with(1, value) : value, output };
  }

  /** The value that the key has exactly when the condition holds; undefined when that is not known. */
  expectedBy(condition: Condition | "unrecorded"): Value | undefined {
    if (condition === "unrecorded") return undefined;
    if ("value" in condition) return condition.value;
    if (condition.version === 0) return null;
    const [shown, ...others] = this.#shownBy.get(condition.version) ?? [];
    // The key never had this version, and it never had this value.
    if (shown === undefined) return this.#isComplete ? { version: condition.version } : undefined;
    const value = canonical(valueOf(shown));
    const isOneValue = others.every((other) => canonical(valueOf(other)) === value);
    return isOneValue && this.#repeated.get(value) !== false ? this.#nameOf(shown) : undefined;
  }

  #nameOf(operation: Operation): Value {
    const value = valueOf(operation);
    return this.#repeated.has(canonical(value)) ? { value, version: operation.version! } : value;
  }
}
