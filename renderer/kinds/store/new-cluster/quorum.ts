/** Notes about the quorum of a new cluster, while it is typed. */
import { problemOf } from "../../../../shared/kinds/store/replication/quorum.ts";
import type { Quorum } from "../../../../shared/kinds/store/replication/types.ts";
import { plural } from "../../../base/format.ts";

/** Why the lab would refuse this quorum, or null. */
export const quorumProblem = (quorum: Quorum): string | null => problemOf(quorum, Number.POSITIVE_INFINITY);

/** The consequences of the quorum. N may be higher than the number of nodes, because nodes can be added. */
export function quorumHint(nodes: number, { n, r, w }: Quorum): string {
  const needed = Math.max(r, w);
  if (needed > nodes)
    return `${r > nodes ? "Reads" : "Writes"} wait for ${needed} replicas: with ${plural(nodes, "node")} they fail until you add more.`;
  if (n > nodes) return `With ${plural(nodes, "node")} there are ${nodes} of ${n} copies until you add more.`;
  return r + w > n
    ? "R + W is larger than N: a read meets the last acknowledged write."
    : "R + W is not larger than N: a read may miss an acknowledged write.";
}
