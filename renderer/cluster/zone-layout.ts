/**
 * Where the nodes of a cluster with zones stand: each zone is a box, and the boxes stand in rows or in columns. Each
 * side of a partition has rows of its own, so a zone that the partition splits has a box on each side.
 */
import type { Size } from "../base/ui/use-size.ts";
import { between, type Point, type Segment } from "./geometry.ts";
import { type Box, textWidth } from "./labels.ts";
import { emOf, type MapLayout, radii, type ZoneBox, type ZoneLink } from "./map-layout.ts";

type Group = Pick<ZoneBox, "zone" | "nodes" | "side">;

/** In em. */
const zoneRoom = { title: 1.7, padding: 0.4, widthMin: 6, widthForTitleMax: 11, margin: 0.6 };
/** Between two boxes, in em: room for the latency, or for the line of a partition. */
const gaps = { least: { x: 3.8, y: 2.1 }, most: { x: 6.5, y: 5 } };
const labelWidth = 3.9;
const roomyRadiusMin = 0.92;

interface Plan {
  /** The rows of boxes, or the columns. */
  readonly bands: readonly (readonly Group[])[];
  readonly isInRows: boolean;
  /** The most nodes in one row of a box. */
  readonly perRow: number;
  /** The room of a node with its label. This and the two below are in em. */
  readonly cell: Point;
  readonly widthMin: number;
  readonly gap: Point;
}

/** Null when the boxes do not fit. `rows` is the number of lines of values below a node. */
export function layoutZones(
  nodes: readonly string[],
  sides: readonly (readonly string[])[],
  zones: ReadonlyMap<string, string>,
  size: Size,
  rows = 1,
): MapLayout | null {
  const em = emOf(size);
  const room = { x: size.width / em - 2 * zoneRoom.margin, y: size.height / em - 2 * zoneRoom.margin };
  const fits = (plan: Plan) => extentOf(plan).x <= room.x && extentOf(plan).y <= room.y;
  const arrangements = arrangementsOf(sides, zones);
  const title = Math.max(...[...zones.values()].map((zone) => textWidth(`${zone}: cut off`, 1))) + 1;
  const spare = Math.max(0, Math.min(title, zoneRoom.widthForTitleMax) - zoneRoom.widthMin);
  const widths = [1, 0.75, 0.5, 0.25, 0].map((share) => zoneRoom.widthMin + share * spare);
  for (const [widthMin, radius] of widths.flatMap((width) => radii.map((each) => [width, each] as const))) {
    const width = 2 * radius + (radius >= roomyRadiusMin ? 0.7 : 0.3);
    // Small discs give up the room of their labels last.
    const cells = [
      { x: Math.max(width, rows > 1 ? 2 * labelWidth : labelWidth), y: 2 * radius + 0.6 + 1.6 * rows },
      ...(radius > 1.2 ? [] : [{ x: width, y: 2 * radius + 2.1 }]),
      ...(radius > 0.6 ? [] : [{ x: width, y: width }]),
    ];
    const plan = cells
      .flatMap((cell) => arrangements.map((each): Plan => ({ ...each, cell, widthMin, gap: gaps.least })))
      .find(fits);
    if (plan !== undefined) return placed(nodes, widened(plan, fits), radius, size, em);
  }
  return null;
}

const chunks = <Item>(items: readonly Item[], length: number): Item[][] =>
  Array.from({ length: Math.ceil(items.length / length) }, (_, i) =>
    items.slice(i * length, (i + 1) * length),
  );

/** The best first: two zones side by side, three as a triangle, and a side that is cut off below the others. */
function arrangementsOf(sides: readonly (readonly string[])[], zones: ReadonlyMap<string, string>) {
  const groups = sides
    .map((nodes, side) =>
      [...Map.groupBy(nodes, (node) => zones.get(node) ?? "")].map(([zone, own]) => ({
        zone,
        nodes: own,
        side,
      })),
    )
    .sort((a, b) => b.length - a.length);
  const all = groups.flat();
  const most = Math.max(...all.map(({ nodes }) => nodes.length));
  const perBand = all.length <= 2 ? 1 : Math.ceil(Math.sqrt(all.length));
  const lengths = sides.length > 1 ? [groups[0]!.length, perBand] : [perBand];
  return [...new Set(lengths)].flatMap((length) =>
    (all.length <= 2 ? [false, true] : [true, false]).flatMap((isInRows) =>
      Array.from({ length: most }, (_, fewer) => ({
        bands: groups.flatMap((side) => chunks(side, length)),
        isInRows,
        perRow: Math.ceil(most / (fewer + 1)),
      })),
    ),
  );
}

function sizeOf({ nodes }: Group, { perRow, cell, widthMin }: Plan): Point {
  return {
    x: Math.max(widthMin, Math.min(nodes.length, perRow) * cell.x + 2 * zoneRoom.padding),
    y: zoneRoom.title + Math.ceil(nodes.length / perRow) * cell.y,
  };
}

/** The axis along a band, and the one across it. */
const axesOf = ({ isInRows }: Plan) => (isInRows ? (["x", "y"] as const) : (["y", "x"] as const));
const lengthOf = (parts: readonly number[], gap: number) =>
  parts.reduce((sum, part) => sum + part + gap, -gap);
const pointOf = ({ isInRows }: Plan, along: number, across: number): Point =>
  isInRows ? { x: along, y: across } : { x: across, y: along };

function measuresOf(plan: Plan) {
  const [along, across] = axesOf(plan);
  const sizes = plan.bands.map((band) => band.map((group) => sizeOf(group, plan)));
  return {
    lengths: sizes.map((band) =>
      lengthOf(
        band.map((size) => size[along]),
        plan.gap[along],
      ),
    ),
    depths: sizes.map((band) => Math.max(...band.map((size) => size[across]))),
  };
}

function extentOf(plan: Plan): Point {
  const { lengths, depths } = measuresOf(plan);
  return pointOf(plan, Math.max(...lengths), lengthOf(depths, plan.gap[axesOf(plan)[1]]));
}

/** Spare room goes to the labels and the gaps in turn. */
function widened(least: Plan, fits: (plan: Plan) => boolean): Plan {
  let plan = least;
  for (let step = 0; step < 12; step++)
    for (const axis of ["x", "y"] as const) {
      const cell = { ...plan.cell, [axis]: plan.cell[axis] + (axis === "x" ? 0.16 : 0.1) };
      const gap = { ...plan.gap, [axis]: plan.gap[axis] + (gaps.most[axis] - gaps.least[axis]) / 12 };
      plan =
        [
          { ...plan, cell, gap },
          { ...plan, cell },
        ].find(fits) ?? plan;
    }
  return plan;
}

function placed(nodes: readonly string[], plan: Plan, radius: number, size: Size, em: number): MapLayout {
  const [along, across] = axesOf(plan);
  const { lengths, depths } = measuresOf(plan);
  const middle = { x: size.width / em / 2, y: size.height / em / 2 };
  const at = (a: number, b: number) => pointOf(plan, a * em, b * em);
  const borders: Segment[] = [];
  let edge = middle[across] - extentOf(plan)[across] / 2;
  const bands = plan.bands.map((band, index) => {
    const border = edge - plan.gap[across] / 2;
    if (index > 0 && plan.bands[index - 1]![0]!.side !== band[0]!.side)
      borders.push({ from: at(1, border), to: at(2 * middle[along] - 1, border) });
    let start = middle[along] - lengths[index]! / 2;
    const boxes = band.map((group): ZoneBox => {
      const own = sizeOf(group, plan);
      const centre = at(start + own[along] / 2, edge + depths[index]! / 2);
      start += own[along] + plan.gap[along];
      return { ...group, ...centre, width: own.x * em, height: own.y * em };
    });
    edge += depths[index]! + plan.gap[across];
    return boxes;
  });
  const found = new Map(bands.flat().flatMap((box) => placesIn(box, plan, radius, size, em)));
  const places = new Map(nodes.map((node) => [node, found.get(node)!]));
  return { places, radius: radius * em, em, borders, zones: { boxes: bands.flat(), links: linksOf(bands) } };
}

function placesIn(box: ZoneBox, { perRow, cell }: Plan, radius: number, size: Size, em: number) {
  const top = box.y - box.height / 2 + (zoneRoom.title + radius) * em;
  // The nodes stand in lines, so a link bends diagonally to pass them.
  const middle = { x: box.x < size.width / 2 ? 1e4 : -1e4, y: box.y < size.height / 2 ? -2e4 : 2e4 };
  return chunks(box.nodes, perRow).flatMap((line, row) =>
    line.map((node, column) => {
      const x = box.x + (column - (line.length - 1) / 2) * cell.x * em;
      return [
        node,
        { x, y: top + row * cell.y * em, outward: { x: 0, y: 1 }, side: box.side, middle },
      ] as const;
    }),
  );
}

/** Between neighbouring boxes of different zones, unless the line would cross a third box. */
function linksOf(bands: readonly (readonly ZoneBox[])[]): ZoneLink[] {
  const all = bands.flat();
  return bands.flatMap((band, index) =>
    band.flatMap((a, place) =>
      [...band.slice(place + 1, place + 2), ...(bands[index + 1] ?? [])].flatMap((b) => {
        const line = { from: edgeTowards(a, b), to: edgeTowards(b, a) };
        const isCrossed = (box: ZoneBox) => samples.some((t) => isInBox(between(line, t), box));
        const isClear = !all.some((box) => box !== a && box !== b && isCrossed(box));
        return a.zone !== b.zone && isClear ? [{ ...line, isCut: a.side !== b.side }] : [];
      }),
    ),
  );
}

const samples = Array.from({ length: 19 }, (_, index) => (index + 1) / 20);

const isInBox = ({ x, y }: Point, box: Box) =>
  Math.abs(x - box.x) <= box.width / 2 && Math.abs(y - box.y) <= box.height / 2;

const edgeTowards = (box: Box, to: Point): Point =>
  between(
    { from: box, to },
    Math.min(box.width / 2 / Math.abs(to.x - box.x), box.height / 2 / Math.abs(to.y - box.y)),
  );

/** The ends of the links that a stroke may cross. One that stays outside of the boxes cuts whole zones apart. */
export function endsForStroke(
  { places, zones }: MapLayout,
  stroke: readonly Point[],
): ReadonlyMap<string, Point> {
  const points = stroke
    .slice(1)
    .flatMap((to, index) => samples.map((t) => between({ from: stroke[index]!, to }, t)));
  if (zones === undefined || zones.boxes.some((box) => points.some((point) => isInBox(point, box))))
    return places;
  return new Map(
    [...places.keys()].map((node) => [node, zones.boxes.find(({ nodes }) => nodes.includes(node))!]),
  );
}
