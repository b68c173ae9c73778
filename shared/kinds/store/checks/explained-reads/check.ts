/**
 * Compares what clients read with what they were told before.
 *
 * A store that hands out a number twice, or forgets what it promised to remember, may well agree with itself. Its
 * clients notice: one was told that its write is kept, and another does not find it. So this check looks only at
 * requests, answers and their times, key by key. For each read it asks whether anything that may have happened explains
 * the answer.
 *
 * It never accuses a correct store: operations that overlap may have happened in either order, and an operation without
 * an answer may have happened or not.
 */
import { plural } from "../../../../text/phrases.ts";
import type { Operation, Verdict } from "../../../../checks/types.ts";
import { verdictsOf } from "../../../../checks/describe.ts";
import { KeyHistory, type ClientOperation, type Unexplained } from "./key-history.ts";
import { unexplainedElement, unexplainedSum } from "./parts.ts";
import { unexplainedVersion } from "./versions.ts";

const checker = "told";

/** How the writes of a key are combined for a reader. */
export type KeyKind = "siblings" | "last-write-wins" | "counter" | "set";

export interface KeyOperations {
  readonly kind: KeyKind;
  /** In the order of invocation. */
  readonly all: readonly ClientOperation[];
  /** True when {@link isAlwaysExplained} is known to be true, so that the key needs no further check. */
  readonly isExplained?: boolean;
}

const judges: { readonly [Kind in KeyKind]: (history: KeyHistory) => Unexplained | "unsaid" | null } = {
  siblings: (history) => unexplainedVersion(history, false),
  "last-write-wins": (history) => unexplainedVersion(history, true),
  counter: unexplainedSum,
  set: unexplainedElement,
};

const judgeStrictly = ({ kind, all }: KeyOperations) => judges[kind](new KeyHistory(all, () => true));

/** The first read of one key that cannot be explained, if each must know of all writes acknowledged before it. */
export function unexplainedIn(key: KeyOperations): Unexplained | null {
  const found = judgeStrictly(key);
  return found === "unsaid" ? null : found;
}

/** True when no check of this key can fail, whichever quorums meet and whichever reads are left out. */
export const isAlwaysExplained = (key: KeyOperations): boolean => judgeStrictly(key) === null;

/** `meets`: see {@link KeyHistory}. */
export function checkExplainedReads(
  keys: readonly KeyOperations[],
  meets: (read: Operation, write: Operation) => boolean,
): Verdict {
  let operations = 0;
  let reads = 0;
  let unsaid = 0;
  for (const { kind, all, isExplained } of keys) {
    operations += all.length;
    const history = new KeyHistory(all, meets);
    const found = isExplained ? null : judges[kind](history);
    if (found === "unsaid") unsaid += 1;
    else if (found !== null)
      return verdictsOf(checker, operations).invalid(found.summary, found.proof, found.why);
    else if (history.writes.length > 0) reads += history.reads.length;
  }
  const verdicts = verdictsOf(checker, operations);
  if (reads === 0) return verdicts.unknown("No key was both written and read, so nothing can be said.");
  const left =
    unsaid === 0
      ? ""
      : ` ${plural(unsaid, "counter")} could not be judged: the history does not record what the clients had read before they wrote.`;
  return verdicts.valid(`${plural(reads, "read")} can be explained by what clients were told.${left}`);
}
