/** Draws the levels of a comparison: each opened branch with a fan of its children, and the way down in red. */
import { fanout } from "../../merkle/tree.ts";
import { around, type Box, type Point } from "../../../../pictures/drawing/shapes.ts";
import { aimedAt, type ShapeBuilder, fonts } from "../../../../pictures/drawing/shape-builder.ts";
import type { TreeNode } from "./comparison.ts";
import { layOutTree } from "../../layout/tree.ts";

const pitchMax = 44;
/** Each level is narrower than the one above, so that it looks like a part of it. */
const narrowing = 0.8;

/** The place of each tree node. `step` is the distance between two levels. */
export function placesOf(levels: readonly (readonly TreeNode[])[], room: Box, step: number): Point[][] {
  const fans = levels.map((level, depth) => ({
    parents: level.map(({ parent }) => parent),
    pitchMax: pitchMax * narrowing ** (depth - 1),
  }));
  // The root is drawn before the comparison begins, too.
  const rows = layOutTree([{ parents: [0], pitchMax }, ...fans.slice(1)], room, step, 1);
  return rows.map(({ xs, y }) => xs.map((x) => [x, y]));
}

export function drawLevels(
  builder: ShapeBuilder,
  levels: readonly (readonly TreeNode[])[],
  places: readonly Point[][],
): void {
  for (const [index, level] of levels.slice(1).entries()) {
    const [above, row] = [places[index]!, places[index + 1]!];
    const pitch = row.length > 1 ? row[1]![0] - row[0]![0] : pitchMax;
    for (const [at, { verdict, parent, event }] of level.entries()) {
      const [centre, points] = [row[at]!, [above[parent]!, row[at]!]];
      if (verdict === "differs") {
        const look = { fill: "danger", stroke: "surface", width: 2, ...aimedAt(event) };
        builder.lines.push({ kind: "path", points, stroke: "danger", width: builder.isNarrow ? 3.5 : 5 });
        builder.marks.push({
          kind: "circle",
          centre,
          radius: Math.max(8, Math.min(14, pitch * 0.5)),
          ...look,
        });
      } else {
        const look = verdict === "equal" ? { fill: "faint" } : { fill: "surface", stroke: "faint", width: 2 };
        builder.back.push({ kind: "path", points, stroke: "line", width: 1.2 });
        builder.lines.push({
          kind: "box",
          box: around(centre, Math.min(9, pitch * 0.36)),
          radius: 2,
          ...look,
          ...aimedAt(event),
        });
      }
    }
  }
}

const rootLooks = {
  open: { text: "?", fill: "text-3" },
  equal: { text: "=", fill: "ok" },
  differs: { text: "≠", fill: "danger" },
} as const;

export function drawRoot(builder: ShapeBuilder, root: TreeNode | undefined, centre: Point): void {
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
  const places = placesOf(levels, room, step);
  const half = (places[1]![1]![0] - places[1]![0]![0]) * 0.45;
  for (const [x, y] of places[1]!) {
    const points: Point[] = [
      [x, y],
      [x + half, room.bottom],
      [x - half, room.bottom],
    ];
    builder.back.push({ kind: "path", points, isClosed: true, fill: "surface-3" });
  }
  drawLevels(builder, levels, places);
}
