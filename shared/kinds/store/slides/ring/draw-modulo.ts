/** Draws the same keys without a ring: a box for each node, before and after the join. A key keeps its first colour. */
import type { NodeId } from "../../../../ids.ts";
import type { Box } from "../../../../pictures/story/picture/shapes.ts";
import { aimedAt, type Easel, fonts } from "../../../../pictures/slides/figures/easel.ts";
import { type Join, movesByModulo, type PlacedKey } from "./join.ts";

export const describeModulo = ({ keys }: Join): string =>
  `${keys.filter(movesByModulo).length} of ${keys.length} keys move`;

export function drawModulo(easel: Easel, join: Join): void {
  const { width, height, margin } = easel;
  const pitch = (width - 2 * margin) / join.after.nodes.length;
  const boxHeight = Math.min(170, (height - 190) / 2);
  const rings = join.newcomer === null ? [join.before] : [join.before, join.after];
  for (const [row, { nodes }] of rings.entries()) {
    const top = 62 + row * (boxHeight + 100);
    const font = easel.isNarrow ? fonts.strong : fonts.loud;
    easel.write({ text: `hash modulo ${nodes.length}`, font, fill: "text" }, [margin, top - 26]);
    if (row === 1)
      easel.write({ text: describeModulo(join), font, fill: "danger" }, [width - margin, top - 26], {
        align: "right",
      });
    for (const [index, node] of nodes.entries()) {
      const left = margin + index * pitch;
      const keys = join.keys.filter(({ byModulo }) => byModulo[row] === node);
      drawNode(easel, join, node, keys, { left, top, right: left + pitch - 10, bottom: top + boxHeight });
    }
  }
}

function drawNode(easel: Easel, { toneOf }: Join, node: NodeId, keys: readonly PlacedKey[], box: Box): void {
  const [width, height] = [box.right - box.left - 16, box.bottom - box.top - 56];
  easel.back.push({ kind: "box", box, radius: 10, stroke: toneOf(node), width: 2.5 });
  const name = { text: node, font: fonts.loud, fill: toneOf(node) };
  if (easel.widthOf(name) > width) easel.missing.push(node);
  else easel.write(name, [(box.left + box.right) / 2, box.top + 25], { align: "centre" });
  const columns = Math.max(Math.floor(width / 32), Math.ceil(Math.sqrt((keys.length * width) / height)), 1);
  const cell = Math.min(width / columns, height / Math.ceil(keys.length / columns));
  const sorted = keys.toSorted((a, b) => a.byModulo[0].localeCompare(b.byModulo[0]));
  for (const [index, { byModulo, event }] of sorted.entries()) {
    const [column, row] = [index % columns, Math.floor(index / columns)];
    const centre = [box.left + 8 + (column + 0.5) * cell, box.top + 48 + (row + 0.5) * cell] as const;
    easel.marks.push({
      kind: "circle",
      centre,
      radius: cell * 0.34,
      fill: toneOf(byModulo[0]),
      ...aimedAt(event),
    });
  }
}
