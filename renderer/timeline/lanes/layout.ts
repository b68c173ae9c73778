/** The places and the order of the lanes. */
import { type Lanes, noAnnotations } from "../../../shared/contract/annotations.ts";
import type { NodeId, TimeMs } from "../../../shared/ids.ts";
import { lettersWide } from "../../../shared/text/abbreviate.ts";
import type { Band } from "../../../shared/trace/faults/bands.ts";
import { areApart } from "../../../shared/trace/faults/sides.ts";
import { type Group, groupOf } from "./lanes.ts";
import type { Size as BoxSize } from "../../base/ui/use-size.ts";

export type PartitionBand = Extract<Band, { kind: "partition" }>;

export interface Row {
  readonly node: NodeId;
  /** The place among all rows. The lanes of a collapsed group have the same. */
  readonly index: number;
  readonly group: Group | null;
  readonly zone: string | undefined;
  readonly isPinned: boolean;
  readonly isInSight: boolean;
  /** The scroll position at which the row is in the middle. */
  readonly scrollTo: number;
  readonly top: number;
  readonly bottom: number;
  /** Height of the lane itself. */
  readonly y: number;
  /** Height of the first belief stripe, and the distance between stripes. */
  readonly stripeTop: number;
  readonly stripeStep: number;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** Width of the part on the left with the names of the nodes. */
  readonly gutter: number;
  /** The part of the gutter with the zones, at its left edge. */
  readonly zones: number;
  /** The part of the gutter that is left of the names of groups. */
  readonly names: number;
  /** From the top: the axis, the lab's flags, the notes if there are any, and from `top` on the lanes. */
  readonly axisBottom: number;
  readonly flagsBottom: number;
  readonly top: number;
  /** The rows in sight. */
  readonly rows: readonly Row[];
  /** Also the rows that are scrolled out of sight, because arrows lead there. */
  readonly byNode: ReadonlyMap<string, Row>;
  /** Height of a row. */
  readonly lane: number;
  readonly scroll: number;
  readonly scrollMax: number;
  /** True when each observer has its own stripe under a lane. Otherwise one stripe shows the worst belief. */
  readonly hasAllStripes: boolean;
}

/** The partition that decides the order: the latest one that overlaps the range of time. */
export function partitionIn(bands: readonly Band[], from: TimeMs, to: TimeMs): PartitionBand | null {
  const isInside = (band: Band): band is PartitionBand =>
    band.kind === "partition" && band.from <= to && (band.to ?? Number.POSITIVE_INFINITY) >= from;
  return bands.findLast(isInside) ?? null;
}

export interface Size extends BoxSize {
  readonly scroll: number;
  /** Free height under the last lane. */
  readonly foot?: number;
  readonly hasNotes?: boolean;
  /** The name of a lane, where it is not the id of its node. */
  readonly nameOf?: (node: NodeId) => string;
  /** The zone of each node. */
  readonly zones?: ReadonlyMap<string, string>;
}

/** Most observers for which stripes are drawn. */
const stripesMax = 8;

export const scrollBarPx = 10;

export function shifted(row: Row, by: number): Row {
  const { top, bottom, y, stripeTop } = row;
  return { ...row, top: top + by, bottom: bottom + by, y: y + by, stripeTop: stripeTop + by };
}

function frameOf(nodes: readonly NodeId[], size: Size, { groups }: Lanes) {
  const { width, height, em, hasNotes = false, nameOf = (node) => node } = size;
  const axisBottom = Math.round(em * 1.75);
  const flagsBottom = axisBottom + Math.round(em * 1.65);
  const longest = Math.max(6, ...nodes.map((node) => lettersWide(nameOf(node))));
  const letters = Math.max(0, ...nodes.map((node) => size.zones?.get(node)?.length ?? 0));
  const zones = letters === 0 ? 0 : Math.round(em * (1.5 + Math.min(12, letters) * 0.56));
  const names = zones + Math.round(Math.min(em * 13, em * 3.2 + longest * em * 0.62));
  const gutter =
    names + Math.round(Math.min(12, Math.max(0, ...groups.map(({ name }) => name.length + 1))) * em * 0.52);
  return {
    width,
    height,
    axisBottom,
    flagsBottom,
    top: flagsBottom + (hasNotes ? Math.round(em * 1.7) : 0),
    zones,
    names,
    gutter,
  };
}

/** `nodes`: the lanes that are not hidden, from top to bottom. They scroll by whole rows, below the pinned ones. */
export function layoutLanes(
  nodes: readonly NodeId[],
  size: Size,
  lanes: Lanes = noAnnotations.lanes,
): Layout {
  const { height, em, foot = em * 0.4 } = size;
  const frame = frameOf(nodes, size, lanes);
  const seats: Pick<Row, "node" | "index" | "group" | "isPinned">[] = [];
  for (const node of nodes) {
    const [above, group, isPinned] = [seats.at(-1), groupOf(lanes, node), lanes.pinned.includes(node)];
    const isShared = group?.collapsed === true && above?.group === group && above.isPinned === isPinned;
    seats.push({ node, group, isPinned, index: (above?.index ?? -1) + Number(!isShared) });
  }
  const count = (seats.at(-1)?.index ?? 0) + 1;
  const stripeStep = Math.max(2, Math.round(em * 0.23));
  const free = height - frame.top - foot;
  const observers = nodes.length - 1;
  const hasAllStripes =
    count === nodes.length && observers <= stripesMax && (em * 2.4 + observers * stripeStep) * count <= free;
  const lane = Math.min(Math.max(lanes.fitted ? 3 : em * 1.2, free / count), em * 18);
  const fitting = Math.max(1, Math.floor(free / lane + 0.001));
  const pinned = (seats.findLast(({ isPinned }) => isPinned)?.index ?? -1) + 1;
  // If the pinned lanes left no room, the others could never be seen.
  const fixed = Math.min(pinned, fitting - 1);
  const scrollMax = Math.max(0, count - fitting) * lane;
  const scroll = Math.min(Math.max(0, size.scroll), scrollMax);
  const skipped = Math.round(scroll / lane);
  const above = hasAllStripes
    ? lane - observers * stripeStep - em * 0.35
    : Math.max(lane - stripeStep - em * 0.35, lane * 0.8);
  const all = seats.map((seat): Row => {
    const place = seat.index < fixed ? seat.index : seat.index - skipped;
    const isAbove = seat.index >= fixed && place < fixed;
    const top = frame.top + (isAbove && fixed > 0 ? fixed - 0.45 : place) * lane;
    return {
      ...seat,
      zone: seat.group?.collapsed === true ? undefined : size.zones?.get(seat.node),
      isInSight: !isAbove && top + lane * 0.8 < height,
      scrollTo: (seat.index - (fixed + fitting - 1) / 2) * lane,
      top,
      bottom: top + lane,
      y: Math.round(top + above * 0.52),
      stripeTop: top + above,
      stripeStep: Math.min(stripeStep, lane * 0.2),
    };
  });
  const byNode = new Map(all.map((row) => [row.node, row]));
  return {
    ...frame,
    rows: all.filter((row) => row.isInSight),
    byNode,
    lane,
    scroll,
    scrollMax,
    hasAllStripes,
  };
}

export function rowAt(layout: Layout, y: number): Row | null {
  return layout.rows.find((row) => y >= row.top && y < row.bottom) ?? null;
}

/**
 * The height at which the arrow of a message between two lanes is cut: the first border between the sides of the
 * partition.
 */
export function cutBetween(
  layout: Layout,
  groups: readonly (readonly NodeId[])[],
  from: NodeId,
  to: NodeId,
): number | null {
  const start = layout.rows.findIndex((row) => row.node === from);
  const end = layout.rows.findIndex((row) => row.node === to);
  if (start === -1 || end === -1 || start === end) return null;
  const step = Math.sign(end - start);
  for (let index = start; index !== end; index += step) {
    const [here, next] = [layout.rows[index]!, layout.rows[index + step]!];
    if (areApart(groups, from, next.node)) return step > 0 ? here.bottom : here.top;
  }
  return null;
}
