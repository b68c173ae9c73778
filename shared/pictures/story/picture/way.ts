/** The way of an arrow across other lanes. One that ran through a mark would seem to end there and to begin again. */
import { between as pointBetween, distanceToLine, type Point } from "../../drawing/shapes.ts";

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

/** How far an arc leaves the straight line, the least first. Below 1, it never runs back in time. */
const bows = [0.15, 0.3, 0.45, 0.6, 0.75].flatMap((bow) => [-bow, bow]);
const arcPieces = 12;
/** In radii of an obstacle: the distance at which an arrow stays straight, the one that an arc seeks, and that of a close neighbour. */
const clearance = { straight: 1.4, arc: 2.2, neighbour: 6 };

function arcOf(start: Point, end: Point, bow: number): Point[] {
  const corners = Array.from({ length: arcPieces - 2 }, (_, index): Point => {
    // The last piece is longer, because it has the arrowhead.
    const share = (index + 1) / arcPieces;
    return [
      pointBetween(start, end, share + bow * share * (1 - share))[0],
      pointBetween(start, end, share)[1],
    ];
  });
  return [start, ...corners, end];
}

/**
 * Passes the marks in one wide arc, if there is room. A corner beside a mark would look as if that node passed the
 * message on. `fan`: the ends of the other arrows from the same start, on which the arc must not lie.
 */
export function wideWayOf(
  start: Point,
  end: Point,
  obstacles: readonly Obstacle[],
  fan: readonly Point[],
): Point[] {
  // No arc gets away from a close neighbour of its own ends.
  const passed = obstacles.filter(({ centre: [x, y], radius }) =>
    [start, end].every((own) => own[1] !== y || Math.abs(own[0] - x) > radius * clearance.neighbour),
  );
  const roomOf = (way: readonly Point[], others: readonly Obstacle[]) =>
    Math.min(clearance.arc, ...others.map(({ centre, radius }) => distanceToLine(centre, way) / radius));
  const room = roomOf([start, end], passed);
  if (room >= clearance.straight) return wayOf(start, end, obstacles);
  const avoided = [
    ...obstacles.filter(({ centre }) => [start, end].every((own) => own.join() !== centre.join())),
    ...fan.map((other) => ({ centre: pointBetween(start, other, 0.6), radius: passed[0]!.radius * 0.7 })),
  ];
  const [best] = bows
    .map((bow) => arcOf(start, end, bow))
    .map((way) => ({ way, room: roomOf(way, avoided) }))
    .sort((a, b) => b.room - a.room);
  return best!.room > Math.max(1, room) ? best!.way : wayOf(start, end, obstacles);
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
