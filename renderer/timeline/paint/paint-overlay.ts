/**
 * Paints everything that changes with the pointer and the cursor on its own canvas, so that the picture below does not
 * have to be painted again.
 */
import type { EventOperation } from "../../../shared/events/event.ts";
import { traceGlyph } from "../../base/ui/glyphs.ts";
import type { Layout } from "../lanes/layout.ts";
import type { Arrow, Dot, Scene } from "../scene.ts";
import { clipTo, fillRect, setFont, setStroke, strokeLine, type Pen } from "./canvas.ts";

export interface OverlayPicture extends Pen {
  readonly layout: Layout;
  readonly scene: Scene;
  readonly radius: number;
  readonly selected: number | null;
  /** The place and the sign of the selected event. It is drawn here when the filter hides the event below. */
  readonly place: { readonly x: number; readonly y: number; readonly op: EventOperation } | null;
  readonly hoveredMark: Dot | null;
  readonly hoveredArrow: Arrow | null;
  /** The time cursor with its text. */
  readonly cursor: {
    readonly x: number;
    readonly text: string;
    /** True when nothing after the cursor is drawn. Then the lanes themselves show where it is. */
    readonly isEnd: boolean;
  } | null;
  /** The range chosen with Shift and drag, in px. */
  readonly span: { readonly x1: number; readonly x2: number; readonly text: string } | null;
  /** The ruler between two events. `y` is null for an event whose lane is not in sight. */
  readonly ruler: {
    readonly ends: readonly { readonly x: number; readonly y: number | null }[];
    readonly text: string | null;
  };
  /** The height at which a lane that is being dragged would be dropped. */
  readonly dropY: number | null;
  /** Position of the present in px while the session is live. */
  readonly now: number | null;
}

export function paintOverlay(picture: OverlayPicture): void {
  const { ctx, layout } = picture;
  clipTo(ctx, [layout.gutter, 0, layout.width - layout.gutter, layout.height]);
  paintNow(picture);
  paintHovered(picture);
  paintSelected(picture);
  paintSpan(picture);
  paintRuler(picture);
  paintCursor(picture);
  ctx.restore();
  if (picture.dropY !== null) fillRect(ctx, picture.tokens.accent, [0, picture.dropY - 1.5, layout.width, 3]);
}

function paintRuler({ ctx, layout, radius, ruler: { ends, text }, tokens }: OverlayPicture): void {
  const [anchor, other] = ends;
  setStroke(ctx, tokens.text, tokens.stroke);
  if (anchor?.y != null) circle(ctx, anchor.x, anchor.y, radius * 1.5);
  if (anchor === undefined || other === undefined || text === null) return;
  const y = (layout.axisBottom + layout.flagsBottom) / 2;
  const left = Math.max(layout.gutter, Math.min(anchor.x, other.x));
  const right = Math.min(layout.width, Math.max(anchor.x, other.x));
  if (left > right) return;
  const height = layout.flagsBottom - layout.axisBottom - tokens.size * 0.25;
  fillRect(ctx, tokens.surface, [layout.gutter, layout.axisBottom, layout.width, height]);
  fillRect(ctx, tokens.text, [left, y - tokens.stroke / 2, right - left, tokens.stroke]);
  for (const end of ends)
    ctx.fillRect(end.x - 0.5, y - 5, 1, Math.max(10, (end.y ?? layout.height) - radius * 5 - y + 5));
  tag({ ctx, layout, tokens }, text, (left + right) / 2, y);
}

function paintNow({ ctx, layout, now, tokens }: OverlayPicture): void {
  if (now !== null) fillRect(ctx, tokens.ok, [now, layout.axisBottom, tokens.stroke, layout.height], 0.5);
}

function paintHovered({ ctx, hoveredArrow, hoveredMark, radius, tokens }: OverlayPicture): void {
  setStroke(ctx, tokens.text, tokens.stroke);
  if (hoveredMark !== null) pill(ctx, hoveredMark, radius * 2);
  if (hoveredArrow === null) return;
  setStroke(ctx, tokens[hoveredArrow.op], tokens.stroke * 2);
  strokeLine(ctx, hoveredArrow.x1, hoveredArrow.y1, hoveredArrow.x2, hoveredArrow.y2);
}

function paintSelected({ ctx, layout, place, radius, scene, selected, tokens }: OverlayPicture): void {
  if (selected === null) return;
  setStroke(ctx, tokens.accent, tokens.stroke * 2);
  const mark = scene.marks.find(({ track, start, end }) => holds(track.events, start, end, selected));
  if (mark !== undefined) pill(ctx, mark, radius * 2.2);
  else if (place !== null) {
    circle(ctx, place.x, place.y, radius * 2.2);
    ctx.fillStyle = tokens[place.op];
    ctx.beginPath();
    traceGlyph(ctx, place.op, place.x, place.y, radius);
    ctx.fill();
  }
  const lost = scene.arrows.find((arrow) => arrow.kind === "lost" && arrow.event.id === selected);
  if (lost !== undefined) circle(ctx, lost.x2, lost.y2, radius * 1.7);
  const flag = scene.flags.find((candidate) => candidate.event.id === selected);
  if (flag !== undefined) circle(ctx, flag.x + 2, (layout.axisBottom + layout.flagsBottom) / 2, radius * 1.7);
}

function holds(events: readonly { readonly id: number }[], start: number, end: number, id: number): boolean {
  for (let index = start; index < end; index++) if (events[index]!.id === id) return true;
  return false;
}

function circle(ctx: CanvasRenderingContext2D, x: number, y: number, r: number): void {
  ctx.beginPath();
  ctx.arc(x, y, r, 0, Math.PI * 2);
  ctx.stroke();
}

export function pill(ctx: CanvasRenderingContext2D, { x1, x2, row }: Dot, r: number): void {
  ctx.beginPath();
  ctx.roundRect(x1 - r, row.y - r, x2 - x1 + r * 2, r * 2, r);
  ctx.stroke();
}

function paintSpan({ ctx, layout, span, tokens }: OverlayPicture): void {
  if (span === null) return;
  const [left, right] = [Math.min(span.x1, span.x2), Math.max(span.x1, span.x2)];
  fillRect(ctx, tokens.accent, [left, layout.axisBottom, right - left, layout.height], 0.14);
  ctx.fillRect(left, layout.axisBottom, tokens.stroke, layout.height);
  ctx.fillRect(right - tokens.stroke, layout.axisBottom, tokens.stroke, layout.height);
  tag({ ctx, layout, tokens }, span.text, (left + right) / 2, layout.height - tokens.size * 1.4);
}

function paintCursor({ ctx, cursor, layout, tokens }: OverlayPicture): void {
  if (cursor === null) return;
  ctx.fillStyle = tokens.accent;
  const height = cursor.isEnd ? layout.axisBottom : layout.height;
  ctx.fillRect(cursor.x - tokens.stroke * 0.75, 0, tokens.stroke * 1.5, height);
  // A cursor out of view has its text at the edge, which must not be read as the time there.
  const label =
    cursor.x < layout.gutter
      ? `← ${cursor.text}`
      : cursor.x > layout.width
        ? `${cursor.text} →`
        : cursor.text;
  tag({ ctx, layout, tokens }, label, cursor.x, layout.axisBottom / 2);
}

/** Draws text on a background, inside the picture. */
function tag({ ctx, layout, tokens }: Pen & { layout: Layout }, label: string, x: number, y: number): void {
  setFont(ctx, `600 ${tokens.size * 0.82}px ${tokens.mono}`, "center");
  const half = ctx.measureText(label).width / 2 + tokens.size * 0.5;
  const middle = Math.min(Math.max(x, layout.gutter + half), layout.width - half);
  ctx.fillStyle = tokens.accent;
  ctx.beginPath();
  ctx.roundRect(middle - half, y - tokens.size * 0.75, half * 2, tokens.size * 1.5, tokens.size * 0.3);
  ctx.fill();
  ctx.fillStyle = tokens.surface;
  ctx.fillText(label, middle, y);
}
