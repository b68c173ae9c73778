/**
 * The generator of a load without a workload's name, in a scenario or in the live lab: operations on keys, a set, ids
 * and lists, each with a weight. The workloads of these types read finally. In a scenario every value is written only
 * once, so a read shows which write it found.
 *
 * The order of the draws is part of the trace of each simulated seed.
 */
import { isList } from "../checks/value.ts";
import type { Draw } from "../draw.ts";
import type { Json } from "../events/event.ts";
import type { ClientSettings } from "../overload/client-settings.ts";
import { lowerBound } from "../trace/event-log.ts";
import type { DataType, Generator } from "./types.ts";

/** The type of each operation of a mix. */
export const mixTypes = {
  put: "keys",
  get: "keys",
  delete: "keys",
  cas: "keys",
  add: "set",
  read: "set",
  mint: "ids",
  append: "lists",
} as const satisfies Record<string, DataType>;
type MixName = keyof typeof mixTypes;

export interface Mix {
  readonly mix: Readonly<Partial<Record<MixName, number | undefined>>>;
  readonly prefixes: readonly string[];
  /** What follows each prefix: these names, or so many numbers from 1. */
  readonly keys: number | readonly string[];
  readonly client?: Pick<ClientSettings, "keys"> | undefined;
}

/** Draws a rank from 0, where rank n has the weight 1 / (n + 1). */
function zipfian(count: number, draw: Draw): () => number {
  let total = 0;
  const sums = Array.from({ length: count }, (_, rank) => (total += 1 / (rank + 1)));
  return () => {
    const wanted = (draw.below(2 ** 32) / 2 ** 32) * total;
    return lowerBound(sums, (sum) => sum <= wanted);
  };
}

/** `nextValue` returns the text of a write, and `nextElement` what is added to the set: by default 1, 2, 3 and so on. */
export function mixGenerator(
  { mix, prefixes, keys, client: settings }: Mix,
  draw: Draw,
  nextValue: (client: number) => string,
  nextElement?: () => number,
): Generator {
  const [count, names] = typeof keys === "number" ? [keys, []] : [keys.length, keys];
  /** The value that a client has last seen or written. A cas expects it. */
  const latest = new Map<string | null, Json>();
  // Each name is made once, because a Map finds the same string faster than an equal one.
  const keyNames = new Map(prefixes.map((prefix) => [prefix, [] as string[]]));
  const nextRank = settings?.keys === "zipfian" ? zipfian(prefixes.length * count, draw) : undefined;
  let added = 0;
  return {
    next(client) {
      const name = draw.weighted(mix as Record<MixName, number>);
      const rank = nextRank?.();
      const prefix =
        rank === undefined && prefixes.length > 1
          ? draw.one(prefixes)
          : prefixes[(rank ?? 0) % prefixes.length]!;
      const index = rank === undefined ? draw.below(count) : Math.floor(rank / prefixes.length);
      const key = (keyNames.get(prefix)![index] ??= `${prefix}${names[index] ?? index + 1}`);
      const type = mixTypes[name];
      switch (name) {
        case "put":
          return { type, f: "write", key, value: nextValue(client) };
        case "get":
          return { type, f: "read", key };
        case "delete":
          return { type, f: name, key };
        case "cas":
          return { type, f: name, key, value: [latest.get(key) ?? null, nextValue(client)] };
        case "add":
          return { type, f: name, value: nextElement?.() ?? ++added };
        case "read":
          return { type, f: name };
        case "mint":
          return { type, f: "generate" };
        case "append":
          return { type, f: "txn", key, value: [["append", key, nextValue(client)]] };
      }
    },
    completed({ f, key, input, output, outcome }) {
      if (key === null || outcome !== "ok" || (f === "cas" && output === false)) return;
      const value = f === "read" ? output : f === "cas" && isList(input) ? input[1] : input;
      latest.set(key, typeof value === "string" ? value : null);
    },
  };
}
