/**
 * A node's causal past in a story by the true order. Gossip goes on after the node's latest mark, so the past is that
 * of its latest event, which the story need not draw.
 */
import type { RecordedEvent } from "../../events/event.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import { type EventLog, lowerBound, programOrder } from "../../trace/event-log.ts";
import { causalityOf } from "../../trace/order/causality.ts";
import type { CausalPast } from "./perspective.ts";
import type { Story } from "./types.ts";

/** The event from which a node looks back at a moment. `at` is null for the end of the session. */
export function latestEventOf(
  eventLog: EventLog,
  node: NodeId,
  at: TimeMs | null,
): RecordedEvent | undefined {
  const lane = eventLog.lane(node);
  let index = lowerBound(lane, (event) => event.at <= (at ?? Infinity)) - 1;
  while (lane[index]?.clock === null) index -= 1;
  return lane[index];
}

/** For each of the story's nodes, the place of its last mark in that past. */
export function trueEdgesOf(eventLog: EventLog, story: Story, node: NodeId, at: TimeMs | null): number[] {
  const latest = latestEventOf(eventLog, node, at);
  const cone = latest && causalityOf(eventLog).cone(latest.id);
  return story.nodes.map((lane) => {
    const edge = cone?.get(lane)?.lastPast;
    const last =
      edge && story.marks.findLast((mark) => mark.node === lane && programOrder(mark.events[0]!, edge) <= 0);
    return last?.x ?? -Infinity;
  });
}

/** Takes the past by the drawn marks, and widens it to the `edges`. No mark is its tip, so it has no cone. */
export const withTrueEdges = (past: CausalPast, { nodes }: Story, edges: readonly number[]): CausalPast => ({
  node: past.node,
  mark: undefined,
  includes: (place) => past.includes(place) || place.x <= (edges[nodes.indexOf(place.node)] ?? -Infinity),
});
