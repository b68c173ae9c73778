/**
 * A session as one node sees it at a moment: its causal past in a story, and what it believes about its peers.
 *
 * The past follows the story's clock. By the node's clock it holds nearly everything, because gossip reaches every node
 * within a second.
 */
import type { MemberStatus } from "../../events/names.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import { naturalOrder } from "../../trace/event-log.ts";
import type { SessionModel } from "../../trace/state/model.ts";
import { coneOf } from "./order.ts";
import type { Mark, Story } from "./types.ts";

/** A place on a lane. */
export type LanePlace = Pick<Mark, "node" | "x">;

export interface CausalPast {
  readonly node: NodeId;
  /** The node's latest mark, with the clock that is shown. Undefined before its first. */
  readonly mark: Mark | undefined;
  readonly includes: (place: LanePlace) => boolean;
}

/** `at` is null for the end of the session. Returns null if the story breaks off before that moment. */
export function causalPastOf(story: Story, node: NodeId, at: TimeMs | null): CausalPast | null {
  const until = at ?? Infinity;
  if (story.hasLater && until > (story.columns.at(-1)?.at ?? -Infinity)) return null;
  const lane = story.marks.filter((mark) => mark.node === node);
  const count = lane.findLastIndex(({ lead }) => lead.at <= until) + 1;
  const isCounted = story.eventClock === "diagram" && story.marks.some(({ diagramClock }) => diagramClock);
  const past = lane.slice(0, count);
  const [mark, next] = [
    isCounted ? past.findLast(({ diagramClock }) => diagramClock) : past.at(-1),
    lane[count],
  ];
  const cone = mark && coneOf(story, mark);
  return {
    node,
    mark,
    includes: (place) =>
      place.node === node
        ? place.x < (next?.x ?? Infinity)
        : place.x <= (cone?.get(place.node)?.lastPast?.x ?? -Infinity),
  };
}

const statuses: readonly MemberStatus[] = ["alive", "suspect", "dead", "left"];

/** The node's peers, grouped by what it believes about them. A node that is down believes nothing. */
export function peersOf(
  { beliefs }: SessionModel,
  node: NodeId,
): { readonly status: MemberStatus; readonly peers: readonly NodeId[] }[] {
  const known = [...(beliefs.get(node) ?? [])].filter(([peer]) => peer !== node);
  return statuses
    .map((status) => ({
      status,
      peers: known.flatMap(([peer, belief]) => (belief.status === status ? peer : [])).sort(naturalOrder),
    }))
    .filter(({ peers }) => peers.length > 0);
}
