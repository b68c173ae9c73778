/**
 * Undoes the rounding of the JavaScript SDK, which cuts starts to whole milliseconds but measures lengths exactly.
 *
 * Such a span seems to start before its call, or before the span that it waited for has ended. It is moved forward as a
 * whole until it fits, but no further than rounding explains.
 */
import type { Problems } from "../problems.ts";
import { answerersOf } from "./calls.ts";
import {
  arrivalOf,
  causesOf,
  endOf,
  type Forest,
  isCause,
  lengthOf,
  roundingMs,
  type SpanNode,
  startOf,
} from "./tree.ts";

/** The offset of a wrong clock is found from rounded times, so it may be off by as much again. */
export const roundingMoveMsMax = 2 * roundingMs;

/** A move may ask for further ones, up or down the tree. Real traces are at rest after a few passes. */
const passesMax = 8;

/** A start that the program has given to the SDK is not cut, so most are enough. */
export function roundedLanes(nodes: readonly SpanNode[]): Set<string> {
  const rounded = new Set<string>();
  for (const [lane, all] of Map.groupBy(nodes, (node) => node.lane)) {
    const cut = all.filter(({ span }) => Number.isInteger(span.start));
    if (2 * cut.length > all.length && cut.some(({ span }) => span.end % 1 > 0)) rounded.add(lane);
  }
  return rounded;
}

/** Needs aligned clocks. */
export function undoRounding(forest: Forest, rounded: ReadonlySet<string>, problems: Problems): void {
  if (rounded.size === 0) return;
  const offsets = new Map(forest.nodes.map((node) => [node, node.shiftMs]));
  const movedMs = (node: SpanNode) => node.shiftMs - offsets.get(node)!;
  const latest = latestStarts(forest.nodes, rounded);
  let isMoving = true;
  const move = (node: SpanNode, byMs: number) => {
    if (byMs <= 0 || startOf(node) + byMs > latest.get(node)!) return;
    node.shiftMs += byMs;
    isMoving = true;
  };
  const followCauses = (node: SpanNode) => {
    for (const cause of causesOf(node))
      if (isCause(cause, node)) move(node, startOf(cause) - arrivalOf(node));
  };
  for (let pass = 0; isMoving && pass < passesMax; pass++) {
    let ended: SpanNode | null = null;
    isMoving = false;
    forest.walk((node, edge) => {
      if (edge === "end") {
        for (const server of answerersOf(node)) move(node, startOf(server) - endOf(node));
        for (const child of node.children) if (mayFit(child, node)) move(node, endOf(child) - endOf(node));
      } else {
        followCauses(node);
        const overlapMs = ended?.lane === node.lane ? endOf(ended) - startOf(node) : 0;
        if (movedMs(node) + overlapMs < roundingMs) move(node, overlapMs);
      }
      ended = edge === "end" ? node : null;
    });
  }
  forest.nodes.forEach(followCauses);
  for (const node of forest.nodes)
    if (movedMs(node) > 0)
      problems.add(
        node.span.place,
        "the start of the span is rounded to a millisecond, so the span was moved to fit its neighbours",
      );
}

/** Whether a child may have ended before its parent. */
const mayFit = (child: SpanNode, parent: SpanNode): boolean =>
  lengthOf(child) <= lengthOf(parent) &&
  (child.lane !== parent.lane || child.span.end - parent.span.end < roundingMs);

/** How late each span may start: within its rounding, not after a span that it has caused, nor after the call that it answered. */
function latestStarts(nodes: readonly SpanNode[], rounded: ReadonlySet<string>): Map<SpanNode, number> {
  const roomMs = (nodes.some(({ shiftMs }) => shiftMs !== 0) ? roundingMoveMsMax : roundingMs) - 0.001;
  const isCut = ({ lane, span }: SpanNode) => rounded.has(lane) && Number.isInteger(span.start);
  const latest = new Map(nodes.map((node) => [node, startOf(node) + (isCut(node) ? roomMs : 0)]));
  for (const call of nodes) {
    const [server, other] = answerersOf(call);
    if (server !== undefined && other === undefined)
      latest.set(server, Math.min(latest.get(server)!, latest.get(call)! + lengthOf(call)));
  }
  for (const node of nodes.toReversed())
    for (const cause of causesOf(node)) {
      const arrival = latest.get(node)! + arrivalOf(node) - startOf(node);
      if (isCause(cause, node)) latest.set(cause, Math.min(latest.get(cause)!, arrival));
    }
  return latest;
}
