/**
 * The shape of one side of a light cone, for the story and for the finer levels of the timeline.
 *
 * Guarantee: its areas cover a lane exactly between the far edge and the lane's own end of the cone. So a lane that the
 * cone does not reach stays blank, and splits the cone into several areas.
 */
import { clamp, type Point } from "./shapes.ts";

export const coneSides = ["past", "future"] as const;
export type ConeSide = (typeof coneSides)[number];

/** In the window. A thinner tint would take another hue on that of a partition. */
export const coneOpacity = 0.75;

/** In pixels. */
export interface ConeLane {
  readonly y: number;
  /** Half the height of what lies on the lane. The edge of the cone is upright there. */
  readonly half: number;
  /** Where an area ends if it does not go on to the next lane. */
  readonly top: number;
  readonly bottom: number;
  /** The last place of the past, or the first of the future. Null when the cone does not reach the lane. */
  readonly x: number | null;
}

type ReachedLane = ConeLane & { readonly x: number };

export interface ConeArea {
  /** From top to bottom. The first and the last point lie on the far edge. */
  readonly points: readonly Point[];
  readonly lanes: readonly ReachedLane[];
}

/** `lanes`: from top to bottom. `far`: the edge of the picture on this side. `bevel`: the width of a cut corner. */
export function coneAreas(lanes: readonly ConeLane[], far: number, bevel: number): ConeArea[] {
  const runs: ReachedLane[][] = [[]];
  for (const lane of lanes)
    if (lane.x === null) runs.push([]);
    else runs.at(-1)!.push({ ...lane, x: lane.x });
  const cornerOf = ({ x }: ReachedLane) => x + clamp(far - x, -bevel, bevel);
  return runs
    .filter((run) => run.length > 0)
    .map((run) => {
      const [first, last] = [run[0]!, run.at(-1)!];
      const edge = run.flatMap(({ x, y, half }) =>
        (half === 0 ? [y] : [y - half, y + half]).map((height): Point => [x, height]),
      );
      const points: Point[] = [
        [far, first.top],
        [cornerOf(first), first.top],
        ...edge,
        [cornerOf(last), last.bottom],
        [far, last.bottom],
      ];
      return { points, lanes: run };
    });
}

/** The width of an area at a height. */
function widthAt({ points }: ConeArea, height: number): number {
  const y = clamp(height, points[0]![1], points.at(-1)![1]);
  const index = Math.max(
    2,
    points.findIndex((point) => point[1] >= y),
  );
  const [[x1, y1], [x2, y2]] = [points[index - 1]!, points[index]!];
  return Math.abs((y1 === y2 ? x1 : x1 + ((x2 - x1) * (y - y1)) / (y2 - y1)) - points[0]![0]);
}

/** So many places are tried at each height. */
const stepsMax = 12;

/** The top left corners at which a name of this size stands in the cone and beside its lanes, from the far edge inwards. */
export function conePlaces(
  areas: readonly ConeArea[],
  side: ConeSide,
  width: number,
  height: number,
): Point[] {
  const gap = height * 0.3;
  const lines = areas.flatMap((area) =>
    area.lanes
      .flatMap(({ y, half, top, bottom }) => [
        Math.min(top + height * 0.6, y - half - height * 0.55),
        Math.max(bottom - height * 0.6, y + half + height * 0.55),
      ])
      .map((y) => ({
        y,
        far: area.points[0]![0],
        spare: Math.min(widthAt(area, y - gap), widthAt(area, y + gap)) - width - gap,
      })),
  );
  return Array.from({ length: stepsMax }, (_, step) =>
    lines.flatMap(({ y, far, spare }): Point[] => {
      const inset = gap + step * Math.max(height * 1.5, spare / stepsMax);
      if (inset > spare + gap) return [];
      return [[side === "past" ? far + inset : far - inset - width, y - height / 2]];
    }),
  ).flat();
}
