/** Compares the Merkle diff's trees with those that real nodes serve. */
import type { NodeState } from "../../../../shared/contract/contract.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import { knownTree } from "../../../../shared/kinds/store/trace/divergence/digests.ts";
import { treesOf } from "../../../../shared/kinds/store/trace/divergence/trees.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../shared/trace/state/model.ts";

export async function servedRanges({ address }: Pick<NodeState, "address">, headers = {}): Promise<string> {
  const answer = await fetch(`http://${address}/api/v1/merkle-tree`, { headers });
  if (!answer.ok) throw new Error(await answer.text());
  return JSON.stringify(((await answer.json()) as { ranges: unknown }).ranges);
}

/** The ranges of a node at the end of the recording, in the form of `servedRanges`. */
export function builtRanges(eventLog: EventLog, node: string): string {
  const model = modelAt(eventLog, null);
  const known = knownTree(eventLog, model, node as NodeId);
  if (typeof known === "string") return known;
  const trees = treesOf(eventLog, model, node as NodeId, known);
  const ranges = trees.sharedWith(trees.node).map((range) => {
    const tree = trees.tree(range);
    return { range, root: tree.hash(""), keys: tree.count, bytes: tree.size };
  });
  return JSON.stringify(ranges);
}
