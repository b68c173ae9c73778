/**
 * A session as one node sees it at a moment: its causal past in a story, and what it believes about its peers.
 *
 * The past follows the story's clock. By the node's clock it holds nearly everything, because gossip reaches every node
 * within a second.
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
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
  const [latest, next] = [lane[count - 1], lane[count]];
  const isCounted = story.eventClock === "diagram" && story.marks.some(({ diagramClock }) => diagramClock);
  const clock = isCounted ? story.diagramClockAt!(node, until) : null;
  // Steps of hidden keys may have come since the latest mark, so the cone is that of the node's present clock.
  const mark =
    latest && clock !== null && clock !== latest.diagramClock ? { ...latest, diagramClock: clock } : latest;
  const edges = clock === null ? edgesOfMark(story, mark) : edgesOfClock(story, clock);
  return {
    node,
    mark,
    includes: (place) =>
      place.node === node ? place.x < (next?.x ?? Infinity) : place.x <= (edges.get(place.node) ?? -Infinity),
  };
}

/** For each lane, the place of its last mark in the past. */
type Edges = ReadonlyMap<NodeId, number | undefined>;

const edgesOfMark = (story: Story, mark: Mark | undefined): Edges =>
  new Map(
    [...(mark === undefined ? [] : coneOf(story, mark))].map(([node, edge]) => [node, edge.lastPast?.x]),
  );

function edgesOfClock({ marks }: Story, clock: VectorClock): Edges {
  const past = marks.filter(
    ({ node, diagramClock }) => (diagramClock?.[node] ?? Infinity) <= (clock[node] ?? 0),
  );
  return new Map(past.map(({ node, x }) => [node, x]));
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
