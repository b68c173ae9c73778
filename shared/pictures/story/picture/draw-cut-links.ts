/** Draws and names the single links of a cut that no line between two lanes can show, because others pass there. */
import { endsOf } from "../../../trace/fault-labels.ts";
import { arrowhead, cross, verticalLine } from "../../drawing/shapes.ts";
import { cutBy } from "../network-faults.ts";
import type { DrawnFault } from "../types.ts";
import { bordersOf } from "./cuts.ts";
import type { Sheet } from "./sheet.ts";

/** In a what-if, more lines than this only crowd the lanes. The margin names all cut links. */
const linesMax = 2;

interface Link {
  readonly from: string;
  readonly to: string;
  readonly isMutual: boolean;
}

/** A link that is cut in both directions counts once. */
const linksIn = (cut: readonly string[]): Link[] =>
  cut
    .toSorted()
    .map(endsOf)
    .map(({ from, to }) => ({ from, to, isMutual: cut.includes(`${to}>${from}`) }))
    .filter(({ from, to, isMutual }) => !isMutual || from < to);

/** "A–C, A → D, all links of E". */
export function cutLinksLabel(cut: readonly string[], nodes: readonly string[]): string {
  const alone = nodes.filter((a) =>
    nodes.every((b) => a === b || (cut.includes(`${a}>${b}`) && cut.includes(`${b}>${a}`))),
  );
  return [
    ...linksIn(cut)
      .filter(({ from, to }) => !alone.includes(from) && !alone.includes(to))
      .map(({ from, to, isMutual }) => `${from}${isMutual ? "–" : " → "}${to}`),
    ...alone.map((node) => `all links of ${node}`),
  ].join(", ");
}

/** Each is an upright line from lane to lane with a cross on it. They stand side by side from the pixel `left` on. */
export function drawCutLinks(sheet: Sheet, fault: DrawnFault, left: number): void {
  const { em, layers, rows, thin } = sheet;
  const borders = bordersOf(sheet, fault);
  const look = { stroke: "cut", width: thin * 0.7, target: { kind: "event", id: fault.event } } as const;
  const lines = linksIn(cutBy(fault)).flatMap(({ from, to, isMutual }) => {
    const start = rows.rowOf.get(from)?.y;
    const end = rows.rowOf.get(to)?.y;
    if (start === undefined || end === undefined) return [];
    return borders.some((y) => (start - y) * (end - y) < 0) ? [] : { start, end, isMutual };
  });
  if (sheet.isWhatIf && lines.length > linesMax) return;
  for (const [index, { start, end, isMutual }] of lines.entries()) {
    const x = left + em * 0.5 * (index + 0.7);
    const side = Math.sign(end - start);
    layers.faint.push(
      verticalLine(x, start, end, { ...look, dash: [1, em * 0.2] }),
      ...cross([x, end - (side * rows.pitch) / 2], em * 0.18, look),
      arrowhead([x, start], [x, end], em * 0.4, { fill: "cut" }),
    );
    if (isMutual) layers.faint.push(arrowhead([x, end], [x, start], em * 0.4, { fill: "cut" }));
    sheet.taken.push({ left: x - 4, right: x + 4, top: Math.min(start, end), bottom: Math.max(start, end) });
  }
}
