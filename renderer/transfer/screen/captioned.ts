/** Makes the sheet of a view: its shapes as they are, between its title and the sentences that the window has around it. */
import { type Measure, moved, type Shape } from "../../../shared/pictures/drawing/shapes.ts";
import { heightOf, paragraph, wrap } from "../../../shared/pictures/drawing/text.ts";
import { type Sheet, sheetOf } from "../../../shared/pictures/handouts/sheet.ts";

export interface Drawing {
  readonly width: number;
  readonly height: number;
  readonly shapes: readonly Shape[];
  /** How to read it, and what it does not show. */
  readonly sentences: readonly string[];
}

/** `em`: the font size in pixels. Title and sentences cover what reaches out of the drawing. */
export function captioned(title: string, drawing: Drawing, em: number, measure: Measure): Sheet {
  const width = Math.ceil(drawing.width);
  const block = (texts: readonly string[], top: number, weight: number, fill: string) => {
    const font = { size: em, weight };
    const lines = texts.flatMap((text) => wrap(text, font, width - 3 * em, measure));
    const bottom = Math.ceil(top + heightOf(lines, font) + (lines.length === 0 ? 0 : em));
    const ground: Shape = { kind: "box", box: { left: 0, top, right: width, bottom }, fill: "surface" };
    return { bottom, shapes: [ground, ...paragraph(lines, 1.5 * em, top + em / 2, font, fill)] };
  };
  const head = block([title], 0, 600, "text");
  const foot = block(drawing.sentences, head.bottom + drawing.height, 500, "text-2");
  const shapes = drawing.shapes.map((shape) => moved(shape, [0, head.bottom]));
  return sheetOf({ caption: title, width, height: foot.bottom }, [shapes, head.shapes, foot.shapes]);
}
