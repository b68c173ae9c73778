/** Draws the lanes of a story: their names, their lines, and the bands of what each node holds. */
import { outside } from "../lanes.ts";

import type { RoleBand, Stretch, ValueBand } from "../types.ts";
import type { Places } from "./labels.ts";
import type { Row } from "./rows.ts";
import type { Shape } from "./shapes.ts";
import type { Sheet } from "./sheet.ts";

export function drawLanes(sheet: Sheet): void {
  const { story, rows, layers, thin, em } = sheet;
  for (const { nodes, y } of rows.rows) {
    const own = story.faults.filter(
      (fault) => "node" in fault && nodes.length === 1 && fault.node === nodes[0],
    );
    const gaps = own
      .filter(({ kind }) => kind === "down" || kind === "paused")
      .sort((a, b) => a.from - b.from);
    const line = (part: Stretch, dash?: readonly number[]) => {
      const span = sheet.spanOf(part);
      if (span !== null)
        layers.lanes.push({
          kind: "path",
          points: span.map((x) => [x, y]),
          stroke: "faint",
          width: thin,
          ...(dash && { dash }),
        });
    };
    const from = story.marks.find(({ kind, node }) => kind === "join" && node === nodes[0])?.x ?? -Infinity;
    for (const part of outside({ from, to: null }, gaps)) line(part);
    for (const part of gaps) if (part.kind === "paused") line(part, [em * 0.2, em * 0.4]);
  }
  for (const band of story.bands) drawValues(sheet, band);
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

/** Concurrent versions lie side by side as stripes. */
function drawValues(sheet: Sheet, band: ValueBand): void {
  const { em, half, layers } = sheet;
  const [row, span] = [sheet.rows.rowOf.get(band.node), sheet.spanOf(band)];
  if (row === undefined || row.nodes.length > 1 || span === null) return;
  const [left, right] = [span[0], Math.max(span[0] + 1, span[1] - (band.to === null ? 0 : 1))];
  const values = band.values.slice(-3);
  const stripe = Math.min(
    values.length === 1 ? half * 2 : em * 1.3,
    (sheet.rows.pitch * 0.8) / values.length,
  );
  const fits = stripe >= em * 1.05;
  for (const [index, { text, tone }] of values.entries()) {
    const top = row.y + (index - values.length / 2) * stripe;
    layers.bands.push({
      kind: "box",
      box: { left, right, top, bottom: top + stripe },
      radius: em * 0.25,
      fill: `${tone}-soft`,
    });

    const more = band.values.length - values.length;
    if (!fits && index < values.length - 1) continue;
    const words = fits
      ? index === 0 && more > 0
        ? `${text} and ${more} more`
        : text
      : band.values.map((value) => value.text).join(", ");
    sheet.labels.push({
      lines: [
        {
          text: words,
          fill: tone,
          font: sheet.font(
            Math.min(values.length === 1 ? 1.05 : 1, (fits ? stripe : half * 2) / em / 1.27),
            650,
          ),
        },
      ],
      importance: band.to === null ? 70 : tone === "value-old" ? 25 : 45,
      places: within(left, right, fits ? top + stripe / 2 : row.y, em),
      halo: `${tone}-soft`,
    });
  }
}

/** A role is a strip under the lane, so that it leaves room for the values. */
function drawRole(sheet: Sheet, role: RoleBand): void {
  const { em, half } = sheet;
  const [row, span] = [sheet.rows.rowOf.get(role.node), sheet.spanOf(role)];
  if (row === undefined || span === null) return;
  const y = row.y + half + em * 0.2;
  sheet.layers.bands.push({
    kind: "path",
    points: span.map((x) => [x, y]),
    stroke: "consensus",
    width: role.isLeader ? em * 0.28 : sheet.thin,
    ...(!role.isLeader && { dash: [em * 0.3, em * 0.3] }),
  });
  sheet.labels.push({
    lines: [{ text: role.text, fill: "consensus", font: sheet.font(0.95, role.isLeader ? 650 : 450) }],
    importance: role.isLeader ? 72 : 20,
    places: (width) =>
      [0, 1, 2, 3, 4, 6, 8]
        .map((step) => [span[0] + em * 0.6 + step * em * 2, y + em * 0.25] as const)
        .filter(([x], index) => index === 0 || x + width < span[1]),
  });
}

/** The names cover whatever reaches beyond the left edge. */
export function namesOf(sheet: Sheet): Shape[] {
  const { em, plot, frame, rows } = sheet;
  const cover = (left: number, right: number): Shape => ({
    kind: "box",
    box: { left, right, top: 0, bottom: frame.height },
    fill: "surface",
  });
  const [firstBar] = [...rows.barY.values()].sort((a, b) => a - b);
  const clients: Shape[] =
    firstBar === undefined
      ? []
      : [
          {
            kind: "text",
            at: [em * 1.5, firstBar],
            text: "clients",
            font: sheet.font(1.05, 450),
            fill: "text-3",
          },
        ];
  return [
    cover(0, plot.left),
    cover(plot.right + em * 0.6, frame.width),
    ...clients,
    ...rows.rows.flatMap((row) => nameOf(sheet, row)),
  ];
}

function nameOf(sheet: Sheet, { name, nodes, y }: Row): Shape[] {
  const { em, frame, plot } = sheet;
  const isOne = nodes.length === 1;
  const font = sheet.font(Math.min(1.1, sheet.rows.pitch / em / 1.1), isOne ? 600 : 450);
  const room = plot.left - em * 3.6;
  const letters = Math.floor((name.length * room) / frame.measure(name, font));
  const text = letters >= name.length ? name : `${name.slice(0, Math.max(1, letters - 1)).toWellFormed()}…`;
  const at = [em * 3.1, y] as const;
  if (!isOne) return [{ kind: "text", at, text, font, fill: "text-3" }];
  const target = { kind: "node", node: nodes[0]! } as const;
  return [
    {
      kind: "circle",
      centre: [em * 2.1, y],
      radius: font.size * 0.42,
      fill: sheet.story.tones.get(nodes[0]!)!,
      target,
    },
    { kind: "text", at, text, font, fill: "text", target },
  ];
}
