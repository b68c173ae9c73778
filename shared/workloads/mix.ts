/**
 * The generator of a load without a workload's name: operations on keys, a set, ids and lists, each with a weight. The
 * workloads of these types read finally. Every value is written only once, so a read shows which write it found.
 *
 * The order of the draws is part of the trace of each simulated seed.
 */
import { isList } from "../checks/value.ts";
import type { Draw } from "../draw.ts";
import type { Json } from "../trace/event.ts";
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
  /** The number of keys for each prefix. */
  readonly keys: number;
}

/** `nextValue` returns a text that no other write has. */
export function mixGenerator(
  { mix, prefixes, keys }: Mix,
  draw: Draw,
  nextValue: (client: number) => string,
): Generator {
  /** The value that a client has last seen or written. A cas expects it. */
  const latest = new Map<string | null, Json>();
  // Each name is made once, because a Map finds the same string faster than an equal one.
  const keyNames = new Map(prefixes.map((prefix) => [prefix, [] as string[]]));
  let added = 0;
  return {
    next(client) {
      const name = draw.weighted(mix as Record<MixName, number>);
      const prefix = prefixes.length === 1 ? prefixes[0]! : draw.one(prefixes);
      const index = draw.below(keys);
      const key = (keyNames.get(prefix)![index] ??= `${prefix}${index + 1}`);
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
          return { type, f: name, value: ++added };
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
