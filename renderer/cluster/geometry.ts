/** Plane geometry of the cluster map. Pixels, y downwards. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Segment {
  readonly from: Point;
  readonly to: Point;
}

export const distance = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y);

/** The point at the share `t` of the way from a to b. */
export const between = ({ from, to }: Segment, t: number): Point => ({
  x: from.x + (to.x - from.x) * t,
  y: from.y + (to.y - from.y) * t,
});

/** Positive when c is on one side of the line a→b, negative on the other side, and 0 on the line. */
const sideOf = (a: Point, b: Point, c: Point): number =>
  (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

const within = (a: Point, b: Point, c: Point): boolean =>
  Math.min(a.x, b.x) <= c.x &&
  c.x <= Math.max(a.x, b.x) &&
  Math.min(a.y, b.y) <= c.y &&
  c.y <= Math.max(a.y, b.y);

/** True when the two segments have a common point, even if they only touch. */
export function segmentsCross(a: Segment, b: Segment): boolean {
  const b1 = sideOf(a.from, a.to, b.from);
  const b2 = sideOf(a.from, a.to, b.to);
  const a1 = sideOf(b.from, b.to, a.from);
  const a2 = sideOf(b.from, b.to, a.to);
  if (Math.sign(b1) * Math.sign(b2) < 0 && Math.sign(a1) * Math.sign(a2) < 0) return true;
  return (
    (b1 === 0 && within(a.from, a.to, b.from)) ||
    (b2 === 0 && within(a.from, a.to, b.to)) ||
    (a1 === 0 && within(b.from, b.to, a.from)) ||
    (a2 === 0 && within(b.from, b.to, a.to))
  );
}

/** True when the stroke crosses the segment anywhere. A stroke is a line through many points. */
export function strokeCrosses(stroke: readonly Point[], segment: Segment): boolean {
  for (let i = 1; i < stroke.length; i++) {
    if (segmentsCross({ from: stroke[i - 1]!, to: stroke[i]! }, segment)) return true;
  }
  return false;
}

/** The segment without its first and last `gap` pixels, so that links end at the edge of a node. */
export function trimmed(segment: Segment, gap: number): Segment {
  const length = distance(segment.from, segment.to);
  if (length <= 2 * gap) return segment;
  return { from: between(segment, gap / length), to: between(segment, 1 - gap / length) };
}

/** The segment moved `offset` pixels to the right of its direction, so that the two directions of a link are apart. */
export function shifted({ from, to }: Segment, offset: number): Segment {
  const length = distance({ x: 0, y: 0 }, { x: to.x - from.x, y: to.y - from.y }) || 1;
  const dx = (-(to.y - from.y) / length) * offset;
  const dy = ((to.x - from.x) / length) * offset;
  return { from: { x: from.x + dx, y: from.y + dy }, to: { x: to.x + dx, y: to.y + dy } };
}

export const pathOf = ({ from, to }: Segment): string => `M${from.x},${from.y}L${to.x},${to.y}`;

/** SVG path of a torn line along the segment, whose teeth reach `depth` to either side. */
export function zigzag(segment: Segment, depth: number): string {
  const teeth = Math.max(2, Math.round(distance(segment.from, segment.to) / (depth * 2.4)));
  const corners = Array.from({ length: teeth + 1 }, (_, index) =>
    between(shifted(segment, index % 2 === 0 ? depth : -depth), index / teeth),
  );
  return `M${corners.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join("L")}`;
}

/** Whether a point lies inside a convex polygon, whose corners are given clockwise. */
export const isInside = (point: Point, corners: readonly Point[]): boolean =>
  corners.length > 2 &&
  corners.every((corner, index) => sideOf(corner, corners[(index + 1) % corners.length]!, point) > 0);
