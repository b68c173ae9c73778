/**
 * The options that must be the same on all nodes of a cluster, compared when two nodes first talk to each other.
 *
 * Each node computes the replicas of a key by itself. A node with other numbers would send requests to nodes that do
 * not hold the key, and keep copies where nobody looks for them: some keys would time out, others show old values. So
 * such a node is refused, with a sentence that says why, before it can join.
 */
import { z } from "zod";
import { canonicalText } from "../text/canonical.ts";
import { sha256Hex } from "../text/sha256.ts";
import type { ReplicationSettings } from "./settings.ts";

interface Alike {
  readonly n: number;
  readonly virtualNodes: number;
  readonly replication?: { readonly conflicts?: ReplicationSettings["conflicts"] | undefined } | undefined;
}

/**
 * Values by flag. Conflict strategies are given as a digest, because there may be many. Nodes of earlier versions send
 * none.
 */
export const agreement = z.record(z.string().max(40), z.string().max(80));
export type Agreement = z.infer<typeof agreement>;

const strategies = "--replication conflicts";

export function agreementOf({ virtualNodes, n, replication }: Alike): Agreement {
  const conflicts = canonicalText({ ...replication?.conflicts });
  return {
    "--virtual-nodes": String(virtualNodes),
    "--n": String(n),
    [strategies]: sha256Hex(conflicts).slice(0, 16),
  };
}

interface Side {
  readonly node: string;
  readonly agreement?: Agreement | undefined;
}

/**
 * Describes the first difference, in words for both sides. Null when there is none, or when one side does not send its
 * options.
 */
export function disagreement(one: Side, other: Side): string | null {
  for (const [flag, value] of Object.entries(one.agreement ?? {})) {
    const theirs = other.agreement?.[flag];
    if (theirs === undefined || theirs === value) continue;
    const what =
      flag === strategies
        ? `${one.node} and ${other.node} resolve conflicts by different strategies (${flag})`
        : `${one.node} runs with ${flag}=${value} and ${other.node} with ${flag}=${theirs}`;
    return `${what}: all nodes of a cluster need the same. To change it, stop them all, then start them with the new value`;
  }
  return null;
}
