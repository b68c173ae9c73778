/**
 * Shapes: what every picture is made of, in pixels, so that the window, a canvas and an exported file all show the
 * same. Colours are names of the window's tokens, such as "value-1-soft".
 */

export type Point = readonly [x: number, y: number];

export type Segment = readonly [Point, Point];

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** What a click on a shape selects. */
export type Target =
  | { readonly kind: "event"; readonly id: number }
  | { readonly kind: "node"; readonly node: string }
  | { readonly kind: "key"; readonly key: string }
  | { readonly kind: "waiting"; readonly id: string }
  | { readonly kind: "note"; readonly id: string };

export interface Look {
  readonly fill?: string;
  readonly stroke?: string;
  readonly width?: number;
  readonly dash?: readonly number[];
  /** True if lines and dashes end flat in a file. Otherwise their ends are round. */
  readonly isBlunt?: boolean;
  readonly opacity?: number;
  readonly target?: Target;
}

export interface Font {
  readonly size: number;
  readonly weight: number;
  readonly isMono?: boolean;
}

export type Shape = Look &
  (
    | { readonly kind: "box"; readonly box: Box; readonly radius?: number }
    | { readonly kind: "circle"; readonly centre: Point; readonly radius: number }
    | { readonly kind: "path"; readonly points: readonly Point[]; readonly isClosed?: boolean }
    /** `at` is the middle of the text's left edge. `halo` is a colour around the letters, which lines do not cross. */
    | {
        readonly kind: "text";
        readonly at: Point;
        readonly text: string;
        readonly font: Font;
        readonly halo?: string;
        /** Its width on the screen. In a file, whose font may be wider, it gets no more. */
        readonly room?: number;
      }
  );

export type Path = Extract<Shape, { kind: "path" }>;

/** The width of a text in pixels. */
export type Measure = (text: string, font: Font) => number;

/** The baseline of a text. */
export const baselineOf = ({ at, font }: { readonly at: Point; readonly font: Font }): number =>
  at[1] + font.size * 0.35;

/** The width of the line around letters that makes their halo. */
export const haloOf = ({ size }: Font): number => size * 0.22;

export const around = ([x, y]: Point, radius: number): Box => ({
  left: x - radius,
  top: y - radius,
  right: x + radius,
  bottom: y + radius,
});

export const grown = ({ left, top, right, bottom }: Box, by: number): Box => ({
  left: left - by,
  top: top - by,
  right: right + by,
  bottom: bottom + by,
});

export const middleOf = ({ left, top, right, bottom }: Box): Point => [
  (left + right) / 2,
  (top + bottom) / 2,
];

export const targetOf = (id: number): Target => ({ kind: "event", id });

export const overlaps = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

export const contains = (outer: Box, { left, top, right, bottom }: Box): boolean =>
  left >= outer.left && right <= outer.right && top >= outer.top && bottom <= outer.bottom;

/** Whether a line passes through a box (Liang and Barsky's clipping). */
export function crosses(line: Segment, { left, top, right, bottom }: Box): boolean {
  // Each place of each label is tried against all lines, and most of them are far to one side.
  if (Math.max(line[0][0], line[1][0]) < left || Math.min(line[0][0], line[1][0]) > right) return false;
  const [[x1, y1], [x2, y2]] = line;
  let [enter, leave] = [0, 1];
  const clip = (start: number, way: number, low: number, high: number): boolean => {
    if (way === 0) return start >= low && start <= high;
    const [a, b] = [(low - start) / way, (high - start) / way];
    [enter, leave] = [Math.max(enter, Math.min(a, b)), Math.min(leave, Math.max(a, b))];
    return enter <= leave;
  };
  return clip(x1, x2 - x1, left, right) && clip(y1, y2 - y1, top, bottom);
}

export const between = (a: Point, b: Point, share: number): Point => [
  a[0] + (b[0] - a[0]) * share,
  a[1] + (b[1] - a[1]) * share,
];

export const clamp = (value: number, low: number, high: number): number =>
  Math.max(low, Math.min(high, value));

export const distance = (a: Point, b: Point): number => Math.hypot(b[0] - a[0], b[1] - a[1]);

export const distanceToBox = ({ left, top, right, bottom }: Box, [x, y]: Point): number =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));

/** The point that is `length` pixels from `a`, in the direction of `b`. */
export const towards = (a: Point, b: Point, length: number): Point =>
  between(a, b, length / (distance(a, b) || 1));

/** The point on a circle at a share of a full turn, clockwise from the top. */
export const onCircle = ([x, y]: Point, radius: number, turn: number): Point => [
  x + radius * Math.sin(turn * 2 * Math.PI),
  y - radius * Math.cos(turn * 2 * Math.PI),
];

export const segmentsOf = (points: readonly Point[]): Segment[] =>
  points.slice(1).map((end, index) => [points[index]!, end]);

export function distanceToSegment([x, y]: Point, [x1, y1]: Point, [x2, y2]: Point): number {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const share = clamp(((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1), 0, 1);
  return Math.hypot(x1 + share * dx - x, y1 + share * dy - y);
}

/** The distance of a point from the line through these points. */
export const distanceToLine = (point: Point, points: readonly Point[]): number =>
  Math.min(...segmentsOf(points).map(([from, to]) => distanceToSegment(point, from, to)));

export const horizontalLine = (left: number, right: number, y: number, look: Look): Shape => ({
  kind: "path",
  points: [left, right].map((x) => [x, y]),
  ...look,
});

export const verticalLine = (x: number, top: number, bottom: number, look: Look): Shape => ({
  kind: "path",
  points: [top, bottom].map((y) => [x, y]),
  ...look,
});

/** Half of an arrowhead's width, as a share of its length. */
const arrowheadSpread = 0.45;

/** The head of an arrow that comes from the direction of `from`. */
export function arrowhead(from: Point, tip: Point, length: number, look: Look = {}): Path {
  const neck = towards(tip, from, length);
  const dx = (tip[1] - neck[1]) * arrowheadSpread;
  const dy = (neck[0] - tip[0]) * arrowheadSpread;
  const points: Point[] = [tip, [neck[0] + dx, neck[1] + dy], [neck[0] - dx, neck[1] - dy]];
  return { kind: "path", points, isClosed: true, ...look };
}

export function cross([x, y]: Point, radius: number, look: Look = {}): Path[] {
  return [radius, -radius].map((rise) => ({
    kind: "path",
    points: [
      [x - radius, y - rise],
      [x + radius, y + rise],
    ],
    ...look,
  }));
}

export function zigzag(left: number, right: number, y: number, tooth: number): Point[] {
  const count = Math.max(2, Math.round((right - left) / tooth));
  return Array.from({ length: count + 1 }, (_, index) => [
    left + ((right - left) * index) / count,
    y + (index % 2 === 0 ? tooth : -tooth) * 0.3,
  ]);
}

export function moved(shape: Shape, [dx, dy]: Point): Shape {
  const move = ([x, y]: Point): Point => [x + dx, y + dy];
  if (shape.kind === "circle") return { ...shape, centre: move(shape.centre) };
  if (shape.kind === "path") return { ...shape, points: shape.points.map(move) };
  if (shape.kind === "text") return { ...shape, at: move(shape.at) };
  const { left, top, right, bottom } = shape.box;
  return { ...shape, box: { left: left + dx, top: top + dy, right: right + dx, bottom: bottom + dy } };
}

/** Enlarges a shape from the point 0, 0, with its lines and letters. */
export function scaled(shape: Shape, factor: number): Shape {
  const times = (length: number) => length * factor;
  const scale = ([x, y]: Point): Point => [times(x), times(y)];
  const look = { width: times(shape.width ?? 1), ...(shape.dash && { dash: shape.dash.map(times) }) };
  if (shape.kind === "circle")
    return { ...shape, ...look, centre: scale(shape.centre), radius: times(shape.radius) };
  if (shape.kind === "path") return { ...shape, ...look, points: shape.points.map(scale) };
  if (shape.kind === "text")
    return { ...shape, at: scale(shape.at), font: { ...shape.font, size: times(shape.font.size) } };
  const { left, top, right, bottom } = shape.box;
  const box = { left: times(left), top: times(top), right: times(right), bottom: times(bottom) };
  return { ...shape, ...look, box, radius: times(shape.radius ?? 0) };
}
