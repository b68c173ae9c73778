/**
 * A space-time diagram in TikZ, with the signs and colours of the window's story. It needs no TikZ library. A diagram
 * that is higher than a page is several pictures, between which LaTeX can break the page.
 */
import type { Point } from "../../pictures/story/picture/shapes.ts";
import { diagramOf } from "./sequence/diagram.ts";
import {
  broken,
  type Figure,
  figureOf,
  font,
  type Label,
  leading,
  type Placed,
  textWidth,
} from "./sequence/figure.ts";
import { type Stretch, stretchesOf } from "./sequence/stretches.ts";
import { printable, texOf, widthOf } from "./tex.ts";
import type { Diagram, StepRow } from "./sequence/types.ts";
import { cutSentence, cutWarning } from "../../pictures/part/left-out.ts";
import type { Source } from "./source.ts";

const rowsMax = 300;
/** The text of an `article` is 550 points high. The rest is for a caption. */
const pageHeight = 515;

/** The window's light theme. */
const colours = {
  ink: "4A5463",
  faint: "AAB2BF",
  cut: "C2255C",
  "cut-soft": "FDF1F6",
  ground: "EEF1F6",
  "value-1": "0F6644",
  "value-2": "854A00",
  "value-3": "1D4FA8",
  "value-4": "7A2F9E",
};

const styles = `font=\\sffamily\\fontsize{${font.size}}{${leading}}\\selectfont,
  words/.style={inner sep=0pt, outer sep=0pt},
  lane/.style={lc-faint, line width=0.6pt},
  leader/.style={lc-faint, densely dotted},
  message/.style={-stealth, line width=0.55pt, shorten >=2.2pt},
  lost/.style={line width=0.55pt},
  under way/.style={-stealth, densely dashed, line width=0.55pt},
  step/.pic={\\fill (0pt,0pt) circle (1.6pt);},
  write/.pic={\\fill (0pt,3pt) -- (3pt,-2.2pt) -- (-3pt,-2.2pt) -- cycle;},
  read/.pic={\\draw[fill=white, line width=0.9pt] (0pt,0pt) circle (2.1pt);},
  start/.pic={\\fill (0pt,-3pt) -- (3pt,2.2pt) -- (-3pt,2.2pt) -- cycle;},
  cross/.pic={\\draw[line width=1pt] (-2.2pt,-2.2pt) -- (2.2pt,2.2pt) (-2.2pt,2.2pt) -- (2.2pt,-2.2pt);}`;

const signs: Readonly<Record<StepRow["sign"], string>> = {
  step: "step",
  action: "write",
  timer: "step",
  output: "read",
  write: "write",
  read: "read",
  start: "start",
  join: "start",
  discard: "cross",
  failure: "cross",
};

/** A part of the figure that is one picture. All pages have the same coordinates. */
interface Page {
  readonly top: number;
  readonly bottom: number;
}

const pointOf = ([x, y]: Point): string => `(${Number(x.toFixed(1))},${Number(y.toFixed(1))})`;
const pathOf = (...points: readonly Point[]): string => points.map(pointOf).join(" -- ");
const boxOf = (left: number, right: number, { top, bottom }: Page): string =>
  `${pointOf([left, top])} rectangle ${pointOf([right, bottom])}`;

export function* tikz(source: Source): Generator<string> {
  const diagram = withShortNames(diagramOf(source, rowsMax));
  const figure = figureOf(diagram);
  const stretches = stretchesOf(figure);
  const remarks = broken(remarksOf(diagram, stretches), figure.width - 2);
  // Dozens of lanes do not fit side by side at full size.
  const scale = textWidth / figure.width;
  const pages = pagesOf(
    figure,
    pageHeight / scale - namesHeight(diagram, figure) - (remarks.length + 2) * leading,
  );
  const pictures = pages.map((page, index) => {
    const below = index + 1 < pages.length ? [`Continued in part ${index + 2} of ${pages.length}.`] : remarks;
    const onPage = figure.placed.filter(({ at }) => at[1] > page.top && at[1] <= page.bottom);
    const lines = [
      ...stretches.flatMap((stretch) =>
        stretch.kind === "partition" ? stretchLines(diagram, figure, stretch, page) : [],
      ),
      ...laneLines(diagram, figure, page),
      ...stretches.flatMap((stretch) =>
        stretch.kind === "partition" ? [] : stretchLines(diagram, figure, stretch, page),
      ),
      ...onPage.flatMap((placed) => stripLines(figure, placed)),
      ...figure.placed.flatMap((placed) => messageLines(placed, page)),
      ...onPage.flatMap((placed) => rowLines(figure, placed)),
      ...below.map((line, place) =>
        textLine(line, [0, page.bottom + (place + 1.5) * leading], "west", "lc-ink"),
      ),
    ];
    const scaled = scale === 1 ? "" : ` scale=${(scale - 0.0005).toFixed(3)}, transform shape,`;
    return `\\noindent\\begin{tikzpicture}[x=1pt, y=-1pt,${scaled} ${styles}]\n${lines.map((line) => `  ${line}\n`).join("")}\\end{tikzpicture}`;
  });
  warnAbout(source, diagram, pictures);
  yield `% Needs \\usepackage{tikz}. Coordinates are points, and y grows downwards.\n`;
  for (const [name, colour] of Object.entries(colours)) yield `\\definecolor{lc-${name}}{HTML}{${colour}}%\n`;
  yield `${pictures.join("\n\n")}\n`;
}

function warnAbout({ warn }: Source, { beyond }: Diagram, pictures: readonly string[]): void {
  if (beyond > 0) warn(cutWarning(beyond));
  if (pictures.length > 1)
    warn(`The diagram is ${pictures.length} pictures of up to a page each: \\input it outside of a figure.`);
  if (pictures.some((picture) => picture.includes("[U+")))
    warn("pdfLaTeX lacks some of the letters, so they are written as numbers. An export as PDF has them.");
}

function remarksOf({ remarks, beyond }: Diagram, stretches: readonly Stretch[]): string[] {
  const has = (kind: Stretch["kind"]) =>
    stretches.some((each) => each.kind === kind && (each.kind !== "band" || each.tones.length > 0));
  const legend = [
    "Time runs downwards, not to scale.",
    ...(has("band") ? ["The colour of a lane is the value that it holds."] : []),
    ...(has("bar") ? ["A bar lasts as long as a request or a span."] : []),
  ];
  return [...(beyond === 0 ? [] : [cutSentence(beyond)]), legend.join(" "), ...remarks];
}

/** A page ends between two rows, where it cuts no label, few messages, and no caption from what it is about. */
function pagesOf({ placed, bottom }: Figure, height: number): Page[] {
  const pages: Page[] = [];
  let reach = 0;
  const breaks = placed.flatMap(({ row, at, label }, index) => {
    reach = Math.max(reach, at[1] + 1.5, label?.box.bottom ?? 0);
    const rest = placed.slice(index + 1);
    const y = reach + 0.5;
    if (rest.some((next) => Math.min(next.at[1] - 1, next.label?.box.top ?? Infinity) < y)) return [];
    const messages = rest.filter(({ from }) => from !== null && from[1] < y).length;
    return [{ y, cuts: messages + Number(row.kind === "caption") }];
  });
  let top = 0;
  while (bottom - top > height) {
    const worth = ({ y, cuts }: (typeof breaks)[number]) => y - cuts * 25;
    const fitting = breaks.filter(({ y }) => y > top && y <= top + height);
    const end = fitting.toSorted((a, b) => worth(b) - worth(a))[0]?.y ?? top + height;
    pages.push({ top, bottom: end });
    top = end;
  }
  return [...pages, { top, bottom }];
}

const nameWidthMax = 90;

/** A long name is cut and numbered, because several may begin alike. A remark has all of it. */
function withShortNames(diagram: Diagram): Diagram {
  const whole: string[] = [];
  const lanes = diagram.lanes.map(({ node, name }) => {
    if (broken([name], nameWidthMax).length === 1) return { node, name: printable(name) };
    whole.push(`#${whole.length + 1} is ${name}`);
    const beginning = broken([name], nameWidthMax * 0.7)[0]!.replace(/\[[U+\dA-F]*$/, "");
    return { node, name: `${beginning}… #${whole.length}` };
  });
  return {
    ...diagram,
    lanes,
    remarks: [...(whole.length === 0 ? [] : [`${whole.join(", ")}.`]), ...diagram.remarks],
  };
}

const widestName = ({ lanes }: Diagram): number =>
  1.1 * Math.max(...lanes.map(({ name }) => widthOf(name, font)));
/** Names that do not fit side by side stand upright. */
const namesHeight = (diagram: Diagram, { pitch }: Figure): number =>
  widestName(diagram) > pitch ? widestName(diagram) + 3 : 12;

function laneLines(diagram: Diagram, figure: Figure, { top, bottom }: Page): string[] {
  const place = widestName(diagram) > figure.pitch ? "rotate=90, anchor=west" : "anchor=base";
  return [
    `\\path ${pathOf([0, top], [figure.width, top])};`,
    ...diagram.lanes.flatMap(({ node, name }) => [
      `\\node[words, ${place}] at ${pointOf([figure.xOf(node), top - 3])} {\\bfseries ${texOf(name)}};`,
      `\\draw[lane] ${pathOf([figure.xOf(node), top], [figure.xOf(node), bottom])};`,
    ]),
  ];
}

function stretchLines({ lanes }: Diagram, figure: Figure, stretch: Stretch, page: Page): string[] {
  const part = { top: Math.max(stretch.top, page.top), bottom: Math.min(stretch.bottom, page.bottom) };
  if (part.top >= part.bottom) return [];
  const upright = (x: number) => pathOf([x, part.top], [x, part.bottom]);
  if (stretch.kind === "partition") {
    const [left, right] = [figure.xOf(lanes[0]!.node) - 7, figure.xOf(lanes.at(-1)!.node) + 7];
    return [`\\fill[lc-cut-soft] ${boxOf(left, right, part)};`];
  }
  const x = figure.xOf(stretch.node);
  if (stretch.kind === "gap")
    return [`\\filldraw[fill=lc-ink!8, draw=lc-ink, densely dashed] ${boxOf(x - 5, x + 5, part)};`];
  if (stretch.kind === "halt")
    return [`\\draw[white, line width=1pt] ${upright(x)};`, `\\draw[lc-cut, dotted] ${upright(x)};`];
  if (stretch.kind === "bar") {
    const colour = stretch.hasFailed ? "lc-cut" : "lc-ink";
    return [`\\draw[${colour}!55, line width=1.4pt] ${upright(x - 5 - stretch.depth * 2)};`];
  }
  const width = 7 / stretch.tones.length;
  return stretch.tones.map(
    (tone, index) =>
      `\\fill[lc-${tone}!30] ${boxOf(x - 3.5 + index * width, x - 3.5 + (index + 1) * width, part)};`,
  );
}

/** The part of a message that lies on a page. */
function messageLines({ row, from, at }: Placed, { top, bottom }: Page): string[] {
  const message = row.kind === "step" ? row.received : row.kind === "stub" ? row.message : null;
  if (message === null || from === null || from[1] > bottom || at[1] <= top) return [];
  const on = (y: number): Point => [from[0] + ((at[0] - from[0]) * (y - from[1])) / (at[1] - from[1]), y];
  const [start, end] = [on(Math.max(top, from[1])), on(Math.min(bottom, at[1]))];
  const options = [
    at[1] > bottom ? "lost" : row.kind !== "stub" ? "message" : row.fate === "lost" ? "lost" : "under way",
    `lc-${message.tone ?? "ink"}`,
    ...(message.isGuessed ? ["densely dashed"] : []),
  ];
  const way = from[0] === at[0] ? `.. controls +(7,2) and +(7,-2) ..` : "--";
  return [`\\draw[${options.join(", ")}] ${pointOf(start)} ${way} ${pointOf(end)};`];
}

function rowLines(figure: Figure, { row, at, label }: Placed): string[] {
  const sign = (name: string, colour: string) => `\\pic[${colour}] at ${pointOf(at)} {${name}};`;
  if (row.kind === "step") {
    const colour = row.isFailure ? "lc-cut" : row.tone === null ? "black" : `lc-${row.tone}`;
    return [...labelLines(label, colour), sign(signs[row.sign], label === null ? "lc-ink" : colour)];
  }
  if (row.kind === "stub")
    return row.fate === "lost"
      ? [...labelLines(label, "lc-cut"), sign("cross", "lc-cut")]
      : labelLines(label, "lc-ink");
  if (row.kind === "fault" && row.gap !== undefined) return labelLines(label, "lc-ink");
  if (row.kind === "fault") {
    const isDeath = row.node !== null && row.down.includes(row.node);
    const across = pathOf([at[0] - 7, at[1]], [figure.width - at[0] + 7, at[1]]);
    const mark =
      row.node === null
        ? `\\draw[lc-cut, densely dashed] ${across};`
        : sign(isDeath ? "cross" : "step", "lc-cut");
    return [...labelLines(label, "lc-cut"), mark];
  }
  return labelLines(label, "lc-ink", "\\slshape ");
}

/** The strip of a caption covers the lanes, and not the messages. */
function stripLines({ width }: Figure, { row, label }: Placed): string[] {
  if (row.kind !== "caption") return [];
  const { top, bottom } = label!.box;
  return [`\\fill[lc-ground] ${boxOf(0, width, { top: top - 0.5, bottom: bottom + 0.5 })};`];
}

function labelLines(label: Label | null, colour: string, shape = ""): string[] {
  if (label === null) return [];
  const { lines, box, align, leader } = label;
  const x = box[align];
  return [
    ...(leader === null
      ? []
      : [`\\draw[leader] ${pathOf(leader, [x + (align === "left" ? -1.5 : 1.5), leader[1]])};`]),
    ...lines.map((line, index) =>
      textLine(
        line,
        [x, box.top + (index + 0.5) * leading],
        align === "left" ? "west" : "east",
        colour,
        shape,
      ),
    ),
  ];
}

/** The point is at the middle of the line's height. */
const textLine = (line: string, [x, y]: Point, side: string, colour: string, shape = ""): string =>
  `\\node[words, anchor=base ${side}, ${colour}] at ${pointOf([x, y + font.size * 0.3])} {${shape}${texOf(line)}};`;
