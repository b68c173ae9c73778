/**
 * Shared steps: equal steps of transactions are kept once, because steps are most of a long history's memory.
 *
 * An answer repeats the writes of its request. All requests to read a key are equal, and so are the answers between two
 * of its writes.
 */
import { isList, type Value } from "../value.ts";

/** The last read of each key. */
type Reads = Map<Value | undefined, Value>;

/** Keys that are no longer used must not fill the memory. */
const keysMax = 10_000;

/** Maps and long numbers count as different, so they are never shared. */
function areEqual(one: Value, other: Value): boolean {
  if (!isList(one) || !isList(other)) return Object.is(one, other);
  return one.length === other.length && one.every((item, at) => areEqual(item, other[at]!));
}

function sharedRead(step: Value, reads: Reads): Value {
  if (!isList(step) || step[0] !== "r") return step;
  const last = reads.get(step[1]) ?? null;
  if (areEqual(step, last)) return last;
  if (reads.size >= keysMax) reads.clear();
  reads.set(step[1], step);
  return step;
}

export class SharedSteps {
  readonly #asked: Reads = new Map();
  readonly #answered: Reads = new Map();

  ofRequest(request: Value): Value {
    return isList(request) ? request.map((step) => sharedRead(step, this.#asked)) : request;
  }

  ofAnswer(answer: Value, request: Value): Value {
    if (!isList(request) || !isList(answer)) return answer;
    return answer.map((step, at) => {
      const asked = request[at] ?? null;
      return areEqual(step, asked) ? asked : sharedRead(step, this.#answered);
    });
  }
}
