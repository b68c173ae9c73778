/** Draws the lanes of a story: their lines, and the bands of what each node holds. */
import { detailOf } from "../../../trace/typed.ts";
import { hasWordBands, outside } from "../lanes.ts";
import type { Interval, ValueBand } from "../types.ts";
import { drawRole } from "./draw-roles.ts";
import type { Places } from "./labels.ts";
import type { Sheet } from "./sheet.ts";

export function drawLanes(sheet: Sheet): void {
  const { story, rows, layers, thin, em } = sheet;
  for (const { nodes, y } of rows.rows) {
    const own = story.faults.filter(
      (fault) => "node" in fault && nodes.length === 1 && fault.node === nodes[0],
    );
    const holes = own
      .filter(({ kind }) => kind === "down" || kind === "paused" || kind === "gap")
      .sort((a, b) => a.from - b.from);
    const line = (part: Interval, dash?: readonly number[]) => {
      const span = sheet.spanOf(part);
      if (span !== null && sheet.frame.slide !== undefined)
        sheet.lines.push([
          [span[0], y],
          [span[1], y],
        ]);
      if (span !== null)
        layers.lanes.push({
          kind: "path",
          // The round ends stay inside, so that they do not look out from under a band.
          points: [span[0] + thin, span[1] - thin].map((x) => [x, y]),
          stroke: "faint",
          width: thin,
          ...(dash && { dash }),
        });
    };
    const from = story.marks.find(({ kind, node }) => kind === "join" && node === nodes[0])?.x ?? -Infinity;
    for (const part of outside({ from, to: null }, holes)) line(part);
    for (const part of holes) if (part.kind === "paused") line(part, [em * 0.2, em * 0.4]);
  }
  if (!hasWordBands(story.look)) for (const band of story.bands) drawValues(sheet, band);
  for (const role of story.roles) drawRole(sheet, role);
}

/** Places within a band, from its right end to its left one. */
const within =
  (left: number, right: number, y: number, step: number): Places =>
  (width, height) =>
    Array.from(
      { length: Math.max(0, Math.min(24, Math.floor((right - left - width - step) / step) + 1)) },
      (_, index) => [right - width - step * (index + 0.8), y - height / 2],
    );

/** The height of each stripe of a band with so many values. At most three are drawn. */
export const stripeOf = ({ half, em, rows }: Sheet, count: number): number =>
  Math.min(count === 1 ? half * 2 : em * 1.3, (rows.pitch * 0.8) / Math.min(3, count));

/** Concurrent versions lie side by side as stripes. */
function drawValues(sheet: Sheet, band: ValueBand): void {
  const { em, half, layers } = sheet;
  const [row, span] = [sheet.rows.rowOf.get(band.node), sheet.spanOf(band)];
  // A proof puts only nodes with the same band on one lane.
  const isProof = sheet.story.look.bands === "reach" && sheet.frame.slide !== undefined;
  if (row === undefined || (row.nodes.length > 1 && !isProof) || span === null) return;
  const [left, right] = [span[0], Math.max(span[0] + 1, span[1] - (band.to === null ? 0 : 1))];
  const values = band.values.slice(-3);
  const stripe = stripeOf(sheet, values.length);
  const fits = stripe >= em * 1.05;
  const discarded =
    sheet.story.marks
      .find(({ kind, node, x }) => kind === "discard" && node === band.node && x === band.to)
      ?.events.flatMap((event) => detailOf(event, "discarded").dot ?? []) ?? [];
  // Where a write takes a round before it is stored, the old value beside its mark would seem to be what it writes.
  const write = sheet.story.marks.findLast(
    ({ kind, node, x }) =>
      kind === "write" && node === band.node && band.from < x && x < (band.to ?? -Infinity),
  );
  const end =
    sheet.story.look.namesMessages && write !== undefined
      ? Math.min(right, sheet.px(write.x) - em * 0.4)
      : right;
  for (const [index, { id, text, tone }] of values.entries()) {
    const top = row.y + (index - values.length / 2) * stripe;
    layers.bands.push({
      kind: "box",
      box: { left, right, top, bottom: top + stripe },
      radius: em * 0.25,
      fill: `${tone}-soft`,
      // In a grey print, only this line tells where one value ends and the next begins.
      ...(sheet.frame.paper && { stroke: tone, width: sheet.thin * 0.4 }),
    });

    const more = band.values.length - values.length;
    if (!fits && index < values.length - 1) continue;
    const label = fits
      ? index === 0 && more > 0
        ? `${text} and ${more} more`
        : text
      : band.values.map((value) => value.text).join(", ");
    sheet.labels.push({
      lines: [
        {
          text: label,
          fill: tone,
          isStruck: discarded.includes(id),
          font: sheet.font(
            Math.min(values.length === 1 ? 1.05 : 1, (fits ? stripe : half * 2) / em / 1.27),
            650,
          ),
        },
      ],
      importance: band.to === null || discarded.includes(id) ? 70 : tone === "value-old" ? 25 : 45,
      places: within(left, end, fits ? top + stripe / 2 : row.y, em),
      halo: `${tone}-soft`,
      isOptional: true,
    });
  }
}
