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
import { processName, verdictsOf } from "../../../../checks/describe.ts";
import { inShort } from "../../../../checks/value.ts";
import { KeyHistory, type ClientOperation, type Unexplained } from "./key-history.ts";
import { unexplainedElement, unexplainedSum, type Unsaid } from "./parts.ts";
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

const judges: { readonly [Kind in KeyKind]: (history: KeyHistory) => Unexplained | Unsaid | null } = {
  siblings: (history) => unexplainedVersion(history, false),
  "last-write-wins": (history) => unexplainedVersion(history, true),
  counter: unexplainedSum,
  set: unexplainedElement,
};

const judgeStrictly = ({ kind, all }: KeyOperations) => judges[kind](new KeyHistory(all, () => true));

/** The first read of one key that cannot be explained, if each must know of all writes acknowledged before it. */
export function unexplainedIn(key: KeyOperations): Unexplained | null {
  const found = judgeStrictly(key);
  return found !== null && "unsaid" in found ? null : found;
}

/** True when no check of this key can fail, whichever quorums meet and whichever reads are left out. */
export const isAlwaysExplained = (key: KeyOperations): boolean => judgeStrictly(key) === null;

/** `meets`: see {@link KeyHistory}. `leftOut`: sentences about the keys that the caller has not passed. */
export function checkExplainedReads(
  keys: readonly KeyOperations[],
  meets: (read: Operation, write: Operation) => boolean,
  leftOut: readonly string[] = [],
): Verdict {
  let operations = 0;
  let reads = 0;
  const unsaid: Operation[] = [];
  for (const { kind, all, isExplained } of keys) {
    operations += all.length;
    const history = new KeyHistory(all, meets);
    const found = isExplained ? null : judges[kind](history);
    if (found !== null && "unsaid" in found) unsaid.push(found.unsaid);
    else if (found !== null)
      return verdictsOf(checker, operations).invalid(found.summary, found.proof, found.why);
    else if (history.writes.length > 0) reads += history.reads.length;
  }
  const verdicts = verdictsOf(checker, operations);
  const unjudged = [...describeUnsaid(unsaid), ...leftOut];
  if (reads === 0)
    return verdicts.unknown(
      unjudged.join(" ") || "No eventual key was both written and read, so nothing can be said.",
    );
  return verdicts.valid(
    [`${plural(reads, "read")} can be explained by what clients were told.`, ...unjudged].join(" "),
  );
}

/** `writes` has one write for each counter. */
function describeUnsaid([first, ...others]: readonly Operation[]): string[] {
  if (first === undefined) return [];
  return [
    `The counter ${first.key} cannot be judged: ${processName(first.process)} sent ${inShort(first.input)} without the context of a read, so the amount that it added is not known.`,
    ...(others.length === 0 ? [] : [`The same goes for ${plural(others.length, "other counter")}.`]),
    'Send each put of a counter with the "context" of a read.',
  ];
}
