/** Leads from one mark of a story to the next, for the keyboard. */
import type { NodeId } from "../../ids.ts";
import type { Mark, Story } from "./types.ts";

export type Direction = "previous" | "next" | "cause" | "effect";

/** Along the lane, or along an arrow if the mark has one. */
export function markFrom({ marks, arrows }: Story, mark: Mark, direction: Direction): Mark | undefined {
  if (direction === "previous" || direction === "cause") {
    const sender = direction === "cause" ? arrows.find(({ to }) => to === mark)?.from : undefined;
    return sender ?? marks.findLast(({ node, x }) => node === mark.node && x < mark.x);
  }
  const receivers =
    direction === "effect" ? arrows.filter(({ from }) => from === mark).map(({ to }) => to) : [];
  const receiver = receivers.find(({ lead }) => lead.name === "stored") ?? receivers[0];
  return receiver ?? marks.find(({ node, x }) => node === mark.node && x > mark.x);
}

/** The mark nearest to a place, on the first of these lanes that has any. */
export function markNear({ marks }: Story, nodes: readonly NodeId[], x: number): Mark | undefined {
  const node = nodes.find((each) => marks.some((mark) => mark.node === each));
  const distance = (mark: Mark) => Math.abs(mark.x - x);
  return marks.filter((mark) => mark.node === node).sort((a, b) => distance(a) - distance(b))[0];
}
