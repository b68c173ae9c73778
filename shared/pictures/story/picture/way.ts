/** The way of an arrow across other lanes. One that ran through a mark would seem to end there and to begin again. */
import { type Point } from "../../drawing/shapes.ts";

/** A mark, with the room that an arrow must leave it. */
export interface Obstacle {
  readonly centre: Point;
  readonly radius: number;
}

/** An arrow that is flatter than this passes a lane in a short steep piece, so that it fits between two marks. */
const slopeMax = 0.5;

const distanceOf = ([x, y]: Point, [x1, y1]: Point, [x2, y2]: Point): number =>
  Math.abs((x - x1) * (y2 - y1) - (y - y1) * (x2 - x1)) / Math.hypot(x2 - x1, y2 - y1);

/** The corners of the way, with its start and its end. It is straight unless an obstacle is in it. */
export function wayOf(start: Point, end: Point, obstacles: readonly Obstacle[]): Point[] {
  const way = across(start, end, obstacles);
  const left = liftOf(start, way[1]!, obstacles);
  const offLane = ([, y]: Point) => obstacles.filter(({ centre }) => centre[1] !== y);
  if (left !== null) return [start, ...wayOf(left, end, offLane(start))];
  const last = liftOf(end, way.at(-2)!, obstacles);
  return last === null ? way : [...wayOf(start, last, offLane(end)), end];
}

/** A flat arrow would touch a neighbour of its own mark, so it leaves that lane steeply, up to this corner. */
function liftOf(own: Point, next: Point, obstacles: readonly Obstacle[]): Point | null {
  const [dx, dy] = [next[0] - own[0], next[1] - own[1]];
  const touched = obstacles.find(
    ({ centre, radius }) =>
      centre[1] === own[1] && (centre[0] - own[0]) * dx > 0 && distanceOf(centre, own, next) < radius * 0.8,
  );
  if (touched === undefined) return null;
  const reach = touched.radius * 1.5;
  return [own[0] + Math.sign(dx) * Math.min(reach * 0.7, Math.abs(dx) / 2), own[1] + Math.sign(dy) * reach];
}

/** The way past the marks of the lanes between its ends. */
function across(start: Point, end: Point, obstacles: readonly Obstacle[]): Point[] {
  const [dx, dy] = [end[0] - start[0], end[1] - start[1]];
  const between = obstacles.filter(({ centre: [, y] }) => (y - start[1]) * (y - end[1]) < 0);
  const crossingOf = (y: number) => start[0] + (dx * (y - start[1])) / dy;
  const hit = between.find(({ centre, radius }) => distanceOf(centre, start, end) < radius);
  if (hit === undefined) return [start, end];
  const y = hit.centre[1];
  const [lane, others] = [true, false].map((is) => between.filter(({ centre }) => (centre[1] === y) === is));
  const x = gapNear(crossingOf(y), lane!);
  const reach = Math.abs(dx / dy) > slopeMax ? hit.radius * Math.sign(dy) : 0;
  const lean = Math.abs(reach) * slopeMax;
  const rest = across([x + lean, y + reach], end, others!);
  return [...across(start, [x - lean, y - reach], others!), ...rest.slice(reach === 0 ? 1 : 0)];
}

/** The place on a lane that is nearest to `x` and clear of its marks. Between two close marks that is their middle. */
function gapNear(x: number, lane: readonly Obstacle[]): number {
  const edges = lane
    .map(({ centre: [middle], radius }) => [middle - radius * 1.2, middle + radius * 1.2] as const)
    .sort((a, b) => a[0] - b[0]);
  const places = [[-Infinity, -Infinity] as const, ...edges].map(([, left], index) => {
    const right = edges[index]?.[0] ?? Infinity;
    return left > right ? (left + right) / 2 : Math.max(left, Math.min(right, x));
  });
  return places.sort((a, b) => Math.abs(a - x) - Math.abs(b - x))[0]!;
}
