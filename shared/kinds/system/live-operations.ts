/**
 * The operations of a live lab of real servers: those of its load, and those that a person sends by hand. Both take
 * their values from one sequence, so that a read names the write that it has seen.
 */
import { operationFor } from "./operations.ts";
import { drawOf } from "../../draw.ts";
import type { Random } from "../../random.ts";
import type { Json } from "../../events/event.ts";
import { mixGenerator } from "../../workloads/mix.ts";
import type { Generator } from "../../workloads/types.ts";
import type { SystemOperation } from "./types.ts";

/** The load has a key of its own, so that it does not overwrite what a person has put. */
export const keyByHand = "k";
const keyOfLoad = "x";

export const takesKey = (operation: string): boolean => ["put", "get", "delete", "cas"].includes(operation);

interface Request {
  readonly kind: string;
  readonly key?: string;
  readonly value?: Json;
}

/** The write and the read of the load, as far as the driver has them. Empty when it cannot write. */
export function usualOperations(operations: readonly string[]): string[] {
  const pair = [
    ["put", "get"],
    ["add", "read"],
  ].find(([write]) => operations.includes(write!));
  return pair?.filter((each) => operations.includes(each)) ?? [];
}

export class LiveOperations {
  readonly #generator: Generator;
  #lastValue = 0;
  /** What a person has last written to `keyByHand`. */
  #written: Json = null;

  constructor(operations: readonly string[], random: Random) {
    const mix = Object.fromEntries(usualOperations(operations).map((name) => [name, 1]));
    const next = () => (this.#lastValue += 1);
    const keys = { prefixes: [keyOfLoad], keys: [""] };
    this.#generator = mixGenerator({ mix, ...keys }, drawOf(random), () => String(next()), next);
  }

  next(): SystemOperation {
    const { type, f, key, value } = this.#generator.next(0);
    return {
      f: operationFor(type, f)!,
      ...(key !== undefined && { key: String(key) }),
      ...(value !== undefined && { value }),
    };
  }

  /** Adds the key and the value that a request lacks. A whole one is returned as it is. */
  byHand(given: Request): Request {
    const request = this.#filled(given);
    const { kind, key, value = null } = request;
    if (key === keyByHand && kind !== "get")
      this.#written = kind === "cas" && Array.isArray(value) ? (value[1] as Json) : value;
    if (kind === "add" && typeof value === "number" && value < 2 ** 40)
      this.#lastValue = Math.max(this.#lastValue, Math.floor(value));
    return request;
  }

  #filled(given: Request): Request {
    const request = given.key === undefined && takesKey(given.kind) ? { ...given, key: keyByHand } : given;
    if (request.value !== undefined || !["put", "cas", "add"].includes(request.kind)) return request;
    const next = (this.#lastValue += 1);
    const value =
      request.kind === "add" ? next : request.kind === "put" ? String(next) : [this.#written, String(next)];
    return { ...request, value };
  }
}
