/** The settings that must be the same on all nodes of a cluster, compared when two nodes first talk to each other. */
import { z } from "zod";

/** Values by flag. Settings with many parts are given as a digest. */
export const agreement = z.record(z.string().max(40), z.string().max(80));
export type Agreement = z.infer<typeof agreement>;

/**
 * The value for a flag that either all nodes have or none, each with its own value. A node without the flag sends
 * nothing.
 */
export const given = "given";

interface Side {
  readonly node: string;
  readonly agreement?: Agreement | undefined;
}

/**
 * Describes the first difference, in a sentence for both sides. Null when there is none, or when one side does not send its
 * options and the other has none that is `given`. `differences`: those of the nodes' kind.
 */
export function disagreement(
  one: Side,
  other: Side,
  differences: Readonly<Record<string, string>> = {},
): string | null {
  for (const [flag, value] of Object.entries(one.agreement ?? {})) {
    const theirs = other.agreement?.[flag];
    if (theirs === undefined || theirs === value) continue;
    const what = Object.hasOwn(differences, flag)
      ? `${one.node} and ${other.node} ${differences[flag]} (${flag})`
      : `${one.node} runs with ${flag}=${value} and ${other.node} with ${flag}=${theirs}`;
    return `${what}: all nodes of a cluster need the same. To change it, stop them all, then start them with the new value`;
  }
  return missingFlag(one, other) ?? missingFlag(other, one);
}

function missingFlag({ node, agreement: own = {} }: Side, other: Side): string | null {
  const flag = Object.keys(own).find((name) => own[name] === given && other.agreement?.[name] === undefined);
  if (flag === undefined) return null;
  return `${node} runs with ${flag}, and ${other.node} without it: either all nodes of a cluster have ${flag}, or none. Start ${other.node} with ${flag}, or ${node} without ${flag}, whichever differs from the rest. To add it, stop them all, then start each with ${flag}`;
}
