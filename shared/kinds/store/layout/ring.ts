/**
 * The layout of the hash ring, for the window, slides and exports: where tokens and keys are drawn. A turn is a share
 * of the full circle, clockwise from the top.
 */
import { warpFor } from "../../../pictures/drawing/spread.ts";
import { turnOf } from "../ring/arcs.ts";
import { distance, onCircle, type Point } from "../../../pictures/drawing/shapes.ts";

/** From a turn of the real ring to where it is drawn. */
export type Warp = (turn: number) => number;

/** The gaps between discs claim at most this share of the ring, so that a long arc still looks longer. */
const gapsShareMax = 0.9;

/** Moves the discs at these positions `pitch` pixels apart, as far as the ring has room. */
export function spreadOnRing(
  discs: readonly { readonly position: number }[],
  radius: number,
  pitch: number,
): Warp {
  const turns = discs.map(({ position }) => turnOf(position));
  return warpFor(turns, Math.min(pitch / (2 * Math.PI * radius), gapsShareMax / turns.length));
}

/**
 * The dots of keys, at turns that are warped and ascending. Each is in the outermost row in which it is `pitch` pixels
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
