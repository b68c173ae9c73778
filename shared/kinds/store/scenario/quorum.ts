/** The numbers of copies and replies for a scenario that does not set all of them. */
import type { Quorum } from "../replication/types.ts";
import type { Scenario } from "../../../scenario/schema.ts";

/** Three copies and majorities, or fewer if there are fewer nodes. */
export function quorumOf({ n, r, w, nodes }: Scenario["cluster"]): Quorum {
  const copies = n ?? Math.min(3, nodes.length);
  const majority = Math.floor(copies / 2) + 1;
  return { n: copies, r: r ?? majority, w: w ?? majority };
}
