/** Draws notes side by side in a strip above or below the rows, each with a line to its moment. */
import { clamp, type Point } from "../../../../pictures/drawing/shapes.ts";
import { spread } from "../../../../pictures/drawing/spread.ts";
import { type ShapeBuilder, fonts } from "../../../../pictures/drawing/shape-builder.ts";
import { heightOfLines, type TextRun } from "../../../../pictures/drawing/text.ts";
import type { Note } from "./notes.ts";

export interface Strip {
  readonly height: number;
  /** `edge`: the side of the strip that is next to the rows. `pointOf`: where the line of a note ends. */
  draw(edge: number, direction: 1 | -1, pointOf: (note: Note) => Point): void;
}

const gap = 22;
const leader = 22;
const widthMax = 700;

const colourOf = ({ tone, isHighlighted }: Note): string =>
  !isHighlighted ? "text-3" : tone === "bad" ? "danger" : tone === "good" ? "ok" : "text";

/** If the notes do not fit, quiet ones are left out. */
export function stripOf(builder: ShapeBuilder, notes: readonly Note[]): Strip {
  const room = builder.width - 2 * builder.margin + gap;
  const blocks = fitted(builder, notes, room);
  const widths = blocks.map((lines) => widthOf(builder, lines));
  if (widths.reduce((sum, width) => sum + width, 0) > room) {
    const spared = notes.find(({ isHighlighted }) => !isHighlighted) ?? notes[0]!;
    if (spared.isHighlighted) builder.missing.push(spared.text);
    return stripOf(
      builder,
      notes.filter((note) => note !== spared),
    );
  }
  return {
    height: Math.max(0, ...blocks.map(heightOfLines)) + leader + 8,
    draw(edge, direction, pointOf) {
      const points = notes.map(pointOf);
      const from = builder.margin - gap / 2;
      const middles = spread(
        points.map(([x]) => x),
        widths,
        from,
        from + room,
      );
      for (const [index, note] of notes.entries()) {
        const [[x, y], middle, reach] = [points[index]!, middles[index]!, widths[index]! / 2 - gap];
        const end: Point = [clamp(x, middle - reach, middle + reach), edge + direction * (leader - 3)];
        const look = note.isHighlighted
          ? { stroke: colourOf(note), width: 2.5 }
          : { stroke: "faint", width: 1.5 };
        builder.lines.push({ kind: "path", points: [[x, y], [x, edge], end], ...look });
        const placing = {
          align: "centre",
          valign: direction > 0 ? "top" : "bottom",
          event: note.moment.event,
        } as const;
        builder.write(blocks[index]!, [middle, edge + direction * leader], placing);
      }
    },
  };
}

const widthOf = (builder: ShapeBuilder, lines: readonly TextRun[]) => builder.widest(lines) + gap;

/** The notes in the longest lines with which they fit side by side. No word is broken. */
function fitted(builder: ShapeBuilder, notes: readonly Note[], room: number): TextRun[][] {
  const parts = notes.map((note): TextRun[] => {
    const [first, second] = !note.isHighlighted
      ? builder.isNarrow
        ? [fonts.small, fonts.small]
        : [fonts.note, fonts.plain]
      : builder.isNarrow
        ? [fonts.strong, fonts.small]
        : [fonts.loud, fonts.note];
    const fill = colourOf(note);
    return [
      { text: note.text, font: first, fill },
      { text: note.note ?? "", font: second, fill },
    ];
  });
  const least = parts.map((lines) => {
    const words = lines.flatMap((line) => line.text.split(" ").map((text) => ({ ...line, text })));
    return Math.min(room - gap, widthOf(builder, words)) - gap + 1;
  });
  for (let width = widthMax; ; width -= 10) {
    const blocks = parts.map((lines, index) => builder.wrapped(lines, Math.max(width, least[index]!)));
    if (width < 100 || blocks.reduce((sum, lines) => sum + widthOf(builder, lines), 0) <= room) return blocks;
  }
}
