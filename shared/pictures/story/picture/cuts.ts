/** Where cuts run between the lanes, and how messages end at them or keep clear of them. */
import type { NodeId } from "../../../ids.ts";
import { outside } from "../lanes.ts";
import { cutBy } from "../network-faults.ts";
import type { Arrow, DrawnFault, Stub } from "../types.ts";
import type { Row } from "./rows.ts";
import { around, crosses, type Point, segmentsOf } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";

/** A message that is lost without a partition ends this far on its way to the next lane. */
export const stubShare = 0.55;

const middleOf = (upper: Row, lower: Row): number =>
  (upper.y + (upper.reach ?? 0) + lower.y - (lower.reach ?? 0)) / 2;

/** The heights at which a fault cuts all lanes above from all lanes below, in both directions or, if that is enough, in one. */
export function bordersOf(
  { rows: { rows }, story }: Sheet,
  fault: DrawnFault,
  isOneWayEnough = false,
): number[] {
  const cut = new Set(cutBy(fault));
  if (cut.size === 0) return [];
  // A partition does not name a node that has left before it, or that joins later.
  const isThere = (node: NodeId) =>
    fault.kind !== "partition" ||
    fault.groups.some((group) => group.includes(node)) ||
    story.arrows.some(
      ({ from, to }) =>
        (from.node === node || to.node === node) && to.x > fault.from && from.x < (fault.to ?? Infinity),
    );
  const stops = (senders: readonly NodeId[], receivers: readonly NodeId[]) =>
    senders.every((a) => receivers.every((b) => cut.has(`${a}>${b}`)));
  const lanes = rows.map(({ nodes }) => nodes.filter(isThere));
  return rows.slice(1).flatMap((row, index) => {
    const [above, below] = [lanes.slice(0, index + 1).flat(), lanes.slice(index + 1).flat()];
    const ways = [stops(above, below), stops(below, above)].filter(Boolean).length;
    const isBorder = lanes[index]!.length > 0 && below.length > 0 && ways >= (isOneWayEnough ? 1 : 2);
    return isBorder ? middleOf(rows[index]!, row) : [];
  });
}

/** Where lanes are close together, a lost or accented message ends just before its receiver, so that it is clear who that is. */
export function stopBeforeReceiver(sheet: Sheet, stub: Stub, receiver: NodeId): number | undefined {
  const { from } = stub;
  const isLost = stub.fate === "lost" && sheet.frame.slide?.isCompact === true;
  if (!isLost && sheet.focus.slide?.accented?.has(stub) !== true) return undefined;
  const start = heightOf(sheet, from.node, from.node);
  const end = heightOf(sheet, receiver, from.node);
  // It must not seem to pass a cut.
  const borders = sheet.story.faults
    .filter(({ to }) => (to ?? Infinity) > from.x)
    .flatMap((fault) => bordersOf(sheet, fault));
  if (start === end || borders.some((y) => (y - start) * (y - end) < 0)) return undefined;
  return end - Math.sign(end - start) * sheet.rows.pitch * (1 - stubShare);
}

/** The height at which a message from one height to another stops: at the first border of a cut, or before the next lane. */
export function stopOf(sheet: Sheet, cause: DrawnFault | undefined, from: number, to: number): number {
  // A message to its own sender leaves upwards, like its loop.
  if (from === to) return from - sheet.em * 1.5;
  const passed = (cause === undefined ? [] : bordersOf(sheet, cause, cause.kind === "partition")).filter(
    (y) => (y - from) * (y - to) < 0,
  );
  return (
    (to < from ? passed.at(-1) : passed[0]) ?? from + Math.sign(to - from) * sheet.rows.pitch * stubShare
  );
}

/** The height of a node's lane, as seen from another node. A hidden lane lies beyond all others. */
export function heightOf({ rows, story }: Sheet, node: NodeId, from: NodeId): number {
  return (
    rows.rowOf.get(node)?.y ?? (story.order.indexOf(node) < story.order.indexOf(from) ? -Infinity : Infinity)
  );
}

/** A stub ends right of the fault that stopped it. Returns the least pixel for that. */
export const reachOf = (sheet: Sheet, { cause, from }: Stub): number =>
  cause === undefined || cause.from < from.x
    ? -Infinity
    : Math.min(sheet.plot.right, sheet.px(cause.from + 0.6));

/**
 * A cross on an arrow would say that this message was lost. So except on paper it moves sideways to the nearest clear
 * place that is after its send and within its fault. In a crowd it keeps less distance.
 */
export function clearOfArrows(sheet: Sheet, { from, cause }: Stub, [x, y]: Point): Point {
  const { em, plot, ways } = sheet;
  if (!sheet.isSlide && (sheet.frame.paper !== undefined || sheet.isSqueezed)) return [x, y];
  const left = Math.max(
    sheet.px(from.x),
    sheet.px(cause?.from ?? -Infinity) + (sheet.isSlide ? em * 0.6 : 1),
  );
  const right = Math.max(x, Math.min(plot.right, sheet.px(cause?.to ?? Infinity) - 1));
  const lines = ways.flatMap(({ part, points }) => ("to" in part || sheet.isSlide ? segmentsOf(points) : []));
  const places = Array.from({ length: 40 }, (_, step) => (step * em) / 5)
    .flatMap((shift) => [x - shift, x + shift])
    .filter((place) => left <= place && place <= right);
  const clearBy = (gap: number) =>
    places.find((place) => !lines.some((line) => crosses(line, around([place, y], gap * em))));
  return [clearBy(0.55) ?? clearBy(0.3) ?? clearBy(0.15) ?? x, y];
}

/**
 * A message may wait in a paused receiver while a cut begins, or in a sender with a slow disk until one ends. Then its
 * arrow crosses where the link was open, and runs along the lanes before and after. Null for any other message.
 */
export function cornersPastCuts(sheet: Sheet, { from, to }: Arrow, start: Point, end: Point): Point[] | null {
  const cuts = sheet.story.faults
    .filter((fault) => fault.from < to.x && (fault.to ?? Infinity) > from.x)
    .filter((fault) => cutBy(fault).includes(`${from.node}>${to.node}`))
    .sort((a, b) => a.from - b.from);
  const [open] = cuts.length === 0 ? [] : outside({ from: from.x, to: to.x }, cuts);
  if (open === undefined) return null;
  const aside = Math.sign(end[1] - start[1]) * sheet.half;
  return [
    start,
    ...(open.from > from.x ? [[sheet.px(open.from), start[1] + aside] as const] : []),
    ...(open.to! < to.x ? [[sheet.px(open.to!), end[1] - aside] as const] : []),
  ];
}
