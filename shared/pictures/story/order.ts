/** Happened-before among the marks of a story. It follows the lanes and the arrows that are drawn, and nothing else. */
import type { NodeId } from "../../ids.ts";
import type { Relation } from "../../trace/order/causality.ts";
import type { Arrow, Mark, Story } from "./types.ts";

const leadsTo = (a: Mark, b: Mark): boolean => (b.clock[a.node] ?? 0) >= a.clock[a.node]!;

/** How `a` stands to `b`. */
export function relationOf(a: Mark, b: Mark): Relation {
  if (a === b) return "same";
  return leadsTo(a, b) ? "before" : leadsTo(b, a) ? "after" : "concurrent";
}

/** The arrows of one way from `first` to `last`, which must come after it. Between them the way follows a lane. */
export function wayBetween({ arrows }: Story, first: Mark, last: Mark): readonly Arrow[] {
  const way: Arrow[] = [];
  for (let end = last; end.node !== first.node; end = way[0]!.from) {
    const { node, x } = end;
    way.unshift(arrows.find(({ from, to }) => to.node === node && to.x <= x && leadsTo(first, from))!);
  }
  return way;
}

export interface ConeEdges {
  readonly lastPast: Mark | undefined;
  readonly firstFuture: Mark | undefined;
}

/** The light cone of a mark on each lane that has marks. */
export function coneOf({ marks }: Story, mark: Mark): ReadonlyMap<NodeId, ConeEdges> {
  return new Map(
    [...Map.groupBy(marks, ({ node }) => node)].map(([node, lane]) => [
      node,
      {
        lastPast: lane.findLast((other) => leadsTo(other, mark)),
        firstFuture: lane.find((other) => leadsTo(mark, other)),
      },
    ]),
  );
}

/** The messages that are received before a cut and sent behind it. `last`: the last mark of each lane before the cut. */
export function orphansOf({ arrows }: Story, last: readonly Mark[]): readonly Arrow[] {
  const isBefore = (mark: Mark) => last.some(({ node, x }) => node === mark.node && mark.x <= x);
  return arrows.filter(({ from, to }) => isBefore(to) && !isBefore(from));
}
