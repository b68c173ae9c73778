/** The stretches of two runs that show one row in its surroundings. They share one scale, so that a wait looks like one. */
import type { TimeMs } from "../../ids.ts";
import { type Both, type Row, type Side } from "./comparison.ts";

/** Rows before and after that are shown too, as far as they belong to the same step. */
const reach = 20;
const shortest: TimeMs = 2;

/** Null when a run has no event up to there. */
export function frameAround(
  rows: readonly Row[],
  row: Row,
): Both<readonly [from: TimeMs, to: TimeMs]> | null {
  const place = rows.indexOf(row);
  const near = rows.slice(Math.max(0, place - reach), place + reach).filter(({ step }) => step === row.step);
  const spanOf = (side: Side) => {
    const times = near.flatMap((each) => each[side]?.at ?? []);
    const known =
      times.length > 0
        ? times
        : rows
            .slice(0, place)
            .flatMap((each) => each[side]?.at ?? [])
            .slice(-1);
    return { from: Math.min(...known), length: Math.max(...known) - Math.min(...known) };
  };
  const [left, right] = [spanOf("left"), spanOf("right")];
  if (left.length < 0 || right.length < 0) return null;
  // The words of the last event stand to its right.
  const length = Math.max(left.length, right.length, shortest) * 1.2;
  return { left: [left.from, left.from + length], right: [right.from, right.from + length] };
}
