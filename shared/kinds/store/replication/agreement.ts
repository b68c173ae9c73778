/**
 * The options that must be the same on all nodes of a cluster, compared when two nodes first talk to each other.
 *
 * Each node computes the replicas of a key by itself. A node with other numbers would send requests to nodes that do
 * not hold the key, and keep copies where nobody looks for them: some keys would time out, others show old values. So
 * such a node is refused, with a sentence that says why, before it can join.
 */
import { Cache } from "../../../memoise.ts";
import type { Agreement } from "../../../node/agreement.ts";
import { canonicalText } from "../../../text/canonical.ts";
import { sha256Hex } from "../../../text/sha256.ts";
import type { ReplicationSettings } from "./settings.ts";
import { strongSettingsOf } from "./strong-settings.ts";

interface Alike {
  readonly n: number;
  readonly virtualNodes: number;
  readonly replication?:
    | { readonly [Name in "conflicts" | "consistency" | "raft"]?: ReplicationSettings[Name] | undefined }
    | undefined;
}

/** For the flags with a digest: what two nodes do when their digests differ. */
export const differences: Readonly<Record<string, string>> = {
  "--replication conflicts": "resolve conflicts by different strategies",
  "--replication consistency": "take different keys to be strong",
  "--replication raft": "run Raft with different settings",
};

/** A simulation starts many nodes with the same settings. */
const digests = new Cache<string>(20);

function digestOf(setting: unknown): string {
  const text = canonicalText(setting);
  return digests.of(text, () => sha256Hex(text).slice(0, 16));
}

export function agreementOf({ virtualNodes, n, replication }: Alike): Agreement {
  const { consistency = "eventual" } = replication ?? {};
  return {
    "--virtual-nodes": String(virtualNodes),
    "--n": String(n),
    "--replication conflicts": digestOf({ ...replication?.conflicts }),
    "--replication consistency": digestOf(
      typeof consistency === "string" ? { "": consistency } : { "": "eventual", ...consistency },
    ),
    "--replication raft": digestOf(strongSettingsOf(replication?.raft)),
  };
}
