/**
 * The clock that is shown at a selected mark. There is one numbering at a time. Usually it is the story's vector clock.
 * At a restart, and where a node has lost its clock, the node's own counter is shown instead.
 */
import { loadsClock } from "../../trace/faults/restarts.ts";
import type { NodeId } from "../../ids.ts";
import { detailOf } from "../../events/typed.ts";
import type { Mark, Story } from "./types.ts";

/** A vector with more entries than this shows only the nodes that take part in the story. */
const entriesMax = 8;

export const ownCounter = ({ lead, node }: Mark): number => lead.clock?.[node] ?? 0;

/** Whether the selection is a restart, or has a counter that its node had used before it lost its clock. */
export function showsOwnCounters({ marks, faults }: Story, selected: readonly Mark[]): boolean {
  const isRestart = ({ lead, node, x }: Mark) =>
    loadsClock(lead) &&
    (detailOf(lead, "start").clock !== "new" ||
      faults.some((fault) => fault.kind === "down" && fault.node === node && fault.from < x));
  if (selected.length === 1 && isRestart(selected[0]!)) return true;
  return selected.some(
    (mark) =>
      mark.lead.clock !== null &&
      (detailOf(mark.lead, "start").clock === "lost" ||
        marks.some(
          (other) =>
            other.node === mark.node &&
            other.lead.life < mark.lead.life &&
            ownCounter(other) >= ownCounter(mark),
        )),
  );
}

/** The nodes whose entries a clock shows, in its order. */
export function clockNodes({ nodes, marks }: Story): readonly NodeId[] {
  return nodes.length <= entriesMax
    ? nodes
    : nodes.filter((node) => marks.some((mark) => mark.node === node));
}

export function shownClock(
  story: Story,
  selected: readonly Mark[],
  mark: Mark,
): { text: string; isOwn: boolean } {
  if (showsOwnCounters(story, selected)) return { text: `clock = ${ownCounter(mark)}`, isOwn: true };
  const entries = clockNodes(story).map((node) => mark.clock[node] ?? 0);
  return { text: `⟨${entries.join(",")}⟩`, isOwn: false };
}

/** Lamport's clock of each mark, counted along the lanes and arrows that are drawn. */
export function lamportClocks({ marks, arrows }: Story): ReadonlyMap<Mark, number> {
  const senders = new Map(arrows.map(({ from, to }) => [to, from]));
  const [clocks, latest] = [new Map<Mark | undefined, number>(), new Map<NodeId, number>()];
  for (const mark of marks) {
    latest.set(mark.node, Math.max(latest.get(mark.node) ?? 0, clocks.get(senders.get(mark)) ?? 0) + 1);
    clocks.set(mark, latest.get(mark.node)!);
  }
  return clocks as ReadonlyMap<Mark, number>;
}
