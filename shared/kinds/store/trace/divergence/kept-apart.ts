/**
 * The message rules that keep a difference alive for a demonstration, until somebody asks for a comparison.
 *
 * Nodes compare every few seconds by themselves, so a difference would be gone before a class has seen it.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { faultIntervals } from "../../../../trace/faults/intervals.ts";
import { keptApartName } from "../../../../text/shown-words.ts";

/** No comparison reaches the node or leaves it, and no read repair of the key reaches it. */
export const keepingApart = (node: NodeId, key: string) =>
  [
    { do: "drop", message: "COMPARE", from: node, name: keptApartName },
    { do: "drop", message: "COMPARE", to: node, name: keptApartName },
    { do: "drop", message: "REPLICATE", to: node, key, name: keptApartName },
  ] as const;

/** The node and the key for which these rules are in force at the end of the history; null when they are not. */
export function keptApartIn(eventLog: EventLog): { readonly node: NodeId; readonly key: Key } | null {
  const rules = faultIntervals(eventLog).flatMap((each) =>
    each.kind === "rule" && each.to === null ? each.rule : [],
  );
  const { to: node, key } = rules.findLast(({ name }) => name === keptApartName) ?? {};
  return node === undefined || key === undefined ? null : { node: node as NodeId, key: key as Key };
}
