/** Draws the names of a story's lanes and clients. */
import { abbreviate } from "../../../text/abbreviate.ts";
import type { Row } from "./rows.ts";
import { type Font, horizontalLine, type Shape } from "../../drawing/shapes.ts";
import { clientFont, type Frame, laneFont, type Sheet } from "./sheet.ts";
import { textAt } from "../../drawing/text.ts";
import { drawZones, zoneFont, zonesWidth } from "./draw-zones.ts";

/** The names cover whatever reaches beyond the left edge. */
export function namesOf(sheet: Sheet): Shape[] {
  const { em, plot, frame, rows } = sheet;
  const cover = (left: number, right: number): Shape => ({
    kind: "box",
    box: { left, right, top: 0, bottom: plot.bottom },
    fill: "surface",
  });
  const font = sheet.font(1.05, 450);
  const indent = zonesWidth(frame.lanes, zoneFont(em), frame.measure);
  const clients = fittedClients(sheet, font, plot.left - em * 1.7).map(({ text, y }) =>
    textAt([em * 1.5, y], { text, font, fill: "text-3" }),
  );
  return [
    cover(0, plot.left),
    cover(plot.right + em * 0.6, frame.width),
    ...clients,
    ...drawZones(rows, frame, em * 1.5, zoneFont(em)),
    ...rows.rows.flatMap((row) => nameOf(sheet, row, indent)),
  ];
}

/** The names of the rows of bars, shortened to this width. */
export function fittedClients(
  { rows, frame }: Sheet,
  font: Font,
  room: number,
): { text: string; y: number }[] {
  const { clients = [] } = rows;
  return clients.map(({ name, y }) => ({ text: fitted(name, font, room, frame, clients), y }));
}

function nameOf(sheet: Sheet, { name, nodes, y }: Row, indent: number): Shape[] {
  const { em, frame, plot } = sheet;
  const isOne = nodes.length === 1;
  const font = sheet.font(Math.min(1.1, sheet.rows.pitch / em / 1.1), isOne ? 600 : 450);
  const text = fitted(name, font, plot.left - indent - em * 3.6, frame);
  const at = [indent + em * 3.1, y] as const;
  if (!isOne) return [textAt(at, { text, font, fill: "text-3" })];
  const target = { kind: "node", node: nodes[0]! } as const;
  return [
    {
      kind: "circle",
      centre: [indent + em * 2.1, y],
      radius: font.size * 0.42,
      fill: sheet.story.tones.get(nodes[0]!)!,
      target,
    },
    textAt(at, { text, font, fill: "text", target }),
  ];
}

function fitted(
  name: string,
  font: Font,
  room: number,
  { lanes, measure }: Frame,
  among: readonly { readonly name: string }[] = lanes,
): string {
  const letters = Math.floor((Array.from(name).length * room) / measure(name, font));
  return abbreviate(
    name,
    among.map((other) => other.name),
    letters,
  );
}

/** On a slide the names are large. They take their room before any label does. */
export function slideNamesOf({ em, rows, plot, frame, taken, thin }: Sheet): Shape[] {
  const left = em * 1.8;
  const named = (name: string, y: number, font: Font, fill: string, indent = 0): Shape => {
    taken.push({ left, right: plot.left, top: y - font.size * 0.65, bottom: y + font.size * 0.65 });
    return textAt([left + indent, y], {
      text: fitted(name, font, plot.left - indent - em * 2.7, frame),
      font,
      fill,
    });
  };
  const zones = zonesWidth(frame.lanes, zoneFont(em), frame.measure);
  if (zones > 0) taken.push({ left, right: left + zones, top: rows.top, bottom: plot.bottom });
  const rule = horizontalLine(left, plot.right, rows.top, { stroke: "line", width: thin * 0.6 });
  return [
    ...(rows.top === 0 ? [] : [rule]),
    ...drawZones(rows, frame, left, zoneFont(em)),
    ...(rows.clients ?? []).map(({ name, y }) => named(name, y, clientFont(em), "text-3")),
    ...rows.rows.flatMap(({ name, lines = [name], y }) => {
      const step = laneFont(em).size * 1.2;
      return (lines.length * step < rows.pitch ? lines : [name]).map((line, index, { length }) =>
        named(line, y + (index - (length - 1) / 2) * step, laneFont(em), "text", zones),
      );
    }),
  ];
}
