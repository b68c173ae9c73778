/**
 * The axis of a story keeps the order of time, not its scale. A write takes a millisecond and the pause before the next
 * one a minute, so on an even axis one of them could not be seen. Here each step gets the room that it needs, and a
 * pause adds only a little. All lanes share the axis: what stands further right happened later.
 */
import type { TimeMs } from "../../ids.ts";
import { lowerBound, timeOrder } from "../../trace/event-log.ts";
import type { Column } from "./types.ts";

/** Least distances. A mark is about half a unit wide. */
const gaps = {
  any: 0.45,
  lane: 1,
  aside: 0.9,
  message: 1.5,
  opening: 1.4,
  labels: 3,
  letter: 0.17,
  pause: 0.6,
};
/** A longer wait gets more room, so that it is seen as one. */
export const pauseMs = 1_500;

/** What a new column must keep its distance from. */
export interface Neighbours {
  /** It stands at this place or further right. */
  readonly least?: number | undefined;
  /** The place of the mark before it in its lane. */
  readonly lane?: number | undefined;
  /** The place of the mark that sent its message. */
  readonly sender?: number | undefined;
  /** The place of the last label in its lane if it has a label too, and the mean length of the two. */
  readonly label?: { readonly x: number; readonly letters: number } | undefined;
  /** Places that it must not stand close to. */
  readonly avoided?: readonly number[] | undefined;
  /** Whether something new begins here, such as a request or a fault. */
  readonly isOpening: boolean;
}

export class Axis {
  readonly columns: Column[] = [];
  #least = 0;

  /** Adds a column to the right of all others, and returns its place. */
  add(
    { at, id }: Pick<Column, "at" | "id">,
    { least: given = 0, lane, sender, label, avoided = [], isOpening }: Neighbours,
  ): number {
    const last = this.columns.at(-1);
    const pause = last !== undefined && at - last.at > pauseMs ? gaps.pause : 0;
    const least = Math.max(
      given,
      this.#least + (isOpening && last !== undefined ? gaps.any * 2 : 0),
      last === undefined ? 0 : last.x + (isOpening ? gaps.opening : gaps.any) + pause,
      (lane ?? -Infinity) + gaps.lane,
      (sender ?? -Infinity) + gaps.message,
      label === undefined ? 0 : label.x + Math.max(gaps.labels, label.letters * gaps.letter),
    );
    const x = avoided
      .toSorted((a, b) => a - b)
      .reduce((place, near) => (Math.abs(place - near) < gaps.aside ? near + gaps.aside : place), least);
    // In the log of another program, a receive may have an earlier time than its send.
    this.columns.push({ x, id, at: Math.max(at, last?.at ?? at) });
    return x;
  }

  /** Keeps room behind the last column, for a sign that reaches beyond it. */
  reserve(room: number): void {
    this.#least = (this.columns.at(-1)?.x ?? 0) + room;
  }
}

/** The distance of a moment before the first column or after the last one. */
const outside = 0.7;

/** The place of a moment: between the columns before and after it. */
export function placeOf(columns: readonly Column[], at: TimeMs): number {
  const index = lowerBound(columns, (column) => column.at <= at);
  const [before, after] = [columns[index - 1], columns[index]];
  if (before === undefined) return (after?.x ?? 0) - outside;
  if (after === undefined) return before.x + (at > before.at ? outside : 0);
  return before.x + ((after.x - before.x) * (at - before.at)) / (after.at - before.at);
}

/** The place of an event without a column, also among columns of its own time. Before the first, it is the far left. */
export function placeInOrder(columns: readonly Column[], event: Pick<Column, "at" | "id">): number {
  const index = lowerBound(columns, (column) => timeOrder(column, event) < 0);
  const [before, after] = [columns[index - 1], columns[index]];
  if (before === undefined) return -Infinity;
  return after === undefined ? before.x + outside : Math.min(after.x, placeOf(columns, event.at));
}

/** The moment at a place; null on an axis without columns. */
export function timeAt(columns: readonly Column[], x: number): TimeMs | null {
  const index = lowerBound(columns, (column) => column.x <= x);
  const [before, after] = [columns[index - 1], columns[index]];
  if (before === undefined || after === undefined) return (before ?? after)?.at ?? null;
  return before.at + ((after.at - before.at) * (x - before.x)) / (after.x - before.x);
}
