/** Handles: the places on a slide at which a click means a message or a node. */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Picture } from "../story/picture/picture.ts";
import { distanceToLine, type Measure, type Point, type Shape } from "../drawing/shapes.ts";
import type { Arrow, Story, Stub } from "../story/types.ts";
import type { Handle } from "./types.ts";

export const movedHandle = (handle: Handle, [dx, dy]: Point): Handle => ({
  ...handle,
  points: handle.points.map(([x, y]) => [x + dx, y + dy]),
});

const messagesOf = (part: Arrow | Stub) =>
  ("to" in part ? part.to.events.slice(0, 1) : part.events).flatMap(({ message }) => message ?? []);

/** Each lane from one column to the next, and each message. `from`: the moment at which the diagram begins. */
export function handlesOf(
  { columns }: Story,
  { rows, plot, ways }: Picture,
  px: (x: number) => number,
  from: TimeMs | undefined,
): Handle[] {
  const edges = [
    ...(from === undefined ? [] : [{ x: plot.left, at: from }]),
    ...columns.map(({ x, at }) => ({ x: px(x), at })),
  ];
  return [
    ...rows.flatMap(({ nodes, y }) =>
      edges.map(({ x, at }, index): Handle => {
        const points = [x, edges[index + 1]?.x ?? plot.right].map((end): Point => [end, y]);
        return { points, aim: { node: nodes[0]!, after: at } };
      }),
    ),
    ...ways.map(({ part, points }) => ({ points, aim: { messages: messagesOf(part) } })),
  ];
}

/** In every figure, the name of a node stands for it. */
export const nameHandles = (shapes: readonly Shape[], nodes: readonly NodeId[], measure: Measure): Handle[] =>
  shapes.flatMap((shape): Handle[] => {
    const node = nodes.find((each) => shape.kind === "text" && shape.text === each);
    if (node === undefined || shape.kind !== "text") return [];
    const [x, y] = shape.at;
    return [{ points: [shape.at, [x + measure(node, shape.font), y]], aim: { node, after: null } }];
  });

/** The nearest one, if it is within reach. */
export const handleAt = (handles: readonly Handle[], point: Point, reach: number): Handle | undefined =>
  handles
    .map((handle) => ({ handle, distance: distanceToLine(point, handle.points) }))
    .filter(({ distance }) => distance <= reach)
    .sort((a, b) => a.distance - b.distance)[0]?.handle;
