/** Draws faults where they act: a cut between its sides, a death on its lane. */
import { priorities } from "./priorities.ts";
import { cutBy } from "../network-faults.ts";
import type { DrawnFault } from "../types.ts";
import { bordersOf, stubShare } from "./cuts.ts";
import { beside, either, level, type Line, type Places } from "./labels.ts";
import {
  around,
  type Box,
  cross,
  type Point,
  type Target,
  targetOf,
  verticalLine,
  zigzag,
} from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";
import { textAt } from "../../drawing/text.ts";

type Partition = Extract<DrawnFault, { kind: "partition" }>;
type OfNode = Extract<DrawnFault, { node: unknown }>;
type Span = readonly [left: number, right: number];

export function drawFaults(sheet: Sheet): void {
  // A chip covers what is under it, so it needs an author who has looked at the slide.
  const hasChips = sheet.frame.slide !== undefined && sheet.frame.paper === undefined;
  for (const fault of sheet.story.faults) {
    const span = spanOf(sheet, fault);
    if (fault.kind === "act") drawAct(sheet, fault);
    if (span === null || fault.kind === "gap") continue;
    if (fault.kind === "partition") drawPartition(sheet, fault, span);
    else if (fault.kind === "link") drawLink(sheet, fault, span);
    else if (fault.kind === "rule")
      drawSetting(sheet, fault, span, sheet.rows.top + sheet.em * 0.3, "warning");
    else if (fault.kind === "traitor") drawTraitor(sheet, fault, span);
    else if (fault.kind === "node" && hasChips) drawChip(sheet, fault, span[0]);
    else drawOnLane(sheet, fault, span);
  }
}

/** A cut that is older than all steps of the recap holds there too. */
function spanOf(sheet: Sheet, fault: DrawnFault): Span | null {
  const span = sheet.spanOf(fault);
  if (span === null || fault.from > -Infinity || cutBy(fault).length === 0) return span;
  return sheet.story.marks.every(({ lead }) => fault.event < lead.id) ? [sheet.plot.left, span[1]] : span;
}

/** In font sizes. */
const remnantMax = 3;

/** Of a fault that ends close to the window's left edge, the words lie after the end. So they say that it is over. */
function wordsOf(sheet: Sheet, { from, text }: DrawnFault, [left, right]: Span): string {
  const isRemnant = !sheet.sees(from) && right < sheet.plot.right && right - left < remnantMax * sheet.em;
  return isRemnant && sheet.frame.slide === undefined ? `${text} (ended)` : text;
}

/** Along a line, from its left end on: above it, or else below. */
const along =
  ([left, right]: Span, y: number, em: number): Places =>
  (width, height) =>
    [0, 1, 2, 3, 4, 6, 8, 11, 14]
      .map((step) => left + em * (0.5 + step * 1.5))
      .filter((x, index) => index === 0 || x + width < right)
      .flatMap((x): Point[] => [
        [x, y - em * 0.3 - height],
        [x, y + em * 0.3],
      ]);

function drawZigzag(sheet: Sheet, { event }: DrawnFault, [left, right]: Span, y: number): void {
  const { em, layers, thin } = sheet;
  const target = { kind: "event", id: event } as const;
  layers.bands.push({
    kind: "path",
    points: zigzag(left, right, y, em * 0.7),
    stroke: "cut",
    width: thin * 1.35,
    target,
  });
  const box = { left, right, top: y - em * 0.22, bottom: y + em * 0.22 };
  sheet.taken.push(box);
  sheet.cuts.push(box);
}

/** Whether the borders show all that the partition cuts between the lanes that are drawn. */
function showSides({ rows }: Sheet, { cut }: Partition, borders: readonly number[]): boolean {
  return (
    borders.length > 0 &&
    cut.every((link) => {
      const [a, b] = link.split(">").map((node) => rows.rowOf.get(node)?.y);
      return a === undefined || b === undefined || borders.some((y) => (a - y) * (b - y) < 0);
    })
  );
}

function drawPartition(sheet: Sheet, fault: Partition, span: Span): void {
  const { em, layers, rows, plot } = sheet;
  const [left, right] = span;
  const target = { kind: "event", id: fault.event } as const;
  const reach = sheet.frame.slide === undefined ? Infinity : em * 3.8;
  const [top, bottom] = [
    Math.max(rows.top, (rows.rows[0]?.y ?? 0) - reach),
    Math.min(plot.bottom, (rows.rows.at(-1)?.y ?? 0) + reach),
  ];
  layers.ground.push({
    kind: "box",
    box: { left, right, top, bottom },
    fill: "cut-soft",
  });
  const borders = bordersOf(sheet, fault);
  for (const y of borders) drawZigzag(sheet, fault, span, y);
  if (borders.length === 0)
    for (const y of bordersOf(sheet, fault, true)) drawDots(sheet, fault, span, y, "cut");
  // Without this line, a cut and the one that takes its place would look like one.
  if (
    sheet.sees(fault.from) &&
    sheet.story.faults.some(({ kind, to }) => kind === "partition" && to === fault.from)
  )
    layers.lanes.push(verticalLine(left, top, bottom, { stroke: "cut", width: sheet.thin * 0.6, target }));
  labelPartition(sheet, fault, { left, right, top, bottom }, borders);
}

/** The sides in words, on as many lines as the width of the cut demands. */
function sideLines(sheet: Sheet, { sides, text: own, usualText = own }: Partition, width: number): Line[] {
  if (own !== usualText) return [];
  const font = sheet.font(0.95);
  const texts =
    sheet.frame.measure(sides, font) + sheet.em < width ? [sides] : sides.split(/ (?=\||bridged)/);
  return texts.map((text) => ({ text, fill: "cut", font }));
}

function labelPartition(
  sheet: Sheet,
  fault: Partition,
  { left, right, top, bottom }: Box,
  borders: readonly number[],
): void {
  const [{ em, rows }, span] = [sheet, [left, right] as const];
  const target = { kind: "event", id: fault.event } as const;
  const others = sheet.story.faults
    .map((other) => (other.kind === "partition" && other !== fault ? sheet.spanOf(other) : null))
    .filter((other) => other !== null);
  const atStart: Places = (width, height) =>
    borders.flatMap((y) =>
      [y - em * 0.3 - height, y + em * 0.3].map((top): Point => [left + em * 2.5 - width, top]),
    );
  const places = either(
    ...borders.map((y) => along(span, y, em)),
    // The lanes of real servers are bands, so between close ones there is room only before the cut.
    level(sheet.story.look.bands === "roles" ? borders.map((y): Point => [left, y]) : [], em * 0.4),
    atStart,
    () => (borders.length === 0 ? [[left + em * 0.5, top + 2]] : []),
    along(span, top + em * 1.8, em),
    along(span, bottom, em),
    ...rows.rows.map(({ y, reach = sheet.half }) => along(span, y + reach, em)),
  );
  sheet.labels.push({
    lines: [
      { text: wordsOf(sheet, fault, span), fill: "cut", font: sheet.font(1.05, 650) },
      ...(showSides(sheet, fault, borders) ? [] : sideLines(sheet, fault, right - left)),
    ],
    anchor: [Math.min(left + em * 0.5, right), borders[0] ?? top + em],
    span,
    priority: priorities.partition,
    // In another cut, the words would be taken for that one's.
    places: (width, height) =>
      places(width, height).filter(
        ([x]) => !others.some(([from, to]) => from < x + width / 2 && x + width / 2 < to),
      ),
    target,
  });
  if (!fault.isHealed || fault.to === null || !sheet.sees(fault.to)) return;
  const ends = [...borders, top + em].map((y): Point => [right, y]);
  sheet.labels.push({
    lines: [{ text: "healed", fill: "cut", font: sheet.font(1, 550) }],
    anchor: ends[0]!,
    priority: priorities.healing,
    isOptional: true,
    places: either(level(ends, em * 0.4), beside(ends[0]!, em * 0.5)),
  });
}

/** On a slide, a fault of a clock or a disk is a chip where it begins, or beside its lane's name if no mark is earlier. */
function drawChip(sheet: Sheet, fault: OfNode, start: number): void {
  const { em, frame, rows, story, layers, thin } = sheet;
  const row = rows.rowOf.get(fault.node);
  if (row === undefined) return;
  const font = sheet.font(0.95, 700);
  const [width, height] = [frame.measure(fault.text, font) + em * 0.8, em * 1.5];
  const left = story.marks.some(({ x }) => x < fault.from) ? Math.min(start, sheet.plot.right - width) : em;
  const below = row.y + sheet.half + em * 0.3;
  const top = below + height < frame.height ? below : row.y * 2 - below - height;
  const box = { left, top, right: left + width, bottom: top + height };
  const target = targetOf(fault.event);
  layers.rings.push({
    kind: "box",
    box,
    radius: em * 0.3,
    fill: "warning-soft",
    stroke: "warning",
    width: thin * 0.8,
    target,
  });
  layers.marks.push(
    textAt([left + em * 0.4, top + height / 2], { text: fault.text, font, fill: "warning", target }),
  );
  sheet.taken.push(box);
}

/** A traitor's lane has a red frame. On a slide the word stands in it, so that it is clear whom it means. */
function drawTraitor(sheet: Sheet, fault: OfNode, span: Span): void {
  const { em, half, layers, plot, story, thin } = sheet;
  const y = sheet.rows.rowOf.get(fault.node)?.y;
  if (y === undefined) return;
  const isFromStart = !story.marks.some(({ x }) => x < fault.from);
  const [left, reach] = [isFromStart ? plot.left : span[0], half + thin];
  const target = { kind: "event", id: fault.event } as const;
  const box = { left, right: span[1], top: y - reach, bottom: y + reach };
  layers.faint.push({ kind: "box", box, radius: em * 0.3, stroke: "danger", width: thin * 1.1, target });
  const onLane: Places = (_, height) =>
    sheet.frame.slide === undefined ? [] : [[left + em * 0.4, y - height / 2]];
  sheet.labels.push({
    lines: [{ text: fault.text, fill: "danger", font: sheet.font(1.1, 700) }],
    priority: priorities.traitor,
    ...(sheet.frame.slide !== undefined && { onBar: y, halo: null }),
    places: either(
      onLane,
      along([left, span[1]], box.top + em * 0.2, em),
      along([left, span[1]], box.bottom, em),
    ),
    target,
  });
}

function drawOnLane(sheet: Sheet, fault: OfNode, span: Span): void {
  const { em, layers, rows } = sheet;
  const row = rows.rowOf.get(fault.node);
  if (row === undefined) return;
  const half = Math.max(row.reach ?? 0, sheet.half);
  const target = { kind: "event", id: fault.event } as const;
  const start: Point = [span[0], row.y];
  const say = (fill: string, places: Places) =>
    sheet.labels.push({
      lines: [{ text: wordsOf(sheet, fault, span), fill, font: sheet.font(1.05, 650) }],
      anchor: start,
      priority: priorities.lastingFault,
      places,
      target,
    });
  if (fault.kind === "down") {
    const colour = fault.text === "stopped" || fault.text === "removed" ? "text-3" : "danger";
    if (sheet.sees(fault.from) && fault.text === "removed") drawStruckRing(sheet, start, colour, target);
    else if (sheet.sees(fault.from)) {
      layers.marks.push(...cross(start, em * 0.45, { stroke: colour, width: sheet.thin * 1.8, target }));
      sheet.taken.push(around(start, em * 0.55));
    }
    if (!sheet.isSlide) drawDowntime(sheet, fault, span, row.y);
    const inGap: Places = (width, height) =>
      start[0] + em + width < span[1] + em ? [[start[0] + em, row.y - height / 2]] : [];
    // Without a cross, the words may stand anywhere in the gap, but not in the recap before it.
    const anywhere: Places = (width, height) =>
      along(span, row.y, em)(width, height).map(([x]) => [x, row.y - height / 2]);
    if (fault.from === -Infinity) say(colour, either(anywhere, along(span, row.y, em)));
    else say(colour, either(inGap, beside(start, half + em * 0.2), level([start], em)));
  } else if (fault.kind === "paused") {
    const box = { left: span[0], right: span[1], top: row.y - half - 2, bottom: row.y + half + 2 };
    // It lies above the band of its lane.
    layers.faint.push({
      kind: "box",
      box,
      radius: em * 0.25,
      stroke: "warning",
      width: sheet.thin,
      dash: [em * 0.35, em * 0.25],
      target,
    });
    say("warning", either(along(span, box.top + em * 0.2, em), along(span, box.bottom, em)));
  } else {
    // The strip of a role lies under the lane too.
    const hasRole = sheet.story.roles.some(({ node }) => node === fault.node);
    drawSetting(sheet, fault, span, row.y + half + em * (hasRole ? 0.6 : 0.15), "warning");
  }
}

/** Faint dots lead the eye across the gap in a lane, unless its node has left for good. */
function drawDowntime({ story, layers, em, thin }: Sheet, down: OfNode, span: Span, y: number): void {
  const isRemoved = story.faults.some(
    (fault) => fault.isRemoval === true && "node" in fault && fault.node === down.node,
  );
  if (down.to === null && isRemoved) return;
  const points = span.map((x): Point => [x, y]);
  layers.lanes.push({ kind: "path", points, stroke: "faint", width: thin, dash: [1, em * 0.5] });
}

function sayAlong(sheet: Sheet, fault: DrawnFault, span: Span, y: number, fill: string): void {
  sheet.labels.push({
    lines: [{ text: wordsOf(sheet, fault, span), fill, font: sheet.font(1.05, 650) }],
    anchor: [span[0], y],
    span,
    priority: priorities.lastingFault,
    places: along(span, y, sheet.em),
    target: { kind: "event", id: fault.event },
  });
}

/** A dotted line says how long a fault lasts that other messages may pass. */
function drawDots(sheet: Sheet, fault: DrawnFault, span: Span, y: number, stroke: string): void {
  const points = [
    [span[0], y],
    [span[1], y],
  ] as const;
  const target = { kind: "event", id: fault.event } as const;
  sheet.layers.bands.push({
    kind: "path",
    points,
    stroke,
    width: sheet.thin * 1.2,
    target,
    dash: [1, sheet.em * 0.3],
  });
  sheet.lines.push(points);
}

function drawSetting(sheet: Sheet, fault: DrawnFault, span: Span, y: number, stroke: string): void {
  drawDots(sheet, fault, span, y, stroke);
  sayAlong(sheet, fault, span, y, stroke);
}

/**
 * A link's fault lies on the side of its sender that the messages leave by, unless it cuts the lanes in two. Of several
 * links, it lies where most of them pass.
 */
function drawLink(sheet: Sheet, fault: Extract<DrawnFault, { kind: "link" }>, span: Span): void {
  const { rows } = sheet;
  const ways = fault.links.flatMap((link) => {
    const [from, to = Infinity] = link.split(">").map((node) => rows.rowOf.get(node)?.y);
    return from === undefined ? [] : { from, to };
  });
  const passing = (height: number) =>
    ways.filter(({ from, to }) => (from - height) * (to - height) < 0).length;
  const [y] = ways
    .map(({ from, to }) => from + (to < from ? -1 : 1) * rows.pitch * stubShare)
    .sort((a, b) => passing(b) - passing(a));
  if (y === undefined) return;
  const borders = bordersOf(sheet, fault);
  if (borders.length === 0) return drawSetting(sheet, fault, span, y, fault.isBlocked ? "cut" : "warning");
  for (const border of borders) drawZigzag(sheet, fault, span, border);
  sayAlong(sheet, fault, span, borders[0]!, "cut");
}

/** The size of a ring, as a share of a band's height. */
const ringShare = 0.85;

function drawStruckRing(sheet: Sheet, centre: Point, stroke: string, target: Target): void {
  const radius = sheet.half * ringShare;
  const look = { stroke, width: sheet.thin * 1.6, target };
  sheet.layers.marks.push({ kind: "circle", centre, radius, ...look }, cross(centre, radius * 0.7, look)[1]!);
  sheet.taken.push(around(centre, radius + 1));
}

/** A ring with a stroke through it, in the gap of its lane. */
function drawAct(
  sheet: Sheet,
  { node, from, event, text, note }: Extract<DrawnFault, { kind: "act" }>,
): void {
  const centre = sheet.sees(from) ? sheet.pointOf({ node, x: from }) : null;
  if (centre === null) return;
  const radius = sheet.half * ringShare;
  const fill = text === "removed" ? "text-3" : "danger";
  const target = { kind: "event", id: event } as const;
  drawStruckRing(sheet, centre, fill, target);
  sheet.labels.push({
    lines: [
      { text, fill, font: sheet.font(1.05, 700) },
      ...(note === undefined ? [] : [{ text: note, fill, font: sheet.font(1, 550) }]),
    ],
    anchor: centre,
    priority: priorities.instantFault,
    places: either(beside(centre, sheet.half + sheet.em * 0.2), level([centre], radius + sheet.em * 0.4)),
    target,
  });
}
