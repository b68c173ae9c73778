/**
 * Moves the columns of a strip a little, so that arrows pass the marks of other lanes without a bend.
 *
 * Guarantees: the columns keep their order and most of their distances, and the first and the last one stay.
 */
import type { Mark } from "../../story/types.ts";
import { lowerBound } from "../../../trace/event-log.ts";
import { em } from "./sizes.ts";
import type { Strip } from "./strip.ts";

/** From the middle of a mark to an arrow that passes it, in pixels. */
const clearance = em * 1.1;
const moves = [0.5, 1, 1.5, 2.2, 3, 4].flatMap((ems) => [-ems * em, ems * em]);
/** Two columns keep this share of their distance. */
const keptShare = 0.6;

/** The indexes of the columns of an arrow's ends and of a mark between them, and the heights of the three. */
interface Passing {
  readonly columns: readonly [from: number, mark: number, to: number];
  readonly heights: readonly [from: number, mark: number, to: number];
}

/** Both `px` and the result turn a place on the axis into pixels. `yOf` is undefined for a hidden lane. */
export function nudged(
  strip: Strip,
  px: (x: number) => number,
  yOf: (mark: Mark) => number | undefined,
): (x: number) => number {
  const { columns } = strip;
  const passings = passingsOf(strip, yOf);
  const plain = columns.map(({ x }) => px(x));
  const places = [...plain];
  const keepsDistance = (index: number) =>
    places[index + 1]! - places[index]! >= (plain[index + 1]! - plain[index]!) * keptShare;
  for (let round = 0; round < 2; round++)
    for (let index = 1; index < columns.length - 1; index++) {
      const own = passings.filter((passing) => passing.columns.includes(index));
      const costAt = (place: number) => {
        places[index] = place;
        if (!keepsDistance(index - 1) || !keepsDistance(index)) return Infinity;
        const lack = own.reduce((sum, passing) => sum + lackOf(passing, places), 0);
        return lack + Math.abs(place - plain[index]!) / 50;
      };
      const tried = [0, ...moves].map((move) => plain[index]! + move).concat(places[index]!);
      const costs = tried.map(costAt);
      places[index] = tried[costs.indexOf(Math.min(...costs))]!;
    }
  return (x) => {
    const next = lowerBound(columns, (column) => column.x <= x);
    if (next === 0 || next === columns.length) return px(x);
    const share = (x - columns[next - 1]!.x) / (columns[next]!.x - columns[next - 1]!.x);
    return places[next - 1]! + share * (places[next]! - places[next - 1]!);
  };
}

function passingsOf({ story, columns }: Strip, yOf: (mark: Mark) => number | undefined): Passing[] {
  const indexOf = ({ x }: Mark) => lowerBound(columns, (column) => column.x < x);
  return story.arrows.flatMap(({ from, to }) =>
    story.marks.flatMap((mark): Passing[] => {
      const [start = NaN, y = NaN, end = NaN] = [from, mark, to].map(yOf);
      const isBetween = (y - start) * (y - end) < 0 && from.x < mark.x && mark.x < to.x;
      return isBetween
        ? [{ columns: [indexOf(from), indexOf(mark), indexOf(to)], heights: [start, y, end] }]
        : [];
    }),
  );
}

/** The pixels by which the arrow is too near to the mark. */
function lackOf({ columns: [from, mark, to], heights }: Passing, places: readonly number[]): number {
  const [dx, dy] = [places[to]! - places[from]!, heights[2] - heights[0]];
  const area = (places[mark]! - places[from]!) * dy - (heights[1] - heights[0]) * dx;
  return Math.max(0, clearance - Math.abs(area) / Math.hypot(dx, dy));
}
