/** The time axis under a story: ticks at its columns, and a break mark in each long gap. It shares the line of the foot. */
import type { TimeMs } from "../../../shared/ids.ts";
import { clamp, horizontalLine, type Shape, verticalLine } from "../../../shared/pictures/drawing/shapes.ts";
import { textAt } from "../../../shared/pictures/drawing/text.ts";
import { pauseMs } from "../../../shared/pictures/story/axis.ts";
import { type AxisLabel, fittingLabels, tickColumns } from "../../../shared/pictures/story/picture/ticks.ts";
import type { Column, Story } from "../../../shared/pictures/story/types.ts";
import { type EventLog, lowerBound } from "../../../shared/trace/event-log.ts";
import { isUntimed } from "../../../shared/trace/imported/imported.ts";
import { hasTimes } from "../../../shared/trace/imported/times.ts";
import { duration, minutesText } from "../../base/format.ts";
import type { Scene } from "./scene.ts";

/** In multiples of the font size, from the top of the foot. */
const heights = { line: 0.3, tick: 0.55, text: 1 };
/** In the same unit: the room beside a label, and beside the time of a step that is neither a request nor a fault. */
const margins = { label: 0.7, step: 5 };
/** Where room is short, the length of such a gap matters more than the time of a request or a fault. */
const notableMs = 5_000;
const look = { stroke: "text-3", width: 1 };

/** The moment from which the axis counts, as the outline does. Null when the story has only an order. */
export const originOf = (eventLog: EventLog, { marks }: Story): TimeMs | null =>
  hasTimes(eventLog) && !marks.some(({ lead }) => isUntimed(lead)) ? eventLog.first : null;

/** Enough decimals to tell ten moments of this span apart. */
const digitsFor = (spanMs: number): number =>
  spanMs === 0 ? 1 : clamp(Math.ceil(Math.log10(10_000 / spanMs)), 1, 6);

const caveat = "not to scale";

/** The caveat, the line and its labels stay between the pixels `least` and `to`. */
export function timeAxisOf(scene: Scene, least = 0, to = scene.size.width): Shape[] {
  const { story, picture, size, measure, origin } = scene;
  const [{ px, plot }, { em }, { columns }] = [picture, size, story];
  if (origin === null || columns.length === 0) return [];
  const font = { size: Math.max(11, em * 0.9), weight: 450 };
  const caveatLeft = Math.max(least, em * 1.5);
  const from = caveatLeft + measure(caveat, font) + em * 0.6;
  const first = lowerBound(columns, ({ x }) => px(x) < plot.left);
  const end = lowerBound(columns, ({ x }) => px(x) <= plot.right);
  const seen = columns.slice(first, end);
  const digits = digitsFor((seen.at(-1)?.at ?? 0) - (seen[0]?.at ?? 0));
  const labelAt = (x: number, text: string, margin: number): AxisLabel => {
    const width = measure(text, font);
    return { text, x, width, margin: margin * em, shiftMax: width / 2 - em * 0.2 };
  };
  const tickAt = ({ x, at }: Column, margin: number) =>
    labelAt(px(x), minutesText(at - origin, digits), margin);

  const [start, stop] = [Math.max(plot.left, from), Math.min(plot.right, to)];
  if (start >= stop) return [];
  // A gap may begin or end out of sight.
  const around = columns.slice(Math.max(0, first - 1), end + 1);
  const breaks = around
    .slice(1)
    .map((after, index) => ({
      ms: after.at - around[index]!.at,
      left: Math.max(plot.left, px(around[index]!.x)),
      right: Math.min(plot.right, px(after.x)),
    }))
    .filter(({ ms, left, right }) => ms > pauseMs && right - left > em * 0.8)
    .sort((a, b) => b.ms - a.ms)
    .map(({ ms, left, right }) => {
      const text = `+${duration(Math.round(ms / 1_000) * 1_000)}`;
      return { ...labelAt((left + right) / 2, text, margins.label), isBreak: true, ms };
    })
    .filter(({ x }) => start < x && x < stop);
  const main = tickColumns(story, seen).map((column) => tickAt(column, margins.label));
  const steps = seen.map((column) => ({ ...tickAt(column, margins.step), shiftMax: 0 }));
  const notable = lowerBound(breaks, ({ ms }) => ms >= notableMs);
  const labels = fittingLabels(
    [...main.slice(0, 1), ...breaks.slice(0, notable), ...main.slice(1), ...breaks.slice(notable), ...steps],
    from,
    to,
  );

  const y = heights.line * em;
  const slash = (x: number): Shape => ({
    kind: "path",
    points: [
      [x - em * 0.13, y + em * 0.25],
      [x + em * 0.13, y - em * 0.25],
    ],
    ...look,
  });
  const stops = [start, ...breaks.map(({ x }) => x).sort((a, b) => a - b), stop];
  const half = em * 0.16;
  return [
    textAt([caveatLeft, heights.text * em], { text: caveat, font, fill: "text-3" }),
    ...stops.slice(1).map((next, index) =>
      horizontalLine(stops[index]! + (index === 0 ? 0 : half), next - half, y, {
        ...look,
        stroke: "faint",
      }),
    ),
    ...breaks.flatMap(({ x }) => [slash(x - half), slash(x + half)]),
    ...labels.flatMap(({ x, left, text, isBreak }) => [
      ...(isBreak === true ? [] : [verticalLine(x, y, heights.tick * em, look)]),
      textAt([left, heights.text * em], { text, font, fill: isBreak === true ? "text-3" : "text-2" }),
    ]),
  ];
}
