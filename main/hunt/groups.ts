/**
 * Groups the failures of a hunt that look the same: they break the same expectation, and their explanations are the
 * same sentence apart from names, values and numbers.
 *
 * That is a guess at the cause, from the ledger alone. Two bugs may show in the same way, and one bug in several ways.
 */
import type { FoundFailure, MinimisedFailure } from "./ledger-file.ts";

export interface FailureGroup {
  /** In ascending order. */
  readonly seeds: readonly number[];
  /** The failure with the smallest minimised run, or else with the lowest seed. */
  readonly example: FoundFailure;
  readonly minimised: MinimisedFailure | null;
}

/** What differs between runs with the same fault, and what stands for it. The order matters. */
const masks: readonly (readonly [RegExp, string])[] = [
  [/"(?:[^"\\]|\\.)*"|\bnothing\b/g, "#"],
  // Numbers, times, dots, places in the code, and names like node-1, k2 or B.
  [/\S*\d\S*|\b[A-Z]\b/g, "#"],
  [/[^\p{L}#]+/gu, " "],
  [/#(?: (?:and |or )?#)+/g, "#"],
  // Singular and plural.
  [/\b(?:is|are|was|were|has|have)\b/g, "be"],
  [/s\b/g, ""],
];

/** Full stops in quotes do not end it. */
const firstSentence = /^(?:"(?:[^"\\]|\\.)*"|[^"])*?\.(?=\s)/;

/** Equal for the failures of one group. With `laterOnesVary`, only the first sentence of what was found counts. */
export function likenessOf({ verdict, expectation, found }: FoundFailure, laterOnesVary = false): string {
  const compared = (laterOnesVary && firstSentence.exec(found)?.[0]) || found;
  const sentence = masks.reduce((text, [pattern, mask]) => text.replace(pattern, mask), compared);
  return `${verdict} ${expectation} ${sentence.trim()}`;
}

const sizeOf = ({ after }: MinimisedFailure) => after.nodes + after.faults + after.operations;

/** Violations come first, and among them the largest group. */
export function groupFailures(
  failures: Iterable<FoundFailure>,
  minimised: readonly MinimisedFailure[],
  laterOnesVary = false,
): FailureGroup[] {
  const inOrder = [...failures].toSorted((a, b) => a.seed - b.seed);
  const smallestFirst = minimised.toSorted((a, b) => sizeOf(a) - sizeOf(b) || a.seed - b.seed);
  const groups = [...Map.groupBy(inOrder, (each) => likenessOf(each, laterOnesVary)).values()].map(
    (members) => {
      const bySeed = new Map(members.map((failure) => [failure.seed, failure]));
      const smallest = smallestFirst.find(({ seed }) => bySeed.has(seed)) ?? null;
      const example = smallest === null ? members[0]! : bySeed.get(smallest.seed)!;
      return { seeds: [...bySeed.keys()], example, minimised: smallest };
    },
  );
  const rank = ({ example }: FailureGroup) => Number(example.verdict !== "violated");
  return groups.toSorted((a, b) => rank(a) - rank(b) || b.seeds.length - a.seeds.length);
}
