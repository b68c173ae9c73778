/** Where the nodes of the cluster picture stand: each side of a partition in a cell of its own, on an ellipse. */
import type { Size } from "../base/ui/use-size.ts";
import { distance, type Point, type Segment } from "./geometry.ts";
import type { Box } from "./labels.ts";

interface NodePosition extends Point {
  /** The direction away from the other nodes of its side. */
  readonly outward: Point;
  readonly side: number;
  /** The point towards which its links bend: without zones, the middle of its side. */
  readonly middle: Point;
}

/** The nodes of one zone on one side of a partition. */
export interface ZoneBox extends Box {
  readonly zone: string;
  readonly nodes: readonly string[];
  readonly side: number;
}

export interface ZoneLink extends Segment {
  readonly isCut: boolean;
}

export interface MapLayout {
  /** In the order of the nodes. */
  readonly places: ReadonlyMap<string, NodePosition>;
  /** Radius of a node's disc. */
  readonly radius: number;
  /** The size of type, which grows with the picture. */
  readonly em: number;
  /** The lines between the sides. */
  readonly borders: readonly Segment[];
  readonly zones?: { readonly boxes: readonly ZoneBox[]; readonly links: readonly ZoneLink[] };
}

/** Radii in em. The largest one at which the discs stay apart is taken. */
export const radii = [1.6, 1.4, 1.2, 1.05, 0.92, 0.8, 0.7, 0.6, 0.5, 0.4];
/** Discs below this radius use the whole cell, and their labels stand inside the ellipse. */
const roomyRadiusMin = 1.05;
const sidesInRowMax = 4;

export function emOf(size: Size): number {
  const fitting = Math.min(size.width / 28, size.height / 20);
  return Math.min(Math.max(fitting, Math.min(size.em * 0.85, 13)), size.em * 1.7);
}

/**
 * `rows` is the number of lines of values beside a node. Nothing else about the nodes is asked, so they move only when
 * the sides change.
 */
export function layoutMap(
  nodes: readonly string[],
  sides: readonly (readonly string[])[],
  size: Size,
  rows = 1,
): MapLayout {
  const em = emOf(size);
  const { cells, borders } = cellsOf(sides, size, em);
  const layoutWith = (ems: number) => {
    const radius = ems * em;
    const room =
      ems >= roomyRadiusMin ? { x: rows > 1 ? 3.5 : 1.3, y: 1.7 + 1.55 * rows } : { x: 0.7, y: 0.35 };
    const margin = { x: radius + room.x * em, y: radius + room.y * em };
    const found = new Map(
      sides.flatMap((group, side) =>
        placesIn(cells[side]!, group.length, margin, em, rows).map((place, i) => [
          group[i]!,
          { ...place, side, middle: cells[side]! },
        ]),
      ),
    );
    return { places: new Map(nodes.map((node) => [node, found.get(node)!])), radius, em, borders };
  };
  for (const ems of radii.slice(0, -1)) {
    const layout = layoutWith(ems);
    const gap = (ems > roomyRadiusMin ? 1.2 : 0.2) * em;
    const fitsCells = cells.every(({ width, height }) => Math.min(width, height) >= 2 * layout.radius + em);
    if (fitsCells && nearest([...layout.places.values()]) >= 2 * layout.radius + gap) return layout;
  }
  return layoutWith(radii.at(-1)!);
}

const nearest = (places: readonly Point[]) =>
  Math.min(...places.flatMap((a, i) => places.slice(i + 1).map((b) => distance(a, b))));

/** A side with more nodes gets a wider cell. Many sides stand in several rows. */
function cellsOf(sides: readonly (readonly string[])[], { width, height }: Size, em: number) {
  const wanted = sides.length <= sidesInRowMax ? 1 : Math.round(Math.sqrt((sides.length * height) / width));
  const perRow = Math.ceil(sides.length / Math.max(1, wanted));
  const rowHeight = height / Math.ceil(sides.length / perRow);
  const cells: Box[] = [];
  const borders: Segment[] = [];
  for (let first = 0; first < sides.length; first += perRow) {
    const weights = sides.slice(first, first + perRow).map(({ length }) => Math.sqrt(length) + 0.4);
    const whole = weights.reduce((sum, weight) => sum + weight, 0);
    const top = (first / perRow) * rowHeight;
    if (first > 0) borders.push({ from: { x: em, y: top }, to: { x: width - em, y: top } });
    let left = 0;
    for (const weight of weights) {
      const cellWidth = (weight / whole) * width;
      if (left > 0)
        borders.push({ from: { x: left, y: top + em / 2 }, to: { x: left, y: top + rowHeight - em / 2 } });
      cells.push({ x: left + cellWidth / 2, y: top + rowHeight / 2, width: cellWidth, height: rowHeight });
      left += cellWidth;
    }
  }
  return { cells, borders };
}

/** Clockwise from the top. No node is between two others, so a straight stroke always makes two sides. */
function placesIn(
  cell: Box,
  count: number,
  margin: Point,
  em: number,
  rows: number,
): Omit<NodePosition, "side" | "middle">[] {
  const half = { x: Math.max(0, cell.width / 2 - margin.x), y: Math.max(0, cell.height / 2 - margin.y) };
  if (count === 1) return [{ x: cell.x, y: cell.y, outward: { x: 0, y: 1 } }];
  if (count === 2 && half.x > half.y * 1.3) {
    const apart = Math.min(half.x, cell.width / 5);
    return [-apart, apart].map((x) => ({ x: cell.x + x, y: cell.y, outward: { x: 0, y: 1 } }));
  }
  // Labels that name their keys are wide.
  const stretchMax = count > 6 ? 3 : rows > 1 ? 1.9 : 1.35;
  const axes = {
    x: Math.min(half.x, half.y * stretchMax),
    y: Math.min(half.y, Math.max(half.x * stretchMax, em * 2.2 * count)),
  };
  const points = evenlyOnEllipse(count, axes);
  // An odd number of nodes has none at the bottom.
  const lowest = Math.max(...points.map(({ y }) => y));
  const stretch = (2 * axes.y) / (axes.y + lowest || 1);
  return points.map(({ x, y }) => ({
    x: cell.x + x,
    y: cell.y - axes.y + (y + axes.y) * stretch,
    outward: count > 6 ? { x: x / (axes.x || 1), y: y / (axes.y || 1) } : { x: x / 1e4, y: y < -1 ? -1 : 1 },
  }));
}

/** Equal angles would crowd the nodes at the ends of the long axis, so the distances along the line are equal. */
function evenlyOnEllipse(count: number, axes: Point): Point[] {
  const steps = 720;
  const line = Array.from({ length: steps + 1 }, (_, step) => {
    const angle = (step / steps) * 2 * Math.PI;
    return { x: axes.x * Math.sin(angle), y: -axes.y * Math.cos(angle) };
  });
  const walked = [0];
  for (let step = 1; step <= steps; step++)
    walked.push(walked.at(-1)! + distance(line[step - 1]!, line[step]!));
  return Array.from({ length: count }, (_, index) => {
    const wanted = (index / count) * walked.at(-1)! - 1e-6;
    return line[walked.findIndex((length) => length >= wanted)]!;
  });
}
