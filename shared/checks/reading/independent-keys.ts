/**
 * Finds Jepsen's independent keys, where every value is a pair [key value], and takes the pairs apart.
 *
 * No format marks such a pair, and a set or a register may well hold pairs. So pairs are keys only where the history
 * shows it: a read is invoked with [key nil], a cas with [key [from to]], or a put has no other key. In a register or a
 * set of pairs, a read is invoked with nil.
 *
 * Source: `jepsen.independent`.
 */
import type { Mutable } from "../../mutable.ts";
import { nameOf } from "./edn.ts";
import { isReading, isUpdating, takesNoValue } from "../functions.ts";
import type { HistoryError } from "./history-error.ts";
import type { HistoryLine } from "./history-line.ts";
import type { Places } from "./places.ts";
import type { Operation } from "../types.ts";
import { inShort, isList, isMap, type Value } from "../value.ts";

type Pair = readonly [key: Value, value: Value];

const isPair = (value: Value): value is Pair => isList(value) && value.length === 2;

/** A cas with [from to] has no key, and neither has a transaction with two steps. */
function mayHaveKey({ f, key, input }: Operation): boolean {
  if (!isPair(input) || input[0] === null || f === "txn") return false;
  return (key === null || key === nameOf(input[0])) && (f !== "cas" || isPair(input[1]));
}

/** A request that has no value of its own, so that its pair is there only for the key. */
const asksForKey = (operation: Operation): boolean =>
  isPair(operation.input) &&
  operation.input[1] === null &&
  takesNoValue(operation.f) &&
  mayHaveKey(operation);

/** For an operation that may have a key: true when its pair makes no sense as a value. */
function suggestsKey({ f, key, input, output }: Operation): boolean {
  if (key !== null) return false;
  const [first] = input as Pair;
  return (
    f === "put" || (f === "cas" && !isList(first) && !isMap(first)) || (f === "contains" && isPair(output))
  );
}

const mayBeElements = (f: string, [, second]: Pair): boolean =>
  isReading(f) && second !== null && !isList(second);

export class IndependentKeys {
  readonly #places: Places;
  /** The first return for another key, in case that the pairs turn out to be keys. */
  #misfit: HistoryError | null = null;
  /** The same among the reads whose answer may also be a list of two elements without the key. */
  #doubtful: HistoryError | null = null;
  readonly notes: string[] = [];

  constructor(places: Places) {
    this.#places = places;
  }

  /** Compares the key of a return with that of its request. */
  returned(operation: Operation, ending: HistoryLine): void {
    const { type, value } = ending;
    const { f, input } = operation;
    if (this.#misfit !== null || !isPair(input) || !isPair(value) || value[0] === input[0]) return;
    const isDoubtful = type === "ok" && mayBeElements(f, value);
    if ((isDoubtful && this.#doubtful !== null) || !mayHaveKey(operation)) return;
    const [asked, answered] = [nameOf(input[0]), nameOf(value[0])];
    if (asked === answered) return;
    const problem = `${f} returns for key ${answered}, but the ${f} of ${this.#places.ofOperation(operation)} was for ${asked}`;
    if (isDoubtful) this.#doubtful = this.#places.error(ending, problem);
    else this.#misfit = this.#places.error(ending, problem);
  }

  /** Takes the pairs of all operations apart, if they are keys. Throws HistoryError. */
  separate(operations: readonly Mutable<Operation>[]): void {
    const plain = operations.find((operation) => !mayHaveKey(operation));
    const keyed = operations.find(asksForKey);
    if (plain !== undefined) {
      if (keyed === undefined) return;
      throw this.#places.errorOfOperation(
        plain,
        `this ${plain.f} has no pair [key value], but the ${keyed.f} of ${this.#places.ofOperation(keyed)} has one; write the key of every operation in the same way`,
      );
    }
    if (keyed === undefined && !operations.some(suggestsKey)) return this.#keepPairs(operations);
    // Some tests answer the read of a set with its elements alone.
    const areBare = operations.some(({ f, output }) => isReading(f) && isList(output) && output.length !== 2);
    const misfit = this.#misfit ?? (areBare ? null : this.#doubtful);
    if (misfit !== null) throw misfit;
    for (const operation of operations) {
      const [key, value] = operation.input as Pair;
      operation.key = nameOf(key);
      operation.input = value;
      const { f, output } = operation;
      if (isPair(output) && !(areBare && mayBeElements(f, output))) operation.output = output[1];
    }
  }

  /** Every request is a pair, and nothing shows whether it begins with a key. */
  #keepPairs(operations: readonly Operation[]): void {
    const read = operations.find(({ f, key }) => isReading(f) && key === null);
    if (read !== undefined) {
      throw this.#places.errorOfOperation(
        read,
        `${inShort(read.input)} may be a key with its value, or one value; invoke a read with [key null] in the first case, and with null in the second`,
      );
    }
    if (operations.some(({ f, key }) => isUpdating(f) && key === null))
      this.notes.push(
        "Every value is a pair. Each pair is treated as one value, not as a key and a value, because no read is invoked with [key null].",
      );
  }
}
