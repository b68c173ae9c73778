/** Each kind of shape and of letter in the files of a handout. The pixels are those of the command line's PNG. */
import { copyFileSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Resvg } from "@resvg/resvg-wasm";
import { expect, it, onTestFinished } from "vitest";
import { rasterise } from "../../../main/transfer/rasterise.ts";
import { systemFonts } from "../../../main/transfer/system-fonts.ts";
import { styleIn } from "../../../main/transfer/viewer.ts";
import type { PictureFormatName } from "../../../shared/contract/transfer.ts";
import { handoutOf } from "../../../shared/pictures/handouts/handout.ts";
import { colourOf, type Press } from "../../../shared/pictures/handouts/press.ts";
import type { Deck } from "../../../shared/pictures/slides/types.ts";
import type { Shape } from "../../../shared/pictures/drawing/shapes.ts";
import { readPdf } from "../../shared/pictures/handouts/pdf.ts";
import { markup, rendererDir } from "./recordings.ts";

const root = join(import.meta.dirname, "../../..");
const press: Press = {
  style: styleIn(rendererDir),
  rasterise: async (svg, scale) => rasterise(svg, scale),
  otherScripts: { fontWith: () => null },
};

function deckWith(caption: string, shapes: readonly Shape[] = [], missing: readonly string[] = []): Deck {
  const figure = { isWide: true, description: "", draw: () => ({ layers: [shapes], missing }) };
  const panels = () => [{ heading: null, figure, isChanged: false }];
  const slide = { kind: "step", caption, text: null, events: [], at: null, panels } as const;
  return { title: caption, notes: null, choices: [], right: null, slides: [slide], problems: [] };
}

async function fileOf(deck: Deck, format: PictureFormatName, other: Partial<Press> = {}) {
  const { files, notes } = await handoutOf(deck, { format, name: "x" }, { ...press, ...other });
  return { ...files[0]!, notes };
}

/** The colour at a point of the figure, which begins 157 pixels below the top of a slide. */
function colourAt(svg: string, x: number, y: number): string {
  const { pixels, width } = new Resvg(svg).render();
  const from = ((y + 157) * width + x) * 4;
  return `#${Buffer.from(pixels.subarray(from, from + 3)).toString("hex")}`;
}

it("the built style and its source give the same colours, those of the light theme", () => {
  const written = { ...press, style: readFileSync(join(root, "renderer/base/tokens.css"), "utf8") };
  for (const token of ["text", "text-2", "node-1", "node-1-soft", "value-old"])
    expect(colourOf(token, press)).toBe(colourOf(token, written));
  expect(colourOf("surface", written)).toBe("#ffffff");
});

it("draws boxes, circles and lines where they belong, and writes all of them into a PDF", async () => {
  const deck = deckWith("Shapes", [
    { kind: "box", box: { left: 100, top: 100, right: 200, bottom: 200 }, radius: 40, fill: "node-1" },
    { kind: "box", box: { left: 500, top: 100, right: 500, bottom: 200 }, stroke: "line", opacity: 0.5 },
    { kind: "circle", centre: [300, 150], radius: 30, stroke: "danger", width: 8 },
    {
      kind: "path",
      points: [
        [100, 300],
        [400, 300],
      ],
      stroke: "text",
      width: 6,
      dash: [0, 40],
    },
    { kind: "path", points: [], stroke: "text" },
  ]);
  const svg = (await fileOf(deck, "svg")).content as string;
  const [blank, box, ring, dot] = [
    "#ffffff",
    ...["node-1", "danger", "text"].map((token) => colourOf(token, press)),
  ];
  expect([colourAt(svg, 150, 150), colourAt(svg, 102, 102)]).toEqual([box, blank]);
  expect([colourAt(svg, 330, 150), colourAt(svg, 300, 150)]).toEqual([ring, blank]);
  expect([colourAt(svg, 140, 300), colourAt(svg, 120, 300)]).toEqual([dot, blank]);
  expect(await readPdf((await fileOf(deck, "pdf")).content)).toMatchObject({ size: [720, 540], pictures: 0 });
});

it("keeps markup as text, and has signs, Greek and Cyrillic in its own fonts", async () => {
  const signs = "⟨2,0⟩ → ≠ ≤ ∥ ✓ Łódź αβ Привет";
  const font = { size: 20, weight: 500, isMono: true };
  const deck = deckWith(signs, [
    { kind: "text", at: [40, 40], text: markup, font, fill: "text", halo: "surface" },
  ]);
  const [pdf, svg] = [await fileOf(deck, "pdf"), await fileOf(deck, "svg")];
  const { pages, bookmarks } = await readPdf(pdf.content);
  expect(pages[0]!.replaceAll(" ", "")).toBe((markup + signs).replaceAll(" ", ""));
  expect([bookmarks, pdf.notes, pdf.name]).toEqual([[signs], [], "x.pdf"]);
  expect(svg.content).toContain(`>${signs}</text>`);
  expect(svg.content).not.toMatch(/<(img|\/script|!--)/);
  expect(() => new Resvg(svg.content)).not.toThrow();
});

it("takes other letters from a font of the system, and names those that no font has", async () => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-fonts-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // The font of Playwright's icons is on every machine that runs these tests, and no other font has its letters.
  copyFileSync(
    globSync(join(root, "node_modules/playwright-core/**/codicon*.ttf"))[0]!,
    join(folder, "icons.ttf"),
  );
  writeFileSync(join(folder, "broken.ttf"), "\0\u0001\0\0 cut short");
  const otherScripts = { fontWith: systemFonts([folder, join(folder, "absent")]) };
  const deck = deckWith("An icon \uEA60 节点 👩‍🏫");
  const [pdf, png] = [
    await fileOf(deck, "pdf", { otherScripts }),
    await fileOf(deck, "png", { otherScripts }),
  ];
  for (const { notes } of [pdf, png])
    expect(notes).toEqual([expect.stringContaining('No font on this machine has "节", "点", "👩‍🏫", so')]);
  expect((await readPdf(pdf.content)).pages[0]).toContain("An icon \uEA60");
  expect(await fileOf(deck, "svg")).toMatchObject({ content: expect.stringContaining("节点"), notes: [] });
});

it("says what is missing in a slide", async () => {
  const deck = { ...deckWith("Full", [], ["a", "b"]), problems: ["x.yaml:3: a problem"] };
  expect((await fileOf(deck, "svg")).notes).toEqual([
    "x.yaml:3: a problem",
    'Slide 1 has no room for "a", "b".',
  ]);
});
