/**
 * Stretches the axis of a story for the window, until each bar, band and fault is as long as its words. The axis keeps
 * only the order of time, so the picture stays true. A slide has a fixed width and is not stretched.
 */
import { oncePer } from "../../../memoise.ts";
import { lettersWide } from "../../../text/abbreviate.ts";
import { lowerBound } from "../../../trace/event-log.ts";
import { isWritten } from "../../../trace/imported/imported.ts";
import { bandText, hasWordBands, versionIdOf } from "../lanes.ts";
import { numberedMarks, shownClock } from "../numbering.ts";
import type { Interval, Story, Value, ValueBand } from "../types.ts";
import { firstBands } from "../versions.ts";

/** The words have their room when one unit of the stretched axis is at least this many font sizes long. */
export const readableZoom = 1.5;
/** In multiples of the font size: room for a label before the first mark, and for the values behind the last one. */
export const margins = { before: 4.5, behind: 6 };

export interface Stretch {
  /** From a place of the story to one of the stretched axis, and back. */
  readonly at: (x: number) => number;
  readonly placeAt: (stretched: number) => number;
  /** The ends of the story on the stretched axis, without the margins. */
  readonly first: number;
  readonly last: number;
}

/** A part of the axis, and its least length in multiples of the font size. */
interface Need extends Interval {
  readonly length: number;
}

/** The room for a waiting message: its arrow, its badge and its words. */
const waitingLength = 12;
/** In a demonstration, steps without words stand closer, so that more requests are in sight. */
const closeness = 0.55;

/** The length of one unit of the story on the stretched axis, where no words need more. */
export const plainUnitOf = ({ isDemonstration }: Story): number => (isDemonstration ? closeness : 1);

const lengthOf = (text: string): number => lettersWide(text) * 0.57 + 1.2;

/** The parts of a band between the marks of its lane. */
function partsOf({ from, to }: ValueBand, marks: readonly { readonly x: number }[]): Interval[] {
  const stops = [from, ...marks.map(({ x }) => x).filter((x) => from < x && x < (to ?? Infinity))];
  return stops.map((x, index) => ({ from: x, to: stops[index + 1] ?? to }));
}

const widthOf = ({ from, to }: Interval): number => (to ?? Infinity) - from;

/** In multiples of the font size: how much the numbers of versions may add to a story. The latest get it. */
const numbersLengthMax = 48;

/**
 * The words of a band stand between two marks of its lane: at the end of the story, or where most room is. With their
 * numbers, they stand right behind the step that stored them, unless the story has several keys.
 */
function bandNeeds(story: Story): Need[] {
  const lanes = Map.groupBy(story.marks, ({ node }) => node);
  const numbersLength = (value: Value): number => {
    const text = story.numbers?.get(versionIdOf(value));
    return text === undefined ? 0 : lettersWide(text) * 0.52 + 0.8;
  };
  const numbered = new Set<ValueBand>();
  let left = numbersLengthMax;
  for (const band of firstBands(story, story.bands).toReversed()) {
    left -= Math.max(...band.values.map(numbersLength));
    if (left >= 0) numbered.add(band);
  }
  return story.bands.map((band) => {
    const [parts, hasNumbers] = [partsOf(band, lanes.get(band.node) ?? []), numbered.has(band)];
    const part =
      hasNumbers && story.keys === undefined
        ? parts[0]!
        : parts.reduce((best, each) => (widthOf(each) >= widthOf(best) ? each : best));
    const lengths = band.values.map(
      (value) => lengthOf(bandText(value)) + (hasNumbers ? numbersLength(value) : 0),
    );
    return { ...part, length: Math.max(...lengths) + 1.4 };
  });
}

/** Neighbours can take different sides of their lane, so a clock needs less than its length. */
const clockNeeds = (story: Story): Need[] =>
  story.clocks === "events"
    ? apart(numberedMarks(story).map((mark) => ({ ...mark, text: shownClock(story, [], mark).text }))).map(
        (need) => ({
          ...need,
          length: need.length * 0.6,
        }),
      )
    : [];

/** Keeps the words at these places of one lane apart. */
const apart = (
  labels: readonly { readonly x: number; readonly node: string; readonly text: string }[],
): Need[] =>
  [...Map.groupBy(labels, ({ node }) => node).values()].flatMap((lane) =>
    lane.slice(1).map(({ x, text }, index) => ({
      from: lane[index]!.x,
      to: x,
      length: (lengthOf(text) + lengthOf(lane[index]!.text)) / 2,
    })),
  );

/** The words of a bar without length stand between it and the next request. Longer ones, which name keys, take two rows. */
const tickNeeds = ({ bars, keys }: Story): Need[] =>
  bars.flatMap(({ from, to, text, quorum }, index) => {
    const next = bars[index + (keys === undefined ? 1 : 2)]?.from ?? null;
    // The latest request also tells its quorum.
    const words = index === bars.length - 1 ? text + (quorum ?? "") : text;
    return from === to ? { from, to: next, length: lengthOf(words) + 1 } : [];
  });

/** The lines of a restart stand before its mark, where no arrow crosses its lane. */
const restartNeeds = ({ marks, columns, faults }: Story): Need[] =>
  marks.flatMap(({ kind, node, label, note, x }) => {
    if (kind !== "start" || note === undefined) return [];
    const from = columns.findLast((column) => column.x < x)?.x ?? -Infinity;
    const fault = faults.find((each) => each.from === from && "node" in each && each.node === node);
    const length = Math.max(...[label ?? "", ...note.split("\n")].map(lengthOf));
    return { from, to: x, length: length + (fault ? lengthOf(fault.text) + 1 : 0) };
  });

function needsOf(story: Story): Need[] {
  const { marks, bars, roles, faults, stubs, look } = story;
  if (hasWordBands(look)) return clockNeeds(story);
  const asked = new Set(bars.map((bar) => bar.asked));
  const labelled = marks.filter((mark) => mark.label !== null && !asked.has(mark) && !isWritten(mark.lead));
  const losses = stubs.filter(({ fate }) => fate === "cut" || fate === "lost");
  const onLanes = [
    ...labelled.map(({ node, x, label }) => ({ node, x, text: label! })),
    ...faults.flatMap((fault) =>
      "node" in fault
        ? { node: fault.node, x: fault.from, text: (fault.kind === "act" && fault.note) || fault.text }
        : [],
    ),
  ];
  return [
    ...[...bars, ...roles, ...faults].map(({ from, to, text }) => ({ from, to, length: lengthOf(text) })),
    ...faults
      .filter((fault) => fault.kind === "partition")
      .map(({ from, to, sides }) => ({ from, to, length: lengthOf(sides) * 0.85 })),
    ...tickNeeds(story),
    ...restartNeeds(story),
    ...stubs.flatMap(({ from, waiting }) =>
      waiting ? { from: from.x, to: null, length: waitingLength } : [],
    ),
    ...bandNeeds(story),
    ...clockNeeds(story),
    ...apart(onLanes.sort((a, b) => a.x - b.x)),
    ...apart(losses.map(({ from: { node, x } }) => ({ node, x, text: `to ${node}: lost` }))),
  ];
}

/** Maps each of the stops `from` to its partner, evenly between them, and unstretched outside of them. */
const mapping =
  (from: readonly number[], to: readonly number[]) =>
  (x: number): number => {
    const next = lowerBound(from, (stop) => stop <= x);
    const last = Math.max(0, next - 1);
    const slope =
      next === 0 || next === from.length ? 1 : (to[next]! - to[last]!) / (from[next]! - from[last]!);
    return to[last]! + (x - from[last]!) * slope;
  };

export const stretchOf = oncePer((story: Story): Stretch => {
  const [before, behind] = [margins.before / readableZoom, margins.behind / readableZoom];
  const [start, end] = [(story.columns[0]?.x ?? 0) - before, (story.columns.at(-1)?.x ?? 0) + behind];
  const needs = needsOf(story)
    .map(({ from, to, length }) => ({ from: Math.max(start, from), to: Math.min(end, to ?? end), length }))
    .filter(({ from, to }) => from < to)
    // A long part gains from the room of the short ones within it.
    .sort((a, b) => a.to - a.from - (b.to - b.from));
  const ends = story.isDemonstration ? [start + before, end - behind] : [];
  const stops = [...new Set([start, end, ...ends, ...needs.flatMap(({ from, to }) => [from, to])])].sort(
    (a, b) => a - b,
  );
  const gaps = stops.slice(1).map((stop, index) => {
    const isMargin = stop <= start + before || stop > end - behind;
    return (stop - stops[index]!) * (isMargin ? 1 : plainUnitOf(story));
  });
  for (const { from, to, length } of needs) {
    const [first, last] = [lowerBound(stops, (x) => x < from), lowerBound(stops, (x) => x < to)];
    const factor = length / readableZoom / gaps.slice(first, last).reduce((sum, gap) => sum + gap);
    if (factor > 1) for (let index = first; index < last; index++) gaps[index]! *= factor;
  }
  let reached = start;
  const stretched = [start, ...gaps.map((gap) => (reached += gap))];
  return {
    at: mapping(stops, stretched),
    placeAt: mapping(stretched, stops),
    first: start + before,
    last: reached - behind,
  };
});
