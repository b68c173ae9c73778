/** The places for the label of an arrow between the lanes. On a lane or its band, words would seem to be about that node. */
import { type Point, segmentsOf } from "../../drawing/shapes.ts";
import type { Places } from "./labels.ts";
import type { Sheet } from "./sheet.ts";

/** Beside the way, or else on it, in each gap between two lanes that it crosses. */
export function betweenLanes({ em, half, rows: { rows, pitch } }: Sheet, way: readonly Point[]): Places {
  const start = way[0]!;
  const end = way.at(-1)!;
  const xAt = (y: number): number => {
    const segment = segmentsOf(way).find(([a, b]) => (a[1] - y) * (b[1] - y) <= 0 && a[1] !== b[1]);
    if (segment === undefined) return Math.abs(y - start[1]) < Math.abs(y - end[1]) ? start[0] : end[0];
    const [[x1, y1], [x2, y2]] = segment;
    return x1 + ((x2 - x1) * (y - y1)) / (y2 - y1);
  };
  const gaps = rows.map(({ y }) => y + pitch / 2).filter((y) => (y - start[1]) * (y - end[1]) < 0);
  return (width, height) => {
    if (height > pitch - half) return [];
    const play = Math.max(em * 0.2, (pitch - height) / 2 - half * 0.7);
    const tops = [0, 0.5, -0.5, 1, -1].flatMap((share) => gaps.map((y) => y + share * play - height / 2));
    const astride = (top: number, share: number): Point => [xAt(top + height / 2) - width * share, top];
    const best = tops.flatMap((top): Point[] => [
      [Math.max(xAt(top), xAt(top + height)) + em * 0.25, top],
      [Math.min(xAt(top), xAt(top + height)) - em * 0.25 - width, top],
      // Enough of the arrow must stay in sight.
      ...(pitch > height * 2.6 ? [astride(top, 0.5)] : []),
    ]);
    return [...best, ...[0.5, 0.3, 0.7, 0.1, 0.9].flatMap((share) => tops.map((top) => astride(top, share)))];
  };
}
