/**
 * Writes the diagram for paper in TikZ. It needs no TikZ library. Each page is a picture, so that LaTeX can break the
 * page between them.
 */
import { diagramOf } from "../../pictures/handouts/diagram/diagram.ts";
import { pointsPerPixel } from "../../pictures/handouts/diagram/sizes.ts";
import { colourOf, type Style } from "../../pictures/handouts/press.ts";
import type { Sheet, Text } from "../../pictures/handouts/sheet.ts";
import type { PartStory } from "../../pictures/part/story.ts";
import { shortened } from "../../pictures/story/labels.ts";
import {
  baselineOf,
  type Font,
  type Measure,
  type Point,
  type Shape,
} from "../../pictures/drawing/shapes.ts";
import type { Mark } from "../../pictures/story/types.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { hasOwnText, lineLettersMax } from "./labels.ts";
import { isRestart, wholeText } from "./sequence/quoted.ts";
import { Wording } from "./sequence/wording.ts";
import type { Source } from "./source.ts";
import { printable, texOf, widthOf } from "./tex.ts";

/** The text of an `article` is 12.1 cm wide, and 550 points high. */
const page = { widthCm: 12, points: 545 };
const stepsMax = 300;

/** LaTeX's default fonts come only in whole points. */
const pointsOf = ({ size }: Font): number => Math.floor(size * pointsPerPixel);

export const measure: Measure = (text, font) => widthOf(printable(text), pointsOf(font) / pointsPerPixel);

export function tikz(source: Source, style: Style): string {
  const { name, eventLog, warn } = source;
  const { sheets, notes } = diagramOf(
    { ...source, title: name },
    { widthCm: page.widthCm, stepsMax, footnotesOf: (partStory) => footnotesOf(eventLog, partStory) },
    measure,
  );
  const pictures = sheets.map(pictureOf).join("\n\n");
  for (const note of notes) warn(note);
  if (sheets.length > 1)
    warn(`The diagram is ${sheets.length} pictures of up to a page each: \\input it outside of a figure.`);
  if (sheets.some(({ height }) => height * pointsPerPixel > page.points))
    warn("A row is higher than a page, so it is scaled down, and its text with it: choose a shorter part.");
  if (pictures.includes("[U+"))
    warn("pdfLaTeX lacks some of the letters, so they are written as numbers. An export as PDF has them.");
  const colours = [...new Set(sheets.flatMap(({ shapes }) => shapes.flatMap(tokensOf)))].map(
    (token) => `\\definecolor{lc-${token}}{HTML}{${sixDigits(colourOf(token, style))}}%\n`,
  );
  return `% Needs \\usepackage{tikz}. Coordinates are half points, and y grows downwards.\n${colours.join("")}${pictures}\n`;
}

/** The lanes show the values of one key, and a label has few letters. Footnotes say the rest. */
function footnotesOf(eventLog: EventLog, { story, keys }: PartStory): [Mark, string][] {
  const wording = new Wording(eventLog, keys);
  const phrasesOf = (mark: Mark): (string | null)[] =>
    hasOwnText(eventLog, mark.lead)
      ? [isRestart(eventLog, mark.events[0]!) ? "after a restart" : null, wholeText(eventLog, mark)]
      : mark.events
          .flatMap((event) => wording.holdingsFrom(event))
          .map((holding) => (holding.key === story.key ? null : wording.describeStoring(holding)));
  return story.marks.flatMap((mark): [Mark, string][] => {
    const text = shortened(phrasesOf(mark).filter(Boolean).join("; "), lineLettersMax);
    return text === "" ? [] : [[mark, `${story.nameOf(mark.node)}: ${text}`]];
  });
}

const tokensOf = (shape: Shape): string[] =>
  [shape.fill, shape.stroke, shape.kind === "text" ? shape.halo : undefined].flatMap((token) => token ?? []);

/** A built style sheet has "#fff" for "#ffffff". */
const sixDigits = (colour: string): string =>
  (colour.length === 4 ? colour.replaceAll(/\w/g, "$&$&") : colour).slice(1).toUpperCase();

const rounded = (value: number): number => Number(value.toFixed(2));
const pointOf = ([x, y]: Point): string => `(${rounded(x)},${rounded(y)})`;
const lengthOf = (pixels: number): string => `${rounded(pixels * pointsPerPixel)}pt`;

function pictureOf({ width, height, shapes }: Sheet): string {
  // A single row with its footnotes may be higher than a page.
  const scale = page.points / (height * pointsPerPixel);
  const options = [
    `x=${lengthOf(1)}, y=-${lengthOf(1)}, line cap=round, line join=round`,
    ...(scale < 1 ? [`scale=${scale.toFixed(3)}, transform shape`] : []),
    "words/.style={anchor=base west, inner sep=0pt, outer sep=0pt}",
  ];
  const lines = [
    `\\useasboundingbox (0,0) rectangle ${pointOf([width, height])};`,
    ...shapes.map((shape) => (shape.kind === "text" ? nodeOf(shape) : pathOf(shape))),
  ];
  return `\\noindent\\begin{tikzpicture}[${options.join(", ")}]\n${lines.map((line) => `  ${line}\n`).join("")}\\end{tikzpicture}`;
}

/** TikZ cannot draw a line around letters, so their halo is a box. */
function nodeOf(shape: Text): string {
  const { text, font, at, fill, halo, opacity } = shape;
  const options = [
    "words",
    `text=lc-${fill}`,
    halo !== undefined && `fill=lc-${halo}`,
    opacity !== undefined && `opacity=${opacity}`,
  ];
  const [points, family] = [pointsOf(font), font.isMono === true ? "\\ttfamily" : "\\sffamily"];
  const face = `${family}${font.weight >= 600 ? "\\bfseries" : ""}\\fontsize{${points}}{${points}}\\selectfont`;
  return `\\node[${options.filter(Boolean).join(", ")}, font=${face}] at ${pointOf([at[0], baselineOf(shape)])} {${texOf(printable(text))}};`;
}

function pathOf(shape: Exclude<Shape, Text>): string {
  const { fill, stroke, width = 1, dash = [], opacity } = shape;
  const pattern = dash.map((length, index) => `${index % 2 === 0 ? "on" : "off"} ${lengthOf(length)}`);
  const options = [
    fill !== undefined && `fill=lc-${fill}`,
    stroke !== undefined && `draw=lc-${stroke}, line width=${lengthOf(width)}`,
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
