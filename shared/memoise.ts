/** Most results that one function keeps. Without a limit, a store of a million keys would keep one for each. */
const resultsMax = 2_000;

/** Caches the recent results of a pure function of one immutable object. The cache does not keep the objects alive. */
export function memoise<From extends object, Result extends object | string | number>(
  compute: (from: From) => Result,
): (from: From) => Result {
  let results = new WeakMap<From, Result>();
  let count = 0;
  return (from) => {
    const known = results.get(from);
    if (known !== undefined) return known;
    count = (count + 1) % resultsMax;
    if (count === 0) results = new WeakMap();
    const result = compute(from);
    results.set(from, result);
    return result;
  };
}

/** Makes one result for each object, which lives as long as the object. */
export function oncePer<From extends object, Result>(make: (from: From) => Result): (from: From) => Result {
  const results = new WeakMap<From, Result>();
  return (from) => {
    if (!results.has(from)) results.set(from, make(from));
    return results.get(from)!;
  };
}

/**
 * A cache of up to `max` results. Results never change, so the whole process shares them. It may be emptied at any
 * call, so no behaviour may depend on whether two results are the same object.
 */
export class Cache<Result extends object | string | number> {
  readonly #max: number;
  readonly #results = new Map<string, Result>();

  constructor(max: number) {
    this.#max = max;
  }

  of(name: string, compute: () => Result): Result {
    const known = this.#results.get(name);
    if (known !== undefined) return known;
    if (this.#results.size >= this.#max) this.#results.clear();
    const result = compute();
    this.#results.set(name, result);
    return result;
  }
}
