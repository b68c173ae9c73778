/** Reads the marks and labels of a saved picture. */
import { inflateSync } from "node:zlib";
import type { Point } from "../../../../shared/pictures/drawing/shapes.ts";
import { printable, texOf } from "../../../../shared/pictures/handouts/tex.ts";
import { readPdf } from "./pdf.ts";

/** A line, area or sign. */
export interface Mark {
  /** Left, top, right and bottom. */
  readonly edges: readonly number[];
  /** The colours of its area and its line, and whether that is dashed. */
  readonly look: string;
}

interface Contents {
  readonly marks: readonly Mark[];
  /** All labels in a row, as `lettersOf` spells them. */
  readonly letters: string;
}

export function markOf(points: readonly Point[], fill = "none", stroke = "none", isDashed = false): Mark {
  const xs = points.map(([x]) => x);
  const ys = points.map(([, y]) => y);
  return {
    edges: [Math.min(...xs), Math.min(...ys), Math.max(...xs), Math.max(...ys)],
    look: `${fill} ${stroke} ${isDashed && stroke !== "none" ? "dashed" : "solid"}`.toLowerCase(),
  };
}

export const cornersAround = ([x, y]: Point, radius: number): Point[] => [
  [x - radius, y - radius],
  [x + radius, y + radius],
];

const withoutSpaces = (text: string): string => text.replaceAll(/\s/g, "");

export const lettersOf = (label: string, format: keyof typeof readers): string =>
  withoutSpaces(format === "tikz" ? texOf(printable(label)) : label);

const pointsIn = (text: string, pattern: RegExp): Point[] =>
  Array.from(text.matchAll(pattern), ([, x, y]) => [Number(x), Number(y)]);

function svgPoints(data: string): Point[] {
  const points = pointsIn(data, /(-?[\d.]+) (-?[\d.]+)(?=[A-Zh]|$)/g);
  const [x, y] = points[0]!;
  const radius = Number(/^M[^A-Z]*A([\d.]+)[^A-Z]*A/.exec(data)?.[1]);
  if (radius > 0) return cornersAround([x + radius, y], radius);
  return [...points, ...pointsIn(data, /h([\d.]+)v(-?[\d.]+)/g).map(([dx, dy]): Point => [x + dx, y + dy])];
}

async function svg(file: Buffer): Promise<Contents> {
  const text = file.toString();
  const marks = Array.from(text.matchAll(/<path d="([^"]+)" fill="(.*?)".*?>/g), ([tag, data, fill]) =>
    markOf(svgPoints(data!), fill, / stroke="(.*?)"/.exec(tag)?.[1], tag.includes("dasharray")),
  );
  const labels = Array.from(text.matchAll(/<text (?![^>]*fill="none")[^>]*>([^<]*)/g), ([, label]) =>
    label!.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code))),
  );
  return { marks, letters: withoutSpaces(labels.join("")) };
}

async function tikz(file: Buffer): Promise<Contents> {
  const text = file.toString();
  const colours = new Map(
    Array.from(text.matchAll(/definecolor\{(.*?)\}\{HTML\}\{(\w+)/g), ([, name, hex]) => [name, `#${hex}`]),
  );
  const marks = (text.match(/^ *\\path.*/gm) ?? []).map((line) => {
    const points = pointsIn(line, /\((-?[\d.]+),(-?[\d.]+)\)/g);
    const radius = 2 * Number(/circle \((.*)pt/.exec(line)?.[1]);
    const [fill, stroke] = [/fill=([\w-]+)/, /draw=([\w-]+)/].map((key) => colours.get(key.exec(line)?.[1]));
    return markOf(
      radius > 0 ? cornersAround(points[0]!, radius) : points,
      fill,
      stroke,
      line.includes("dash pattern"),
    );
  });
  return { marks, letters: withoutSpaces((text.match(/(?<=vphantom\{x\}).*(?=\}\};$)/gm) ?? []).join("")) };
}

const hexOf = (shares: string | undefined): string | undefined =>
  shares &&
  `#${Buffer.from(shares.split(" ").map((share) => Math.round(Number(share) * 255))).toString("hex")}`;

/** Each shape of the page stands between the operators q and Q. Those with BT are texts. */
async function pdf(file: Buffer): Promise<Contents> {
  const text = file.toString("latin1");
  const object = text.indexOf(`\n${/\/Contents (\d+)/.exec(text)![1]} 0 obj`);
  const page = inflateSync(file.subarray(text.indexOf("stream\n", object) + 7)).toString();
  const marks = page
    .split(/^Q$/m)
    .filter((shape) => / m$/m.test(shape) && !shape.includes("BT"))
    .map((shape) => {
      const [fill, stroke] = [/^(.*) scn$/m, /^(.*) SCN$/m].map((key) => hexOf(key.exec(shape)?.[1]));
      return markOf(pointsIn(shape, /(\S+) (\S+) [mlc]$/gm), fill, stroke, / d$/m.test(shape));
    });
  return { marks, letters: withoutSpaces((await readPdf(file)).pages.join("")) };
}

export const readers = { svg, pdf, tikz };
