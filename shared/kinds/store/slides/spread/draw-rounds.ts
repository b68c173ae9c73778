/** Draws a column of dots for each round, and a line to each dot from the node that told it. */
import { cross, onCircle, type Point } from "../../../../pictures/drawing/shapes.ts";
import { aimedAt, type ShapeBuilder, fonts } from "../../../../pictures/drawing/shape-builder.ts";
import type { Rumour, Telling } from "./rounds.ts";

export const tones = { source: "node-5", hearer: "node-1" } as const;
const probeLook = { stroke: "warning", width: 2, opacity: 1, dash: [6, 4] } as const;

interface Grid {
  /** The distance between two columns, and the size of a dot. */
  readonly pitch: number;
  readonly radius: number;
  /** The place of the nth node that heard, from 0, in the column of a round. */
  readonly at: (round: number, index: number) => Point;
}

/** `top`: the room above it is left for words. `repeats`: messages that are drawn besides those that brought news. */
export function drawRounds(
  builder: ShapeBuilder,
  rumour: Rumour,
  rounds: number,
  top: number,
  repeats: readonly Telling[],
): void {
  const { width, height, margin, isNarrow } = builder;
  const [left, right] = isNarrow ? [margin + 44, width - margin - 14] : [margin + 60, width - margin - 30];
  const pitch = (right - left) / rounds;
  const rise = (height - 58 - top - 40) / Math.max(1, rumour.listeners - 1);
  const grid: Grid = {
    pitch,
    radius: Math.min(11, rise * 0.43, pitch * 0.3),
    at: (round, index) => [left + round * pitch, height - 58 - index * rise],
  };
  // A compared run is over, so it has no rounds that are still to come.
  const columns = rumour.isCompared ? rumour.counts.length : rounds;
  for (let round = 1; round <= columns; round++) drawColumn(builder, grid, rumour, round);
  drawAxis(builder, grid, rounds);
  const line = ({ from, to, round }: Telling): Point[] => [
    from < 0 ? grid.at(0, 0) : grid.at(Math.max(round - 1, rumour.hearers[from]!.round), from),
    grid.at(round, to),
  ];
  for (const repeat of repeats.filter(({ from }) => from >= 0))
    builder.back.push({
      kind: "path",
      points: line(repeat),
      stroke: "warning",
      width: 1.5,
      opacity: 0.55,
      ...aimedAt(repeat.event),
    });
  for (const hearer of rumour.hearers) {
    const stroke = hearer.from < 0 ? tones.source : tones.hearer;
    builder.lines.push({
      kind: "path",
      points: line(hearer),
      stroke,
      width: isNarrow ? 1.3 : 2.5,
      opacity: 0.75,
      ...(rumour.isCompared && hearer.isByProbe && probeLook),
    });
  }
  drawSource(builder, grid, rumour);
}

function drawColumn(
  builder: ShapeBuilder,
  { pitch, radius, at }: Grid,
  { about, hearers, counts, listeners, downFrom }: Rumour,
  round: number,
): void {
  const count = counts[round - 1] ?? 0;
  const drawDown = (index: number) =>
    builder.marks.push(...cross(at(round, index), radius * 0.8, { stroke: "danger", width: 2.5 }));
  for (const [index, hearer] of hearers.slice(0, count).entries()) {
    const fill = `${tones.hearer}${hearer.round === round ? "" : "-soft"}`;
    const isDown = round > hearer.round && round >= (downFrom?.get(hearer.event.node) ?? Infinity);
    if (isDown) drawDown(index);
    else
      builder.marks.push({
        kind: "circle",
        centre: at(round, index),
        radius,
        fill,
        ...aimedAt(hearer.event),
      });
  }
  // The nodes that have crashed without the news take the top places.
  const gone = [...(downFrom ?? [])].filter(
    ([node, from]) => node !== about && round >= from && hearers.every(({ event }) => event.node !== node),
  );
  const living = listeners - (count > 0 ? gone.length : 0);
  for (let index = living; index < listeners; index++) drawDown(index);
  const isBelowCross = living < listeners && at(round, count - 1)[1] - at(round, living)[1] < radius + 36;
  const [x, top] = at(round, (isBelowCross ? listeners : count) - 1);
  const label = {
    text: String(count),
    font: builder.isNarrow ? fonts.small : fonts.loud,
    fill: tones.hearer,
  };
  const isCounted = count > 0 && builder.widthOf(label) < pitch - 2;
  if (isCounted) builder.write(label, [x, top - radius - 18], { align: "centre" });
  for (let index = count; index < living; index++) {
    const centre = at(round, index);
    if (!isCounted || isBelowCross || centre[1] < top - radius - 36)
      builder.back.push({ kind: "circle", centre, radius: radius * 0.35, fill: "line" });
  }
}

function drawAxis(builder: ShapeBuilder, { pitch, at }: Grid, rounds: number): void {
  const label = (text: string) => ({
    text,
    font: builder.isNarrow ? fonts.small : fonts.note,
    fill: "text-3",
  });
  const y = at(0, 0)[1] + 36;
  builder.write(label("round"), [builder.margin, y]);
  const [every, least] = [Math.ceil(30 / pitch), builder.margin + builder.widthOf(label("round")) + 14];
  for (let round = every; round <= rounds; round += every)
    if (at(round, 0)[0] > least)
      builder.write(label(String(round)), [at(round, 0)[0], y], { align: "centre" });
}

function drawSource(builder: ShapeBuilder, { pitch, radius, at }: Grid, { source, about }: Rumour): void {
  if (source === undefined) return;
  const [x, y] = at(0, 0);
  builder.marks.push({
    kind: "circle",
    centre: [x, y],
    radius: radius + 3,
    fill: tones.source,
    ...aimedAt(source),
  });
  const label = { text: about, font: builder.isNarrow ? fonts.strong : fonts.loud, fill: tones.source };
  if (builder.margin + builder.widthOf(label) < x + pitch - 24)
    builder.write(label, [builder.margin, y - 42], { event: source });
}

/** Before the news begins there are no rounds, only the nodes in a circle. */
export function drawNodes(builder: ShapeBuilder, { listeners }: Rumour): void {
  const centre: Point = [builder.width / 2, builder.height / 2];
  const reach = Math.min(centre[0], centre[1]) - 30;
  for (let index = 0; index < listeners; index++) {
    builder.marks.push({
      kind: "circle",
      centre: onCircle(centre, reach, index / listeners),
      radius: Math.min(16, (reach * 2.4) / listeners),
      fill: "faint",
    });
  }
  builder.write({ text: `${listeners} nodes`, font: fonts.loudest, fill: "text-3" }, centre, {
    align: "centre",
  });
}
