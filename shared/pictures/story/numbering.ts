/**
 * The clock that is shown at a mark. In the window, that is its diagram clock or the node's clock. A lesson counts the
 * marks that it draws, except at a restart and where a node has lost its clock: there it shows the node's own counter.
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import { clockWords } from "../../trace/diagram/names.ts";
import { loadsClock } from "../../trace/faults/restarts.ts";
import type { NodeId } from "../../ids.ts";
import { detailOf } from "../../events/typed.ts";
import type { EventClock, Mark, Story } from "./types.ts";

/** A vector with more entries than this shows only the nodes that take part in the story. */
const entriesMax = 8;

export const ownCounter = ({ lead, node }: Mark): number => lead.clock?.[node] ?? 0;

/** Whether the selection is a restart, or has a counter that its node had used before it lost its clock. */
export function showsOwnCounters({ marks, faults, eventClock }: Story, selected: readonly Mark[]): boolean {
  if (eventClock !== undefined) return false;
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

/** The clock by which these marks are compared. Null in a story that counts the marks that it draws. */
export function clockInUse({ eventClock }: Story, selected: readonly Mark[]): EventClock | null {
  if (eventClock === undefined) return null;
  return selected.every(({ diagramClock }) => diagramClock !== undefined) ? eventClock : "node";
}

/**
 * The node's clock is that of the step's first event, because the lead may depend on the view. `selected`: the marks that
 * it is compared with.
 */
export function clockOfMark(
  story: Story,
  mark: Mark,
  selected: readonly Mark[] = [],
): { name: EventClock | null; clock: VectorClock } {
  const name = clockInUse(story, [mark, ...selected]);
  return {
    name,
    clock:
      name === null ? mark.clock : name === "diagram" ? mark.diagramClock! : (mark.events[0]!.clock ?? {}),
  };
}

/** The nodes whose entries a clock shows, in its order. No filter changes those of an event clock. */
export function clockNodes({ nodes, marks, eventClock, allNodes }: Story): readonly NodeId[] {
  if (eventClock !== undefined) return allNodes!;
  return nodes.length <= entriesMax
    ? nodes
    : nodes.filter((node) => marks.some((mark) => mark.node === node));
}

/** "⟨1,3,0⟩". Of many nodes, only those with an entry are listed: "⟨node-2: 1, node-11: 3⟩". */
export function eventClockText(clock: VectorClock, nodes: readonly NodeId[]): string {
  const known = nodes.filter((node) => (clock[node] ?? 0) > 0);
  const isSparse = nodes.length > entriesMax && 0 < known.length && known.length * 4 <= nodes.length;
  return isSparse
    ? `⟨${known.map((node) => `${node}: ${clock[node]}`).join(", ")}⟩`
    : `⟨${nodes.map((node) => clock[node] ?? 0).join(",")}⟩`;
}

export function shownClock(
  story: Story,
  selected: readonly Mark[],
  mark: Mark,
): { text: string; isOwn: boolean } {
  if (showsOwnCounters(story, selected)) return { text: `clock = ${ownCounter(mark)}`, isOwn: true };
  const [{ name, clock }, nodes] = [clockOfMark(story, mark, selected), clockNodes(story)];
  if (name === null) return { text: `⟨${nodes.map((node) => clock[node] ?? 0).join(",")}⟩`, isOwn: false };
  // Gossip fills every entry of a node's clock. Where that is too long, the tooltip and the inspector have the others.
  const isCut = name === "node" && nodes.length > entriesMax;
  const vector = isCut ? `⟨${mark.node}: ${clock[mark.node] ?? 0}, …⟩` : eventClockText(clock, nodes);
  // Among diagram clocks, a node's clock says what it is.
  return { text: name === story.eventClock ? vector : `${clockWords.node.name} ${vector}`, isOwn: false };
}

/**
 * The marks that show their clocks unasked. A node's clock is long. So among diagram clocks, only a restart has it,
 * unless a gap has ended the count.
 */
export function numberedMarks(story: Story): readonly Mark[] {
  const { marks, eventClock } = story;
  if (eventClock !== "diagram" || !marks.some(({ diagramClock }) => diagramClock !== undefined)) return marks;
  const hasGap = story.faults.some(({ kind }) => kind === "gap");
  return marks.filter(({ diagramClock, kind }) => diagramClock !== undefined || kind === "start" || hasGap);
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
