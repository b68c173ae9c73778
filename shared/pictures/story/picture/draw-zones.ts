/** Draws the zones left of the lanes' names: each has its name, and a bracket around its lanes. */
import { abbreviate } from "../../../text/abbreviate.ts";
import type { Font, Measure, Point, Shape } from "../../drawing/shapes.ts";
import { textAt } from "../../drawing/text.ts";
import type { Lane, Row, Rows } from "./rows.ts";

const lettersMax = 12;
/** Between a name and its bracket, and the depth of the bracket, in multiples of the font size. */
const [gap, depth] = [0.45, 0.35];

export const zoneFont = (em: number): Font => ({ size: em, weight: 600 });

const zonesIn = (lanes: readonly Lane[]) => [...new Set(lanes.flatMap(({ zone }) => zone ?? []))];

/** The room that the zones take. Zero without zones. */
export function zonesWidth(lanes: readonly Lane[], font: Font, measure: Measure): number {
  const zones = zonesIn(lanes);
  const widths = zones.map((zone) => measure(abbreviate(zone, zones, lettersMax), font));
  return zones.length === 0 ? 0 : Math.max(...widths) + font.size * (2 * gap + depth);
}

/** `lanes` also has the lanes that got no row. A zone whose lanes are apart is named beside each part. */
export function drawZones(
  { rows, pitch }: Rows,
  { lanes, measure }: { readonly lanes: readonly Lane[]; readonly measure: Measure },
  left: number,
  font: Font,
): Shape[] {
  const runs: Row[][] = [];
  for (const [index, row] of rows.entries()) {
    if (row.zone === undefined) continue;
    if (rows[index - 1]?.zone === row.zone) runs.at(-1)!.push(row);
    else runs.push([row]);
  }
  const x = left + zonesWidth(lanes, font, measure) - font.size * (gap + depth);
  const [tip, reach] = [x + font.size * depth, Math.min(font.size * 0.8, pitch * 0.4)];
  return runs.flatMap((run): Shape[] => {
    const [top, bottom] = [run[0]!.y - reach, run.at(-1)!.y + reach];
    const points: Point[] = [
      [tip, top],
      [x, top],
      [x, bottom],
      [tip, bottom],
    ];
    const text = abbreviate(run[0]!.zone!, zonesIn(lanes), lettersMax);
    return [
      { kind: "path", points, stroke: "line-strong", width: font.size * 0.1 },
      textAt([left, (top + bottom) / 2], { text, font, fill: "text-3" }),
    ];
  });
}
