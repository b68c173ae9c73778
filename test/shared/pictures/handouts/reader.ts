/** Reads the SVG or TikZ of a diagram as a person does: by where its lines, signs and words lie. It knows nothing of the session. */
import type { Box, Point } from "../../../../shared/pictures/drawing/shapes.ts";

interface Word extends Box {
  readonly text: string;
  readonly points: number;
}

/** A dot, ring, triangle or cross on a lane. */
export interface Sign {
  readonly lane: string;
  readonly centre: Point;
  readonly radius: number;
}

export interface Reading {
  /** Row after row, and in each from left to right. */
  readonly signs: readonly Sign[];
  readonly messages: readonly (readonly [from: Sign, to: Sign])[];
  readonly words: readonly Word[];
  /** What a reader could get wrong, or not read at all. */
  readonly flaws: readonly string[];
}

interface Path {
  readonly points: readonly Point[];
  readonly commands: string;
  readonly isDashed: boolean;
}

export interface Page {
  readonly width: number;
  readonly height: number;
  readonly paths: readonly Path[];
  readonly words: readonly Word[];
}

const attribute = (tag: string, name: string): string =>
  new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1] ?? "";
const distance = (a: Point, b: Point): number => Math.hypot(a[0] - b[0], a[1] - b[1]);
const toBox = ([x, y]: Point, { left, right, top, bottom }: Box): number =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));

function toLine(point: Point, a: Point, b: Point): number {
  const along = ((point[0] - a[0]) * (b[0] - a[0]) + (point[1] - a[1]) * (b[1] - a[1])) / distance(a, b) ** 2;
  const share = Math.max(0, Math.min(1, along));
  return distance(point, [a[0] + share * (b[0] - a[0]), a[1] + share * (b[1] - a[1])]);
}

const pathsIn = (svg: string): Path[] =>
  [...svg.matchAll(/<path d=[^>]*>/g)].map(([tag]) => ({
    points: [...attribute(tag, "d").matchAll(/(\S+?) ([-\d.]+)(?=[A-Z]|$)/g)].map(([, x, y]) => [
      Number(x!.replace(/^[A-Z]/, "")),
      Number(y),
    ]),
    commands: attribute(tag, "d").replaceAll(/[^A-Z]/gi, ""),
    isDashed: tag.includes("stroke-dasharray"),
  }));

const boxOf = ([x, y]: Point, width: number, size: number): Box => ({
  left: x,
  right: x + width,
  top: y - size * 0.76,
  bottom: y + size * 0.2,
});

/** Each word is drawn as outlines, and an invisible text of the same size says what it is. */
function wordsIn(svg: string, pointsPerPixel: number): Word[] {
  return [...svg.matchAll(/(<text [^>]*>)([^<]*)/g)].flatMap(([, tag = "", text = ""]) => {
    const [x = 0, y = 0, size = 0, width = 0] = ["x", "y", "font-size", "textLength"].map((name) =>
      Number(attribute(tag, name)),
    );
    const plain = text.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)));
    return attribute(tag, "fill-opacity") !== "0"
      ? []
      : { ...boxOf([x, y], width, size), text: plain, points: size * pointsPerPixel };
  });
}

export function svgPage(svg: string): Page {
  const [, , width = 0, height = 0] = attribute(svg, "viewBox").split(" ").map(Number);
  const words = wordsIn(svg, Number.parseFloat(attribute(svg, "width")) / width);
  return { width, height, paths: pathsIn(svg), words };
}

const pointsIn = (line: string): Point[] =>
  [...line.matchAll(/\((-?[\d.]+),(-?[\d.]+)\)/g)].map(([, x, y]) => [Number(x), Number(y)]);

/** With the commands that the same path has in an SVG. */
function tikzPath(line: string): Path {
  const [points, isDashed] = [pointsIn(line), line.includes("dash pattern")];
  const [[x, y] = [0, 0], radius] = [points[0], 2 * Number(/circle \((.*)pt/.exec(line)?.[1])];
  if (radius > 0)
    return { points: [radius, -radius].map((side): Point => [x + side, y]), commands: "MAA", isDashed };
  const commands = `M${"L".repeat(points.length - 1)}${line.includes("cycle") ? "Z" : ""}`;
  return { points, commands: line.includes("rectangle") ? "Mhvh" : commands, isDashed };
}

/** Undoes the commands for ASCII, and leaves those for other letters. */
function tikzWord(line: string): Word {
  const [, scale, width, tex = ""] = /yscale=([\d.]+).*?resizebox\{([\d.]+)pt.*?vphantom\{x\}(.*)\}\};$/.exec(
    line,
  )!;
  const text = tex
    .replaceAll(/\$\{?([<>|])\}?\$|\\([&#%_])|(-)\{\}/g, "$1$2$3")
    .replaceAll("\\texttt{\\char34}", '"');
  const points = 8 * Number(scale);
  return { ...boxOf(pointsIn(line)[0]!, 2 * Number(width), 2 * points), text, points };
}

export const tikzPages = (tex: string): Page[] =>
  tex
    .split("\\useasboundingbox")
    .slice(1)
    .map((picture) => {
      const [width, height] = pointsIn(picture)[1]!;
      const paths = (picture.match(/\\path.*/g) ?? []).map(tikzPath);
      return { width, height, paths, words: (picture.match(/\\node.*/g) ?? []).map(tikzWord) };
    });

const isHeadOf = (line: Path | undefined, head: Path | undefined): boolean =>
  head?.commands === "MLLZ" &&
  /^ML+$/.test(line?.commands ?? "") &&
  distance(line!.points.at(-1)!, head.points[0]!) < 0.1;

/** The lanes' names stand in one column at the left edge. A name that comes again begins the next row. */
function signsIn(paths: readonly Path[], words: readonly Word[], names: readonly string[]): Sign[] {
  const lanes = words.filter(({ text, left }) => left < 10 && names.includes(text));
  const seen = new Map<string, number>();
  const rows = lanes.map(({ text }) => seen.set(text, (seen.get(text) ?? 0) + 1).get(text)!);
  const signs = paths.flatMap((path, index) => {
    const [xs, ys] = [path.points.map(([x]) => x), path.points.map(([, y]) => y)];
    const [width, height] = [Math.max(...xs) - Math.min(...xs), Math.max(...ys) - Math.min(...ys)];
    const isCross = path.commands === "ML" && !path.isDashed && width < 16 && Math.abs(width - height) < 0.1;
    // One of its two strokes stands for a cross.
    const isFalling = (ys[1]! - ys[0]!) * (xs[1]! - xs[0]!) > 0;
    const isTriangle = path.commands === "MLLZ" && !isHeadOf(paths[index - 1], path);
    if (path.commands !== "MAA" && !isTriangle && !(isCross && isFalling)) return [];
    const centre: Point = [Math.min(...xs) + width / 2, Math.min(...ys) + height / 2];
    const place = lanes.findIndex(({ top, bottom }) => Math.abs((top + bottom) / 2 - centre[1]) < 4);
    return place === -1 ? [] : { lane: lanes[place]!.text, centre, radius: width / 2, row: rows[place]! };
  });
  return signs.sort((a, b) => a.row - b.row || a.centre[0] - b.centre[0]);
}

/** An arrow with one loose end, and the number that stands there. */
interface Half {
  readonly sign: Sign;
  readonly isLeaving: boolean;
  readonly loose: Point;
  number?: string;
}

function readPage({ width, height, paths, words }: Page, names: readonly string[]) {
  const signs = signsIn(paths, words, names);
  const signAt = (point: Point) =>
    signs
      .filter(({ centre, radius }) => distance(centre, point) < radius + 4)
      .sort((a, b) => distance(a.centre, point) - distance(b.centre, point))[0];
  const [messages, halves, flaws]: [[Sign, Sign][], Half[], string[]] = [[], [], []];
  for (const { points, isDashed } of paths.filter((path, index) => isHeadOf(path, paths[index + 1]))) {
    const [from, to] = [signAt(points[0]!), signAt(points.at(-1)!)];
    if (from && to) messages.push([from, to]);
    else if (from && !isDashed) halves.push({ sign: from, isLeaving: true, loose: points.at(-1)! });
    else if (to) halves.push({ sign: to, isLeaving: false, loose: points[0]! });
    for (const sign of signs.filter((other) => other !== from && other !== to))
      if (points.slice(1).some((end, index) => toLine(sign.centre, points[index]!, end) < sign.radius))
        flaws.push(`an arrow runs through the sign at ${sign.centre.join()}`);
  }
  for (const [index, word] of words.entries()) {
    const [, number] = /^\((\d+)\)/.exec(word.text) ?? [];
    const [nearest] = halves.toSorted((a, b) => toBox(a.loose, word) - toBox(b.loose, word));
    if (number !== undefined && nearest !== undefined) nearest.number = number;
    const { left, right, top, bottom, text } = word;
    if (left < 0 || top < 0 || right > width || bottom > height) flaws.push(`“${text}” leaves the page`);
    if (word.points < 6.99) flaws.push(`“${text}” has ${word.points} points`);
    if (signs.some(({ centre, radius }) => toBox(centre, word) < radius))
      flaws.push(`“${text}” covers a sign`);
    for (const other of words.slice(0, index))
      if (left < other.right && other.left < right && top < other.bottom && other.top < bottom)
        flaws.push(`“${text}” covers “${other.text}”`);
  }
  return { signs, messages, halves, words, flaws };
}

/** `names`: those of the lanes. */
export function readDiagram(drawn: readonly Page[], names: readonly string[]): Reading {
  const pages = drawn.map((page) => readPage(page, names));
  const halves = pages.flatMap((page) => page.halves).filter(({ number }) => number !== undefined);
  const joined = halves
    .filter(({ isLeaving }) => !isLeaving)
    .flatMap(({ sign, number }) => {
      const start = halves.find((half) => half.isLeaving && half.number === number);
      return start === undefined ? [] : [[start.sign, sign] as const];
    });
  return {
    signs: pages.flatMap(({ signs }) => signs),
    messages: [...pages.flatMap(({ messages }) => messages), ...joined],
    words: pages.flatMap(({ words }) => words),
    flaws: pages.flatMap(({ flaws }, index) => flaws.map((flaw) => `page ${index + 1}: ${flaw}`)),
  };
}
