/** The nodes and links of the cluster for all views. */
import { useState } from "react";
import type { LinkSettings } from "../../shared/contract/state.ts";
import type { ModelNode } from "../../shared/trace/state/fold.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import type { ModelNodeStatus } from "../../shared/trace/faults/processes.ts";

type ShownStatus = Exclude<ModelNodeStatus, "removed">;

export type ShownNode = ModelNode & { readonly status: ShownStatus };

/** The nodes that belong to the cluster, in natural order. */
export function shownNodes(model: SessionModel): ShownNode[] {
  return [...model.nodes.values()].filter((node): node is ShownNode => node.status !== "removed");
}

/** The nodes' names, the same array as long as they are the same. */
export function useNames(nodes: readonly ShownNode[]): readonly string[] {
  const names = nodes.map(({ node }) => node);
  const [kept, setKept] = useState<readonly string[]>(names);
  const isSame = kept.length === names.length && kept.every((name, index) => name === names[index]);
  if (!isSame) setKept(names);
  return isSame ? kept : names;
}

/** Whether the node has a process, or may have one: that the lab cannot reach a node does not mean that others cannot. */
export const mayRun = (status: ModelNodeStatus): boolean =>
  status === "running" || status === "paused" || status === "unreachable";

/** Whether it is known that the node answers nothing. */
export const isHalted = (status: ModelNodeStatus): boolean =>
  status !== "running" && status !== "unreachable";

export const pairName = (from: string, to: string): string => `${from}>${to}`;

/** Whether the link is slowed, or loses, duplicates or reorders messages. It may also be blocked. */
export function isImpaired({ latency, loss, duplicate, reorder, bandwidth }: LinkSettings): boolean {
  return latency !== null || loss > 0 || duplicate > 0 || reorder > 0 || Boolean(bandwidth);
}

/** The short name for small places: "3" for "node-3". */
export function shortName(node: string): string {
  const tail = node.split(/[-._ ]/).at(-1) ?? node;
  return tail.length === 0 || tail.length > 4 ? node.slice(0, 4) : tail;
}
