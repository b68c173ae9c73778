/** Draws the levels of a comparison: each opened branch with a fan of its children, and the way down in red. */
import { fanout } from "../../merkle/tree.ts";
import { around, type Box, type Point } from "../../../../pictures/drawing/shapes.ts";
import { aimedAt, type ShapeBuilder, fonts } from "../../../../pictures/drawing/shape-builder.ts";
import type { TreeNode } from "./comparison.ts";
import { drawHashes, hashBox } from "./draw-hashes.ts";
import { layOutTree } from "../../layout/tree.ts";

const pitchMax = 44;
/** Each level is narrower than the one above, so that it looks like a part of it. */
const narrowing = 0.8;
/** The least room for a tree node that is drawn without its hashes, beside others that have them. */
const pitchMin = 3;
export const rootWidth = 72;

export interface Row {
  readonly places: readonly Point[];
  /** For each tree node, whether its hashes are drawn. */
  readonly hasHashes: readonly boolean[];
  /** The room for each of the others. */
  readonly pitch: number;
}

/** All hashes of a level if they fit, or else those that differ. */
function hashesIn(level: readonly TreeNode[], width: number): boolean[] {
  const fans = new Set(level.map(({ parent }) => parent)).size;
  const fits = (drawn: readonly boolean[]) =>
    drawn.reduce((sum, isDrawn) => sum + (isDrawn ? hashBox.pitch : pitchMin), fans * pitchMin) <= width;
  const all = level.map(({ hashes }) => hashes !== undefined);
  const differing = level.map(({ verdict }, at) => all[at]! && verdict === "differs");
  return [all, differing].find(fits) ?? level.map(() => false);
}

/** The place of each tree node. `step` is the distance between two levels. */
export function rowsOf(levels: readonly (readonly TreeNode[])[], room: Box, step: number): Row[] {
  const drawn = levels.map((level) => hashesIn(level, room.right - room.left));
  const fans = levels.map((level, depth) => ({
    parents: level.map(({ parent }) => parent),
    pitchMax: pitchMax * narrowing ** (depth - 1),
    widths: drawn[depth]!.map((isDrawn) => (isDrawn ? hashBox.pitch : undefined)),
  }));
  // The root is drawn before the comparison begins, too.
  const rows = layOutTree([{ parents: [0], pitchMax }, ...fans.slice(1)], room, step, 1);
  return rows.map(({ xs, y, pitch }, depth) => ({
    places: xs.map((x) => [x, y]),
    hasHashes: drawn[depth] ?? [false],
    pitch,
  }));
}

/** Where the lines from above (-1) or to below (1) meet a tree node. */
export function jointOf({ places, hasHashes }: Row, at: number, side: -1 | 1): Point {
  const [x, y] = places[at]!;
  return [x, y + (hasHashes[at] ? (side * hashBox.height) / 2 : 0)];
}

export function drawLevels(
  builder: ShapeBuilder,
  levels: readonly (readonly TreeNode[])[],
  rows: readonly Row[],
): void {
  for (const [index, level] of levels.slice(1).entries()) {
    const [above, row] = [rows[index]!, rows[index + 1]!];
    for (const [at, treeNode] of level.entries()) {
      const points = [jointOf(above, treeNode.parent, 1), jointOf(row, at, -1)];
      if (treeNode.verdict === "differs")
        builder.lines.push({ kind: "path", points, stroke: "danger", width: builder.isNarrow ? 3.5 : 5 });
      else builder.back.push({ kind: "path", points, stroke: "line", width: 1.2 });
      if (row.hasHashes[at]) drawHashes(builder, treeNode, row.places[at]!);
      else drawMark(builder, treeNode, row.places[at]!, row.pitch);
    }
  }
}

function drawMark(builder: ShapeBuilder, { verdict, event }: TreeNode, centre: Point, pitch: number): void {
  if (verdict === "differs") {
    const look = { fill: "danger", stroke: "surface", width: 2, ...aimedAt(event) };
    builder.marks.push({ kind: "circle", centre, radius: Math.max(8, Math.min(14, pitch * 0.5)), ...look });
    return;
  }
  const look = verdict === "equal" ? { fill: "faint" } : { fill: "surface", stroke: "faint", width: 2 };
  const box = around(centre, Math.min(9, pitch * 0.36));
  builder.lines.push({ kind: "box", box, radius: 2, ...look, ...aimedAt(event) });
}

const rootLooks = {
  open: { text: "?", fill: "text-3" },
  equal: { text: "=", fill: "ok" },
  differs: { text: "≠", fill: "danger" },
} as const;

export function drawRoot(builder: ShapeBuilder, root: TreeNode | undefined, centre: Point): void {
  if (root?.hashes !== undefined) return drawHashes(builder, root, centre, rootWidth);
  const { text, fill } = rootLooks[root?.verdict ?? "open"];
  builder.marks.push({ kind: "circle", centre, radius: 21, fill, ...aimedAt(root?.event) });
  builder.write({ text, font: fonts.loud, fill: "on-danger" }, centre, {
    align: "centre",
    event: root?.event,
  });
}

/** The outline of a tree that nobody has opened: the branches of the root, each with all that is below it. */
export function drawClosed(builder: ShapeBuilder, room: Box, step: number): void {
  const branches = Array.from({ length: fanout }, (): TreeNode => ({
    verdict: "open",
    parent: 0,
    key: null,
    event: undefined,
  }));
  const levels = [branches.slice(0, 1), branches];
  const rows = rowsOf(levels, room, step);
  const half = rows[1]!.pitch * 0.45;
  for (const [x, y] of rows[1]!.places) {
    const points: Point[] = [
      [x, y],
      [x + half, room.bottom],
      [x - half, room.bottom],
    ];
    builder.back.push({ kind: "path", points, isClosed: true, fill: "surface-3" });
  }
  drawLevels(builder, levels, rows);
}
