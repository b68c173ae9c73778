/** Paints notes and bookmarks in their strip above the lanes, each with a line to what it is about. */
import type { Note } from "../../../shared/contract/annotations.ts";
import { fillRect, setFont, setStroke, strokeLine } from "./canvas.ts";
import type { Picture } from "./picture.ts";

export interface PlacedNote {
  readonly note: Note;
  readonly x: number;
  /** The height of the note's event. Null for a moment, or when the event's lane is not in sight. */
  readonly y: number | null;
}

/** The room in px in which a note can be clicked. */
export interface NoteBox {
  readonly note: Note;
  readonly left: number;
  readonly right: number;
}

/** Cuts a text so that it fits a width in the present font. */
export function cutToFit(ctx: CanvasRenderingContext2D, label: string, room: number): string {
  const { width } = ctx.measureText(label);
  if (width <= room) return label;
  const length = Math.floor((label.length * room) / width) - 2;
  return length < 2 ? "" : `${label.slice(0, length).trimEnd()}…`;
}

export function paintBookmark(ctx: CanvasRenderingContext2D, x: number, top: number, height: number): void {
  const half = height * 0.36;
  ctx.beginPath();
  ctx.moveTo(x - half, top);
  ctx.lineTo(x + half, top);
  ctx.lineTo(x + half, top + height);
  ctx.lineTo(x, top + height * 0.68);
  ctx.lineTo(x - half, top + height);
  ctx.fill();
}

export function paintNotes(
  { ctx, layout, radius, tokens }: Picture,
  notes: readonly PlacedNote[],
): NoteBox[] {
  const em = tokens.size;
  const top = layout.flagsBottom + em * 0.1;
  const inSight = notes.filter(({ x }) => x >= layout.gutter && x <= layout.width).sort((a, b) => a.x - b.x);
  setFont(ctx, `550 ${em * 0.9}px ${tokens.font}`);
  setStroke(ctx, tokens.warning, tokens.stroke * 0.8);
  let taken = layout.gutter;
  return inSight.map(({ note, x, y }, index) => {
    ctx.setLineDash([2, 3]);
    strokeLine(ctx, x, top + em, x, y === null ? layout.height : y - radius);
    ctx.setLineDash([]);
    const text = note.text.replaceAll(/\s+/g, " ");
    const [before, after] = [x - taken - em * 1.4, (inSight[index + 1]?.x ?? layout.width) - x - em * 1.4];
    const isBefore = before > after && ctx.measureText(text).width > after;
    const label = cutToFit(ctx, text, isBefore ? before : after);
    const { width } = ctx.measureText(label);
    const left = isBefore ? x - em * 0.7 - width : x + em * 0.7;
    fillRect(ctx, tokens.surface, [left, top, width, em]);
    ctx.fillStyle = tokens.text;
    ctx.fillText(label, left, top + em * 0.5);
    ctx.fillStyle = tokens.warning;
    paintBookmark(ctx, x, top, em);
    taken = Math.max(x + em * 0.6, left + width);
    return { note, left: Math.min(x - em * 0.6, left), right: taken };
  });
}
