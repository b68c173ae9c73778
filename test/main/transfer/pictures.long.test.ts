/** pdfLaTeX and librsvg take the diagrams for paper of all lessons and samples, and of a storm. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { rasterise } from "../../../main/transfer/rasterise.ts";
import { styleIn } from "../../../main/transfer/viewer.ts";
import type { PictureFormatName } from "../../../shared/contract/transfer.ts";
import { diagramHandoutOf } from "../../../shared/pictures/handouts/handout.ts";
import type { Press } from "../../../shared/pictures/handouts/press.ts";
import {
  importedSamples,
  lesson,
  lessonNames,
  partOf,
  sample,
  type Session,
} from "../../shared/formats/export/sessions.ts";
import { readDiagram, svgPage } from "../../shared/pictures/handouts/reader.ts";
import { run } from "./consumers.ts";
import { rendererDir } from "./recordings.ts";

const folder = mkdtempSync(join(tmpdir(), "lightcone-pictures-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const press: Press = {
  style: styleIn(rendererDir),
  rasterise: async (svg, scale) => rasterise(svg, scale),
  otherScripts: { fontWith: () => null },
};
/** The text of an `article` is 345 points of TeX wide. */
const widthCm = (345 * 2.54) / 72.27;

async function written(session: Session, format: PictureFormatName): Promise<string | Uint8Array> {
  const source = { ...session, title: session.name };
  const { files } = await diagramHandoutOf(source, { format, name: "figure", widthCm }, press);
  writeFileSync(join(folder, `figure.${format}`), files[0]!.content);
  return files[0]!.content;
}

/** Sets the file as a figure with a caption, without scaling it. Returns the log. */
function typeset(file: string): string {
  const article = String.raw`\documentclass{article}\usepackage{graphicx}
\begin{document}
\begin{figure}\centering\includegraphics{${file}}\caption{What happened.}\end{figure}
\end{document}`;
  writeFileSync(join(folder, "article.tex"), article);
  run("pdflatex", ["-no-shell-escape", "-halt-on-error", "-interaction=nonstopmode", "article.tex"], folder);
  return readFileSync(join(folder, "article.log"), "latin1");
}

interface Image {
  readonly width: number;
  /** A byte for each pixel, 0 for black. */
  readonly greys: Buffer;
}

/** The first page of a PDF. */
function imageOf(pdf: string): Image {
  run("pdftoppm", ["-gray", "-singlefile", "-r", "144", pdf, "grey"], folder);
  const file = readFileSync(join(folder, "grey.pgm"));
  const [head, width] = /^P5\s(\d+) \d+\s255\s/.exec(file.toString("latin1", 0, 30))!;
  return { width: Number(width), greys: file.subarray(head.length) };
}

/** The share of dark pixels with no ink near them in the other image. Poppler moves letters by up to a pixel. */
function strayShare({ width, greys }: Image, other: Image): number {
  const near = [-width, 0, width].flatMap((row) => [row - 1, row, row + 1]);
  const dark = [...greys.keys()].filter((index) => greys[index]! < 128);
  return dark.filter((index) => !near.some((step) => other.greys[index + step]! < 200)).length / dark.length;
}

const complaints = /Overfull|too large|[Ww]arning/;
const letters = (text: string): string => text.replaceAll(/\s/g, "");

it.each([
  ...lessonNames.map((name) => [name, async () => lesson(name)] as const),
  ...[...importedSamples, "ack-then-kill.yaml"].map((name) => [name, async () => sample(name)] as const),
  ["a storm", () => partOf(lesson("storm-kv"), { to: 2_000 })] as const,
])("%s fits into an article, and librsvg draws it alike", async (_, sessionOf) => {
  const session = await sessionOf();
  const { words, flaws } = readDiagram(
    [svgPage((await written(session, "svg")) as string)],
    session.eventLog.lanes,
  );
  expect(flaws).toEqual([]);

  await written(session, "pdf");
  expect(typeset("figure.pdf")).not.toMatch(complaints);
  const fonts = run("pdffonts", ["figure.pdf"], folder).trim().split("\n").slice(2);
  expect(fonts.length).toBeGreaterThan(0);
  for (const font of fonts) expect(font).toMatch(/ yes +(yes|no) +yes /);
  const printed = letters(run("pdftotext", ["-raw", "article.pdf", "-"], folder));
  for (const { text } of words.slice(0, 12)) expect(printed).toContain(letters(text));

  // The SVG has all pages of the PDF in one picture.
  if (printed.includes("Page1of")) return;
  // Our fonts have no Chinese letters. The PDF has boxes for them here, and the SVG leaves them to its reader's fonts.
  if (words.some(({ text }) => /\p{Script=Han}/u.test(text))) return;
  run("rsvg-convert", ["--format=pdf", "--output=drawn.pdf", "figure.svg"], folder);
  const [own, drawn] = [imageOf("figure.pdf"), imageOf("drawn.pdf")];
  expect([drawn.width, drawn.greys.length]).toEqual([own.width, own.greys.length]);
  expect(Math.max(strayShare(own, drawn), strayShare(drawn, own))).toBeLessThan(0.01);
});

it("pdfLaTeX places a PNG in the width that it was made for", async () => {
  await written(lesson("02-reply-before-question"), "png");
  const log = typeset("figure.png");
  expect(log).not.toMatch(complaints);
  expect(Number(/<figure\.png, id=\d+, ([\d.]+)pt/.exec(log)![1])).toBeCloseTo(345, -0.5);
});
