/** Writes sheets as one PDF: a page and a bookmark for each, with vector drawings and text that can be selected. */
import { PDFDocument } from "pdfkit";
import { toBytes } from "pdfkit/output";
import { baselineOf, haloOf, type Shape } from "../drawing/shapes.ts";
import { facesOf } from "./fonts.ts";
import { pathOf } from "../drawing/path.ts";
import { colourOf, type Press } from "./press.ts";
import { outlinedSvg } from "./sheet-svg.ts";
import type { Text } from "../drawing/text.ts";
import type { Sheet } from "./sheet.ts";
import type { Run, Typesetter } from "./typesetter.ts";

/** In points. Presentation programs make their slides 7.5 inches high. */
const slideHeight = 540;
/** Pixels for each one of the slide, in the pictures of letters that only the host can draw. */
const letterScale = 4;
/** With a list of features, PDFKit sets the line as a whole, as it was measured, and not word by word. */
const asLine = () => ({ lineBreak: false, baseline: "alphabetic", features: [] as [] }) as const;

interface Job {
  readonly pdf: PDFDocument;
  readonly press: Press;
  readonly typesetter: Typesetter;
}

export async function pdfOf(
  title: string,
  sheets: readonly Sheet[],
  press: Press,
  typesetter: Typesetter,
): Promise<Uint8Array> {
  const info = { Title: title, Creator: "Lightcone" };
  const pdf = new PDFDocument({ autoFirstPage: false, font: null, displayTitle: true, info });
  const bytes = toBytes(pdf);
  const job = { pdf, press, typesetter };
  for (const { caption, width, height, shapes, pointsPerPixel } of sheets) {
    const scale = pointsPerPixel ?? slideHeight / height;
    pdf.addPage({ size: [width * scale, height * scale], margin: 0 });
    pdf.outline.addItem(caption);
    pdf.scale(scale).lineCap("round").lineJoin("round");
    for (const shape of shapes) {
      pdf.save();
      if (shape.opacity !== undefined) pdf.opacity(shape.opacity);
      if (shape.kind !== "text") draw(shape, job);
      else for (const run of typesetter.runsOf(shape.text, shape.font)) await write(run, shape, job);
      pdf.restore();
    }
  }
  pdf.end();
  return bytes;
}

function draw(shape: Exclude<Shape, Text>, { pdf, press }: Job): void {
  const [fill, stroke] = [shape.fill, shape.stroke].map((token) => token && colourOf(token, press));
  const { width = 1, dash = [] } = shape;
  pdf.lineWidth(width);
  if (shape.isBlunt === true) pdf.lineCap("butt");
  // PDFKit refuses the length 0, with which dots are drawn.
  if (dash.length > 0) pdf.dash(dash.map((length) => Math.max(length, 0.01)));
  if (fill !== undefined && stroke !== undefined) pdf.path(pathOf(shape)).fillAndStroke(fill, stroke);
  else if (fill !== undefined) pdf.path(pathOf(shape)).fill(fill);
  else if (stroke !== undefined) pdf.path(pathOf(shape)).stroke(stroke);
}

async function write(run: Run, shape: Text, job: Job): Promise<void> {
  const [{ pdf, press, typesetter }, { font, halo }] = [job, shape];
  const [x, y, fill] = [shape.at[0], baselineOf(shape), colourOf(shape.fill ?? "text", press)];
  const outline = () => pdf.path(typesetter.outlineOf(run, font, x, y));
  pdf.lineWidth(haloOf(font));
  if (typesetter.isForHost(run)) await paint(run, shape, job);
  else if (run.file === null) outline().fill(fill);
  // A halo of outlines, so that a search does not find the text twice.
  else if (halo !== undefined) outline().stroke(colourOf(halo, press));
  pdf
    .font(run.file ?? facesOf(font)[0].file)
    .fontSize(font.size)
    .fillColor(fill);
  if (run.file !== null) return void pdf.text(run.text, x + run.left, y, asLine());
  // Letters without a font can still be found and copied: an invisible sign stands for them.
  pdf.save().opacity(0).markContent("Span", { actual: run.text });
  pdf
    .text("?", x + run.left, y, asLine())
    .endMarkedContent()
    .restore();
}

/** Puts in a picture of letters that only the host can draw. */
async function paint(run: Run, shape: Text, { pdf, press, typesetter }: Job): Promise<void> {
  const { size } = shape.font;
  const room = { width: Math.ceil(run.width + size), height: Math.ceil(2 * size) };
  const alone: Text = { ...shape, opacity: 1, text: run.text, at: [size / 2, size] };
  const svg = outlinedSvg({ caption: run.text, ...room, shapes: [alone] }, press, typesetter);
  pdf.image(
    await press.rasterise(svg, letterScale),
    shape.at[0] + run.left - size / 2,
    shape.at[1] - size,
    room,
  );
}
