/** Draws a broken property: a line at its moment, a frame around each band that has a part in it, and its name. */
import { priorities } from "./priorities.ts";
import { placeInOrder } from "../axis.ts";
import { inLines } from "../labels.ts";
import type { Breach, ValueBand } from "../types.ts";
import type { Places } from "./labels.ts";
import { type Point, verticalLine } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";

export function drawBreaches(sheet: Sheet): void {
  for (const breach of sheet.story.breaches) drawBreach(sheet, breach);
}

function drawBreach(sheet: Sheet, { event, title, reason, marks, brokenBy }: Breach): void {
  const { em, half, layers, plot, rows, story, thin } = sheet;
  const from =
    brokenBy === null
      ? (story.columns.at(-1)?.x ?? 0) + 0.7
      : (story.markOf.get(brokenBy.id)?.x ?? placeInOrder(story.columns, brokenBy));
  const target = { kind: "event", id: event } as const;
  const own = story.bands.filter((band) => marks.some(({ node, x }) => node === band.node && has(band, x)));
  // A node that has had the same label from its start has no step in the proof.
  const labels = own.flatMap(({ values }) =>
    values.filter(({ tone }) => tone !== "value-old").map(({ id }) => id),
  );
  const bands = story.bands.filter(
    (band) => own.includes(band) || (has(band, from) && labels.includes(band.values[0]!.id)),
  );
  for (const band of bands) {
    const [y, span] = [
      rows.rowOf.get(band.node)?.y,
      sheet.spanOf(own.includes(band) ? band : { ...band, from }),
    ];
    if (y === undefined || span === null) continue;
    const box = { left: span[0], right: span[1], top: y - half, bottom: y + half };
    layers.faint.push({ kind: "box", box, radius: em * 0.25, stroke: "danger", width: thin * 1.6 });
  }
  if (!sheet.sees(from)) return;
  // The tint lasts as long as those bands overlap.
  const ends = bands.filter((band) => has(band, from)).map(({ to }) => to ?? Infinity);
  const [left, right] = sheet.spanOf({ from, to: ends.length === 0 ? from + 1 : Math.min(...ends) }) ?? [
    0, 0,
  ];
  const [top, bottom] = [rows.top, plot.bottom];
  layers.ground.push({ kind: "box", box: { left, right, top, bottom }, fill: "danger-soft", target });
  const x = sheet.px(from);
  layers.lanes.push(verticalLine(x, top, bottom, { stroke: "danger", width: thin * 1.3, target }));
  const places: Places = (width, height) =>
    [top + em * 0.15, bottom - height - em * 0.15, ...rows.rows.map(({ y }) => y + half + em * 0.3)].flatMap(
      (y): Point[] => [
        [x + em * 0.6, y],
        [x - em * 0.6 - width, y],
        [plot.right - width, y],
      ],
    );
  const letters = Math.max(20, Math.floor((plot.right - plot.left) / em / 0.72));
  const heading = { text: title, fill: "danger", font: sheet.font(1.35, 700) };
  sheet.labels.push({
    lines: [
      heading,
      ...inLines(reason, letters).map((text) => ({ text, fill: "danger", font: sheet.font(1.1, 600) })),
    ],
    shorter: [heading],
    priority: priorities.violation,
    places,
    target,
  });
}

const has = ({ from, to }: ValueBand, x: number): boolean => from <= x && x < (to ?? Infinity);
