/** Draws a tree node as a box with the hashes of both nodes, one above the other. */
import type { Point } from "../../../../pictures/drawing/shapes.ts";
import { aimedAt, fonts, type ShapeBuilder } from "../../../../pictures/drawing/shape-builder.ts";
import type { Comparison, TreeNode } from "./comparison.ts";

/** In pixels. `pitch` is the distance between two boxes side by side. */
export const hashBox = { width: 55, height: 52, pitch: 58 };
const digits = 4;
/** The distances of the two lines from the middle of the box. */
const lineOffsets = [-11.5, 11.5] as const;

const looks = {
  open: { box: { fill: "surface", stroke: "faint", width: 1.5 }, fill: "text-2", weight: 500 },
  equal: { box: { fill: "surface-3" }, fill: "text-2", weight: 500 },
  differs: { box: { fill: "danger-soft", stroke: "danger", width: 2.5 }, fill: "danger", weight: 700 },
} as const;

/** "?" until the response has come, and a dash where a node has no key. */
const shown = (hash: string | null): string => (hash === null ? "?" : hash.slice(0, digits) || "–");

export function drawHashes(
  builder: ShapeBuilder,
  { verdict, hashes, event }: TreeNode,
  [x, y]: Point,
  width: number = hashBox.width,
): void {
  const { box: look, fill, weight } = looks[verdict];
  const half = hashBox.height / 2;
  const box = { left: x - width / 2, right: x + width / 2, top: y - half, bottom: y + half };
  builder.marks.push({ kind: "box", box, radius: 6, ...look, ...aimedAt(event) });
  const font = { size: fonts.small.size, weight, isMono: true };
  for (const [side, hash] of hashes!.entries())
    builder.write({ text: shown(hash), font, fill }, [x, y + lineOffsets[side]!], { align: "centre", event });
}

/** Says whose hash each line is, left of the point. Returns the width taken, which is 0 if the names need more room. */
export function drawOwners(
  builder: ShapeBuilder,
  pair: Comparison["pair"],
  [x, y]: Point,
  room: number,
): number {
  const names = pair.map((text) => ({ text, font: { ...fonts.small, weight: 700 }, fill: "text" }));
  const width = builder.widest(names) + 8;
  if (width > room) return 0;
  for (const [side, name] of names.entries())
    builder.write(name, [x - 8, y + lineOffsets[side]!], { align: "right" });
  return width;
}
