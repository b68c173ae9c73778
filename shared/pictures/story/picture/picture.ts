/** Draws a story. One thing is loud: the newest values, and what is selected. Their context is thin and grey. */
import { placeOf } from "../axis.ts";
import type { Story } from "../types.ts";
import { drawBars } from "./draw-bars.ts";
import { drawBreaches } from "./draw-breaches.ts";
import { drawFaults } from "./draw-faults.ts";
import { drawGaps } from "./draw-gaps.ts";
import { drawLabelBands } from "./draw-label-bands.ts";
import { drawLanes } from "./draw-lanes.ts";
import { drawLogs } from "./draw-logs.ts";
import { namesOf, slideNamesOf } from "./draw-names.ts";
import { drawMarks } from "./draw-marks.ts";
import { drawMessages } from "./draw-messages.ts";
import { drawNext } from "./draw-next.ts";
import { drawOrder } from "./draw-order.ts";
import { drawSpans } from "./draw-spans.ts";
import { type Label, placeLabels } from "./labels.ts";
import type { Row } from "./rows.ts";
import { around, type Box, overlaps, type Point, type Shape } from "./shapes.ts";
import { type Focus, type Frame, Sheet } from "./sheet.ts";

export interface Picture {
  /** From the back to the front. Within a layer, shapes with the same look may be drawn together. */
  readonly layers: readonly (readonly Shape[])[];
  readonly rows: readonly Row[];
  /** The part right of the lanes' names. */
  readonly plot: Box;
  /** The pixel of a place on the axis. */
  readonly px: (x: number) => number;
  readonly ways: Readonly<Sheet["ways"]>;
  /** The words for which there was no room. */
  readonly missing: readonly string[];
  /** How many labels lie on a line. */
  readonly crossings: number;
  /** How many names of an algorithm's messages and labels were left out. The picture is right without them. */
  readonly omissions: number;
}

export function pictureOf(story: Story, frame: Frame, focus: Focus): Picture {
  const sheet = new Sheet(story, frame, focus);
  for (const draw of [
    drawFaults,
    drawOrder,
    drawLanes,
    drawLabelBands,
    drawBreaches,
    drawSpans,
    drawBars,
    drawMessages,
    drawNext,
    drawGaps,
    drawMarks,
    drawLogs,
    drawMoments,
  ])
    draw(sheet);
  const { plot, em, taken, lines, layers } = sheet;
  const groundAt = (point: Point) =>
    layers.ground.find((shape) => shape.kind === "box" && overlaps(shape.box, around(point, 1)))?.fill ??
    "surface";
  const bounds =
    frame.slide === undefined
      ? { ...plot, right: plot.right + em * 0.5 }
      : { ...plot, left: em, right: frame.width - em * 0.6 };
  const missing: string[] = [];
  let [crossings, omissions] = [0, 0];
  const onLeftOut = ({ isOptional, group, lines: [line] }: Label) => {
    if (isOptional !== true) missing.push(line!.text);
    else if (group !== undefined) omissions += 1;
  };
  const names = (frame.paper?.drawEdges ?? (frame.slide === undefined ? namesOf : slideNamesOf))(sheet);
  const labels = placeLabels(
    sheet.labels,
    {
      bounds,
      taken,
      lines,
      groundAt,
      onLeftOut,
      onCrossing: () => (crossings += 1),
      ...(frame.slide && { crossingCost: 25 }),
    },
    frame.measure,
  );
  return {
    layers: [...sheet.inOrder, labels, names],
    rows: sheet.rows.rows,
    plot,
    px: (x) => sheet.px(x),
    ways: sheet.ways,
    missing,
    crossings,
    omissions,
  };
}

const noteMax = 36;

/** The time cursor, and the notes and bookmarks of readers. */
function drawMoments(sheet: Sheet): void {
  const { em, frame, layers, plot, rows, story, thin } = sheet;
  const lineAt = (x: number, stroke: string): Shape => ({
    kind: "path",
    points: [
      [x, rows.top],
      [x, plot.bottom],
    ],
    stroke,
    width: thin,
    dash: [em * 0.3, em * 0.3],
  });
  if (frame.cursor != null)
    layers.lanes.push(lineAt(sheet.px(placeOf(story.columns, frame.cursor)), "accent"));
  for (const { id, at, event, text } of frame.notes ?? []) {
    const isOutside =
      (story.hasEarlier && at < (story.columns[0]?.at ?? 0)) ||
      (story.hasLater && at > (story.columns.at(-1)?.at ?? 0));
    const place = story.markOf.get(event ?? 0)?.x ?? placeOf(story.columns, at);
    if (isOutside || !sheet.sees(place)) continue;
    const [x, y, target] = [sheet.px(place), rows.top, { kind: "note", id } as const];
    const flag: Point[] = [
      [x, y],
      [x + em * 0.9, y + em * 0.5],
      [x, y + em],
    ];
    layers.lanes.push(lineAt(x, "warning"));
    layers.marks.push({ kind: "path", points: flag, isClosed: true, fill: "warning", target });
    if (text === "") continue;
    const phrase = text.length > noteMax ? `${text.slice(0, noteMax - 1).toWellFormed()}…` : text;
    sheet.labels.push({
      lines: [{ text: phrase, fill: "warning", font: sheet.font(1, 550) }],
      importance: 88,
      // Beside its line, as high as there is room.
      places: (width) =>
        Array.from({ length: 20 }, (_, step) => y + step * em * 1.3).flatMap((top): Point[] => [
          [x + em * 1.1, top],
          [x - em * 0.3 - width, top],
        ]),
      target,
    });
  }
}
