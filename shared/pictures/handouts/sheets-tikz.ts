/**
 * Writes sheets in TikZ. It needs no TikZ library. Each sheet is a picture, so that LaTeX can break the page between
 * them. This module brings no fonts with it.
 */
import { quotedList } from "../../text/listed.ts";
import { baselineOf, type Measure, type Point, type Shape } from "../drawing/shapes.ts";
import { colourOf, type Style } from "./press.ts";
import type { Text } from "../drawing/text.ts";
import { legibleScale, pointsPerCm, type Sheet, smallTextNotes } from "./sheet.ts";
import { printable, texOf, unprintableIn } from "./tex.ts";

/** The text of an `article` is 12.1 cm wide, and 550 points high. */
export const texPage = { widthCm: 12, points: 545 };
/** The points for a pixel, before the picture is scaled to its width. */
const unitPoints = 0.5;
/** LaTeX's default fonts come only in some sizes, so this one is scaled. Its letters are wide, like the window's. */
const fontPoints = 8;

export interface Tikz {
  readonly text: string;
  /** Sentences about what it does not show. */
  readonly notes: readonly string[];
}

/** A sheet without a size on paper fits the text of an `article`. */
const onPaper = (sheet: Sheet): Sheet => ({
  ...sheet,
  pointsPerPixel:
    sheet.pointsPerPixel ??
    Math.min((texPage.widthCm * pointsPerCm) / sheet.width, texPage.points / sheet.height),
});

/** A picture of the screen keeps its layout, so it grows beyond the text of an `article` until it can be read. */
export function legibleInTex(shown: Sheet): { readonly sheet: Sheet; readonly notes: readonly string[] } {
  const pointsPerPixel = legibleScale(shown);
  if (pointsPerPixel <= onPaper(shown).pointsPerPixel!) return { sheet: shown, notes: [] };
  const cm = ((shown.width * pointsPerPixel) / pointsPerCm).toFixed(1);
  return {
    sheet: { ...shown, pointsPerPixel },
    notes: [
      `The picture is ${cm} cm wide, so that its text can be read. For a smaller page, make the window narrower, or export a diagram.`,
    ],
  };
}

/** `measure`: that with which the sheets were laid out. */
export function tikzOf(laidOut: readonly Sheet[], style: Style, measure: Measure): Tikz {
  const sheets = laidOut.map(onPaper);
  const shapes = sheets.flatMap((sheet) => sheet.shapes);
  const lacking = new Set(
    shapes.flatMap((shape) => (shape.kind === "text" ? unprintableIn(shape.text) : [])),
  );
  const notes = smallTextNotes(sheets);
  if (sheets.length > 1)
    notes.push(
      `The diagram is ${sheets.length} pictures of up to a page each: \\input it outside of a figure.`,
    );
  if (lacking.size > 0)
    notes.push(
      `pdfLaTeX lacks some of the letters, so they are written as numbers: ${quotedList([...lacking])}. An export as PDF has them.`,
    );
  const lines = [
    "% Needs \\usepackage{tikz}. \\pictureWidth sets the size. Coordinates are pixels, and y grows downwards.",
    ...[...new Set(shapes.flatMap(tokensOf))].map(
      (token) => `\\definecolor{${nameOf(token)}}{HTML}{${sixDigits(colourOf(token, style))}}%`,
    ),
    sheets.map((sheet) => pictureOf(sheet, measure)).join("\n\n"),
  ];
  return { text: `${lines.join("\n")}\n`, notes };
}

const tokensOf = (shape: Shape): string[] =>
  [shape.fill, shape.stroke, shape.kind === "text" ? shape.halo : undefined].flatMap((token) => token ?? []);

/** A built style sheet has "#fff" for "#ffffff". */
const sixDigits = (colour: string): string =>
  (colour.length === 4 ? colour.replaceAll(/\w/g, "$&$&") : colour).slice(1).toUpperCase();

const rounded = (value: number): number => Number(value.toFixed(2));
const pointOf = ([x, y]: Point): string => `(${rounded(x)},${rounded(y)})`;
const lengthOf = (pixels: number): string => `${rounded(pixels * unitPoints)}pt`;

const nameOf = (colour: string): string => `lc-${colour.replace("#", "")}`;

/** The box keeps a large picture out of the argument of a macro, which would fill TeX's memory. */
function pictureOf({ width, height, shapes, pointsPerPixel = unitPoints }: Sheet, measure: Measure): string {
  const options = [
    `x=${lengthOf(1)}, y=-${lengthOf(1)}, line cap=round, line join=round`,
    "words/.style={anchor=base west, inner sep=0pt, outer sep=0pt}",
  ];
  const frame = `(0,0) rectangle ${pointOf([width, height])};`;
  const lines = [
    `\\useasboundingbox ${frame}`,
    `\\clip ${frame}`,
    ...shapes.flatMap((shape) => (shape.kind === "text" ? nodeOf(shape, measure) : pathOf(shape))),
  ];
  const cm = Math.floor((width * pointsPerPixel * 1_000) / pointsPerCm + 1e-6) / 1_000;
  return [
    `\\noindent{\\def\\pictureWidth{${cm}cm}\\frenchspacing`,
    `\\setbox0=\\hbox{\\begin{tikzpicture}[${options.join(", ")}]`,
    ...lines.map((line) => `  ${line}`),
    "\\end{tikzpicture}}\\resizebox{\\pictureWidth}{!}{\\box0}}",
  ].join("\n");
}

/**
 * A text gets the width with which it was laid out, whatever font the document has. TikZ cannot draw a line around
 * letters, so their halo is a box.
 */
function nodeOf(shape: Text, measure: Measure): string[] {
  const { text, font, at, fill = "text", halo, opacity } = shape;
  const width = measure(text, font);
  if (text.trim() === "" || width === 0) return [];
  const scale = (font.size * unitPoints) / fontPoints;
  const family = font.isMono === true ? "\\ttfamily" : `\\sffamily${font.weight >= 600 ? "\\bfseries" : ""}`;
  const options = [
    "words",
    `text=${nameOf(fill)}`,
    halo !== undefined && `fill=${nameOf(halo)}`,
    opacity !== undefined && `opacity=${opacity}`,
    `yscale=${Number(scale.toFixed(3))}`,
    `font=${family}\\fontsize{${fontPoints}}{${fontPoints}}\\selectfont`,
  ];
  const fitted = `\\resizebox{${lengthOf(width)}}{\\height}{\\vphantom{x}${texOf(printable(text))}}`;
  return [
    `\\node[${options.filter(Boolean).join(", ")}] at ${pointOf([at[0], baselineOf(shape)])} {${fitted}};`,
  ];
}

function pathOf(shape: Exclude<Shape, Text>): string {
  const { fill, stroke, width = 1, dash = [], opacity } = shape;
  const pattern = dash.map((length, index) => `${index % 2 === 0 ? "on" : "off"} ${lengthOf(length)}`);
  const options = [
    fill !== undefined && `fill=${nameOf(fill)}`,
    stroke !== undefined && `draw=${nameOf(stroke)}, line width=${lengthOf(width)}`,
    shape.isBlunt === true && "line cap=butt",
    dash.length > 0 && `dash pattern=${pattern.join(" ")}`,
    opacity !== undefined && `opacity=${opacity}`,
  ];
  return `\\path[${options.filter(Boolean).join(", ")}] ${outlineOf(shape)};`;
}

function outlineOf(shape: Exclude<Shape, Text>): string {
  if (shape.kind === "circle") return `${pointOf(shape.centre)} circle (${lengthOf(shape.radius)})`;
  if (shape.kind === "path")
    return [...shape.points.map(pointOf), ...(shape.isClosed === true ? ["cycle"] : [])].join(" -- ");
  const { left, top, bottom } = shape.box;
  const right = Math.max(left, shape.box.right);
  const radius = Math.min(shape.radius ?? 0, (right - left) / 2, (bottom - top) / 2);
  const corners = radius > 0 ? `[rounded corners=${lengthOf(radius)}] ` : "";
  return `${corners}${pointOf([left, top])} rectangle ${pointOf([right, bottom])}`;
}
