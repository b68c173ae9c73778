/** The marks of the axis and their labels. */
import { scaleLinear, scaleUtc } from "d3-scale";
import { evenScale, type Scale, type Wait } from "../../../shared/trace/waits.ts";
import { duration, elapsed } from "../../base/format.ts";
import type { AxisKind, View } from "../types.ts";

export interface Tick {
  readonly value: number;
  readonly label: string;
  /** True where a long wait is drawn shorter than it was. */
  readonly isBreak?: true;
}

/**
 * Returns about `count` marks. Times are counted from `origin`, the first event of the session. Events are counted from
 * the place at which the lanes are `aligned`, if they are.
 */
export function ticksOf(
  view: View,
  axis: AxisKind,
  origin: number,
  count: number,
  scale: Scale = evenScale,
  aligned: number | null = null,
): readonly Tick[] {
  if (aligned !== null)
    return wholeNumbers(view.from - aligned, view.to - aligned, count).map((value) => ({
      value: value + aligned,
      label: value > 0 ? `+${value}` : String(value).replace("-", "−"),
    }));
  if (axis !== 1)
    return wholeNumbers(view.from, view.to, count)
      .filter((value) => value >= 0)
      .map((value) => ({ value, label: String(value + 1) }));
  const waits = scale.waits.filter(({ place, end }) => end > view.from && place < view.to);
  // Too many breaks would hide the lanes. The uneven marks still show that time is folded.
  if (waits.length === 0 || waits.length > count * 5) return marksOf(view, origin, count, scale);
  // The break of a wait that fills half of the view may be out of sight, and there is room for the times within it.
  const isWide = ({ place, end }: Wait) => end - place > (view.to - view.from) / 2;
  const edges = [view.from, ...waits.flatMap(({ place, end }) => [place, end]), view.to];
  const perPlace = count / (view.to - view.from);
  const ticks: Tick[] = waits
    .filter((wait) => !isWide(wait))
    .map(({ from, to, place, end }) => ({
      value: (place + end) / 2,
      label: duration(to - from),
      isBreak: true,
    }));
  for (let index = 0; index + 1 < edges.length; index++) {
    if (index % 2 === 1 && !isWide(waits[index >> 1]!)) continue;
    const part = { from: Math.max(view.from, edges[index]!), to: Math.min(view.to, edges[index + 1]!) };
    const room = Math.floor((part.to - part.from) * perPlace);
    if (room >= 1) ticks.push(...marksOf(part, origin, room, scale));
  }
  return ticks;
}

const wholeNumbers = (from: number, to: number, count: number): number[] =>
  scaleLinear([from, to], [0, 1]).ticks(count).filter(Number.isInteger);

/** The marks for a part of the axis of time without shortened waits. */
function marksOf(view: View, origin: number, count: number, scale: Scale): readonly Tick[] {
  const from = scale.timeAt(view.from) - origin;
  const to = scale.timeAt(view.to) - origin;
  // Marks stand at round values of elapsed time: seconds, 5 s, 15 s, minutes.
  const marks = to - from < 20 ? scaleLinear([from, to], [0, 1]) : scaleUtc([from, to], [0, 1]);
  const values = marks.ticks(count).map(Number);
  const step = values.length > 1 ? values[1]! - values[0]! : to - from;
  return values
    .filter((value) => value >= 0)
    .map((value) => ({ value: scale.placeOf(value + origin), label: elapsed(value, step) }));
}
