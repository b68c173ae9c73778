/**
 * The layout of the hash ring, for the window, slides and exports: where tokens and keys are drawn. A turn is a share
 * of the full circle, clockwise from the top.
 */
import { spreadAround } from "../../../pictures/drawing/spread.ts";
import { type KeyStage, type Progress, stageOf } from "../trace/ring/progress.ts";
import { distance, onCircle, type Point } from "../../../pictures/drawing/shapes.ts";
import { sampleOf } from "./key-sample.ts";

/** In radii of a disc: the least distance between two discs, and that between the ring and a disc outside it. */
const [discPitch, discLift] = [2.2, 2.1];

/**
 * The turns of the tokens' discs on a circle of this radius. Arcs are always to scale. So if discs would cover each
 * other, they move apart, and the ring becomes smaller, to leave room for a line from each disc to its token.
 */
export function placeDiscs(
  turns: readonly number[],
  radius: number,
  discRadius: number,
): { readonly turns: readonly number[]; readonly ringRadius: number } {
  const gap = Math.asin(Math.min(1, (discRadius * discPitch) / (2 * radius))) / Math.PI;
  const haveRoom = turns.every((turn, index) => (turns[index + 1] ?? turns[0]! + 1) - turn >= gap);
  if (haveRoom) return { turns, ringRadius: radius };
  return {
    turns: spreadAround(turns, Math.min(gap, 1 / turns.length)),
    ringRadius: Math.max(radius / 2, radius - discRadius * discLift),
  };
}

export interface RingDot {
  readonly position: number;
  /** Null for a key that stays. */
  readonly move: { readonly receiver: string; readonly stage: KeyStage } | null;
}

/** The dots that are drawn, clockwise. Each stage has the same share of them as of all keys. */
export const sampleDots = (dots: readonly RingDot[]): RingDot[] => sampleOf(dots, ({ move }) => move?.stage);

/** The keys of a join or leave. A key that its new owner still had does not move, as in the count of arrivals. */
export function dotsOfProgress({ moving, staying }: Progress): RingDot[] {
  return sampleDots([
    ...moving.map((key) => ({
      position: key.position,
      move: key.arrival.wasThere ? null : { receiver: key.arrival.node, stage: stageOf(key) },
    })),
    ...staying.map((position) => ({ position, move: null })),
  ]);
}

/**
 * The dots of keys, at ascending turns. Each is in the outermost row in which it is `pitch` pixels
 * from the dot before it, or else in the row that has the most room.
 */
export function placeKeys(
  turns: readonly number[],
  centre: Point,
  radius: number,
  pitch: number,
  rows = 3,
): Point[] {
  const lasts: Point[] = [];
  return turns.map((turn) => {
    const places = Array.from({ length: rows }, (_, row) => onCircle(centre, radius - row * pitch, turn));
    const rooms = places.map((place, row) =>
      lasts[row] === undefined ? pitch : Math.min(pitch, distance(place, lasts[row])),
    );
    const row = rooms.indexOf(Math.max(...rooms));
    lasts[row] = places[row]!;
    return places[row]!;
  });
}
