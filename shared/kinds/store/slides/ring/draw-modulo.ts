/** Draws the same keys without a ring: a box for each node, before and after the join. A key keeps its first colour. */
import type { NodeId } from "../../../../ids.ts";
import type { Box } from "../../../../pictures/drawing/shapes.ts";
import { aimedAt, type ShapeBuilder, fonts } from "../../../../pictures/drawing/shape-builder.ts";
import { type Join, movesByModulo, type PlacedKey } from "./join.ts";

export const describeModulo = ({ keys }: Join): string =>
  `${keys.filter(movesByModulo).length} of ${keys.length} keys move`;

export function drawModulo(builder: ShapeBuilder, join: Join): void {
  const { width, height, margin } = builder;
  const pitch = (width - 2 * margin) / join.after.nodes.length;
  const boxHeight = Math.min(170, (height - 190) / 2);
  const rings = join.newcomer === null ? [join.before] : [join.before, join.after];
  for (const [row, { nodes }] of rings.entries()) {
    const top = 62 + row * (boxHeight + 100);
    const font = builder.isNarrow ? fonts.strong : fonts.loud;
    builder.write({ text: `hash modulo ${nodes.length}`, font, fill: "text" }, [margin, top - 26]);
    if (row === 1)
      builder.write({ text: describeModulo(join), font, fill: "danger" }, [width - margin, top - 26], {
        align: "right",
      });
    for (const [index, node] of nodes.entries()) {
      const left = margin + index * pitch;
      const keys = join.keys.filter(({ byModulo }) => byModulo[row] === node);
      drawNode(builder, join, node, keys, { left, top, right: left + pitch - 10, bottom: top + boxHeight });
    }
  }
}

function drawNode(
  builder: ShapeBuilder,
  { toneOf }: Join,
  node: NodeId,
  keys: readonly PlacedKey[],
  box: Box,
): void {
  const [width, height] = [box.right - box.left - 16, box.bottom - box.top - 56];
  builder.back.push({ kind: "box", box, radius: 10, stroke: toneOf(node), width: 2.5 });
  const name = { text: node, font: fonts.loud, fill: toneOf(node) };
  if (builder.widthOf(name) > width) builder.missing.push(node);
  else builder.write(name, [(box.left + box.right) / 2, box.top + 25], { align: "centre" });
  const columns = Math.max(Math.floor(width / 32), Math.ceil(Math.sqrt((keys.length * width) / height)), 1);
  const cell = Math.min(width / columns, height / Math.ceil(keys.length / columns));
  const sorted = keys.toSorted((a, b) => a.byModulo[0].localeCompare(b.byModulo[0]));
  for (const [index, { byModulo, event }] of sorted.entries()) {
    const [column, row] = [index % columns, Math.floor(index / columns)];
    const centre = [box.left + 8 + (column + 0.5) * cell, box.top + 48 + (row + 0.5) * cell] as const;
    builder.marks.push({
      kind: "circle",
      centre,
      radius: cell * 0.34,
      fill: toneOf(byModulo[0]),
      ...aimedAt(event),
    });
  }
}
