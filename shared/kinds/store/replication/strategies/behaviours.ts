/** The conflict strategies by name. A key follows the strategy of the longest matching prefix. */
import { liveValues, sync, write } from "../../../../clock/dotted.ts";
import type { Key } from "../../../../ids.ts";
import type { ConflictStrategy } from "../settings.ts";
import type { Behaviour } from "./behaviour.ts";
import { counter } from "./counter.ts";
import { lastWriteWins } from "./last-write-wins.ts";
import { map } from "./map.ts";
import { max } from "./max.ts";
import { serverVectors } from "./server-vectors.ts";
import { set } from "./set.ts";
import { text } from "./text.ts";

/** Keeps all concurrent versions, and the client decides. It loses nothing, and the merging strategies build on it. */
const siblings: Behaviour = {
  write,
  merge: sync,
  values: liveValues,
};

const byName: ReadonlyMap<string, Behaviour> = new Map(
  Object.entries({
    siblings,
    "last-write-wins": lastWriteWins,
    "server-vectors": serverVectors,
    counter,
    set,
    map,
    max,
    text,
  }),
);

/** A merge function of the user runs in the host, so the core keeps siblings for its keys. */
export const behaviourOf = (strategy: ConflictStrategy): Behaviour => byName.get(strategy) ?? siblings;

/** True when concurrent versions are a conflict that a client must resolve. */
export const keepsSiblings = (strategy: ConflictStrategy) =>
  behaviourOf(strategy) === siblings || strategy === "server-vectors";

/** True when readers see one value that is made of all versions. */
export const isMerged = (strategy: ConflictStrategy) =>
  !keepsSiblings(strategy) && strategy !== "last-write-wins";

/** Like `isMerged`, and also true for a merge function of the user. */
export const mergesValues = (strategy: ConflictStrategy): boolean =>
  isMerged(strategy) || strategy.startsWith("custom:");

export class Strategies {
  /** The prefixes, longest first. */
  readonly #prefixes: readonly (readonly [prefix: string, strategy: ConflictStrategy])[];

  constructor(conflicts: Readonly<Record<string, ConflictStrategy>>) {
    this.#prefixes = Object.entries(conflicts).sort(([a], [b]) => b.length - a.length);
  }

  of(key: Key): ConflictStrategy {
    for (const [prefix, strategy] of this.#prefixes) if (key.startsWith(prefix)) return strategy;
    return "siblings";
  }
}
