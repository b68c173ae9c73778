/** Paints a scene: first the lanes and everything that lasts, then messages, then events, and the frame last. */
import { clipTo, fillRect, setStroke } from "./canvas.ts";
import { arrowColour, isDimmed, lossColour, markColour } from "./colours.ts";
import { paintColumns, paintUnreadParts } from "./paint-columns.ts";
import { paintCuts } from "./paint-cuts.ts";
import { faultStripsOf, paintFaultStrips } from "./paint-faults.ts";
import { paintReceivers } from "./paint-losses.ts";
import { paintGutter } from "./paint-gutter.ts";
import { traceCross, traceGlyph, tracePath } from "../../base/ui/glyphs.ts";
import { paintAxis, paintBreaks, paintClocksFrom, paintFlags, paintGrid, paintPoles } from "./paint-frame.ts";
import { isOneStep, paintLabels } from "./paint-labels.ts";
import { coneIn, paintCone, paintConeNames } from "./paint-cone.ts";
import { paintBands, paintLanes, paintStates, paintStripes } from "./paint-lanes.ts";
import { pill } from "./paint-overlay.ts";
import type { Arrow, Dot } from "../scene.ts";
import { guessedMessage } from "../../../shared/trace/imported/imported.ts";
import { paintFailures } from "./paint-failures.ts";
import { paintRoles } from "./paint-roles.ts";
import { paintValueNames, paintValues, valueStripesIn } from "./paint-values.ts";
import type { Picture } from "./picture.ts";
import { arrowhead, type Point, towards } from "../../../shared/pictures/drawing/shapes.ts";

const dimmed = 0.28;

export function paintScene(picture: Picture): void {
  const { ctx, layout, tokens } = picture;
  fillRect(ctx, tokens.surface, [0, 0, layout.width, layout.height]);
  // The words above the events of the first lane need some of the room under the flags.
  const top = layout.top - tokens.size * 0.5;
  clipTo(ctx, [layout.gutter, top, layout.width - layout.gutter, layout.height - top]);
  paintBands(picture);
  paintGrid(picture);
  paintUnreadParts(picture);
  paintPoles(picture);
  const [cone, values] = [coneIn(picture), valueStripesIn(picture)];
  if (cone !== null) paintCone(picture, cone);
  paintStripes(picture);
  paintLanes(picture);
  paintValues(picture, values);
  paintRoles(picture);
  const strips = faultStripsOf(picture);
  paintFaultStrips(picture, strips);
  paintStates(picture);
  paintColumns(picture, dimmed);
  paintArrows(picture);
  paintBreaks(picture);
  paintEnds(picture);
  paintCuts(picture);
  paintMarks(picture);
  paintFailures(picture);
  paintValueNames(picture, values);
  const taken = paintLabels(picture, strips);
  paintReceivers(picture, taken);
  if (cone !== null) paintConeNames(picture, cone, taken);
  ctx.restore();
  paintAxis(picture);
  paintFlags(picture);
  paintClocksFrom(picture);
  paintGutter(picture);
}

/** Ends the lanes and the messages under way at the cursor. Signs and texts of earlier events may reach beyond it. */
function paintEnds({ ctx, ends, layout, tokens }: Picture): void {
  if (ends === null) return;
  ctx.fillStyle = tokens.surface;
  for (const [index, { row, x }] of ends.entries()) {
    const top = index === 0 ? layout.axisBottom + 1 : row.top;
    const bottom = index === ends.length - 1 ? layout.height : row.bottom;
    ctx.fillRect(x, top, layout.width - x, bottom - top + 0.5);
  }
}

function paintArrows(picture: Picture): void {
  const { ctx, scene, tokens, radius, selection } = picture;
  const crowd = Math.max(0.32, 0.8 - scene.arrows.length / 900);
  for (const arrow of scene.arrows) {
    const isTouched =
      arrow.isSelected || arrow.isMarked || (selection?.kind === "event" && arrow.event.id === selection.id);
    const isCone = arrow.standing === "past" || arrow.standing === "future";
    const strength = arrow.standing === "concurrent" ? dimmed : 1;
    ctx.globalAlpha = isTouched ? 1 : (isCone ? Math.max(crowd, 0.75) : crowd) * strength;
    ctx.lineWidth = tokens.stroke * (isTouched ? 1.9 : isCone ? 1.15 : 0.85);
    // Lines of one pixel are the cheapest, and keep a crowd readable.
    if (!scene.hasLabels && !isTouched) ctx.lineWidth = 1;
    paintArrow(picture, arrow, radius, radius * (scene.arrows.length <= 20 ? 2 : 1.25));
  }
  ctx.globalAlpha = 1;
  ctx.setLineDash([]);
}

function paintArrow(picture: Picture, arrow: Arrow, radius: number, headPx: number): void {
  const { ctx, tokens } = picture;
  const { x1, y1, x2, y2, kind } = arrow;
  const length = Math.hypot(x2 - x1, y2 - y1);
  const tip = kind === "lost" || kind === "open" ? 0 : radius * 1.05;
  if (length < 2 && y1 === y2) return;
  ctx.strokeStyle = ctx.fillStyle = arrow.isMarked ? tokens.accent : arrowColour(picture, arrow);
  const isDashed = kind === "again" || guessedMessage(arrow.event) !== null;
  ctx.setLineDash(isDashed ? [radius, radius * 0.7] : kind === "open" ? [2, 3] : []);
  // A message that a node sent to itself is an arc, which arrives from above.
  const from: Point = y1 === y2 ? [x2, y2 - radius * 4] : [x1, y1];
  const end = towards([x2, y2], from, tip);
  ctx.beginPath();
  ctx.moveTo(x1, y1);
  if (y1 === y2) ctx.bezierCurveTo(x1, from[1], ...from, ...end);
  else ctx.lineTo(...end);
  ctx.stroke();
  if (kind === "arrived" || kind === "again") {
    ctx.setLineDash([]);
    ctx.beginPath();
    tracePath(ctx, arrowhead(from, end, headPx * 0.91));
    if (kind === "arrived") ctx.fill();
    else ctx.stroke();
  } else if (kind === "lost") {
    ctx.strokeStyle = lossColour(picture, arrow);
    ctx.lineWidth *= 1.7;
    ctx.beginPath();
    traceCross(ctx, x2, y2, radius * 0.62);
    ctx.stroke();
  }
}

function paintMarks(picture: Picture): void {
  const { ctx, scene, tokens, radius } = picture;
  const groups = Map.groupBy(
    scene.marks,
    (mark) => `${markColour(picture, mark)} ${isDimmed(picture, mark)}`,
  );
  for (const group of groups.values()) paintGroup(picture, group);
  for (const mark of scene.marks) {
    if (mark.isWarned) paintCorner(picture, mark);
    if (mark.isConflict) ring(ctx, mark, tokens.warning, tokens.stroke * 1.2, radius * 1.9);
    if (mark.isMatch) ring(ctx, mark, tokens.accent, tokens.stroke * 1.7, radius * 2.3);
    if (mark.isKey) ring(ctx, mark, tokens.accent, tokens.stroke * 0.8, radius * 1.75);
  }
}

/** Paints marks with the same colour and style. Many small paths are filled much faster than one that spans the view. */
function paintGroup(picture: Picture, group: readonly Dot[]): void {
  const { ctx, tokens, radius, scene } = picture;
  const colour = markColour(picture, group[0]!);
  const isDotted = isDimmed(picture, group[0]!);
  ctx.globalAlpha = isDotted ? 0.15 : 0.38;
  ctx.fillStyle = colour;
  for (const { x1, x2, row } of group) {
    if (x2 - x1 < 1) continue;
    // A burst has a bar behind its sign, from its first event to its last.
    ctx.beginPath();
    ctx.roundRect(x1 - radius * 0.8, row.y - radius * 0.5, x2 - x1 + radius * 1.6, radius, radius * 0.5);
    ctx.fill();
  }
  const each = (paint: "fill" | "stroke") => {
    for (const mark of group) {
      ctx.beginPath();
      traceGlyph(ctx, mark.op, mark.x, mark.row.y, sizeOf(mark, radius));
      ctx[paint]();
    }
  };
  ctx.globalAlpha = 1;
  ctx.lineJoin = "round";
  if (isDotted) {
    ctx.fillStyle = tokens.surface;
    each("fill");
    ctx.globalAlpha = 0.62;
    ctx.setLineDash(scene.hasLabels ? [1.5, 2.2] : []);
    ctx.lineWidth = scene.hasLabels ? tokens.stroke * 0.9 : 1;
    ctx.strokeStyle = colour;
    each("stroke");
    ctx.setLineDash([]);
  } else {
    // A border in the background colour separates signs from the lines behind them.
    setStroke(ctx, tokens.surface, Math.min(tokens.stroke * 1.8, radius * 0.6));
    if (scene.hasLabels) each("stroke");
    each("fill");
  }
  ctx.globalAlpha = 1;
}

/** A mark for several events is a little larger. */
function sizeOf(mark: Dot, radius: number): number {
  const count = mark.end - mark.start;
  return isOneStep(mark) ? radius : radius * (1.08 + Math.min(0.4, Math.log10(count) * 0.2));
}

/** Marks the corner of an event whose clock is wrong. */
function paintCorner({ ctx, radius, tokens }: Picture, mark: Dot): void {
  const [x, y] = [mark.x + radius * 0.7, mark.row.y - radius * 0.7];
  ctx.fillStyle = tokens.warning;
  setStroke(ctx, tokens.surface, tokens.stroke);
  ctx.beginPath();
  ctx.moveTo(x - radius * 0.2, y - radius * 1.1);
  ctx.lineTo(x + radius * 1.1, y - radius * 1.1);
  ctx.lineTo(x + radius * 1.1, y + radius * 0.2);
  ctx.closePath();
  ctx.stroke();
  ctx.fill();
}

function ring(ctx: CanvasRenderingContext2D, mark: Dot, colour: string, width: number, r: number): void {
  setStroke(ctx, colour, width);
  pill(ctx, mark, r);
}
