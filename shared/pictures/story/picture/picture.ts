/** Draws a story. One thing is loud: the newest values, and what is selected. Their context is thin and grey. */
import { priorities } from "./priorities.ts";
import type { NodeId } from "../../../ids.ts";
import { placeOf } from "../axis.ts";
import type { Story } from "../types.ts";
import { ambiguityOf, coversOf } from "./ambiguity.ts";
import { drawNumbersBeside } from "./band-numbers.ts";
import { drawBars } from "./draw-bars.ts";
import { drawBreaches } from "./draw-breaches.ts";
import { drawClocks } from "./draw-clocks.ts";
import { drawDecision } from "./draw-decision.ts";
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
import { drawWaiting } from "./draw-waiting.ts";
import { isAnchoredIn, type Label, type PlacedLabel, placeLabels } from "./labels.ts";
import type { Row } from "./rows.ts";
import { around, type Box, overlaps, type Point, type Shape, verticalLine } from "../../drawing/shapes.ts";
import { type Focus, type Frame, Sheet } from "./sheet.ts";
import { cutInside, cutSooner } from "./shorter-labels.ts";
import { heights } from "./window-rows.ts";
import { heightOfLines } from "../../drawing/text.ts";
import { ellipsise } from "../../../text/abbreviate.ts";

export interface Picture {
  /** From the back to the front. Within a layer, shapes with the same look may be drawn together. */
  readonly layers: readonly (readonly Shape[])[];
  readonly rows: readonly Row[];
  /** The layer with the names of the lanes. */
  readonly names: readonly Shape[];
  /** The part right of the lanes' names. In the window it may be higher than the frame. */
  readonly plot: Box;
  /** The nodes that have no lane, because they took no part in what is in sight. */
  readonly idle: readonly NodeId[];
  /** The labels that the window counts instead of drawing them. They appear when somebody zooms in. */
  readonly folded: readonly { readonly text: string; readonly anchor: Point; readonly height: number }[];
  /** The pixel of a place on the axis, and the place at a pixel. */
  readonly px: (x: number) => number;
  readonly placeAt: (px: number) => number;
  readonly ways: Readonly<Sheet["ways"]>;
  readonly labels: readonly PlacedLabel[];
  /** How many labels have a leader line. */
  readonly strays: number;
  /** The words for which there was no room. */
  readonly missing: readonly string[];
  /** How many labels lie on a line. */
  readonly crossings: number;
  /** How many names of an algorithm's messages and labels were left out. The picture is right without them. */
  readonly omissions: number;
}

/** More leader lines than this do not help a reader. */
const leadersMax = 40;
const airMax = 4;

/**
 * In the window, the lanes move apart until each label has room. A label of several lines may be too high even then, as
 * between two partitions. Its lane then gets the height of that label, and the others start close together again.
 */
export function pictureOf(story: Story, frame: Frame, focus: Focus): Picture {
  const sheet = new Sheet(story, frame, focus);
  const [picture, air] = [drawn(sheet), (frame.air ?? 0) + 1];
  if (picture.folded.length === 0 || sheet.isSqueezed) return picture;
  if (air <= airMax) return pictureOf(story, { ...frame, air }, focus);
  const headroom = headroomFor(picture, frame.em);
  if (frame.headroom !== undefined || headroom.size === 0) return picture;
  const higher = pictureOf(story, { ...frame, air: 1, headroom }, focus);
  return higher.folded.length < picture.folded.length ? higher : picture;
}

/** For each lane with folded labels of several lines, the height of the highest. */
function headroomFor({ folded, rows }: Picture, em: number): Map<NodeId, number> {
  return new Map(
    rows.flatMap(({ nodes, y }) => {
      const height = Math.max(...folded.flatMap((label) => (label.anchor[1] === y ? label.height : [])));
      return height > heights.text * em ? [[nodes[0]!, height]] : [];
    }),
  );
}

function drawn(sheet: Sheet): Picture {
  for (const draw of [
    drawFaults,
    drawOrder,
    drawLanes,
    drawLabelBands,
    drawBreaches,
    drawSpans,
    drawBars,
    drawMessages,
    drawWaiting,
    drawNext,
    drawGaps,
    drawMarks,
    drawClocks,
    drawNumbersBeside,
    drawDecision,
    drawLogs,
    drawMoments,
  ])
    draw(sheet);
  const { plot, em, taken, bands, lines, layers, frame } = sheet;
  const groundAt = (point: Point) =>
    layers.ground.find((shape) => shape.kind === "box" && overlaps(shape.box, around(point, 1)))?.fill ??
    "surface";
  const bounds =
    frame.slide === undefined
      ? { ...plot, right: plot.right + em * 0.5 }
      : { ...plot, left: em, right: frame.width - em * 0.6 };
  const placed: PlacedLabel[] = [];
  const missing: string[] = [];
  let [crossings, omissions] = [0, 0];
  const folded: Picture["folded"][number][] = [];
  const onLeftOut = (label: Label) => {
    const {
      isOptional,
      group,
      lines: [line],
    } = label;
    if (frame.slide === undefined && isAnchoredIn(bounds, label))
      folded.push({ text: line!.text, anchor: label.anchor!, height: heightOfLines(label.lines) });
    if (isOptional !== true) missing.push(line!.text);
    else if (group !== undefined) omissions += 1;
  };
  const names = (frame.paper?.drawEdges ?? (frame.slide === undefined ? namesOf : slideNamesOf))(sheet);
  const crowded = frame.slide?.crowded;
  const wanted = crowded?.cutsInside ? cutInside(sheet.labels) : sheet.labels;
  const labels = placeLabels(
    crowded === undefined ? wanted : cutSooner(wanted, crowded.lettersMax),
    {
      bounds,
      taken,
      bands,
      leadersMax: sheet.isSlide || (frame.slide === undefined && !sheet.isSqueezed) ? leadersMax : 0,
      lines,
      needsClearLeaders: sheet.focus.slide?.isSketch === true,
      groundAt,
      onLeftOut,
      onPlaced: (label) => placed.push(label),
      ...(sheet.isSlide && {
        slide: {
          ambiguityOf: (label, box) => ambiguityOf(sheet, label, box),
          covers: () => coversOf(sheet),
        },
      }),
      onCrossing: () => (crossings += 1),
      ...(frame.slide && { crossingCost: 25 }),
    },
    frame.measure,
  );
  return {
    layers: [...sheet.inOrder, labels, names],
    rows: sheet.rows.rows,
    names,
    plot,
    px: (x) => sheet.px(x),
    placeAt: (px) => sheet.placeAt(px),
    ways: sheet.ways,
    idle: sheet.rows.idle ?? [],
    folded,
    labels: placed,
    strays: placed.filter(({ hasLeader }) => hasLeader).length,
    missing,
    crossings,
    omissions,
  };
}

const noteMax = 36;

/** The time cursor, and the notes and bookmarks of readers. */
function drawMoments(sheet: Sheet): void {
  const { em, frame, layers, plot, rows, story, thin } = sheet;
  const lineAt = (x: number, stroke: string): Shape =>
    verticalLine(x, rows.top, plot.bottom, { stroke, width: thin, dash: [em * 0.3, em * 0.3] });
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
    const phrase = ellipsise(text, noteMax);
    sheet.labels.push({
      lines: [{ text: phrase, fill: "warning", font: sheet.font(1, 550) }],
      priority: priorities.note,
      anchor: flag[1],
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
