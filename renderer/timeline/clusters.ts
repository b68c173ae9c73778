/**
 * Combines events: events that are too close to tell apart become one mark, and a lane that is full of them becomes
 * columns.
 */
import { type EventOperation, operations, type RecordedEvent } from "../../shared/events/event.ts";
import { pxOf, valueAt } from "./navigation/view.ts";
import type { View } from "./types.ts";
import type { Track } from "./lanes/tracks.ts";

/** Neighbouring events that are drawn as one mark: indexes start ≤ i < end of the track, between two places in px. */
export interface Cluster {
  readonly start: number;
  readonly end: number;
  readonly x1: number;
  readonly x2: number;
  /** True for a folded chain of like events. */
  readonly isChain?: boolean;
}

/** One column of a lane that has too many events for marks. */
export interface Column {
  readonly x: number;
  readonly start: number;
  readonly end: number;
}

export interface Lod {
  readonly clusters: readonly Cluster[];
  readonly columns: readonly Column[];
}

/** Width of a column in px. */
export const columnPx = 3;
/** Most gaps in a chain of close events. Longer chains are cut, so that the shape of a long burst stays visible. */
const gapsMax = 6;
/** How many events to the left of the view are searched for the beginning of a chain. */
const lookBack = 400;

/**
 * The marks or columns for the visible part of a track. Two events belong to the same mark when they are closer than
 * `gap` px. Chains are followed from their beginning, so that marks do not change when the view moves.
 * `isCrowded`: all lanes together have too many events for marks.
 */
export function lodOf(
  track: Track,
  view: View,
  width: number,
  gap: number,
  columnWidth = columnPx,
  isCrowded = false,
): Lod {
  const margin = valueAt(view, width, gap * 2) - view.from;
  const first = track.indexAt(view.from - margin);
  const end = track.indexAt(view.to + margin);
  // With more than three events for each mark that would fit, single events cannot be told apart.
  if (isCrowded || end - first > (3 * width) / gap)
    return { clusters: [], columns: columnsOf(track, view, width, columnWidth, first, end) };
  return { clusters: clustersOf(track, view, width, gap, first, end), columns: [] };
}

function clustersOf(
  track: Track,
  view: View,
  width: number,
  gap: number,
  first: number,
  end: number,
): Cluster[] {
  const { xs } = track;
  const perPx = width / (view.to - view.from);
  let index = first;
  while (index > 0 && first - index < lookBack && (xs[index]! - xs[index - 1]!) * perPx < gap) index -= 1;
  const clusters: Cluster[] = [];
  while (index < end) {
    const start = index;
    const x1 = pxOf(view, width, xs[start]!);
    index += 1;
    while (
      index < track.shown &&
      (xs[index]! - xs[index - 1]!) * perPx < gap &&
      (xs[index]! - xs[start]!) * perPx < gap * gapsMax
    )
      index += 1;
    const x2 = pxOf(view, width, xs[index - 1]!);
    if (index > first) clusters.push({ start, end: index, x1, x2 });
  }
  return clusters;
}

/** The columns have fixed places on the axis, not on the screen, so that they do not flicker when the view moves. */
function columnsOf(
  track: Track,
  view: View,
  width: number,
  columnWidth: number,
  first: number,
  end: number,
): Column[] {
  const step = ((view.to - view.from) / width) * columnWidth;
  const columns: Column[] = [];
  let column = Math.floor(view.from / step);
  for (let start = first; start < end;) {
    const next = track.indexAt((column + 1) * step);
    if (next > start) columns.push({ x: pxOf(view, width, column * step), start, end: Math.min(next, end) });
    start = Math.max(start, next);
    column = start < end ? Math.max(column + 1, Math.floor(track.xs[start]! / step)) : column + 1;
  }
  return columns;
}

const prominence: readonly EventOperation[] = [
  "delete",
  "put",
  "get",
  "consensus",
  "internal",
  "membership",
  "lab",
];

/** The operation whose sign a mark of several events gets. Operations of clients come before internal ones. */
export function leadingOp(track: Track, start: number, end: number): EventOperation {
  if (end - start === 1) return track.events[start]!.op;
  let [leading, most]: [EventOperation, number] = ["internal", 0];
  for (const op of ["put", "get", "delete"] as const) {
    const count = track.countOf(op, start, end);
    if (count > most) [leading, most] = [op, count];
  }
  if (most > 0) return leading;
  return prominence.find((op) => track.countOf(op, start, end) > 0) ?? "internal";
}

/** The number of events of each operation that occurs, in the order of the schema. */
export function mixOf(
  track: Track,
  start: number,
  end: number,
): readonly (readonly [EventOperation, number])[] {
  const mix: [EventOperation, number][] = [];
  for (const op of operations) {
    const count = track.countOf(op, start, end);
    if (count > 0) mix.push([op, count]);
  }
  return mix;
}

const isLike = (a: RecordedEvent, b: RecordedEvent): boolean =>
  a.name === b.name && a.type === b.type && a.op === b.op;

/**
 * Folds chains of like events: neighbours in a lane with the same type, operation and name become one mark.
 * `standsOut`: whether an event must keep its own mark, because it is selected or was found.
 */
export function foldChains(
  clusters: readonly Cluster[],
  { events }: Track,
  standsOut: (event: RecordedEvent) => boolean,
): readonly Cluster[] {
  const folded: Cluster[] = [];
  let head: RecordedEvent | null = null;
  for (const cluster of clusters) {
    const { start, end, x2 } = cluster;
    const first = events[start]!;
    const isPlain = events.slice(start, end).every((event) => isLike(event, first) && !standsOut(event));
    if (isPlain && head !== null && isLike(head, first))
      folded.push({ ...folded.pop()!, end, x2, isChain: true });
    else folded.push({ ...cluster, isChain: isPlain && end - start > 1 });
    head = isPlain ? first : null;
  }
  return folded;
}
